//! The [`Server`] trait, and the watchdog that restarts a dead server.

use std::{sync::Arc, time::Duration};

use async_trait::async_trait;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::{Progress, Result};

/// Outcome of a successful start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Started {
    /// The folder's server was already running.
    Adopted,
    /// A new process was started.
    Fresh,
}

/// A private server in a folder of its own.
#[async_trait]
pub trait Server: Send + Sync {
    /// Display name of the server.
    fn name(&self) -> &'static str;

    /// Whether the folder's server process is running. Cheap: reads only a file and the process table.
    fn is_alive(&self) -> bool;

    /// Installs the binaries if they are missing. [`Server::start`] does so too, but is not cancel-safe; this is, and
    /// starts no further installation once dropped.
    ///
    /// # Errors
    /// [`crate::Error::NotInstalled`].
    async fn prepare(&self, progress: &Progress) -> Result<()>;

    /// Installs the binaries if they are missing, adopts or starts the server, and waits until it accepts connections.
    /// Picks a new port if another program has taken the saved one.
    ///
    /// # Errors
    /// [`crate::Error`], naming cause and fix.
    async fn start(&self, progress: &Progress) -> Result<Started>;

    /// As [`Server::start`], but keeps the port, because clients already know it.
    ///
    /// # Errors
    /// [`crate::Error`], naming cause and fix.
    async fn revive(&self, progress: &Progress) -> Result<Started>;

    /// Stops the server gracefully and waits for its processes to exit. Returns `false` if it was not running.
    ///
    /// # Errors
    /// [`crate::Error`], naming cause and fix.
    async fn stop(&self, progress: &Progress) -> Result<bool>;
}

/// Spawns a watchdog that restarts a dead server until `shutdown`: at once, then with exponential backoff up to 10 s.
pub fn watch(server: Arc<dyn Server>, progress: Progress, shutdown: CancellationToken) -> JoinHandle<()> {
    const LOOK_EVERY: Duration = Duration::from_millis(250);
    const SHORTEST_PAUSE: Duration = Duration::from_millis(250);
    const LONGEST_PAUSE: Duration = Duration::from_secs(10);
    tokio::spawn(async move {
        let mut pause = SHORTEST_PAUSE;
        let mut wait = LOOK_EVERY;
        while shutdown.run_until_cancelled(tokio::time::sleep(wait)).await.is_some() {
            wait = LOOK_EVERY;
            if server.is_alive() {
                pause = SHORTEST_PAUSE;
                continue;
            }
            let name = server.name();
            progress.step(format!("{name} died: restarting it"));
            let Some(outcome) = shutdown.run_until_cancelled(server.revive(&progress)).await else {
                break;
            };
            match outcome {
                Ok(_) => progress.step(format!("{name} is running again")),
                Err(error) => {
                    progress.step(format!("cannot restart {name}: {error}"));
                    wait = pause;
                    pause = (pause * 2).min(LONGEST_PAUSE);
                }
            }
        }
    })
}
