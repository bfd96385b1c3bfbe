//! SQL for the limit on declined payments.

use std::time::Duration;

use database::{Command, Connection, Database, Error};
use domain::{CartId, OrderId, UserId};
use service::NetworkLimit;

database::statements! {
    COUNT_DECLINES = service::count_per_network!("declined_payments");
    RECORD_DECLINES = "INSERT INTO declined_payments (order_id, network, expires_at)
        SELECT id, network, now() + $2::float8 * interval '1 second' FROM orders WHERE id = ANY ($1) AND network IS NOT NULL
        ON CONFLICT DO NOTHING";
    IS_ORDERED = "SELECT FROM (SELECT cart_id, status FROM orders WHERE user_id = $1 OFFSET 0) AS own
        WHERE cart_id = $2 AND status NOT IN ('FAILED', 'COMPENSATED', 'CANCELLING', 'CANCELLED') LIMIT 1";
    /// Scans the table, which holds only recent rows. The subtraction keeps the planner off the index by network.
    PRUNE_DECLINES = "DELETE FROM declined_payments WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM declined_payments WHERE expires_at - now() < interval '0' LIMIT 10000))";
}

/// Creates the limit on declines per network.
pub fn limit(database: Database, declines: u32) -> NetworkLimit {
    NetworkLimit::new(database, COUNT_DECLINES, declines)
}

/// Builds the command that counts these orders against their networks for the length of `window`.
pub fn record<'a>(orders: Vec<OrderId>, window: Duration) -> Command<'a> {
    Command::new(RECORD_DECLINES).with(orders).with(window.as_secs_f64())
}

/// Returns whether a user's cart has an order that has neither failed nor been cancelled.
pub async fn is_ordered(db: &Connection, user: UserId, cart: CartId) -> Result<bool, Error> {
    Ok(db.query_opt(IS_ORDERED, &[&user, &cart]).await?.is_some())
}

/// Deletes the declines that no longer count.
pub async fn prune(database: &Database) -> Result<(), Error> {
    let db = database.write_autocommit().await?;
    while db.execute(PRUNE_DECLINES, &[]).await? > 0 {}
    Ok(())
}
