//! Live mode, in which the test provider is refused. The last known setting is stored here, so that the refusal also
//! holds after a restart while the cart service is down.

use std::time::Duration;

use database::{Connection, Error};
use service::jobs::Jobs;
use shop_settings::CurrentShop;

use crate::worker::Worker;

/// How often the setting is compared with the stored one. This costs no I/O unless it has changed.
const INTERVAL: Duration = Duration::from_millis(100);

database::statements! {
    STORED_MODE = "SELECT live FROM shop_mode";
    STORE_MODE = "INSERT INTO shop_mode (live) VALUES ($1) ON CONFLICT (only_row) DO UPDATE SET live = excluded.live";
}

/// Returns whether the shop is live.
pub(crate) async fn is_live(worker: &Worker) -> Result<bool, Error> {
    match worker.config.shop.loaded() {
        Some(shop) => Ok(shop.live),
        None => {
            let db = worker.database.read().await?;
            is_live_on(&db, &worker.config.shop).await
        }
    }
}

/// Like [`is_live`], for a caller that holds a connection.
pub(crate) async fn is_live_on(db: &Connection, shop: &CurrentShop) -> Result<bool, Error> {
    match shop.loaded() {
        Some(shop) => Ok(shop.live),
        None => Ok(db.query_opt(STORED_MODE, &[]).await?.is_some_and(|row| row.get("live"))),
    }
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
    if let Some(live) = worker.config.shop.loaded().map(|shop| shop.live).filter(|live| Some(*live) != *stored) {
        worker.database.write_autocommit().await?.execute(STORE_MODE, &[&live]).await?;
        *stored = Some(live);
    }
    Ok(())
}
