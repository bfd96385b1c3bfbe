//! A draft costs what its customer's cart costs, and its order keeps that price.

use std::time::Duration;

use futures_util::future::join_all;
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use super::{MONEY, SOON, address_in, create_group, create_list, get, shown, text};
use crate::support::drafts::{draft_input, eur};
use crate::support::{Client, Shop, oracle};

const EMAIL: &str = "ines@example.com";

/// Starts a mock of VIES that confirms every VAT ID, and returns its URL.
pub(super) async fn start_vies() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    let vies = axum::Router::new().fallback(|| async { axum::Json(json!({"valid": true})) });
    tokio::spawn(async { axum::serve(listener, vies).await });
    url
}

#[tokio::test]
async fn a_draft_is_priced_like_its_customers_cart() {
    let shop = Shop::with_settings(&[("CART_VIES_URL", &start_vies().await)], None).await;
    let admin = &shop.client().signed_in(Role::Admin);
    let untaxed = admin.draft(EMAIL, json!({})).await;
    for country in ["DE", "AT"] {
        let zone = json!({"countryCode": country, "shipping": eur("0.00"), "taxPercent": "20", "taxIncluded": true});
        admin.mutate("SetDestination", "", zone).await;
    }
    let outdated = admin.try_mutate("CompleteDraftOrder", "", json!({"id": untaxed, "paymentMethod": "paid"})).await;
    assert!(outdated.unwrap_err().contains("DRAFT_ORDER_CHANGED"));
    let abandoned = Box::pin(abandon_a_completion(&shop, admin)).await;
    Box::pin(a_business_abroad_pays_net(admin)).await;
    Box::pin(an_unverified_member_gets_the_groups_prices_but_not_the_order(admin)).await;
    Box::pin(a_member_gets_the_groups_prices_while_the_customer_records_lag(&shop, admin)).await;
    Box::pin(the_last_use_of_a_code_goes_to_one_order(admin)).await;
    Box::pin(tiers_and_automatic_discounts_hold_after_their_end(admin)).await;
    eventually(SOON, || admin.try_mutate("CreateDraftOrder", "", abandoned.clone())).await;
    oracle::holds(&shop, 0, SOON).await;
}

/// Completes a draft, and returns its confirmed order.
async fn order_of(admin: &Client, draft: &Value) -> Value {
    let id = admin.complete(draft, "paid").await;
    admin.order_in(&id, &["CONFIRMED"], SOON).await;
    let items = format!("items {{ compareAtPrice {MONEY} metadata {{ value }} }}");
    get(admin, &format!(r#"order(id: "{id}") {{ id total {MONEY} customerNote customer {{ id }} {items} }}"#)).await
}

async fn a_business_abroad_pays_net(admin: &Client) {
    admin
        .mutate(
            "UpdateShop",
            "",
            json!({"reverseCharge": true, "seller": {"countryCode": "DE", "vatId": "DE123456789"}}),
        )
        .await;
    admin.mutate("CreateDiscount", "", json!({"code": "TWELVE", "target": "ORDER", "amount": eur("12.00")})).await;
    let items = json!([{"productId": admin.create_product("Kettle", "120.00", 5).await, "quantity": 1}]);
    for (codes, shipping, total) in
        [(json!([]), Value::Null, "100.00 EUR"), (json!(["TWELVE"]), eur("6.00"), "95.00 EUR")]
    {
        let fields = json!({"items": items, "shippingAddress": address_in("AT"), "vatId": "ATU12345675",
            "discountCodes": codes, "shippingPrice": shipping});
        assert_eq!(shown(&order_of(admin, &admin.draft(EMAIL, fields).await).await["total"]), total);
    }
}

async fn an_unverified_member_gets_the_groups_prices_but_not_the_order(admin: &Client) {
    let (group, member) = create_group(admin, "trade").await;
    create_list(admin, "EUR", json!({"customerGroupId": group, "percentOff": "30"})).await;
    let items = json!([{"productId": admin.create_product("Urn", "100.00", 5).await, "quantity": 1}]);
    let by_id = admin.draft("", json!({"items": items, "customerId": member})).await;
    let by_email = admin.draft("Trade@example.com", json!({"items": items})).await;
    admin.mutate("SetCustomerGroup", "", json!({"accountId": member, "groupId": null})).await;
    for draft in [by_id, by_email] {
        let order = order_of(admin, &draft).await;
        assert_eq!(shown(&order["total"]), "70.00 EUR");
        assert_ne!(text(&order["customer"]["id"]), member.to_string());
        assert_eq!(total_after_adding(admin, &order, &items).await, "140.00 EUR");
    }
}

async fn a_member_gets_the_groups_prices_while_the_customer_records_lag(shop: &Shop, admin: &Client) {
    let owner = shop.database.owner().await;
    owner.batch_execute("SELECT pg_advisory_lock(hashtext('orders.customers')::bigint)").await.expect("lock");
    let (group, _) = create_group(admin, "club").await;
    create_list(admin, "EUR", json!({"customerGroupId": group, "percentOff": "40"})).await;
    let items = json!([{"productId": admin.create_product("Jug", "100.00", 5).await, "quantity": 1}]);
    let input = draft_input("club@example.com", json!({"items": items}));
    let fields = format!("draftOrder {{ prices {{ total {MONEY} }} }}");
    let create = eventually(SOON, || admin.try_mutate("CreateDraftOrder", &fields, input.clone()));
    let release = async {
        // Longer than a list of customers waits for the records.
        tokio::time::sleep(Duration::from_secs(3)).await;
        owner.batch_execute("SELECT pg_advisory_unlock_all()").await.expect("unlock");
    };
    let (created, ()) = tokio::join!(create, release);
    assert_eq!(shown(&created["draftOrder"]["prices"]["total"]), "60.00 EUR");
}

async fn total_after_adding(admin: &Client, order: &Value, items: &Value) -> String {
    let input = json!({"orderId": order["id"], "add": items});
    shown(&admin.mutate("EditOrder", &format!("order {{ total {MONEY} }}"), input).await["order"]["total"])
}

async fn tiers_and_automatic_discounts_hold_after_their_end(admin: &Client) {
    let (mug, jug) = (admin.create_product("Mug", "50.00", 6).await, admin.create_product("Jug", "20.00", 5).await);
    admin.mutate("UpdateProduct", "", json!({"id": mug, "compareAtPrice": eur("60.00")})).await;
    let tier = create_list(admin, "EUR", json!({"minQuantity": 2, "percentOff": "20"})).await;
    let automatic = json!({"target": "PRODUCT", "percent": "25", "productIds": [mug, jug], "combinable": false});
    let automatic = admin.mutate("CreateDiscount", "discount { id }", automatic).await["discount"].take();
    let items = ["Anna", "Ben"]
        .map(|name| json!({"productId": mug, "quantity": 1, "metadata": [{"key": "name", "value": name}]}));
    let draft = admin.draft(EMAIL, json!({"items": items, "discount": {"percent": "10"}, "note": "Ring twice"})).await;
    let without = admin.draft(EMAIL, json!({"items": items, "automaticDiscounts": false})).await;
    assert_eq!(shown(&order_of(admin, &without).await["total"]), "80.00 EUR");
    let special = json!([items[0], {"productId": mug, "quantity": 1, "unitPrice": eur("40.00")}]);
    let special = admin.draft(EMAIL, json!({"items": special})).await;
    assert_eq!(shown(&order_of(admin, &special).await["total"]), "70.00 EUR", "a price that staff set holds");
    admin.mutate("DisableDiscount", "", automatic).await;
    admin.mutate("DeletePriceList", "", json!({"id": tier})).await;
    admin.mutate("UpdateProduct", "", json!({"id": mug, "compareAtPrice": null})).await;

    let order = order_of(admin, &draft).await;
    assert_eq!((&*shown(&order["total"]), text(&order["customerNote"])), ("54.00 EUR", "Ring twice"));
    let lines = ["Anna", "Ben"].map(|name| json!({"compareAtPrice": eur("60.00"), "metadata": [{"value": name}]}));
    assert_eq!(order["items"], json!(lines));
    assert_eq!(total_after_adding(admin, &order, &json!([{"productId": jug, "quantity": 1}])).await, "67.50 EUR");
}

async fn the_last_use_of_a_code_goes_to_one_order(admin: &Client) {
    let fields = json!({"discountCodes": [admin.create_code("10", 1).await.text]});
    let drafts = [admin.draft(EMAIL, fields.clone()).await, admin.draft("", fields).await];
    let complete = |at: usize| {
        admin.try_mutate("CompleteDraftOrder", "order { id }", json!({"id": drafts[at % 2], "paymentMethod": "paid"}))
    };
    let results = join_all((0..6).map(complete)).await;
    let (winner, loser) = if results[0].is_ok() { (0, 1) } else { (1, 0) };
    assert!(results.chunks(2).all(|pair| pair == &results[..2]), "{results:?}");
    assert!(results[loser].as_ref().is_err_and(|error| error.contains("DISCOUNT_EXHAUSTED")), "{results:?}");
    admin.mutate("CancelOrder", "", json!({"id": order_of(admin, &drafts[winner]).await["id"]})).await;
    eventually(SOON, || complete(loser)).await;
}

/// Lets two completions fail after they took the only use of a code, and repeats one. Returns a draft that needs the use
/// of the other.
async fn abandon_a_completion(shop: &Shop, admin: &Client) -> Value {
    let (owner, mut failed) = (shop.database.owner().await, Vec::new());
    owner
        .batch_execute("ALTER TABLE orders.draft_orders ADD CONSTRAINT broken CHECK (order_id IS NULL)")
        .await
        .expect("valid SQL");
    for _ in 0..2 {
        let fields = json!({"discountCodes": [admin.create_code("10", 1).await.text]});
        let (draft, rival) = (admin.draft(EMAIL, fields.clone()).await, draft_input("", fields));
        admin
            .try_mutate("CompleteDraftOrder", "", json!({"id": draft, "paymentMethod": "paid"}))
            .await
            .expect_err("a failure");
        assert!(
            admin
                .try_mutate("CreateDraftOrder", "", rival.clone())
                .await
                .expect_err("a failure")
                .contains("DISCOUNT_EXHAUSTED")
        );
        failed.push((draft, rival));
    }
    owner.batch_execute("ALTER TABLE orders.draft_orders DROP CONSTRAINT broken").await.expect("valid SQL");
    assert_eq!(shown(&order_of(admin, &failed[0].0).await["total"]), "9.00 EUR");
    owner.batch_execute("UPDATE orders.draft_completions SET due_at = now()").await.expect("valid SQL");
    failed[1].1.take()
}
