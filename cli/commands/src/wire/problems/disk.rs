//! The check for free disk space.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use admin_api::problems::{Kind, Source};
use service::{ConfigError, Error};

use crate::wire::settings::ProblemsConfig;

/// Age at which a temporary file no longer belongs to a running backup.
const ABANDONED: Duration = Duration::from_secs(3600);

struct Disk {
    path: PathBuf,
    min_mb: u64,
    is_low: AtomicBool,
}

/// Returns the check, if a path is configured. Errors: the path cannot be read.
pub fn source(config: &ProblemsConfig) -> Result<Option<Source>, ConfigError> {
    let Some(path) = config.disk_path.clone() else { return Ok(None) };
    if let Err(error) = free_mb(&path) {
        let expected = format!("a folder on the database's disk ({})", error.desc());
        return Err(ConfigError::invalid("PROBLEMS_DISK_PATH", path.display().to_string(), expected));
    }
    let disk = Arc::new(Disk { path, min_mb: config.disk_min_mb, is_low: AtomicBool::new(false) });
    Ok(Some(Source::new(Kind::DiskLow, disk, |disk| async move {
        tokio::task::spawn_blocking(move || disk.check()).await.map_err(Error::internal)
    })))
}

impl Disk {
    fn check(&self) -> Option<String> {
        let path = self.path.display();
        let staged_mb = staged_mb(&self.path);
        match free_mb(&self.path) {
            Ok(free_mb) => self.is_low_at(free_mb + staged_mb).then(|| format!("{free_mb} MB free at {path}")),
            Err(error) => Some(format!("Cannot read the free space at {path}: {}", error.desc())),
        }
    }

    /// The problem ends only a fifth above the limit, because free space rises and falls with the write-ahead log.
    fn is_low_at(&self, free_mb: u64) -> bool {
        let margin_mb = if self.is_low.load(Ordering::Relaxed) { self.min_mb / 5 } else { 0 };
        let is_low = free_mb < self.min_mb.saturating_add(margin_mb);
        self.is_low.store(is_low, Ordering::Relaxed);
        is_low
    }
}

/// Returns the size of a running backup's temporary files. They count as free, or each backup could cause an alert.
fn staged_mb(folder: &Path) -> u64 {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let staged = entries.filter(|entry| entry.path().extension().is_some_and(|extension| extension == "partial"));
    let files = staged.filter_map(|entry| entry.metadata().ok());
    let recent = files.filter(|file| file.modified().is_ok_and(|at| at.elapsed().unwrap_or_default() < ABANDONED));
    recent.map(|file| file.len() >> 20).sum()
}

#[allow(clippy::useless_conversion)] // the fields' types differ between systems
fn free_mb(path: &Path) -> nix::Result<u64> {
    let stat = nix::sys::statvfs::statvfs(path)?;
    Ok(u64::from(stat.blocks_available()).saturating_mul(u64::from(stat.fragment_size())) >> 20)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn free_space_around_the_limit_is_one_problem() {
        let disk = Disk { path: PathBuf::new(), min_mb: 100, is_low: AtomicBool::new(false) };
        assert_eq!([100, 99, 119, 120, 100].map(|free_mb| disk.is_low_at(free_mb)), [false, true, true, false, false]);
    }
}
