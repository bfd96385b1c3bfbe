//! The state of scheduled backups.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use users_client::UsersClient;
use users_client::backups::{BackupSchedule, BackupsApi};

/// Queries about backups.
#[derive(Default)]
pub struct BackupQueries;

#[Object]
impl BackupQueries {
    /// The state of scheduled backups (SYSTEM_READ); null if none are scheduled.
    async fn backup_status(&self, ctx: &Context<'_>) -> Result<Option<BackupSchedule>> {
        let scope = Scope::of(ctx);
        UsersClient::BACKUPS.authorise(&scope.caller).map_err(fault)?;
        Ok(scope.clients.users.backups(&scope.caller).await.map_err(fault)?.schedule)
    }
}
