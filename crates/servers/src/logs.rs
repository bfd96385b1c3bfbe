//! Log rotation. A log is copied and then truncated, because its writers keep it open and cannot reopen it.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::{Error, Result};

const LIMIT_BYTES: u64 = 16 << 20;
const INTERVAL: Duration = Duration::from_secs(10);

/// Moves the lines of a log over 16 MiB to `NAME.log.old`, which it replaces.
///
/// Writers must have opened the log for appending. A line written between the copy's end and the truncation is lost.
pub fn rotate_log(log: &Path) -> Result<()> {
    if fs::symlink_metadata(log).is_ok_and(|meta| meta.len() > LIMIT_BYTES) {
        copy_and_truncate(log).map_err(Error::file("rotate", log))?;
    }
    Ok(())
}

fn copy_and_truncate(log: &Path) -> io::Result<()> {
    // The folder can belong to the server's user, whose links must not be followed.
    let mut options = File::options();
    options.read(true).write(true).mode(0o600).custom_flags(nix::libc::O_NOFOLLOW);
    let mut current = options.open(log)?;
    let mut old = options.create(true).truncate(true).open(log.with_extension("log.old"))?;
    match io::copy(&mut current, &mut old) {
        // On a full disk, the database needs the space more than the old lines do.
        Err(error) if error.kind() == io::ErrorKind::StorageFull => tracing::warn!("disk full: discarding log lines"),
        copied => drop(copied?),
    }
    current.set_len(0)
}

/// Rotates the logs as they grow, until cancelled. Missing ones are skipped.
pub fn rotate_logs(logs: Vec<PathBuf>, stop: CancellationToken) -> JoinHandle<()> {
    tokio::spawn(async move {
        while stop.run_until_cancelled(tokio::time::sleep(INTERVAL)).await.is_some() {
            for log in logs.clone() {
                if let Ok(Err(error)) = tokio::task::spawn_blocking(move || rotate_log(&log)).await {
                    tracing::warn!(%error, "log rotation failed");
                }
            }
        }
    })
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    #[test]
    fn an_open_log_rotates_above_the_limit_and_keeps_one_older_file() -> io::Result<()> {
        let log = std::env::temp_dir().join(format!("prost-rotation-{}.log", std::process::id()));
        let old = log.with_extension("log.old");
        let mut writer = File::options().create(true).append(true).open(&log)?;
        for last_line in ["the first file", "the second"] {
            writer.set_len(LIMIT_BYTES)?;
            rotate_log(&log).expect("rotation");
            assert_eq!(fs::metadata(&log)?.len(), LIMIT_BYTES);

            writer.write_all(last_line.as_bytes())?;
            rotate_log(&log).expect("rotation");
            writer.write_all(b"later")?;
            assert_eq!(fs::read(&log)?, b"later");
            assert!(fs::read(&old)?.ends_with(last_line.as_bytes()));
        }
        fs::remove_file(log).and(fs::remove_file(old))
    }
}
