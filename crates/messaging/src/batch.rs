//! Applies a batch of leased messages in one transaction.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use database::{Transaction, idempotency};
use domain::EventId;
use events::Envelope;
use events::topology::Queue;
use traces::TraceParent;

use crate::consumer::{Handler, HandlerError};
use crate::delivery::Delivery;
use crate::spans::Applying;
use crate::transport::Receiver;

/// A message whose envelope has been parsed.
pub(crate) struct Readable {
    pub delivery: Delivery,
    pub envelope: Envelope,
}

/// Messages that are applied together. A delivery and its envelope have the same index.
#[derive(Clone, Default)]
pub(crate) struct Batch {
    pub deliveries: Vec<Delivery>,
    pub envelopes: Vec<Envelope>,
}

impl Batch {
    pub fn push(&mut self, message: Readable) {
        self.deliveries.push(message.delivery);
        self.envelopes.push(message.envelope);
    }

    /// Pairs each envelope of `some` with its message's trace. `some` must be a subset of the batch, in the same order.
    pub fn with_traces<'a>(
        &'a self,
        some: &'a [Envelope],
    ) -> impl Iterator<Item = (&'a Envelope, Option<TraceParent>)> {
        let mut some = some.iter().peekable();
        self.deliveries.iter().zip(&self.envelopes).filter_map(move |(delivery, envelope)| {
            let wanted = some.next_if(|wanted| wanted.event_id == envelope.event_id)?;
            Some((wanted, delivery.traceparent))
        })
    }

    pub fn into_messages(self) -> impl Iterator<Item = Readable> {
        self.deliveries.into_iter().zip(self.envelopes).map(|(delivery, envelope)| Readable { delivery, envelope })
    }
}

impl From<Readable> for Batch {
    fn from(message: Readable) -> Batch {
        Batch { deliveries: vec![message.delivery], envelopes: vec![message.envelope] }
    }
}

/// Inputs of one batch transaction. They are owned, because the transaction runs detached.
pub(crate) struct Work {
    pub queue: &'static Queue,
    /// The receiver can settle the messages in this transaction.
    pub settles_inside: bool,
    pub receiver: Receiver,
    pub handler: Arc<dyn Handler>,
    pub batch: Arc<Batch>,
    /// Lock timeout. `None` keeps the default of batch transactions.
    pub lock_limit: Option<Duration>,
}

/// Result of one batch transaction.
pub(crate) struct Done {
    /// Number of events that were not duplicates.
    pub fresh: usize,
    /// The spans of those events.
    pub applying: Applying,
}

/// Sets the lock timeout for the rest of this transaction, if `limit` is given.
pub(crate) async fn limit_waiting(tx: &Transaction, limit: Option<Duration>) -> Result<(), database::Error> {
    let Some(limit) = limit else { return Ok(()) };
    tx.batch_execute(&format!("SET LOCAL lock_timeout = {}", limit.as_millis())).await
}

impl Work {
    pub async fn run(self, tx: &Transaction) -> Result<Done, HandlerError> {
        let all = &self.batch.envelopes;
        let claims: Vec<(EventId, &str)> =
            all.iter().map(|envelope| (envelope.event_id, envelope.event_type.as_str())).collect();
        let mut fresh_ids: HashSet<EventId> = idempotency::claim_opening(tx, self.queue.service, &claims).await?;
        limit_waiting(tx, self.lock_limit).await?;
        // `remove`, because one batch may contain the same event twice.
        let fresh: Option<Vec<Envelope>> = (fresh_ids.len() < all.len())
            .then(|| all.iter().filter(|envelope| fresh_ids.remove(&envelope.event_id)).cloned().collect());
        let applied = fresh.as_deref().unwrap_or(all);
        let mut applying = Applying::new(self.queue, self.receiver.system(), all.len());
        for (envelope, trace) in self.batch.with_traces(applied) {
            applying.add(tx, envelope, trace);
        }
        if !applied.is_empty() {
            self.handler.handle(tx, applied).await.inspect_err(|error| applying.failed(error))?;
        }
        if self.settles_inside {
            self.receiver.settle_in(tx, &self.batch.deliveries).await?;
        }
        Ok(Done { fresh: applied.len(), applying })
    }
}
