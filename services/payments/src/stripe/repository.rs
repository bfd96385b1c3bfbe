//! SQL for the Stripe provider. Each statement commits on its own.

use std::collections::HashMap;

use chrono::{DateTime, Utc};
use database::{Database, Error};
use domain::PaymentId;

use crate::provider::PageRequest;

database::statements! {
    INTENT = "SELECT intent_id FROM stripe_intents WHERE payment_id = $1";
    /// The first writer wins; later ones get its entry.
    ENTER = "INSERT INTO stripe_intents AS known (payment_id, intent_id) VALUES ($1, $2)
         ON CONFLICT (payment_id) DO UPDATE SET intent_id = known.intent_id
         RETURNING intent_id";
    SESSION = "SELECT session_id FROM stripe_sessions WHERE payment_id = $1";
    /// Stripe accepts an expiry 30 minutes to 24 hours ahead. It is later than the order's deadline, at which the
    /// session is expired by request. The stored value is kept for as long as Stripe accepts it.
    SESSION_TERMS = "INSERT INTO stripe_sessions AS known (payment_id, all_methods, expires_at)
         VALUES ($1, $3, least(greatest($2::timestamptz + interval '5 minutes', now() + interval '40 minutes'),
                           now() + interval '23 hours 50 minutes'))
         ON CONFLICT (payment_id) DO UPDATE
         SET expires_at = CASE WHEN known.session_id IS NULL AND known.expires_at < now() + interval '35 minutes'
             THEN excluded.expires_at ELSE known.expires_at END
         RETURNING expires_at, all_methods";
    /// The first writer wins; later ones get its session.
    ENTER_SESSION = "UPDATE stripe_sessions SET session_id = coalesce(session_id, $2) WHERE payment_id = $1
         RETURNING session_id";
    PAYMENTS_OF_INTENTS = "SELECT intent_id, payment_id FROM stripe_intents WHERE intent_id = ANY($1)";
    ANY_INTENT = "SELECT max(intent_id) IS NOT NULL FROM stripe_intents";
    /// Stripe remembers a key for at least 24 hours.
    USE_REFUND_KEY = "INSERT INTO stripe_refund_keys AS known (key) VALUES ($1)
         ON CONFLICT (key) DO UPDATE SET first_used_at = known.first_used_at
         RETURNING first_used_at > now() - interval '23 hours' AS is_remembered";
    /// Scans payments one by one, newest first.
    LAST_PAID = "SELECT intent_id FROM stripe_intents
         WHERE (SELECT captured > 0 FROM payments WHERE id = payment_id) ORDER BY payment_id DESC LIMIT 1";
}

/// A payment's entry in `stripe_intents`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Entry {
    /// The only payment intent that may be charged for it.
    Intent(String),
    /// The payment must never be charged.
    Forbidden,
}

impl Entry {
    fn of(intent: Option<String>) -> Entry {
        intent.map_or(Entry::Forbidden, Entry::Intent)
    }
}

/// Returns a payment's entry, if any.
pub(super) async fn find(database: &Database, payment: PaymentId) -> Result<Option<Entry>, Error> {
    let row = database.read().await?.query_opt(INTENT, &[&payment]).await?;
    Ok(row.map(|row| Entry::of(row.get("intent_id"))))
}

/// Inserts the entry unless one exists. Returns the stored entry.
pub(super) async fn enter(database: &Database, payment: PaymentId, entry: Entry) -> Result<Entry, Error> {
    let intent = match entry {
        Entry::Intent(id) => Some(id),
        Entry::Forbidden => None,
    };
    let row = database.write_autocommit().await?.query_one(ENTER, &[&payment, &intent]).await?;
    Ok(Entry::of(row.get("intent_id")))
}

/// Returns the id of a payment's Checkout Session, if it has one.
pub(super) async fn find_session(database: &Database, payment: PaymentId) -> Result<Option<String>, Error> {
    let row = database.read().await?.query_opt(SESSION, &[&payment]).await?;
    Ok(row.and_then(|row| row.get("session_id")))
}

/// Stores and returns the `expires_at` and `all_methods` for a payment's new Checkout Session.
pub(super) async fn session_terms(
    database: &Database,
    payment: PaymentId,
    page: &PageRequest,
) -> Result<(DateTime<Utc>, bool), Error> {
    let row = database
        .write_autocommit()
        .await?
        .query_one(SESSION_TERMS, &[&payment, &page.due_at, &page.all_methods])
        .await?;
    Ok((row.get("expires_at"), row.get("all_methods")))
}

/// Stores a payment's Checkout Session unless it has one. Returns the stored session's id.
pub(super) async fn enter_session(database: &Database, payment: PaymentId, session: &str) -> Result<String, Error> {
    Ok(database.write_autocommit().await?.query_one(ENTER_SESSION, &[&payment, &session]).await?.get("session_id"))
}

/// Records the first use of a refund's idempotency key. Returns `false` if Stripe may have forgotten the key since.
pub(super) async fn use_refund_key(database: &Database, key: &str) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.query_one(USE_REFUND_KEY, &[&key]).await?.get("is_remembered"))
}

/// Returns the intent of the most recent captured payment, if there is one.
pub(super) async fn last_paid(database: &Database) -> Result<Option<String>, Error> {
    Ok(database.read().await?.query_opt(LAST_PAID, &[]).await?.map(|row| row.get("intent_id")))
}

/// Returns the payments of those intents that are recorded.
pub(super) async fn payments_of_intents(
    database: &Database,
    intents: &[&str],
) -> Result<HashMap<String, PaymentId>, Error> {
    let rows = database.read().await?.query(PAYMENTS_OF_INTENTS, &[&intents]).await?;
    Ok(rows.iter().map(|row| (row.get("intent_id"), row.get("payment_id"))).collect())
}

pub(super) async fn has_intents(database: &Database) -> Result<bool, Error> {
    Ok(database.read().await?.query_one(ANY_INTENT, &[]).await?.get(0))
}
