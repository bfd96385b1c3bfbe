//! Changes that a provider reports, by webhook or in its list of disputes. Each schedules a check, which books it.

use std::collections::HashMap;

use chrono::{DateTime, TimeDelta, Utc};
use database::Database;
use domain::PaymentId;
use payments_client::Dispute;
use service::Error;
use service::jobs::Jobs;

use super::repository::{save_disputes, schedule};
use crate::repository::{StoreError, lock_payment};
use crate::worker::Worker;

/// Sweeps between two polls.
const POLL_SWEEPS: u32 = 60;
/// How far a poll reaches back before the previous one, because a provider lists a change with a delay.
const OVERLAP: TimeDelta = TimeDelta::minutes(30);

/// Schedules a check of a payment, and stores the dispute that is the reason for it.
pub(crate) async fn note_change(
    database: &Database,
    id: PaymentId,
    dispute: Option<Dispute>,
) -> Result<(), StoreError> {
    let noted = database.write(move |tx| {
        Box::pin(async move {
            if lock_payment(tx, id).await?.is_none() {
                return Ok(());
            }
            save_disputes(tx, id, dispute.as_slice()).await?;
            schedule(tx, &[id]).await
        })
    });
    noted.await
}

/// Polls for disputes until shutdown. The first poll reads all recent ones, which covers downtime and restores.
pub(crate) async fn poll_disputes(worker: &Worker, jobs: &Jobs) {
    let interval = worker.config.sweep * POLL_SWEEPS;
    let mut job = jobs.every(interval, "read disputes").retry_after(interval).interruptible();
    let mut read_until = HashMap::new();
    while job.is_due().await {
        job.attempt(poll(worker, &mut read_until)).await;
    }
}

async fn poll(worker: &Worker, read_until: &mut HashMap<String, DateTime<Utc>>) -> Result<(), Error> {
    let providers = Vec::from_iter(worker.providers().all().cloned());
    for provider in providers {
        let (started, since) = (Utc::now(), read_until.get(provider.name()).copied());
        for (id, dispute) in provider.changed_disputes(since).await.map_err(Error::unavailable)? {
            note_change(&worker.database, id, Some(dispute)).await?;
        }
        read_until.insert(provider.name().to_owned(), started - OVERLAP);
    }
    Ok(())
}
