//! GraphQL fields that connect the bucket for backups. No field returns its access key.

use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_shop::scope::Scope;
use graphql::{Context, InputObject, Object, Result, SimpleObject};
use users_client::backups::{BackupBucket, BackupConnection, BackupConnectionApi, ConnectBackups, CreateRecoveryKey};
use users_client::connections::{Confirmation, ConnectionStatus};
use users_client::{Secret, UsersClient};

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

/// An S3-compatible bucket and its access key.
#[derive(InputObject)]
pub struct BackupBucketInput {
    /// The bucket's name or S3 URL, optionally with a prefix: `s3://my-bucket/backups`.
    url: String,
    /// The storage server's URL. The default is Amazon S3.
    endpoint: Option<String>,
    /// The bucket's region. Required without `endpoint`.
    region: Option<String>,
    /// The id of an access key that may list, read, write and delete.
    access_key_id: String,
    /// The access key's secret.
    secret_access_key: String,
}

impl From<BackupBucketInput> for BackupBucket {
    fn from(input: BackupBucketInput) -> Self {
        let BackupBucketInput { url, endpoint, region, access_key_id, secret_access_key } = input;
        Self { url, endpoint, region, access_key_id, secret_access_key: Secret::new(secret_access_key) }
    }
}

/// Input for `createRecoveryKey`.
#[derive(InputObject)]
pub struct CreateRecoveryKeyInput {
    /// The caller's password.
    password: String,
    /// The bucket that the key file names. The default is the saved one.
    bucket: Option<BackupBucketInput>,
    /// Idempotency key. This mutation saves nothing, and each call returns another recovery key.
    idempotency_key: Option<String>,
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

payload! {
    /// The result of `createRecoveryKey`.
    CreateRecoveryKeyPayload {
        /// The new key; null if there are userErrors.
        recovery_key: RecoveryKey
    }
}

/// Input for `connectBackups`. An omitted field keeps its saved value.
#[derive(InputObject)]
pub struct ConnectBackupsInput {
    /// The caller's password.
    password: String,
    /// The bucket that receives the backups.
    bucket: Option<BackupBucketInput>,
    /// The public key to encrypt to, from `createRecoveryKey` or `age-keygen`. Earlier backups need the earlier key.
    public_key: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `connectBackups`.
    ConnectBackupsPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Input for `testBackupConnection`.
#[derive(InputObject)]
pub struct TestBackupConnectionInput {
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `testBackupConnection`.
    TestBackupConnectionPayload {
        /// The test's result; null if there are userErrors.
        test: ConnectionTest
    }
}

/// Input for `disconnectBackups`.
#[derive(InputObject)]
pub struct DisconnectBackupsInput {
    /// The caller's password.
    password: String,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `disconnectBackups`.
    DisconnectBackupsPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Mutations of the bucket for backups.
#[derive(Default)]
pub struct BackupConnectionMutations;

#[Object]
impl BackupConnectionMutations {
    /// Tests a bucket, and returns a new recovery key for it (ADMIN role). Saves nothing: store the key's file, and then
    /// call `connectBackups`.
    async fn create_recovery_key(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The bucket and the caller's password.")] input: CreateRecoveryKeyInput,
    ) -> Result<CreateRecoveryKeyPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(UsersClient::CREATE_RECOVERY_KEY, input.idempotency_key.as_deref())?;
            let request =
                CreateRecoveryKey { password: Secret::new(input.password), bucket: input.bucket.map(Into::into) };
            scope.clients.users.create_recovery_key(&caller, request).await
        };
        CreateRecoveryKeyPayload::new(create.await.map(|key| RecoveryKey {
            file_name: key.file_name,
            file: key.file.reveal().to_owned(),
            public_key: key.public_key,
        }))
    }

    /// Tests a bucket, saves it with a public key, and starts encrypted backups (ADMIN role). On the shop's own
    /// PostgreSQL they are continuous, and otherwise daily.
    async fn connect_backups(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings and the caller's password.")] input: ConnectBackupsInput,
    ) -> Result<ConnectBackupsPayload> {
        let scope = Scope::of_mutation(ctx);
        let connect = async {
            let caller = scope.caller_for(UsersClient::CONNECT_BACKUPS, input.idempotency_key.as_deref())?;
            let request = ConnectBackups {
                password: Secret::new(input.password),
                bucket: input.bucket.map(Into::into),
                public_key: input.public_key,
            };
            scope.clients.users.connect_backups(&caller, request).await
        };
        ConnectBackupsPayload::new(connected(scope, connect.await).await)
    }

    /// Lists the bucket that `connectBackups` saved, and writes, reads and deletes an object in it (ADMIN role).
    async fn test_backup_connection(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional idempotency key.")] input: Option<TestBackupConnectionInput>,
    ) -> Result<TestBackupConnectionPayload> {
        let scope = Scope::of_mutation(ctx);
        let key = input.and_then(|input| input.idempotency_key);
        let test = async {
            let caller = scope.caller_for(UsersClient::TEST_BACKUP_CONNECTION, key.as_deref())?;
            failure_of(scope.clients.users.test_backup_connection(&caller).await)
        };
        TestBackupConnectionPayload::new(test.await.map(|failure| ConnectionTest { failure }))
    }

    /// Ends backups to the bucket that `connectBackups` saved (ADMIN role). Its files stay.
    async fn disconnect_backups(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The caller's password.")] input: DisconnectBackupsInput,
    ) -> Result<DisconnectBackupsPayload> {
        let scope = Scope::of_mutation(ctx);
        let disconnect = async {
            let caller = scope.caller_for(UsersClient::DISCONNECT_BACKUPS, input.idempotency_key.as_deref())?;
            let confirmation = Confirmation { password: Secret::new(input.password) };
            scope.clients.users.disconnect_backups(&caller, confirmation).await
        };
        DisconnectBackupsPayload::new(disconnect.await)
    }
}
