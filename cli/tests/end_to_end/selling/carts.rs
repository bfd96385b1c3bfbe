//! Tests of preconditions, price changes in a cart, and cart merging.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::support::client::http;
use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);

fn euros(amount: &str) -> Value {
    json!({"amount": amount, "currencyCode": "EUR"})
}

/// Runs a mutation, and returns its payload with these fields.
async fn mutate(client: &Client, name: &str, input: Value, fields: &str) -> Value {
    let kind = name[..1].to_uppercase() + &name[1..];
    let query =
        format!("mutation($input: {kind}Input!) {{ {name}(input: $input) {{ {fields} userErrors {{ code }} }} }}");
    client.graphql(&query, json!({ "input": input })).await[name].take()
}

/// Runs a mutation, and returns the code of its user error, or `OK`.
async fn outcome(client: &Client, name: &str, input: Value) -> String {
    mutate(client, name, input, "").await["userErrors"][0]["code"].as_str().unwrap_or("OK").to_owned()
}

fn checkout_input(cart: &str, method: &str, expected_total: Option<&str>) -> Value {
    let address = json!({"fullName": "Ada Lovelace", "line1": "1 Analytical Way", "city": "London",
        "postalCode": "N1 9GU", "countryCode": "GB"});
    json!({"cartId": cart, "paymentMethod": method, "shippingAddress": address, "expectedTotal": expected_total.map(euros)})
}

/// Sends a REST request as an admin, and returns the status.
async fn rest(shop: &Shop, service: &str, request: &str, if_match: Option<&str>, body: Value) -> u16 {
    let keys = service::TokenKeys::new(crate::support::shop::JWT_SECRET, None).expect("a valid secret");
    let claims = service::Claims::new(domain::UserId::new(), "ada@example.com", "ada", Role::Admin);
    let (method, path) = request.split_once(' ').expect("a method and a path");
    let mut request = http().request(method.parse().expect("a method"), shop.url(service) + path).json(&body);
    if let Some(tag) = if_match {
        request = request.header("if-match", tag);
    }
    request
        .bearer_auth(keys.sign(&claims).expect("signed").reveal())
        .send()
        .await
        .expect("a response")
        .status()
        .as_u16()
}

#[tokio::test]
async fn conflicting_requests_are_refused() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    no_precondition_is_ignored(&shop).await;
    a_cart_that_does_not_fit_is_refused_and_merged_later(&shop).await;
    a_second_checkout_for_another_total_is_refused(&shop).await;
}

async fn no_precondition_is_ignored(shop: &Shop) {
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let id = admin.create_product("Sencha", "5.00", 10).await;
    let order = shopper.checkout(&shopper.cart_with(&id, 3).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;

    for (mut input, expected) in [
        (json!({"expectedStock": 10, "stockQuantity": 12}), "STOCK_CHANGED"),
        (json!({"expectedStock": 10, "stockQuantity": 7}), "STOCK_CHANGED"),
        (json!({"expectedStock": 10, "name": "Bancha"}), "STOCK_CHANGED"),
        (json!({"expectedStock": 10}), "STOCK_CHANGED"),
        (json!({"expectedStock": 10, "expectedVersion": 1, "name": "Bancha"}), "STOCK_CHANGED"),
        (json!({"expectedStock": 10, "expectedVersion": 1, "stockQuantity": 12}), "PRODUCT_CHANGED"),
        (json!({"expectedStock": 7, "expectedVersion": 9}), "PRODUCT_CHANGED"),
        (json!({"expectedStock": 7, "stockQuantity": 12}), "OK"),
    ] {
        input["id"] = json!(id);
        assert_eq!(outcome(&admin, "updateProduct", input.clone()).await, expected, "{input}");
    }

    let ship = |number: &str, stamp: Option<&str>| json!({"id": order, "tracking": {"carrier": "DHL", "number": number}, "expectedAddressStamp": stamp});
    assert_eq!(outcome(&admin, "shipOrder", ship("1", None)).await, "OK");
    for number in ["1", "2"] {
        assert_eq!(outcome(&admin, "shipOrder", ship(number, Some("00000000"))).await, "ADDRESS_CHANGED");
    }

    let (delete, stock) = (format!("DELETE /products/{id}"), format!("POST /products/{id}/stock"));
    let (deliver, count) = (format!("POST /orders/{order}/deliver"), json!({"set": 4, "reason": "count"}));
    for (service, request, tag, expected) in [
        ("products", &stock, "\"1.10\"", 412),
        ("products", &delete, "\"9.12\"", 412),
        ("products", &stock, "\"1.12\"", 200),
        ("products", &delete, "\"1.12\"", 412),
        ("products", &delete, "\"1.4\"", 204),
        ("orders", &deliver, "\"1\"", 412),
        ("orders", &deliver, "*", 200),
    ] {
        assert_eq!(rest(shop, service, request, Some(tag), count.clone()).await, expected, "{request} {tag}");
    }
}

async fn a_second_checkout_for_another_total_is_refused(shop: &Shop) {
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let cart = shopper.cart_with(&admin.create_product("Sencha", "5.00", 10).await, 1).await;
    // The order cannot reserve its stock, so the cart stays in checkout.
    let owner = shop.database.owner().await;
    owner.batch_execute("BEGIN; SELECT FROM catalog.products FOR UPDATE").await.expect("locked");
    let order = async |key: &str, total| {
        let mut input = checkout_input(&cart, "pm_card_visa", Some(total));
        input["idempotencyKey"] = json!(key);
        mutate(&shopper, "checkout", input, "order { id }").await
    };
    let first = order("first", "5.00").await;
    assert!(first["order"]["id"].is_string(), "{first}");
    assert_eq!(order("second", "1.00").await, json!({"order": null, "userErrors": [{"code": "CART_CHANGED"}]}));
    assert_eq!([order("first", "5.00").await, order("third", "5.00").await], [first.clone(), first]);
}

#[tokio::test]
async fn a_lowered_price_is_charged_and_keeps_free_shipping() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let amount = |amount: &str| json!({"amount": amount, "currency": "EUR"});
    let rate =
        json!({"shipping": amount("9.00"), "free_from": amount("30.00"), "tax_percent": "20", "tax_included": false});
    assert_eq!(rest(&shop, "cart", "PUT /destinations/GB", None, rate).await, 200);
    let (tea, cup) = (admin.create_product("Sencha", "12.50", 50).await, admin.create_product("Cup", "5.00", 50).await);
    let fill = async || shopper.add(Some(&shopper.cart_with(&tea, 2).await), &cup, 1).await;
    let carts = [fill().await, fill().await, fill().await, fill().await, fill().await];
    let buy = async |cart: &str, expected_total| {
        let placed =
            mutate(&shopper, "checkout", checkout_input(cart, "pm_card_visa", expected_total), "order { id }").await;
        let id = placed["order"]["id"].as_str().unwrap_or_else(|| panic!("{placed}"));
        assert_eq!(shopper.order_in(id, &["CONFIRMED", "COMPENSATED"], SOON).await["status"], "CONFIRMED");
        let query = "query($id: ID!) { order(id: $id) {
            subtotal { amount } shippingTotal { amount } taxTotal { amount } total { amount } } }";
        let order = shopper.graphql(query, json!({ "id": id })).await["order"].take();
        let amounts = ["subtotal", "shippingTotal", "taxTotal", "total"].map(|name| order[name]["amount"].clone());
        assert_eq!(amounts, ["25.00", "0.00", "5.00", "30.00"], "expecting {expected_total:?}");
    };

    // A change without its event, as the cart service sees one that is still on its way.
    let owner = shop.database.owner().await;
    owner.batch_execute("UPDATE catalog.products SET price = 10 WHERE name = 'Sencha'").await.expect("lowered");
    buy(&carts[0], None).await;
    buy(&carts[1], Some("36.00")).await;

    let change = json!({"id": tea, "name": "Sencha, on sale", "price": euros("10.00")});
    assert_eq!(outcome(&admin, "updateProduct", change).await, "OK");
    eventually(SOON, || async {
        let known = oracle::count(&owner, "SELECT count(*) FROM cart.products WHERE price = 10").await;
        if known == 1 { Ok(()) } else { Err("the cart service has the old price".to_owned()) }
    })
    .await;
    buy(&carts[2], None).await;
    buy(&carts[3], Some("36.00")).await;
    buy(&carts[4], Some("30.00")).await;
    oracle::holds(&shop, 0, SOON).await;
}

async fn a_cart_that_does_not_fit_is_refused_and_merged_later(shop: &Shop) {
    let (admin, shopper, guest) =
        (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User), shop.client());
    let first = admin.create_product("Tea", "1.00", 1).await;
    let own = shopper.cart_with(&first, 1).await;
    for _ in 1..100 {
        shopper.add(Some(&own), &admin.create_product("Tea", "1.00", 1).await, 1).await;
    }
    let in_yen = json!({"name": "Matcha", "sku": "MATCHA", "price": {"amount": "500", "currencyCode": "JPY"}});
    let in_yen = mutate(&admin, "createProduct", in_yen, "product { id }").await;
    let count = async |client: &Client, id: &str| {
        client.graphql("query($id: ID!) { cart(id: $id) { itemCount } }", json!({ "id": id })).await["cart"]["itemCount"].take()
    };
    let one_more = admin.create_product("Cup", "1.00", 1).await;
    let mut waiting = String::new();
    for (product, quantity, expected) in [
        (in_yen["product"]["id"].as_str().expect("an id"), 1, "CURRENCY_MISMATCH"),
        (first.as_str(), 999, "QUANTITY_TOO_LARGE"),
        (one_more.as_str(), 1, "CART_FULL"),
    ] {
        waiting = guest.cart_with(product, quantity).await;
        assert_eq!(outcome(&shopper, "mergeCart", json!({ "cartId": waiting })).await, expected);
        assert_eq!([count(&guest, &waiting).await, count(&shopper, &own).await], [quantity, 100]);
    }

    let lines = shopper.graphql("query($id: ID!) { cart(id: $id) { items { id } } }", json!({ "id": own })).await;
    assert_eq!(outcome(&shopper, "removeFromCart", json!({"itemId": lines["cart"]["items"][0]["id"]})).await, "OK");
    let merged = mutate(&shopper, "mergeCart", json!({ "cartId": waiting }), "cart { id itemCount }").await;
    assert_eq!(merged["cart"], json!({"id": own, "itemCount": 100}));
}
