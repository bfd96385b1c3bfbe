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

const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Bounds the last upload, so that an unreachable destination cannot hold up a shutdown.
const FLUSH_LIMIT: Duration = Duration::from_secs(10);
/// Bytes of files and images that may be stored between two rounds: at first, at least and at most.
const FIRST_BUDGET: usize = 4 << 20;
const MIN_BUDGET: usize = 1 << 20;
const MAX_BUDGET: usize = 32 << 20;
/// How long a round with a full budget should take. An order can wait for two, each with up to two budgets.
const BUSY_ROUND: Duration = Duration::from_secs(8);

/// Backs up the shop until it is dropped, and reports to `recovery`. It blocks its thread at times. If `config` is not
/// continuous, it lets PostgreSQL delete the WAL that was kept, and returns.
pub async fn run(
    settings: &Settings,
    folder: &DataFolder,
    config: &BackupConfig,
    recovery: &Recovery,
    last_base: &LastBase,
) {
    let uploads = &settings.tunables.upload_budget;
    let Some(mut shipper) = Shipper::new(settings, folder, config, last_base) else {
        recovery.set(None);
        uploads.set(None);
        let release = async || wal::release(&wire::connect(settings.owner_url()?).await?).await;
        while let Err(error) = release().await {
            tracing::warn!(%error, "cannot release the WAL of continuous backup");
            sleep(config.upload_every).await;
        }
        return;
    };
    recovery.set(Some(shipper.status()));
    let mut budget = FIRST_BUDGET;
    uploads.set(Some(budget));
    loop {
        let (began, is_busy) = (Instant::now(), uploads.is_spent());
        Box::pin(shipper.round()).await;
        recovery.set(Some(shipper.status()));
        if is_busy {
            budget = next_budget(budget, began.elapsed());
        }
        // Waiting would not help while the destination fails.
        uploads.set(shipper.has_succeeded().then_some(budget));
        while began.elapsed() < shipper.pause() && !uploads.is_spent() {
            sleep(Duration::from_millis(250)).await;
        }
    }
}

/// Returns the bytes that a round can upload in [`BUSY_ROUND`], if `budget` took `time`. It at most doubles, because a
/// short round says little about the connection.
fn next_budget(budget: usize, time: Duration) -> usize {
    let fitting = budget as u128 * BUSY_ROUND.as_millis() / time.max(BUSY_ROUND / 2).as_millis();
    usize::try_from(fitting).unwrap_or(MAX_BUDGET).clamp(MIN_BUDGET, MAX_BUDGET)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_follows_the_speed_of_the_destination() {
        // A round sends its bytes, and reads them back.
        let time = |bytes: usize, mbit_per_s: u64| Duration::from_micros(2 * 8 * bytes as u64 / mbit_per_s);
        for mbit_per_s in [2, 10, 50] {
            let mut budget = FIRST_BUDGET;
            for _ in 0..10 {
                budget = next_budget(budget, time(budget, mbit_per_s));
                assert!(time(4 * budget, mbit_per_s) < Duration::from_secs(40), "{budget} at {mbit_per_s} Mbit/s");
            }
            assert!(time(budget, mbit_per_s) > BUSY_ROUND / 2, "{budget} wastes {mbit_per_s} Mbit/s");
        }
        assert_eq!(next_budget(MAX_BUDGET, Duration::ZERO), MAX_BUDGET);
        assert_eq!(next_budget(MIN_BUDGET, Duration::MAX), MIN_BUDGET);
    }
}
