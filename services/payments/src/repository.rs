//! SQL for payments and refunds. Rows are locked in order id order to avoid deadlocks between batches.

use std::collections::HashMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Row, Transaction};
use domain::{
    Address, CorrelationId, Currency, EventId, GiftCardLine, GiftCardUse, Language, Money, MoneyError, OrderId,
    PaymentId, RefundId, UserId,
};
use messaging::HandlerError;
use payments_client::{PaymentStatus, RefundStatus};
use rust_decimal::Decimal;
use traces::TraceParent;
use uuid::Uuid;

use crate::holds::model::Hold;
use crate::model::{Bill, Failure, Payment, Refund, RefundRequest, ask_again_after};

/// Allows one minute of clock skew between the orders service and this database. An open hosted page is instead overdue
/// 15 seconds early, so that the result of closing it reaches the order before the order expires.
macro_rules! is_overdue {
    () => {
        "coalesce(CASE WHEN payments.payment_url IS NULL THEN payments.due_at < now() - interval '1 minute'
             ELSE payments.due_at - interval '15 seconds' <= now() END, false) AS is_overdue"
    };
}

/// For a payment that an older release captured, the provider, a test card's token or the session's id shows the mode.
macro_rules! is_test {
    () => {
        "coalesce(payments.test, CASE WHEN payments.captured = 0 THEN false
             WHEN payments.provider <> 'stripe' THEN payments.provider = 'test'
             ELSE starts_with(payments.payment_method, 'pm_card_') OR (SELECT starts_with(session_id, 'cs_test_')
                 FROM stripe_sessions WHERE payment_id = payments.id) END, false) AS test, "
    };
}

macro_rules! payment_columns {
    () => {
        concat!(
            "payments.id, coalesce(payments.order_id, payments.added_to) AS order_id, payments.in_account,
             payments.processing, payments.user_id, payments.amount, payments.currency,
         payments.payment_method, payments.provider_ref, payments.status, payments.captured, payments.promised,
         payments.refunded, payments.failure_code, payments.failure_reason, payments.correlation_id,
         payments.requested_by, payments.refund_requested_by, payments.refund_reason, payments.attempts,
         payments.version, payments.traceparent, payments.held, payments.capture_at <= now() AS is_capture_due, ",
            is_test!(),
            is_overdue!()
        )
    };
}

macro_rules! refund_columns {
    () => {
        "refunds.id AS refund_id, refunds.payment_id, refunds.amount AS refund_amount,
         refunds.currency AS refund_currency, refunds.reason, refunds.status AS refund_status,
         refunds.provider_ref AS refund_provider_ref, refunds.failure_reason AS refund_failure_reason,
         refunds.asked_by, refunds.requested_by AS refund_cause, refunds.attempts AS refund_attempts,
         refunds.origin, refunds.resends,
         refunds.part_of, refunds.overpayment"
    };
}

pub(crate) mod notices;
pub(crate) mod shown;

database::statements! {
    /// Inserts a batch of pending payments. An order's existing row is kept, whichever unique key conflicts first.
    INSERT_PAYMENTS: NamedSql = concat!("INSERT INTO payments (id, order_id, user_id, amount, currency, payment_method,
             correlation_id, requested_by, lease, traceparent, due_at, provider, status, next_attempt_at)
         SELECT id, order_id, user_id, amount, currency, payment_method, correlation_id, requested_by, lease,
             traceparent, due_at, $provider, 'pending',
             now() + (CASE WHEN lease IS NULL THEN 0 ELSE $lease_s::float8 END) * interval '1 second'
         FROM unnest($id::uuid[], $order_id::uuid[], $user_id::uuid[], $amount::numeric[], $currency::text[],
             $payment_method::text[], $correlation_id::uuid[], $requested_by::uuid[], $lease::uuid[],
             $traceparent::text[], $due_at::timestamptz[]) AS wanted (id, order_id, user_id, amount, currency,
             payment_method, correlation_id, requested_by, lease, traceparent, due_at)
         ORDER BY order_id
         ON CONFLICT DO NOTHING
         RETURNING id, ", is_overdue!());
    /// Marks payments for refund, or inserts a tombstone that blocks any later payment for the order. Payments that are
    /// not leased become due immediately.
    REQUEST_REFUNDS = concat!(
        "INSERT INTO payments (id, order_id, user_id, correlation_id, refund_requested_by, refund_reason, provider,
             status, failure_code, failure_reason)
         SELECT id, order_id, user_id, correlation_id, requested_by, reason, $7, 'failed', $8, $9
         FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::uuid[], $6::text[])
             AS wanted (id, order_id, user_id, correlation_id, requested_by, reason)
         ORDER BY order_id
         ON CONFLICT (order_id) DO UPDATE
         SET refund_requested_by = excluded.refund_requested_by, refund_reason = excluded.refund_reason,
             needs_review = payments.in_account,
             next_attempt_at = CASE WHEN payments.lease IS NULL THEN now() ELSE payments.next_attempt_at END,
             updated_at = now()
         RETURNING ", payment_columns!());
    LOCK_PAYMENTS_OF_ORDERS = concat!("SELECT ", payment_columns!(),
        " FROM payments WHERE order_id = ANY($1) ORDER BY order_id FOR UPDATE");
    LOCK_PAYMENT = concat!("SELECT provider, ", payment_columns!(), " FROM payments WHERE id = $1 FOR UPDATE");
    LOCK_PAYMENT_OF_ORDER = concat!("SELECT provider, ", payment_columns!(),
        " FROM payments WHERE order_id = $1 FOR UPDATE");
    LOCK_ADDED_PAYMENTS =
        concat!("SELECT provider, ", payment_columns!(), " FROM payments WHERE added_to = $1 ORDER BY id FOR UPDATE");
    ORDER_MODE = concat!("SELECT bool_or(test) AS test FROM (SELECT ", is_test!(), " id FROM payments
         WHERE order_id = $1 OR added_to = $1 AND captured > 0) AS deciding WHERE id <> $2");
    FIND_PAYMENT = concat!("SELECT ", payment_columns!(), " FROM payments WHERE id = $1");
    /// Locks only the payments whose lease is still held.
    LOCK_LEASED_PAYMENTS = concat!("SELECT ", payment_columns!(),
        " FROM payments JOIN unnest($1::uuid[], $2::uuid[]) AS held (id, lease)
            ON payments.id = held.id AND payments.lease = held.lease
          ORDER BY coalesce(payments.order_id, payments.added_to), payments.order_id, payments.id FOR UPDATE OF payments");
    CLAIM_PAYMENTS = concat!(
        "WITH due AS (
             SELECT id FROM payments
             WHERE status IN ('pending', 'authorized') AND next_attempt_at <= now() AND provider = ANY($4)
             ORDER BY next_attempt_at LIMIT $1 FOR UPDATE SKIP LOCKED)
         UPDATE payments SET lease = $2, next_attempt_at = now() + $3::float8 * interval '1 second'
         FROM due WHERE payments.id = due.id
         RETURNING payments.provider, ", payment_columns!());
    IS_DUE_SOON = "SELECT coalesce(min(next_attempt_at) < now() + interval '30 seconds', false) AS is_due_soon
         FROM payments WHERE status IN ('pending', 'authorized')";
    SAVE_PAYMENTS: NamedSql = "UPDATE payments
         SET status = new.status, captured = new.captured, promised = new.promised, refunded = new.refunded,
             provider_ref = new.provider_ref, failure_code = new.failure_code, failure_reason = new.failure_reason,
             attempts = new.attempts, version = new.version, needs_review = in_account, lease = NULL,
             email = CASE WHEN new.status = 'pending' THEN payments.email END,
             test = CASE WHEN new.status <> 'pending' THEN new.test END,
             next_attempt_at = now() + new.wait_s * interval '1 second', updated_at = now()
         FROM unnest($id::uuid[], $status::text[], $captured::numeric[], $promised::numeric[], $refunded::numeric[],
             $provider_ref::text[], $failure_code::text[], $failure_reason::text[], $attempts::int[],
             $version::bigint[], $wait_s::float8[], $test::boolean[])
             AS new (id, status, captured, promised, refunded, provider_ref, failure_code, failure_reason, attempts,
             version, wait_s, test)
         WHERE payments.id = new.id";
    INSERT_REFUNDS = "INSERT INTO refunds (id, payment_id, amount, currency, reason, status, asked_by, requested_by,
             origin, part_of, overpayment)
         SELECT id, payment_id, amount, currency, reason, 'pending', asked_by, requested_by, origin, part_of, overpayment
         FROM unnest($1::uuid[], $2::uuid[], $3::numeric[], $4::text[], $5::text[], $6::uuid[], $7::uuid[], $8::text[], $9::uuid[], $10::boolean[])
             AS new (id, payment_id, amount, currency, reason, asked_by, requested_by, origin, part_of, overpayment)";
    CLAIM_REFUNDS = concat!(
        "WITH due AS (
             SELECT refunds.id, payments.provider FROM refunds JOIN payments ON payments.id = refunds.payment_id
             WHERE refunds.status = 'pending' AND refunds.next_attempt_at <= now() AND payments.provider = ANY($4)
             ORDER BY refunds.next_attempt_at LIMIT $1 FOR UPDATE OF refunds SKIP LOCKED)
         UPDATE refunds SET lease = $2, next_attempt_at = now() + $3::float8 * interval '1 second'
         FROM due WHERE refunds.id = due.id
         RETURNING due.provider, ", refund_columns!());
    /// Locks the payments of the given refunds. Payments are always locked before refunds.
    LOCK_PAYMENTS_OF_REFUNDS = concat!("SELECT ", payment_columns!(),
        " FROM payments WHERE id IN (SELECT payment_id FROM refunds WHERE id = ANY($1))
         ORDER BY coalesce(payments.order_id, added_to), payments.order_id, id FOR UPDATE");
    LOCK_LEASED_REFUNDS = concat!("SELECT ", refund_columns!(),
        " FROM refunds JOIN unnest($1::uuid[], $2::uuid[]) AS held (id, lease)
            ON refunds.id = held.id AND refunds.lease = held.lease
          ORDER BY refunds.id FOR UPDATE OF refunds");
    /// A refund that started at the provider is never due, so that no worker of any release sends it.
    SAVE_REFUNDS = "UPDATE refunds
         SET status = new.status, provider_ref = new.provider_ref, failure_reason = new.failure_reason,
             attempts = new.attempts, resends = new.resends, overpayment = new.overpayment, lease = NULL, updated_at = now(),
             next_attempt_at = CASE WHEN origin = 'shop' THEN now() + new.wait_s * interval '1 second'
                 ELSE 'infinity' END
         FROM unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::int[], $6::float8[], $7::int[], $8::boolean[])
             AS new (id, status, provider_ref, failure_reason, attempts, wait_s, resends, overpayment)
         WHERE refunds.id = new.id";
    /// All refunds of a payment, locked.
    LOCK_REFUNDS = concat!("SELECT ", refund_columns!(),
        " FROM refunds WHERE payment_id = $1 ORDER BY id FOR UPDATE");
}

/// A statement failed, or a row contains invalid data.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StoreError {
    #[error(transparent)]
    Database(#[from] database::Error),
    #[error("a stored amount cannot be read or computed: {0}")]
    Money(#[from] MoneyError),
    #[error(transparent)]
    Status(#[from] payments_client::UnknownStatus),
}

impl From<StoreError> for HandlerError {
    fn from(error: StoreError) -> HandlerError {
        match error {
            StoreError::Database(error) => HandlerError::Database(error),
            StoreError::Money(_) | StoreError::Status(_) => HandlerError::Reject(error.to_string()),
        }
    }
}

impl From<StoreError> for service::Error {
    fn from(error: StoreError) -> service::Error {
        match error {
            StoreError::Database(error) => error.into(),
            StoreError::Money(_) | StoreError::Status(_) => service::Error::internal(error),
        }
    }
}

/// A requested payment, not yet stored.
#[derive(Debug, Clone)]
pub(crate) struct NewPayment {
    pub id: PaymentId,
    pub order_id: OrderId,
    pub user_id: UserId,
    pub amount: Money,
    pub method: String,
    pub correlation_id: CorrelationId,
    pub requested_by: EventId,
    /// The order's payment deadline.
    pub due_at: DateTime<Utc>,
    /// Set if the payment is pre-leased to this process, to be charged immediately.
    pub lease: Option<Uuid>,
    pub order_number: Option<String>,
    pub email: Option<String>,
    pub ship_to: Option<Box<Address>>,
    pub language: Option<Language>,
    /// Whether staff already have the money.
    pub received: bool,
    /// Whether a card is only authorised.
    pub hold: bool,
    /// The gift cards that pay the part of the order's total that is not in `amount`.
    pub gift_cards: Vec<GiftCardUse>,
    pub gift_cards_sold: Vec<GiftCardLine>,
}

impl NewPayment {
    pub fn needs_account(&self) -> bool {
        self.hold
            || !self.gift_cards.is_empty()
            || !self.gift_cards_sold.is_empty()
            || domain::payment_method::is_pay_later(&self.method)
    }
}

/// An order's refund request, not yet stored.
#[derive(Debug, Clone)]
pub(crate) struct NewRefundRequest {
    pub order_id: OrderId,
    pub user_id: UserId,
    pub correlation_id: CorrelationId,
    pub requested_by: EventId,
    pub reason: String,
}

/// Inserts pending payments. Returns the ids of the new ones, each with whether its deadline has passed.
pub(crate) async fn insert_payments(
    tx: &Transaction,
    wanted: &[NewPayment],
    provider: &str,
    lease_time: Duration,
) -> Result<HashMap<PaymentId, bool>, StoreError> {
    let command = Command::named(INSERT_PAYMENTS)
        .set_column("id", wanted, |new| new.id)
        .set_column("order_id", wanted, |new| new.order_id)
        .set_column("user_id", wanted, |new| new.user_id)
        .set_column("amount", wanted, |new| new.amount.decimal())
        .set_column("currency", wanted, |new| new.amount.currency().code())
        .set_column("payment_method", wanted, |new| new.method.as_str())
        .set_column("correlation_id", wanted, |new| new.correlation_id)
        .set_column("requested_by", wanted, |new| new.requested_by)
        .set_column("lease", wanted, |new| new.lease)
        .set("provider", provider)
        .set("lease_s", lease_time.as_secs_f64())
        .set_column("traceparent", wanted, |new| tx.trace_of(new.requested_by).map(|trace| trace.to_string()))
        .set_column("due_at", wanted, |new| new.due_at);
    let rows = tx.run(&command).await?;
    Ok(rows.iter().map(|row| (row.get("id"), row.get("is_overdue"))).collect())
}

/// Marks payments for refund and returns them locked. `wanted` must contain each order at most once.
pub(crate) async fn request_refunds(
    tx: &Transaction,
    wanted: &[NewRefundRequest],
    provider: &str,
) -> Result<Vec<Payment>, StoreError> {
    let failure = Failure::called_off();
    let command = Command::new(REQUEST_REFUNDS)
        .column(wanted, |_| PaymentId::new())
        .column(wanted, |new| new.order_id)
        .column(wanted, |new| new.user_id)
        .column(wanted, |new| new.correlation_id)
        .column(wanted, |new| new.requested_by)
        .column(wanted, |new| new.reason.as_str())
        .with(provider)
        .with(&failure.code)
        .with(&failure.reason);
    tx.run(&command).await?.iter().map(payment).collect()
}

/// Locks and returns the checkout payments of these orders.
pub(crate) async fn lock_payments_of_orders(tx: &Transaction, orders: &[OrderId]) -> Result<Vec<Payment>, StoreError> {
    tx.query(LOCK_PAYMENTS_OF_ORDERS, &[&orders]).await?.iter().map(payment).collect()
}

/// Locks and returns a payment with its provider's name.
pub(crate) async fn lock_payment(tx: &Transaction, id: PaymentId) -> Result<Option<(String, Payment)>, StoreError> {
    tx.query_opt(LOCK_PAYMENT, &[&id]).await?.as_ref().map(|row| Ok((row.get("provider"), payment(row)?))).transpose()
}

/// Locks and returns an order's checkout payment with its provider's name.
pub(crate) async fn lock_payment_of_order(
    tx: &Transaction,
    id: OrderId,
) -> Result<Option<(String, Payment)>, StoreError> {
    let row = tx.query_opt(LOCK_PAYMENT_OF_ORDER, &[&id]).await?;
    row.as_ref().map(|row| Ok((row.get("provider"), payment(row)?))).transpose()
}

/// Locks and returns an order's further payments with their providers' names. Lock its checkout payment first.
pub(crate) async fn lock_added_payments(tx: &Transaction, id: OrderId) -> Result<Vec<(String, Payment)>, StoreError> {
    tx.query(LOCK_ADDED_PAYMENTS, &[&id]).await?.iter().map(|row| Ok((row.get("provider"), payment(row)?))).collect()
}

/// Returns whether the other payments of a payment's order make it a test order; `None` if this payment decides that.
pub(crate) async fn is_of_test_order(db: &Connection, payment: &Payment) -> Result<Option<bool>, StoreError> {
    Ok(db.query_one(ORDER_MODE, &[&payment.order_id, &payment.id]).await?.get("test"))
}

/// Returns a payment without locking it.
pub(crate) async fn find_payment(db: &Connection, id: PaymentId) -> Result<Option<Payment>, StoreError> {
    db.query_opt(FIND_PAYMENT, &[&id]).await?.as_ref().map(payment).transpose()
}

/// Locks and returns the payments whose lease is still held. Begins the transaction if necessary.
pub(crate) async fn lock_leased_payments(
    tx: &Transaction,
    held: &[(PaymentId, Uuid)],
) -> Result<Vec<Payment>, StoreError> {
    let (ids, leases): (Vec<PaymentId>, Vec<Uuid>) = held.iter().copied().unzip();
    let rows = tx.open_with(LOCK_LEASED_PAYMENTS, &[&ids, &leases]).await?;
    note_traces(tx, &rows);
    rows.iter().map(payment).collect()
}

/// Leases up to `limit` due payments of these providers. Returns each with its provider's name.
pub(crate) async fn claim_payments(
    tx: &Transaction,
    limit: i64,
    lease: Uuid,
    lease_time: Duration,
    providers: &[&str],
) -> Result<Vec<(String, Payment)>, StoreError> {
    let rows = tx.query(CLAIM_PAYMENTS, &[&limit, &lease, &lease_time.as_secs_f64(), &providers]).await?;
    rows.iter().map(|row| Ok((row.get("provider"), payment(row)?))).collect()
}

/// Returns whether a payment is due sooner than an idle process might poll again.
pub(crate) async fn is_due_soon(db: &Connection) -> Result<bool, StoreError> {
    Ok(db.query_one(IS_DUE_SOON, &[]).await?.get("is_due_soon"))
}

/// Saves payments and releases their leases.
pub(crate) async fn save_payments(tx: &Transaction, payments: &[&Payment]) -> Result<(), StoreError> {
    if payments.is_empty() {
        return Ok(());
    }
    let sum = |payment: &Payment, of: fn(&Bill) -> Money| {
        payment.bill.as_ref().map_or(Decimal::ZERO, |bill| of(bill).decimal())
    };
    let command = Command::named(SAVE_PAYMENTS)
        .set_column("id", payments, |payment| payment.id)
        .set_column("status", payments, |payment| payment.status.as_str())
        .set_column("captured", payments, |payment| sum(payment, |bill| bill.captured))
        .set_column("promised", payments, |payment| sum(payment, |bill| bill.promised))
        .set_column("refunded", payments, |payment| sum(payment, |bill| bill.refunded))
        .set_column("provider_ref", payments, |payment| payment.provider_ref.as_deref())
        .set_column("failure_code", payments, |payment| payment.failure.as_ref().map(|failure| failure.code.as_str()))
        .set_column("failure_reason", payments, |payment| {
            payment.failure.as_ref().map(|failure| failure.reason.as_str())
        })
        .set_column("attempts", payments, |payment| count(payment.attempts))
        .set_column("version", payments, |payment| payment.version)
        .set_column("wait_s", payments, |payment| ask_again_after(payment.attempts).as_secs_f64())
        .set_column("test", payments, |payment| payment.test);
    tx.run(&command).await?;
    Ok(())
}

/// Inserts pending refunds.
pub(crate) async fn insert_refunds(tx: &Transaction, refunds: &[Refund]) -> Result<(), StoreError> {
    if refunds.is_empty() {
        return Ok(());
    }
    let command = Command::new(INSERT_REFUNDS)
        .column(refunds, |refund| refund.id)
        .column(refunds, |refund| refund.payment_id)
        .column(refunds, |refund| refund.amount.decimal())
        .column(refunds, |refund| refund.amount.currency().code())
        .column(refunds, |refund| refund.reason.as_str())
        .column(refunds, |refund| refund.asked_by)
        .column(refunds, |refund| refund.requested_by)
        .column(refunds, |refund| refund.origin.as_str())
        .column(refunds, |refund| refund.part_of)
        .column(refunds, |refund| refund.overpayment);
    tx.run(&command).await?;
    Ok(())
}

/// Leases up to `limit` due refunds of these providers. Returns each with its provider's name.
pub(crate) async fn claim_refunds(
    tx: &Transaction,
    limit: i64,
    lease: Uuid,
    lease_time: Duration,
    providers: &[&str],
) -> Result<Vec<(String, Refund)>, StoreError> {
    let rows = tx.query(CLAIM_REFUNDS, &[&limit, &lease, &lease_time.as_secs_f64(), &providers]).await?;
    rows.iter().map(|row| Ok((row.get("provider"), refund(row)?))).collect()
}

/// Locks and returns the refunds whose lease is still held, and their payments. Begins the transaction if necessary.
pub(crate) async fn lock_leased_refunds(
    tx: &Transaction,
    held: &[(RefundId, Uuid)],
) -> Result<(Vec<Payment>, Vec<Refund>), StoreError> {
    let (ids, leases): (Vec<RefundId>, Vec<Uuid>) = held.iter().copied().unzip();
    let rows = tx.open_with(LOCK_PAYMENTS_OF_REFUNDS, &[&ids]).await?;
    note_traces(tx, &rows);
    let payments: Result<Vec<Payment>, _> = rows.iter().map(payment).collect();
    let refunds: Result<Vec<Refund>, _> =
        tx.query(LOCK_LEASED_REFUNDS, &[&ids, &leases]).await?.iter().map(refund).collect();
    Ok((payments?, refunds?))
}

/// Locks and returns a payment's refunds. The payment must already be locked.
pub(crate) async fn lock_refunds(tx: &Transaction, payment_id: PaymentId) -> Result<Vec<Refund>, StoreError> {
    tx.query(LOCK_REFUNDS, &[&payment_id]).await?.iter().map(refund).collect()
}

/// Saves refunds and releases their leases.
pub(crate) async fn save_refunds(tx: &Transaction, refunds: &[Refund]) -> Result<(), StoreError> {
    let command = Command::new(SAVE_REFUNDS)
        .column(refunds, |refund| refund.id)
        .column(refunds, |refund| refund.status.as_str())
        .column(refunds, |refund| refund.provider_ref.as_deref())
        .column(refunds, |refund| refund.failure_reason.as_deref())
        .column(refunds, |refund| count(refund.attempts))
        .column(refunds, |refund| ask_again_after(refund.attempts).as_secs_f64())
        .column(refunds, |refund| count(refund.resends))
        .column(refunds, |refund| refund.overpayment);
    tx.run(&command).await?;
    Ok(())
}

/// Links the events published for these payments to the traces of the original requests.
fn note_traces(tx: &Transaction, rows: &[Row]) {
    for row in rows {
        let trace = row.get::<_, Option<&str>>("traceparent").and_then(|text| text.parse::<TraceParent>().ok());
        let causes: [Option<EventId>; 2] = [row.get("requested_by"), row.get("refund_requested_by")];
        if let Some(trace) = trace {
            tx.note_traces(causes.into_iter().flatten().map(|cause| (cause, trace)));
        }
    }
}

fn payment(row: &Row) -> Result<Payment, StoreError> {
    let status: PaymentStatus = row.get::<_, &str>("status").parse()?;
    let refund_requested_by: Option<EventId> = row.get("refund_requested_by");
    let failure_code: Option<String> = row.get("failure_code");
    let bill = bill(row)?;
    let held = row.get::<_, Option<Decimal>>("held").zip(bill.as_ref());
    let held = held.map(|(held, bill)| Money::from_decimal(held, bill.amount.currency())).transpose()?;
    Ok(Payment {
        id: row.get("id"),
        order_id: row.get("order_id"),
        user_id: row.get("user_id"),
        status,
        bill,
        provider_ref: row.get("provider_ref"),
        failure: failure_code.zip(row.get("failure_reason")).map(|(code, reason)| Failure { code, reason }),
        correlation_id: row.get("correlation_id"),
        requested_by: row.get("requested_by"),
        refund_request: refund_requested_by
            .zip(row.get("refund_reason"))
            .map(|(requested_by, reason)| RefundRequest { requested_by, reason }),
        attempts: row.get::<_, i32>("attempts").unsigned_abs(),
        version: row.get("version"),
        is_overdue: row.get("is_overdue"),
        test: row.get("test"),
        processing: row.get("processing"),
        in_account: row.get("in_account"),
        hold: held.map(|amount| Hold { amount, is_due: row.get("is_capture_due") }),
    })
}

fn bill(row: &Row) -> Result<Option<Bill>, StoreError> {
    let Some(currency) = row.get::<_, Option<&str>>("currency") else { return Ok(None) };
    let currency: Currency = currency.parse()?;
    let money = |column: &str| Money::from_decimal(row.get(column), currency);
    Ok(Some(Bill {
        amount: money("amount")?,
        method: row.get("payment_method"),
        captured: money("captured")?,
        promised: money("promised")?,
        refunded: money("refunded")?,
    }))
}

fn refund(row: &Row) -> Result<Refund, StoreError> {
    let currency: Currency = row.get::<_, &str>("refund_currency").parse()?;
    let status: RefundStatus = row.get::<_, &str>("refund_status").parse()?;
    Ok(Refund {
        id: row.get("refund_id"),
        payment_id: row.get("payment_id"),
        amount: Money::from_decimal(row.get("refund_amount"), currency)?,
        reason: row.get("reason"),
        status,
        provider_ref: row.get("refund_provider_ref"),
        failure_reason: row.get("refund_failure_reason"),
        asked_by: row.get("asked_by"),
        requested_by: row.get("refund_cause"),
        attempts: row.get::<_, i32>("refund_attempts").unsigned_abs(),
        origin: row.get::<_, &str>("origin").parse()?,
        resends: row.get::<_, i32>("resends").unsigned_abs(),
        part_of: row.get("part_of"),
        overpayment: row.get("overpayment"),
    })
}

fn count(attempts: u32) -> i32 {
    i32::try_from(attempts).unwrap_or(i32::MAX)
}
