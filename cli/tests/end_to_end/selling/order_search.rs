//! Staff search for orders: complete results, limits that are stated, and partial results during an outage.

use serde_json::{Value, json};
use service::{Caller, Role, TokenKeys};

use crate::support::shop::JWT_SECRET;
use crate::support::{Client, Shop, Transport, client};

const EMAIL: &str = "ines@reader.test";

/// Returns the orders that `search` finds for a text, after checking that `orders(q:)` finds the same.
async fn found(admin: &Client, text: &str) -> Vec<String> {
    let query = "query($text: String!) { search(text: $text) { orders { id } sagas { id: orderId } }
        orders(q: $text, first: 100) { edges { node { id } } } }";
    let data = admin.graphql(query, json!({"text": text})).await;
    let listed: Value =
        data["orders"]["edges"].as_array().expect("edges").iter().map(|it| it["node"].clone()).collect();
    assert_eq!((&data["search"]["orders"], &data["search"]["sagas"]), (&listed, &listed), "{text}");
    listed.as_array().expect("a list").iter().map(|order| order["id"].as_str().expect("an id").to_owned()).collect()
}

#[tokio::test]
async fn staff_find_every_order_of_an_address_a_recipient_or_a_number() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Ceylon", "12.50", 9).await;
    let mut orders = Vec::new();
    for _ in 0..7 {
        let guest = shop.client().as_guest(EMAIL).await;
        orders.insert(0, guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await);
    }
    assert_eq!(found(&admin, EMAIL).await, orders);
    assert_eq!(found(&admin, "ada LOVELACE").await, orders);
    assert_eq!(found(&admin, &format!("#{}", orders[3][28..].to_uppercase())).await, [orders[3].as_str()]);
    assert_eq!(found(&admin, "#P-100007").await, [orders[0].as_str()]);
    let listed = shop.run(&["saga", "list", "--email", EMAIL]);
    assert!(orders.iter().all(|order| listed.contains(order)) && listed.contains("P-100007"), "{listed}");

    more_customers_than_a_page_holds(&shop, &admin).await;
    orders_that_share_a_short_number(&shop, &admin, &orders[0]).await;
    shop.crash("users");
    let partial = search_during_outage(&shop, "lovelace").await;
    assert_eq!((partial["orders"].as_array().map(Vec::len), &partial["unreachable"]), (Some(7), &json!(["users"])));
    shop.start("users");
    shop.ready().await;
    shop.crash("orders");
    let partial = search_during_outage(&shop, "ines").await;
    assert_eq!((partial["users"].as_array().map(Vec::len), &partial["unreachable"]), (Some(100), &json!(["orders"])));
}

async fn more_customers_than_a_page_holds(shop: &Shop, admin: &Client) {
    let search = "query($text: String!) { search(text: $text) { truncated } }";
    assert_eq!(admin.graphql(search, json!({"text": EMAIL})).await["search"]["truncated"], json!([]));
    let newer_guests = "INSERT INTO users.users
        SELECT (jsonb_populate_record(guest, jsonb_build_object(
            'id', overlay(gen_random_uuid()::text PLACING 'f' FROM 1), 'username', 'guest' || n))).*
        FROM (SELECT one AS guest FROM users.users one WHERE is_guest LIMIT 1) first, generate_series(1, 100) n";
    shop.database.owner().await.batch_execute(newer_guests).await.expect("copy a guest");
    let truncated = admin.graphql(search, json!({"text": EMAIL})).await["search"]["truncated"].clone();
    assert_eq!(truncated, json!(["orders", "sagas", "users"]));
    let list = admin.graphql("query($q: String) { orders(q: $q) { edges { cursor } } }", json!({"q": EMAIL})).await;
    assert_eq!(list["orders"]["edges"].as_array().map(Vec::len), Some(7));
}

async fn orders_that_share_a_short_number(shop: &Shop, admin: &Client, order: &str) {
    let (twin, short) = (format!("00{}", &order[2..]), &order[28..]);
    let copy = format!(
        "INSERT INTO orders.orders SELECT (jsonb_populate_record(one, jsonb_build_object(
             'id', '{twin}', 'saga_correlation_id', gen_random_uuid(), 'shipping_address', NULL))).*
         FROM orders.orders one WHERE id = '{order}'"
    );
    shop.database.owner().await.batch_execute(&copy).await.expect("copy an order");
    let search = "query($text: String!) { search(text: $text) { orders { id } } }";
    let found = admin.graphql(search, json!({"text": short})).await;
    assert_eq!(found["search"]["orders"], json!([{"id": order}, {"id": twin}]));
    let retry = shop.command(&["saga", "retry", short]).output().expect("run the command");
    let error = String::from_utf8_lossy(&retry.stderr);
    assert!(!retry.status.success() && error.contains(order) && error.contains(&twin), "{error}");
}

/// Returns the results of a search whose response must also have one `UNAVAILABLE` error.
async fn search_during_outage(shop: &Shop, text: &str) -> Value {
    let keys = TokenKeys::new(JWT_SECRET, None).expect("a long secret");
    let token = Caller::of_service("tests", &keys).expect("an admin").token.expect("a token");
    let query = "query($text: String!) { search(text: $text) { orders { id } users { id } unreachable } }";
    let request = client::http().post(format!("{}/graphql", shop.url("gateway"))).bearer_auth(token.reveal());
    let response = request.json(&json!({"query": query, "variables": {"text": text}})).send().await;
    let body: Value = response.expect("a response").json().await.expect("JSON");
    let errors = &body["errors"];
    assert_eq!((&errors[0]["extensions"]["code"], &errors[1]), (&json!("UNAVAILABLE"), &Value::Null), "{body}");
    body["data"]["search"].clone()
}
