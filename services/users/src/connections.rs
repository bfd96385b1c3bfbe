//! The mail server and the bucket that an admin connects in the console, and the password check of all connections
//! (ADR 69).

pub mod bucket;
pub(crate) mod handlers;
mod model;
pub(crate) mod repository;

use std::sync::Arc;

use chrono::{DateTime, Utc};
use database::Database;
use include_dir::Dir;
use mail::{MailConfig, Mailer};
use secrets::{Column, Format, Keyring};
use service::Error;
use tokio::sync::Mutex;
use users_client::connections::{ConsoleConnections, Variables, field_error};

pub use handlers::Connections;

/// The key of the mail server's row.
const NAME: &str = "email";

pub(crate) const SEALED: Column = Column {
    table: "connections",
    name: "sealed",
    id: "name",
    format: Format::Text,
    may_be_plain: false,
    label: "CASE name WHEN 'email' THEN 'Mail server' WHEN 'login' THEN 'Login provider' ELSE 'Bucket for backups' END",
    remedy: "Connect it again under Settings > Email, Settings > Backups or Settings > Login provider.",
};

/// The saved settings of a connection.
#[derive(Clone, PartialEq, Eq)]
pub struct Saved {
    /// The encrypted settings.
    pub sealed: String,
    /// When they were saved. A key rotation leaves it unchanged.
    pub saved_at: DateTime<Utc>,
}

impl Saved {
    /// Reads the mail server's from the database of the users service.
    pub async fn read(database: &Database) -> Result<Option<Saved>, Error> {
        Ok(repository::find(&database.read().await?, NAME).await?)
    }
}

/// The settings of a process for a mail server that is saved in the console.
#[derive(Clone)]
pub struct Console {
    /// The hosts that it may be on.
    pub allowed: ConsoleConnections,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// `SMTP_URL`, `SHOP_URL`, `BACKEND_URL` and `MAIL_TEMPLATES`, as far as they are set.
    pub environment: Variables,
    /// The built-in templates of all services.
    pub templates: Vec<&'static Dir<'static>>,
}

impl Console {
    /// Returns whether this process uses a saved mail server.
    pub fn applies(&self) -> bool {
        self.allowed != ConsoleConnections::Off && !self.is_overridden()
    }

    fn is_overridden(&self) -> bool {
        self.environment.get(model::SMTP_URL).is_some()
    }

    /// Decrypts and parses saved settings.
    pub async fn open(&self, saved: &Saved) -> Result<MailConfig, Error> {
        let json = self.keyring.open(&SEALED, NAME, saved.sealed.as_bytes()).map_err(failed)?;
        self.parse(&json::from_slice(&json).map_err(|_| failed(secrets::Unreadable))?).await
    }

    /// Parses settings. Every use of them passes the check of `CONSOLE_CONNECTIONS` here.
    async fn parse(&self, variables: &Variables) -> Result<MailConfig, Error> {
        let (env, templates) = (model::for_mailer(variables).under(&self.environment), self.templates.clone());
        // It reads certificates, and renders every template once.
        let parsed = tokio::task::spawn_blocking(move || MailConfig::from_env(&env, &templates));
        let config = parsed
            .await
            .map_err(Error::internal)?
            .map_err(|error| field_error(&error, &[(model::MAIL_FROM, "sender")]).unwrap_or_else(|| failed(error)))?
            .ok_or_else(|| failed(secrets::Unreadable))?;
        self.allowed.check_host(config.host())?;
        Ok(config)
    }
}

fn failed(cause: impl ToString) -> Error {
    Error::conflict("mail_connection_failed", cause.to_string())
}

/// Gives the saved settings to the mailer of a process.
pub struct Follower {
    console: Console,
    mailer: Arc<Mailer>,
    /// Locked during a read, so that an older result cannot replace a newer one.
    applied: Mutex<Option<Saved>>,
}

impl Follower {
    /// Creates a follower that has read nothing yet.
    pub fn new(console: Console, mailer: Arc<Mailer>) -> Arc<Follower> {
        Arc::new(Follower { console, mailer, applied: Mutex::default() })
    }

    /// Applies and returns the settings that `read` finds. After an error, the mailer keeps those that it has.
    pub async fn refresh(
        &self,
        read: impl Future<Output = Result<Option<Saved>, Error>>,
    ) -> Result<Option<Saved>, Error> {
        if !self.console.applies() {
            return Ok(None);
        }
        let mut applied = self.applied.lock().await;
        let found = read.await?;
        match (&found, &*applied) {
            (None, _) => self.mailer.set(None),
            // After a key rotation, this process may be unable to decrypt the settings that it already uses.
            (Some(new), Some(old)) if new == old || new.saved_at == old.saved_at && !self.mailer.is_suspended() => {}
            (Some(new), _) => match self.console.open(new).await {
                Ok(config) => self.mailer.set(Some(config)),
                Err(error) => {
                    tracing::error!(
                        ?error,
                        "cannot use the saved mail server; emails wait until it is connected again"
                    );
                    self.mailer.suspend();
                }
            },
        }
        applied.clone_from(&found);
        Ok(found)
    }
}
