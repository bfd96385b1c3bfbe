//! Discounts that depend on the catalogue, and the merchant's amounts in other currencies.

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use super::{MONEY, SOON, add, address_in, create_list, get, pay, shown, text};
use crate::support::drafts::eur;
use crate::support::{Client, Shop, Transport, oracle};

#[tokio::test]
async fn discounts_follow_the_catalogue_and_amounts_follow_the_currency() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    a_discount_follows_rules_the_tree_and_the_product(&admin).await;
    sale_items_are_excluded_or_selected(&admin).await;
    create_list(&admin, "CHF", json!({"exchangeRate": "11", "countryCodes": ["CH"]})).await;
    let swiss = admin.signed_in(Role::User).with_header("prost-country", "CH");
    let tea = admin.create_product("Tea", "20.00", 100).await;
    discounts_and_limits_convert(&admin, &swiss, &tea).await;
    the_minimum_order_value_converts_and_counts_discounts(&admin, &swiss, &tea).await;
    refunds_return_a_gift_cards_debit_at_its_rate(&admin, &swiss, &tea).await;

    create_list(&admin, "GBP", json!({})).await;
    let input = json!({"target": "ORDER", "code": "FIVE", "amount": eur("5")});
    assert!(text(&admin.mutate("CreateDiscount", "warnings", input).await["warnings"][0]).contains("GBP"));
    assert_eq!(get(&admin, "shop { it: currenciesWithoutRate }").await["it"], json!(["GBP"]));
    let input = json!({"name": "Sale", "currencyCode": "EUR", "percentOff": "5"});
    assert!(text(&admin.mutate("CreatePriceList", "warnings", input).await["warnings"][0]).contains("CHF"));
    let input = json!({"minimumOrderValue": eur("5")});
    assert!(text(&admin.mutate("UpdateShop", "warnings", input).await["warnings"][0]).contains("GBP"));
    oracle::holds(&shop, 0, SOON).await;
}

async fn create_category(admin: &Client, input: Value) -> Value {
    admin.mutate("CreateCategory", "category { id }", input).await["category"]["id"].take()
}

async fn subtotal(shopper: &Client, cart: &Value) -> String {
    shown(&get(shopper, &format!("cart(id: {}) {{ subtotal {MONEY} }}", cart["id"])).await["subtotal"])
}

/// Enters a code, and returns the new subtotal or the error.
async fn enter(shopper: &Client, cart: &Value, code: &str) -> String {
    match shopper.try_mutate("ApplyDiscountCode", "", json!({"cartId": cart["id"], "code": code})).await {
        Ok(_) => subtotal(shopper, cart).await,
        Err(refusal) => refusal,
    }
}

async fn a_discount_follows_rules_the_tree_and_the_product(admin: &Client) {
    let (shopper, pot) = (admin.signed_in(Role::User), admin.create_product("Pot", "50.00", 9).await);
    let gifts = create_category(admin, json!({"name": "Gifts"})).await;
    let pots = create_category(admin, json!({"name": "Pots"})).await;
    admin.mutate("CreateDiscount", "", json!({"target": "PRODUCT", "percent": "10", "categoryIds": [gifts]})).await;
    let cart = add(&shopper, &Value::Null, &pot, 1).await;
    for (mutation, input, expected) in [
        ("UpdateProduct", json!({"id": pot, "tags": ["Gift"]}), "50.00 EUR"),
        ("UpdateCategory", json!({"id": gifts, "rules": {"tags": ["gift"]}}), "45.00 EUR"),
        ("UpdateProduct", json!({"id": pot, "tags": [], "categoryId": pots}), "50.00 EUR"),
        ("UpdateCategory", json!({"id": pots, "parentId": gifts}), "45.00 EUR"),
        ("UpdateCategory", json!({"id": pots, "parentId": null}), "50.00 EUR"),
        ("UpdateProduct", json!({"id": pot, "tags": ["gift"]}), "45.00 EUR"),
    ] {
        admin.mutate(mutation, "", input.clone()).await;
        assert_eq!(subtotal(&shopper, &cart).await, expected, "{input}");
    }
    assert_eq!(pay(&shopper, &cart, "DE", None).await, "45.00 EUR");
}

async fn sale_items_are_excluded_or_selected(admin: &Client) {
    let shopper = admin.signed_in(Role::User);
    let (cup, jug) = (admin.create_product("Cup", "10.00", 9).await, admin.create_product("Jug", "30.00", 9).await);
    let sale = create_category(admin, json!({"name": "Sale", "rules": {"onSale": true}})).await;
    for input in [
        json!({"target": "ORDER", "percent": "10", "code": "REGULAR", "excludeSaleItems": true}),
        json!({"target": "PRODUCT", "percent": "50", "code": "EXTRA", "categoryIds": [sale]}),
    ] {
        admin.mutate("CreateDiscount", "", input).await;
    }
    admin.mutate("UpdateProduct", "", json!({"id": cup, "compareAtPrice": eur("12.00")})).await;
    let cart = add(&shopper, &Value::Null, &cup, 1).await;
    assert!(enter(&shopper, &cart, "REGULAR").await.contains("DISCOUNT_SALE_ITEMS"));
    add(&shopper, &cart, &jug, 1).await;
    assert_eq!(enter(&shopper, &cart, "REGULAR").await, "37.00 EUR");
    let list = json!({"startsAt": "2020-01-01T00:00:00Z", "prices": [{"productId": jug, "amount": "20"}]});
    create_list(admin, "EUR", list).await;
    assert_eq!(subtotal(&shopper, &cart).await, "30.00 EUR");
    assert_eq!(enter(&shopper, &cart, "EXTRA").await, "15.00 EUR");
    assert_eq!(pay(&shopper, &cart, "DE", None).await, "15.00 EUR");
}

async fn discounts_and_limits_convert(admin: &Client, swiss: &Client, tea: &str) {
    for input in [
        json!({"target": "ORDER", "code": "TEN", "amount": eur("10")}),
        json!({"target": "ORDER", "code": "TENTH", "percent": "10", "minSubtotal": eur("50")}),
    ] {
        admin.mutate("CreateDiscount", "", input).await;
    }
    admin.mutate("UpdateShop", "", json!({"cashOnDelivery": {"enabled": true, "maxTotal": eur("80")}})).await;
    let shop = get(swiss, &format!(r#"shop {{ cashOnDelivery {{ maxTotalIn(currencyCode: "CHF") {MONEY} }} }}"#)).await;
    assert_eq!(shown(&shop["cashOnDelivery"]["maxTotalIn"]), "880.00 CHF");

    let cart = add(swiss, &Value::Null, tea, 2).await;
    assert!(enter(swiss, &cart, "TENTH").await.contains("at least 550.00 CHF"));
    add(swiss, &cart, tea, 3).await;
    assert_eq!(enter(swiss, &cart, "TENTH").await, "990.00 CHF");
    let input = json!({"cartId": cart["id"], "paymentMethod": "cash_on_delivery", "shippingAddress": address_in("CH")});
    assert!(swiss.try_mutate("Checkout", "", input.clone()).await.expect_err("too high").contains("up to 880.00 CHF"));
    assert_eq!(enter(swiss, &cart, "TEN").await, "880.00 CHF");
    swiss.mutate("Checkout", "", input).await;
}

async fn the_minimum_order_value_converts_and_counts_discounts(admin: &Client, swiss: &Client, tea: &str) {
    admin.mutate("UpdateShop", "", json!({"minimumOrderValue": eur("40")})).await;
    let cart = add(swiss, &Value::Null, tea, 2).await;
    let query = format!("cart(id: {}) {{ belowMinimum {{ minimum {MONEY} missing {MONEY} }} }}", cart["id"]);
    assert_eq!(get(swiss, &query).await["belowMinimum"], Value::Null);
    assert_eq!(enter(swiss, &cart, "TEN").await, "330.00 CHF");
    let below = get(swiss, &query).await["belowMinimum"].take();
    assert_eq!([shown(&below["minimum"]), shown(&below["missing"])], ["440.00 CHF", "110.00 CHF"]);
    let input = json!({"cartId": cart["id"], "paymentMethod": "cash_on_delivery", "shippingAddress": address_in("CH")});
    let refusal = swiss.try_mutate("Checkout", "", input.clone()).await.expect_err("too low");
    assert!(refusal.contains("BELOW_MINIMUM_ORDER") && refusal.contains("110.00 CHF"), "{refusal}");
    admin.mutate("UpdateShop", "", json!({"minimumOrderValue": null})).await;
    swiss.mutate("Checkout", "", input).await;
}

async fn refunds_return_a_gift_cards_debit_at_its_rate(admin: &Client, swiss: &Client, tea: &str) {
    let code = admin.mutate("CreateGiftCard", "code", json!({"amount": eur("50")})).await["code"].take();
    let balance = async |currency: &str| {
        let (fields, input) =
            (format!("giftCard {{ balance {MONEY} }}"), json!({"code": code, "currencyCode": currency}));
        shown(&swiss.mutate("CheckGiftCard", &fields, input).await["giftCard"]["balance"])
    };
    let cart = add(swiss, &Value::Null, tea, 1).await;
    let input = json!({"cartId": cart["id"], "paymentMethod": "gift_card", "giftCardCodes": [code],
        "shippingAddress": address_in("CH")});
    let id = swiss.mutate("Checkout", "order { id }", input).await["order"]["id"].take();
    swiss.order_in(text(&id), &["CONFIRMED"], SOON).await;
    assert_eq!([balance("EUR").await, balance("CHF").await], ["30.00 EUR", "330.00 CHF"]);

    create_list(admin, "CHF", json!({"exchangeRate": "5", "countryCodes": ["CH"]})).await;
    let payment = get(admin, &format!("order(id: {id}) {{ payments {{ id }} }}")).await["payments"][0]["id"].take();
    for (amount, expected) in [("100.00", "39.10 EUR"), ("120.00", "50.00 EUR")] {
        let amount = json!({"amount": amount, "currencyCode": "CHF"});
        admin.mutate("RefundPayment", "", json!({"paymentId": payment, "amount": amount, "reason": "Late"})).await;
        eventually(SOON, || async {
            let left = balance("EUR").await;
            if left == expected { Ok(()) } else { Err(left) }
        })
        .await;
    }
}
