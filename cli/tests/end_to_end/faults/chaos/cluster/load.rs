//! Steady checkout load that records acknowledged orders, failures and confirmation times.
//!
//! It uses only operations that release 0.1.0 has. A failed request is recorded, and repeated with the same
//! idempotency key, so every order in the database must have been acknowledged to a shopper.

use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use service::Role;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::OUTAGE_LIMIT;
use super::deployment::Deployment;
use crate::support::promises::{self, Promise, Reported};
use crate::support::{Client, oracle};

const SHOPPERS: usize = 6;
/// Every fourth order of a shopper competes for this many units.
const SCARCE_UNITS: u32 = 5;
const PAUSE: Duration = Duration::from_millis(200);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// How long a shopper waits for an order's outcome before placing the next.
const OUTCOME_TIMEOUT: Duration = Duration::from_secs(15);
/// How long the shop may make no progress before the test gives up.
const STALL_LIMIT: Duration = Duration::from_secs(120);

/// Shoppers who order until [`Load::finish`] is called.
pub struct Load {
    shoppers: JoinSet<()>,
    record: Arc<watch::Sender<Record>>,
    stop: CancellationToken,
    begun: Instant,
}

#[derive(Default)]
struct Record {
    acknowledged: Vec<Promise>,
    /// The acknowledged orders for which there is enough stock.
    in_stock: Vec<Uuid>,
    failures: Vec<String>,
    confirmations: Vec<Instant>,
}

impl Load {
    /// Creates two products and starts the shoppers.
    pub async fn start(shop: &Deployment) -> Load {
        let admin = shop.client().signed_in(Role::Admin);
        let plentiful = admin.create_product("Tea", "3.00", 100_000).await;
        let scarce = admin.create_product("Teapot", "30.00", SCARCE_UNITS).await;
        let record = Arc::new(watch::Sender::new(Record::default()));
        let stop = CancellationToken::new();
        let mut shoppers = JoinSet::new();
        for first in 0..SHOPPERS {
            let (client, record, stop) = (shop.client(), Arc::clone(&record), stop.clone());
            let (plentiful, scarce) = (plentiful.clone(), scarce.clone());
            shoppers.spawn(async move {
                let mut number = first;
                while !stop.is_cancelled() {
                    let in_stock = !number.is_multiple_of(4);
                    let product = if in_stock { &plentiful } else { &scarce };
                    Box::pin(buy(&client.signed_in(Role::User), product, in_stock, &record)).await;
                    number += 1;
                    sleep(PAUSE).await;
                }
            });
        }
        Load { shoppers, record, stop, begun: Instant::now() }
    }

    /// Waits until shoppers have seen `orders` more orders confirmed.
    pub async fn confirms(&self, orders: usize) {
        let mut record = self.record.subscribe();
        let wanted = record.borrow().confirmations.len() + orders;
        let reached =
            timeout(STALL_LIMIT, record.wait_for(|record| record.confirmations.len() >= wanted)).await.is_ok();
        assert!(reached, "orders are not confirmed; last failure: {:?}", self.record.borrow().failures.last());
    }

    /// Prints a step of the scenario to stderr.
    pub fn note(&self, step: &str) {
        let record = self.record.borrow();
        let (seconds, orders, failures) =
            (self.begun.elapsed().as_secs(), record.acknowledged.len(), record.failures.len());
        eprintln!("{seconds:>4} s  {orders:>5} orders  {failures:>4} failures  {step}");
    }

    /// Stops the shoppers and prints the result. Asserts that the oracle holds, that no order is lost or doubled, and
    /// that confirmations never paused for more than 30 seconds. Returns the failures: requests that had to be repeated,
    /// and orders that were not confirmed although their product was in stock.
    pub async fn finish(self, shop: &Deployment, title: &str) -> Vec<String> {
        let stopped = Instant::now();
        self.stop.cancel();
        self.shoppers.join_all().await;
        let Record { acknowledged, in_stock, mut failures, mut confirmations } =
            self.record.send_replace(Record::default());
        let seen = confirmations.len();
        confirmations.extend([self.begun, stopped]);
        confirmations.sort_unstable();
        let gap = confirmations.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or_default();

        let owner = shop.settle().await;
        let broken = promises::broken(&owner, &acknowledged).await;
        let stored = oracle::count(&owner, "SELECT count(*) FROM orders.orders").await;
        let repeated = failures.len();
        let unconfirmed = "SELECT 'order ' || id || ' is ' || status FROM orders.orders
                           WHERE id = ANY ($1) AND status <> 'CONFIRMED'";
        let rows = owner.query(unconfirmed, &[&in_stock]).await.expect("read orders");
        failures.extend(rows.iter().map(|row| row.get::<_, String>(0)));

        println!("{title}");
        println!("  load: {SHOPPERS} shoppers for {} s", (stopped - self.begun).as_secs());
        println!("  orders: {} acknowledged, {stored} stored, {seen} seen confirmed", acknowledged.len());
        println!("  failed requests: {repeated}; orders in stock but not confirmed: {}", rows.len());
        println!("  longest time without a confirmation: {:.1} s", gap.as_secs_f32());
        assert!(broken.is_empty(), "{broken:#?}");
        assert_eq!(usize::try_from(stored), Ok(acknowledged.len()), "stored and acknowledged orders");
        assert!(gap <= OUTAGE_LIMIT, "no order was confirmed for {gap:?}");
        println!("  0 violations of {} rules", oracle::rules().len());
        failures
    }
}

async fn buy(shopper: &Client, product: &str, in_stock: bool, record: &watch::Sender<Record>) {
    let add = "mutation($input: AddToCartInput!) { addToCart(input: $input) { cart { id } userErrors { code } } }";
    let input = json!({"input": {"productId": product, "quantity": 1, "idempotencyKey": Uuid::new_v4()}});
    let cart = retry(record, "/addToCart/cart/id", || shopper.try_graphql(add, input.clone())).await;

    let key = Uuid::new_v4().to_string();
    let id = retry(record, "/order/id", || shopper.try_checkout(&cart, "pm_card_visa", Some(&key))).await;
    let order: Uuid = id.parse().expect("an id");

    let query = "query($id: ID!) { order(id: $id) { status } }";
    let deadline = Instant::now() + OUTCOME_TIMEOUT;
    let mut status = String::new();
    while !["CONFIRMED", "COMPENSATED", "CANCELLED"].contains(&status.as_str()) && Instant::now() < deadline {
        sleep(PAUSE).await;
        status = retry(record, "/order/status", || shopper.try_graphql(query, json!({"id": id}))).await;
    }
    let reported = if status == "CONFIRMED" { Reported::Confirmed } else { Reported::Placed };
    record.send_modify(|record| {
        record.acknowledged.push(Promise { order, reported, disconnected: false });
        record.in_stock.extend(in_stock.then_some(order));
        record.confirmations.extend((reported == Reported::Confirmed).then(Instant::now));
    });
}

/// Repeats a request until its response has a string at the JSON pointer, and records each failure.
async fn retry<F>(record: &watch::Sender<Record>, pointer: &str, request: impl Fn() -> F) -> String
where
    F: Future<Output = Result<Value, String>>,
{
    let deadline = Instant::now() + STALL_LIMIT;
    loop {
        let failure = match timeout(REQUEST_TIMEOUT, request()).await {
            Ok(Ok(data)) => match data.pointer(pointer).and_then(Value::as_str) {
                Some(found) => return found.to_owned(),
                None => data.to_string(),
            },
            Ok(Err(error)) => error,
            Err(_) => format!("no response in {REQUEST_TIMEOUT:?}"),
        };
        assert!(Instant::now() < deadline, "no {pointer} in {STALL_LIMIT:?}: {failure}");
        record.send_modify(|record| record.failures.push(format!("{pointer}: {failure}")));
        sleep(PAUSE).await;
    }
}
