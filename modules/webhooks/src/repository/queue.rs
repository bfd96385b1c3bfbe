//! SQL for the way of a delivery: queued, loaded, leased and recorded. Each step is one statement per batch.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Error, Row, Transaction};
use secrets::{Keyring, Unreadable};
use serde::Serialize;
use service::Token;
use uuid::Uuid;
use webhooks_client::{WebhookAttempt, WebhookDeliveryStatus};

use super::endpoints::{SECRET, replaced};
use crate::messages::{Message, NewDelivery, Subscriber};
use crate::model::{EventType, Feed, Source};

macro_rules! erase_bodies {
    ($subject:literal) => {
        concat!(
            "UPDATE webhook_messages
            SET body = jsonb_set(body::jsonb, '{data}', jsonb_build_object('id', object_id, 'deleted', true))::text
            WHERE object_id = ANY ($1) AND event_type LIKE '",
            $subject,
            ".%'"
        )
    };
}

database::statements! {
    SUBSCRIBERS = concat!("SELECT id, events, created_at AS since FROM webhooks WHERE enabled AND ", of_shop!("$1"));
    FEED_SUBSCRIBERS = concat!("SELECT id, events, coalesce(customers_read_at, created_at) AS customers,
            coalesce(drafts_read_at, created_at) AS drafts
        FROM webhooks WHERE enabled AND ", of_shop!("$1"));
    ADVANCE_CUSTOMERS = "UPDATE webhooks SET customers_read_at = greatest(customers_read_at, created_at, $2) WHERE id = ANY ($1)";
    ADVANCE_DRAFTS = "UPDATE webhooks SET drafts_read_at = greatest(drafts_read_at, created_at, $2) WHERE id = ANY ($1)";
    ERASE_CUSTOMERS = erase_bodies!("customer");
    ERASE_DRAFTS = erase_bodies!("draft_order");
    /// A message that already exists gets no further deliveries.
    ENQUEUE = "WITH stored AS (
            INSERT INTO webhook_messages (id, event_type, object_id, occurred_at, refund, source, body, load_at, shop)
            SELECT message.*, CASE WHEN body IS NULL THEN now() END, $11::text
            FROM unnest($1::uuid[], $2::text[], $3::uuid[], $4::timestamptz[], $5::text[], $6::text[], $7::text[])
                AS message (id, event_type, object_id, occurred_at, refund, source, body)
            ORDER BY id
            ON CONFLICT (id) DO NOTHING
            RETURNING id, body IS NULL AS awaits_body)
        INSERT INTO webhook_deliveries (id, webhook_id, message_id, awaits_body, next_attempt_at)
        SELECT delivery.*, awaits_body, CASE WHEN NOT awaits_body THEN now() END
        FROM unnest($8::uuid[], $9::uuid[], $10::uuid[]) AS delivery (id, webhook_id, message_id)
        JOIN stored ON stored.id = delivery.message_id";
    /// One index lookup per webhook and source, whatever the size of their backlogs.
    DUE_JOBS = concat!("SELECT w.id AS webhook_id, NULL AS source FROM webhooks w CROSS JOIN LATERAL (
            SELECT FROM webhook_deliveries WHERE webhook_id = w.id AND next_attempt_at <= now()
            ORDER BY next_attempt_at LIMIT 1) AS due
        WHERE w.enabled AND ", of_shop!("$1"), "
        UNION ALL
        SELECT NULL, known.source FROM (VALUES ('orders'), ('products')) AS known (source) CROSS JOIN LATERAL (
            SELECT FROM webhook_messages WHERE source = known.source AND load_at <= now()
                AND (shop IS NULL OR ", of_shop!("$1"), ")
            ORDER BY load_at LIMIT 1) AS due");
    UNLOADED = concat!("SELECT id, event_type, object_id, occurred_at, refund FROM webhook_messages
        WHERE source = $1 AND load_at <= now() AND (shop IS NULL OR ", of_shop!("$3"), ") ORDER BY load_at LIMIT $2");
    /// If two replicas load a message, the first body stays.
    STORE_BODIES = "WITH stored AS (
            UPDATE webhook_messages
            SET body = ($2::text[])[array_position($1::uuid[], id)], load_at = NULL, load_error = NULL
            WHERE id = ANY ($1::uuid[]) AND body IS NULL
            RETURNING id)
        UPDATE webhook_deliveries SET awaits_body = false, next_attempt_at = now()
        WHERE message_id = ANY (ARRAY(SELECT id FROM stored)) AND awaits_body";
    /// The random delay splits the batch, so that one object that cannot be read does not hold back the others. The
    /// delay grows with a message's age, or a few such objects would be in every batch.
    POSTPONE_LOAD = "UPDATE webhook_messages SET load_error = $2,
            load_at = now() + random() * interval '5 seconds' + least((now() - created_at) / 10, interval '2 minutes')
        WHERE id = ANY ($1) AND body IS NULL";
    LEASE_DELIVERIES = "WITH leased AS (
            UPDATE webhook_deliveries SET next_attempt_at = now() + make_interval(secs => $3)
            WHERE id = ANY (ARRAY(
                SELECT id FROM webhook_deliveries
                WHERE webhook_id = $1 AND next_attempt_at <= now() AND (SELECT enabled FROM webhooks WHERE id = $1)
                ORDER BY next_attempt_at LIMIT $2 FOR UPDATE SKIP LOCKED))
            RETURNING id, message_id, failures)
        SELECT leased.*, m.body, w.url, w.secret, w.previous_secret, w.previous_secret_expires_at, w.older_secrets, now()
        FROM leased CROSS JOIN webhooks w
        CROSS JOIN LATERAL (SELECT body FROM webhook_messages WHERE id = leased.message_id LIMIT 1) AS m
        WHERE w.id = $1 ORDER BY leased.id";
    /// Keeps the last 50 attempts. A late result does not undo a success. A delivery that was not attempted returns to
    /// the front of its queue.
    RECORD_ATTEMPTS = "UPDATE webhook_deliveries d SET status = result.status, failures = result.failures,
            next_attempt_at = CASE WHEN result.attempt IS NULL THEN 'epoch'::timestamptz
                ELSE now() + make_interval(secs => result.delay_s) END,
            attempts = CASE WHEN result.attempt IS NULL THEN d.attempts
                WHEN jsonb_array_length(d.attempts) < 50 THEN d.attempts || result.attempt::jsonb
                ELSE (d.attempts - 0) || result.attempt::jsonb END
        FROM unnest($1::uuid[], $2::text[], $3::int[], $4::float8[], $5::text[])
            AS result (id, status, failures, delay_s, attempt)
        WHERE d.id = result.id AND d.id = ANY ($1::uuid[]) AND d.status <> 'SUCCEEDED'";
}

/// Work that one task of the worker does until none is left.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Job {
    Load(Source),
    Send(Uuid),
}

/// A delivery that this worker may send until its lease ends.
pub struct Leased {
    pub id: Uuid,
    pub message_id: Uuid,
    pub failures: i32,
    pub body: String,
    pub url: String,
    pub secrets: Vec<Token>,
}

/// The state of a delivery after its lease.
pub struct Settled {
    pub id: Uuid,
    pub status: WebhookDeliveryStatus,
    pub failures: i32,
    /// Set exactly if an attempt failed and will be retried.
    pub delay: Option<Duration>,
    pub attempt: Option<WebhookAttempt>,
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("refunds and attempts serialise to JSON")
}

fn subscriber(row: &Row, since: &str) -> Subscriber {
    Subscriber {
        id: row.get("id"),
        events: row.get::<_, Vec<&str>>("events").into_iter().filter_map(EventType::named).collect(),
        since: row.get(since),
    }
}

pub async fn subscribers(db: &Connection, shop: Option<&str>) -> Result<Vec<Subscriber>, Error> {
    Ok(db.query(SUBSCRIBERS, &[&shop]).await?.iter().map(|row| subscriber(row, "since")).collect())
}

/// Returns each feed that has subscribers, and those with their cursors in it.
pub async fn feed_subscribers(db: &Connection, shop: Option<&str>) -> Result<Vec<(Feed, Vec<Subscriber>)>, Error> {
    let rows = db.query(FEED_SUBSCRIBERS, &[&shop]).await?;
    let of_feed = |(feed, cursor)| {
        let mut all: Vec<Subscriber> = rows.iter().map(|row| subscriber(row, cursor)).collect();
        all.retain(|webhook| webhook.events.iter().any(|kind| kind.feed() == Some(feed)));
        (!all.is_empty()).then_some((feed, all))
    };
    Ok([(Feed::Customers, "customers"), (Feed::Drafts, "drafts")].into_iter().filter_map(of_feed).collect())
}

pub async fn advance(tx: &Transaction, feed: Feed, webhooks: &[Subscriber], to: DateTime<Utc>) -> Result<(), Error> {
    let ids: Vec<Uuid> = webhooks.iter().map(|webhook| webhook.id).collect();
    let sql = match feed {
        Feed::Customers => ADVANCE_CUSTOMERS,
        Feed::Drafts => ADVANCE_DRAFTS,
    };
    tx.execute(sql, &[&ids, &to]).await.map(drop)
}

/// Takes deleted objects' data out of earlier messages, so that no retry or replay brings it back to a receiver.
pub async fn erase(tx: &Transaction, feed: Feed, ids: &[Uuid]) -> Result<(), Error> {
    let sql = match feed {
        Feed::Customers => ERASE_CUSTOMERS,
        Feed::Drafts => ERASE_DRAFTS,
    };
    tx.execute(sql, &[&ids]).await.map(drop)
}

pub async fn insert(
    tx: &Transaction,
    shop: Option<&str>,
    messages: &[Message],
    deliveries: &[NewDelivery],
) -> Result<(), Error> {
    let command = Command::new(ENQUEUE)
        .column(messages, |message| message.id)
        .column(messages, |message| message.kind.as_str())
        .column(messages, |message| message.object_id)
        .column(messages, |message| message.occurred_at)
        .column(messages, |message| message.refund.as_ref().map(json))
        .column(messages, |message| message.kind.source().map(Source::as_str))
        .column(messages, |message| message.body.as_deref())
        .column(deliveries, |delivery| delivery.id)
        .column(deliveries, |delivery| delivery.webhook_id)
        .column(deliveries, |delivery| delivery.message_id)
        .with(shop);
    tx.run(&command).await?;
    Ok(())
}

pub async fn due_jobs(db: &Connection, shop: Option<&str>) -> Result<Vec<Job>, Error> {
    let job = |row: &Row| {
        let name: Option<&str> = row.get("source");
        let source = Source::ALL.into_iter().find(|source| Some(source.as_str()) == name);
        row.get::<_, Option<Uuid>>("webhook_id").map(Job::Send).or(source.map(Job::Load))
    };
    Ok(db.query(DUE_JOBS, &[&shop]).await?.iter().filter_map(job).collect())
}

/// Returns messages whose data is due to be loaded.
pub async fn unloaded(
    db: &Connection,
    shop: Option<&str>,
    source: Source,
    limit: i64,
) -> Result<Vec<Message>, service::Error> {
    let message = |row: &Row| -> Result<Message, service::Error> {
        let (name, refund): (&str, Option<&str>) = (row.get("event_type"), row.get("refund"));
        Ok(Message {
            id: row.get("id"),
            kind: EventType::named(name).ok_or_else(|| service::Error::internal(format!("unknown event {name}")))?,
            object_id: row.get("object_id"),
            occurred_at: row.get::<_, DateTime<Utc>>("occurred_at"),
            refund: refund.map(json::from_str).transpose().map_err(service::Error::internal)?,
            body: None,
        })
    };
    db.query(UNLOADED, &[&source.as_str(), &limit, &shop]).await?.iter().map(message).collect()
}

/// Stores one body per message, and makes their deliveries due.
pub async fn store_bodies(tx: &Transaction, messages: &[Uuid], bodies: &[String]) -> Result<(), Error> {
    tx.execute(STORE_BODIES, &[&messages, &bodies]).await?;
    Ok(())
}

pub async fn postpone_load(tx: &Transaction, messages: &[Uuid], reason: &str) -> Result<(), Error> {
    tx.execute(POSTPONE_LOAD, &[&messages, &reason]).await?;
    Ok(())
}

/// Leases due deliveries of an enabled webhook. Fails if its secret cannot be decrypted, so that they wait without
/// using up their attempts.
pub async fn lease(
    tx: &Transaction,
    keyring: Keyring,
    webhook: Uuid,
    limit: i64,
    lease: Duration,
) -> Result<Vec<Leased>, service::Error> {
    let rows = tx.query(LEASE_DELIVERIES, &[&webhook, &limit, &lease.as_secs_f64()]).await?;
    let Some(first) = rows.first() else { return Ok(Vec::new()) };
    let secrets = signing_secrets(&keyring, &webhook.to_string(), first)?;
    let leased = |row: &Row| Leased {
        id: row.get("id"),
        message_id: row.get("message_id"),
        failures: row.get("failures"),
        body: row.get("body"),
        url: row.get("url"),
        secrets: secrets.clone(),
    };
    Ok(rows.iter().map(leased).collect())
}

fn signing_secrets(keyring: &Keyring, webhook: &str, row: &Row) -> Result<Vec<Token>, Unreadable> {
    let current = keyring.open_text(&SECRET, webhook, row.get("secret"))?;
    let (others, now_s) = replaced(row, webhook);
    Ok([Token::new(current)].into_iter().chain(others.signing(keyring, now_s)).collect())
}

pub async fn record(tx: &Transaction, results: &[Settled]) -> Result<(), Error> {
    let command = Command::new(RECORD_ATTEMPTS)
        .column(results, |result| result.id)
        .column(results, |result| result.status.as_str())
        .column(results, |result| result.failures)
        .column(results, |result| result.delay.map(|delay| delay.as_secs_f64()))
        .column(results, |result| result.attempt.as_ref().map(json));
    tx.run(&command).await?;
    Ok(())
}
