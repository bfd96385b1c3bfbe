//! The runner of periodic jobs. See ADR 72 in `docs/adr`.
//!
//! Every replica runs every job. Work that must not run twice takes a lease or a lock in its own table.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use database::{Activity, BoxFuture, Database, OldRows};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::Error;

/// The interval of hourly jobs.
pub const HOUR: Duration = Duration::from_secs(60 * 60);
/// Shortest time between two warnings of one job.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);
/// A job is a problem once this many runs in a row have failed, over at least [`PROBLEM_AFTER`].
const PROBLEM_FAILURES: u32 = 3;
const PROBLEM_AFTER: Duration = Duration::from_secs(5 * 60);

/// The periodic jobs of one service. Clones share the list of failing jobs.
#[derive(Clone)]
pub struct Jobs {
    service: &'static str,
    shutdown: CancellationToken,
    failing: Arc<Mutex<BTreeSet<&'static str>>>,
    activity: Option<Activity>,
}

impl Jobs {
    /// Creates a runner whose jobs end at `shutdown`.
    pub fn new(service: &'static str, shutdown: CancellationToken) -> Jobs {
        Jobs { service, shutdown, failing: Arc::default(), activity: None }
    }

    /// Lets [`Job::slower_when_idle`] follow this activity. Without one, every job keeps its interval.
    #[must_use]
    pub fn following(self, activity: Option<Activity>) -> Jobs {
        Jobs { activity, ..self }
    }

    /// Returns the activity that the jobs follow.
    pub fn activity(&self) -> Option<Activity> {
        self.activity.clone()
    }

    /// Returns the token that ends the jobs.
    pub fn shutdown(&self) -> &CancellationToken {
        &self.shutdown
    }

    /// Declares a job, whose `name` must be unique in its service. By default it starts at once and pauses for
    /// `interval` after each run, and a shutdown waits for a run in progress.
    pub fn every<'a>(&self, interval: Duration, name: &'static str) -> Job<'a> {
        Job {
            jobs: self.clone(),
            name,
            interval,
            retry_delay: interval,
            pause: Duration::ZERO,
            wake: None,
            activity: None,
            at_shutdown: AtShutdown::Finish,
            failures: 0,
            failing_since: None,
            warned_at: None,
        }
    }

    /// Runs a cleanup of old rows at once and then daily.
    pub async fn scan_daily(&self, name: &'static str, old: &OldRows, database: &Database) {
        let scan = || async {
            let rows = old.scan::<Error>(database).await?;
            if rows > 0 {
                tracing::info!(rows, job = name, "cleaned up old rows");
            }
            Ok::<_, Error>(())
        };
        self.every(24 * HOUR, name).run(scan).await;
    }

    /// Names the jobs that keep failing, if any do. It omits their errors, because alerts leave the shop.
    pub fn problem(&self) -> Option<String> {
        let names = Vec::from_iter(self.failing().iter().copied());
        (!names.is_empty()).then(|| format!("Failing jobs ({}): {}", self.service, names.join(", ")))
    }

    fn failing(&self) -> MutexGuard<'_, BTreeSet<&'static str>> {
        self.failing.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// When a job runs again after a success.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Next {
    /// After its interval. Returning `()` means the same.
    Interval,
    /// At once, because there is more work.
    Now,
    /// After this pause.
    After(Duration),
}

impl From<()> for Next {
    fn from((): ()) -> Next {
        Next::Interval
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AtShutdown {
    Finish,
    Interrupt,
    RunAgain,
}

/// One periodic job. Call [`Job::run`] or, to keep state between runs, [`Job::attempt`] while [`Job::is_due`].
#[must_use]
pub struct Job<'a> {
    jobs: Jobs,
    name: &'static str,
    interval: Duration,
    retry_delay: Duration,
    /// The pause before the next run.
    pause: Duration,
    wake: Option<&'a Notify>,
    activity: Option<Activity>,
    at_shutdown: AtShutdown,
    failures: u32,
    failing_since: Option<Instant>,
    warned_at: Option<Instant>,
}

impl<'a> Job<'a> {
    /// Pauses before the first run too.
    pub fn delayed(self) -> Self {
        Job { pause: self.interval, ..self }
    }

    /// Sets the pause after a failure.
    pub fn retry_after(self, retry_delay: Duration) -> Self {
        Job { retry_delay, ..self }
    }

    /// Ends a pause when `wake` is notified.
    pub fn woken_by(self, wake: &'a Notify) -> Self {
        Job { wake: Some(wake), ..self }
    }

    /// Pauses longer while the process is idle ([`Activity::pause`]). For a job whose work follows from requests and
    /// messages, and not for one that keeps a cache current. Its own transactions count as activity.
    pub fn slower_when_idle(self) -> Self {
        Job { activity: self.jobs.activity(), ..self }
    }

    /// Drops a run in progress at shutdown.
    pub fn interruptible(self) -> Self {
        Job { at_shutdown: AtShutdown::Interrupt, ..self }
    }

    /// Runs once more at shutdown.
    pub fn with_final_run(self) -> Self {
        Job { at_shutdown: AtShutdown::RunAgain, ..self }
    }

    /// Repeats `work` until shutdown.
    pub fn run<F, T: Into<Next>, E: Into<Error>>(self, mut work: impl FnMut() -> F + Send + 'a) -> BoxFuture<'a, ()>
    where
        F: Future<Output = Result<T, E>> + Send + 'a,
    {
        self.run_boxed(Box::new(move || boxed(work())))
    }

    fn run_boxed(mut self, mut work: Box<dyn FnMut() -> Run<'a> + Send + 'a>) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            while self.is_due().await {
                self.attempt_boxed(work()).await;
            }
        })
    }

    /// Waits for the next run. Returns `false` at shutdown.
    pub async fn is_due(&mut self) -> bool {
        let (pause, wake) = (std::mem::replace(&mut self.pause, self.interval), self.wake);
        let activity = self.activity.as_ref().filter(|_| self.failures == 0);
        let sleep = async {
            match activity {
                Some(activity) => activity.pause(pause).await,
                None => tokio::time::sleep(pause).await,
            }
        };
        let wait = async {
            match wake {
                _ if pause.is_zero() => tokio::task::yield_now().await,
                Some(wake) => tokio::select! {
                    biased;
                    () = wake.notified() => {}
                    () = sleep => {}
                },
                None => sleep.await,
            }
        };
        self.jobs.shutdown.run_until_cancelled(wait).await;
        !self.jobs.shutdown.is_cancelled()
            || std::mem::replace(&mut self.at_shutdown, AtShutdown::Finish) == AtShutdown::RunAgain
    }

    /// Runs `work` once, and records its result.
    pub fn attempt<'b>(
        &'b mut self,
        work: impl Future<Output = Result<impl Into<Next>, impl Into<Error>>> + Send + 'b,
    ) -> BoxFuture<'b, ()> {
        self.attempt_boxed(boxed(work))
    }

    fn attempt_boxed<'b>(&'b mut self, work: Run<'b>) -> BoxFuture<'b, ()> {
        Box::pin(async move {
            // A job that slows down must keep its pace while it has work. The others' routine cleanups are no activity.
            let work: Run<'b> = if self.activity.is_some() { work } else { Box::pin(Activity::ignoring(work)) };
            let result = match self.at_shutdown {
                AtShutdown::Interrupt => self.jobs.shutdown.run_until_cancelled(work).await,
                AtShutdown::Finish | AtShutdown::RunAgain => Some(work.await),
            };
            if let Some(result) = result {
                self.record(result, Instant::now());
            }
        })
    }

    /// Returns the number of failed runs since the last success.
    pub fn failures(&self) -> u32 {
        self.failures
    }

    fn record(&mut self, result: Result<Next, Error>, now: Instant) {
        let (service, job) = (self.jobs.service, self.name);
        let last_success = metrics::gauge!("job_last_success_timestamp_seconds", "service" => service, "name" => job);
        self.pause = match result {
            Ok(Next::Interval) => self.interval,
            Ok(Next::Now) => Duration::ZERO,
            Ok(Next::After(pause)) => pause,
            Err(error) => return self.record_failure(&error, now),
        };
        last_success.set(chrono::Utc::now().timestamp() as f64);
        if self.failing_since.take().is_some_and(|since| self.warned_at >= Some(since)) {
            tracing::info!(service, job, failures = self.failures, "a job works again");
        }
        self.failures = 0;
        self.jobs.failing().remove(job);
    }

    fn record_failure(&mut self, error: &Error, now: Instant) {
        let (service, job) = (self.jobs.service, self.name);
        self.pause = self.retry_delay;
        self.failures = self.failures.saturating_add(1);
        if self.warned_at.is_none_or(|at| now - at >= WARNING_INTERVAL) {
            tracing::warn!(service, job, failures = self.failures, ?error, "a job failed; retrying");
            self.warned_at = Some(now);
        }
        let since = *self.failing_since.get_or_insert(now);
        if self.failures >= PROBLEM_FAILURES && now - since >= PROBLEM_AFTER {
            self.jobs.failing().insert(job);
        }
    }
}

type Run<'a> = BoxFuture<'a, Result<Next, Error>>;

/// Erases the type of a run, so that the runner is compiled once.
fn boxed<'a>(work: impl Future<Output = Result<impl Into<Next>, impl Into<Error>>> + Send + 'a) -> Run<'a> {
    Box::pin(async move { work.await.map(Into::into).map_err(Into::into) })
}

#[cfg(test)]
mod tests;
