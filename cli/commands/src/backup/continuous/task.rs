//! Slow work on a thread of its own, so that it never delays the WAL.

use std::thread::{Builder, JoinHandle};
use std::time::{Duration, Instant};

use tokio_util::sync::{CancellationToken, DropGuard};

use crate::backup::STACK_BYTES;
use crate::error::{Error, Result};

/// Repeatable work, with a delay of 15 seconds to 16 minutes after a failure. Dropping it cancels the work.
pub struct Task<T> {
    running: Option<(JoinHandle<Option<Result<T>>>, DropGuard)>,
    /// The last failure, until an attempt succeeds.
    pub failure: Option<Error>,
    failures: u32,
    retry_at: Instant,
}

impl<T> Default for Task<T> {
    fn default() -> Task<T> {
        Task { running: None, failure: None, failures: 0, retry_at: Instant::now() }
    }
}

impl<T: Send + 'static> Task<T> {
    /// Whether another attempt may start.
    pub fn is_ready(&self) -> bool {
        self.running.is_none() && self.retry_at <= Instant::now()
    }

    /// Whether an attempt has ended, and waits for [`Task::take`].
    pub fn has_ended(&self) -> bool {
        self.running.as_ref().is_some_and(|(thread, _)| thread.is_finished())
    }

    /// Starts an attempt.
    pub fn start(&mut self, work: impl AsyncFnOnce() -> Result<T> + Send + 'static) -> Result<()> {
        let (runtime, stop) = (tokio::runtime::Handle::current(), CancellationToken::new());
        let guard = stop.clone().drop_guard();
        let thread = Builder::new().name("backup".to_owned()).stack_size(STACK_BYTES);
        let thread = thread.spawn(move || runtime.block_on(stop.run_until_cancelled(Box::pin(work()))));
        self.running = Some((thread.map_err(Error::system("starting a backup thread"))?, guard));
        Ok(())
    }

    /// Returns the result of an attempt that has just succeeded.
    pub fn take(&mut self) -> Option<T> {
        let (thread, _) = self.running.take_if(|(thread, _)| thread.is_finished())?;
        let crashed = || Err(Error::failed("a backup thread crashed", "Please report this bug"));
        match thread.join().ok().flatten().unwrap_or_else(crashed) {
            Ok(value) => {
                *self = Task::default();
                Some(value)
            }
            Err(error) => {
                tracing::error!(%error, "a step of continuous backup failed");
                self.retry_at = Instant::now() + Duration::from_secs(15 << self.failures.min(6));
                (self.failure, self.failures) = (Some(error), self.failures + 1);
                None
            }
        }
    }
}
