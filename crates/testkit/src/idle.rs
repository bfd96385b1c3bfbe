//! Polling helpers that wait for a condition or an idle shop, instead of sleeping for a fixed time.

use std::time::{Duration, Instant};

use messaging::Transport;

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
        tokio::time::sleep((begun.elapsed() / 5).clamp(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL)).await;
    }
}

/// Waits until the shop is idle: the outboxes are empty, the queues of `consumers` have no ready or delayed messages,
/// and each of these services has applied or dead-lettered every event that it subscribes to.
///
/// # Panics
/// After `limit`, listing the outstanding work.
pub async fn drain_until_idle(database: &TestDatabase, transport: &Transport, consumers: &[&str], limit: Duration) {
    let observer = database.take_observer().await;
    let check = |open: Vec<String>| if open.is_empty() { Ok(()) } else { Err(open.join("; ")) };
    // In the order in which an event passes them.
    eventually(limit, || async {
        check(observer.unsent().await)?;
        let depths = transport.depths().await.map_err(|error| format!("cannot read the queue depths: {error}"))?;
        let mut open = Vec::new();
        // RabbitMQ's retry queues are shared by all services and listed under `prost`.
        let concerned = |service: &str| service == "prost" || consumers.contains(&service);
        for depth in depths.iter().filter(|depth| concerned(&depth.service)) {
            if depth.ready + depth.delayed > 0 {
                open.push(format!("{}: {} ready, {} delayed", depth.queue, depth.ready, depth.delayed));
            }
        }
        check(open)?;
        let mut open = Vec::new();
        for (queue, missing) in observer.unapplied(consumers).await {
            let queue = queue.name();
            let dead = depths.iter().find(|depth| depth.queue == queue).map_or(0, |depth| depth.dead);
            if missing > dead {
                open.push(format!("{queue}: {missing} events neither applied nor dead"));
            }
        }
        check(open)?;
        // A consumer may have recorded further events since the first check.
        check(observer.unsent().await)
    })
    .await;
    database.keep_observer(observer).await;
}
