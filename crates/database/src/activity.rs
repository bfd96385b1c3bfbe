//! The time of a process's last write, by which its polls slow down in an idle shop.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::time::sleep;

use crate::connection::lock;

/// A poll pauses for the idle time divided by this, so timed work is late by at most a fifth of its delay.
const IDLE_DIVISOR: u32 = 5;
/// A poll pauses for at most this many intervals, and at most for [`LONGEST_PAUSE`].
const MAX_INTERVALS: u32 = 20;
const LONGEST_PAUSE: Duration = Duration::from_secs(60);

tokio::task_local! {
    static IS_POLL: ();
}

/// The time of the last transaction that a request or a message caused. Clones share it.
#[derive(Clone)]
pub struct Activity(Arc<Mutex<Instant>>);

impl Default for Activity {
    fn default() -> Activity {
        Activity(Arc::new(Mutex::new(Instant::now())))
    }
}

impl Activity {
    /// Returns all polls to their normal intervals.
    pub fn note(&self) {
        *lock(&self.0) = Instant::now();
    }

    /// Runs `poll`, whose transactions do not count as activity.
    pub async fn ignoring<T>(poll: impl Future<Output = T>) -> T {
        IS_POLL.scope((), poll).await
    }

    pub(crate) fn is_ignored() -> bool {
        IS_POLL.try_with(|()| ()).is_ok()
    }

    /// Returns the pause that a poll with this normal interval should make now.
    pub fn stretch(&self, interval: Duration) -> Duration {
        stretched(interval, lock(&self.0).elapsed())
    }

    /// Sleeps for `interval`, and longer while the process is idle. New activity ends it within one interval.
    pub async fn pause(&self, interval: Duration) {
        let started = Instant::now();
        sleep(interval).await;
        while started.elapsed() + interval <= self.stretch(interval) {
            sleep(interval).await;
        }
    }
}

fn stretched(interval: Duration, idle: Duration) -> Duration {
    (idle / IDLE_DIVISOR).min(interval * MAX_INTERVALS).min(LONGEST_PAUSE).max(interval)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_with_the_idle_time_up_to_a_limit() {
        let pause_s =
            |interval_s, idle_s| stretched(Duration::from_secs(interval_s), Duration::from_secs(idle_s)).as_secs();
        assert_eq!([0, 5, 20, 3_600].map(|idle_s| pause_s(1, idle_s)), [1, 1, 4, 20]);
        assert_eq!([15, 90].map(|interval_s| pause_s(interval_s, 3_600)), [60, 90]);
    }
}
