//! Message transport: a common interface over PostgreSQL queues and RabbitMQ.

use std::time::Duration;

use database::outbox::Recorded;
use database::{Database, Transaction};
use events::Envelope;
use events::topology::{Exchange, Queue};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use crate::delivery::{Delivery, Dequeued, PublishError, Received};
use crate::postgres::{PostgresReceiver, PostgresTap, PostgresTransport, Wakes};
use crate::rabbit::{Brokers, RabbitConfig, RabbitReceiver, RabbitTap, RabbitTransport};

/// The transport is unreachable or rejected an operation.
#[derive(Debug, thiserror::Error)]
pub enum TransportError {
    /// An error from the Postgres transport's database.
    #[error(transparent)]
    Database(#[from] database::Error),
    /// An error from RabbitMQ.
    #[error("rabbitmq: {0}")]
    Rabbit(String),
    /// A message could not be published.
    #[error("{0}")]
    Publish(String),
}

/// A service's message transport, either PostgreSQL or RabbitMQ. Cheap to clone.
///
/// Services record events in their outbox, and only the relay publishes them. Poison messages are the one exception.
#[derive(Clone)]
pub struct Transport {
    pub(crate) inner: Inner,
}

#[derive(Clone)]
pub(crate) enum Inner {
    Postgres(PostgresTransport),
    Rabbit(RabbitTransport),
}

/// Message counts of a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueueDepth {
    /// Name of the queue.
    pub queue: String,
    /// The service that reads it.
    pub service: String,
    /// Messages that are ready or being handled.
    pub ready: i64,
    /// Messages waiting for a retry.
    pub delayed: i64,
    /// Messages in its dead-letter queue.
    pub dead: i64,
}

/// Message counts of one of a service's queues, as far as the transport reports them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueueBacklog {
    /// Name of the queue.
    pub queue: String,
    /// Messages waiting for a consumer.
    pub ready: i64,
    /// Messages delivered but not yet settled. `None` on RabbitMQ, which does not report them.
    pub in_flight: Option<i64>,
    /// Messages waiting for a retry. `None` on RabbitMQ, where all services share the retry queues.
    pub delayed: Option<i64>,
    /// Messages in its dead-letter queue.
    pub dead: i64,
}

/// Values of OpenTelemetry's `messaging.system` attribute.
const POSTGRES: &str = "postgresql";
const RABBIT: &str = "rabbitmq";

impl Transport {
    /// Creates a Postgres transport. `database` must connect, with the service's role, to the database that has the
    /// `messaging` schema.
    pub fn postgres(database: Database, wakes: Wakes) -> Transport {
        Transport { inner: Inner::Postgres(PostgresTransport::new(database, wakes)) }
    }

    /// Creates a RabbitMQ transport with its own connections. Use [`Brokers`] to share connections between the services
    /// of a process.
    pub fn rabbit(config: RabbitConfig) -> Transport {
        Brokers::default().transport(config)
    }

    pub(crate) fn over(rabbit: RabbitTransport) -> Transport {
        Transport { inner: Inner::Rabbit(rabbit) }
    }

    /// Makes browsing and counting dead letters exact across processes, with a lock in the service's `database`. Only
    /// RabbitMQ needs it.
    #[must_use]
    pub fn locking_in(self, database: &Database) -> Transport {
        match self.inner {
            Inner::Rabbit(rabbit) => Transport::over(rabbit.locking_in(database.clone())),
            inner @ Inner::Postgres(_) => Transport { inner },
        }
    }

    /// Checks that the transport is reachable, for readiness probes.
    pub async fn check(&self) -> Result<(), TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.check().await,
            Inner::Rabbit(rabbit) => rabbit.check().await,
        }
    }

    /// Checks that messages can be both published and received. A service is ready without this, because its outbox
    /// buffers events while the broker is blocked, but no new events are delivered in that time.
    pub async fn check_flow(&self) -> Result<(), TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.check().await,
            Inner::Rabbit(rabbit) => rabbit.check_flow().await,
        }
    }

    /// Ensures that all queues exist. Does nothing on the Postgres transport, whose queues are created during migration
    /// by [`declare_queues`](crate::declare_queues).
    pub async fn declare(&self) -> Result<(), TransportError> {
        match &self.inner {
            Inner::Postgres(_) => Ok(()),
            Inner::Rabbit(rabbit) => rabbit.declare().await,
        }
    }

    /// Enables direct enqueue and transactional dequeue if the queues are in `database`. Call it before starting any
    /// consumer.
    pub fn enable_direct_enqueue(&self, database: &Database) {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.enable_direct_enqueue(database),
            Inner::Rabbit(_) => {}
        }
    }

    /// Publishes a batch and returns one result per message, in order. `Ok` means that the broker has stored it
    /// durably.
    pub(crate) async fn publish(&self, batch: &[Recorded]) -> Vec<Result<(), PublishError>> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.publish(batch).await,
            Inner::Rabbit(rabbit) => rabbit.publish(batch).await,
        }
    }

    /// Returns the transport's name in traces.
    pub(crate) fn system(&self) -> &'static str {
        match &self.inner {
            Inner::Postgres(_) => POSTGRES,
            Inner::Rabbit(_) => RABBIT,
        }
    }

    /// Starts to receive from a durable queue; at most `prefetch` messages are unsettled at a time.
    /// Effects are written to `database`.
    pub(crate) async fn subscribe(
        &self,
        queue: &Queue,
        prefetch: u16,
        database: &Database,
    ) -> Result<Receiver, TransportError> {
        Ok(match &self.inner {
            Inner::Postgres(postgres) => Receiver::Postgres(Box::new(postgres.subscribe(queue, database))),
            Inner::Rabbit(rabbit) => Receiver::Rabbit(rabbit.subscribe(queue, prefetch).await?),
        })
    }

    /// Opens a temporary queue for this process that receives every event published to these exchanges from now on.
    pub async fn tap(&self, exchanges: &[Exchange]) -> Tap {
        Tap {
            inner: match &self.inner {
                Inner::Postgres(postgres) => TapInner::Postgres(postgres.tap(exchanges)),
                Inner::Rabbit(rabbit) => TapInner::Rabbit(rabbit.tap(exchanges)),
            },
        }
    }

    /// Counts the messages in each of a service's queues. Costs one SQL statement, or two broker calls per queue.
    pub async fn backlogs(&self, service: &str) -> Result<Vec<QueueBacklog>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.backlogs(service).await,
            Inner::Rabbit(rabbit) => rabbit.backlogs(service).await,
        }
    }

    /// Counts the messages in the queues of all services.
    pub async fn depths(&self) -> Result<Vec<QueueDepth>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.depths().await,
            Inner::Rabbit(rabbit) => rabbit.depths().await,
        }
    }
}

/// An item from a [`Tap`].
#[derive(Debug)]
pub enum Tapped {
    /// An event that was published.
    Event(Box<Envelope>),
    /// Events may have been missed. A listener that mirrors state must reload it.
    Gap,
}

/// A live, lossy feed of published events. [`Tapped::Gap`] signals that some may be missing.
pub struct Tap {
    inner: TapInner,
}

enum TapInner {
    Postgres(PostgresTap),
    Rabbit(RabbitTap),
}

impl Tap {
    /// Waits for the next item. The first is always a `Gap`, because earlier events are not delivered.
    pub async fn next(&mut self) -> Tapped {
        match &mut self.inner {
            TapInner::Postgres(tap) => tap.next().await,
            TapInner::Rabbit(tap) => tap.next().await,
        }
    }
}

/// The receiving end of one durable queue.
#[derive(Clone)]
pub(crate) enum Receiver {
    Postgres(Box<PostgresReceiver>),
    Rabbit(RabbitReceiver),
}

impl Receiver {
    /// Returns the transport's name in traces.
    pub fn system(&self) -> &'static str {
        match self {
            Receiver::Postgres(_) => POSTGRES,
            Receiver::Rabbit(_) => RABBIT,
        }
    }

    /// Waits for at least one message and returns up to `max`. Returns an empty batch at shutdown.
    pub async fn receive(&self, max: usize, shutdown: &CancellationToken) -> Result<Received, TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.receive(max, shutdown).await,
            // Safe to cancel: it only awaits before it has received its first message.
            Receiver::Rabbit(receiver) => {
                let received = shutdown.run_until_cancelled(receiver.receive(max)).await;
                Ok(Received::Leased(received.unwrap_or_else(|| Ok(Vec::new()))?))
            }
        }
    }

    /// Returns up to `max` messages if any arrive within `limit`. Always empty on the Postgres transport, where a
    /// cancelled receive would leave messages leased.
    pub async fn receive_within(&self, limit: Duration, max: usize) -> Result<Vec<Delivery>, TransportError> {
        match self {
            Receiver::Postgres(_) => Ok(Vec::new()),
            Receiver::Rabbit(receiver) => {
                timeout(limit, receiver.receive(max)).await.unwrap_or_else(|_| Ok(Vec::new()))
            }
        }
    }

    /// Opens the transaction, dequeues the available messages and inserts the idempotency records of `service`. Call it
    /// after [`Received::Hint`].
    pub async fn take(&self, tx: &Transaction, service: &str, max: usize) -> Result<Vec<Dequeued>, database::Error> {
        match self {
            Receiver::Postgres(receiver) => receiver.take(tx, service, max).await,
            Receiver::Rabbit(_) => Ok(Vec::new()),
        }
    }

    /// Reports the outcome of a transactional dequeue: how many of `max` messages were committed, or `None` after a
    /// rollback.
    pub fn took(&self, taken: Option<usize>, max: usize) {
        match (self, taken) {
            (Receiver::Postgres(receiver), Some(count)) => receiver.took(count, max),
            (Receiver::Postgres(receiver), None) => receiver.took_nothing(),
            (Receiver::Rabbit(_), _) => {}
        }
    }

    /// Returns whether [`Receiver::settle_in`] can acknowledge inside a transaction of `database`. If not, call
    /// [`Receiver::settle`] after the commit.
    pub fn settles_inside(&self, database: &Database) -> bool {
        match self {
            Receiver::Postgres(receiver) => receiver.settles_inside(database),
            Receiver::Rabbit(_) => false,
        }
    }

    /// Acknowledges inside the consumer's transaction, where the receiver [`settles_inside`](Receiver::settles_inside).
    pub async fn settle_in(&self, tx: &Transaction, deliveries: &[Delivery]) -> Result<(), database::Error> {
        match self {
            Receiver::Postgres(receiver) => receiver.settle_in(tx, deliveries).await,
            Receiver::Rabbit(_) => Ok(()),
        }
    }

    /// Acknowledges handled messages.
    pub async fn settle(&self, deliveries: &[Delivery]) -> Result<(), TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.settle(deliveries).await,
            Receiver::Rabbit(receiver) => receiver.settle(deliveries).await,
        }
    }

    /// Releases the messages that were received but not settled. RabbitMQ does that itself when the channel closes, so
    /// there this only flushes the batched acknowledgements.
    pub async fn release(&self) -> Result<(), TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.release().await,
            Receiver::Rabbit(receiver) => {
                receiver.release().await;
                Ok(())
            }
        }
    }

    /// Returns whether received messages can still be settled. If not, they will all be redelivered.
    pub fn is_open(&self) -> bool {
        match self {
            Receiver::Postgres(_) => true,
            Receiver::Rabbit(receiver) => receiver.is_open(),
        }
    }

    /// Schedules a retry after `delay` and increments the message's attempt count.
    pub async fn retry(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.retry(delivery, delay).await,
            Receiver::Rabbit(receiver) => receiver.retry(delivery, delay).await,
        }
    }

    /// Schedules a retry after `delay` without counting a failed attempt.
    pub async fn postpone(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.postpone(delivery, delay).await,
            Receiver::Rabbit(receiver) => receiver.postpone(delivery, delay).await,
        }
    }

    /// Moves a message to the dead-letter queue.
    pub async fn park(&self, delivery: &Delivery, reason: &str) -> Result<(), TransportError> {
        match self {
            Receiver::Postgres(receiver) => receiver.park(delivery, reason).await,
            Receiver::Rabbit(receiver) => receiver.park(delivery, reason).await,
        }
    }
}
