//! A temporary data folder. The next one removes that of a killed restore.

use std::fs;
use std::path::Path;

use servers::{FolderLock, Progress};

use crate::data_folder::DataFolder;
use crate::error::{Error, Result};

const PREFIX: &str = ".prost-recovery-";

/// A locked temporary data folder.
pub struct Scratch {
    /// The folder.
    pub folder: DataFolder,
    _lock: Option<FolderLock>,
}

impl Scratch {
    /// Creates a folder in `parent`.
    pub async fn create(parent: &Path) -> Result<Scratch> {
        let own_user = nix::unistd::geteuid().as_raw();
        for entry in fs::read_dir(parent).into_iter().flatten().flatten() {
            let folder = DataFolder::new(&entry.path())?;
            // A folder gets its cluster only once it is locked.
            if entry.file_name().to_string_lossy().starts_with(PREFIX)
                && entry.metadata().is_ok_and(|it| std::os::unix::fs::MetadataExt::uid(&it) == own_user)
                && folder.postgres().data_folder().is_some()
                && let Ok(lock @ Some(_)) = folder.shop_lock()
            {
                Scratch { folder, _lock: lock }.remove().await?;
            }
        }
        let folder = DataFolder::new(&parent.join(format!("{PREFIX}{}", &servers::new_secret()[..12])))?;
        folder.create()?;
        Ok(Scratch { _lock: folder.shop_lock()?, folder })
    }

    /// Stops its server, and deletes it.
    pub async fn remove(self) -> Result<()> {
        self.folder.postgres().destroy(&Progress::silent()).await?;
        let path = self.folder.path();
        fs::remove_dir_all(path).map_err(Error::system(format!("deleting {}", path.display())))
    }
}
