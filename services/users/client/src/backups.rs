//! The state of scheduled backups, and the bucket that an admin connects for them.

use chrono::{DateTime, Utc};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::connections::{CONNECT_TIMEOUT, Confirmation, ConnectionStatus};
use crate::{Secret, UsersClient};

/// `GET /backups`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Backups {
    /// The schedule, unless backups are off.
    pub schedule: Option<BackupSchedule>,
}

/// The schedule of backups, and its last result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "BackupStatus", complex)]
pub struct BackupSchedule {
    /// The folder or S3 URL that receives the backups.
    pub destination: String,
    /// Whether backups are encrypted.
    pub encrypted: bool,
    /// When the next attempt is due.
    pub next_at: DateTime<Utc>,
    /// Whether the next attempt should have ended over an hour ago.
    pub overdue: bool,
    /// When the last verified backup began.
    pub last_success_at: Option<DateTime<Utc>>,
    /// File name of the last verified backup.
    pub last_name: Option<String>,
    /// Size of the last verified backup.
    #[graphql(skip)]
    pub last_size_bytes: Option<i64>,
    /// Why the last attempt failed, in English; null if it succeeded.
    pub failure: Option<String>,
    /// Whether changes are also backed up continuously.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub continuous: bool,
    /// The earliest moment that continuous backup can restore; null without it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recoverable_from: Option<DateTime<Utc>>,
    /// The latest moment that any backup can restore; null before the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recoverable_until: Option<DateTime<Utc>>,
    /// Why continuous backup is interrupted, in English; null if it works or is off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continuous_failure: Option<String>,
}

#[graphql::ComplexObject]
impl BackupSchedule {
    /// Size of the last verified backup. A Float, because it can exceed 32 bits.
    fn last_size_bytes(&self) -> Option<f64> {
        self.last_size_bytes.map(|bytes| bytes as f64)
    }
}

/// Scheduled backups.
#[service::api(client = UsersClient, tag = "setup")]
pub trait BackupsApi: Send + Sync {
    /// The schedule of backups, and its last result ({access}).
    #[get("/backups", staff(SystemRead))]
    async fn backups(&self, caller: &Caller) -> Result<Backups, Error>;
}

/// The connection to the bucket for backups.
#[service::api(client = UsersClient, tag = "connections")]
pub trait BackupConnectionApi: Send + Sync {
    /// The connection status of the bucket for backups (ADMIN role).
    #[get("/connections/backups", admin)]
    async fn backup_connection(&self, caller: &Caller) -> Result<BackupConnection, Error>;

    /// Tests a bucket, and returns a new recovery key for it (ADMIN role). Saves nothing.
    #[post("/connections/backups/key", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn create_recovery_key(&self, caller: &Caller, input: CreateRecoveryKey) -> Result<RecoveryKey, Error>;

    /// Tests a bucket, saves it with a public key, and starts a backup (ADMIN role).
    #[put("/connections/backups", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn connect_backups(&self, caller: &Caller, input: ConnectBackups) -> Result<ConnectionStatus, Error>;

    /// Lists the saved bucket, and writes, reads and deletes an object in it (ADMIN role).
    #[post("/connections/backups/test", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(409))]
    async fn test_backup_connection(&self, caller: &Caller) -> Result<(), Error>;

    /// Ends backups to the saved bucket, whose files stay (ADMIN role).
    #[post("/connections/backups/disconnect", admin, ignores_key, errors(404, 409, 429))]
    async fn disconnect_backups(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error>;
}

/// The connection to the bucket for backups.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct BackupConnection {
    /// The connection's state.
    pub status: ConnectionStatus,
    /// Whether this installation can back up to a saved bucket: under `prost up`, or `prost serve all` with
    /// `DATABASE_URL`.
    pub supported: bool,
    /// The saved bucket's S3 URL.
    pub url: Option<String>,
    /// The saved storage server; null for Amazon S3.
    pub endpoint: Option<String>,
    /// The saved bucket's region.
    pub region: Option<String>,
    /// The public half of the recovery key, as its file states it.
    pub public_key: Option<String>,
}

/// An S3-compatible bucket and its access key.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "BackupBucketInput")]
pub struct BackupBucket {
    /// The bucket's name or S3 URL, optionally with a prefix: `s3://my-bucket/backups`.
    #[schema(example = "s3://my-bucket/backups", max_length = 500)]
    pub url: String,
    /// The storage server's URL. The default is Amazon S3.
    #[schema(max_length = 500)]
    pub endpoint: Option<String>,
    /// The bucket's region. Required without `endpoint`.
    #[schema(max_length = 500)]
    pub region: Option<String>,
    /// The id of an access key that may list, read, write and delete.
    #[schema(max_length = 500)]
    pub access_key_id: String,
    /// The access key's secret.
    #[schema(value_type = String, format = Password, max_length = 500)]
    pub secret_access_key: Secret,
}

/// `POST /connections/backups/key`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateRecoveryKey {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The bucket that the key file names. The default is the saved one.
    pub bucket: Option<BackupBucket>,
}

/// A new `age` key, which the shop does not store.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct RecoveryKey {
    /// The file name that the steps in `file` use.
    pub file_name: String,
    /// The text of the key file: the steps of a restore, and the private key.
    #[schema(value_type = String)]
    pub file: Secret,
    /// The public key, to be saved once the file is safe.
    pub public_key: String,
}

/// `PUT /connections/backups`. An omitted field keeps its saved value.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConnectBackups {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The bucket that receives the backups.
    pub bucket: Option<BackupBucket>,
    /// The public `age` key (X25519) to encrypt to: that of a recovery key, or one from `age-keygen`. Earlier backups
    /// need the earlier key.
    #[schema(max_length = 500)]
    pub public_key: Option<String>,
}
