//! Implementation of [`BackupConnectionApi`].

use std::sync::Arc;
use std::time::Duration;

use chrono::Utc;
use database::{BoxFuture, Database};
use service::jobs::Jobs;
use service::{Caller, Error, async_methods};
use storage::Bucket;
use tokio::sync::Mutex;
use users_client::Secret;
use users_client::backups::{
    BackupBucket, BackupConnection, BackupConnectionApi, ConnectBackups, CreateRecoveryKey, RecoveryKey,
};
use users_client::connections::{Confirmation, ConnectionSource, ConnectionStatus, Variables, set_in_environment};

use super::{Console, Current, Installation, NAME, failed, model};
use crate::backups;
use crate::connections::handlers::{REMOVE, SAVE, record};
use crate::connections::{Connections, SEALED, Saved, repository};

/// Time within which the other replicas learn of a change.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
const TEST_TIMEOUT: Duration = Duration::from_secs(20);

/// Implements the operations on the bucket for backups.
pub struct BucketConnection {
    connections: Arc<Connections>,
    database: Database,
    console: Console,
    current: Current,
    /// Locked during a read, so that an older result cannot replace a newer one.
    applied: Mutex<Option<Saved>>,
}

impl BucketConnection {
    /// Creates the feature, and gives `current` the saved bucket.
    pub async fn new(
        connections: Arc<Connections>,
        database: Database,
        console: Console,
        current: Current,
    ) -> Result<Arc<Self>, Error> {
        let connection = Arc::new(Self { connections, database, console, current, applied: Mutex::default() });
        connection.refresh().await?;
        Ok(connection)
    }

    /// Applies the changes that other replicas make, until shutdown.
    pub fn follow(self: Arc<Self>, jobs: Jobs) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let job = jobs.every(POLL_INTERVAL, "read backup settings").delayed().interruptible();
            job.run(|| async { self.refresh().await.map(drop) }).await;
        })
    }

    /// Applies and returns the saved settings.
    async fn refresh(&self) -> Result<Option<Saved>, Error> {
        if !self.console.applies() {
            return Ok(None);
        }
        let mut applied = self.applied.lock().await;
        let found = repository::find(&self.database.read().await?, NAME).await?;
        let is_usable = matches!(*self.current.borrow(), Some(Ok(_)));
        let next = match (&found, &*applied) {
            (new, old) if new == old => return Ok(found),
            // After a key rotation, this process may be unable to decrypt the settings that it already uses.
            (Some(new), Some(old)) if is_usable && new.saved_at == old.saved_at => return Ok(found),
            (Some(new), _) => {
                let opened = async { self.console.open(&self.console.decrypt(new)?).await }.await;
                Some(
                    opened
                        .map_err(|error| format!("the bucket under Settings > Backups is unusable: {}", error.message)),
                )
            }
            (None, _) => None,
        };
        self.current.send_replace(next);
        applied.clone_from(&found);
        Ok(found)
    }

    async fn source(&self, saved: Option<&Saved>) -> Result<ConnectionSource, Error> {
        if saved.is_some() {
            return Ok(ConnectionSource::Console);
        }
        // With an outside PostgreSQL, another process may have BACKUP_TO.
        let is_set = self.console.is_overridden
            || self.console.installation != Installation::DataFolder
                && backups::are_scheduled(&self.database.read().await?).await?;
        Ok(if is_set { ConnectionSource::Environment } else { ConnectionSource::None })
    }

    /// Checks that the caller may change the settings, and returns the saved ones with `bucket` applied.
    async fn draft(&self, caller: &Caller, password: Secret, bucket: Option<BackupBucket>) -> Result<Variables, Error> {
        let saved = self.refresh().await?;
        if self.source(saved.as_ref()).await? == ConnectionSource::Environment {
            return Err(set_in_environment());
        }
        // Unreadable settings are entered again in full.
        let mut variables = saved.and_then(|saved| self.console.decrypt(&saved).ok()).unwrap_or_default();
        if let Some(bucket) = &bucket {
            model::set_bucket(&mut variables, bucket)?;
        }
        self.connections.confirm(caller, password).await?;
        Ok(variables)
    }
}

#[async_methods]
impl BackupConnectionApi for BucketConnection {
    async fn backup_connection(&self, _caller: &Caller) -> Result<BackupConnection, Error> {
        let saved = self.refresh().await?;
        let source = self.source(saved.as_ref()).await?;
        let variables = saved.as_ref().and_then(|saved| self.console.decrypt(saved).ok()).unwrap_or_default();
        let [url, endpoint, region, public_key] = [model::URL, model::ENDPOINT, model::REGION, model::PUBLIC_KEY]
            .map(|name| variables.get(name).map(str::to_owned));
        let unreadable = matches!(*self.current.borrow(), Some(Err(_)));
        let status =
            ConnectionStatus { source, unreadable, disconnecting: false, saved_at: saved.map(|it| it.saved_at) };
        let supported = self.console.installation != Installation::Partial;
        Ok(BackupConnection { status, supported, url, endpoint, region, public_key })
    }

    async fn create_recovery_key(&self, caller: &Caller, input: CreateRecoveryKey) -> Result<RecoveryKey, Error> {
        let mut variables = self.draft(caller, input.password, input.bucket).await?;
        let key = model::recovery_key(&variables, Utc::now());
        model::set_public_key(&mut variables, &key.public_key)?;
        test(&self.console.open(&variables).await?.bucket).await?;
        Ok(key)
    }

    async fn connect_backups(&self, caller: &Caller, input: ConnectBackups) -> Result<ConnectionStatus, Error> {
        let mut variables = self.draft(caller, input.password, input.bucket).await?;
        if let Some(key) = &input.public_key {
            model::set_public_key(&mut variables, key)?;
        }
        test(&self.console.open(&variables).await?.bucket).await?;
        let sealed =
            self.console.keyring.seal(&SEALED, NAME, &serde_json::to_vec(&variables).map_err(Error::internal)?)?;
        let before = self.backup_connection(caller).await?;
        let is_moved = variables.get(model::URL) != before.url.as_deref()
            || variables.get(model::ENDPOINT) != before.endpoint.as_deref();
        let (actor, has_new_key) = (caller.actor()?, variables.get(model::PUBLIC_KEY) != before.public_key.as_deref());
        let saved = self.database.write(move |tx| {
            Box::pin(async move {
                repository::save(tx, NAME, &sealed).await?;
                repository::make_backup_due(tx).await?;
                if is_moved || has_new_key {
                    // The status must not count a backup that needs the earlier bucket or key.
                    repository::forget_last_backup(tx).await?;
                }
                record(tx, actor, SAVE, if has_new_key { "backups, new recovery key" } else { NAME }).await
            })
        });
        saved.await?;
        Ok(self.backup_connection(caller).await?.status)
    }

    async fn test_backup_connection(&self, _caller: &Caller) -> Result<(), Error> {
        self.refresh().await?;
        let current = self.current.borrow().clone();
        let target = current.ok_or_else(|| failed("no bucket is connected in the console"))?.map_err(failed)?;
        test(&target.bucket).await
    }

    async fn disconnect_backups(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error> {
        self.connections.confirm(caller, input.password).await?;
        let is_overridden = self.backup_connection(caller).await?.status.source == ConnectionSource::Environment;
        let actor = caller.actor()?;
        let deleted = self.database.write(move |tx| {
            Box::pin(async move {
                if !repository::delete(tx, NAME).await? {
                    return if is_overridden { Err(set_in_environment()) } else { Ok(()) };
                }
                if !is_overridden {
                    repository::end_backups(tx).await?;
                }
                record(tx, actor, REMOVE, NAME).await
            })
        });
        deleted.await?;
        Ok(self.backup_connection(caller).await?.status)
    }
}

/// Tries each permission that backups need.
async fn test(bucket: &Bucket) -> Result<(), Error> {
    let requests = async {
        bucket.list().await?;
        bucket.check().await
    };
    let tested = tokio::time::timeout(TEST_TIMEOUT, requests).await;
    tested.map_err(|_| failed("the storage server did not respond in time"))?.map_err(failed)
}
