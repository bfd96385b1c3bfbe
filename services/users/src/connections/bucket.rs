//! The bucket for backups that an admin connects in the console.

mod handlers;
mod model;

use secrets::Keyring;
use service::Error;
use service::guarded_client::{Hosts, PublicOnly};
use storage::{Access, Bucket};
use tokio::sync::watch;
use users_client::connections::{ConsoleConnections, Variables};

pub use self::handlers::BucketConnection;
use super::{SEALED, Saved};

/// The key of the bucket's row.
pub const NAME: &str = "backups";

const GUARD: PublicOnly = PublicOnly { unless: "BACKUP_ALLOW_PRIVATE=true" };

/// The way a process runs, which decides the backups that it can take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Installation {
    /// The whole shop on its own PostgreSQL: daily and continuous backups.
    DataFolder,
    /// The whole shop with the owner's login to an outside PostgreSQL: daily backups.
    OneProcess,
    /// The process may lack access to some databases or to the images, so it uses no saved bucket.
    Partial,
}

/// A saved bucket that is ready for use.
#[derive(Clone)]
pub struct Target {
    /// The bucket.
    pub bucket: Bucket,
    /// The public half of the recovery key.
    pub public_key: String,
}

/// Passes the saved bucket, or the reason why it is unusable, to the scheduler of a process.
pub type Current = watch::Sender<Option<Result<Target, String>>>;

/// The settings of a process for a bucket that is saved in the console.
#[derive(Clone)]
pub struct Console {
    /// The hosts that it may be on.
    pub allowed: ConsoleConnections,
    /// The addresses that it may have, if any host is allowed.
    pub hosts: Hosts,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// Whether `BACKUP_TO` is set.
    pub is_overridden: bool,
    /// The way this process runs.
    pub installation: Installation,
}

impl Console {
    /// Returns whether the environment leaves the choice of the bucket to the console.
    pub fn applies(&self) -> bool {
        self.allowed != ConsoleConnections::Off && !self.is_overridden
    }

    fn decrypt(&self, saved: &Saved) -> Result<Variables, Error> {
        let json = self.keyring.open(&SEALED, NAME, saved.sealed.as_bytes()).map_err(failed)?;
        json::from_slice(&json).map_err(|_| failed(secrets::Unreadable))
    }

    /// Parses settings, and sends no request. Every use of them passes the checks of the host here.
    async fn open(&self, variables: &Variables) -> Result<Target, Error> {
        if self.installation == Installation::Partial {
            return Err(Error::conflict(
                "backups_unsupported",
                "the services run separately or lack DATABASE_URL; set BACKUP_TO on the server",
            ));
        }
        let url = model::required(variables, model::URL, "bucket")?;
        let server = model::server(variables)?;
        self.allowed.check_host(server.host_str().unwrap_or_default())?;
        let mut access = Access::read(&|name| variables.get(name).map(str::to_owned));
        if self.allowed == ConsoleConnections::On && self.hosts == Hosts::Public {
            GUARD.check(&server).map_err(|private| failed(format!("cannot use {server}: {private}")))?;
            access = access.with_resolver(GUARD);
        }
        let public_key = model::required(variables, model::PUBLIC_KEY, "public_key")?;
        // It reads certificates.
        let opened = tokio::task::spawn_blocking(move || Bucket::open(&url, &access)).await.map_err(Error::internal)?;
        let bucket = opened.map_err(|error| match error {
            storage::Error::Invalid(_) => model::invalid_url(),
            other => failed(other),
        })?;
        Ok(Target { bucket, public_key })
    }
}

fn failed(cause: impl ToString) -> Error {
    Error::conflict("backup_connection_failed", cause.to_string())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    /// Returns the invalid field or the code with which a form is refused. Opens no connection.
    async fn refusal(allowed: ConsoleConnections, hosts: Hosts, field: &str, value: Value) -> Option<String> {
        let mut form = json!({"url": " shop/backups/", "endpoint": "http://localhost:9000", "access_key_id": "id",
            "secret_access_key": "a/b+c="});
        form[field] = value;
        let installation = Installation::DataFolder;
        let console = Console { allowed, hosts, keyring: Keyring::default(), is_overridden: false, installation };
        let opened = async {
            let mut variables = Variables::default();
            model::set_bucket(&mut variables, &serde_json::from_value(form).unwrap())?;
            let key = model::recovery_key(&variables, chrono::Utc::now());
            model::set_public_key(&mut variables, &key.public_key)?;
            console.open(&variables).await
        };
        let error = opened.await.err()?;
        Some(error.fields.first().map_or_else(|| error.code.to_string(), |it| it.field.clone()))
    }

    #[tokio::test]
    async fn an_invalid_field_is_named() {
        for (field, value, named) in [
            ("url", json!("/var/backups"), "url"),
            ("url", json!("https://shop.example.com"), "url"),
            ("url", json!("shop/it's"), "url"),
            ("url", json!("shop/../other"), "url"),
            ("endpoint", json!("ftp://localhost"), "endpoint"),
            ("endpoint", json!("http://key@localhost"), "endpoint"),
            ("endpoint", Value::Null, "region"),
            ("region", json!("example.com/"), "region"),
            ("access_key_id", json!(""), "access_key_id"),
            ("secret_access_key", json!("two words"), "secret_access_key"),
        ] {
            assert_eq!(
                refusal(ConsoleConnections::Local, Hosts::Public, field, value).await,
                Some(format!("bucket.{named}"))
            );
        }
    }

    #[tokio::test]
    async fn the_environment_limits_the_storage_server() {
        use ConsoleConnections::{Local, Off, On};
        for (allowed, hosts, endpoint, expected) in [
            (On, Hosts::Public, "http://s3.example.com", None),
            (On, Hosts::Public, "http://127.1:9000", Some("backup_connection_failed")),
            (On, Hosts::Any, "http://127.0.0.1:9000", None),
            (Local, Hosts::Public, "http://[::1]:9000", None),
            (Local, Hosts::Any, "s3.example.com", Some("connections_restricted")),
            (Off, Hosts::Any, "http://127.0.0.1:9000", Some("connections_restricted")),
        ] {
            assert_eq!(refusal(allowed, hosts, "endpoint", json!(endpoint)).await.as_deref(), expected, "{endpoint}");
        }
    }
}
