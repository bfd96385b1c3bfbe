//! Scheduled backups. Their state is one row in the schema of users, and an advisory lock picks the replica.

use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, Utc};
use futures_util::future::{FutureExt, join_all};
use servers::Progress;
use service::jobs::{Jobs, Next};
use tokio::time::timeout;
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;
use users::lifecycle::backup_schedule::{BEGUN, FAILED, FORGET, LOCK, NEXT, REGISTER, SUCCEEDED};

use super::names::{self, Name};
use super::{Backup, STACK_BYTES, connect, continuous, one_line};
use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    wire::{BackupConfig, Settings},
};

/// Longest time between two reads of the schedule.
const POLL: Duration = Duration::from_secs(60);
/// Time until a process with new settings tries the lock again.
const LOCK_RETRY: Duration = Duration::from_secs(10);
/// Bounds a backup whose connection hangs, since its snapshot holds back vacuuming.
const TIME_LIMIT: Duration = Duration::from_secs(12 * 3600);
/// Time that an interrupted backup gets to remove its temporary files.
const STOP_LIMIT: Duration = Duration::from_secs(3);

/// The session is idle during a backup. Keepalives release the lock of a host that has vanished.
const SESSION: &str = "SET idle_session_timeout = 0; SET tcp_keepalives_idle = 60";

/// The threads that take scheduled and continuous backups.
pub struct Scheduler {
    shop: Arc<Shop>,
    /// One token per thread, which is cancelled when the thread ends.
    ended: Vec<CancellationToken>,
}

impl Scheduler {
    /// Takes backups until `shutdown`, to `BACKUP_TO` or to the bucket that is saved in the console. `folder` is the
    /// shop's data folder, if it has one.
    pub fn start(
        settings: Arc<Settings>,
        folder: Option<DataFolder>,
        shutdown: &CancellationToken,
    ) -> Result<Scheduler> {
        let environment = settings.backups()?;
        if environment.destination.is_some() && settings.owner_url().is_err() {
            let fix = "Set it, or move BACKUP_TO to a process that runs `prost backup --schedule`";
            return Err(Error::failed("BACKUP_TO needs the owner's login in DATABASE_URL", fix));
        }
        let shop =
            Arc::new(Shop { settings, folder, environment, last_base: Arc::default(), stop: shutdown.child_token() });
        let ended = vec![
            shop.spawn("backup", Shop::back_up_on_schedule)?,
            shop.spawn("backup-wal", Shop::back_up_continuously)?,
        ];
        Ok(Scheduler { shop, ended })
    }

    /// Interrupts a running backup, which is repeated within 15 minutes, and stores the last changes if backup is
    /// continuous. Call it after the services have drained.
    pub async fn stop(self) {
        let Shop { settings, folder, environment, last_base, stop } = &*self.shop;
        stop.cancel();
        if timeout(STOP_LIMIT, join_all(self.ended.iter().map(CancellationToken::cancelled))).await.is_err() {
            tracing::warn!("a backup did not stop in time; the next one removes its temporary files");
        }
        let config = settings.with_saved_bucket(environment);
        if let Some(folder) = folder.as_ref().filter(|_| config.continuous) {
            Box::pin(continuous::flush(settings, folder, &config, last_base)).await;
        }
    }
}

/// The state that the threads share.
struct Shop {
    settings: Arc<Settings>,
    folder: Option<DataFolder>,
    environment: BackupConfig,
    last_base: continuous::LastBase,
    stop: CancellationToken,
}

impl Shop {
    /// Runs `work` on a thread until the scheduler stops. Returns a token that is cancelled when the thread ends.
    fn spawn<F: Future + 'static>(self: &Arc<Self>, name: &str, work: fn(Arc<Shop>) -> F) -> Result<CancellationToken> {
        let (shop, runtime, ended) = (self.clone(), tokio::runtime::Handle::current(), CancellationToken::new());
        let running = ended.clone().drop_guard();
        let thread = std::thread::Builder::new().name(name.to_owned()).stack_size(STACK_BYTES).spawn(move || {
            runtime.block_on(shop.stop.run_until_cancelled(Box::pin(work(shop.clone()))));
            drop(running);
        });
        thread.map_err(Error::system("starting the backup scheduler"))?;
        Ok(ended)
    }

    /// Runs `work` with the present settings. Drops it and returns when they change in the console, and no sooner.
    async fn until_changed(&self, work: impl AsyncFnOnce(BackupConfig)) {
        let mut saved = self.settings.saved_bucket.subscribe();
        let work = Box::pin(work(self.settings.with_saved_bucket(&self.environment)));
        tokio::select! {
            biased;
            _ = saved.changed() => {}
            () = work.then(|()| std::future::pending()) => {}
        }
    }

    async fn back_up_on_schedule(self: Arc<Self>) {
        let (settings, folder) = (&*self.settings, self.folder.as_ref());
        loop {
            let work = async |config: BackupConfig| {
                let Some(destination) = &config.destination else { return };
                let backup = Backup { settings, folder, destination, recipients: config.recipients.as_ref() };
                let schedule = Schedule { backup, config: &config, is_starting: true };
                schedule.run(Jobs::new("process", self.stop.clone())).await;
            };
            self.until_changed(work).await;
            // A poll may have stored the schedule again before this replica learnt of the disconnection.
            let is_disconnected = settings.saved_bucket.borrow().is_none();
            if is_disconnected && let Err(error) = forget(settings).await {
                tracing::warn!(error = one_line(&error), "cannot end the schedule of backups");
            }
        }
    }

    async fn back_up_continuously(self: Arc<Self>) {
        let (settings, Some(folder)) = (&*self.settings, &self.folder) else { return };
        loop {
            let work = async |config: BackupConfig| {
                continuous::run(settings, folder, &config, &settings.recovery, &self.last_base).await;
            };
            self.until_changed(work).await;
        }
    }
}

/// Records that the shop expects no scheduled backups.
pub async fn forget(settings: &Settings) -> Result<()> {
    Ok(connect(settings, users::SERVICE).await?.batch_execute(FORGET).await?)
}

struct Schedule<'a> {
    backup: Backup<'a>,
    config: &'a BackupConfig,
    /// Whether this process has yet to store its settings.
    is_starting: bool,
}

impl Schedule<'_> {
    async fn run(mut self, jobs: Jobs) {
        let interval = POLL.min(self.config.every);
        let mut job = jobs.every(interval, "schedule backups");
        while job.is_due().await {
            let wait = Box::pin(self.poll()).await.map_err(|error| service::Error::internal(one_line(&error)));
            job.attempt(std::future::ready(wait.map(|wait| Next::After(wait.min(interval))))).await;
        }
    }

    /// Takes a backup if one is due, and returns the time until the next poll. Closing the connection frees the lock.
    async fn poll(&mut self) -> Result<Duration> {
        let client = connect(self.backup.settings, users::SERVICE).await?;
        client.batch_execute(SESSION).await?;
        if !client.query_one(LOCK, &[]).await?.get::<_, bool>(0) {
            // After a change in the console, the holder may be a backup that is being interrupted.
            return Ok(if self.is_starting { LOCK_RETRY } else { POLL });
        }
        let (destination, every_s) = (self.backup.destination.to_string(), self.config.every.as_secs_f64());
        let keys = self.backup.recipients.map(|keys| keys.0.as_slice()).unwrap_or_default();
        client.execute(REGISTER, &[&destination, &keys, &every_s, &self.is_starting]).await?;
        self.is_starting = false;

        let row = client.query_one(NEXT, &[]).await?;
        let (now, next): (DateTime<Utc>, DateTime<Utc>) = (row.get(1), row.get(2));
        if let Ok(wait) = (next - now).to_std() {
            return Ok(wait);
        }
        let name = Name::new(now, row.get(0), if keys.is_empty() { "zip" } else { "zip.age" });
        client.execute(BEGUN, &[&every_s]).await?;
        let outcome = timeout(TIME_LIMIT, Box::pin(self.attempt(&client, &name, now))).await;
        let too_slow = |_| Err(Error::failed("the backup took over 12 hours", "Check the disk and the network"));
        if let Err(error) = outcome.unwrap_or_else(too_slow) {
            let error = one_line(&error);
            tracing::error!(error, "the scheduled backup failed");
            client.execute(FAILED, &[&error, &every_s]).await?;
        }
        Ok(Duration::from_secs(1))
    }

    async fn attempt(&self, client: &Client, name: &Name, began_at: DateTime<Utc>) -> Result<()> {
        let destination = self.backup.destination;
        destination.create()?;
        // Listing first finds an unreachable destination before the tables are read.
        let earlier = destination.list().await?;
        let (manifest, bytes) = self.backup.take(&name.file, &Progress::silent()).await?;
        tracing::info!(%destination, file = name.file, bytes, "backed up the shop");
        let mut expired = names::expired(&earlier, name, self.config.keep);
        // The oldest backup may be the last that has the lost images.
        expired.pop_if(|_| !manifest.lost_images.is_empty());
        // This failure is not retried before the next backup, as each attempt would add a file.
        let deleted = destination.delete(&expired).await;
        let failure =
            deleted.err().map(|error| format!("the backup is stored, but old ones remain: {}", one_line(&error)));
        let failure =
            manifest.lost_images_warning().into_iter().chain(failure).reduce(|one, other| format!("{one}; {other}"));
        let every_s = self.config.every.as_secs_f64();
        client.execute(SUCCEEDED, &[&began_at, &name.file, &bytes.cast_signed(), &every_s, &failure]).await?;
        Ok(())
    }
}
