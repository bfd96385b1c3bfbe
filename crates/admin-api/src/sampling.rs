//! Prometheus gauges for outbox and queue depth. Each sample runs one outbox query and reads the queue counts.

use std::sync::Arc;
use std::time::Duration;

use service::Error;
use service::jobs::Jobs;

use crate::Admin;

/// Sampling interval; matches the usual scrape interval.
const INTERVAL: Duration = Duration::from_secs(15);

/// Samples this service's outbox and queues until shutdown.
pub async fn sample(operations: Arc<Admin>, jobs: Jobs) {
    jobs.every(INTERVAL, "measure queues").slower_when_idle().run(|| operations.sample_once()).await;
}

impl Admin {
    async fn sample_once(&self) -> Result<(), Error> {
        let outbox = self.outbox_status().await?;
        let service = self.service;
        metrics::gauge!("outbox_pending_events", "service" => service).set(count(outbox.pending));
        metrics::gauge!("outbox_oldest_age_seconds", "service" => service).set(count(outbox.oldest_age_s.unwrap_or(0)));
        metrics::gauge!("outbox_failed_events", "service" => service).set(count(outbox.failed));
        for queue in self.backlogs().await? {
            metrics::gauge!("queue_ready_messages", "queue" => queue.name.clone()).set(count(queue.ready));
            metrics::gauge!("queue_dead_letters", "queue" => queue.name.clone()).set(count(queue.dead_letters));
            if let Some(in_flight) = queue.in_flight {
                metrics::gauge!("queue_in_flight_messages", "queue" => queue.name.clone()).set(count(in_flight));
            }
            if let Some(delayed) = queue.delayed {
                metrics::gauge!("queue_delayed_messages", "queue" => queue.name).set(count(delayed));
            }
        }
        Ok(())
    }
}

fn count(count: i64) -> f64 {
    count as f64
}
