//! GraphQL fields that connect the bucket for backups. No field returns its access key.

use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result, SimpleObject};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::backups::{BackupConnection, BackupConnectionApi, ConnectBackups, CreateRecoveryKey};
use users_client::connections::{Confirmation, ConnectionStatus};

use super::connections::connected;
use super::setup::{ConnectionTest, failure_of};

/// Queries about the bucket for backups.
#[derive(Default)]
pub struct BackupConnectionQueries;

#[Object]
impl BackupConnectionQueries {
    /// The connection to the bucket for backups (ADMIN role). `backupStatus` has their results.
    async fn backup_connection(&self, ctx: &Context<'_>) -> Result<BackupConnection> {
        let scope = Scope::of(ctx);
        UsersClient::BACKUP_CONNECTION.authorise(&scope.caller).map_err(fault)?;
        scope.clients.users.backup_connection(&scope.caller).await.map_err(fault)
    }
}

/// A new `age` key for backups. The shop does not store it.
#[derive(SimpleObject)]
pub struct RecoveryKey {
    /// The file name that the steps in `file` use.
    file_name: String,
    /// The text of the key file: the steps of a restore, and the private key.
    file: String,
    /// The public key, for `connectBackups`.
    public_key: String,
}

/// Mutations of the bucket for backups.
#[derive(Default)]
pub struct BackupConnectionMutations;

#[mutations]
impl BackupConnectionMutations {
    /// Tests a bucket, and returns a new recovery key for it (ADMIN role). Saves nothing: store the key's file, and then
    /// call `connectBackups`.
    #[mutation(
        UsersClient::CREATE_RECOVERY_KEY,
        key = "Idempotency key. This mutation saves nothing, and each call returns another recovery key.",
        returns(recovery_key = "The new key")
    )]
    async fn create_recovery_key(
        scope: &Scope,
        caller: &Caller,
        input: CreateRecoveryKey,
    ) -> Result<RecoveryKey, Error> {
        let key = scope.clients.users.create_recovery_key(caller, input).await?;
        Ok(RecoveryKey { file_name: key.file_name, file: key.file.reveal().to_owned(), public_key: key.public_key })
    }

    /// Tests a bucket, saves it with a public key, and starts encrypted backups (ADMIN role). On the shop's own
    /// PostgreSQL they are continuous, and otherwise daily. An omitted field keeps its saved value.
    #[mutation(UsersClient::CONNECT_BACKUPS, key = unneeded, returns(connection = "The new state"))]
    async fn connect_backups(scope: &Scope, caller: &Caller, input: ConnectBackups) -> Result<ConnectionStatus, Error> {
        connected(scope, scope.clients.users.connect_backups(caller, input).await).await
    }

    /// Lists the bucket that `connectBackups` saved, and writes, reads and deletes an object in it (ADMIN role).
    #[mutation(
        UsersClient::TEST_BACKUP_CONNECTION,
        key = unneeded,
        optional_input,
        returns(test = "The test's result")
    )]
    async fn test_backup_connection(scope: &Scope, caller: &Caller) -> Result<ConnectionTest, Error> {
        Ok(ConnectionTest { failure: failure_of(scope.clients.users.test_backup_connection(caller).await)? })
    }

    /// Ends backups to the bucket that `connectBackups` saved (ADMIN role). Its files stay.
    #[mutation(UsersClient::DISCONNECT_BACKUPS, key = unneeded, returns(connection = "The new state"))]
    async fn disconnect_backups(
        scope: &Scope,
        caller: &Caller,
        input: Confirmation,
    ) -> Result<ConnectionStatus, Error> {
        scope.clients.users.disconnect_backups(caller, input).await
    }
}
