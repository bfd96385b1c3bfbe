//! A throwaway cluster that is recovered from a base backup and its WAL.

use std::fs;
use std::path::{Path, PathBuf};

use super::{PostgresServer, SCRAM, SavedState, cluster};
use crate::{Error, Progress, Result, Server, folder, ports::free_port, process::RunAs};

const SETTINGS: [(&str, &str); 9] = [
    // When this command fails, PostgreSQL looks in `pg_wal`.
    ("restore_command", "false"),
    ("recovery_target_timeline", "current"),
    ("recovery_target_action", "promote"),
    // The server accepts no connection before it has reached the target.
    ("hot_standby", "off"),
    ("fsync", "off"),
    ("autovacuum", "off"),
    ("wal_recycle", "off"),
    ("max_wal_size", "256MB"),
    ("lc_messages", "C"),
];

/// The point at which a recovery ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecoveryTarget {
    /// After the last commit up to this time, in PostgreSQL's syntax. The WAL must contain a later commit.
    Time(String),
    /// After the first record at or beyond this position.
    Lsn(u64),
}

impl PostgresServer {
    /// Returns the superuser's password, which a base backup's cluster has too.
    pub fn password(&self) -> Result<String> {
        folder::secret(&self.password_file())
    }

    /// Deletes any cluster, and returns an empty data folder for a base backup and its `pg_wal`.
    pub async fn begin_recovery(&self, progress: &Progress) -> Result<PathBuf> {
        self.destroy(progress).await?;
        folder::create(self.folder())?;
        let data = self.place_for_data(cluster::run_as()?, progress)?;
        folder::create(&data)?;
        folder::close(&data)?;
        folder::save_state(&self.settings_file(), &SavedState { port: free_port()?, data: data.clone() })?;
        Ok(data)
    }

    /// Starts the server, without durability, and waits until it has replayed the WAL. Fails if that ends before `target`.
    pub async fn recover(&self, password: &str, target: RecoveryTarget, progress: &Progress) -> Result<()> {
        // Installing the backup's version can create PostgreSQL's system user.
        self.prepare(progress).await?;
        let data = self.known()?.data;
        folder::write_secret(&self.password_file(), password)?;
        // The original's configuration could run its commands here, such as an `archive_command`.
        for file in ["postgresql.conf", "postgresql.auto.conf", "pg_ident.conf", "recovery.signal"] {
            folder::write_secret(&data.join(file), "")?;
        }
        let logins = format!("local all all {SCRAM}\nhost all all 127.0.0.1/32 {SCRAM}\n");
        folder::write_secret(&data.join("pg_hba.conf"), &logins)?;
        if let Some(user) = cluster::run_as()? {
            give_all(&data, user).map_err(Error::file("change the owner of", &data))?;
        }
        let server = SETTINGS.into_iter().fold(self.clone(), |server, (name, value)| server.setting(name, value));
        let server = match target {
            RecoveryTarget::Time(time) => server.setting("recovery_target_time", time),
            RecoveryTarget::Lsn(lsn) => {
                server.setting("recovery_target_lsn", format!("{:X}/{:X}", lsn >> 32, lsn & 0xFFFF_FFFF))
            }
        };
        loop {
            match server.start(&Progress::silent()).await {
                Err(Error::TooSlow { .. }) if server.is_alive() => progress.step("still replaying the WAL"),
                started => return started.map(drop),
            }
        }
    }
}

fn give_all(path: &Path, user: RunAs) -> std::io::Result<()> {
    if path.symlink_metadata()?.is_dir() {
        for entry in fs::read_dir(path)? {
            give_all(&entry?.path(), user)?;
        }
    }
    std::os::unix::fs::lchown(path, Some(user.uid), Some(user.gid))
}
