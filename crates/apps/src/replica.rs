//! The cart service's read model of the registry.

use database::{BoxFuture, Database, Transaction};
use domain::AppId;
use secrets::{Column, Keyring};
use service::{Caller, Error, async_methods};

use crate::api::{AppActivity, AppReplicaApi, SealedApp};
use crate::app::{App, SECRET};
use crate::{call_log, repository};

/// The name under which a whole app is encrypted, so that no stored secret can pass for one.
const IN_TRANSIT: Column = Column { table: "app in transit", ..SECRET };
const MAX_SEALED_CHARS: usize = 30_000;

impl SealedApp {
    /// Encrypts an app. So only the registry can write the replica, and only to a service that can read the secrets.
    pub fn new(app: &App, keyring: &Keyring) -> Result<SealedApp, Error> {
        let json = serde_json::to_vec(app).map_err(Error::internal)?;
        Ok(SealedApp { sealed: keyring.seal(&IN_TRANSIT, &app.id.to_string(), &json)? })
    }

    fn open(&self, id: AppId, keyring: &Keyring) -> Result<App, Error> {
        if self.sealed.chars().count() > MAX_SEALED_CHARS {
            return Err(Error::invalid("sealed", "too_long", "sealed must have at most 30,000 characters"));
        }
        let json = keyring.open(&IN_TRANSIT, &id.to_string(), self.sealed.as_bytes()).map_err(|_| {
            Error::not_found("secrets_key_not_found", "no key decrypts this app; give cart the SECRETS_KEY of payments")
        })?;
        json::from_slice(&json).map_err(Error::internal)
    }
}

/// Stores the registry's changes.
pub struct Replica {
    /// The cart service's database.
    pub database: Database,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// Invalidates the cached apps of all processes.
    pub revise: for<'a> fn(&'a Transaction) -> BoxFuture<'a, Result<(), Error>>,
}

#[async_methods]
impl AppReplicaApi for Replica {
    async fn replicate_app(&self, _: &Caller, id: AppId, input: SealedApp) -> Result<(), Error> {
        let (app, revise) = (input.open(id, &self.keyring)?, self.revise);
        let saved = self.database.write(move |tx| {
            Box::pin(async move { if repository::save(tx, &app).await? { revise(tx).await } else { Ok(()) } })
        });
        saved.await
    }

    async fn replica_activity(&self, _: &Caller, id: AppId) -> Result<AppActivity, Error> {
        let db = self.database.read().await?;
        repository::find(&db, id).await?.ok_or_else(crate::api::app_not_found)?;
        Ok(call_log::activity(&db, id).await?)
    }
}
