//! Temporary files of backups. Unlike those of the `tempfile` crate, they never fill the disk, and the next one removes
//! those of a killed process.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Seek, SeekFrom, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use sha2::{Digest, Sha256};

use super::archive::sha256;
use crate::data_folder::DataFolder;

const PREFIX: &str = ".prost-";
const SUFFIX: &str = ".partial";
/// Space that stays free, because the database may be on the same disk.
const RESERVE_BYTES: u128 = 256 * 1024 * 1024;
const CHECK_EVERY_BYTES: usize = 4 * 1024 * 1024;

/// Returns the folder for temporary files: the data folder if there is one, because `/tmp` is often in memory.
pub fn scratch_folder(folder: Option<&DataFolder>) -> PathBuf {
    folder.filter(|folder| folder.exists()).map_or_else(std::env::temp_dir, |folder| folder.path().to_owned())
}

/// A locked temporary file that only its owner can read. It is deleted on drop.
pub struct Partial {
    file: File,
    path: PathBuf,
    bytes_until_check: usize,
    /// Checksum of the written bytes, or `None` after a seek.
    digest: Option<Sha256>,
}

impl Partial {
    /// Creates a file in `folder`, and removes abandoned ones there.
    pub fn create(folder: &Path) -> io::Result<Partial> {
        remove_abandoned(folder);
        let path = folder.join(format!("{PREFIX}{}{SUFFIX}", uuid::Uuid::new_v4().simple()));
        let file = OpenOptions::new().read(true).write(true).create_new(true).mode(0o600).open(&path)?;
        // On a file system without locks, no file counts as abandoned.
        drop(file.lock());
        Ok(Partial { file, path, bytes_until_check: 0, digest: Some(Sha256::new()) })
    }

    /// Returns the temporary path.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns another handle, which keeps the contents readable after the drop.
    pub fn handle(&self) -> io::Result<File> {
        self.file.try_clone()
    }

    /// Flushes the file to disk and returns its SHA-256. A file that was written in sequence must read back as written.
    pub fn verify(&mut self) -> io::Result<String> {
        self.file.sync_all()?;
        self.file.rewind()?;
        let stored = sha256(&mut self.file)?;
        if self.digest.take().is_some_and(|written| hex::encode(written.finalize()) != stored) {
            return Err(io::Error::other("the file differs from what was written"));
        }
        Ok(stored)
    }

    /// Gives the file its final name, in the same folder.
    pub fn rename(self, name: &str) -> io::Result<()> {
        fs::rename(&self.path, self.path.with_file_name(name))?;
        // Makes the name durable. Not every file system can sync a folder.
        drop(self.path.parent().map(|folder| File::open(folder).and_then(|folder| folder.sync_all())));
        Ok(())
    }
}

/// Returns the bytes that backups may still use on a file's disk.
pub fn spare_bytes(file: &File) -> u64 {
    let spare = nix::sys::statvfs::fstatvfs(file).ok().filter(|disk| disk.blocks() > 0).map(|disk| {
        let bytes = |blocks| u128::from(blocks) * u128::from(disk.fragment_size());
        bytes(disk.blocks_available()).saturating_sub(RESERVE_BYTES.min(bytes(disk.blocks()) / 20))
    });
    spare.and_then(|spare| spare.try_into().ok()).unwrap_or(u64::MAX)
}

/// Fails if the disk of `file`, which is in `folder`, is nearly full.
pub fn ensure_room(file: &File, folder: &Path) -> io::Result<()> {
    match spare_bytes(file) {
        0 => Err(io::Error::new(ErrorKind::StorageFull, format!("the disk of {} is nearly full", folder.display()))),
        _ => Ok(()),
    }
}

impl Write for Partial {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.bytes_until_check == 0 {
            ensure_room(&self.file, self.path.parent().unwrap_or(&self.path))?;
            self.bytes_until_check = CHECK_EVERY_BYTES;
        }
        let written = self.file.write(bytes)?;
        self.bytes_until_check = self.bytes_until_check.saturating_sub(written);
        if let Some(digest) = &mut self.digest {
            digest.update(&bytes[..written]);
        }
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

impl Seek for Partial {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.digest = None;
        self.file.seek(position)
    }
}

impl Drop for Partial {
    fn drop(&mut self) {
        drop(fs::remove_file(&self.path));
    }
}

/// Deletes the temporary files that nobody has locked. Skips those it cannot delete, which belong to other users.
fn remove_abandoned(folder: &Path) {
    // A file that is new and empty may not be locked yet.
    let was_locked = |file: fs::Metadata| {
        let age = file.modified().ok().and_then(|at| at.elapsed().ok()).unwrap_or_default();
        file.is_file() && (file.len() > 0 || age.as_secs() > 60)
    };
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(SUFFIX))
            && entry.metadata().is_ok_and(was_locked)
            && File::open(entry.path()).is_ok_and(|file| file.try_lock_shared().is_ok())
        {
            drop(fs::remove_file(entry.path()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_file_removes_abandoned_ones_but_none_in_use() {
        let folder = std::env::temp_dir();
        let mut in_use = Partial::create(&folder).unwrap();
        in_use.write_all(b"rows").unwrap();
        let abandoned = folder.join(format!("{PREFIX}{}{SUFFIX}", uuid::Uuid::new_v4()));
        fs::write(&abandoned, "rows").unwrap();
        Partial::create(&folder).unwrap();
        assert!(in_use.path().exists() && !abandoned.exists());
    }

    #[test]
    fn a_file_that_changed_on_disk_fails_verification() {
        let mut file = Partial::create(&std::env::temp_dir()).unwrap();
        file.write_all(b"rows").unwrap();
        fs::write(file.path(), "ro").unwrap();
        assert!(file.verify().is_err());
    }
}
