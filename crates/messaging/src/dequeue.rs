//! Transactional dequeue: removes messages, writes their idempotency records and applies their effects in one
//! transaction. The queue must be in the same database as the service's tables.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use database::Transaction;
use events::topology::Queue;

use crate::batch::limit_waiting;
use crate::consumer::{Handler, HandlerError, read};
use crate::delivery::Dequeued;
use crate::spans::Applying;
use crate::transport::Receiver;

/// Inputs of one transactional dequeue. They are owned, because the transaction runs detached.
pub(crate) struct Dequeue {
    pub queue: &'static Queue,
    pub receiver: Receiver,
    pub handler: Arc<dyn Handler>,
    /// Maximum number of messages.
    pub max: usize,
    /// Lock timeout. `None` keeps the default of batch transactions.
    pub lock_limit: Option<Duration>,
}

/// Result of a transactional dequeue.
pub(crate) struct DequeueResult {
    /// Number of messages, including duplicates.
    pub count: usize,
    /// Number of events that were not duplicates.
    pub fresh: usize,
    /// Their spans.
    pub applying: Applying,
}

impl Dequeue {
    /// Dequeues and applies a batch. If any message cannot be parsed or applied, this fails and all stay in the queue.
    pub async fn run(self, tx: &Transaction) -> Result<DequeueResult, HandlerError> {
        let taken = self.receiver.take(tx, self.queue.service, self.max).await?;
        limit_waiting(tx, self.lock_limit).await?;
        let count = taken.len();
        let (mut fresh, mut seen) = (Vec::with_capacity(count), HashSet::new());
        let mut applying = Applying::new(self.queue, self.receiver.system(), count);
        for Dequeued { delivery, event_id, is_fresh } in taken {
            let envelope = read(self.queue, &delivery)?;
            if envelope.event_id != event_id {
                return Err(HandlerError::Reject(format!(
                    "the message for event {event_id} has a different event id in its envelope"
                )));
            }
            // One batch may contain the same event twice.
            if is_fresh && seen.insert(event_id) {
                applying.add(tx, &envelope, delivery.traceparent);
                fresh.push(envelope);
            }
        }
        if !fresh.is_empty() {
            self.handler.handle(tx, &fresh).await?;
        }
        Ok(DequeueResult { count, fresh: fresh.len(), applying })
    }
}
