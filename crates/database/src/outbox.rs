//! Event log and transactional outbox.
//!
//! The `events` table is the event log: append-only and partitioned by day. The `outbox` table has one small row for
//! each unsent event. Both are written in the business transaction, and the relay drains the outbox. With direct
//! enqueue ([`crate::Database::enable_direct_enqueue`]), the queues of the Postgres transport are in the same database
//! and that transaction inserts the messages itself. Only events that no durable queue is bound to then go to the
//! outbox.

use std::time::Duration;

use chrono::{DateTime, Utc};
use domain::{CorrelationId, EventId};
use events::Draft;
use events::topology::{QUEUES, Queue};
use uuid::Uuid;

use crate::audit::{self, Action, Operator, Outcome, Subject};
use crate::{BoxFuture, Command, Connection, Error, Row, Transaction, WriteSql};

/// Number of attempts after which a row is marked failed. An operator can see it with its last error, and retry it.
pub const MAX_ATTEMPTS: i32 = 10;

const SEND_AGAIN: Action = Action::named("outbox.retry");
const GIVE_UP: Action = Action::named("outbox.discard");

/// SQL prefix of both recording statements: inserts the events into the event log.
macro_rules! recorded {
    ($rest:literal) => {
        concat!(
            "WITH recorded AS (
         INSERT INTO events (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange, routing_key,
                             envelope, traceparent)
         SELECT event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange, routing_key,
                envelope::json, traceparent
         FROM unnest($1::uuid[], $2::text[], $3::text[], $4::uuid[], $5::uuid[], $6::text[], $7::text[], $8::text[],
                     $9::text[])
           AS draft (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange, routing_key,
                     envelope, traceparent)
         RETURNING event_id, recorded_at)",
            $rest
        )
    };
}

crate::statements! {
    /// Records events in the outbox. The rows are pre-leased if this process's relay will get them right after the
    /// commit.
    RECORD = recorded!(
        " INSERT INTO outbox (event_id, recorded_at, lease, next_attempt_at)
     SELECT event_id, recorded_at, $10::uuid, coalesce(clock_timestamp() + $11::float8 * interval '1 second', now())
     FROM recorded"
    );
    /// Records events with direct enqueue. An event that no durable queue is bound to goes to the outbox, where the
    /// relay retries it and eventually marks it failed.
    RECORD_AND_SEND = recorded!(
        ", sent AS MATERIALIZED (SELECT event_id, queue, is_durable FROM messaging.send($1, $2, $6, $7, $8, $9)),
     unsent AS (
         INSERT INTO outbox (event_id, recorded_at)
         SELECT event_id, recorded_at FROM recorded
         WHERE event_id NOT IN (SELECT event_id FROM sent WHERE is_durable))
     SELECT DISTINCT queue FROM sent"
    );
    CLAIM = "WITH due AS (
         SELECT event_id, next_attempt_at AS due_at FROM outbox
         WHERE failed_at IS NULL AND next_attempt_at BETWEEN coalesce($4::timestamptz, '-infinity') AND now()
         ORDER BY next_attempt_at LIMIT $1 FOR UPDATE SKIP LOCKED),
     leased AS (
         UPDATE outbox SET lease = $2, next_attempt_at = now() + $3::float8 * interval '1 second'
         FROM due WHERE outbox.event_id = due.event_id
         RETURNING outbox.event_id, outbox.recorded_at, due.due_at),
     claimed AS (
         SELECT event_id, exchange, routing_key, envelope::text AS body, correlation_id, traceparent, due_at
         FROM leased JOIN events USING (event_id, recorded_at))
     SELECT claimed.*, CASE WHEN count(due_at) OVER () < $1 THEN now() ELSE max(due_at) OVER () END AS until
     FROM (SELECT) AS always LEFT JOIN claimed ON true
     ORDER BY event_id";
    SENT = "DELETE FROM outbox WHERE event_id = ANY($1) AND lease = $2";
    /// Misses rows that commit while it runs, like any statement. Their leases expire on their own.
    RELEASE = "UPDATE outbox SET lease = NULL, next_attempt_at = now()
     WHERE lease = $1 AND failed_at IS NULL AND next_attempt_at > now()";
    NOT_SENT = "UPDATE outbox
     SET attempts = attempts + $4::int, last_error = $3, lease = NULL,
         next_attempt_at = now() + CASE WHEN $6
             THEN least(interval '1 minute', greatest(interval '1 second', now() - recorded_at))
             ELSE least(30.0, 0.1 * power(2, least(attempts, 20))) * interval '1 second' END,
         failed_at = CASE WHEN attempts + $4::int >= $5 THEN now() END
     WHERE event_id = ANY($1) AND lease = $2";
    BACKLOG = "SELECT count(*) FILTER (WHERE failed_at IS NULL) AS pending,
            min(recorded_at) FILTER (WHERE failed_at IS NULL) AS oldest,
            count(*) FILTER (WHERE failed_at IS NOT NULL) AS failed,
            (SELECT last_error FROM outbox WHERE last_error IS NOT NULL ORDER BY next_attempt_at DESC LIMIT 1) AS last_error
     FROM outbox";
    RETRY = "WITH retried AS (
         UPDATE outbox SET failed_at = NULL, attempts = 0, next_attempt_at = now(), lease = NULL
         WHERE event_id = ANY ($1) AND failed_at IS NOT NULL RETURNING event_id, recorded_at)
     SELECT event_id, event_type, correlation_id FROM retried JOIN events USING (event_id, recorded_at)";
    DISCARD = "WITH discarded AS (
         DELETE FROM outbox WHERE event_id = ANY ($1) AND failed_at IS NOT NULL RETURNING event_id, recorded_at)
     SELECT event_id, event_type, correlation_id FROM discarded JOIN events USING (event_id, recorded_at)";
}

/// A recorded event, ready to publish.
#[derive(Debug, Clone, PartialEq)]
pub struct Recorded {
    /// Id of the event.
    pub event_id: EventId,
    /// Name of its exchange.
    pub exchange: String,
    /// Its routing key.
    pub routing_key: String,
    /// The envelope, byte for byte as recorded.
    pub body: String,
    /// Id of its saga.
    pub correlation_id: CorrelationId,
    /// Its trace context, if it has one.
    pub traceparent: Option<String>,
}

impl Recorded {
    /// Builds the event from a draft and the envelope text and trace context that were recorded for it.
    pub fn of(draft: &Draft, body: &str, traceparent: Option<String>) -> Recorded {
        Recorded {
            event_id: draft.envelope.event_id,
            exchange: draft.exchange.name().to_owned(),
            routing_key: draft.routing_key.to_owned(),
            body: body.to_owned(),
            correlation_id: draft.envelope.correlation_id,
            traceparent,
        }
    }
}

/// Records events in the open transaction. They are published after its commit, at least once.
pub fn record<'a>(tx: &'a Transaction, drafts: &'a [Draft]) -> BoxFuture<'a, Result<(), Error>> {
    Box::pin(async move {
        if drafts.is_empty() {
            return Ok(());
        }
        let texts = Texts::of(tx, drafts);
        let command = recording(tx, drafts, &texts);
        let recorded = tx.run(&command).await?;
        note(tx, drafts, &texts, &recorded);
        Ok(())
    })
}

/// Runs `commands` and records `drafts` as the last statements of a transaction's work. This may commit; see
/// [`Transaction::last`].
pub fn record_with<'a>(
    tx: &'a Transaction,
    commands: Vec<Command<'a>>,
    drafts: &'a [Draft],
) -> BoxFuture<'a, Result<(), Error>> {
    Box::pin(async move {
        if drafts.is_empty() {
            return tx.last(&commands).await.map(drop);
        }
        let texts = Texts::of(tx, drafts);
        let mut commands = commands;
        commands.push(recording(tx, drafts, &texts));
        let results = tx.last(&commands).await?;
        note(tx, drafts, &texts, results.last().map_or(&[], Vec::as_slice));
        Ok(())
    })
}

/// Serialised envelopes and trace contexts, in the order of the drafts.
struct Texts {
    envelopes: Vec<String>,
    /// None if no draft has one.
    traces: Option<Vec<Option<String>>>,
}

impl Texts {
    fn of(tx: &Transaction, drafts: &[Draft]) -> Texts {
        let envelope =
            |draft: &Draft| serde_json::to_string(&draft.envelope).expect("event envelopes always serialise to JSON");
        Texts { envelopes: drafts.iter().map(envelope).collect(), traces: tx.traces_of(drafts) }
    }

    fn trace(&self, index: usize) -> Option<String> {
        self.traces.as_ref()?[index].clone()
    }
}

fn recording<'a>(tx: &Transaction, drafts: &'a [Draft], texts: &'a Texts) -> Command<'a> {
    let is_sent = tx.has_direct_enqueue();
    let command = Command::new(if is_sent { RECORD_AND_SEND } else { RECORD })
        .with(drafts.iter().map(|draft| draft.envelope.event_id.uuid()).collect::<Vec<Uuid>>())
        .with(drafts.iter().map(|draft| draft.envelope.event_type.as_str()).collect::<Vec<_>>())
        .with(drafts.iter().map(|draft| draft.envelope.aggregate_type.as_str()).collect::<Vec<_>>())
        .with(drafts.iter().map(|draft| draft.envelope.aggregate_id).collect::<Vec<Uuid>>())
        .with(drafts.iter().map(|draft| draft.envelope.correlation_id.uuid()).collect::<Vec<Uuid>>())
        .with(drafts.iter().map(|draft| draft.exchange.name()).collect::<Vec<_>>())
        .with(drafts.iter().map(|draft| draft.routing_key).collect::<Vec<_>>())
        .with(&texts.envelopes)
        .with(&texts.traces);
    if is_sent {
        return command;
    }
    let (lease, seconds) = tx.pre_lease().unzip();
    command.with(lease).with(seconds)
}

/// Arranges for the consumers or the relay to be notified after the commit.
fn note(tx: &Transaction, drafts: &[Draft], texts: &Texts, recorded: &[Row]) {
    if tx.has_direct_enqueue() {
        let deferred: Vec<String> = QUEUES.iter().filter(|queue| defers_all(queue, drafts)).map(Queue::name).collect();
        let signal = |queue: String| if deferred.contains(&queue) { deferred_signal(&queue) } else { queue };
        return tx.note_filled_queues(recorded.iter().map(|row| signal(row.get("queue"))));
    }
    let drafts = drafts.iter().zip(&texts.envelopes).enumerate();
    tx.note_recorded(drafts.map(|(index, (draft, body))| Recorded::of(draft, body, texts.trace(index))));
}

fn defers_all(queue: &Queue, drafts: &[Draft]) -> bool {
    let mut received = drafts.iter().filter(|it| queue.is_bound(it.exchange.name(), it.routing_key)).peekable();
    received.peek().is_some() && received.all(|draft| queue.defers(draft.routing_key))
}

/// Returns the name under which a queue is woken if its new messages may all wait ([`Queue::defers`]).
pub fn deferred_signal(queue: &str) -> String {
    format!("deferred:{queue}")
}

/// Result of [`claim`].
#[derive(Debug)]
pub struct Due {
    /// The newly leased events, oldest first.
    pub claimed: Vec<Recorded>,
    /// The latest due time among the claimed rows. If fewer rows were claimed than the limit, this is the current time,
    /// and everything due up to it was claimed.
    pub until: DateTime<Utc>,
}

/// Leases up to `limit` due rows to `lease`. Rows are selected by state instead of by an id cursor, because a row with
/// a lower id may commit later. `due_from` skips rows that were due before that time; `None` scans from the start.
pub async fn claim(
    tx: &Transaction,
    limit: i64,
    lease: Uuid,
    duration: Duration,
    due_from: Option<DateTime<Utc>>,
) -> Result<Due, Error> {
    let rows = tx.query(CLAIM, &[&limit, &lease, &duration.as_secs_f64(), &due_from]).await?;
    let until = rows.first().expect("a row, even if nothing is due").get("until");
    let claimed = |row: &Row| {
        Some(Recorded {
            event_id: row.get::<_, Option<EventId>>("event_id")?,
            exchange: row.get("exchange"),
            routing_key: row.get("routing_key"),
            body: row.get("body"),
            correlation_id: row.get("correlation_id"),
            traceparent: row.get("traceparent"),
        })
    };
    Ok(Due { claimed: rows.iter().filter_map(claimed).collect(), until })
}

/// Deletes the rows of published events that are still leased to `lease`. Returns the number deleted.
pub async fn sent(tx: &Transaction, events: &[EventId], lease: Uuid) -> Result<u64, Error> {
    tx.execute(SENT, &[&events, &lease]).await
}

/// Releases all rows leased to `lease` and makes them due immediately.
pub async fn release(tx: &Transaction, lease: Uuid) -> Result<u64, Error> {
    tx.execute(RELEASE, &[&lease]).await
}

/// Reschedules rows that were not published. The retry delay starts at 100 ms and doubles up to 30 s. If a queue is
/// full, the delay is the event's age, from 1 s up to a minute, because each retry sends a duplicate to all other
/// queues.
pub async fn not_sent(
    tx: &Transaction,
    events: &[EventId],
    lease: Uuid,
    error: &str,
    cause: Cause,
) -> Result<u64, Error> {
    let counted: i32 = match cause {
        Cause::Refused => 1,
        Cause::BrokerAway | Cause::QueueFull => 0,
    };
    let is_full = cause == Cause::QueueFull;
    tx.execute(NOT_SENT, &[&events, &lease, &error, &counted, &MAX_ATTEMPTS, &is_full]).await
}

/// Why an event was not published. Only a refusal counts towards [`MAX_ATTEMPTS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The broker responded and rejected this particular message.
    Refused,
    /// The broker could not be reached.
    BrokerAway,
    /// A destination queue was full, missing or unbound.
    QueueFull,
}

/// Statistics of an outbox.
#[derive(Debug, Clone, PartialEq)]
pub struct Backlog {
    /// Rows waiting to be sent.
    pub pending: i64,
    /// When the oldest of them was recorded.
    pub oldest: Option<DateTime<Utc>>,
    /// Rows marked failed, which are no longer retried.
    pub failed: i64,
    /// The most recent error of any row.
    pub last_error: Option<String>,
}

/// Counts the pending and failed rows of the outbox.
pub async fn backlog(db: &Connection) -> Result<Backlog, Error> {
    let row = db.query_one(BACKLOG, &[]).await?;
    Ok(Backlog {
        pending: row.get("pending"),
        oldest: row.get("oldest"),
        failed: row.get("failed"),
        last_error: row.get("last_error"),
    })
}

/// Makes failed events due again with a reset attempt count, and writes audit entries. Returns those of `events` that
/// were marked failed.
pub async fn retry(tx: &Transaction, operator: &Operator, events: &[EventId]) -> Result<Vec<EventId>, Error> {
    let retried = settle_failed(tx, RETRY, operator, SEND_AGAIN, events).await?;
    if !retried.is_empty() {
        tx.note_due_events();
    }
    Ok(retried)
}

/// Removes failed events from the outbox and writes audit entries. The events stay in the event log. Returns those of
/// `events` that were marked failed; pending events are left alone, because they may be in flight.
pub async fn discard(tx: &Transaction, operator: &Operator, events: &[EventId]) -> Result<Vec<EventId>, Error> {
    settle_failed(tx, DISCARD, operator, GIVE_UP, events).await
}

async fn settle_failed(
    tx: &Transaction,
    statement: &WriteSql,
    operator: &Operator,
    action: Action,
    events: &[EventId],
) -> Result<Vec<EventId>, Error> {
    let rows = tx.query(statement, &[&events]).await?;
    let settled: Vec<EventId> = rows.iter().map(|row| row.get("event_id")).collect();
    let subjects: Vec<Subject> = rows
        .iter()
        .map(|row| Subject {
            id: row.get("event_id"),
            queue: None,
            event_id: Some(row.get("event_id")),
            event_type: Some(row.get("event_type")),
            correlation_id: Some(row.get("correlation_id")),
        })
        .collect();
    audit::record(tx, operator, action, &subjects, Outcome::Done).await?;
    Ok(settled)
}
