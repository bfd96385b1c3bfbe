//! The concurrency limit and circuit breaker of one app and capability.
//!
//! Only timeouts open the breaker. Quick failures delay nobody, and one shopper's input that an app cannot handle must
//! not turn it off for all.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::{Semaphore, SemaphorePermit};

use crate::capability::Capability;
use crate::sender::CallError;

const MAX_CONCURRENT: usize = 32;
const TIMEOUTS_TO_OPEN: u32 = 5;
const PAUSE: Duration = Duration::from_secs(5);

pub struct Gate {
    capability: Capability,
    permits: Semaphore,
    breaker: Mutex<Breaker>,
}

#[derive(Default)]
struct Breaker {
    timeouts: u32,
    open_until: Option<Instant>,
}

impl Gate {
    pub fn new(capability: Capability) -> Gate {
        Gate { capability, permits: Semaphore::new(MAX_CONCURRENT), breaker: Mutex::default() }
    }

    /// Admits a call, which lasts as long as its permit.
    pub async fn enter(&self, now: Instant) -> Result<SemaphorePermit<'_>, CallError> {
        let timeout = self.capability.timeout();
        if let Some(until) = &mut self.breaker().open_until {
            if now < *until {
                return Err(CallError::Paused);
            }
            // This call is the trial. If it is cancelled, another follows.
            *until = now + timeout;
        }
        let permit = match self.capability {
            // Waiting would take the payment worker's slots from other providers.
            Capability::Payment => self.permits.try_acquire().ok(),
            _ => tokio::time::timeout(timeout / 2, self.permits.acquire()).await.ok().and_then(Result::ok),
        };
        permit.ok_or(CallError::Busy)
    }

    /// Records the end of an admitted call.
    pub fn record(&self, error: Option<&CallError>, now: Instant) {
        let mut breaker = self.breaker();
        let timeouts = if matches!(error, Some(CallError::TimedOut(_))) { breaker.timeouts + 1 } else { 0 };
        *breaker = Breaker { timeouts, open_until: (timeouts >= TIMEOUTS_TO_OPEN).then(|| now + PAUSE) };
    }

    fn breaker(&self) -> MutexGuard<'_, Breaker> {
        self.breaker.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_timeouts_pause_calls_until_a_single_trial_succeeds() {
        let (gate, now) = (Gate::new(Capability::Tax), Instant::now());
        for error in [CallError::Status(500), CallError::TimedOut(PAUSE)] {
            for _ in 0..TIMEOUTS_TO_OPEN {
                assert_eq!(gate.enter(now).await.err(), None);
                gate.record(Some(&error), now);
            }
        }
        assert_eq!(gate.enter(now).await.err(), Some(CallError::Paused));
        assert_eq!(gate.enter(now + PAUSE).await.err(), None);
        assert_eq!(gate.enter(now + PAUSE).await.err(), Some(CallError::Paused));
        gate.record(None, now + PAUSE);
        assert_eq!(gate.enter(now + PAUSE).await.err(), None);
    }

    #[tokio::test]
    async fn calls_beyond_the_limit_are_refused_until_one_ends() {
        let (gate, now) = (Gate::new(Capability::Payment), Instant::now());
        let mut permits = Vec::new();
        for _ in 0..MAX_CONCURRENT {
            permits.push(gate.enter(now).await.unwrap());
        }
        assert_eq!(gate.enter(now).await.err(), Some(CallError::Busy));
        drop(permits.pop());
        assert_eq!(gate.enter(now).await.err(), None);
    }
}
