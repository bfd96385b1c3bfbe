//! Load after the sale: staff ship, buy labels, cancel and refund units, and process returns.

use rand::RngExt;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use serde_json::{Value, json};
use uuid::Uuid;

use super::load::{TIMEOUT, retry_until_response};
use super::stockroom::Stockroom;
use crate::support::Client;
use crate::support::after_sale::one_unit;
use crate::support::promises::{Promise, Reported};

/// Takes random steps on a confirmed order. The shop refuses those that its earlier steps rule out.
pub async fn process(
    admin: &Client,
    shopper: &Client,
    stockroom: &Stockroom,
    promise: &mut Promise,
    random: &mut SmallRng,
) {
    let order = promise.order.to_string();
    let query = "query($id: ID!) { order(id: $id) { items { id } payments { id } } }";
    let found = send(admin, query, json!({"id": order}), random).await["order"].take();
    let items = found["items"].as_array().unwrap_or_else(|| panic!("order {order}: {found}"));
    let any_unit = |random: &mut SmallRng| one_unit(&items.choose(random).expect("an item")["id"]);

    let shipped = any_unit(random);
    if random.random_bool(0.8) {
        let parcel = ship(admin, json!({"orderId": order, "items": shipped}), stockroom, random).await;
        if parcel.is_object() && random.random_bool(0.2) {
            mutate(admin, "CancelFulfillment", "", parcel, random).await;
        }
    }
    if random.random_bool(0.3) {
        let amount = json!({"amount": "0.35", "currencyCode": "EUR"});
        let input = json!({"paymentId": found["payments"][0]["id"], "amount": amount, "reason": "Goodwill"});
        mutate(admin, "RefundPayment", "", input, random).await;
    }
    for name in ["CancelOrderItems", "RefundOrderItems"] {
        if random.random_bool(0.3) {
            let (unit, restock) = (any_unit(random), random.random_bool(0.7));
            let input = json!({"orderId": order, "items": unit, "restock": restock});
            // Cancelling the last unit cancels the order, and returns no refund.
            if mutate(admin, name, "refund { id }", input, random).await["refund"].is_null() {
                promise.reported = Reported::PerhapsCancelled;
            }
        }
    }
    if random.random_bool(0.6) {
        let input = json!({"orderId": order, "items": shipped, "reason": "CHANGED_MIND"});
        let requested = mutate(shopper, "RequestReturn", "return { id }", input, random).await["return"].take();
        if requested.is_object() {
            Box::pin(process_return(admin, &requested["id"], stockroom, random)).await;
        }
    }
}

/// Ships from a random location, or without naming one if that lacks the goods. Returns the parcel, or null.
pub async fn ship(admin: &Client, mut input: Value, stockroom: &Stockroom, random: &mut SmallRng) -> Value {
    for location in [stockroom.any_location(random), Value::Null] {
        input["locationId"] = location;
        let mut payload = mutate(admin, "CreateFulfillment", "fulfillment { id }", input.clone(), random).await;
        if payload["fulfillment"].is_object() {
            return payload["fulfillment"].take();
        }
    }
    Value::Null
}

/// Starts to buy a label for the whole order, and returns it without waiting for the carrier. Returns `None` if the shop
/// refuses, as for an order that no test payment paid.
pub async fn buy_label(admin: &Client, order: Uuid, random: &mut SmallRng) -> Option<Value> {
    let input = json!({"orders": [{"orderId": order}]});
    let mut payload = mutate(admin, "BuyLabels", "results { label { id } }", input, random).await;
    assert_eq!(payload["userErrors"], json!([]), "only single orders may be refused");
    let label = payload["results"][0]["label"].take();
    label.is_object().then_some(label)
}

pub async fn process_return(admin: &Client, id: &Value, stockroom: &Stockroom, random: &mut SmallRng) {
    if random.random_bool(0.2) {
        mutate(admin, "DeclineReturn", "", json!({"id": id, "message": "It was used."}), random).await;
        return;
    }
    mutate(admin, "ApproveReturn", "", json!({"id": id}), random).await;
    let restock = random.random_bool(0.7);
    let input = json!({"id": id, "restock": restock, "locationId": restock.then(|| stockroom.any_location(random))});
    mutate(admin, "ReceiveReturn", "", input, random).await;
    let last_step = if random.random_bool(0.8) { "RefundReturn" } else { "CloseReturn" };
    mutate(admin, last_step, "", json!({"id": id}), random).await;
}

/// Repeats a mutation under one idempotency key until it has a payload, which may have user errors. If an app or its
/// discount was unavailable, it starts again with a new key.
pub async fn mutate(client: &Client, name: &str, fields: &str, mut input: Value, random: &mut SmallRng) -> Value {
    let mutation = format!("{}{}", name[..1].to_lowercase(), &name[1..]);
    let query =
        format!("mutation($input: {name}Input!) {{ {mutation}(input: $input) {{ {fields} userErrors {{ code }} }} }}");
    let deadline = tokio::time::Instant::now() + TIMEOUT;
    loop {
        input["idempotencyKey"] = Uuid::new_v4().to_string().into();
        let payload = send(client, &query, json!({"input": input}), random).await[mutation.as_str()].take();
        let code = payload["userErrors"][0]["code"].as_str().unwrap_or_default();
        if !["TAX_UNAVAILABLE", "CHECKOUT_RULES_UNAVAILABLE", "APP_DISCOUNT_UNAVAILABLE"].contains(&code) {
            return payload;
        }
        assert!(tokio::time::Instant::now() < deadline, "the app stays unavailable: {payload}");
        tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    }
}

pub async fn send(client: &Client, query: &str, variables: Value, random: &mut SmallRng) -> Value {
    let mut disconnected = false;
    Box::pin(retry_until_response(|| client.try_graphql(query, variables.clone()), random, &mut disconnected)).await
}
