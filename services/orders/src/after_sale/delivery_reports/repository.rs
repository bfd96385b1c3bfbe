//! SQL for the queue of delivery reports. Each statement commits on its own.

use database::{Database, Error};
use domain::OrderId;
use payments_client::protection::MAX_UNSHIPPED_ORDERS;
use uuid::Uuid;

database::statements! {
    /// The lease keeps an order's reports in sequence. A retry follows after 2 s, doubling up to an hour.
    LEASE_REPORT = "UPDATE delivery_reports
        SET leased_until = now() + interval '20 seconds', attempts = attempts + 1,
            due_at = now() + least(2 << least(attempts, 11), 3600) * interval '1 second'
        WHERE order_id = (SELECT order_id FROM delivery_reports WHERE due_at <= now() AND (leased_until > now()) IS NOT TRUE
                          ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING order_id, token";
    FINISH_REPORT = "DELETE FROM delivery_reports WHERE order_id = $1 AND token = $2";
    RELEASE_REPORT = "UPDATE delivery_reports SET leased_until = NULL WHERE order_id = $1";
    /// PayPal can also pay the balance of an edit or of a manual method.
    UNSHIPPED_ORDERS = "SELECT id FROM (
            SELECT id, edited, payment_method FROM orders WHERE status = 'CONFIRMED' ORDER BY id DESC LIMIT 10000) AS newest
        WHERE edited OR payment_method IN ('paypal', 'bank_transfer', 'cash_on_delivery') ORDER BY id DESC LIMIT $1";
}

/// Returns the newest orders that have yet to ship and can have a PayPal payment.
pub(super) async fn unshipped(database: &Database) -> Result<Vec<OrderId>, Error> {
    let rows = database.read().await?.query(UNSHIPPED_ORDERS, &[&i64::from(MAX_UNSHIPPED_ORDERS)]).await?;
    Ok(rows.iter().map(|row| row.get("id")).collect())
}

/// Leases the report that has been due longest, and returns its order and token.
pub(super) async fn lease(database: &Database) -> Result<Option<(OrderId, Uuid)>, Error> {
    let row = database.write_autocommit().await?.query_opt(LEASE_REPORT, &[]).await?;
    Ok(row.map(|row| (row.get("order_id"), row.get("token"))))
}

/// Deletes a report that was sent, unless its order has changed since.
pub(super) async fn finish(database: &Database, order: OrderId, token: Uuid) -> Result<(), Error> {
    database.write_autocommit().await?.execute(FINISH_REPORT, &[&order, &token]).await.map(drop)
}

pub(super) async fn release(database: &Database, order: OrderId) -> Result<(), Error> {
    database.write_autocommit().await?.execute(RELEASE_REPORT, &[&order]).await.map(drop)
}
