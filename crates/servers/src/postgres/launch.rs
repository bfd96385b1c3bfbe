//! Starting, adopting and stopping the PostgreSQL server.

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use nix::sys::signal::Signal;
use tokio::time::Instant;
use tokio_postgres::{NoTls, error::SqlState};

use crate::{
    Error, Progress, Result, Started,
    folder::{self, FolderLock},
    ports::{free_port, gets_free},
    process::{self, RunAs},
};

use super::{PostgresBinaries, PostgresServer, SavedState, cluster, describe};

const LOCK_LIMIT: Duration = Duration::from_secs(300);
/// Startup timeout; long, because crash recovery of a large database is slow.
const READY_LIMIT: Duration = Duration::from_secs(300);
const STOP_LIMIT: Duration = Duration::from_secs(60);
/// How long to wait for the backends of a killed postmaster to exit by themselves.
const ORPHAN_LIMIT: Duration = Duration::from_secs(5);

/// Makes sessions log errors without DETAIL, which quotes rows (e.g. a customer's email address). Not a server-wide
/// setting, because that would also drop the HINTs that explain a failed start.
const LOG_NO_ROWS: &str = "DO $$ BEGIN
    IF current_setting('log_error_verbosity') <> 'terse' THEN
        ALTER ROLE ALL SET log_error_verbosity = terse;
    END IF;
END $$";

/// Port selection at startup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Port {
    /// The saved port if it is free, otherwise another.
    AnyFree,
    /// Only the saved port, because clients already use it.
    Saved,
}

/// Why a newly started postmaster did not become ready.
enum NotReady {
    /// It exited because the previous postmaster's backends still hold the shared memory.
    SharedMemoryInUse,
    /// It exited because another process took the port first.
    PortTaken,
    Failed(Error),
}

impl PostgresServer {
    pub(super) async fn launch(&self, port: Port, progress: &Progress) -> Result<Started> {
        folder::create(self.folder())?;
        let lock = FolderLock::acquire(&self.lock_file(), LOCK_LIMIT).await?;
        let user = cluster::run_as()?;
        let (mut saved, binaries) = self.cluster(&lock, user, progress).await?;
        if let Some(pid) = live_postmaster(&saved.data) {
            match self.wait_ready(&saved, pid, progress).await {
                Ok(()) => return Ok(Started::Adopted),
                Err(_) if !process::is_running(pid) => progress.step("PostgreSQL was shutting down"),
                Err(error) => return Err(error),
            }
        }
        end_orphans(&saved.data, progress).await?;
        remove_stale_files(&saved.data)?;
        let end = Instant::now() + Duration::from_secs(30);
        loop {
            self.settle_port(&mut saved, port, progress).await?;
            match self.try_start(&saved, &binaries, user, progress).await {
                Ok(()) => return Ok(Started::Fresh),
                Err(NotReady::Failed(error)) => return Err(error),
                Err(NotReady::SharedMemoryInUse | NotReady::PortTaken) if Instant::now() < end => {
                    tokio::time::sleep(Duration::from_millis(200)).await;
                }
                Err(NotReady::SharedMemoryInUse | NotReady::PortTaken) => {
                    return Err(self.failed(&process::log_tail(&self.log(), 5)));
                }
            }
        }
    }

    pub(super) async fn halt(&self, progress: &Progress) -> Result<bool> {
        if !self.folder().exists() {
            return Ok(false);
        }
        let _lock = FolderLock::acquire(&self.lock_file(), LOCK_LIMIT).await?;
        let Some(saved) = self.saved_state()? else {
            return Ok(false);
        };
        if self.original(&saved.data)?.is_some() {
            return Ok(false);
        }
        let Some(pid) = live_postmaster(&saved.data) else {
            end_orphans(&saved.data, progress).await?;
            return Ok(false);
        };
        progress.step("stopping PostgreSQL");
        process::signal(pid, Signal::SIGINT)?;
        if process::wait_until_gone(pid, STOP_LIMIT).await {
            return Ok(true);
        }
        progress.step("PostgreSQL did not stop gracefully: forcing it");
        process::signal(pid, Signal::SIGQUIT)?;
        if process::wait_until_gone(pid, STOP_LIMIT).await {
            return Ok(true);
        }
        Err(Error::TooSlow {
            what: "stopping PostgreSQL".to_owned(),
            seconds: 2 * STOP_LIMIT.as_secs(),
            fix: format!("See {} and kill process {pid} manually", self.log().display()),
        })
    }

    async fn settle_port(&self, saved: &mut SavedState, port: Port, progress: &Progress) -> Result<()> {
        if gets_free(saved.port).await {
            return Ok(());
        }
        if port == Port::Saved {
            return Err(Error::Failed {
                what: "PostgreSQL",
                cause: format!("another program took its port {}", saved.port),
                fix: "Stop that program, or stop everything and start again".to_owned(),
            });
        }
        let other = free_port()?;
        progress.step(format!("port {} is taken by another program: PostgreSQL moves to {other}", saved.port));
        saved.port = other;
        folder::save_state(&self.settings_file(), saved)
    }

    async fn try_start(
        &self,
        saved: &SavedState,
        binaries: &PostgresBinaries,
        user: Option<RunAs>,
        progress: &Progress,
    ) -> Result<(), NotReady> {
        progress.step(format!("starting PostgreSQL {}", binaries.version));
        let log = self.log();
        crate::rotate_log(&log).map_err(NotReady::Failed)?;
        let before = std::fs::metadata(&log).map_or(0, |meta| meta.len());
        let mut command = process::detached(&binaries.program("postgres"), &log, user).map_err(NotReady::Failed)?;
        command.arg("-D").arg(&saved.data).args(self.arguments(saved)).current_dir("/");
        let mut child = command.spawn().map_err(|error| NotReady::Failed(self.failed(&error.to_string())))?;
        let pid = child.id().map_or(0, u32::cast_signed);
        let ready = tokio::select! {
            ready = self.wait_ready(saved, pid, progress) => ready,
            status = child.wait() => Err(self.failed(&match status {
                Ok(status) => status.to_string(),
                Err(error) => error.to_string(),
            })),
        };
        ready.map_err(|error| {
            let text = std::fs::read(&log).unwrap_or_default();
            let from = usize::try_from(before).unwrap_or(0).min(text.len());
            let new_lines = String::from_utf8_lossy(&text[from..]).into_owned();
            if new_lines.contains("shared memory block") {
                NotReady::SharedMemoryInUse
            } else if new_lines.contains("could not bind") {
                NotReady::PortTaken
            } else {
                match error {
                    Error::Failed { .. } => NotReady::Failed(self.failed(&complaints(&new_lines))),
                    other => NotReady::Failed(other),
                }
            }
        })
    }

    /// Passes settings on the command line, which overrides config files, so that they also apply to older clusters.
    fn arguments(&self, saved: &SavedState) -> Vec<String> {
        let socket = socket_folder(saved).map(|folder| folder.to_string_lossy().into_owned()).unwrap_or_default();
        let shared_buffers = format!("{}MB", shared_buffers_megabytes());
        let port = saved.port.to_string();
        let own = [
            ("port", port.as_str()),
            ("listen_addresses", "127.0.0.1"),
            ("unix_socket_directories", &socket),
            ("max_connections", "300"),
            ("shared_buffers", &shared_buffers),
            ("fsync", "on"),
            ("synchronous_commit", "on"),
            ("full_page_writes", "on"),
            ("max_wal_size", "2GB"),
            ("checkpoint_timeout", "15min"),
            // A busy queue leaves thousands of dead rows a second, and a new shop's tables outgrow their statistics.
            ("autovacuum_naptime", "10s"),
            ("jit", "off"),
            ("timezone", "UTC"),
            ("log_timezone", "UTC"),
            ("log_line_prefix", "%m [%p] %q%u@%d "),
        ]
        .map(|(name, value)| format!("{name}={value}"));
        let chosen = self.settings.iter().map(|(name, value)| format!("{name}={value}"));
        own.into_iter().chain(chosen).flat_map(|setting| ["-c".to_owned(), setting]).collect()
    }

    async fn wait_ready(&self, saved: &SavedState, pid: i32, progress: &Progress) -> Result<()> {
        let url = self.url("postgres")?;
        let begin = Instant::now();
        let mut announced = false;
        loop {
            match tokio_postgres::connect(&url, NoTls).await {
                Ok((client, connection)) => {
                    let configured = async move { client.batch_execute(LOG_NO_ROWS).await };
                    let (configured, closed) = tokio::join!(configured, connection);
                    return configured.and(closed).map_err(|e| self.failed(&describe(&e)));
                }
                Err(error) => match error.code() {
                    None | Some(&SqlState::CANNOT_CONNECT_NOW) => {}
                    Some(&SqlState::TOO_MANY_CONNECTIONS) => return Ok(()),
                    Some(_) => return Err(self.failed(&describe(&error))),
                },
            }
            if !process::is_running(pid) {
                return Err(self.failed(&process::log_tail(&self.log(), 5)));
            }
            if begin.elapsed() > READY_LIMIT {
                return Err(Error::TooSlow {
                    what: format!("PostgreSQL on port {}", saved.port),
                    seconds: READY_LIMIT.as_secs(),
                    fix: format!("Look at {}", self.log().display()),
                });
            }
            if begin.elapsed() > Duration::from_secs(3) && !announced {
                announced = true;
                progress.step("waiting for PostgreSQL (recovering from a crash)");
            }
            tokio::time::sleep(process::POLL).await;
        }
    }

    fn failed(&self, cause: &str) -> Error {
        Error::Failed {
            what: "PostgreSQL",
            cause: cause.to_owned(),
            fix: format!("Its log is {}", self.log().display()),
        }
    }
}

/// Returns the folder of the Unix socket: the data folder, or `None` if the path would exceed 107 bytes.
pub(super) fn socket_folder(saved: &SavedState) -> Option<PathBuf> {
    const LONGEST: usize = 107;
    let name = format!(".s.PGSQL.{}", saved.port);
    let path = saved.data.join(name);
    (path.as_os_str().len() <= LONGEST).then(|| saved.data.clone())
}

/// Returns the pid in `postmaster.pid`, if that process is a running postmaster of this data folder.
pub(super) fn live_postmaster(data: &Path) -> Option<i32> {
    let file = std::fs::read_to_string(data.join("postmaster.pid")).ok()?;
    let pid: i32 = file.lines().next()?.trim().parse().ok()?;
    if !process::is_running(pid) {
        return None;
    }
    let command = process::command_line(pid)?;
    let data = data.to_string_lossy();
    (command.contains("postgres") && command.contains(&*data)).then_some(pid)
}

/// Removes a dead postmaster's pid and socket files. They block the next start if the pid now belongs to another
/// process or a zombie.
fn remove_stale_files(data: &Path) -> Result<()> {
    let entries = std::fs::read_dir(data).map_err(Error::file("read", data))?;
    for entry in entries {
        let file = entry.map_err(Error::file("read", data))?.path();
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        if name == "postmaster.pid" || name.starts_with(".s.PGSQL.") {
            std::fs::remove_file(&file).map_err(Error::file("delete", &file))?;
        }
    }
    Ok(())
}

/// Extracts the errors that explain a failed start, with their details and hints.
///
/// Leaves out refused clients, and the hints of mere notices: after an interrupted recovery, one advises restoring a
/// backup, even if the disk is only full.
fn complaints(log: &str) -> String {
    let has = |line: &str, words: &[&str]| words.iter().any(|word| line.contains(word));
    let (mut lines, mut is_cause) = (Vec::new(), false);
    for line in log.lines() {
        if !has(line, &["HINT", "DETAIL"]) {
            is_cause = has(line, &["FATAL", "PANIC", "ERROR"]) && !line.contains("the database system is ");
        }
        if is_cause {
            lines.push(line);
        }
    }
    if lines.is_empty() { log.trim().to_owned() } else { lines.join("; ") }
}

/// Waits for the backends of a killed postmaster to exit, and kills those stuck in long operations.
async fn end_orphans(data: &Path, progress: &Progress) -> Result<()> {
    let mut orphans = process::working_in(data, "postgres");
    if orphans.is_empty() {
        return Ok(());
    }
    progress.step("waiting for leftover PostgreSQL processes to exit");
    for (limit, then) in [(ORPHAN_LIMIT, Signal::SIGTERM), (ORPHAN_LIMIT, Signal::SIGKILL)] {
        let end = Instant::now() + limit;
        while !orphans.is_empty() && Instant::now() < end {
            tokio::time::sleep(process::POLL).await;
            orphans = process::working_in(data, "postgres");
        }
        for pid in &orphans {
            process::signal(*pid, then)?;
        }
    }
    for pid in orphans {
        process::wait_until_gone(pid, ORPHAN_LIMIT).await;
    }
    Ok(())
}

/// Sizes `shared_buffers` at 1/16 of RAM, between 64 MB and 512 MB: enough for a shop, small enough for a laptop.
fn shared_buffers_megabytes() -> u64 {
    let kilobytes = std::fs::read_to_string("/proc/meminfo")
        .ok()
        .and_then(|text| {
            let line = text.lines().find(|line| line.starts_with("MemTotal:"))?;
            line.split_whitespace().nth(1)?.parse::<u64>().ok()
        })
        .unwrap_or(4 << 20);
    (kilobytes / 1024 / 16).clamp(64, 512)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_start_names_only_its_cause() {
        let log = [
            "[1] LOG:  database system was interrupted while in recovery",
            "[1] HINT:  This probably means that some data is corrupted",
            "[2] prost@prost FATAL:  the database system is not yet accepting connections",
            "[2] prost@prost DETAIL:  Consistent recovery state has not been yet reached.",
            "[1] FATAL:  could not write to file: No space left on device",
            "[1] HINT:  Check free disk space.",
            "[0] LOG:  database system is shut down",
        ];
        assert_eq!(complaints(&log.join("\n")), log[4..6].join("; "));
        assert_eq!(complaints(log[6]), log[6]);
    }
}
