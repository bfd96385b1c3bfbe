//! In-memory handover of committed events to the outbox relay of the same process.
//!
//! A relay normally claims outbox rows before publishing them, which adds a statement and a commit per batch to the
//! latency. Events recorded by its own process skip that step: the row is inserted pre-leased to the relay for
//! [`LEASE`], and the event is sent over a channel after the commit. If the handover fails (a crash, a lost commit
//! response, a full channel), the lease expires and any relay claims the row as usual.

use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use uuid::Uuid;

use crate::outbox::Recorded;

/// Duration of the lease on a pre-leased row. Short, because after a crash the event is not sent until it expires.
pub const LEASE: Duration = Duration::from_secs(5);
/// Events that waited longer than this are skipped until their lease expires, because another relay could claim them
/// while they are being sent.
const MAX_AGE: Duration = Duration::from_secs(2);
/// Channel capacity in events, about 5 MB.
const CAPACITY: usize = 4_000;

/// Creates the channel to this process's outbox relay, with a new lease id.
pub(crate) fn channel() -> (Handover, HandoverReceiver) {
    let lease = Uuid::new_v4();
    let (sender, receiver) = mpsc::channel(CAPACITY);
    (Handover { lease, sender }, HandoverReceiver { lease, receiver })
}

struct Queued {
    event: Recorded,
    recorded_at: Instant,
}

/// Sending end of the channel to the relay.
#[derive(Clone)]
pub(crate) struct Handover {
    lease: Uuid,
    sender: mpsc::Sender<Queued>,
}

impl Handover {
    /// Returns whether the relay is still receiving.
    pub fn is_open(&self) -> bool {
        !self.sender.is_closed()
    }

    /// Returns the lease id that new rows are pre-leased to.
    pub fn lease(&self) -> Uuid {
        self.lease
    }

    /// Returns a callback that hands over `events`; call it after the commit. Events that do not fit in the channel
    /// wait for their lease to expire.
    pub fn delivery(&self, events: Vec<Recorded>) -> impl FnOnce() + Send + use<> {
        let (sender, recorded_at) = (self.sender.clone(), Instant::now());
        move || {
            for event in events {
                if sender.try_send(Queued { event, recorded_at }).is_err() {
                    return;
                }
            }
        }
    }
}

/// Receiving end of the channel on which a relay gets the pre-leased events that its process commits.
pub struct HandoverReceiver {
    lease: Uuid,
    receiver: mpsc::Receiver<Queued>,
}

impl HandoverReceiver {
    /// Returns the lease id that the events' outbox rows are pre-leased to.
    pub fn lease(&self) -> Uuid {
        self.lease
    }

    /// Closes the channel. Events recorded from now on are due immediately; those already in the channel can still be
    /// received.
    pub fn close(&mut self) {
        self.receiver.close();
    }

    /// Waits for events and returns up to `max`, leaving out those old enough for another relay to claim. Cancel-safe.
    pub async fn next(&mut self, max: usize) -> Vec<Recorded> {
        let mut batch = Vec::new();
        if self.receiver.recv_many(&mut batch, max).await == 0 {
            // Another relay has replaced this one.
            std::future::pending::<()>().await;
        }
        batch.into_iter().filter(|queued| queued.recorded_at.elapsed() < MAX_AGE).map(|queued| queued.event).collect()
    }
}
