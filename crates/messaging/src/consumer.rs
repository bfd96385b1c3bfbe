//! Consumer runtime: runs a service's event handler with batching, idempotency, retries and dead-lettering.

use std::sync::Arc;
use std::time::{Duration, Instant};

use database::BoxFuture;
use database::{Database, Transaction};
use events::topology::{EVENTS, Queue, versions_of};
use events::{DecodeError, Envelope};
use service_macros::async_methods;
use tokio_util::sync::CancellationToken;

use crate::delivery::Delivery;
use crate::session::Session;
use crate::transport::{Receiver, Transport, TransportError};

/// Maximum number of messages per transaction. Batches only form under load.
pub(crate) const BATCH: u16 = 200;

/// The shortest time between two batches of only deferred messages ([`Queue::defers`]).
pub(crate) const DEFERRAL: Duration = Duration::from_millis(250);

/// Bounds of the backoff between a failed session and the next.
const SHORTEST_PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(2);

/// Error from a handler. The whole batch is rolled back.
#[derive(Debug, thiserror::Error)]
pub enum HandlerError {
    /// A transient failure. The message is retried after 1 s, 10 s and 60 s, then dead-lettered.
    #[error("{0}")]
    Retry(String),
    /// A permanent failure. The message is dead-lettered immediately.
    #[error("{0}")]
    Reject(String),
    /// A database error. While the database is unavailable, the message waits indefinitely without using up attempts.
    #[error(transparent)]
    Database(#[from] database::Error),
}

impl From<DecodeError> for HandlerError {
    fn from(error: DecodeError) -> Self {
        HandlerError::Reject(error.to_string())
    }
}

/// Applies events to a service's state.
#[async_methods]
pub trait Handler: Send + Sync + 'static {
    /// Applies a batch in the open transaction: state changes and the events they cause. The batch contains no
    /// duplicates, and its idempotency records are written in the same transaction.
    ///
    /// A handler must have no external side effects, such as calls, charges or emails. Defer follow-up work with
    /// [`Transaction::after_commit`]. It may end with [`outbox::record_with`](database::outbox::record_with), which may
    /// commit, so nothing fallible may follow that call.
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError>;

    /// Returns how long to pause after a batch of `_handled` messages that was not full. Zero by default. A handler
    /// whose effects are not urgent can pause to let messages accumulate, because a few large batches cost less than
    /// many small ones.
    fn rest(&self, _handled: usize) -> Duration {
        Duration::ZERO
    }
}

/// Consumer of one queue, with the handler that applies its events.
pub struct Consumer {
    /// The queue to consume.
    pub queue: &'static Queue,
    /// The database for effects and idempotency records.
    pub database: Database,
    /// The handler that applies the events.
    pub handler: Arc<dyn Handler>,
}

/// Parses an envelope and checks that this release knows its type and version on the queue's exchange.
pub(crate) fn read(queue: &Queue, delivery: &Delivery) -> Result<Envelope, DecodeError> {
    let envelope = Envelope::parse(&delivery.body)?;
    let known = EVENTS
        .iter()
        .find(|kind| kind.event_type == envelope.event_type && kind.exchange == queue.exchange)
        .ok_or_else(|| DecodeError::UnknownType(envelope.event_type.clone()))?;
    if versions_of(known.event_type).all(|version| version != envelope.version) {
        return Err(DecodeError::UnknownVersion {
            event_type: envelope.event_type.clone(),
            version: envelope.version.clone(),
        });
    }
    Ok(envelope)
}

impl Consumer {
    /// Consumes until `shutdown`, then finishes the work in progress. Recovers from any transport or database failure.
    pub fn run(self, transport: Transport, shutdown: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut delay = SHORTEST_PAUSE;
            let mut held = None;
            while !shutdown.is_cancelled() {
                let started = Instant::now();
                let Err(error) = self.session(&transport, &mut held, &shutdown).await else { return };
                tracing::warn!(queue = self.queue.name(), %error, "the consumer was interrupted; restarting it");
                if started.elapsed() > LONGEST_PAUSE {
                    delay = SHORTEST_PAUSE;
                }
                shutdown.run_until_cancelled(tokio::time::sleep(delay)).await;
                delay = (delay * 2).min(LONGEST_PAUSE);
            }
        })
    }

    /// Runs one session, from subscribing until shutdown or the first failure. `held` is the receiver of an interrupted
    /// session, which may still have leases to release.
    async fn session(
        &self,
        transport: &Transport,
        held: &mut Option<Receiver>,
        shutdown: &CancellationToken,
    ) -> Result<(), TransportError> {
        if let Some(receiver) = held {
            receiver.release().await?;
        }
        let receiver = held.insert(transport.subscribe(self.queue, BATCH, &self.database).await?);
        Session::new(self, receiver, shutdown).run().await?;
        receiver.release().await
    }
}
