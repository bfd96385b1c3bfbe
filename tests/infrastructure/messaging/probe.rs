//! Scriptable test handler that records each effect.

use std::collections::HashMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use database::Transaction;
use domain::EventId;
use events::Envelope;
use messaging::{Handler, HandlerError};
use service_macros::async_methods;
use tokio::sync::Semaphore;

/// What to do with one event, after its effect was written.
#[derive(Debug, Clone, Copy)]
pub enum Behaviour {
    Apply,
    Reject,
    /// Return `Retry` this many times, then apply.
    Retry(usize),
    Panic,
    /// End the process at once.
    Abort,
    /// Run a statement that times out.
    TimeOut,
    /// Wait for a lock that another session holds.
    NeedLock,
    /// Signal the pause, then wait for a permit.
    Pause,
}

/// With a lock timeout set, this fails after a short lock wait. Without one, it hits the statement timeout.
const NEED_LOCK: &str = "SET LOCAL statement_timeout = '200ms';
    SELECT set_config('lock_timeout', '10ms', true) WHERE current_setting('lock_timeout') <> '0';
    SELECT pg_advisory_xact_lock(1)";

pub struct Probe {
    behaviours: HashMap<EventId, Behaviour>,
    otherwise: Behaviour,
    /// Attempts per event.
    attempts: Mutex<HashMap<EventId, usize>>,
    largest: AtomicUsize,
    /// The events whose after-commit callback ran, in that order.
    committed: Arc<Mutex<Vec<EventId>>>,
    /// One permit for each event that began to pause.
    pub paused: Semaphore,
    /// One permit lets one pausing event go on.
    pub resume: Semaphore,
}

impl Probe {
    /// Applies everything.
    pub fn new() -> Arc<Probe> {
        Probe::with(Behaviour::Apply, [])
    }

    pub fn with(otherwise: Behaviour, behaviours: impl IntoIterator<Item = (EventId, Behaviour)>) -> Arc<Probe> {
        Arc::new(Probe {
            behaviours: behaviours.into_iter().collect(),
            otherwise,
            attempts: Mutex::default(),
            largest: AtomicUsize::new(0),
            committed: Arc::default(),
            paused: Semaphore::new(0),
            resume: Semaphore::new(0),
        })
    }

    pub fn attempts(&self, event: EventId) -> usize {
        self.attempts.lock().expect("lock").get(&event).copied().unwrap_or(0)
    }

    /// Events in the largest batch.
    pub fn largest_batch(&self) -> usize {
        self.largest.load(Ordering::Relaxed)
    }

    /// Returns how often the after-commit callback ran for this event.
    pub fn committed(&self, event: EventId) -> usize {
        self.committed.lock().expect("lock").iter().filter(|committed| **committed == event).count()
    }

    fn count(&self, event: EventId) -> usize {
        let mut attempts = self.attempts.lock().expect("lock");
        let count = attempts.entry(event).or_default();
        *count += 1;
        *count
    }
}

#[async_methods]
impl Handler for Probe {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        self.largest.fetch_max(batch.len(), Ordering::Relaxed);
        let (committed, ids) = (Arc::clone(&self.committed), Vec::from_iter(batch.iter().map(|one| one.event_id)));
        tx.after_commit(move || committed.lock().expect("lock").extend(ids));
        for envelope in batch {
            let id = envelope.event_id;
            tx.execute("INSERT INTO effects (event_id) VALUES ($1)", &[&id]).await?;
            let attempt = self.count(id);
            match self.behaviours.get(&id).copied().unwrap_or(self.otherwise) {
                Behaviour::Apply => {}
                Behaviour::Reject => return Err(HandlerError::Reject(format!("{id} is poison"))),
                Behaviour::Retry(times) if attempt <= times => {
                    return Err(HandlerError::Retry(format!("{id} is not ready")));
                }
                Behaviour::Retry(_) => {}
                Behaviour::TimeOut => {
                    tx.batch_execute("SET LOCAL statement_timeout = '10ms'; SELECT pg_sleep(60)").await?
                }
                Behaviour::NeedLock => tx.batch_execute(NEED_LOCK).await?,
                Behaviour::Panic => panic!("simulated bug"),
                Behaviour::Abort => std::process::abort(),
                Behaviour::Pause => {
                    self.paused.add_permits(1);
                    self.resume.acquire().await.expect("open").forget();
                }
            }
        }
        Ok(())
    }
}
