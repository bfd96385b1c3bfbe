//! SQL that finds and erases what has outlived the retention period.

use database::{Command, Connection, Error, OldRows, Transaction};
use domain::UserId;
use users_client::erasure::IdleGuest;

use crate::customers::erasure::repository::unfinished_part;
use crate::lifecycle::erasure::{erase_finished, is_unfinished};
use crate::record::repository::payment_status;

/// The result for [`OldRows`]. An import can add old rows at any time, so each scan starts at the first id.
macro_rules! progress {
    () => {
        " SELECT (SELECT id FROM done ORDER BY id DESC LIMIT 1) AS last, repeat('0', 32)::uuid AS waits, (SELECT count(*) FROM done) AS done"
    };
}

/// The array of all users of the customer to whom `$user` belongs.
macro_rules! users_with {
    ($user:literal) => {
        concat!(
            "(",
            $user,
            " || ARRAY(SELECT user_id FROM customer_users
            WHERE customer_id = (SELECT customer_id FROM customer_users WHERE user_id = ",
            $user,
            ")))"
        )
    };
}

/// The time from which the period counts for an array of users; null if they have never bought. An imported order counts
/// from its import or the upgrade, whichever is later.
macro_rules! last_purchase {
    ($users:expr) => {
        concat!("(SELECT max(greatest(
                (SELECT max(created_at) FROM orders WHERE user_id = buyer AND status <> 'COMPENSATED'),
                (SELECT max(greatest(imported_at, (SELECT upgraded_at FROM retention_start))) FROM imported_orders WHERE user_id = buyer)))
            FROM unnest(", $users, ") AS buyer)")
    };
}

macro_rules! old_orders {
    () => {
        concat!("id > $1 AND id < ", database::first_id_days_ago!("$2"), " ORDER BY id LIMIT 1000")
    };
}

macro_rules! forget_imported {
    ($is_due:expr) => {
        concat!("WITH done AS (
            UPDATE imported_orders SET erased = 'addresses', record = without_erased(record, 'addresses') WHERE id = ANY (ARRAY(
                SELECT id FROM imported_orders old
                WHERE id > $1 AND erased IS NULL AND imported_at < now() - make_interval(days => $2) AND ", $is_due, "
                ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED))
            RETURNING id)", progress!())
    };
}

database::statements! {
    FORGET_BY_AGE = erase_finished!(old_orders!(), on_request = false, unless = "false");
    FORGET_BY_CUSTOMER = erase_finished!(old_orders!(), on_request = false, unless = concat!("(shipping_address IS NOT NULL AND (",
        last_purchase!(users_with!("orders.user_id")), " > now() - make_interval(days => $2) OR ", unfinished_part!(), " IS NOT NULL)) IS TRUE"));
    FORGET_FAILED = erase_finished!("user_id = ANY ($1) AND status = 'COMPENSATED'", on_request = false, unless = "false");
    FORGET_IMPORTED_BY_AGE = forget_imported!("true");
    FORGET_IMPORTED_BY_CUSTOMER = forget_imported!(concat!("greatest(imported_at, (SELECT upgraded_at FROM retention_start), ",
        last_purchase!(users_with!("old.user_id")), ") < now() - make_interval(days => $2)"));
    PRUNE_IMPORTED = concat!("WITH done AS (DELETE FROM imported_orders WHERE id = ANY (ARRAY(
            SELECT id FROM imported_orders WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), "
            ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED))
        RETURNING id, user_id),
        queued AS (INSERT INTO customer_changes (user_id) SELECT DISTINCT user_id FROM done WHERE user_id IS NOT NULL)", progress!());
    /// `$4` is the period, `$5` that of guests who have never bought, and `$6` the age that replaces both.
    EXPIRED_GUESTS = concat!("WITH guests AS MATERIALIZED (
            SELECT *, coalesce((SELECT customer_id FROM customer_users WHERE user_id = guest.id), id) AS person
            FROM unnest($1::uuid[], $2::timestamptz[], $3::boolean[]) AS guest (id, created_at, is_imported)),
        people AS MATERIALIZED (
            SELECT person, users, ", last_purchase!("users"), " AS bought_at
            FROM (SELECT DISTINCT person FROM guests) AS known,
                 LATERAL (SELECT person || ARRAY(SELECT user_id FROM customer_users WHERE customer_id = person) AS users OFFSET 0) AS own),
        due AS MATERIALIZED (
            SELECT person, users, array_agg(id) AS ids FROM guests JOIN people USING (person)
            WHERE CASE WHEN is_imported THEN greatest(created_at, bought_at, (SELECT upgraded_at FROM retention_start)) + make_interval(days => $4)
                       WHEN $6::int IS NOT NULL THEN created_at + make_interval(days => $6)
                       WHEN bought_at IS NULL THEN created_at + make_interval(days => $5)
                       ELSE bought_at + make_interval(days => $4) END < now()
            GROUP BY person, users)
        SELECT unnest(ids) FROM due
        WHERE (SELECT consent_at FROM customers WHERE id = person) IS NULL AND (
            SELECT bool_or(", unfinished_part!(), " IS NOT NULL OR status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AND (
                SELECT bool_or(download AND cancelled + credited < quantity) FROM order_items WHERE order_id = orders.id))
            FROM orders WHERE user_id = ANY (users)) IS NOT TRUE");
    /// Their ids are UUIDs of version 8. A record's id tells when it was made, but that of an import is backdated.
    BUYERS_WITHOUT_USER = "SELECT user_id, (SELECT created_at FROM customers WHERE id = customer_id), changed_by
        FROM customer_users u LEFT JOIN LATERAL (SELECT changed_by FROM imported_buyers WHERE user_id = u.user_id OFFSET 0) AS imported ON true
        WHERE user_id > $1 AND substr(user_id::text, 15, 1) = '8'
          AND (SELECT account_id FROM customers WHERE id = customer_id) IS NULL
        ORDER BY user_id LIMIT 1000";
    IS_UPGRADED = "SELECT FROM retention_start";
}

/// The retention period of order addresses, and its start.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Period {
    /// Days after the customer's last order.
    OfCustomer(i32),
    /// Days after each order, or its import.
    OfOrder(i32),
}

impl Period {
    pub fn days(self) -> i32 {
        let (Period::OfCustomer(days) | Period::OfOrder(days)) = self;
        days
    }

    /// Creates the scan that erases the addresses and notes of finished orders.
    pub fn addresses(self) -> OldRows {
        match self {
            Period::OfCustomer(days) => OldRows::new(FORGET_BY_CUSTOMER, days),
            Period::OfOrder(days) => OldRows::new(FORGET_BY_AGE, days),
        }
    }

    /// Creates the scan that erases the addresses of imported orders.
    pub fn imported_addresses(self) -> OldRows {
        match self {
            Period::OfCustomer(days) => OldRows::new(FORGET_IMPORTED_BY_CUSTOMER, days),
            Period::OfOrder(days) => OldRows::new(FORGET_IMPORTED_BY_AGE, days),
        }
    }
}

/// Creates the scan that deletes imported orders that were placed more than `kept_days` days ago.
pub fn old_imported_orders(kept_days: i32) -> OldRows {
    OldRows::new(PRUNE_IMPORTED, kept_days)
}

/// The periods of guests, in days.
#[derive(Clone, Copy)]
pub struct GuestPeriods {
    /// After the customer's last order.
    pub of_buyers: i32,
    /// After the creation of a guest who has never bought.
    pub of_others: i32,
    /// The age that replaces both, except for imported guests.
    pub fixed: Option<i32>,
}

/// Returns those of these guests whose period has ended, and whom no consent, download or open business keeps.
pub async fn expired(db: &Connection, guests: &[IdleGuest], periods: GuestPeriods) -> Result<Vec<UserId>, Error> {
    let query = Command::read(EXPIRED_GUESTS)
        .column(guests, |guest| guest.id)
        .column(guests, |guest| guest.created_at)
        .column(guests, |guest| guest.is_imported)
        .with(periods.of_buyers)
        .with(periods.of_others)
        .with(periods.fixed);
    Ok(db.run(&query).await?.iter().map(|row| row.get(0)).collect())
}

/// Lists a page of the buyers without an email address and account, as if they were guests.
pub async fn buyers_without_user(db: &Connection, after: UserId) -> Result<Vec<IdleGuest>, Error> {
    let buyer = |row: &database::Row| {
        let import = row.get::<_, Option<uuid::Uuid>>("changed_by").and_then(|id| id.get_timestamp());
        let imported_at = import.and_then(|at| chrono::DateTime::from_timestamp(at.to_unix().0.cast_signed(), 0));
        // No setting for guests applies to them, as to imported ones.
        IdleGuest {
            id: row.get("user_id"),
            created_at: imported_at.unwrap_or(row.get("created_at")),
            is_imported: true,
        }
    };
    Ok(db.query(BUYERS_WITHOUT_USER, &[&after]).await?.iter().map(buyer).collect())
}

/// Erases the addresses of these users' failed orders.
pub async fn forget_failed_orders(tx: &Transaction, users: &[UserId]) -> Result<(), Error> {
    tx.query_one(FORGET_FAILED, &[&users]).await.map(drop)
}

/// Returns whether the shop had customers before it had a retention period.
pub async fn is_upgraded(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_opt(IS_UPGRADED, &[]).await?.is_some())
}
