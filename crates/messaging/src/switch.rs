//! Switching a shop's transport without stranding messages.
//!
//! A service on RabbitMQ still reaches PostgreSQL, so its [`Forwarder`] moves what waits there. A service on PostgreSQL
//! cannot reach the broker, so it must not start while [`is_broker_used`]; [`drain_broker`] ends that state. Every move
//! writes before it deletes, and consumers skip the duplicates that a crash leaves.

use database::Database;
use events::topology::{QUEUES, Queue};
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::consumer::BATCH;
use crate::dead_letters::DeadLetterFilter;
use crate::postgres::{PostgresTransport, Wakes};
use crate::rabbit::RabbitTransport;
use crate::transport::{Inner, Transport, TransportError};

database::statements! {
    /// False in a database without queues, and before `migrate up`.
    IS_MIGRATED = "SELECT EXISTS (SELECT FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace
                                  WHERE n.nspname = 'messaging' AND p.proname = 'is_broker_used')";
    IS_USED = "SELECT messaging.is_broker_used()";
    RECORD_USE: WriteSql = "SELECT messaging.record_broker_use()";
}

async fn is_migrated(queues: &Database) -> Result<bool, database::Error> {
    Ok(queues.read().await?.query_one(IS_MIGRATED, &[]).await?.get(0))
}

/// Returns whether the shop has run on RabbitMQ since the broker was last drained.
pub async fn is_broker_used(queues: &Database) -> Result<bool, database::Error> {
    Ok(is_migrated(queues).await? && queues.read().await?.query_one(IS_USED, &[]).await?.get::<_, bool>(0))
}

/// Records that the broker holds no messages of this shop.
pub async fn forget_broker(owner: &Client) -> Result<(), database::Error> {
    Ok(owner.batch_execute("DELETE FROM messaging.broker_use").await?)
}

/// Moves all messages, retries and dead letters from RabbitMQ into PostgreSQL's queues, and returns their number.
///
/// Errors: a service is still consuming from the broker, or `broker` is not RabbitMQ.
pub async fn drain_broker(broker: &Transport, owner: &Client) -> Result<usize, TransportError> {
    let Inner::Rabbit(rabbit) = &broker.inner else {
        return Err(TransportError::Rabbit("no broker is configured".to_owned()));
    };
    let moved = rabbit.drain_into(owner).await?;
    forget_broker(owner).await?;
    Ok(moved)
}

/// Moves a service's messages, retries and dead letters from PostgreSQL's queues to the same queues on RabbitMQ.
pub struct Forwarder {
    service: &'static str,
    from: PostgresTransport,
    to: RabbitTransport,
    queues: Database,
}

impl Forwarder {
    /// Records that the shop uses RabbitMQ. Returns `None` if `broker` is not RabbitMQ or `queues` has no queues.
    pub async fn open(
        service: &'static str,
        queues: Database,
        broker: &Transport,
    ) -> Result<Option<Forwarder>, database::Error> {
        let Inner::Rabbit(rabbit) = &broker.inner else { return Ok(None) };
        if !is_migrated(&queues).await? {
            return Ok(None);
        }
        queues.write_autocommit().await?.execute(RECORD_USE, &[]).await?;
        let from = PostgresTransport::new(queues.clone(), Wakes::new());
        Ok(Some(Forwarder { service, from, to: rabbit.clone(), queues }))
    }

    /// Forwards the messages and retries that are due, and returns their number. It stops early at `shutdown`.
    pub async fn forward(&self, shutdown: &CancellationToken) -> Result<usize, TransportError> {
        let mut moved = 0;
        for backlog in self.from.backlogs(self.service).await? {
            let Some(queue) = QUEUES.iter().find(|queue| queue.name() == backlog.queue) else { continue };
            if backlog.ready + backlog.in_flight.unwrap_or(0) + backlog.delayed.unwrap_or(0) > 0 {
                moved += self.forward_messages(queue, shutdown).await?;
            }
            if backlog.dead > 0 {
                moved += self.forward_dead_letters(queue, shutdown).await?;
            }
        }
        Ok(moved)
    }

    async fn forward_messages(&self, queue: &Queue, shutdown: &CancellationToken) -> Result<usize, TransportError> {
        self.from.sweep().await?;
        let receiver = self.from.subscribe(queue, &self.queues);
        let mut moved = 0;
        while !shutdown.is_cancelled() {
            let batch = receiver.lease(BATCH.into()).await?;
            if batch.is_empty() {
                break;
            }
            if let Err(error) = self.to.import_messages(queue, &batch).await {
                receiver.release().await?;
                return Err(error);
            }
            receiver.settle(&batch).await?;
            moved += batch.len();
        }
        Ok(moved)
    }

    async fn forward_dead_letters(&self, queue: &Queue, shutdown: &CancellationToken) -> Result<usize, TransportError> {
        // Without the lock, two replicas would each copy the same dead letters.
        let _lock = self.to.lock_dead_letters().await?;
        let mut moved = 0;
        while !shutdown.is_cancelled() {
            let letters = self.from.dead_letters(queue, &DeadLetterFilter::default(), BATCH.into()).await?;
            if letters.is_empty() {
                break;
            }
            self.to.import_dead_letters(queue, &letters).await?;
            let ids: Vec<Uuid> = letters.iter().map(|letter| letter.id).collect();
            moved += self.from.discard_dead_letters(queue, &ids).await?.len();
        }
        Ok(moved)
    }
}
