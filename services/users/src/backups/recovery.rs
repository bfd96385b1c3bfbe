//! The state of continuous backup. It is kept in memory, because a row would make an idle shop write WAL.

use chrono::{DateTime, TimeDelta, Utc};
use tokio::sync::watch;

/// The delay from which continuous backup counts as interrupted: the most that a shop may lose.
const MAX_LAG: TimeDelta = TimeDelta::seconds(60);

/// The period that continuous backup can restore.
#[derive(Debug, Clone, Default)]
pub struct RecoveryStatus {
    /// The earliest moment.
    pub from: Option<DateTime<Utc>>,
    /// The latest moment; `None` until the first base backup is stored.
    pub until: Option<DateTime<Utc>>,
    /// Why the last attempt failed, if it did.
    pub failure: Option<String>,
}

impl RecoveryStatus {
    /// Returns why continuous backup is interrupted, if it is.
    pub fn problem(&self, now: DateTime<Utc>) -> Option<String> {
        let stalled = self.until.filter(|until| now - *until > MAX_LAG);
        let lag =
            stalled.map(|until| format!("changes since {} are not backed up", until.format("%Y-%m-%d %H:%M UTC")));
        self.failure.clone().or(lag)
    }
}

/// The state of continuous backup in this process. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct Recovery(watch::Sender<Option<RecoveryStatus>>);

impl Recovery {
    /// Replaces the state. `None` means that continuous backup is off.
    pub fn set(&self, status: Option<RecoveryStatus>) {
        self.0.send_replace(status);
    }

    /// Returns the state, unless continuous backup is off.
    pub fn get(&self) -> Option<RecoveryStatus> {
        self.0.borrow().clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_or_a_silent_stall_is_a_problem() {
        let now = Utc::now();
        let current = RecoveryStatus { until: Some(now), ..RecoveryStatus::default() };
        assert_eq!(RecoveryStatus::default().problem(now), None);
        assert_eq!(current.problem(now + TimeDelta::seconds(60)), None);
        assert!(current.problem(now + TimeDelta::seconds(61)).unwrap().contains("not backed up"));
        assert_eq!(RecoveryStatus { failure: Some("full".to_owned()), ..current }.problem(now).unwrap(), "full");
    }
}
