//! SQL for withdrawals.

use database::{Connection, Error, OldRows, Row, ToSql, Transaction};
use domain::{OrderId, ReturnId, UserId};
use orders_client::OrderNumber;
use orders_client::withdrawals::{SubmitWithdrawal, Withdrawal, WithdrawalStatus};
use shop_settings::Shop;
use uuid::Uuid;

use super::model::{Receipt, Recent};

macro_rules! columns {
    () => {
        "id, received_at, name, order_number, email, emailed, order_id, return_id, done_at"
    };
}

/// The condition on a withdrawal that it is open. `$live` is a parameter: a live shop leaves test orders out. Without a
/// return, the order's number may be a typing error, so the withdrawal stays.
macro_rules! is_to_do {
    ($live:literal) => {
        concat!(
            "done_at IS NULL AND (",
            $live,
            " AND return_id IS NOT NULL
            AND (SELECT test FROM orders WHERE id = withdrawals.order_id)) IS NOT TRUE"
        )
    };
}

database::statements! {
    RECORDED_EMAIL = "SELECT email FROM customers WHERE id = (SELECT customer_id FROM customer_users WHERE user_id = $1)";
    /// Serialises submissions, so that concurrent ones cannot exceed the limits.
    LOCK_WITHDRAWALS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('orders.withdrawals')::bigint)";
    RECENT_WITHDRAWALS = "SELECT
            count(*) FILTER (WHERE network = $1 AND received_at > now() - interval '1 hour') AS from_network,
            count(*) FILTER (WHERE emailed AND lower(email) = lower($2)) AS to_address,
            count(*) FILTER (WHERE emailed AND received_at > now() - interval '1 hour') AS receipts
        FROM withdrawals WHERE received_at > now() - interval '1 day'";
    ORDER_WITH_NUMBER = "SELECT o.id, o.user_id FROM order_keys k JOIN orders o ON o.id = k.order_id WHERE k.number = $1";
    INSERT_WITHDRAWAL = concat!("INSERT INTO withdrawals
            (id, name, order_number, email, emailed, sender_id, network, order_id, customer_id)
        VALUES ($1, $2, $3, $4, $5, $6, $7, (SELECT order_id FROM order_keys WHERE number = $8),
                (SELECT user_id FROM orders WHERE id = (SELECT order_id FROM order_keys WHERE number = $8)))
        RETURNING ", columns!());
    LIST_WITHDRAWALS = concat!("SELECT ", columns!(), " FROM withdrawals
        WHERE ($1::boolean IS NULL OR (done_at IS NULL) = $1) AND ($2::uuid IS NULL OR id < $2)
          AND ($1 IS NOT TRUE OR ", is_to_do!("$4"), ")
        ORDER BY id DESC LIMIT $3");
    /// The email address alone does not prove ownership, because anyone can register with any address.
    OWN_WITHDRAWALS = concat!("SELECT ", columns!(), " FROM withdrawals
        WHERE sender_id = $1 OR (customer_id = $1 AND lower(email) = lower($2)) ORDER BY id DESC LIMIT 1000");
    WITHDRAWALS_OF_ADDRESS = concat!("SELECT ", columns!(), " FROM withdrawals
        WHERE lower(email) = lower($1) OR sender_id = ANY ($2) OR customer_id = ANY ($2) AND return_id IS NOT NULL
        ORDER BY received_at");
    COUNT_OPEN_WITHDRAWALS = concat!("SELECT count(*)::int FROM withdrawals WHERE ", is_to_do!("$1"));
    COMPLETE_WITHDRAWAL = "UPDATE withdrawals SET done_at = now() WHERE id = $1 AND done_at IS NULL";
    LINK_WITHDRAWAL = "UPDATE withdrawals SET return_id = $2 WHERE id = $1";
    COMPLETE_WITH_RETURN = "UPDATE withdrawals SET done_at = now() WHERE return_id = $1 AND done_at IS NULL";
    FIND_WITHDRAWAL = "SELECT id FROM withdrawals WHERE id = $1";
    /// Open withdrawals stay until a later run.
    FORGET_WITHDRAWALS = concat!("WITH page AS MATERIALIZED (
            SELECT id, done_at IS NULL AS waits FROM withdrawals
            WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), "
            ORDER BY id LIMIT 1000),
        forgotten AS (
            DELETE FROM withdrawals WHERE id = ANY (ARRAY(SELECT id FROM page WHERE NOT waits)) RETURNING id)
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits,
               (SELECT count(*) FROM forgotten) AS done");
}

/// Creates the job that deletes the withdrawals that are done and were received more than `kept_days` days ago.
pub fn old(kept_days: i32) -> OldRows {
    OldRows::new(FORGET_WITHDRAWALS, kept_days)
}

/// Blocks other submissions until the transaction ends, and counts the recent ones.
pub async fn lock_recent(tx: &Transaction, network: Option<&str>, email: &str) -> Result<Recent, Error> {
    tx.execute(LOCK_WITHDRAWALS, &[]).await?;
    let row = tx.query_one(RECENT_WITHDRAWALS, &[&network, &email]).await?;
    Ok(Recent {
        from_network: row.get("from_network"),
        to_address: row.get("to_address"),
        receipts: row.get("receipts"),
    })
}

/// Returns the id and the customer of the order with this number.
pub async fn order_with_number(db: &Connection, number: &OrderNumber) -> Result<Option<(OrderId, UserId)>, Error> {
    Ok(db.query_opt(ORDER_WITH_NUMBER, &[&number.as_str()]).await?.map(|row| (row.get("id"), row.get("user_id"))))
}

/// Stores a withdrawal, linked to the order with its number if there is one.
pub async fn insert(
    tx: &Transaction,
    input: &SubmitWithdrawal,
    sender: Option<UserId>,
    network: Option<&str>,
    receipt: Receipt,
) -> Result<Withdrawal, Error> {
    let parsed = input.order_number.parse::<OrderNumber>().ok();
    let (id, number, emailed) = (Uuid::now_v7(), parsed.as_ref().map(OrderNumber::as_str), receipt == Receipt::Emailed);
    let params: [&(dyn ToSql + Sync); 8] =
        [&id, &input.name, &input.order_number, &input.email, &emailed, &sender, &network, &number];
    Ok(withdrawal(&tx.query_one(INSERT_WITHDRAWAL, &params).await?))
}

/// Lists the withdrawals before the id `after`, newest first.
pub async fn list(
    db: &Connection,
    shop: &Shop,
    status: Option<WithdrawalStatus>,
    after: Option<Uuid>,
    rows: i64,
) -> Result<Vec<Withdrawal>, Error> {
    let is_open = status.map(|status| status == WithdrawalStatus::Open);
    Ok(db.query(LIST_WITHDRAWALS, &[&is_open, &after, &rows, &shop.live]).await?.iter().map(withdrawal).collect())
}

/// Lists a user's own withdrawals, newest first.
pub async fn of_user(db: &Connection, user: UserId, email: &str) -> Result<Vec<Withdrawal>, Error> {
    Ok(db.query(OWN_WITHDRAWALS, &[&user, &email]).await?.iter().map(withdrawal).collect())
}

/// Counts the withdrawals that are not done.
pub async fn count_open(db: &Connection, shop: &Shop) -> Result<i32, Error> {
    Ok(db.query_one(COUNT_OPEN_WITHDRAWALS, &[&shop.live]).await?.get(0))
}

/// Marks a withdrawal as done. Returns whether it was open.
pub async fn complete(tx: &Transaction, id: Uuid) -> Result<bool, Error> {
    Ok(tx.execute(COMPLETE_WITHDRAWAL, &[&id]).await? > 0)
}

/// Records the return that handles a withdrawal.
pub async fn link(tx: &Transaction, id: Uuid, handled_by: ReturnId) -> Result<(), Error> {
    tx.execute(LINK_WITHDRAWAL, &[&id, &handled_by]).await.map(drop)
}

/// Marks the withdrawals that a return handled as done.
pub async fn complete_with_return(tx: &Transaction, id: ReturnId) -> Result<(), Error> {
    tx.execute(COMPLETE_WITH_RETURN, &[&id]).await.map(drop)
}

/// Returns whether a withdrawal exists.
pub async fn exists(db: &Connection, id: Uuid) -> Result<bool, Error> {
    Ok(db.query_opt(FIND_WITHDRAWAL, &[&id]).await?.is_some())
}

fn withdrawal(row: &Row) -> Withdrawal {
    Withdrawal {
        id: row.get("id"),
        received_at: row.get("received_at"),
        name: row.get("name"),
        order_number: row.get("order_number"),
        email: row.get("email"),
        emailed: row.get("emailed"),
        order_id: row.get("order_id"),
        return_id: row.get("return_id"),
        done_at: row.get("done_at"),
    }
}

/// Lists the withdrawals that name this email address, or are proven to come from these users.
pub async fn of_customer(db: &Connection, email: &str, users: &[UserId]) -> Result<Vec<Withdrawal>, Error> {
    Ok(db.query(WITHDRAWALS_OF_ADDRESS, &[&email, &users]).await?.iter().map(withdrawal).collect())
}

/// Returns the email address in the customer record of a user.
pub async fn recorded_email(db: &Connection, user: UserId) -> Result<Option<String>, Error> {
    Ok(db.query_opt(RECORDED_EMAIL, &[&user]).await?.and_then(|row| row.get(0)))
}
