//! SQL for the queue of delivery reports. Each statement commits on its own.

use database::{Database, Error};
use domain::OrderId;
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
