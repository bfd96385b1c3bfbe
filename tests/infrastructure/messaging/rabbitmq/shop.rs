//! Fixture for the RabbitMQ tests: payments publishes, and orders and analytics consume.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use database::{Database, Error, Transaction, outbox};
use domain::{CorrelationId, EventId, OrderId};
use events::topology::{Exchange, QUEUES, Queue};
use events::{Draft, Envelope, PaymentFailed};
use messaging::{Consumer, Handler, HandlerError, Relay, Transport};
use service_macros::async_methods;
use testkit::{TestDatabase, eventually, foundation_with};
use tokio::sync::Semaphore;
use tokio_postgres::Client;
use tokio_util::sync::{CancellationToken, DropGuard};

pub const LIMIT: Duration = Duration::from_secs(60);

pub struct Shop {
    pub db: TestDatabase,
    pub owner: Client,
    pub payments: Database,
}

/// The outbox row of an unsent event.
#[derive(Debug)]
pub struct Unsent {
    pub event_id: EventId,
    pub attempts: i32,
    pub error: String,
}

impl Shop {
    pub async fn new() -> Shop {
        let effects = "CREATE TABLE effects (event_id uuid NOT NULL)";
        let services = ["payments", "orders", "analytics"].map(|service| foundation_with(service, service, effects));
        let db = TestDatabase::new(&services).await;
        Shop { owner: db.owner().await, payments: db.database("payments", "payments"), db }
    }

    pub async fn record(&self, drafts: &[Draft]) {
        let drafts = drafts.to_vec();
        let recorded: Result<(), Error> =
            self.payments.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await })).await;
        recorded.expect("record");
    }

    /// Relays until the broker has confirmed every event.
    pub async fn relay_all(&self, transport: &Transport) {
        let end = CancellationToken::new();
        tokio::join!(self.relay(transport).run(end.clone()), async {
            self.until_sent().await;
            end.cancel();
        });
    }

    /// One pass over the outbox; the relay has ended when this returns. Declare the topology first: on a busy machine,
    /// that takes longer than a pass waits for its channel.
    pub async fn relay_once(&self, transport: &Transport) {
        let ended = CancellationToken::new();
        ended.cancel();
        self.relay(transport).run(ended).await;
    }

    /// Repeats passes until `done` accepts the unsent events. A pass gives up while a busy broker redeclares the topology.
    pub async fn relay_until(&self, transport: &Transport, done: impl Fn(&[Unsent]) -> bool) {
        eventually(LIMIT, || async {
            self.fast_forward().await;
            self.relay_once(transport).await;
            let unsent = self.unsent().await;
            if done(&unsent) { Ok(()) } else { Err(format!("{unsent:?}")) }
        })
        .await;
    }

    /// Runs a relay until the guard is dropped.
    pub fn relaying(&self, transport: &Transport) -> DropGuard {
        let end = CancellationToken::new();
        tokio::spawn(self.relay(transport).run(end.clone()));
        end.drop_guard()
    }

    fn relay(&self, transport: &Transport) -> Relay {
        Relay::new("payments", self.payments.clone(), transport.clone())
    }

    /// Runs a consumer until the guard is dropped.
    pub fn consuming(&self, queue: &'static Queue, handler: Arc<GatedHandler>, transport: &Transport) -> DropGuard {
        let end = CancellationToken::new();
        let database = self.db.database(queue.service, queue.service);
        tokio::spawn(Consumer { queue, database, handler }.run(transport.clone(), end.clone()));
        end.drop_guard()
    }

    pub async fn unsent(&self) -> Vec<Unsent> {
        let sql = "SELECT event_id, attempts, last_error FROM payments.outbox ORDER BY event_id";
        let rows = self.owner.query(sql, &[]).await.expect("read the outbox");
        rows.iter()
            .map(|row| Unsent {
                event_id: row.get("event_id"),
                attempts: row.get("attempts"),
                error: row.get::<_, Option<String>>("last_error").unwrap_or_default(),
            })
            .collect()
    }

    /// Waits until the broker has confirmed every event. An event received but not confirmed would be sent again.
    pub async fn until_sent(&self) {
        eventually(LIMIT, || async {
            match self.unsent().await.len() {
                0 => Ok(()),
                unsent => Err(format!("{unsent} unsent")),
            }
        })
        .await;
    }

    /// Makes all events that are waiting for a retry due now.
    pub async fn fast_forward(&self) {
        self.owner.execute("UPDATE payments.outbox SET next_attempt_at = now()", &[]).await.expect("fast forward");
    }

    /// Redirects recorded events, as no service would.
    pub async fn tamper(&self, events: &[EventId], exchange: &str, routing_key: &str) {
        let sql = "UPDATE payments.events SET exchange = $2, routing_key = $3 WHERE event_id = ANY($1)";
        self.owner.execute(sql, &[&events, &exchange, &routing_key]).await.expect("tamper");
    }

    /// How many events the service has applied.
    pub async fn applied(&self, service: &str) -> u32 {
        let sql = format!("SELECT count(*) AS effects FROM {service}.effects");
        let effects: i64 = self.owner.query_one(&sql, &[]).await.expect("count the effects").get("effects");
        u32::try_from(effects).expect("a small number")
    }

    /// Waits until the service has applied `count` events, each once.
    pub async fn until_applied(&self, service: &str, count: usize) {
        let sql = format!("SELECT count(*) AS all, count(DISTINCT event_id) AS events FROM {service}.effects");
        eventually(LIMIT, || async {
            let row = self.owner.query_one(&sql, &[]).await.expect("count the effects");
            let (all, events): (i64, i64) = (row.get("all"), row.get("events"));
            assert_eq!(all, events, "an effect was duplicated");
            if usize::try_from(events) == Ok(count) { Ok(()) } else { Err(format!("{service}: {events} of {count}")) }
        })
        .await;
    }
}

pub fn drafts(count: usize) -> Vec<Draft> {
    (0..count)
        .map(|_| {
            let event = PaymentFailed {
                order_id: OrderId::new(),
                payment_id: domain::PaymentId::new(),
                code: "PAYMENT_DECLINED".to_owned(),
                reason: "The card was declined.".to_owned(),
                test: false,
            };
            Draft::new(&event, 1, CorrelationId::new(), "payments")
        })
        .collect()
}

pub fn id(draft: &Draft) -> EventId {
    draft.envelope.event_id
}

/// Payments' events in the queue of this service.
pub fn queue_of(service: &str) -> &'static Queue {
    QUEUES.iter().find(|q| q.service == service && q.exchange == Exchange::Payments).expect("in the topology")
}

/// What to do with an event, after its effect was written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Behaviour {
    Reject,
    RetryUntil { attempt: usize },
}

/// A handler that writes an effect per event, once its gate opens.
pub struct GatedHandler {
    behaviours: HashMap<EventId, Behaviour>,
    seen: Mutex<HashMap<EventId, usize>>,
    /// One permit per batch.
    gate: Semaphore,
}

impl GatedHandler {
    pub fn new(behaviours: impl IntoIterator<Item = (EventId, Behaviour)>) -> Arc<GatedHandler> {
        Arc::new(GatedHandler {
            behaviours: behaviours.into_iter().collect(),
            seen: Mutex::default(),
            gate: Semaphore::new(Semaphore::MAX_PERMITS),
        })
    }

    /// Creates a handler that applies nothing until [`GatedHandler::let_through`].
    pub fn shut() -> Arc<GatedHandler> {
        let handler = GatedHandler::new([]);
        handler.close();
        handler
    }

    /// Lets `batches` batches through.
    pub fn let_through(&self, batches: usize) {
        self.gate.add_permits(batches);
    }

    /// Lets every batch through until [`GatedHandler::close`].
    pub fn open(&self) {
        self.let_through(1_000_000);
    }

    pub fn close(&self) {
        self.gate.forget_permits(Semaphore::MAX_PERMITS);
    }

    /// Returns how often an event was delivered.
    pub fn seen(&self, event: EventId) -> usize {
        self.seen.lock().expect("lock").get(&event).copied().unwrap_or(0)
    }

    fn see(&self, event: EventId) -> usize {
        let mut seen = self.seen.lock().expect("lock");
        let count = seen.entry(event).or_default();
        *count += 1;
        *count
    }
}

#[async_methods]
impl Handler for GatedHandler {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let permit = self.gate.acquire().await.expect("the gate is ours");
        // PostgreSQL ends a transaction that waits at the gate for over 20 s. The permit then goes to the next batch.
        tx.execute("SELECT 1", &[]).await?;
        permit.forget();
        for envelope in batch {
            let event = envelope.event_id;
            tx.execute("INSERT INTO effects (event_id) VALUES ($1)", &[&event]).await?;
            let attempt = self.see(event);
            match self.behaviours.get(&event) {
                Some(Behaviour::Reject) => return Err(HandlerError::Reject("it is poison".to_owned())),
                Some(Behaviour::RetryUntil { attempt: enough }) if attempt < *enough => {
                    return Err(HandlerError::Retry("not yet".to_owned()));
                }
                Some(Behaviour::RetryUntil { .. }) | None => {}
            }
        }
        Ok(())
    }
}
