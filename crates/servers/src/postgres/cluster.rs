//! Creation of the PostgreSQL data folder (the cluster).

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use tokio::{
    process::Command,
    time::{Instant, sleep},
};

use crate::{
    Error, Progress, Result,
    folder::{self, FolderLock, enterable_by},
    ports::free_port,
    process::RunAs,
};

use super::{PostgresBinaries, PostgresServer, SavedState};

/// Extension prefix of a data folder that is still being initialised.
const UNFINISHED: &str = "new";
/// How long to wait for the `initdb` of a killed start, which may keep running for about a second.
const ORPHAN_LIMIT: Duration = Duration::from_secs(10);
const POLL: Duration = Duration::from_millis(20);

/// Fallback parent for data folders when the server's system user cannot enter the usual one. Used only by root.
const ELSEWHERE: &str = "/var/lib/prost";

/// PostgreSQL refuses to run as root: then it runs as `postgres`, or `nobody` where that does not exist.
pub(super) fn run_as() -> Result<Option<RunAs>> {
    if !nix::unistd::geteuid().is_root() {
        return Ok(None);
    }
    for name in ["postgres", "_postgres", "nobody"] {
        let user = nix::unistd::User::from_name(name).map_err(|errno| Error::Failed {
            what: "looking up a user for PostgreSQL",
            cause: errno.to_string(),
            fix: "Check the system's user database".to_owned(),
        })?;
        if let Some(user) = user {
            return Ok(Some(RunAs { uid: user.uid.as_raw(), gid: user.gid.as_raw() }));
        }
    }
    Err(Error::Failed {
        what: "PostgreSQL",
        cause: "it refuses to run as root, and neither the user postgres nor nobody exists".to_owned(),
        fix: "Run this command as an ordinary user".to_owned(),
    })
}

impl PostgresServer {
    /// Returns the saved settings and matching binaries, creating the cluster if needed. The caller holds the lock.
    pub(super) async fn cluster(
        &self,
        _lock: &FolderLock,
        user: Option<RunAs>,
        progress: &Progress,
    ) -> Result<(SavedState, PostgresBinaries)> {
        if let Some(saved) = self.saved_state()? {
            self.claim(&saved.data)?;
            if let Some(version) = data_version(&saved.data) {
                let binaries = PostgresBinaries::find_or_install(Some(version), user, progress).await?;
                return Ok((saved, binaries));
            }
            return Err(Error::Damaged {
                path: self.settings_file(),
                cause: format!(
                    "the database's files in {} are missing, so the stored data is lost; \
                     delete the data folder to start over",
                    saved.data.display()
                ),
            });
        }
        let binaries = PostgresBinaries::find_or_install(None, user, progress).await?;
        let data = self.place_for_data(user, progress)?;
        self.make_data(&binaries, &data, user, progress).await?;
        let saved = SavedState { port: free_port()?, data };
        folder::save_state(&self.settings_file(), &saved)?;
        self.claim(&saved.data)?;
        Ok((saved, binaries))
    }

    /// Whether the data is stored outside the server folder, under [`ELSEWHERE`].
    pub(super) fn is_elsewhere(&self, data: &Path) -> bool {
        let own = data.parent();
        own.and_then(Path::parent) == Some(Path::new(ELSEWHERE))
            && own.and_then(Path::file_name) != self.folder.file_name()
    }

    /// Records this folder as the owner of externally stored data. Fails for a copy of the owning folder, which would
    /// otherwise modify or delete the original's data.
    pub(super) fn claim(&self, data: &Path) -> Result<()> {
        // If the parent folder is missing, the data is gone; the code that needs it reports that.
        if !self.is_elsewhere(data) || data.parent().is_none_or(|own| !own.exists()) {
            return Ok(());
        }
        let here = self.absolute_folder()?;
        match self.original(data)? {
            Some(owner) => Err(Error::Failed {
                what: "PostgreSQL",
                cause: format!(
                    "{} is a copy of {}, whose data is in {}",
                    here.display(),
                    owner.display(),
                    data.display()
                ),
                fix: "Use the original folder. To remove the copy, delete its folder".to_owned(),
            }),
            None => folder::write_secret(&data.with_file_name("owner"), &here.to_string_lossy()),
        }
    }

    /// Returns the folder that owns the externally stored data, if this folder is only a copy of it.
    pub(super) fn original(&self, data: &Path) -> Result<Option<PathBuf>> {
        if !self.is_elsewhere(data) {
            return Ok(None);
        }
        let here = self.absolute_folder()?;
        let owner = folder::read_secret(&data.with_file_name("owner"))?.map(PathBuf::from);
        Ok(owner.filter(|owner| *owner != here && owner.join("server.json").exists()))
    }

    pub(super) fn place_for_data(&self, user: Option<RunAs>, progress: &Progress) -> Result<PathBuf> {
        let folder = self.absolute_folder()?;
        let Some(user) = user else {
            return Ok(folder.join("data"));
        };
        if enterable_by(&folder, user)? {
            return Ok(folder.join("data"));
        }
        let random = folder::new_secret();
        let elsewhere = Path::new(ELSEWHERE).join(&random[..16]);
        folder::create(&elsewhere)?;
        progress.step(format!(
            "PostgreSQL runs as another user, which cannot enter {}: its data goes to {}",
            folder.display(),
            elsewhere.display()
        ));
        Ok(elsewhere.join("data"))
    }

    /// Runs `initdb` in a temporary folder and renames it last, so that a folder with the final name is complete.
    async fn make_data(
        &self,
        binaries: &PostgresBinaries,
        data: &Path,
        user: Option<RunAs>,
        progress: &Progress,
    ) -> Result<()> {
        progress.step(format!("creating a PostgreSQL {} database cluster", binaries.version));
        // Existing data was never used: the settings file, which is written last, does not exist.
        folder::remove(data)?;
        remove_unfinished(data).await?;
        let random = folder::new_secret();
        let unfinished = data.with_extension(format!("{UNFINISHED}-{}", &random[..8]));
        let password_for_initdb = data.with_file_name("password.initdb");
        folder::write_secret(&password_for_initdb, &folder::secret(&self.password_file())?)?;
        if let Some(user) = user {
            nix::unistd::chown(&password_for_initdb, Some(user.uid.into()), Some(user.gid.into()))
                .map_err(|e| Error::file("change the owner of", &password_for_initdb)(e.into()))?;
        }
        let mut outcome = Ok(());
        for locale in ["C.UTF-8", "en_US.UTF-8", "C"] {
            folder::remove(&unfinished)?;
            folder::create(&unfinished)?;
            match user {
                Some(user) => folder::give_to(&unfinished, user)?,
                None => folder::close(&unfinished)?,
            }
            outcome = self.initdb(binaries, &unfinished, &password_for_initdb, locale, user).await;
            let unknown_locale = matches!(&outcome, Err(Error::Failed { cause, .. }) if cause.contains("locale"));
            if !unknown_locale {
                break;
            }
        }
        std::fs::remove_file(&password_for_initdb).map_err(Error::file("delete", &password_for_initdb))?;
        outcome?;
        std::fs::rename(&unfinished, data).map_err(Error::file("rename", &unfinished))
    }

    async fn initdb(
        &self,
        binaries: &PostgresBinaries,
        data: &Path,
        password: &Path,
        locale: &str,
        user: Option<RunAs>,
    ) -> Result<()> {
        let mut command = Command::new(binaries.program("initdb"));
        command
            .arg("--pgdata")
            .arg(data)
            .arg("--username")
            .arg(&self.superuser)
            .arg("--pwfile")
            .arg(password)
            .args(["--auth", self.authentication, "--encoding", "UTF8", "--locale", locale])
            .current_dir("/")
            .stdin(std::process::Stdio::null());
        if let Some(RunAs { uid, gid }) = user {
            command.uid(uid).gid(gid);
        }
        let failed = |cause: String| Error::Failed {
            what: "initdb",
            cause,
            fix: "Check disk space and the permissions of the data folder".to_owned(),
        };
        let output = command.output().await.map_err(|e| failed(e.to_string()))?;
        if output.status.success() {
            return Ok(());
        }
        Err(failed(String::from_utf8_lossy(&output.stderr).trim().to_owned()))
    }
}

/// Removes the temporary folders that killed starts left beside `data`. Their `initdb` may still be running: it writes
/// to its folder until that is gone, and deletes it by name on failure. So each start uses a unique name.
async fn remove_unfinished(data: &Path) -> Result<()> {
    let (Some(parent), Some(name)) = (data.parent(), data.file_name()) else { return Ok(()) };
    let prefix = format!("{}.{UNFINISHED}", name.to_string_lossy());
    let end = Instant::now() + ORPHAN_LIMIT;
    for entry in std::fs::read_dir(parent).map_err(Error::file("read", parent))? {
        let path = entry.map_err(Error::file("read", parent))?.path();
        if !path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(&prefix)) {
            continue;
        }
        while let Err(error) = folder::remove(&path) {
            if Instant::now() >= end {
                return Err(error);
            }
            sleep(POLL).await;
        }
    }
    Ok(())
}

/// Returns the major version of a data folder; `None` if it holds no cluster.
pub(super) fn data_version(data: &Path) -> Option<u32> {
    let text = std::fs::read_to_string(data.join("PG_VERSION")).ok()?;
    text.trim().parse().ok()
}
