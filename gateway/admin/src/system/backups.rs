//! The state of scheduled backups.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, Object, Result, SimpleObject};
use users_client::UsersClient;
use users_client::backups::BackupsApi;

/// The schedule of backups, and its last result.
#[derive(SimpleObject)]
pub struct BackupStatus {
    /// The folder or S3 URL that receives the backups.
    destination: String,
    /// Whether backups are encrypted.
    encrypted: bool,
    /// When the next attempt is due.
    next_at: DateTime,
    /// Whether the next attempt should have ended over an hour ago.
    overdue: bool,
    /// When the last verified backup began.
    last_success_at: Option<DateTime>,
    /// File name of the last verified backup.
    last_name: Option<String>,
    /// Size of the last verified backup. A Float, because it can exceed 32 bits.
    last_size_bytes: Option<f64>,
    /// Why the last attempt failed, in English; null if it succeeded.
    failure: Option<String>,
    /// Whether changes are also backed up continuously.
    continuous: bool,
    /// The earliest moment that continuous backup can restore; null without it.
    recoverable_from: Option<DateTime>,
    /// The latest moment that any backup can restore; null before the first.
    recoverable_until: Option<DateTime>,
    /// Why continuous backup is interrupted, in English; null if it works or is off.
    continuous_failure: Option<String>,
}

/// Queries about backups.
#[derive(Default)]
pub struct BackupQueries;

#[Object]
impl BackupQueries {
    /// The state of scheduled backups (SYSTEM_READ); null if none are scheduled.
    async fn backup_status(&self, ctx: &Context<'_>) -> Result<Option<BackupStatus>> {
        let scope = Scope::of(ctx);
        UsersClient::BACKUPS.authorise(&scope.caller).map_err(fault)?;
        let backups = scope.clients.users.backups(&scope.caller).await.map_err(fault)?;
        Ok(backups.schedule.map(|schedule| BackupStatus {
            destination: schedule.destination,
            encrypted: schedule.encrypted,
            next_at: schedule.next_at,
            overdue: schedule.overdue,
            last_success_at: schedule.last_success_at,
            last_name: schedule.last_name,
            last_size_bytes: schedule.last_size_bytes.map(|bytes| bytes as f64),
            failure: schedule.failure,
            continuous: schedule.continuous,
            recoverable_from: schedule.recoverable_from,
            recoverable_until: schedule.recoverable_until,
            continuous_failure: schedule.continuous_failure,
        }))
    }
}
