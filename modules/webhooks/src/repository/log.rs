//! SQL for the delivery log: reading, replaying and pruning.

use database::{Connection, Error, Row, Transaction};
use uuid::Uuid;
use webhooks_client::{WebhookDelivery, WebhookDeliveryStatus};

use crate::model::header_id;

const KEPT_DAYS: i32 = 30;

macro_rules! delivery_columns {
    () => {
        "d.id, d.webhook_id, d.message_id, d.status, d.created_at, d.attempts::text AS attempts,
         CASE WHEN d.next_attempt_at < d.created_at THEN d.created_at ELSE d.next_attempt_at END AS next_attempt_at,
         m.event_type, m.object_id, m.load_error, m.body"
    };
}

database::statements! {
    /// The deliveries of a deleted webhook stay until they expire, but are not found.
    DELIVERY = concat!("SELECT ", delivery_columns!(), " FROM webhook_deliveries d
        CROSS JOIN LATERAL (SELECT * FROM webhook_messages WHERE id = d.message_id LIMIT 1) AS m
        WHERE d.id = $1 AND EXISTS (SELECT FROM webhooks WHERE id = d.webhook_id)");
    /// Merges one index range per status, so that one index serves the log with and without a filter.
    DELIVERIES = concat!("SELECT ", delivery_columns!(), " FROM (
            SELECT found.* FROM unnest($2::text[]) AS wanted (status) CROSS JOIN LATERAL (
                SELECT * FROM webhook_deliveries WHERE webhook_id = $1 AND status = wanted.status AND id < $3
                ORDER BY id DESC LIMIT $4) AS found
            ORDER BY id DESC LIMIT $4) AS d
        CROSS JOIN LATERAL (SELECT * FROM webhook_messages WHERE id = d.message_id LIMIT 1) AS m
        ORDER BY d.id DESC");
    /// Makes a delivery due before all others, and restarts its retries.
    SEND_NEXT = "UPDATE webhook_deliveries SET status = 'PENDING', failures = 0,
            next_attempt_at = CASE WHEN NOT awaits_body THEN 'epoch'::timestamptz END
        WHERE id = $1";
    REPLAY_FAILED = "UPDATE webhook_deliveries SET status = 'PENDING', failures = 0, next_attempt_at = now()
        WHERE id = ANY (ARRAY(
            SELECT id FROM webhook_deliveries WHERE webhook_id = $1 AND status = 'FAILED' ORDER BY id LIMIT 10000))";
    /// The pending deliveries of enabled webhooks, and the age of the oldest.
    BACKLOG = "SELECT coalesce(sum(pending), 0)::float8 AS pending,
            coalesce(extract(epoch FROM now() - min(oldest)), 0)::float8 AS age_s
        FROM (SELECT
                (SELECT count(*) FROM webhook_deliveries WHERE webhook_id = w.id AND status = 'PENDING') AS pending,
                (SELECT created_at FROM webhook_deliveries WHERE webhook_id = w.id AND status = 'PENDING'
                    ORDER BY id LIMIT 1) AS oldest
            FROM webhooks w WHERE enabled) AS backlogs";
    PRUNE_DELIVERIES = concat!("DELETE FROM webhook_deliveries WHERE id = ANY (ARRAY(
        SELECT id FROM webhook_deliveries WHERE id < ", database::first_id_days_ago!("$1"), " ORDER BY id LIMIT 5000))");
    /// An hour later than the deliveries, whose ids come from another clock.
    PRUNE_MESSAGES = "DELETE FROM webhook_messages WHERE id = ANY (ARRAY(
        SELECT id FROM webhook_messages WHERE created_at < now() - make_interval(days => $1, hours => 1)
        ORDER BY created_at LIMIT 5000))";
}

pub async fn find(db: &Connection, id: Uuid) -> Result<Option<WebhookDelivery>, service::Error> {
    db.query_opt(DELIVERY, &[&id]).await?.as_ref().map(delivery).transpose()
}

/// Lists a webhook's deliveries that are older than `before`, newest first.
pub async fn list(
    db: &Connection,
    webhook: Uuid,
    status: Option<WebhookDeliveryStatus>,
    before: Option<Uuid>,
    rows: i64,
) -> Result<Vec<WebhookDelivery>, service::Error> {
    let wanted =
        WebhookDeliveryStatus::ALL.into_iter().filter(|candidate| status.is_none_or(|status| status == *candidate));
    let statuses: Vec<&str> = wanted.map(WebhookDeliveryStatus::as_str).collect();
    let before = before.unwrap_or(Uuid::max());
    db.query(DELIVERIES, &[&webhook, &statuses, &before, &rows]).await?.iter().map(delivery).collect()
}

pub async fn send_next(tx: &Transaction, delivery: Uuid) -> Result<(), Error> {
    tx.execute(SEND_NEXT, &[&delivery]).await?;
    Ok(())
}

pub async fn replay_failed(tx: &Transaction, webhook: Uuid) -> Result<u64, Error> {
    tx.execute(REPLAY_FAILED, &[&webhook]).await
}

/// Returns the number of pending deliveries, and the age of the oldest in seconds.
pub async fn backlog(db: &Connection) -> Result<(f64, f64), Error> {
    let row = db.query_one(BACKLOG, &[]).await?;
    Ok((row.get("pending"), row.get("age_s")))
}

/// Deletes some expired rows, deliveries first, and returns their number.
pub async fn prune(tx: &Transaction) -> Result<u64, Error> {
    let deliveries = tx.execute(PRUNE_DELIVERIES, &[&KEPT_DAYS]).await?;
    if deliveries > 0 {
        return Ok(deliveries);
    }
    tx.execute(PRUNE_MESSAGES, &[&KEPT_DAYS]).await
}

fn delivery(row: &Row) -> Result<WebhookDelivery, service::Error> {
    let name: &str = row.get("status");
    let status = WebhookDeliveryStatus::from_name(name);
    Ok(WebhookDelivery {
        id: row.get("id"),
        webhook_id: row.get("webhook_id"),
        message_id: header_id(row.get("message_id")),
        event_type: row.get("event_type"),
        object_id: row.get("object_id"),
        status: status.ok_or_else(|| service::Error::internal(format!("unknown delivery status {name}")))?,
        created_at: row.get("created_at"),
        next_attempt_at: row.get("next_attempt_at"),
        waiting_reason: row.get("load_error"),
        payload: row.get("body"),
        attempts: json::from_str(row.get::<_, &str>("attempts")).map_err(service::Error::internal)?,
    })
}
