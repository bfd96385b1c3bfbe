//! The data folder: holds a shop's databases, secrets, logs and locks.
//!
//! `start.lock` is held while a command starts, stops or deletes the shop. `shop.lock` is held by the shop's process
//! for its lifetime. `shop.json` records how the shop was started. A clean shutdown renames it to `closed-shop.json`,
//! so a `shop.json` without a running shop indicates a crash.

use std::{
    fs,
    net::IpAddr,
    path::{Path, PathBuf},
    time::Duration,
};

use chrono::{DateTime, Utc};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use servers::{FolderLock, PostgresServer, Progress, RabbitServer, RedisServer};
use service::Env;

use crate::{
    address::local_url,
    error::{Error, Result},
    invocation,
};

/// Name of the owner role and of the main database.
pub const DATABASE: &str = "prost";
/// Name of the analytics database.
pub const ANALYTICS_DATABASE: &str = "analytics";

const MARKER: &str = "README";
const MARKER_TEXT: &str = "The state of a Prost shop: databases, secrets, logs. `prost reset` deletes it.\n";
const SHOP: &str = "shop.json";
const CLOSED_SHOP: &str = "closed-shop.json";
const WITHOUT_DEMO: &str = "without-demo";
const WITHOUT_DEMO_TEXT: &str = "This shop is not a demo: `prost up` adds no demo data and no demo logins.\n";
const START_LIMIT: Duration = Duration::from_secs(900);

/// Message transport between the services.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Transport {
    /// Queues in PostgreSQL; needs no other server.
    Postgres,
    /// A RabbitMQ node that Prost manages.
    Rabbitmq,
}

/// Cache backend.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Cache {
    /// In this process.
    Process,
    /// A Redis server that Prost manages.
    Redis,
}

/// Startup record of a shop, stored in `shop.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shop {
    /// Process id.
    pub pid: i32,
    /// The address it listens on.
    pub host: IpAddr,
    /// The gateway's port; the services use the following ones.
    pub port: u16,
    /// Message transport.
    pub transport: Transport,
    /// Cache backend.
    pub cache: Cache,
    /// When it was started.
    pub started_at: DateTime<Utc>,
    /// Its `SHOP_URL`, for commands that run without the shop's environment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
    /// Its `BACKEND_URL`, likewise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backend_url: Option<String>,
}

impl Shop {
    /// Returns the gateway's URL for clients on this machine.
    pub fn url(&self) -> String {
        local_url(self.host, self.port)
    }
}

/// Quotes a path for a shell, if necessary.
pub fn in_shell(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = text.chars().all(|c| c.is_alphanumeric() || "/._-+@%:,=".contains(c));
    if is_plain { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}

/// A shop's data folder.
#[derive(Debug, Clone)]
pub struct DataFolder {
    path: PathBuf,
    /// Whether the folder was given with `--data-dir`.
    pub is_named: bool,
}

impl DataFolder {
    /// The folder at `path`, which need not exist.
    pub fn new(path: &Path) -> Result<DataFolder> {
        let path = std::path::absolute(path).map_err(Error::system("finding the data folder"))?;
        Ok(DataFolder { path, is_named: false })
    }

    /// Whether commands use `DATABASE_URL` instead of this folder: it is set, and `--data-dir` was not given.
    pub fn gives_way_to_environment(&self) -> bool {
        !self.is_named && Env::process().get("DATABASE_URL").is_some()
    }

    /// Formats a command for this shop, as [`DataFolder::adapt`] does.
    pub fn command(&self, command: &str) -> String {
        self.adapt(&format!("./prost {command}"))
    }

    /// Adapts the `./prost` commands in a message, so that they act on this shop: with `--data-dir` unless this is the
    /// default folder, and through systemd for the shop of its service.
    pub fn adapt(&self, message: &str) -> String {
        if invocation::is_systemd_service(&self.path) {
            return invocation::under_systemd(message, &self.invocation());
        }
        invocation::adapt(message, &self.invocation())
    }

    fn invocation(&self) -> String {
        let program = invocation::program();
        match std::path::absolute(invocation::usual_data_dir()) {
            // The unit's PROST_DATA_DIR does not apply to the reader of its log.
            Ok(usual) if usual == self.path && !invocation::is_systemd_service(&self.path) => program.to_owned(),
            _ => format!("{program} --data-dir {}", in_shell(&self.path)),
        }
    }

    /// Creates the folder, or checks that an existing one is empty or a Prost data folder.
    pub fn create(&self) -> Result<()> {
        fs::create_dir_all(&self.path).map_err(|error| self.unusable(&error))?;
        let marker = self.file(MARKER);
        if !marker.exists() {
            let mut entries = fs::read_dir(&self.path).map_err(|error| self.unusable(&error))?;
            // A concurrent start may have created the folder meanwhile. It writes the marker first, so check again.
            if entries.next().is_some() && !marker.exists() {
                return Err(Error::failed(
                    format!("{} is not empty and is not a Prost data folder", self.path.display()),
                    "Choose an empty or a new folder with --data-dir",
                ));
            }
        }
        fs::write(&marker, MARKER_TEXT).map_err(|error| self.unusable(&error))
    }

    fn unusable(&self, error: &std::io::Error) -> Error {
        if self.path.is_file() {
            let cause = format!("{} is a file, not a folder", self.path.display());
            return Error::failed(cause, "Choose another folder with --data-dir");
        }
        Error::failed(
            format!("cannot use the data folder {}: {error}", self.path.display()),
            "Run as the user who owns it, or choose another folder with --data-dir",
        )
    }

    /// Whether a shop was ever started here.
    pub fn exists(&self) -> bool {
        self.file(MARKER).is_file()
    }

    /// Returns the folder's absolute path.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the path of a detached shop's log.
    pub fn log(&self) -> PathBuf {
        self.file("shop.log")
    }

    /// Returns the shop's managed PostgreSQL server.
    pub fn postgres(&self) -> PostgresServer {
        PostgresServer::new(self.file("postgres"), DATABASE)
    }

    /// Returns the shop's managed RabbitMQ node.
    pub fn rabbit(&self) -> RabbitServer {
        RabbitServer::new(self.file("rabbitmq"))
    }

    /// Returns the shop's managed Redis server.
    pub fn redis(&self) -> RedisServer {
        RedisServer::new(self.file("redis"))
    }

    /// Permanently disables demo data and demo logins for this shop.
    pub fn stay_without_demo(&self) -> Result<()> {
        Ok(servers::write_secret(&self.file(WITHOUT_DEMO), WITHOUT_DEMO_TEXT)?)
    }

    /// Whether demo data is disabled for this shop.
    pub fn is_without_demo(&self) -> bool {
        self.file(WITHOUT_DEMO).exists()
    }

    /// Returns the JWT signing secret, and generates it on the first call.
    pub fn jwt_secret(&self) -> Result<String> {
        let file = self.file("jwt-secret");
        if let Some(known) = servers::read_secret(&file)? {
            return Ok(known);
        }
        let fresh = servers::new_secret();
        servers::write_secret(&file, &fresh)?;
        Ok(fresh)
    }

    /// Returns the file with the keys of stored secrets, and generates it on the first call.
    pub fn secrets_key_file(&self) -> Result<PathBuf> {
        let file = self.file("secrets-key");
        if !file.exists() {
            // Concurrent commands must agree on the key.
            let _lock = fs::File::open(self.file(MARKER))
                .and_then(|marker| marker.lock().map(|()| marker))
                .map_err(|error| self.unusable(&error))?;
            if !file.exists() {
                self.write_secrets_keys(&file, "")?;
            }
        }
        Ok(file)
    }

    /// Generates a new key for stored secrets. The earlier ones stay, to decrypt.
    pub fn add_secrets_key(&self) -> Result<()> {
        let file = self.secrets_key_file()?;
        let earlier = fs::read_to_string(&file).map_err(|error| self.unusable(&error))?;
        self.write_secrets_keys(&file, &earlier)
    }

    /// Also syncs the folder, because the key must survive a power cut before anything is encrypted with it.
    fn write_secrets_keys(&self, file: &Path, earlier: &str) -> Result<()> {
        servers::write_secret(file, &format!("{}\n{earlier}", servers::new_secret()))?;
        fs::File::open(&self.path).and_then(|folder| folder.sync_all()).map_err(|error| self.unusable(&error))
    }

    /// Acquires the lock for starting, stopping or deleting the shop. Waits up to 15 minutes for its holder.
    pub async fn start_lock(&self, progress: &Progress) -> Result<FolderLock> {
        let file = self.file("start.lock");
        if let Some(lock) = FolderLock::try_acquire(&file)? {
            return Ok(lock);
        }
        progress.step("waiting for another prost command that is using this shop");
        Ok(FolderLock::acquire(&file, START_LIMIT).await?)
    }

    /// Tries to acquire the lock of the running shop. Returns `None` if another process holds it.
    pub fn shop_lock(&self) -> Result<Option<FolderLock>> {
        Ok(FolderLock::try_acquire(&self.file("shop.lock"))?)
    }

    /// The running shop, if one runs.
    pub fn running_shop(&self) -> Result<Option<Shop>> {
        if !self.exists() || self.shop_lock()?.is_some() {
            return Ok(None);
        }
        self.last_shop()
    }

    /// Whether a shop is running and has not become ready yet.
    pub fn is_starting(&self) -> Result<bool> {
        Ok(self.running_shop()?.is_some() && self.announcement()?.is_none())
    }

    /// Returns the startup record of the running or crashed shop, or `None` after a clean shutdown.
    pub fn last_shop(&self) -> Result<Option<Shop>> {
        self.shop_in(SHOP)
    }

    /// Returns the startup record from the last clean shutdown. Its transport may still hold unprocessed messages.
    pub fn closed_shop(&self) -> Result<Option<Shop>> {
        self.shop_in(CLOSED_SHOP)
    }

    fn shop_in(&self, name: &str) -> Result<Option<Shop>> {
        let Some(text) = servers::read_secret(&self.file(name))? else {
            return Ok(None);
        };
        json::from_str(&text).map(Some).map_err(|error| {
            Error::failed(
                format!("{} is damaged: {error}", self.file(name).display()),
                "Delete that file and start again",
            )
        })
    }

    /// Returns the startup summary, or `None` until the shop has become ready.
    pub fn announcement(&self) -> Result<Option<String>> {
        Ok(servers::read_secret(&self.file("announcement"))?)
    }

    /// Stores the startup summary.
    pub fn announce(&self, text: &str) -> Result<()> {
        Ok(servers::write_secret(&self.file("announcement"), text)?)
    }

    /// Deletes the startup summary of an earlier run.
    pub fn forget_announcement(&self) -> Result<()> {
        self.delete("announcement")
    }

    /// Stores the startup record.
    pub fn remember_shop(&self, shop: &Shop) -> Result<()> {
        self.forget_announcement()?;
        let text = serde_json::to_string_pretty(shop)
            .map_err(|error| Error::failed(format!("cannot write JSON: {error}"), "Please report this bug"))?;
        Ok(servers::write_secret(&self.file(SHOP), &text)?)
    }

    /// Restores the previous startup record after a failed start, whose options may have caused the failure.
    pub fn restore_shop(&self, before: Option<&Shop>) -> Result<()> {
        match before {
            Some(shop) => self.remember_shop(shop),
            None => self.delete(SHOP),
        }
    }

    /// Records a clean shutdown.
    pub fn forget_shop(&self) -> Result<()> {
        self.forget_announcement()?;
        match fs::rename(self.file(SHOP), self.file(CLOSED_SHOP)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                Err(Error::system(format!("renaming {}", self.file(SHOP).display()))(error))
            }
            _ => Ok(()),
        }
    }

    fn delete(&self, name: &str) -> Result<()> {
        match fs::remove_file(self.file(name)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                Err(Error::system(format!("deleting {}", self.file(name).display()))(error))
            }
            _ => Ok(()),
        }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.path.join(name)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use super::*;

    #[test]
    fn paths_are_quoted_for_a_shell_if_necessary() {
        assert_eq!(in_shell(Path::new("/srv/läden/a-1.d")), "/srv/läden/a-1.d");
        assert_eq!(in_shell(Path::new("/srv/my shop's")), r"'/srv/my shop'\''s'");
    }

    #[test]
    fn a_folder_with_other_files_is_refused_and_an_empty_one_is_accepted() {
        let path = std::env::temp_dir().join(format!("prost-folder-{}", servers::new_secret()));
        let folder = DataFolder::new(&path).expect("absolute");
        fs::create_dir_all(&path).expect("create");
        fs::write(path.join("thesis.txt"), "mine").expect("write");
        assert!(folder.create().is_err());
        fs::remove_file(path.join("thesis.txt")).expect("remove");
        assert!(!folder.exists());
        folder.create().expect("empty");
        folder.create().expect("ours");
        assert!(folder.exists());
        fs::remove_dir_all(&path).expect("remove");
    }

    #[test]
    fn concurrent_creation_of_a_folder_succeeds() {
        for _ in 0..300 {
            let path = std::env::temp_dir().join(format!("prost-folder-{}", servers::new_secret()));
            let folder = DataFolder::new(&path).expect("absolute");
            let together = Barrier::new(4);
            let create = || {
                together.wait();
                folder.create()
            };
            std::thread::scope(|scope| {
                for start in [0; 4].map(|_| scope.spawn(create)) {
                    start.join().expect("no panic").expect("ours");
                }
            });
            fs::remove_dir_all(&path).expect("remove");
        }
    }

    #[test]
    fn a_shop_runs_while_its_lock_is_held() {
        let path = std::env::temp_dir().join(format!("prost-folder-{}", servers::new_secret()));
        let folder = DataFolder::new(&path).expect("absolute");
        folder.create().expect("create");
        let shop = Shop {
            pid: 1,
            host: [127, 0, 0, 1].into(),
            port: 8080,
            transport: Transport::Postgres,
            cache: Cache::Process,
            started_at: Utc::now(),
            public_url: None,
            backend_url: None,
        };
        folder.remember_shop(&shop).expect("remember");
        assert_eq!(folder.running_shop().expect("read"), None);
        let lock = folder.shop_lock().expect("opened").expect("free");
        assert_eq!(folder.running_shop().expect("read"), Some(shop.clone()));
        drop(lock);
        assert_eq!(folder.running_shop().expect("read"), None);
        assert_eq!(folder.last_shop().expect("read"), Some(shop.clone()));
        for _ in 0..2 {
            folder.forget_shop().expect("forget");
            assert_eq!(folder.last_shop().expect("read"), None);
            assert_eq!(folder.closed_shop().expect("read"), Some(shop.clone()));
        }
        let failed = Shop { transport: Transport::Rabbitmq, ..shop.clone() };
        for before in [None, Some(&shop)] {
            folder.remember_shop(&failed).expect("remember");
            folder.restore_shop(before).expect("restore");
            assert_eq!(folder.last_shop().expect("read").as_ref(), before);
            assert_eq!(folder.closed_shop().expect("read"), Some(shop.clone()), "a failed start is not recorded");
        }
        fs::remove_dir_all(&path).expect("remove");
    }
}
