//! `outbox` scenario: the time from an event's commit to the start of the transaction that handles it, at low load.
//! Measures every delivery of real checkouts, from PostgreSQL's commit timestamps and the consumers' idempotency
//! records.
//!
//! Excludes analytics, which lingers on purpose to form batches, and the gateway's subscriptions, which keep no
//! records.

use std::cmp::Ordering;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use events::topology::QUEUES;
use tokio_postgres::{Client, Row};

use super::journeys;
use super::outcome::Outcome;
use crate::bench::connection::TIMEOUT;
use crate::bench::fixture::Fixture;
use crate::bench::shop::Shop;
use crate::error::Result;

/// Interval between polls for whether all events are handled.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The consumers that are timed.
const SERVICES: [&str; 4] = ["products", "cart", "orders", "payments"];

const BEFORE: &str = "SELECT (clock_timestamp() - make_interval(secs => $1))::text AS before";
/// Counts the events recorded since `$1`, by exchange and routing key.
const RECORDED: &str = "
    SELECT exchange, routing_key, count(*) AS events FROM (
        SELECT exchange, routing_key FROM catalog.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT exchange, routing_key FROM cart.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT exchange, routing_key FROM orders.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT exchange, routing_key FROM payments.events WHERE recorded_at >= $1::text::timestamptz) AS every
    GROUP BY exchange, routing_key";
/// Latency of each delivery in milliseconds, and whether it came after the warm-up. Both ends use the server's clock.
const DELIVERIES: &str = "
    WITH recorded AS (
        SELECT event_id, pg_xact_commit_timestamp(xmin) AS at FROM catalog.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT event_id, pg_xact_commit_timestamp(xmin) FROM cart.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT event_id, pg_xact_commit_timestamp(xmin) FROM orders.events WHERE recorded_at >= $1::text::timestamptz
        UNION ALL SELECT event_id, pg_xact_commit_timestamp(xmin) FROM payments.events WHERE recorded_at >= $1::text::timestamptz),
    handled AS (
        SELECT event_id, created_at FROM catalog.idempotency_records
        UNION ALL SELECT event_id, created_at FROM cart.idempotency_records
        UNION ALL SELECT event_id, created_at FROM orders.idempotency_records
        UNION ALL SELECT event_id, created_at FROM payments.idempotency_records)
    SELECT (extract(epoch FROM handled.created_at - recorded.at) * 1000)::float8 AS ms,
        recorded.at > $2::text::timestamptz AS is_measured
    FROM recorded JOIN handled USING (event_id)";

/// Runs checkouts at `rate` per second, and measures the delivery of their events.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, rate: u32, length: Duration) -> Result<Outcome> {
    let owner = shop.owner().await?;
    let begin = before(&owner, Duration::ZERO).await?;
    let mut outcome = journeys::latency(shop, market, rate, length).await?;
    let measured_from = before(&owner, length).await?;
    let started = Instant::now();
    let mut deliveries = Vec::new();
    while outcome.failures.is_empty() {
        let wanted = wanted(&owner, &begin).await?;
        deliveries = owner.query(DELIVERIES, &[&begin, &measured_from]).await?;
        match deliveries.len().cmp(&wanted) {
            Ordering::Equal => break,
            Ordering::Less if started.elapsed() < TIMEOUT => tokio::time::sleep(POLL_INTERVAL).await,
            _ => outcome.failures.push(format!("expected {wanted} deliveries, found {}", deliveries.len())),
        }
    }
    let latency = |row: &Row| Duration::from_secs_f64(row.get::<_, f64>("ms").max(0.0) / 1e3);
    let latencies = deliveries.iter().filter(|row| row.get("is_measured")).map(latency).collect();
    Ok(Outcome { turns: deliveries.len(), latencies, ..outcome })
}

/// Returns the server's current time minus `ago`.
async fn before(owner: &Client, ago: Duration) -> Result<String> {
    Ok(owner.query_one(BEFORE, &[&ago.as_secs_f64()]).await?.get("before"))
}

/// Returns the number of deliveries expected for the recorded events.
async fn wanted(owner: &Client, begin: &str) -> Result<usize> {
    let mut consumers: HashMap<(&str, &str), usize> = HashMap::new();
    for queue in QUEUES.iter().filter(|queue| SERVICES.contains(&queue.service)) {
        for key in queue.routing_keys {
            *consumers.entry((queue.exchange.name(), key)).or_default() += 1;
        }
    }
    let rows = owner.query(RECORDED, &[&begin]).await?;
    Ok(rows
        .iter()
        .map(|row| {
            let kind = (row.get("exchange"), row.get("routing_key"));
            consumers.get(&kind).copied().unwrap_or(0) * row.get::<_, i64>("events") as usize
        })
        .sum())
}
