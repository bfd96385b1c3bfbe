//! Time zone changes: rebuilds the reports when the shop's time zone differs from the one they are counted in.
//!
//! Each generation has its own zone, so the old figures stay exact until the new ones replace them. See ADR 19.

use std::sync::Arc;
use std::time::{Duration, Instant};

use chrono::{TimeDelta, Utc};
use chrono_tz::Tz;
use service::Error;
use service::jobs::Jobs;

use crate::Analytics;
use crate::rebuild::{self, Next, Rebuilt};
use crate::repository::{self, Generations};

/// Interval at which the settings in memory are checked.
const POLL: Duration = Duration::from_millis(200);
/// Interval at which the database is checked while the setting is unchanged. It is also the retry delay.
const RECHECK: Duration = Duration::from_secs(60);
/// A rebuild without progress for this long has lost its process.
const STALLED: TimeDelta = TimeDelta::seconds(60);
/// The actor of these rebuilds in the audit log.
const ACTOR: &str = "time zone setting";

/// Keeps the reports in the shop's time zone, until shutdown. Does nothing while cart is down.
pub async fn follow_time_zone(service: Arc<Analytics>, jobs: Jobs) {
    let wanted = || service.config.shop.confirmed().map(|shop| shop.time_zone);
    let mut checked: Option<(Tz, Instant)> = None;
    let (mut job, shutdown) = (jobs.every(POLL, "follow the time zone").delayed(), jobs.shutdown());
    while job.is_due().await {
        let Some(zone) = wanted() else { continue };
        if checked.is_some_and(|(known, at)| known == zone && at.elapsed() < RECHECK) {
            continue;
        }
        let rebuild = async {
            let begun = shutdown.run_until_cancelled(Box::pin(begin_if_needed(&service, zone))).await;
            let Some(begun) = begun.transpose()?.flatten() else { return Ok(()) };
            let next = |_| if shutdown.is_cancelled() || wanted() != Some(zone) { Next::Stop } else { Next::Go };
            match Box::pin(rebuild::continue_with(&service.database, begun, next)).await.map_err(Error::internal)? {
                Rebuilt::Shown => tracing::info!(%zone, "reports rebuilt in the shop's time zone"),
                Rebuilt::GivenUp => tracing::info!(%zone, "report rebuild for the time zone cancelled"),
            }
            Ok::<_, Error>(())
        };
        job.attempt(rebuild).await;
        checked = Some((zone, Instant::now()));
    }
}

/// Starts a generation in `zone`, unless one is being served or built.
async fn begin_if_needed(service: &Analytics, zone: Tz) -> Result<Option<Generations>, database::Error> {
    let known = {
        let db = service.database.read().await?;
        repository::generations(&db).await?
    };
    if !needs_rebuild(&known, zone) {
        return Ok(None);
    }
    service
        .database
        .write(move |tx| {
            Box::pin(async move {
                // Another replica may have been faster.
                let (locked, _) = repository::lock_and_load(tx, &[]).await?;
                if !needs_rebuild(&locked, zone) {
                    return Ok(None);
                }
                rebuild::begin(tx, ACTOR, Some(zone)).await.map(Some)
            })
        })
        .await
}

fn needs_rebuild(generations: &Generations, zone: Tz) -> bool {
    let is_running = generations.building.is_some() && generations.moved_at.is_some_and(|at| Utc::now() - at < STALLED);
    zone != if is_running { generations.building_zone } else { generations.shown_zone }
}
