//! Server folder helpers: lock file, saved settings, secrets and permissions.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io::Write,
    os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt},
    path::Path,
    time::Duration,
};

use serde::{Serialize, de::DeserializeOwned};
use tokio::time::Instant;

use crate::{Error, Result, process::RunAs};

/// Exclusive lock for starting or stopping a folder's server. Released on drop or when the process dies.
#[derive(Debug)]
pub struct FolderLock {
    _file: File,
}

impl FolderLock {
    /// Acquires the lock file, waiting until it is free.
    ///
    /// # Errors
    /// [`Error::TooSlow`] after `limit`.
    pub async fn acquire(file: &Path, limit: Duration) -> Result<FolderLock> {
        let end = Instant::now() + limit;
        loop {
            if let Some(lock) = FolderLock::try_acquire(file)? {
                return Ok(lock);
            }
            if Instant::now() >= end {
                return Err(Error::TooSlow {
                    what: format!("waiting for another process to release {}", file.display()),
                    seconds: limit.as_secs(),
                    fix: "Another start or stop for this folder seems to hang: terminate it first".to_owned(),
                });
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// Acquires the lock file, or returns `None` if it is already locked.
    ///
    /// # Errors
    /// [`Error::File`] when the file cannot be opened.
    pub fn try_acquire(file: &Path) -> Result<Option<FolderLock>> {
        let opened = OpenOptions::new()
            .create(true)
            .truncate(false)
            .write(true)
            .open(file)
            .map_err(Error::file("open the lock", file))?;
        match opened.try_lock() {
            Ok(()) => Ok(Some(FolderLock { _file: opened })),
            Err(TryLockError::WouldBlock) => Ok(None),
            Err(TryLockError::Error(source)) => Err(Error::file("lock", file)(source)),
        }
    }
}

/// Generates a random password or key of 64 hexadecimal digits.
pub fn new_secret() -> String {
    let bytes: [u8; 32] = rand::random();
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Atomically writes a file that only its owner can read.
///
/// # Errors
/// [`Error::File`].
pub fn write_secret(path: &Path, text: &str) -> Result<()> {
    let new = path.with_extension("new");
    let mut file = OpenOptions::new()
        .create(true)
        .write(true)
        .truncate(true)
        .mode(0o600)
        .open(&new)
        .map_err(Error::file("write", &new))?;
    file.write_all(text.as_bytes()).and_then(|()| file.sync_all()).map_err(Error::file("write", &new))?;
    fs::rename(&new, path).map_err(Error::file("write", path))
}

/// Reads a secret; `None` if the file does not exist.
///
/// # Errors
/// [`Error::File`].
pub fn read_secret(path: &Path) -> Result<Option<String>> {
    match fs::read_to_string(path) {
        Ok(text) => Ok(Some(text.trim().to_owned())),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(Error::file("read", path)(error)),
    }
}

/// Reads the secret in this file, generating it on first use.
pub(crate) fn secret(path: &Path) -> Result<String> {
    if let Some(known) = read_secret(path)? {
        return Ok(known);
    }
    let fresh = new_secret();
    write_secret(path, &fresh)?;
    Ok(fresh)
}

/// Loads a server's saved settings; `None` before its first run.
pub(crate) fn load_state<T: DeserializeOwned>(path: &Path) -> Result<Option<T>> {
    let Some(text) = read_secret(path)? else {
        return Ok(None);
    };
    json::from_str(&text).map(Some).map_err(|error| Error::Damaged { path: path.to_owned(), cause: error.to_string() })
}

/// Saves settings for the next run.
pub(crate) fn save_state<T: Serialize>(path: &Path, settings: &T) -> Result<()> {
    let text = serde_json::to_string_pretty(settings)
        .map_err(|error| Error::Damaged { path: path.to_owned(), cause: error.to_string() })?;
    write_secret(path, &text)
}

/// Creates a folder and its parents with default permissions, so that the server's system user can traverse them.
pub(crate) fn create(path: &Path) -> Result<()> {
    fs::create_dir_all(path).map_err(Error::file("create", path))
}

/// Removes a folder recursively. A missing folder is not an error.
pub(crate) fn remove(path: &Path) -> Result<()> {
    match fs::remove_dir_all(path) {
        Ok(()) => Ok(()),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(Error::file("delete", path)(error)),
    }
}

/// Makes `user` the owner of a folder and restricts it to them.
pub(crate) fn give_to(path: &Path, user: RunAs) -> Result<()> {
    nix::unistd::chown(path, Some(user.uid.into()), Some(user.gid.into()))
        .map_err(|errno| Error::file("change the owner of", path)(errno.into()))?;
    close(path)
}

/// Restricts a folder to its owner (mode 0700).
pub(crate) fn close(path: &Path) -> Result<()> {
    fs::set_permissions(path, fs::Permissions::from_mode(0o700))
        .map_err(Error::file("set the permissions of", path))?;
    match fs::metadata(path).map_err(Error::file("inspect", path))?.mode() & 0o777 {
        0o700 => Ok(()),
        _ => Err(Error::Permissions(path.to_owned())),
    }
}

/// Whether the user can traverse `path` and all its ancestors.
pub(crate) fn enterable_by(path: &Path, user: RunAs) -> Result<bool> {
    let path = path.canonicalize().map_err(Error::file("find", path))?;
    for folder in path.ancestors() {
        let meta = fs::metadata(folder).map_err(Error::file("inspect", folder))?;
        let needed = if meta.uid() == user.uid {
            0o100
        } else if meta.gid() == user.gid {
            0o010
        } else {
            0o001
        };
        if meta.mode() & needed == 0 {
            return Ok(false);
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_is_persisted_and_private() {
        let folder = std::env::temp_dir().join(format!("servers-secret-{}", new_secret()));
        create(&folder).expect("create");
        let path = folder.join("password");
        let first = secret(&path).expect("made");
        assert_eq!(secret(&path).expect("read"), first);
        assert_eq!(first.len(), 64);
        let mode = fs::metadata(&path).expect("metadata").mode();
        assert_eq!(mode & 0o777, 0o600);
        remove(&folder).expect("remove");
    }

    #[test]
    fn a_private_parent_folder_blocks_other_users() {
        let folder = std::env::temp_dir().join(format!("servers-closed-{}", new_secret()));
        let inner = folder.join("inner");
        create(&inner).expect("create");
        let stranger = RunAs { uid: 54_321, gid: 54_321 };
        assert!(enterable_by(&inner, stranger).expect("looked"));
        close(&folder).expect("close");
        assert!(!enterable_by(&inner, stranger).expect("looked"));
        remove(&folder).expect("remove");
    }

    #[test]
    fn a_lock_is_exclusive_until_dropped() {
        let file = std::env::temp_dir().join(format!("servers-lock-{}", new_secret()));
        let held = FolderLock::try_acquire(&file).expect("opened").expect("free");
        assert!(FolderLock::try_acquire(&file).expect("opened").is_none());
        drop(held);
        assert!(FolderLock::try_acquire(&file).expect("opened").is_some());
        fs::remove_file(&file).expect("remove");
    }
}
