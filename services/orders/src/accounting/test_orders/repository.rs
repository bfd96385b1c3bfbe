//! SQL that marks test orders.

use database::{Error, Transaction, outbox};
use domain::OrderId;
use events::{Draft, OrderMarkedAsTest};

use crate::SERVICE;

database::statements! {
    /// Skips orders that another transaction has locked.
    MARK_AS_TEST = "WITH marked AS (
            UPDATE orders SET test = true WHERE id = ANY (ARRAY(
                SELECT id FROM orders WHERE id = ANY ($1) AND NOT test FOR NO KEY UPDATE SKIP LOCKED))
            RETURNING id, version, saga_correlation_id),
        sold AS (UPDATE sales SET test = true WHERE order_id = ANY (ARRAY(SELECT id FROM marked)))
        SELECT id, version, saga_correlation_id FROM marked";
}

/// Marks these orders as test orders. Returns those that were not marked yet, and publishes an event for each.
pub(super) async fn mark(tx: &Transaction, orders: &[OrderId]) -> Result<Vec<OrderId>, Error> {
    let draft = |row: &database::Row| {
        let event = OrderMarkedAsTest { order_id: row.get("id") };
        Draft::new(&event, row.get("version"), row.get("saga_correlation_id"), SERVICE)
    };
    let marked = tx.query(MARK_AS_TEST, &[&orders]).await?;
    let drafts: Vec<Draft> = marked.iter().map(draft).collect();
    outbox::record(tx, &drafts).await?;
    Ok(marked.iter().map(|row| row.get("id")).collect())
}
