//! Polling helpers that wait for a condition or an idle shop, instead of sleeping for a fixed time.

use std::time::{Duration, Instant};

use events::topology::QUEUES;
use messaging::Transport;
use tokio_postgres::Client;

use crate::TestDatabase;

const MIN_POLL_INTERVAL: Duration = Duration::from_millis(10);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Polls `check` until it returns `Ok`; panics with the last `Err` after `limit`.
///
/// Polls less often the longer it waits, to leave the CPU to the code under test.
pub async fn eventually<T, F>(limit: Duration, mut check: impl FnMut() -> F) -> T
where
    F: Future<Output = Result<T, String>>,
{
    let begun = Instant::now();
    loop {
        match check().await {
            Ok(value) => return value,
            Err(missing) => assert!(begun.elapsed() < limit, "after {limit:?} still: {missing}"),
        }
        tokio::time::sleep((begun.elapsed() / 20).clamp(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL)).await;
    }
}

/// Waits until the shop is idle: the outboxes are empty, the queues of `consumers` have no ready or delayed messages,
/// and each of these services has applied or dead-lettered every event that it subscribes to.
///
/// # Panics
/// After `limit`, listing the outstanding work.
pub async fn drain_until_idle(database: &TestDatabase, transport: &Transport, consumers: &[&str], limit: Duration) {
    let owner = database.take_observer().await;
    eventually(limit, || async {
        let mut open = unsent(&owner).await;
        let depths = match transport.depths().await {
            Ok(depths) => depths,
            Err(error) => return Err(format!("cannot read the queue depths: {error}")),
        };
        // RabbitMQ's retry queues are shared by all services and listed under `prost`.
        let concerned = |service: &str| service == "prost" || consumers.contains(&service);
        for depth in depths.iter().filter(|depth| concerned(&depth.service)) {
            if depth.ready + depth.delayed > 0 {
                open.push(format!("{}: {} ready, {} delayed", depth.queue, depth.ready, depth.delayed));
            }
        }
        // The last check is by far the most expensive.
        if !open.is_empty() {
            return Err(open.join("; "));
        }
        for (queue, missing) in unapplied(&owner, consumers).await {
            let dead = depths.iter().find(|depth| depth.queue == queue).map_or(0, |depth| depth.dead);
            if missing > dead {
                open.push(format!("{queue}: {missing} events neither applied nor dead"));
            }
        }
        if open.is_empty() { Ok(()) } else { Err(open.join("; ")) }
    })
    .await;
    database.keep_observer(owner).await;
}

/// The schemas that hold this table.
async fn schemas_with(owner: &Client, table: &str) -> Vec<String> {
    owner
        .query("SELECT schemaname::text AS schema FROM pg_tables WHERE tablename = $1 ORDER BY 1", &[&table])
        .await
        .expect("list the schemas")
        .iter()
        .map(|row| row.get("schema"))
        .collect()
}

async fn unsent(owner: &Client) -> Vec<String> {
    let mut open = Vec::new();
    for schema in schemas_with(owner, "outbox").await {
        let sql =
            format!("SELECT count(*) AS unsent, max(last_error) AS error FROM {schema}.outbox WHERE failed_at IS NULL");
        let row = owner.query_one(&sql, &[]).await.expect("count the outbox");
        let (unsent, error): (i64, Option<String>) = (row.get("unsent"), row.get("error"));
        if unsent > 0 {
            open.push(format!("{schema}.outbox: {unsent} unsent ({})", error.unwrap_or_default()));
        }
    }
    open
}

/// Counts, per queue of these services, the published events that its service has not applied.
async fn unapplied(owner: &Client, consumers: &[&str]) -> Vec<(String, i64)> {
    let schemas = schemas_with(owner, "idempotency_records").await;
    assert!(!schemas.is_empty(), "no schema holds idempotency records, so there are no consumers");
    let union = |columns: &str, table: &str| {
        schemas
            .iter()
            .map(|schema| format!("SELECT {columns} FROM {schema}.{table}"))
            .collect::<Vec<_>>()
            .join(" UNION ALL ")
    };
    let sql = format!(
        "SELECT routing_key, count(*) AS missing
         FROM ({}) event
         WHERE exchange = $2
           AND NOT EXISTS (SELECT 1 FROM ({}) failed WHERE failed.event_id = event.event_id)
           AND NOT EXISTS (SELECT 1 FROM ({}) record
                           WHERE record.event_id = event.event_id AND record.service_name = $1)
         GROUP BY routing_key",
        union("event_id, exchange, routing_key", "events"),
        union("event_id", "outbox"),
        union("event_id, service_name", "idempotency_records"),
    );
    let statement = owner.prepare(&sql).await.expect("prepare the comparison");
    let mut missing = Vec::new();
    for queue in QUEUES.iter().filter(|queue| consumers.contains(&queue.service)) {
        let rows =
            owner.query(&statement, &[&queue.service, &queue.exchange.name()]).await.expect("compare the records");
        let count = rows
            .iter()
            .filter(|row| queue.is_bound(queue.exchange.name(), row.get("routing_key")))
            .map(|row| row.get::<_, i64>("missing"))
            .sum();
        missing.push((queue.name(), count));
    }
    missing
}
