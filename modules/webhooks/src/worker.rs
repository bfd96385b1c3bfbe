//! The webhook worker: runs one task for each source and endpoint that has due work, so that none delays another.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use database::{BoxFuture, Database, Error};
use service::jobs::{HOUR, Jobs};
use tokio::task::{Id, JoinSet};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::repository::log;
use super::repository::queue::{self, Job};
use super::{Webhooks, feeds, loader, sender};

/// How often to poll for retries, expired leases and the work of other replicas. Also the pause after an error.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The pause of a webhook whose secret cannot be decrypted, which can last for days.
const MISSING_KEY_PAUSE: Duration = Duration::from_secs(5);
/// Shortest time between polls.
const REST: Duration = Duration::from_millis(50);
const FEED_INTERVAL: Duration = Duration::from_secs(2);
const SAMPLE_INTERVAL: Duration = Duration::from_secs(15);

/// Loads and sends deliveries, and prunes the log, until shutdown.
pub fn work(webhooks: Arc<Webhooks>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        // Exported from the start, so that `increase` sees the first failure.
        metrics::counter!("webhook_attempts_total", "outcome" => "failed").increment(0);
        tokio::join!(
            dispatch(&webhooks, &jobs),
            jobs.every(FEED_INTERVAL, "read customer and draft order events")
                .slower_when_idle()
                .interruptible()
                .run(|| feeds::follow(&webhooks)),
            jobs.every(SAMPLE_INTERVAL, "count pending webhooks")
                .slower_when_idle()
                .interruptible()
                .run(|| sample(&webhooks.database)),
            jobs.every(HOUR, "prune the webhook log").interruptible().run(|| prune(&webhooks.database)),
        );
    })
}

async fn dispatch(webhooks: &Arc<Webhooks>, jobs: &Jobs) {
    let mut tasks: JoinSet<()> = JoinSet::new();
    let mut running: HashMap<Job, Id> = HashMap::new();
    let mut poll =
        jobs.every(POLL_INTERVAL, "dispatch webhooks").slower_when_idle().woken_by(&webhooks.wake).interruptible();
    loop {
        let mut ended = tokio::select! {
            Some(ended) = tasks.join_next_with_id() => Some(ended),
            is_due = poll.is_due() => if is_due { None } else { break },
        };
        while let Some(result) = ended.take().or_else(|| tasks.try_join_next_with_id()) {
            let id = match result {
                Ok((id, ())) => id,
                Err(error) => {
                    tracing::error!(%error, "a webhook task panicked");
                    error.id()
                }
            };
            running.retain(|_, task| *task != id);
        }
        let start_due = async {
            for job in due_jobs(webhooks).await? {
                let start = || tasks.spawn(run(webhooks.clone(), job, jobs.shutdown().clone())).id();
                running.entry(job).or_insert_with(start);
            }
            Ok::<_, Error>(())
        };
        poll.attempt(start_due).await;
        sleep(REST).await;
    }
    while tasks.join_next().await.is_some() {}
}

async fn due_jobs(webhooks: &Webhooks) -> Result<Vec<Job>, Error> {
    let db = webhooks.database.read().await?;
    queue::due_jobs(&db, webhooks.shop()).await
}

async fn run(webhooks: Arc<Webhooks>, job: Job, shutdown: CancellationToken) {
    let result = match job {
        Job::Load(source) => Box::pin(loader::load(&webhooks, source, &shutdown)).await,
        Job::Send(id) => Box::pin(sender::send(&webhooks, id, &shutdown)).await,
    };
    if let Err(error) = result {
        tracing::warn!(?job, ?error, "webhook deliveries are delayed; retrying");
        let lacks_key = std::error::Error::source(&error).is_some_and(|cause| cause.is::<secrets::Unreadable>());
        shutdown.run_until_cancelled(sleep(if lacks_key { MISSING_KEY_PAUSE } else { POLL_INTERVAL })).await;
    }
}

async fn sample(database: &Database) -> Result<(), Error> {
    let db = database.read().await?;
    let (pending, age_s) = log::backlog(&db).await?;
    metrics::gauge!("webhook_deliveries_pending").set(pending);
    metrics::gauge!("webhook_oldest_pending_seconds").set(age_s);
    Ok(())
}

async fn prune(database: &Database) -> Result<(), Error> {
    while database.write_batch(|tx| Box::pin(log::prune(tx))).await? > 0 {}
    Ok(())
}
