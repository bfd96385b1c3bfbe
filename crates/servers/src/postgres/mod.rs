//! Private PostgreSQL server.
//!
//! Invariants: full durability (`fsync`, `synchronous_commit`, `full_page_writes` are on); loopback and a
//! socket in the data folder only; password logins (SCRAM) with a random password that only the folder's
//! owner may read; never two servers on one folder.

mod binaries;
mod cluster;
mod launch;
mod recovery;

use std::path::{Path, PathBuf};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio_postgres::NoTls;

use crate::{Error, Progress, Result, Server, Started, folder, process};

pub use binaries::PostgresBinaries;
pub use recovery::RecoveryTarget;

/// Settings saved between runs, in `server.json`.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct SavedState {
    port: u16,
    /// Original location of the data: inside the folder, or elsewhere if the server's system user cannot enter it.
    data: PathBuf,
}

const SCRAM: &str = "scram-sha-256";

/// Handle to the private PostgreSQL server in a folder.
#[derive(Debug, Clone)]
pub struct PostgresServer {
    folder: PathBuf,
    superuser: String,
    settings: Vec<(String, String)>,
    /// The authentication method of a new cluster.
    authentication: &'static str,
}

impl PostgresServer {
    /// Creates a handle to this folder's server, which need not exist yet. `superuser` is the owner role's name.
    pub fn new(folder: impl Into<PathBuf>, superuser: impl Into<String>) -> PostgresServer {
        PostgresServer {
            folder: folder.into(),
            superuser: superuser.into(),
            settings: Vec::new(),
            authentication: SCRAM,
        }
    }

    /// For tests: the superuser of a new cluster logs in with MD5, because SCRAM's key derivation is a large part of a
    /// short connection's cost. Other roles still use SCRAM.
    #[must_use]
    pub fn with_md5_superuser(self) -> PostgresServer {
        PostgresServer { authentication: "md5", ..self }.setting("password_encryption", SCRAM)
    }

    /// Adds a server setting (as in `postgresql.conf`), effective from the next start.
    #[must_use]
    pub fn setting(mut self, name: impl Into<String>, value: impl Into<String>) -> PostgresServer {
        self.settings.push((name.into(), value.into()));
        self
    }

    /// Returns the path of the server's log.
    pub fn log(&self) -> PathBuf {
        self.folder.join("postgres.log")
    }

    /// Returns the data folder, if it has been created. It is outside the server folder if PostgreSQL's system user
    /// cannot enter that.
    pub fn data_folder(&self) -> Option<PathBuf> {
        let saved = self.saved_state().ok().flatten()?;
        Some(saved.data)
    }

    /// The port, if the server was ever started.
    pub fn port(&self) -> Option<u16> {
        Some(self.saved_state().ok().flatten()?.port)
    }

    /// The running server's process id.
    pub fn pid(&self) -> Option<i32> {
        let data = self.data_folder()?;
        let is_ours = self.original(&data).is_ok_and(|original| original.is_none());
        is_ours.then(|| launch::live_postmaster(&data)).flatten()
    }

    /// Returns the superuser's TCP connection URL for a database.
    ///
    /// # Errors
    /// [`Error`] when the server was never started.
    pub fn url(&self, database: &str) -> Result<String> {
        let saved = self.known()?;
        let password = folder::secret(&self.password_file())?;
        Ok(format!("postgresql://{}:{password}@127.0.0.1:{}/{database}", self.superuser, saved.port))
    }

    /// Returns the superuser's Unix socket URL for a database, which is cheaper per statement than TCP; `None` if the
    /// folder's path is too long for a socket.
    ///
    /// # Errors
    /// [`Error`] when the server was never started.
    pub fn socket_url(&self, database: &str) -> Result<Option<String>> {
        let saved = self.known()?;
        let password = folder::secret(&self.password_file())?;
        let Some(socket) = launch::socket_folder(&saved) else {
            return Ok(None);
        };
        let host: String = socket
            .to_string_lossy()
            .bytes()
            .map(|byte| match byte {
                b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' => char::from(byte).to_string(),
                other => format!("%{other:02X}"),
            })
            .collect();
        Ok(Some(format!("postgresql://{}:{password}@{host}:{}/{database}", self.superuser, saved.port)))
    }

    /// Creates a database if it does not exist.
    ///
    /// # Errors
    /// [`Error::Refused`] with the server's error message.
    pub async fn create_database(&self, name: &str) -> Result<()> {
        let refused = |error: tokio_postgres::Error| Error::Refused {
            what: format!("creating the database {name}"),
            cause: describe(&error),
        };
        let (client, connection) = tokio_postgres::connect(&self.url("postgres")?, NoTls).await.map_err(refused)?;
        let connection = tokio::spawn(connection);
        let known =
            client.query_opt("SELECT 1 FROM pg_database WHERE datname = $1", &[&name]).await.map_err(refused)?;
        if known.is_none() {
            let quoted = name.replace('"', "\"\"");
            client.batch_execute(&format!("CREATE DATABASE \"{quoted}\"")).await.map_err(refused)?;
        }
        drop(client);
        match connection.await {
            Ok(closed) => closed.map_err(refused),
            Err(error) => Err(Error::Refused {
                what: format!("closing the connection after creating {name}"),
                cause: error.to_string(),
            }),
        }
    }

    /// Installs PostgreSQL's binaries if they are missing.
    ///
    /// # Errors
    /// [`Error::NotInstalled`].
    pub async fn install(progress: &Progress) -> Result<PostgresBinaries> {
        PostgresBinaries::find_or_install(None, cluster::run_as()?, progress).await
    }

    /// Sends SIGKILL to the postmaster, for fault tests.
    ///
    /// # Errors
    /// [`Error::Failed`] when it belongs to another user.
    pub fn kill(&self) -> Result<()> {
        match self.pid() {
            Some(pid) => process::signal(pid, nix::sys::signal::Signal::SIGKILL),
            None => Ok(()),
        }
    }

    /// Stops the server and deletes its folder and data.
    ///
    /// # Errors
    /// [`Error`].
    pub async fn destroy(&self, progress: &Progress) -> Result<()> {
        if let Some(data) = self.data_folder() {
            self.claim(&data)?;
            self.stop(progress).await?;
            // The parent of externally stored data was created only for it.
            let doomed = match data.parent() {
                Some(parent) if self.is_elsewhere(&data) => parent.to_owned(),
                _ => data,
            };
            folder::remove(&doomed)?;
        }
        folder::remove(&self.folder)
    }

    fn absolute_folder(&self) -> Result<PathBuf> {
        self.folder.canonicalize().map_err(Error::file("find", &self.folder))
    }

    fn lock_file(&self) -> PathBuf {
        self.folder.join("lock")
    }

    fn password_file(&self) -> PathBuf {
        self.folder.join("password")
    }

    fn settings_file(&self) -> PathBuf {
        self.folder.join("server.json")
    }

    /// Loads the saved settings. The path of data inside the folder is recomputed, because the folder may have been
    /// moved or copied since it was saved.
    fn saved_state(&self) -> Result<Option<SavedState>> {
        let Some(known) = folder::load_state::<SavedState>(&self.settings_file())? else { return Ok(None) };
        let data = if self.is_elsewhere(&known.data) { known.data } else { self.absolute_folder()?.join("data") };
        Ok(Some(SavedState { data, ..known }))
    }

    fn known(&self) -> Result<SavedState> {
        self.saved_state()?.ok_or_else(|| Error::Failed {
            what: "PostgreSQL",
            cause: format!("there is no server in {} yet", self.folder.display()),
            fix: "Start it first".to_owned(),
        })
    }

    fn folder(&self) -> &Path {
        &self.folder
    }
}

#[async_trait]
impl Server for PostgresServer {
    fn name(&self) -> &'static str {
        "PostgreSQL"
    }

    fn is_alive(&self) -> bool {
        self.pid().is_some()
    }

    async fn prepare(&self, progress: &Progress) -> Result<()> {
        let wanted = self.data_folder().and_then(|data| cluster::data_version(&data));
        PostgresBinaries::find_or_install(wanted, cluster::run_as()?, progress).await.map(drop)
    }

    async fn start(&self, progress: &Progress) -> Result<Started> {
        self.launch(launch::Port::AnyFree, progress).await
    }

    async fn revive(&self, progress: &Progress) -> Result<Started> {
        self.launch(launch::Port::Saved, progress).await
    }

    async fn stop(&self, progress: &Progress) -> Result<bool> {
        self.halt(progress).await
    }
}

/// Returns the server's error message instead of the driver's "db error".
pub(crate) fn describe(error: &tokio_postgres::Error) -> String {
    match error.as_db_error() {
        Some(server_error) => format!("{} ({})", server_error.message(), server_error.code().code()),
        None => error.to_string(),
    }
}
