//! Keeps the number of SQL statements of a purchase from growing.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use uuid::Uuid;

use crate::support::{Client, Shop, Transport};

/// The statements of one purchase in an idle shop, without COMMIT, reports, customer records and polls. It is usually
/// four less, because concurrent reads share statements.
const BUDGET: usize = 108;
const LIMIT: Duration = Duration::from_secs(60);
const DOCUMENTS: &str = include_str!("../../../commands/src/bench/storefront.json");
/// Parts of the statements whose number depends on timing or on a cache.
const VARYING: [&str; 9] = [
    "COMMIT",
    "set_config",
    "pg_notify",
    "messaging.ack",
    "orders.customers",
    "totp_enabled",
    "new_guests",
    "AS remaining",
    "SELECT p.id, p.name",
];
const IS_OVER: &str = "SELECT FROM orders.orders WHERE id = $1 AND status = 'CONFIRMED' AND NOT EXISTS (
    SELECT FROM messaging.messages JOIN messaging.queues ON queues.id = queue_id WHERE service IN ('cart', 'products'))";

type Counts = BTreeMap<String, usize>;

/// Counts each statement in a part of the server's log, except those in the database of reports.
fn counts(shop: &Shop, log: &str) -> Counts {
    let (mut counts, reports) = (Counts::new(), shop.analytics_url().rsplit('/').next().expect("a database"));
    for line in log.replace("\n\t", " ").lines().filter(|line| !line.contains(reports)) {
        let logged = line.split_once("LOG:  statement").or_else(|| line.split_once("LOG:  execute"));
        if let Some((_, sql)) = logged.and_then(|(_, rest)| rest.split_once(": ")) {
            *counts.entry(sql.split_whitespace().collect::<Vec<_>>().join(" ")).or_default() += 1;
        }
    }
    counts
}

/// Buys three products with a code, as the storefront does. Returns the guest and the order's id.
async fn purchase(visitor: &Client, documents: &Value, products: &[String], code: &str) -> (Client, Value) {
    let mutate = async |client: &Client, name: &str, mut input: Value| {
        input["idempotencyKey"] = json!(Uuid::new_v4());
        client.graphql(documents[name].as_str().expect("a document"), json!({"input": input})).await
    };
    let mut cart = Value::Null;
    for product in products {
        let input = json!({"cartId": cart, "productId": product, "quantity": 1});
        cart = mutate(visitor, "add_to_cart", input).await["addToCart"]["cart"]["id"].take();
    }
    mutate(visitor, "apply_code", json!({"cartId": cart, "code": code})).await;
    let address =
        json!({"fullName": "Test", "line1": "1 Road", "city": "Berlin", "postalCode": "10115", "countryCode": "DE"});
    visitor
        .graphql(documents["charges"].as_str().expect("a document"), json!({"cartId": cart, "address": address}))
        .await;
    let email = format!("{}@prost.example", Uuid::new_v4().simple());
    let guest = mutate(visitor, "continue_as_guest", json!({"email": email})).await;
    let guest = visitor.with_token(guest["continueAsGuest"]["token"].as_str().expect("a token"));
    let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address});
    let order = mutate(&guest, "checkout", input).await["checkout"]["order"]["id"].take();
    (guest, order)
}

#[tokio::test]
async fn a_purchase_stays_within_its_budget_of_statements() {
    let shop = Shop::on_own_postgres(Transport::Postgres).await;
    let (server, owner) = (shop.postgres.as_ref().expect("its own server"), shop.database.owner().await);
    let (admin, documents) = (shop.client().signed_in(Role::Admin), serde_json::from_str(DOCUMENTS).unwrap());
    let (code, mut products) = (admin.create_code("10", 100).await, Vec::new());
    for name in ["Mug", "Jug", "Bowl"] {
        products.push(admin.create_product(name, "5.00", 100).await);
    }
    // The lock stops the job that updates customer records.
    let prepare =
        "SELECT set_config('log_statement', 'none', false), pg_advisory_lock(hashtext('orders.customers')::bigint)";
    for statement in [prepare, "ALTER SYSTEM SET log_statement = 'all'", "SELECT pg_reload_conf()"] {
        owner.batch_execute(statement).await.unwrap();
    }
    let polls: BTreeSet<String> = eventually(LIMIT, || async {
        let idle = counts(&shop, &server.log());
        let rounds = idle.iter().find(|(sql, _)| sql.contains("AS due_in_s")).map_or(0, |(_, count)| *count);
        if rounds >= 4 { Ok(idle.into_keys().collect()) } else { Err(format!("{rounds} rounds of polls")) }
    })
    .await;

    // A cold cache or a slower poll only adds statements, so each one's lowest count is that of a purchase.
    let mut lowest: Option<Counts> = None;
    for _ in 0..4 {
        let start = server.log().len();
        let (guest, order) = purchase(&shop.client(), &documents, &products, &code.text).await;
        let id: Uuid = order.as_str().expect("an order").parse().unwrap();
        eventually(LIMIT, || async { owner.query_opt(IS_OVER, &[&id]).await.unwrap().ok_or("in progress".to_owned()) })
            .await;
        guest.graphql(documents["order"].as_str().expect("a document"), json!({"id": order})).await;
        let these = counts(&shop, &server.log()[start..]);
        for (sql, count) in lowest.get_or_insert_with(|| these.clone()) {
            *count = these.get(sql).map_or(0, |this| *this.min(count));
        }
    }
    let mut lowest = lowest.expect("purchases");
    lowest.retain(|sql, count| *count > 0 && !polls.contains(sql) && !VARYING.iter().any(|part| sql.contains(part)));
    let list: Vec<String> = lowest.iter().map(|(sql, count)| format!("{count} × {sql:.100}")).collect();
    let total: usize = lowest.values().sum();
    assert!((BUDGET / 2..=BUDGET).contains(&total), "{total} statements:\n{}", list.join("\n"));
}
