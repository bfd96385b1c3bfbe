//! Receiver for a durable queue of the Postgres transport.
//!
//! Messages are received in one of two ways:
//!
//! - Under a lease. A separate statement leases the message and counts the delivery, which reveals messages that crash
//!   their consumer.
//! - By transactional dequeue, if the queue is in the same database as the service's tables. The message is removed in
//!   the transaction of its effect, with no lease and no extra commit. This is only used for messages that arrived
//!   after this receiver started and were never delivered before. Any message that may have crashed an earlier consumer
//!   is leased.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use database::outbox::deferred_signal;
use database::{Database, Row, Transaction};
use domain::EventId;
use futures_util::FutureExt;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::{PostgresTransport, SWEEP, lease_signal};
use crate::consumer::DEFERRAL;
use crate::delivery::{Delivery, Dequeued, Received};
use crate::low_water::{Found, LowWater, Scan};
use crate::transport::TransportError;

/// Lease duration. After it, another consumer may receive the messages; their effects still happen only once.
const LEASE: Duration = Duration::from_secs(20);

/// Scan position before every message.
pub(super) const BEGINNING: i64 = 0;

database::statements! {
    RECEIVE: WriteSql = "SELECT id, exchange, routing_key, body, attempts, deliveries, traceparent FROM messaging.receive($1, $2, $3, $4, $5)";
    /// Dequeues messages and inserts their idempotency records in one statement.
    TAKE = "WITH taken AS MATERIALIZED (SELECT * FROM messaging.take($1, $2, $4)),
     fresh AS (
         INSERT INTO idempotency_records (event_id, service_name, action, result)
         SELECT event_id, $3, event_type, '\"applied\"' FROM taken ORDER BY event_id
         ON CONFLICT (event_id, service_name) DO NOTHING
         RETURNING event_id)
     SELECT id, event_id, routing_key, body, traceparent, event_id IN (SELECT event_id FROM fresh) AS is_fresh
     FROM taken ORDER BY id";
    ACK: WriteSql = "SELECT messaging.ack($1, $2, $3)";
    RELEASE: WriteSql = "SELECT messaging.release($1, $2)";
    DELAY: WriteSql = "SELECT messaging.retry_later($1, $2, $3, $4, $5)";
    PARK: WriteSql = "SELECT messaging.park($1, $2, $3, $4)";
}

/// The receiving end of a durable queue. Cheap to clone; the clones are one receiver.
#[derive(Clone)]
pub(crate) struct PostgresReceiver {
    transport: PostgresTransport,
    queue: Arc<str>,
    wake: Arc<Notify>,
    /// Signals messages that transactional dequeue cannot receive, so that they need not wait for the next lease poll.
    published: Arc<Notify>,
    deferred: Arc<Deferred>,
    /// Lease id of this receiver. It cannot settle a message that is leased to another id.
    lease: Uuid,
    /// Whether transactional dequeue is enabled.
    takes: bool,
    /// The last poll drained the queue, so the next one waits for a wake-up.
    emptied: Arc<AtomicBool>,
    /// Only used with transactional dequeue.
    leases: Arc<Mutex<Leases>>,
    scans: Arc<Mutex<Scans>>,
}

/// The signal of deferred messages, and the earliest time for their next batch.
struct Deferred {
    signal: Arc<Notify>,
    due_at: Mutex<Instant>,
}

/// Low-water marks of the queue. Dequeuing and leasing have one each, because they select different messages.
struct Scans {
    take: LowWater<i64>,
    lease: LowWater<i64>,
}

/// Schedule on which a receiver with transactional dequeue polls for the messages that need a lease. Leasing costs
/// several times as much, so even a long queue is dequeued transactionally wherever possible.
#[derive(Clone, Copy)]
enum Leases {
    /// Lease until a poll drains the queue, because messages from before startup may have crashed an earlier consumer.
    All,
    /// Lease one batch on the next poll.
    OneBatch,
    /// Lease one batch per second.
    NowAndThen { looked_at: Instant, left_some: bool },
}

impl Scans {
    fn new(now: Instant) -> Scans {
        Scans { take: LowWater::new(now), lease: LowWater::new(now) }
    }
}

impl Leases {
    fn is_due(self) -> bool {
        match self {
            Leases::All | Leases::OneBatch => true,
            Leases::NowAndThen { looked_at, .. } => looked_at.elapsed() >= SWEEP,
        }
    }

    fn after_poll(self, left_some: bool) -> Leases {
        match self {
            Leases::All if left_some => Leases::All,
            _ => Leases::NowAndThen { looked_at: Instant::now(), left_some },
        }
    }

    /// Called when nothing is left to dequeue. If the last lease poll left messages behind, the next one is due
    /// immediately.
    fn after_draining(self) -> Leases {
        match self {
            Leases::NowAndThen { left_some: true, .. } => Leases::OneBatch,
            other => other,
        }
    }
}

impl PostgresReceiver {
    /// A receiver whose effects are written to `database`.
    pub fn new(transport: PostgresTransport, queue: String, database: &Database) -> PostgresReceiver {
        PostgresReceiver {
            wake: transport.wakes.of(&queue),
            published: transport.wakes.of(&lease_signal(&queue)),
            deferred: Arc::new(Deferred {
                signal: transport.wakes.of(&deferred_signal(&queue)),
                due_at: Mutex::new(Instant::now()),
            }),
            takes: transport.database.is_same_pool(database) && database.has_direct_enqueue(),
            transport,
            queue: queue.into(),
            lease: Uuid::new_v4(),
            emptied: Arc::default(),
            leases: Arc::new(Mutex::new(Leases::All)),
            scans: Arc::new(Mutex::new(Scans::new(Instant::now()))),
        }
    }

    /// Waits for messages. Returns an empty batch at shutdown. Shutdown is only checked between statements, because a
    /// cancelled statement could still take leases after all others were released.
    pub async fn receive(&self, max: usize, shutdown: &CancellationToken) -> Result<Received, TransportError> {
        while !shutdown.is_cancelled() {
            if self.emptied.swap(false, Ordering::Relaxed) && shutdown.run_until_cancelled(self.woken()).await.is_none()
            {
                break;
            }
            // This poll finds the deferred messages too.
            self.deferred.signal.notified().now_or_never();
            self.transport.sweep().await?;
            let published = self.published.notified().now_or_never().is_some();
            if self.takes && !published && !self.leases().is_due() {
                return Ok(Received::Hint);
            }
            let batch = self.lease(max).await?;
            let left_some = batch.len() == max;
            self.emptied.store(!left_some, Ordering::Relaxed);
            let mut leases = self.leases();
            *leases = leases.after_poll(left_some);
            drop(leases);
            if !batch.is_empty() {
                return Ok(Received::Leased(batch));
            }
        }
        Ok(Received::Leased(Vec::new()))
    }

    /// Waits for a wake-up, or until a poll is due without one.
    async fn woken(&self) {
        tokio::select! {
            biased;
            () = self.wake.notified() => {}
            // Keep the signal for the poll that follows.
            () = self.published.notified(), if self.takes => self.published.notify_one(),
            () = self.deferred.signal.notified() => self.defer().await,
            () = self.transport.database.activity().pause(SWEEP) => {}
        }
    }

    /// Waits until deferred messages are due, or another message arrives.
    async fn defer(&self) {
        let until = || self.deferred.due_at.lock().unwrap_or_else(PoisonError::into_inner);
        let due_at = *until();
        if due_at > Instant::now() {
            tokio::time::timeout_at(due_at.into(), self.wake.notified()).await.unwrap_or_default();
        }
        *until() = Instant::now() + DEFERRAL;
    }

    fn leases(&self) -> MutexGuard<'_, Leases> {
        self.leases.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn scans(&self) -> MutexGuard<'_, Scans> {
        self.scans.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Leases up to `max` messages without waiting.
    pub async fn lease(&self, max: usize) -> Result<Vec<Delivery>, TransportError> {
        let limit = i32::try_from(max).unwrap_or(i32::MAX);
        let db = self.transport.database.write_autocommit_as_is().await?;
        let scan = self.scans().lease.begin(Instant::now());
        let from = scan.from.unwrap_or(BEGINNING);
        let rows = db
            .query(RECEIVE, &[&&*self.queue, &limit, &self.lease, &LEASE.as_secs_f64(), &from])
            .await
            .inspect_err(|error| give_up(&mut self.scans().lease, scan, error))?;
        self.scans().lease.end(scan, found(&rows, max), Instant::now());
        Ok(rows
            .iter()
            .map(|row| Delivery {
                tag: row.get::<_, i64>("id").cast_unsigned(),
                routing_key: row.get("routing_key"),
                body: row.get::<_, String>("body").into_bytes(),
                attempts: row.get::<_, i32>("attempts").cast_unsigned(),
                deliveries: row.get::<_, i32>("deliveries").cast_unsigned(),
                traceparent: row.get::<_, Option<&str>>("traceparent").and_then(|text| text.parse().ok()),
            })
            .collect())
    }

    /// Opens the transaction, dequeues up to `max` messages and inserts the idempotency records of `service`, all in
    /// one round trip. A rollback returns the messages to the queue.
    pub async fn take(&self, tx: &Transaction, service: &str, max: usize) -> Result<Vec<Dequeued>, database::Error> {
        let limit = i32::try_from(max).unwrap_or(i32::MAX);
        let scan = self.scans().take.begin(Instant::now());
        let from = scan.from.unwrap_or(BEGINNING);
        let rows = tx
            .open_with(TAKE, &[&&*self.queue, &limit, &service, &from])
            .await
            .inspect_err(|error| give_up(&mut self.scans().take, scan, error))?;
        let now = Instant::now();
        let mut scans = self.scans();
        scans.take.end(scan, found(&rows, max), now);
        scans.lease.pass(last_of(&rows), now);
        drop(scans);
        Ok(rows
            .iter()
            .map(|row| Dequeued {
                delivery: Delivery {
                    tag: row.get::<_, i64>("id").cast_unsigned(),
                    routing_key: row.get("routing_key"),
                    body: row.get::<_, String>("body").into_bytes(),
                    attempts: 0,
                    deliveries: 1,
                    traceparent: row.get::<_, Option<&str>>("traceparent").and_then(|text| text.parse().ok()),
                },
                event_id: EventId(row.get("event_id")),
                is_fresh: row.get("is_fresh"),
            })
            .collect())
    }

    /// Records that `count` of at most `max` messages were dequeued and their effects committed.
    pub fn took(&self, count: usize, max: usize) {
        if count < max {
            let mut leases = self.leases();
            *leases = leases.after_draining();
            self.emptied.store(!leases.is_due(), Ordering::Relaxed);
        }
    }

    /// Records that a transactional dequeue rolled back, so that the same messages are leased next.
    pub fn took_nothing(&self) {
        let mut leases = self.leases();
        if let Leases::NowAndThen { .. } = *leases {
            *leases = Leases::OneBatch;
        }
    }

    fn ids(deliveries: &[Delivery]) -> Vec<i64> {
        deliveries.iter().map(|delivery| delivery.tag.cast_signed()).collect()
    }

    pub fn settles_inside(&self, database: &Database) -> bool {
        self.transport.database.is_same_pool(database)
    }

    pub async fn settle_in(&self, tx: &Transaction, deliveries: &[Delivery]) -> Result<(), database::Error> {
        tx.execute(ACK, &[&&*self.queue, &Self::ids(deliveries), &self.lease]).await?;
        Ok(())
    }

    pub async fn settle(&self, deliveries: &[Delivery]) -> Result<(), TransportError> {
        let db = self.transport.database.write_autocommit_as_is().await?;
        db.execute(ACK, &[&&*self.queue, &Self::ids(deliveries), &self.lease]).await?;
        Ok(())
    }

    pub async fn release(&self) -> Result<(), TransportError> {
        let db = self.transport.database.write_autocommit().await?;
        db.execute(RELEASE, &[&&*self.queue, &self.lease]).await?;
        Ok(())
    }

    pub async fn retry(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        self.delay(delivery, delay, 1).await
    }

    pub async fn postpone(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        self.delay(delivery, delay, 0).await
    }

    async fn delay(&self, delivery: &Delivery, delay: Duration, failures: i32) -> Result<(), TransportError> {
        let db = self.transport.database.write_autocommit().await?;
        let id = delivery.tag.cast_signed();
        db.execute(DELAY, &[&&*self.queue, &id, &self.lease, &delay.as_secs_f64(), &failures]).await?;
        Ok(())
    }

    pub async fn park(&self, delivery: &Delivery, reason: &str) -> Result<(), TransportError> {
        let db = self.transport.database.write_autocommit().await?;
        db.execute(PARK, &[&&*self.queue, &delivery.tag.cast_signed(), &self.lease, &reason]).await?;
        Ok(())
    }
}

/// Postpones the next full scan if this one timed out.
fn give_up(mark: &mut LowWater<i64>, scan: Scan<i64>, error: &database::Error) {
    if error.is_overdue() {
        mark.give_up(scan, Instant::now());
    }
}

pub(super) fn found(rows: &[Row], max: usize) -> Found<i64> {
    Found::new(rows.len(), max, last_of(rows))
}

fn last_of(rows: &[Row]) -> Option<i64> {
    rows.last().map(|row| row.get("id"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn polled(left_some: bool) -> Leases {
        Leases::OneBatch.after_poll(left_some)
    }

    #[test]
    fn the_initial_backlog_is_leased_completely() {
        let (still, over) = (Leases::All.after_poll(true), Leases::All.after_poll(false));
        assert!(still.is_due() && !over.is_due());
    }

    #[test]
    fn a_long_queue_has_one_batch_leased_and_the_rest_dequeued() {
        assert!(!polled(true).is_due());
        assert!(!polled(true).after_poll(true).is_due());
    }

    #[test]
    fn remaining_messages_are_leased_once_there_is_nothing_to_dequeue() {
        assert!(polled(true).after_draining().is_due());
        assert!(!polled(false).after_draining().is_due());
    }

    #[test]
    fn another_batch_is_leased_after_a_second() {
        let before = Instant::now().checked_sub(SWEEP).expect("the uptime exceeds a second");
        assert!(Leases::NowAndThen { looked_at: before, left_some: false }.is_due());
    }
}
