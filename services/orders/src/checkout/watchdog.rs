//! Saga watchdog: enforces deadlines and reports the number of open sagas.

use std::time::Instant;

use messaging::Transport;
use service::jobs::Jobs;

use super::{monitoring, runner};
use crate::Orders;

const BATCH: i64 = 100;
/// A process is not idle this close to a deadline, so that it notices an outage that delays a payment's event.
const ALERT_BEFORE_S: f64 = 120.0;

/// States of an unfinished saga.
const OPEN: [&str; 6] = ["PENDING", "CART_VALIDATED", "INVENTORY_RESERVED", "FAILED", "CANCELLING", "STUCK"];
/// States in which a saga waits for a compensation.
const COMPENSATING: &[&str] = &["FAILED", "CANCELLING", "STUCK"];

/// Checks the sagas at each interval until shutdown.
pub async fn watch(service: &Orders, transport: &Transport, jobs: &Jobs) {
    let hearing_time = service.config.hearing_time.min(service.config.reservation_deadline / 30);
    let mut hears_since = None;
    let mut job = jobs.every(service.config.watch_interval, "check saga deadlines").slower_when_idle().delayed();
    while job.is_due().await {
        hears_since = match transport.check_flow().await {
            Ok(()) => hears_since.or(Some(Instant::now())),
            Err(_) => None,
        };
        // After an outage, let queued replies arrive first, so that an order paid in time does not expire because its
        // payment event was delayed. Compensations are still retried meanwhile.
        let has_heard = hears_since.is_some_and(|since| since.elapsed() >= hearing_time);
        job.attempt(round(service, (!has_heard).then_some(COMPENSATING))).await;
        if job.failures() > 0 {
            hears_since = None;
        }
    }
}

async fn round(service: &Orders, only: Option<&'static [&'static str]>) -> Result<(), database::Error> {
    let (open, due_in_s) = monitoring::repository::open_by_status(&service.database.read().await?).await?;
    for status in OPEN {
        // Set each gauge once. Resetting it to zero first could make a concurrent scrape resolve an alert.
        let count = open.iter().find(|(found, _)| found == status).map_or(0, |(_, count)| *count);
        metrics::gauge!("sagas_open", "status" => status).set(count as f64);
    }
    if due_in_s < ALERT_BEFORE_S {
        service.database.activity().note();
    }
    let mut has_more = due_in_s <= 0.0;
    while has_more {
        let config = service.config.clone();
        let expired: usize = service
            .database
            .write(move |tx| Box::pin(async move { runner::expire(tx, &config, only, BATCH).await }))
            .await?;
        has_more = i64::try_from(expired) == Ok(BATCH);
    }
    Ok(())
}
