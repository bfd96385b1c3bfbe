//! SQL for payments that wait for the shopper.

use std::collections::HashMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Database, Error, Transaction};
use domain::{Address, Language, PaymentId};
use json::Json;
use payments_client::hosted::BACK_TO_CART;
use shop_settings::Shop;

use crate::model::Payment;
use crate::provider::PageRequest;
use crate::repository::NewPayment;

database::statements! {
    /// A bank transfer is never due, because no provider is called for it.
    STORE_DETAILS = "UPDATE payments
         SET order_number = new.order_number, email = new.email, language = new.language, ship_to = new.ship_to,
             next_attempt_at = CASE WHEN provider = 'manual' THEN 'infinity' ELSE next_attempt_at END
         FROM unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::jsonb[])
             AS new (id, order_number, email, language, ship_to)
         WHERE payments.id = new.id";
    PAGE_REQUEST = "SELECT order_number, email, language, may_hold, coalesce(due_at, now()) AS due_at,
             coalesce(ship_to, (SELECT ship_to FROM payments checkout WHERE checkout.order_id = payments.added_to)) AS ship_to
         FROM payments WHERE id = $1";
    /// The next read is in 2 s, 4 s and so on, up to a minute. The last call falls when the page becomes overdue (see
    /// `is_overdue!`), and closes it. A payment cancelled during the read is due at once.
    WAIT = "UPDATE payments
         SET payment_url = new.url, email = NULL, attempts = 0, lease = NULL, polls = polls + 1, updated_at = now(),
             next_attempt_at = CASE WHEN refund_requested_by IS NOT NULL THEN now() ELSE least(
                 now() + least(2 ^ least(polls + 1, 6), 60) * interval '1 second',
                 due_at - interval '15 seconds') END
         FROM unnest($1::uuid[], $2::text[]) AS new (id, url)
         WHERE payments.id = new.id";
    /// A read in progress may have missed the change. Resetting `polls` makes another follow it soon.
    READ_SOON = "UPDATE payments
         SET polls = 0, next_attempt_at = CASE WHEN lease IS NOT NULL THEN next_attempt_at
             ELSE least(next_attempt_at, updated_at + $2::float8 * interval '1 second') END
         WHERE id = $1 AND status = 'pending' AND payment_method IN ('hosted', provider)";
    /// The reads of a delayed payment slow down to one an hour. A SEPA debit takes up to 14 business days.
    DELAY = "UPDATE payments SET processing = true, email = NULL, attempts = 0, lease = NULL, polls = polls + 1,
             failure_code = NULL, failure_reason = NULL, needs_review = in_account, updated_at = now(),
             due_at = CASE WHEN processing THEN due_at ELSE now() + interval '28 days' END,
             next_attempt_at = now() + least(2 ^ least(polls + 1, 12), 3600) * interval '1 second'
         WHERE id = $1 RETURNING due_at";
    /// Makes the payment overdue, so that its next call voids it.
    CLOSE_FOR_CART = "UPDATE payments SET due_at = now() - interval '2 minutes', failure_code = $2, failure_reason = $3
         WHERE id = $1 AND status = 'pending' AND NOT processing AND failure_code IS NULL";
    NOTE_METHOD = "UPDATE payments SET method_used = $2 WHERE id = $1 AND method_used IS DISTINCT FROM $2";
    SAVE_REFUND_REQUEST = "UPDATE payments SET refund_requested_by = $2, refund_reason = $3 WHERE id = $1";
}

/// Stores what newly inserted payments show to the shopper.
pub(crate) async fn store_details(tx: &Transaction, payments: &[&NewPayment]) -> Result<(), Error> {
    if payments.is_empty() {
        return Ok(());
    }
    let command = Command::new(STORE_DETAILS)
        .column(payments, |new| new.id)
        .column(payments, |new| new.order_number.as_deref())
        .column(payments, |new| new.email.as_deref())
        .column(payments, |new| new.language.map(Language::as_str))
        .column(payments, |new| new.ship_to.as_deref().map(Json));
    tx.run(&command).await?;
    Ok(())
}

/// Loads the details of a payment's hosted page.
pub(super) async fn page_request(
    database: &Database,
    id: PaymentId,
    shop_url: String,
    shop: &Shop,
) -> Result<PageRequest, Error> {
    let row = database.read().await?.query_one(PAGE_REQUEST, &[&id]).await?;
    Ok(PageRequest {
        order_number: row.get("order_number"),
        email: row.get("email"),
        language: row.get("language"),
        due_at: row.get("due_at"),
        ship_to: row.get::<_, Option<Json<Address>>>("ship_to").map(|Json(address)| Box::new(address)),
        shop_url,
        all_methods: shop.stripe_dashboard_methods,
        hold: row.get("may_hold"),
    })
}

/// Stores the page URLs of locked, unpaid payments, releases their leases and schedules their next reads.
pub(crate) async fn wait(tx: &Transaction, urls: &HashMap<PaymentId, &str>) -> Result<(), Error> {
    if !urls.is_empty() {
        let (ids, urls): (Vec<PaymentId>, Vec<&str>) = urls.iter().map(|(id, url)| (*id, *url)).unzip();
        tx.execute(WAIT, &[&ids, &urls]).await?;
    }
    Ok(())
}

/// Brings a payment's next read forward. Returns `false` unless it is an open hosted payment.
pub(super) async fn make_due(db: &Transaction, id: PaymentId, pause: Duration) -> Result<bool, Error> {
    Ok(db.execute(READ_SOON, &[&id, &pause.as_secs_f64()]).await? > 0)
}

/// Has an open page closed by its next call. Returns `false` if that was requested before, or the page is not open.
pub(super) async fn close_for_cart(database: &Database, id: PaymentId) -> Result<bool, Error> {
    let reason = "The payment page was closed to change the cart.";
    Ok(database.write_autocommit().await?.execute(CLOSE_FOR_CART, &[&id, &BACK_TO_CART, &reason]).await? > 0)
}

/// Stores the refund request that [`Payment::receive`] made for late money.
pub(super) async fn save_refund_request(tx: &Transaction, payment: &Payment) -> Result<(), Error> {
    if let Some(request) = &payment.refund_request {
        tx.execute(SAVE_REFUND_REQUEST, &[&payment.id, &request.requested_by, &request.reason]).await?;
    }
    Ok(())
}

/// Marks a locked payment as delayed, releases its lease and schedules its next read. Returns its new deadline.
pub(crate) async fn delay(tx: &Transaction, id: PaymentId) -> Result<DateTime<Utc>, Error> {
    Ok(tx.query_one(DELAY, &[&id]).await?.get("due_at"))
}

/// Stores the method that the shopper chose on a provider's page.
pub(crate) async fn note_method(database: &Database, id: PaymentId, method: &str) -> Result<(), Error> {
    database.write_autocommit().await?.execute(NOTE_METHOD, &[&id, &method]).await?;
    Ok(())
}
