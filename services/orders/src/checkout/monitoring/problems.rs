//! The orders service's checks for the list of problems.

use database::Database;
use service::Error;

database::statements! {
    STUCK_SAGAS = "SELECT count(*) AS sagas FROM saga_states
        WHERE status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') AND status = 'STUCK'";
    /// Only the shop can delay these two states. In the next, an order may wait for its shopper.
    STALLED_SAGAS = "SELECT count(*) AS sagas FROM saga_states
        WHERE status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
            AND status IN ('PENDING', 'CART_VALIDATED') AND created_at < now() - interval '5 minutes'";
}

/// Describes the orders whose compensation has used up its attempts, if there are any.
pub async fn stuck(database: Database) -> Result<Option<String>, Error> {
    let count: i64 = database.read().await?.query_one(STUCK_SAGAS, &[]).await?.get("sagas");
    Ok((count > 0).then(|| format!("Stuck orders: {count}")))
}

/// Describes the orders that were accepted but do not advance, if there are any.
pub async fn stalled(database: Database) -> Result<Option<String>, Error> {
    let count: i64 = database.read().await?.query_one(STALLED_SAGAS, &[]).await?.get("sagas");
    Ok((count > 0).then(|| format!("Orders without a stock reservation after 5 minutes: {count}")))
}
