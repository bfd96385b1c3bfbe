//! Scheduled backups. Their state is one row in the schema of users, and an advisory lock picks the replica.

use std::time::Duration;

use chrono::{DateTime, Utc};
use servers::Progress;
use service::jobs::{Jobs, Next};
use tokio::time::timeout;
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;
use users::lifecycle::backup_schedule::{BEGUN, FAILED, FORGET, LOCK, NEXT, REGISTER, SUCCEEDED};

use super::names::{self, Name};
use super::{Backup, connect};
use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator,
    wire::{BackupConfig, Settings},
};

/// Longest time between two reads of the schedule.
const POLL: Duration = Duration::from_secs(60);
/// Bounds a backup whose connection hangs, since its snapshot holds back vacuuming.
const TIME_LIMIT: Duration = Duration::from_secs(12 * 3600);
/// Time that an interrupted backup gets to remove its temporary files.
const STOP_LIMIT: Duration = Duration::from_secs(3);
/// The stack size of a main thread, on which the other backups run.
const STACK_BYTES: usize = 8 * 1024 * 1024;
const FAILURE_CHARS: usize = 500;

/// The session is idle during a backup. Keepalives release the lock of a host that has vanished.
const SESSION: &str = "SET idle_session_timeout = 0; SET tcp_keepalives_idle = 60";

/// The thread that takes scheduled backups.
pub struct Scheduler {
    stop: CancellationToken,
    stopped: CancellationToken,
}

impl Scheduler {
    /// Takes backups until `shutdown`, if `BACKUP_TO` is set. `folder` is the shop's data folder, if it has one.
    pub fn start(settings: Settings, folder: Option<DataFolder>, shutdown: &CancellationToken) -> Result<Scheduler> {
        let scheduler = Scheduler { stop: shutdown.child_token(), stopped: CancellationToken::new() };
        let (stop, running) = (scheduler.stop.clone(), scheduler.stopped.clone().drop_guard());
        let mut config = settings.backups()?;
        let Some(destination) = config.destination.take() else { return Ok(scheduler) };
        if settings.owner_url().is_err() {
            let fix = "Set it, or move BACKUP_TO to a process that runs `prost backup --schedule`";
            return Err(Error::failed("BACKUP_TO needs the owner's login in DATABASE_URL", fix));
        }
        let runtime = tokio::runtime::Handle::current();
        let work = move || {
            let (folder, recipients) = (folder.as_ref(), config.recipients.as_ref());
            let backup = Backup { settings: &settings, folder, destination: &destination, recipients };
            let schedule = Schedule { backup, config: &config, is_starting: true };
            runtime.block_on(stop.run_until_cancelled(Box::pin(schedule.run(Jobs::new("process", stop.clone())))));
            drop(running);
        };
        let thread = std::thread::Builder::new().name("backup".to_owned()).stack_size(STACK_BYTES);
        thread.spawn(work).map_err(Error::system("starting the backup scheduler"))?;
        Ok(scheduler)
    }

    /// Interrupts a running backup, which is repeated within 15 minutes.
    pub async fn stop(self) {
        self.stop.cancel();
        if timeout(STOP_LIMIT, self.stopped.cancelled()).await.is_err() {
            tracing::warn!("a backup did not stop in time; the next one removes its temporary files");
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
            return Ok(POLL);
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
        let (_, bytes) = self.backup.take(&name.file, &Progress::silent()).await?;
        tracing::info!(%destination, file = name.file, bytes, "backed up the shop");
        // This failure is not retried before the next backup, as each attempt would add a file.
        let deleted = destination.delete(&names::expired(&earlier, name, self.config.keep)).await;
        let failure =
            deleted.err().map(|error| format!("the backup is stored, but old ones remain: {}", one_line(&error)));
        let every_s = self.config.every.as_secs_f64();
        client.execute(SUCCEEDED, &[&began_at, &name.file, &bytes.cast_signed(), &every_s, &failure]).await?;
        Ok(())
    }
}

fn one_line(error: &Error) -> String {
    operator::shortened(&error.to_string().replace("\n  ", ". "), FAILURE_CHARS)
}
