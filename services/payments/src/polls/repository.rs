//! SQL for the polls of providers. Each statement commits on its own.

use std::collections::HashSet;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Connection, Database, Error, Row};
use domain::{Currency, OrderId, PaymentId};
use uuid::{Builder, Uuid};

use super::HISTORY;
use crate::provider::{Poll, Providers};
use crate::repository::StoreError;

/// The failures in a row after which a poll is a problem, and is no longer retried every minute.
const PROBLEM_FAILURES: i32 = 5;

database::statements! {
    CLAIM_POLL = "INSERT INTO provider_polls AS known (provider, account, name, read_until) VALUES ($1, $2, $3, $4)
         ON CONFLICT (provider, account, name) DO UPDATE SET polled_at = now()
         WHERE known.polled_at <= now() - $5::float8 * interval '1 second' * CASE
             WHEN known.failures >= $7 THEN least($6::int, 15)
             WHEN known.failures > 0 OR known.last_payment IS NOT NULL THEN 1 ELSE $6::int END
         RETURNING read_until, last_payment, polled_at";
    POLL_SUCCEEDED = "UPDATE provider_polls SET last_payment = $4, read_until = greatest(read_until, $5), failures = 0
         WHERE provider = $1 AND account = $2 AND name = $3";
    POLL_FAILED = "UPDATE provider_polls SET last_payment = $4, failures = failures + 1
         WHERE provider = $1 AND account = $2 AND name = $3";
    FAILING_POLLS = "SELECT string_agg(format('%s (%s)', provider, replace(name, '_', ' ')), ', ' ORDER BY provider, name)
         FROM provider_polls WHERE provider = ANY($1) AND account = ANY($2) AND failures >= $3";
    FIRST_POLL = "SELECT min(created_at) FROM provider_polls WHERE provider = $1";
    PAID_SINCE = "SELECT id FROM payments WHERE id > $2 AND provider = $1 AND captured > 0 ORDER BY id DESC LIMIT 1";
    REFUND_REFERENCES = "SELECT payment_id, provider_ref FROM refunds WHERE payment_id = ANY($1) AND provider_ref IS NOT NULL";
    STORE_UNSHIPPED = "INSERT INTO unshipped_orders (order_ids) VALUES ($1) ON CONFLICT (singleton) DO UPDATE SET order_ids = $1";
    UNSHIPPED_PAYMENTS = "WITH listed AS MATERIALIZED (
             SELECT id, currency, provider, promised, captured FROM payments
             WHERE order_id = ANY((SELECT order_ids FROM unshipped_orders)::uuid[])
                 OR added_to = ANY((SELECT order_ids FROM unshipped_orders)::uuid[]))
         SELECT id, currency FROM listed WHERE provider = $1 AND promised < captured AND id < $2 ORDER BY id DESC LIMIT $3";
    RECENT_PAYMENTS = "SELECT id, currency FROM payments
         WHERE provider = $1 AND promised < captured AND id < $2 AND id > $4 ORDER BY id DESC LIMIT $3";
}

/// Identifies a poll's row.
pub(super) struct Key<'a> {
    pub provider: &'a str,
    pub account: &'a str,
    pub poll: Poll,
}

/// The position of a claimed poll.
pub(super) struct Cursor {
    /// When the last complete read of the list began.
    pub read_until: DateTime<Utc>,
    /// The last payment of a pass that is not finished.
    pub last_payment: Option<PaymentId>,
    claimed_at: DateTime<Utc>,
}

impl Cursor {
    /// Returns the id below which a pass continues.
    fn bound(&self) -> Uuid {
        self.last_payment.map_or(Uuid::max(), |id| id.uuid())
    }
}

/// Claims a poll if it is due: a `minute` after a failure or a part of a pass, and otherwise after its pause.
pub(super) async fn claim(
    database: &Database,
    key: &Key<'_>,
    minute: Duration,
    pause_minutes: i32,
) -> Result<Option<Cursor>, Error> {
    let (name, start, minute_s) = (key.poll.as_str(), Utc::now() - HISTORY, minute.as_secs_f64());
    let db = database.write_autocommit().await?;
    let row = db
        .query_opt(
            CLAIM_POLL,
            &[&key.provider, &key.account, &name, &start, &minute_s, &pause_minutes, &PROBLEM_FAILURES],
        )
        .await?;
    Ok(row.map(|row| Cursor {
        read_until: row.get("read_until"),
        last_payment: row.get("last_payment"),
        claimed_at: row.get("polled_at"),
    }))
}

pub(super) async fn save_success(database: &Database, key: &Key<'_>, cursor: &Cursor) -> Result<(), Error> {
    let (db, name) = (database.write_autocommit().await?, key.poll.as_str());
    db.execute(POLL_SUCCEEDED, &[&key.provider, &key.account, &name, &cursor.last_payment, &cursor.claimed_at])
        .await
        .map(drop)
}

pub(super) async fn save_failure(database: &Database, key: &Key<'_>, cursor: &Cursor) -> Result<(), Error> {
    let (db, name) = (database.write_autocommit().await?, key.poll.as_str());
    db.execute(POLL_FAILED, &[&key.provider, &key.account, &name, &cursor.last_payment]).await.map(drop)
}

/// Names the polls that are a problem, of these providers with their current credentials.
pub(super) async fn failing(database: &Database, providers: &Providers) -> Result<Option<String>, Error> {
    let (names, accounts) =
        (providers.names(), Vec::from_iter(providers.all().filter_map(|it| Some(it.polling()?.account))));
    Ok(database.read().await?.query_one(FAILING_POLLS, &[&names, &accounts, &PROBLEM_FAILURES]).await?.get(0))
}

/// Returns when the shop first polled a provider, with any credentials.
pub(crate) async fn first_polled_at(db: &Connection, provider: &str) -> Result<Option<DateTime<Utc>>, Error> {
    Ok(db.query_one(FIRST_POLL, &[&provider]).await?.get(0))
}

/// Returns whether a provider has captured a payment that began after a time.
pub(super) async fn was_paid_since(database: &Database, provider: &str, since: DateTime<Utc>) -> Result<bool, Error> {
    Ok(database.read().await?.query_opt(PAID_SINCE, &[&provider, &first_id_at(since)]).await?.is_some())
}

/// Returns the provider's ids of the recorded refunds of these payments.
pub(super) async fn refund_references(
    database: &Database,
    payments: &[PaymentId],
) -> Result<HashSet<(PaymentId, String)>, Error> {
    let rows = database.read().await?.query(REFUND_REFERENCES, &[&payments]).await?;
    Ok(rows.iter().map(|row| (row.get("payment_id"), row.get("provider_ref"))).collect())
}

pub(crate) async fn store_unshipped(database: &Database, orders: &[OrderId]) -> Result<(), Error> {
    database.write_autocommit().await?.execute(STORE_UNSHIPPED, &[&orders]).await.map(drop)
}

/// Returns the next payments of unshipped orders that have money left, newest first.
pub(super) async fn unshipped(
    database: &Database,
    provider: &str,
    cursor: &Cursor,
    limit: u8,
) -> Result<Vec<(PaymentId, Currency)>, StoreError> {
    let db = database.read().await?;
    db.query(UNSHIPPED_PAYMENTS, &[&provider, &cursor.bound(), &i64::from(limit)]).await?.iter().map(payment).collect()
}

/// Returns the next recent payments that have money left, newest first.
pub(super) async fn recent(
    database: &Database,
    provider: &str,
    cursor: &Cursor,
    limit: u8,
) -> Result<Vec<(PaymentId, Currency)>, StoreError> {
    let (db, oldest) = (database.read().await?, first_id_at(Utc::now() - HISTORY));
    let rows = db.query(RECENT_PAYMENTS, &[&provider, &cursor.bound(), &i64::from(limit), &oldest]).await?;
    rows.iter().map(payment).collect()
}

fn payment(row: &Row) -> Result<(PaymentId, Currency), StoreError> {
    Ok((row.get("id"), row.get::<_, &str>("currency").parse()?))
}

/// A payment's id starts with its time, so the primary key finds a period.
fn first_id_at(time: DateTime<Utc>) -> Uuid {
    Builder::from_unix_timestamp_millis(time.timestamp_millis().unsigned_abs(), &[0; 10]).into_uuid()
}
