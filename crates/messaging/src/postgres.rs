//! Postgres transport, the default: durable queues in PostgreSQL, with no separate broker.
//!
//! The queue logic is in the SQL functions of schema `messaging`; see the migrations. Wake-ups are only hints:
//! consumers also poll once a second, and less often in an idle process.

mod dead_letters;
mod receiver;
mod tap;
mod wakes;

use std::time::Duration;

use database::migrate::{MigrateError, Migrations};
use database::outbox::Recorded;
use database::{Command, Database};
use events::topology::{EVENTS, Exchange, QUEUES, Queue};
use include_dir::{Dir, include_dir};

pub(crate) use receiver::PostgresReceiver;
pub(crate) use tap::PostgresTap;
pub use wakes::Wakes;

use crate::delivery::PublishError;
use crate::transport::{QueueBacklog, QueueDepth, TransportError};

static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Polling interval of an idle consumer, in case a wake-up is lost. Due retries are checked at the same interval.
const SWEEP: Duration = Duration::from_secs(1);

/// Name of the wake-up that says that a relay has published to `queue`. Such messages can only be received under a lease.
fn lease_signal(queue: &str) -> String {
    format!("lease:{queue}")
}

/// The migrations of schema `messaging`.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::bare("messaging", "messaging", &MIGRATIONS)
}

/// Declares every durable queue and binding of the topology, in one transaction. `migrate up` calls this as the
/// database's owner.
pub async fn declare_queues(owner: &tokio_postgres::Client) -> Result<(), tokio_postgres::Error> {
    owner.batch_execute("BEGIN").await?;
    let declared = declare_each_queue(owner).await;
    owner.batch_execute(if declared.is_ok() { "COMMIT" } else { "ROLLBACK" }).await?;
    declared
}

async fn declare_each_queue(owner: &tokio_postgres::Client) -> Result<(), tokio_postgres::Error> {
    for queue in QUEUES {
        let keys: Vec<&str> =
            EVENTS.iter().filter(|event| queue.receives(event)).map(|event| event.routing_key).collect();
        owner
            .execute(
                "WITH declared AS (
                     INSERT INTO messaging.queues (name, service, dead_letter_exchange, dead_letter_queue)
                     VALUES ($1, $2, $3, $4) ON CONFLICT (name) DO UPDATE SET service = excluded.service RETURNING id),
                 unbound AS (
                     DELETE FROM messaging.bindings USING declared
                     WHERE queue_id = declared.id AND NOT routing_key = ANY ($6))
                 INSERT INTO messaging.bindings (exchange, routing_key, queue_id)
                 SELECT $5, routing_key, declared.id FROM declared, unnest($6::text[]) AS routing_key
                 ON CONFLICT DO NOTHING",
                &[
                    &queue.name(),
                    &queue.service,
                    &queue.dead_letter_exchange(),
                    &queue.dead_letter_queue(),
                    &queue.exchange.name(),
                    &keys,
                ],
            )
            .await?;
    }
    Ok(())
}

#[derive(Clone)]
pub(crate) struct PostgresTransport {
    database: Database,
    wakes: Wakes,
}

impl PostgresTransport {
    pub fn new(database: Database, wakes: Wakes) -> PostgresTransport {
        PostgresTransport { database, wakes }
    }

    /// Puts due retries back into their queues, once a second, however busy the queues are.
    pub async fn sweep(&self) -> Result<(), TransportError> {
        if !self.wakes.is_sweep_due(SWEEP) {
            return Ok(());
        }
        let db = self.database.write_autocommit_as_is().await?;
        let due: Vec<String> = db.query_one(SWEEP_RETRIES, &[]).await?.get("queues");
        self.wake(&due);
        Ok(())
    }

    pub async fn check(&self) -> Result<(), TransportError> {
        self.database.read_now().await?.query_one("SELECT 1", &[]).await?;
        Ok(())
    }

    fn wake(&self, queues: &[String]) {
        for queue in queues {
            self.wakes.wake(queue);
        }
    }

    fn origin(&self) -> &str {
        self.wakes.origin()
    }

    pub async fn publish(&self, batch: &[Recorded]) -> Vec<Result<(), PublishError>> {
        match self.publish_all(batch).await {
            Ok(()) => batch.iter().map(|_| Ok(())).collect(),
            Err(PublishError::Refused(_)) if batch.len() > 1 => {
                let mut results = Vec::with_capacity(batch.len());
                for message in batch {
                    results.push(self.publish_all(std::slice::from_ref(message)).await);
                }
                results
            }
            Err(error) => batch.iter().map(|_| Err(error.clone())).collect(),
        }
    }

    async fn publish_all(&self, batch: &[Recorded]) -> Result<(), PublishError> {
        let publish = Command::new(PUBLISH)
            .with(self.origin())
            .column(batch, |event| event.event_id)
            .column(batch, |event| event.exchange.as_str())
            .column(batch, |event| event.routing_key.as_str())
            .column(batch, |event| event.body.as_str())
            .column(batch, |event| event.traceparent.as_deref());
        let published = async { self.database.write_autocommit().await?.run(&publish).await };
        let rows = published.await.map_err(|error| {
            let text = error.to_string();
            let is_away = error.is_unavailable() || error.is_overdue();
            if is_away { PublishError::Unreachable(text) } else { PublishError::Refused(text) }
        })?;
        for row in &rows {
            let queues: Vec<String> = row.get("queues");
            self.wake(&queues);
            self.wakes.filled(&queues.iter().map(String::as_str).map(lease_signal).collect::<Vec<_>>());
        }
        Ok(())
    }

    /// Enables direct enqueue for `database` if it is the pool that this transport uses.
    pub fn enable_direct_enqueue(&self, database: &Database) {
        if self.database.is_same_pool(database) {
            let wakes = self.wakes.clone();
            database.enable_direct_enqueue(move |queues| wakes.filled(queues));
        }
    }

    pub fn subscribe(&self, queue: &Queue, database: &Database) -> PostgresReceiver {
        PostgresReceiver::new(self.clone(), queue.name(), database)
    }

    pub fn tap(&self, exchanges: &[Exchange]) -> PostgresTap {
        PostgresTap::open(self.clone(), exchanges)
    }

    pub async fn depths(&self) -> Result<Vec<QueueDepth>, TransportError> {
        let rows = self.database.read().await?.query(DEPTHS, &[]).await?;
        Ok(rows
            .iter()
            .map(|row| QueueDepth {
                queue: row.get("queue"),
                service: row.get("service"),
                ready: row.get("ready"),
                delayed: row.get("delayed"),
                dead: row.get("dead"),
            })
            .collect())
    }

    pub async fn backlogs(&self, service: &str) -> Result<Vec<QueueBacklog>, TransportError> {
        let rows = self.database.read().await?.query(BACKLOGS, &[&service]).await?;
        Ok(rows
            .iter()
            .map(|row| QueueBacklog {
                queue: row.get("queue"),
                ready: row.get("ready"),
                in_flight: Some(row.get("in_flight")),
                delayed: Some(row.get("delayed")),
                dead: row.get("dead"),
            })
            .collect())
    }
}

database::statements! {
    PUBLISH: WriteSql = "SELECT messaging.publish($1, $2, $3, $4, $5, $6) AS queues";
    SWEEP_RETRIES: WriteSql = "SELECT messaging.sweep() AS queues";
    DEPTHS = "SELECT queue, service, ready, delayed, dead FROM messaging.depths()";
    BACKLOGS = "SELECT queue, ready, in_flight, delayed, dead FROM messaging.backlogs($1)";
}
