//! SQL for what an erasure waits for.

use chrono::{DateTime, Utc};
use database::{Connection, Error, Row, Transaction};
use domain::{CustomerId, OrderId, UserId};
use orders_client::erasure::{ErasureDelay, ErasureDelayReason};
use shop_settings::Shop;

use crate::after_sale::returns;
use crate::lifecycle::erasure::is_unfinished;
use crate::record::repository::{payment_status, variant};

/// The first unfinished part of a row of `orders`, as the name of an [`ErasureDelayReason`]; null if there is none.
/// Anybody can send a withdrawal with any order number, so only the customer's own counts.
macro_rules! unfinished_part {
    () => {
        concat!("CASE WHEN ", is_unfinished!(), " THEN 'OPEN_ORDER'
            WHEN balance_due IS NOT NULL THEN 'BALANCE_DUE'
            WHEN (SELECT bool_or(status NOT IN ('DECLINED', 'CLOSED')) FROM returns WHERE order_id = orders.id) THEN 'OPEN_RETURN'
            WHEN ", payment_status!(), " = 'REFUND_PENDING' THEN 'PENDING_REFUND'
            WHEN (SELECT bool_or(done_at IS NULL AND order_id = orders.id AND (return_id IS NOT NULL OR sender_id = customer_id))
                  FROM withdrawals WHERE customer_id = orders.user_id) THEN 'OPEN_WITHDRAWAL' END")
    };
}
pub(crate) use unfinished_part;

database::statements! {
    /// An order that has changed within the return period of `$2` days may still be returnable.
    DELAYING_ORDERS = concat!("SELECT id, user_id, coalesce(part, 'RETURN_PERIOD') AS reason,
            (SELECT number FROM order_keys WHERE order_id = own.id)
        FROM (SELECT id, user_id, ", unfinished_part!(), " AS part,
                     shipping_address IS NOT NULL AND updated_at > now() - make_interval(days => $2) AS is_recent
              FROM orders WHERE user_id = ANY ($1) OFFSET 0) AS own
        WHERE part IS NOT NULL OR is_recent ORDER BY id DESC");
    AWAITING_EMAIL = "SELECT DISTINCT user_id FROM mails WHERE sent_at IS NULL AND failed_at IS NULL AND user_id = ANY ($1)";
    CLOSED_USERS = "SELECT user_id FROM customer_users WHERE customer_id = $1 AND erasure_requested_at IS NOT NULL";
    /// An orders process of 0.6.0 reads a closure from the feed without marking it.
    QUEUE_UNMARKED = "INSERT INTO customer_changes (user_id)
        SELECT user_id FROM customer_users WHERE user_id = ANY ($1) AND erasure_requested_at IS NULL";
}

/// Lists the orders of these users that delay their erasure, newest first, each with its user.
pub async fn delays(db: &Connection, shop: &Shop, users: &[UserId]) -> Result<Vec<(UserId, ErasureDelay)>, Error> {
    let delay = |row: &Row| {
        let (order_id, order_number) = (row.get("id"), row.get("number"));
        (row.get("user_id"), ErasureDelay { order_id, order_number, reason: variant(row, "reason"), until: None })
    };
    let rows = db.query(DELAYING_ORDERS, &[&users, &shop.returns.days.cast_signed()]).await?;
    let mut delays = Vec::from_iter(rows.iter().map(delay));
    let is_finished = |delay: &ErasureDelay| delay.reason == ErasureDelayReason::ReturnPeriod;
    let finished = Vec::from_iter(delays.iter().filter(|(_, it)| is_finished(it)).map(|(_, it)| it.order_id));
    let periods = returns::repository::of_orders(db, shop, &finished, None).await?;
    let end = |id: OrderId| -> Option<DateTime<Utc>> { periods.iter().find(|it| it.order_id == id)?.returnable_until };
    delays.retain_mut(|(_, delay)| {
        delay.until = end(delay.order_id);
        delay.until.is_some() || !is_finished(delay)
    });
    Ok(delays)
}

/// Returns those of these users for whom an email is still to be sent.
pub async fn awaiting_email(db: &Connection, users: &[UserId]) -> Result<Vec<UserId>, Error> {
    Ok(db.query(AWAITING_EMAIL, &[&users]).await?.iter().map(|row| row.get("user_id")).collect())
}

/// Lists the users of a record who wait for erasure.
pub async fn closed_users(db: &Connection, id: CustomerId) -> Result<Vec<UserId>, Error> {
    Ok(db.query(CLOSED_USERS, &[&id]).await?.iter().map(|row| row.get("user_id")).collect())
}

/// Queues those of these closed users whom their record does not know to be closed.
pub async fn queue_unmarked(tx: &Transaction, users: &[UserId]) -> Result<(), Error> {
    tx.execute(QUEUE_UNMARKED, &[&users]).await.map(drop)
}
