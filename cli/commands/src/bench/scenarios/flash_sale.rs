//! `flash-sale` scenario: all carts check out one product at once, with five carts per unit in stock. Verifies that
//! every unit is sold exactly once. `flash-sale-code` adds one limited code to every cart.

use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::json;
use tokio::task::JoinSet;
use tokio_postgres::Client;
use uuid::Uuid;

use super::loops::Used;
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::{Connection, Failure, TIMEOUT};
use crate::bench::fixture::{self, Fixture};
use crate::bench::journey::{apply_code, check_out, fill_cart};
use crate::bench::rules::{Code, Merchant};
use crate::bench::shop::Shop;
use crate::error::Result;

/// Number of connections that send the checkouts.
const CONNECTIONS: usize = 250;
/// Carts for each unit.
const CARTS_PER_UNIT: u32 = 5;
/// Interval between polls for whether all orders have finished.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

const NOW: &str = "SELECT extract(epoch FROM clock_timestamp())::float8 AS now";
const OPEN: &str = "SELECT count(*) AS open FROM orders.orders
    WHERE id = ANY ($1) AND status NOT IN ('CONFIRMED', 'COMPENSATED')";
/// Decision times. An order is decided by the transaction that records its stock reservation or the rejection.
const DECISIONS: &str =
    "SELECT extract(epoch FROM created_at)::float8 AS at FROM catalog.order_holds WHERE order_id = ANY ($1)";
const BOOKS: &str = "SELECT json_build_object(
    'confirmed', (SELECT count(*) FROM orders.orders WHERE id = ANY ($1) AND status = 'CONFIRMED'),
    'refused', (SELECT count(*) FROM orders.orders WHERE id = ANY ($1) AND status = 'COMPENSATED' AND failure_code = 'OUT_OF_STOCK'),
    'sold', (SELECT coalesce(sum(quantity - restocked), 0) FROM catalog.inventory_reservations
             WHERE product_id = $2 AND status IN ('held', 'committed')),
    'available', (SELECT stock_quantity FROM catalog.products WHERE id = $2),
    'charged', (SELECT count(*) FROM payments.payments WHERE order_id = ANY ($1) AND status = 'captured'))::text AS books";
const USES: &str = "SELECT used::bigint AS used,
    (SELECT count(*) FROM cart.redemptions r JOIN orders.orders o ON o.id = r.order_id
     WHERE r.discount_id = $1 AND r.state <> 'released' AND o.status = 'CONFIRMED') AS sold
    FROM cart.discounts WHERE id = $1";

/// Runs a flash sale as the baseline, then one with a code that has a use for every cart. Verifies that only the sold
/// orders keep their use.
pub async fn with_code(shop: &Shop, market: &Arc<Fixture>, carts: u32) -> Result<Outcome> {
    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let code = merchant.create_code(carts).await.map_err(setup_failed)?;
    shop.rest().await;
    let reference = Box::pin(run(shop, market, carts, None)).await?;
    shop.rest().await;
    let mut outcome = Box::pin(run(shop, market, carts, Some(&code))).await?;
    let row = shop.owner().await?.query_one(USES, &[&code.discount]).await?;
    let (used, sold, units): (i64, i64, i64) = (row.get("used"), row.get("sold"), i64::from(carts / CARTS_PER_UNIT));
    if [used, sold] != [units; 2] {
        outcome.failures.push(format!("{units} units, but the code has {used} uses and {sold} sold orders"));
    }
    Ok(outcome.compared_with(reference))
}

/// Runs one flash sale. The code is applied before the timing starts.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, carts: u32, code: Option<&Code>) -> Result<Outcome> {
    let units = carts / CARTS_PER_UNIT;
    let ware = fixture::make_product(shop, units).await?;
    let owner = shop.owner().await?;
    let queues = fill(shop, market, &ware.id, carts, code).await.map_err(setup_failed)?;

    let (before, released) = (shop.cpu_seconds(), now(&owner).await?);
    let (orders, mut failures) = release(queues).await;
    let began = Instant::now();
    while count(&owner, OPEN, &orders).await? > 0 {
        if began.elapsed() > TIMEOUT {
            failures.push(format!("orders did not finish within {TIMEOUT:?}"));
            break;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    let used = Used::since(shop, before);

    let decisions = owner.query(DECISIONS, &[&orders]).await?;
    let latency = |row: &tokio_postgres::Row| Duration::from_secs_f64((row.get::<_, f64>("at") - released).max(0.0));
    let latencies: Vec<Duration> = decisions.iter().map(latency).collect();
    failures.extend(wrong(&owner, &orders, &ware.id, units, carts).await?);
    let last = latencies.iter().max().copied().unwrap_or(TIMEOUT);
    Ok(used.with(latencies, failures, last))
}

/// A connection and the carts to check out over it.
struct Queue {
    line: Connection,
    carts: Vec<String>,
}

async fn fill(
    shop: &Shop,
    market: &Arc<Fixture>,
    product: &str,
    carts: u32,
    code: Option<&Code>,
) -> Result<Vec<Queue>, Failure> {
    let lines = CONNECTIONS.min(carts as usize);
    let mut filling = JoinSet::new();
    for number in 0..lines {
        let (market, gateway, product) = (Arc::clone(market), shop.gateway.clone(), product.to_owned());
        let share = (carts as usize + lines - 1 - number) / lines;
        let code = code.cloned();
        filling.spawn(async move {
            let mut line = Connection::open(&gateway, Some(&market.next_buyer().token)).await?;
            let mut carts = Vec::with_capacity(share);
            for _ in 0..share {
                let cart = fill_cart(&mut line, &product).await?;
                if let Some(code) = &code {
                    apply_code(&mut line, &cart, &code.text).await?;
                }
                carts.push(cart);
            }
            Ok(Queue { line, carts })
        });
    }
    filling.join_all().await.into_iter().collect()
}

/// Checks out all carts at once. Returns the order ids and the failures.
async fn release(queues: Vec<Queue>) -> (Vec<Uuid>, Vec<Failure>) {
    let mut running = JoinSet::new();
    for Queue { mut line, carts } in queues {
        running.spawn(async move {
            let mut results = Vec::with_capacity(carts.len());
            for cart in carts {
                let order = check_out(&mut line, &cart).await;
                results.push(order.and_then(|id| id.parse::<Uuid>().map_err(|error| format!("{id}: {error}"))));
            }
            results
        });
    }
    let (mut orders, mut failures) = (Vec::new(), Vec::new());
    for result in running.join_all().await.into_iter().flatten() {
        match result {
            Ok(order) => orders.push(order),
            Err(failure) => failures.push(failure),
        }
    }
    (orders, failures)
}

/// Compares orders, stock and payments with the expected totals, and describes any mismatch.
async fn wrong(owner: &Client, orders: &[Uuid], product: &str, units: u32, carts: u32) -> Result<Option<Failure>> {
    let product: Uuid = product.parse().map_err(|error| setup_failed(format!("{product}: {error}")))?;
    let row = owner.query_one(BOOKS, &[&orders, &product]).await?;
    let books: &str = row.get("books");
    let wanted = json!({"confirmed": units, "refused": carts - units, "sold": units, "available": 0, "charged": units});
    let found: serde_json::Value = json::from_str(books).unwrap_or_default();
    Ok((found != wanted)
        .then(|| format!("{units} units for {carts} carts: the database has {books}, expected {wanted}")))
}

async fn now(owner: &Client) -> Result<f64> {
    Ok(owner.query_one(NOW, &[]).await?.get("now"))
}

async fn count(owner: &Client, sql: &str, orders: &[Uuid]) -> Result<i64> {
    Ok(owner.query_one(sql, &[&orders]).await?.get(0))
}
