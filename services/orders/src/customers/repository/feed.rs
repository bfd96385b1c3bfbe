//! SQL for the feed of customer events, which triggers write.
//!
//! Webhooks poll it. A message per change would cost every shop, and an earlier release would dead-letter it.

use chrono::{DateTime, Utc};
use database::{Connection, Database, Error, Row, Transaction};
use domain::CustomerId;
use orders_client::customers::{CustomerEvent, CustomerEventKind};
use uuid::Uuid;

use crate::customers::repository;

database::statements! {
    CUSTOMER_EVENTS = "SELECT at, customer_id, kind, changes_consent FROM customer_events WHERE at > $1 ORDER BY at LIMIT 100";
    FORGET_CUSTOMER_EVENTS = "DELETE FROM customer_events WHERE at = ANY (ARRAY(
        SELECT at FROM customer_events WHERE at < now() - interval '30 days' ORDER BY at LIMIT 1000))";
}

/// Lists the oldest events after a time.
pub async fn since(db: &Connection, time: Option<DateTime<Utc>>) -> Result<Vec<CustomerEvent>, Error> {
    let rows = db.query(CUSTOMER_EVENTS, &[&time.unwrap_or_default().max(DateTime::UNIX_EPOCH)]).await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let ids: Vec<Uuid> = rows.iter().map(|row| row.get("customer_id")).collect();
    let customers = repository::by_ids(db, &ids).await?;
    let event = |row: &Row| {
        let customer_id: CustomerId = row.get("customer_id");
        CustomerEvent {
            at: row.get("at"),
            customer_id,
            kind: match row.get::<_, &str>("kind") {
                "created" => CustomerEventKind::Created,
                "deleted" => CustomerEventKind::Deleted,
                _ => CustomerEventKind::Updated,
            },
            changes_consent: row.get("changes_consent"),
            customer: customers.iter().find(|customer| customer.id == customer_id).cloned(),
        }
    };
    Ok(rows.iter().map(event).collect())
}

/// Deletes the events that have expired.
pub async fn prune(database: &Database) -> Result<(), Error> {
    while database.write_batch(|tx| Box::pin(prune_batch(tx))).await? > 0 {}
    Ok(())
}

async fn prune_batch(tx: &Transaction) -> Result<u64, Error> {
    tx.execute(FORGET_CUSTOMER_EVENTS, &[]).await
}
