//! SQL for the test provider's ledger. Each statement commits on its own.

use database::{Command, Database, Error, Row};
use domain::{Money, PaymentId};
use payments_client::hosted::{TestPage, TestPageStatus};
use rust_decimal::Decimal;
use tokio_postgres::error::SqlState;
use uuid::Uuid;

use super::{Entry, Method, Status};
use crate::provider::{Charge, HoldAction, HoldOutcome, PageRequest, Reversal};
use crate::repository::StoreError;

/// The call on which `pm_test_error` succeeds, after two transient errors.
const CALLS_UNTIL_HEALTHY: i32 = 3;

database::statements! {
    /// Returns no row for a key that was first used with other parameters.
    CHARGE = "INSERT INTO test_provider_charges AS book (key, order_id, amount, currency, payment_method, status)
         SELECT key, order_id, amount, currency, payment_method, status
         FROM unnest($1::uuid[], $2::uuid[], $3::numeric[], $4::text[], $5::text[], $6::text[])
             AS asked (key, order_id, amount, currency, payment_method, status)
         ORDER BY key
         ON CONFLICT (key) DO UPDATE
         SET calls = book.calls + 1,
             status = CASE WHEN book.status = 'faulty' AND book.calls + 1 >= $7 THEN 'captured' ELSE book.status END
         WHERE (book.amount, book.currency, book.payment_method)
             = (excluded.amount, excluded.currency, excluded.payment_method)
         RETURNING key, status, payment_method, calls";
    VOID = "INSERT INTO test_provider_charges AS book (key, order_id, amount, currency, payment_method, status)
         VALUES ($1, $2, $3, $4, $5, 'voided')
         ON CONFLICT (key) DO UPDATE
         SET calls = book.calls + 1,
             status = CASE WHEN book.status = 'faulty' THEN 'voided' ELSE book.status END
         RETURNING key, status, payment_method, calls";
    /// Updates the charge's row, so that concurrent refunds see each other's amounts.
    REFUND = "WITH taken AS (
             UPDATE test_provider_charges SET refunded = refunded + $3
             WHERE key = $2 AND status = 'captured' AND currency = $4 AND refunded + $3 <= amount
               AND NOT EXISTS (SELECT 1 FROM test_provider_refunds WHERE key = $1)
             RETURNING key)
         INSERT INTO test_provider_refunds (key, charge_key, amount) SELECT $1, key, $3 FROM taken";
    FIND_REFUND = "SELECT 1 FROM test_provider_refunds WHERE key = $1 AND charge_key = $2 AND amount = $3";
    OPEN_PAGE = "WITH page AS (
             INSERT INTO test_provider_pages AS known (key, token, order_id, amount, currency, order_number, language, holds)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
             ON CONFLICT (key) DO UPDATE SET created_at = known.created_at
             RETURNING key, token)
         SELECT token, (SELECT status FROM test_provider_charges AS book WHERE book.key = page.key) AS status FROM page";
    FIND_PAGE = "SELECT key, order_id, amount, currency, order_number, language,
             (SELECT status FROM test_provider_charges AS book WHERE book.key = page.key) AS status
         FROM test_provider_pages AS page WHERE token = $1";
    /// Competes with `VOID` for the key's one row, so a page is never both paid and expired.
    PAY_PAGE = "INSERT INTO test_provider_charges (key, order_id, amount, currency, payment_method, status)
         SELECT key, order_id, amount, currency, 'hosted', CASE WHEN holds THEN 'held' ELSE 'captured' END
         FROM test_provider_pages WHERE key = $1
         ON CONFLICT (key) DO NOTHING";
    /// An amount captures the hold, and null releases it.
    END_HOLD = "UPDATE test_provider_charges
         SET status = CASE WHEN $2::numeric IS NULL THEN 'voided' ELSE 'captured' END, amount = least(amount, $2), calls = calls + 1
         WHERE key = $1 AND status = 'held'";
    FIND_CHARGE = "SELECT status, amount FROM test_provider_charges WHERE key = $1";
}

/// Inserts charges, or counts another call for known keys. Keys must be distinct.
pub(super) async fn charge(database: &Database, charges: &[Charge]) -> Result<Vec<Entry>, Error> {
    let command = Command::new(CHARGE)
        .column(charges, |charge| charge.key)
        .column(charges, |charge| charge.order_id)
        .column(charges, |charge| charge.amount.decimal())
        .column(charges, |charge| charge.amount.currency().code())
        .column(charges, |charge| charge.method.as_str())
        .column(charges, |charge| Method::of(&charge.method).first_status().as_str())
        .with(CALLS_UNTIL_HEALTHY);
    let rows = database.write_autocommit_as_is().await?.run(&command).await?;
    Ok(rows.iter().filter_map(entry).collect())
}

/// Voids the key, unless it already has a final result.
pub(super) async fn void(database: &Database, charge: &Charge) -> Result<Entry, VoidError> {
    let db = database.write_autocommit().await?;
    let (amount, currency) = (charge.amount.decimal(), charge.amount.currency().code());
    let row = db.query_one(VOID, &[&charge.key, &charge.order_id, &amount, &currency, &charge.method]).await?;
    entry(&row).ok_or(VoidError::Unreadable)
}

/// Why a key could not be voided.
#[derive(Debug, thiserror::Error)]
pub(super) enum VoidError {
    #[error(transparent)]
    Database(#[from] Error),
    #[error("the ledger contains an unknown status")]
    Unreadable,
}

/// Records a refund. Returns `false` if the charge has too little left in this currency, or if the key was first used
/// with other parameters.
pub(super) async fn refund(database: &Database, reversal: &Reversal) -> Result<bool, Error> {
    let db = database.write_autocommit().await?;
    let (amount, currency) = (reversal.amount.decimal(), reversal.amount.currency().code());
    match db.execute(REFUND, &[&reversal.key, &reversal.charge, &amount, &currency]).await {
        Ok(entered) if entered > 0 => Ok(true),
        Ok(_) => Ok(db.query_opt(FIND_REFUND, &[&reversal.key, &reversal.charge, &amount]).await?.is_some()),
        // A concurrent call with the same key recorded it.
        Err(error) if error.sql_state() == Some(&SqlState::UNIQUE_VIOLATION) => Ok(true),
        Err(error) => Err(error),
    }
}

/// Creates a charge's page unless it exists. Returns its token, and its status in the ledger once it has one.
pub(super) async fn open_page(
    database: &Database,
    charge: &Charge,
    page: &PageRequest,
) -> Result<(String, Option<Status>), Error> {
    let db = database.write_autocommit().await?;
    let token = Uuid::new_v4().simple().to_string();
    let (amount, currency) = (charge.amount.decimal(), charge.amount.currency().code());
    let row = db
        .query_one(
            OPEN_PAGE,
            &[
                &charge.key,
                &token,
                &charge.order_id,
                &amount,
                &currency,
                &page.order_number,
                &page.language,
                &page.hold,
            ],
        )
        .await?;
    Ok((row.get("token"), page_status(&row)))
}

/// Returns the page with this token, and its payment's id.
pub(crate) async fn find_page(database: &Database, token: &str) -> Result<Option<(PaymentId, TestPage)>, StoreError> {
    let Some(row) = database.read().await?.query_opt(FIND_PAGE, &[&token]).await? else { return Ok(None) };
    let page = TestPage {
        order_id: row.get("order_id"),
        order_number: row.get("order_number"),
        language: row.get("language"),
        amount: Money::from_decimal(row.get("amount"), row.get::<_, &str>("currency").parse()?)?,
        status: match page_status(&row) {
            None => TestPageStatus::Open,
            Some(Status::Captured | Status::Held) => TestPageStatus::Paid,
            Some(Status::Declined | Status::Faulty | Status::Voided) => TestPageStatus::Expired,
        },
    };
    Ok(Some((row.get("key"), page)))
}

/// Records the charge of a page that is still open.
pub(crate) async fn pay_page(database: &Database, key: PaymentId) -> Result<(), Error> {
    database.write_autocommit().await?.execute(PAY_PAGE, &[&key]).await?;
    Ok(())
}

/// Applies an action to a hold that is still open, and returns its state.
pub(super) async fn follow_hold(
    database: &Database,
    charge: &Charge,
    action: HoldAction,
) -> Result<HoldOutcome, StoreError> {
    let db = database.write_autocommit().await?;
    match action {
        HoldAction::Read => 0,
        HoldAction::Capture(amount) => db.execute(END_HOLD, &[&charge.key, &amount.decimal()]).await?,
        HoldAction::Release => db.execute(END_HOLD, &[&charge.key, &None::<Decimal>]).await?,
    };
    let row = db.query_one(FIND_CHARGE, &[&charge.key]).await?;
    Ok(match page_status(&row) {
        Some(Status::Held) => HoldOutcome::Held,
        Some(Status::Captured) => {
            HoldOutcome::Captured(Money::from_decimal(row.get("amount"), charge.amount.currency())?)
        }
        _ => HoldOutcome::Released,
    })
}

fn page_status(row: &Row) -> Option<Status> {
    row.get::<_, Option<&str>>("status").and_then(Status::from_name)
}

fn entry(row: &Row) -> Option<Entry> {
    Some(Entry {
        key: row.get("key"),
        status: Status::from_name(row.get("status"))?,
        method: Method::of(row.get("payment_method")),
        calls: row.get("calls"),
    })
}
