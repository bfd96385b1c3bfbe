use futures_util::future::join_all;
use serde_json::{Value, json};

use super::{Desk, Processes, SOON, assert_refused, get};
use crate::support::drafts::{address_of, draft_input, eur};
use crate::support::hosted::Pages;
use crate::support::oracle;

const EMAIL: &str = "ines@example.com";

#[tokio::test]
async fn a_draft_becomes_one_order_at_its_own_prices() {
    let mut desk = Desk::open(Processes::Separate).await;
    let (admin, product) = (desk.admin.clone(), desk.product.clone());
    let zone = json!({"countryCode": "DE", "shipping": eur("4.90"), "taxPercent": "10", "taxIncluded": false});
    admin.mutate("SetDestination", "", zone).await;
    let listed = admin.create_product("Ceylon", "6.00", 5).await;
    let items = json!([{"productId": product, "quantity": 2, "unitPrice": eur("5.00")}, {"productId": listed, "quantity": 1},
        {"name": "Engraving", "quantity": 1, "unitPrice": eur("4.00")}]);
    let draft =
        admin.draft(EMAIL, json!({"items": items, "discount": {"percent": "10"}, "shippingPrice": eur("2.00")})).await;
    let stock = format!(r#"product(id: "{product}") {{ stockQuantity }}"#);
    assert_eq!(desk.get(&stock).await["stockQuantity"], 50);
    admin.mutate("UpdateProduct", "", json!({"id": listed, "price": eur("1.00")})).await;

    let orders = join_all((0..5).map(|_| admin.complete(&draft, "hosted"))).await;
    let order = admin.complete(&draft, "paid").await;
    assert_eq!(orders, [&*order; 5]);
    assert_refused(&admin, "UpdateDraftOrder", draft_input(EMAIL, json!({"id": draft})), "DRAFT_ORDER_COMPLETED").await;
    let token = desk.token_in("Pay for order").await;
    let visit = Pages::of(&desk.shop).open(&admin, &order).await.expect("a payment page");
    let link =
        format!(r#"linkedOrder(id: "{order}", token: "{token}") {{ paymentUrl paymentDueAt total {{ amount }} }}"#);
    let linked = get(&desk.shop.client(), &link).await;
    // (20.00 less 10%, plus 2.00) plus 10% tax.
    assert!(linked["paymentUrl"].is_string() && linked["total"]["amount"] == "22.00", "{linked}");
    let due: chrono::DateTime<chrono::Utc> = serde_json::from_value(linked["paymentDueAt"].clone()).unwrap();
    assert_eq!((due - chrono::Utc::now()).num_hours(), 22);
    visit.pay().await;
    admin.order_in(&order, &["CONFIRMED"], SOON).await;
    desk.wait_for(&stock, json!({"stockQuantity": 48})).await;
    let history = desk.get(&format!(r#"orderHistory(orderId: "{order}") {{ kind actor text }}"#)).await;
    let prices = "Assam: 5.00 EUR; Engraving: 4.00 EUR; Discount: 2.00 EUR; Shipping: 2.00 EUR";
    assert_eq!(
        history.as_array().unwrap().last(),
        Some(&json!({"kind": "draft_order.save", "actor": "mara", "text": prices}))
    );
    admin.invoice(&order).await;
    admin.mutate("CancelOrder", "", json!({"id": order})).await;
    Box::pin(super::stock::check(&mut desk)).await;
    Box::pin(super::bundles::check(&mut desk)).await;
    oracle::holds(&desk.shop, 0, SOON).await;
}

#[tokio::test]
async fn a_draft_never_oversells_and_only_staff_can_say_that_it_is_paid() {
    let desk = Desk::open(Processes::One).await;
    let admin = &desk.admin;
    let units = |quantity: u32| json!([{"productId": desk.product, "quantity": quantity}]);
    let draft = admin.draft(EMAIL, json!({"items": units(51)})).await;
    let failed = admin.complete(&draft, "paid").await;
    admin.order_in(&failed, &["COMPENSATED"], SOON).await;
    assert_eq!(admin.complete(&draft, "paid").await, failed);
    assert_eq!(desk.list("orders(view: ALL)", "failureCode").await, ["OUT_OF_STOCK"]);

    // Saving reopens the draft. A shop without zones still charges the shipping price.
    let fewer = draft_input(EMAIL, json!({"id": draft, "items": units(1), "shippingPrice": eur("3.00")}));
    admin.mutate("UpdateDraftOrder", "", fewer).await;
    let complete =
        |method: &str, total: &str| json!({"id": draft, "paymentMethod": method, "expectedTotal": eur(total)});
    assert_refused(admin, "CompleteDraftOrder", complete("paid", "8.00"), "DRAFT_ORDER_CHANGED").await;
    assert_refused(admin, "CompleteDraftOrder", complete("pm_card_visa", "11.00"), "must be paid").await;
    assert_refused(admin, "CompleteDraftOrder", complete("bank_transfer", "11.00"), "PAYMENT_METHOD_UNAVAILABLE").await;
    let order = admin.complete(&draft, "paid").await;
    let paid = format!(
        r#"order(id: "{order}") {{ paymentStatus shippingTotal {{ amount }} payments {{ manual captured {{ amount }} }} }}"#
    );
    let payments = json!([{"manual": true, "captured": {"amount": "11.00"}}]);
    desk.wait_for(&paid, json!({"paymentStatus": "PAID", "shippingTotal": {"amount": "3.00"}, "payments": payments}))
        .await;

    admin.mutate("CancelOrder", "", json!({"id": order})).await;
    admin.order_in(&order, &["CANCELLED"], SOON).await;
    let owed = json!({"id": desk.list("customers", "id").await[0]});
    assert_refused(admin, "EraseCustomer", owed, "CUSTOMER_HAS_OPEN_ORDERS").await;

    let guest = desk.shop.client().as_guest(EMAIL).await;
    let refused = guest.try_checkout(&guest.cart_with(&desk.product, 1).await, "paid", None).await.unwrap();
    assert_eq!(refused["userErrors"][0]["code"], "PAYMENT_METHOD_UNAVAILABLE");
    let priced = |price: Value| json!({"items": [{"productId": desk.product, "quantity": 1, "unitPrice": price}]});
    for (fields, reason) in [
        (priced(eur("-1.00")), "the price must be"),
        (priced(json!({"amount": "1.00", "currencyCode": "USD"})), "the price must be"),
        (json!({"discountCodes": ["NONE"]}), "DISCOUNT_CODE_NOT_FOUND"),
        (json!({"currencyCode": "SEK"}), "no prices in SEK"),
        (json!({"items": [{"name": " ", "quantity": 1, "unitPrice": eur("1.00")}]}), "needs a name"),
        (json!({"discount": {"amount": eur("10.01")}}), "up to 10.00 EUR"),
    ] {
        assert_refused(admin, "CreateDraftOrder", draft_input(EMAIL, fields), reason).await;
    }
    Box::pin(callers_without_email_stay_apart(&desk)).await;
    oracle::holds(&desk.shop, 0, SOON).await;
}

async fn callers_without_email_stay_apart(desk: &Desk) {
    let admin = &desk.admin;
    admin.mutate("UpdateShop", "", json!({"cashOnDelivery": {"enabled": true}})).await;
    admin
        .mutate(
            "CreateDiscount",
            "",
            json!({"code": "FIRST", "target": "ORDER", "percent": "10", "perCustomerLimit": 1}),
        )
        .await;
    let mut orders = Vec::new();
    for (method, due) in [("paid", "0.00"), ("cash_on_delivery", "5.00")] {
        let fields = json!({"email": null, "discountCodes": ["first"], "shippingAddress": address_of("Otto Ruf")});
        let draft = admin.draft("", fields).await;
        assert_refused(
            admin,
            "CompleteDraftOrder",
            json!({"id": draft, "paymentMethod": "hosted"}),
            "no email address",
        )
        .await;
        let card = admin.mutate("CreateGiftCard", "code", json!({"amount": eur("4.00")})).await["code"].take();
        let input = json!({"id": draft, "paymentMethod": method, "giftCardCodes": [card]});
        let id = admin.mutate("CompleteDraftOrder", "order { id }", input).await["order"]["id"].take();
        let order = format!(
            "order(id: {id}) {{ status customer {{ id }} giftCardTotal {{ amount }} balanceDue {{ amount }} }}"
        );
        let expected = json!({"status": "CONFIRMED", "customer": null, "giftCardTotal": {"amount": "4.00"},
            "balanceDue": {"amount": due}});
        desk.wait_for(&order, expected).await;
        orders.push(id);
    }
    let callers = r#"customers(q: "Ruf")"#;
    assert_eq!(desk.list(callers, "email").await, ["", ""]);
    let record = desk.get(&format!("order(id: {}) {{ customerRecord {{ email }} }}", orders[0])).await;
    assert_eq!(record["customerRecord"]["email"], "");
    let ids = desk.list(callers, "id").await;
    let again = draft_input("", json!({"customerId": ids[0], "discountCodes": ["FIRST"]}));
    assert_refused(admin, "CreateDraftOrder", again, "DISCOUNT_CUSTOMER_LIMIT").await;

    // The newer customer has paid only by gift card, so nothing is owed after a cancellation.
    admin.mutate("CancelOrder", "", json!({"id": orders[1]})).await;
    admin.draft("", json!({"customerId": ids[0]})).await;
    let drafts = desk.list("draftOrders", "id").await.len();
    testkit::eventually(SOON, || admin.try_mutate("EraseCustomer", "", json!({"id": ids[0]}))).await;
    assert_eq!(desk.list("draftOrders", "id").await.len(), drafts - 2);
    assert!(
        desk.get(&format!("order(id: {}) {{ shippingAddress {{ city }} }}", orders[1])).await["shippingAddress"]
            .is_null()
    );
}
