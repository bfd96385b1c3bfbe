//! Webhooks while services are killed and the receiver fails at random: every confirmed order is announced, and no
//! other. `WEBHOOK_TEST_ORDERS` sets the number of orders.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::post;
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::{RECOVERY, buy, wait_for_orders};
use crate::support::{Shop, Transport, oracle};

const SHOPPERS: usize = 32;
/// Analytics sends the webhooks, and loads their data from orders and users.
const VICTIMS: [&str; 8] = ["analytics", "orders", "analytics", "payments", "users", "analytics", "products", "cart"];
/// The most orders between two kills.
const ORDERS_PER_KILL: usize = 250;
const FAILURE_RATE: f64 = 0.25;

struct Receiver {
    random: SmallRng,
    /// Every body that was sent, by message id.
    bodies: BTreeMap<String, BTreeSet<String>>,
    /// The orders whose delivery was acknowledged.
    accepted: BTreeSet<String>,
    /// Failed attempts per message. A message fails at most three times, which bounds the wait for retries.
    failures: BTreeMap<String, u32>,
}

async fn receive(State(receiver): State<Arc<Mutex<Receiver>>>, headers: HeaderMap, body: String) -> StatusCode {
    let Receiver { random, bodies, accepted, failures } = &mut *receiver.lock().expect("not poisoned");
    let id = headers["webhook-id"].to_str().expect("ASCII").to_owned();
    let order = order_of(&body);
    bodies.entry(id.clone()).or_default().insert(body);
    if failures.get(&id) != Some(&3) && random.random_bool(FAILURE_RATE) {
        *failures.entry(id).or_default() += 1;
        return StatusCode::INTERNAL_SERVER_ERROR;
    }
    accepted.insert(order);
    StatusCode::NO_CONTENT
}

fn order_of(body: &str) -> String {
    serde_json::from_str::<Value>(body).expect("JSON")["data"]["id"].as_str().expect("an id").to_owned()
}

#[tokio::test]
async fn every_confirmed_order_is_announced_and_no_other() {
    let orders: usize = std::env::var("WEBHOOK_TEST_ORDERS").map_or(200, |text| text.parse().expect("a number"));
    let random = SmallRng::seed_from_u64(31);
    let receiver = Receiver { random, bodies: BTreeMap::new(), accepted: BTreeSet::new(), failures: BTreeMap::new() };
    let receiver = Arc::new(Mutex::new(receiver));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    tokio::spawn(
        axum::serve(listener, Router::new().route("/", post(receive)).with_state(receiver.clone())).into_future(),
    );

    let mut shop = Shop::in_processes_with(Transport::Postgres, &[("WEBHOOKS_ALLOW_PRIVATE", "true")]).await;
    let admin = shop.client().signed_in(Role::Admin);
    admin.mutate("CreateWebhook", "", json!({"url": url, "events": ["order.confirmed"]})).await;
    // One order in ten is declined, and the stock runs out before the end.
    let product = admin.create_product("Assam", "3.00", u32::try_from(orders * 85 / 100).unwrap()).await;
    let mut shoppers = JoinSet::new();
    for first in 0..SHOPPERS {
        let (client, product) = (shop.client(), product.clone());
        shoppers.spawn(async move {
            for number in (first..orders).step_by(SHOPPERS) {
                Box::pin(buy(&client.signed_in(Role::User), &product, number)).await;
            }
        });
    }
    let kills = VICTIMS.len().max(orders / ORDERS_PER_KILL);
    for (round, service) in (1..=kills).zip(VICTIMS.iter().cycle()) {
        wait_for_orders(&shop, (orders * round / (kills + 1)) as i64).await;
        shop.crash(service);
        shop.start(service);
    }
    shop.ready().await;
    shoppers.join_all().await;
    oracle::holds(&shop, 0, RECOVERY).await;

    let owner = shop.database.owner().await;
    let rows = owner.query("SELECT id::text FROM orders.orders WHERE status = 'CONFIRMED'", &[]).await.unwrap();
    let confirmed: BTreeSet<String> = rows.iter().map(|row| row.get(0)).collect();
    assert!((orders * 7 / 10..orders).contains(&confirmed.len()), "{} of {orders} confirmed", confirmed.len());
    eventually(Duration::from_secs(120), || async {
        let missing = confirmed.difference(&receiver.lock().unwrap().accepted).count();
        if missing == 0 { Ok(()) } else { Err(format!("{missing} confirmed orders are not announced")) }
    })
    .await;

    let receiver = receiver.lock().unwrap();
    assert!(receiver.bodies.values().all(|bodies| bodies.len() == 1), "a retry has the same body");
    let mut announced: Vec<String> = receiver.bodies.values().flatten().map(|body| order_of(body)).collect();
    announced.sort();
    assert!(announced.iter().eq(&confirmed), "one message for each confirmed order, and none for another");
    let failed: u32 = receiver.failures.values().sum();
    assert!(failed > 0);
    println!("{orders} orders, {} confirmed and announced, {kills} kills, {failed} failed attempts", confirmed.len());
}
