//! SQL for the Stripe provider. Each statement commits on its own.

use database::{Database, Error};
use events::PaymentId;

use super::webhook::Subject;

database::statements! {
    INTENT = "SELECT intent_id FROM stripe_intents WHERE payment_id = $1";
    /// The first writer wins; later ones get its entry.
    ENTER = "INSERT INTO stripe_intents AS known (payment_id, intent_id) VALUES ($1, $2)
         ON CONFLICT (payment_id) DO UPDATE SET intent_id = known.intent_id
         RETURNING intent_id";
    /// Scans payments one by one, newest first.
    LAST_PAID = "SELECT intent_id FROM stripe_intents
         WHERE (SELECT captured > 0 FROM payments WHERE id = payment_id) ORDER BY payment_id DESC LIMIT 1";
    /// Skips leased payments: the call in progress will get the current status.
    PAYMENT_IS_DUE = "UPDATE payments SET next_attempt_at = now()
         WHERE id = $1 AND provider = $2 AND status IN ('pending', 'authorized') AND lease IS NULL";
    REFUND_IS_DUE = "UPDATE refunds SET next_attempt_at = now() FROM payments
         WHERE refunds.id = $1 AND payments.id = refunds.payment_id AND payments.provider = $2
           AND refunds.status = 'pending' AND refunds.lease IS NULL";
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

/// Returns the intent of the most recent captured payment.
pub(super) async fn last_paid(database: &Database) -> Result<String, Error> {
    Ok(database.read().await?.query_one(LAST_PAID, &[]).await?.get("intent_id"))
}

/// Schedules an immediate check of the event's payment or refund, if it is open. Returns `false` if the event names
/// neither.
pub(crate) async fn make_due(database: &Database, about: &Subject) -> Result<bool, Error> {
    let db = database.write_autocommit().await?;
    if let Some(refund) = about.refund {
        db.execute(REFUND_IS_DUE, &[&refund, &super::NAME]).await?;
    }
    if let Some(payment) = about.payment {
        db.execute(PAYMENT_IS_DUE, &[&payment, &super::NAME]).await?;
    }
    Ok(about.refund.is_some() || about.payment.is_some())
}
