//! The state of scheduled backups, for the console and the list of problems. The scheduler writes it (ADR 65).

mod recovery;

use chrono::Utc;
use database::{Connection, Database, Error};
use service::{Caller, async_methods};
use users_client::backups::{BackupSchedule, Backups, BackupsApi};

pub use self::recovery::{Recovery, RecoveryStatus};

database::statements! {
    BACKUP_SCHEDULE = "SELECT destination, cardinality(recipients) > 0 AS encrypted, greatest(due_at, retry_at) AS next_at,
            greatest(due_at, CASE WHEN failure IS NOT NULL THEN retry_at END) + 2 * took + interval '1 hour' < now() AS overdue,
            succeeded_at, name, size_bytes, failure
        FROM backup_schedule WHERE destination IS NOT NULL";
    LIVE_WITHOUT_BACKUPS = "SELECT FROM setup WHERE is_live AND NOT EXISTS (SELECT FROM backup_schedule WHERE destination IS NOT NULL)";
}

/// Implements [`BackupsApi`].
pub struct Status {
    /// The database of the users service.
    pub database: Database,
    /// The state of continuous backup.
    pub recovery: Recovery,
}

#[async_methods]
impl BackupsApi for Status {
    async fn backups(&self, _caller: &Caller) -> Result<Backups, service::Error> {
        let mut schedule = schedule(&self.database).await?;
        if let Some((schedule, status)) = schedule.as_mut().zip(self.recovery.get()) {
            schedule.continuous = true;
            schedule.recoverable_from = status.from;
            schedule.recoverable_until = schedule.recoverable_until.max(status.until);
            schedule.continuous_failure = status.problem(Utc::now());
        }
        Ok(Backups { schedule })
    }
}

async fn schedule(database: &Database) -> Result<Option<BackupSchedule>, Error> {
    Ok(database.read().await?.query_opt(BACKUP_SCHEDULE, &[]).await?.map(|row| BackupSchedule {
        destination: row.get("destination"),
        encrypted: row.get("encrypted"),
        next_at: row.get("next_at"),
        overdue: row.get("overdue"),
        last_success_at: row.get("succeeded_at"),
        last_name: row.get("name"),
        last_size_bytes: row.get("size_bytes"),
        failure: row.get("failure"),
        continuous: false,
        recoverable_from: None,
        recoverable_until: row.get("succeeded_at"),
        continuous_failure: None,
    }))
}

pub(crate) async fn are_scheduled(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_opt(BACKUP_SCHEDULE, &[]).await?.is_some())
}

/// Returns why the last attempt failed, if it did.
pub async fn failed(database: &Database) -> Result<Option<String>, Error> {
    Ok(schedule(database).await?.and_then(|schedule| schedule.failure))
}

/// Describes the backup that a stopped or stuck scheduler has missed, if any.
pub async fn overdue(database: &Database) -> Result<Option<String>, Error> {
    Ok(schedule(database).await?.filter(|schedule| schedule.overdue).map(|schedule| {
        let last = schedule
            .last_success_at
            .map_or_else(|| "none".to_owned(), |at| at.format("%Y-%m-%d %H:%M UTC").to_string());
        format!("last backup to {}: {last}", schedule.destination)
    }))
}

/// Returns a finding if the shop is live and has no scheduled backups.
pub async fn off(database: &Database) -> Result<Option<String>, Error> {
    Ok(database
        .read()
        .await?
        .query_opt(LIVE_WITHOUT_BACKUPS, &[])
        .await?
        .map(|_| "no bucket is connected, and BACKUP_TO is not set".to_owned()))
}
