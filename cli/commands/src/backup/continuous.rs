//! Continuous backup of the data folder's PostgreSQL: base backups, and the WAL in between. See ADR 76.

mod base;
pub mod chain;
mod images;
pub mod index;
mod retention;
mod shipper;
mod task;
pub mod wal;

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use users::backups::Recovery;

pub use self::base::LastBase;
use self::shipper::Shipper;
use crate::{
    data_folder::DataFolder,
    wire::{self, BackupConfig, Settings},
};

/// Time between two uploads. It leaves an upload 40 of the 60 seconds that a shop may lose.
const INTERVAL: Duration = Duration::from_secs(20);
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Bounds the last upload, so that an unreachable destination cannot hold up a shutdown.
const FLUSH_LIMIT: Duration = Duration::from_secs(10);

/// Backs up the shop until it is dropped, and reports to `recovery`. It blocks its thread at times. If `config` is not
/// continuous, it lets PostgreSQL delete the WAL that was kept, and returns.
pub async fn run(
    settings: &Settings,
    folder: &DataFolder,
    config: &BackupConfig,
    recovery: &Recovery,
    last_base: &LastBase,
) {
    let Some(mut shipper) = Shipper::new(settings, folder, config, last_base) else {
        recovery.set(None);
        let release = async || wal::release(&wire::connect(settings.owner_url()?).await?).await;
        while let Err(error) = release().await {
            tracing::warn!(%error, "cannot release the WAL of continuous backup");
            sleep(INTERVAL).await;
        }
        return;
    };
    recovery.set(Some(shipper.status()));
    loop {
        let began = Instant::now();
        Box::pin(shipper.round()).await;
        recovery.set(Some(shipper.status()));
        while began.elapsed() < shipper.pause() {
            sleep(Duration::from_millis(250)).await;
        }
    }
}

/// Uploads the last WAL of a shop that has stopped serving. After a failure, the next start uploads it.
pub async fn flush(settings: &Settings, folder: &DataFolder, config: &BackupConfig, last_base: &LastBase) {
    let Some(mut shipper) = Shipper::new(settings, folder, config, last_base) else { return };
    match timeout(FLUSH_LIMIT, Box::pin(shipper.flush())).await {
        Ok(Ok(())) => {}
        Ok(Err(error)) => tracing::warn!(%error, "the last changes are not backed up"),
        Err(_) => tracing::warn!("the last changes are not backed up: the upload timed out"),
    }
}
