//! The feed of draft order events, which a trigger writes.
//!
//! Webhooks poll it, as they do the customers' feed: an earlier release would dead-letter a message of a new type.

use chrono::{DateTime, Utc};
use database::{Connection, Database, Error, Row, Transaction};
use domain::DraftOrderId;
use orders_client::drafts::{DraftOrderEvent, DraftOrderEventKind};

use super::repository;

database::statements! {
    DRAFT_EVENTS = "SELECT at, draft_id, kind FROM draft_order_events WHERE at > $1 ORDER BY at LIMIT 100";
    FORGET_DRAFT_EVENTS = "DELETE FROM draft_order_events WHERE at = ANY (ARRAY(
        SELECT at FROM draft_order_events WHERE at < now() - interval '30 days' ORDER BY at LIMIT 1000))";
}

/// Lists the oldest events after a time.
pub async fn since(db: &Connection, time: Option<DateTime<Utc>>) -> Result<Vec<DraftOrderEvent>, Error> {
    let rows = db.query(DRAFT_EVENTS, &[&time.unwrap_or_default().max(DateTime::UNIX_EPOCH)]).await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let ids: Vec<DraftOrderId> = rows.iter().map(|row| row.get("draft_id")).collect();
    let drafts = repository::by_ids(db, &ids).await?;
    let event = |(row, draft_id): (&Row, DraftOrderId)| DraftOrderEvent {
        at: row.get("at"),
        draft_id,
        kind: match row.get::<_, &str>("kind") {
            "created" => DraftOrderEventKind::Created,
            "completed" => DraftOrderEventKind::Completed,
            "deleted" => DraftOrderEventKind::Deleted,
            _ => DraftOrderEventKind::Updated,
        },
        draft: drafts.iter().find(|draft| draft.id == draft_id).cloned(),
    };
    Ok(rows.iter().zip(ids).map(event).collect())
}

/// Deletes the events that have expired.
pub async fn prune(database: &Database) -> Result<(), Error> {
    while database.write_batch(|tx| Box::pin(prune_batch(tx))).await? > 0 {}
    Ok(())
}

async fn prune_batch(tx: &Transaction) -> Result<u64, Error> {
    tx.execute(FORGET_DRAFT_EVENTS, &[]).await
}
