//! SQL for reconciliation: scans confirmed and finished orders by id.

use database::{Connection, Error, Transaction, outbox};
use events::{Draft, OrderId, OrderMarkedAsTest, OrderStatus};

use crate::SERVICE;

database::statements! {
    ENDED = "SELECT id, status FROM orders
        WHERE ($1::uuid IS NULL OR id > $1)
          AND status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
        ORDER BY id LIMIT $2";
    AMONG = "SELECT id, status FROM orders WHERE id = ANY ($1)";
    /// Skips locked orders until the next round.
    MARK_AS_TEST = "WITH marked AS (
            UPDATE orders SET test = true WHERE id = ANY (ARRAY(
                SELECT id FROM orders WHERE id = ANY ($1) AND NOT test FOR NO KEY UPDATE SKIP LOCKED))
            RETURNING id, version, saga_correlation_id),
        sold AS (UPDATE sales SET test = true WHERE order_id = ANY (ARRAY(SELECT id FROM marked)))
        SELECT id, version, saga_correlation_id FROM marked";
}

/// Returns up to `limit` confirmed or finished orders with an id greater than `after`.
pub(super) async fn ended(
    db: &Connection,
    after: Option<OrderId>,
    limit: i64,
) -> Result<Vec<(OrderId, OrderStatus)>, Error> {
    Ok(db.query(ENDED, &[&after, &limit]).await?.iter().map(order).collect())
}

/// Returns the current status of these orders.
pub(super) async fn among(db: &Connection, orders: &[OrderId]) -> Result<Vec<(OrderId, OrderStatus)>, Error> {
    Ok(db.query(AMONG, &[&orders]).await?.iter().map(order).collect())
}

/// Marks these orders as test orders, and publishes an event for each that was not marked yet.
pub(super) async fn mark_as_test(tx: &Transaction, orders: Vec<OrderId>) -> Result<(), Error> {
    let draft = |row: &database::Row| {
        let event = OrderMarkedAsTest { order_id: row.get("id") };
        Draft::new(&event, row.get("version"), row.get("saga_correlation_id"), SERVICE)
    };
    let marked: Vec<Draft> = tx.query(MARK_AS_TEST, &[&orders]).await?.iter().map(draft).collect();
    outbox::record(tx, &marked).await?;
    Ok(())
}

fn order(row: &database::Row) -> (OrderId, OrderStatus) {
    let status = row.get::<_, &str>("status").parse().expect("the column's CHECK allows only known states");
    (row.get("id"), status)
}
