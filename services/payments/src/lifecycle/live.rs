//! Stores the live mode for the statements that leave out test payments, and for processes of earlier releases.

use std::time::Duration;

use database::Error;
use service::jobs::Jobs;

use crate::worker::Worker;

/// How often the setting is compared with the stored one. This costs no I/O unless it has changed.
const INTERVAL: Duration = Duration::from_millis(100);

database::statements! {
    STORE_MODE = "INSERT INTO shop_mode (live) VALUES ($1) ON CONFLICT (only_row) DO UPDATE SET live = excluded.live";
}

/// Stores each change of the setting until shutdown.
pub(crate) async fn run(worker: &Worker, jobs: &Jobs) {
    let mut stored = None;
    let mut job = jobs.every(INTERVAL, "follow live mode").delayed().with_final_run();
    while job.is_due().await {
        job.attempt(store_change(worker, &mut stored)).await;
    }
}

async fn store_change(worker: &Worker, stored: &mut Option<bool>) -> Result<(), Error> {
    if let Some(live) = worker.config.shop.confirmed().map(|shop| shop.live).filter(|live| Some(*live) != *stored) {
        worker.database.write_autocommit().await?.execute(STORE_MODE, &[&live]).await?;
        *stored = Some(live);
    }
    Ok(())
}
