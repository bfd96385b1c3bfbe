//! SQL for the payments of apps. Each statement commits on its own.

use apps::App;
use database::{Connection, Database, Error, Transaction};
use domain::{AppId, Money, PaymentId, RefundId, payment_method};
use payments_client::PaymentStatus;
use rust_decimal::Decimal;

use crate::repository::StoreError;

database::statements! {
    ADD_ENTRY = "INSERT INTO app_payments (payment_id, app_id, test) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING";
    FIND_ENTRY = "SELECT page.test, reference, url, ended, page.created_at < now() - interval '30 days' AS is_old,
             amount, currency, status, processing
         FROM app_payments page JOIN payments ON id = payment_id WHERE payment_id = $1";
    SAVE_PAGE = "UPDATE app_payments SET reference = $2, url = $3 WHERE payment_id = $1 AND reference IS NULL AND NOT ended";
    END_ENTRY = "UPDATE app_payments SET ended = true WHERE payment_id = $1 AND reference IS NOT DISTINCT FROM $2";
    REOPEN_ENTRY = "UPDATE app_payments SET ended = false WHERE payment_id = $1";
    /// The review of an account can start a refund.
    HAS_UNFINISHED = "SELECT EXISTS (SELECT FROM payments WHERE status IN ('pending', 'authorized') AND provider = $1)
         OR EXISTS (SELECT FROM payments WHERE needs_review AND provider = $1)
         OR EXISTS (SELECT FROM refunds
             WHERE status = 'pending' AND (SELECT provider FROM payments WHERE id = refunds.payment_id) = $1)
         OR EXISTS (SELECT FROM payment_checks checked WHERE (
             SELECT app_id = $2 AND NOT ended AND reference IS NOT NULL AND captured = 0
             FROM app_payments JOIN payments ON id = payment_id WHERE payment_id = checked.payment_id))";
    SENT_REFUNDS = "SELECT id, amount, provider_ref FROM refunds WHERE payment_id = $1 AND status = 'pending' AND origin = 'shop'";
    REFUNDS_ARE_DUE = "UPDATE refunds SET next_attempt_at = least(next_attempt_at, updated_at + interval '1 second')
         WHERE id = ANY (ARRAY(SELECT id FROM refunds
             WHERE payment_id = $1 AND status = 'pending' AND origin = 'shop' AND lease IS NULL FOR UPDATE SKIP LOCKED))";
}

/// A row of `app_payments`, with its payment's amount and status.
pub(super) struct Entry {
    pub key: PaymentId,
    pub test: bool,
    pub amount: Money,
    pub status: PaymentStatus,
    pub reference: Option<String>,
    pub url: Option<String>,
    pub has_ended: bool,
    pub is_processing: bool,
    /// Whether the shop has stopped waiting for an open page to end.
    pub is_old: bool,
}

impl Entry {
    pub fn has_failed(&self) -> bool {
        matches!(self.status, PaymentStatus::Declined | PaymentStatus::Failed)
    }

    pub fn is_pending(&self) -> bool {
        self.status == PaymentStatus::Pending
    }
}

/// Returns a payment's entry. A new one gets the app's mode.
pub(super) async fn find_or_add(db: &Transaction, key: PaymentId, app: &App) -> Result<Entry, StoreError> {
    db.execute(ADD_ENTRY, &[&key, &app.id, &app.test_mode]).await?;
    let row = db.query_one(FIND_ENTRY, &[&key]).await?;
    Ok(Entry {
        key,
        test: row.get("test"),
        amount: Money::from_decimal(row.get("amount"), row.get::<_, &str>("currency").parse()?)?,
        status: row.get::<_, &str>("status").parse()?,
        reference: row.get("reference"),
        url: row.get("url"),
        has_ended: row.get("ended"),
        is_processing: row.get("processing"),
        is_old: row.get("is_old"),
    })
}

/// Stores an entry's reference and URL. Returns `false` if it already has a page, or has ended.
pub(super) async fn save_page(database: &Database, entry: &Entry) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(SAVE_PAGE, &[&entry.key, &entry.reference, &entry.url]).await? > 0)
}

/// Marks an entry as ended. Returns `false` if it has got a page since it was read.
pub(super) async fn end(database: &Database, entry: &Entry) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(END_ENTRY, &[&entry.key, &entry.reference]).await? > 0)
}

pub(super) async fn reopen(database: &Database, key: PaymentId) -> Result<(), Error> {
    database.write_autocommit().await?.execute(REOPEN_ENTRY, &[&key]).await.map(drop)
}

/// One of the shop's refunds that has no result yet.
pub(super) struct SentRefund {
    pub key: RefundId,
    pub amount: Decimal,
    pub reference: Option<String>,
}

pub(super) async fn sent_refunds(database: &Database, payment: PaymentId) -> Result<Vec<SentRefund>, Error> {
    let rows = database.read().await?.query(SENT_REFUNDS, &[&payment]).await?;
    Ok(rows
        .iter()
        .map(|row| SentRefund { key: row.get("id"), amount: row.get("amount"), reference: row.get("provider_ref") })
        .collect())
}

/// Returns whether an app has an open payment or refund, or a closed page that can still hold money.
pub(crate) async fn has_unfinished(db: &Connection, app: AppId) -> Result<bool, Error> {
    Ok(db.query_one(HAS_UNFINISHED, &[&payment_method::of_app(app), &app]).await?.get(0))
}

/// Makes a payment's pending refunds due, a second after their last call.
pub(crate) async fn make_refunds_due(db: &Transaction, payment: PaymentId) -> Result<(), Error> {
    db.execute(REFUNDS_ARE_DUE, &[&payment]).await.map(drop)
}
