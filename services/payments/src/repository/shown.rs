//! Read queries that return payments and refunds as API types.

use std::collections::HashMap;

use database::{Connection, Row};
use domain::{Money, OrderId, PaymentId, RefundId, UserId};
use payments_client::holds::PaymentHold;
use payments_client::hosted::MAX_REFUNDS_DUE;
use payments_client::protection::PaymentNotice;
use payments_client::{Dispute, PaymentStatus, RefundStatus};
use rust_decimal::Decimal;

use super::{StoreError, payment, refund};
use crate::checks::disputes_of;
use crate::provider::HoldAction;
use crate::repository::notices;

/// SQL condition for the payments for which [`crate::model::Payment::refund_due`] returns an amount. Each half of the
/// union has a partial index.
macro_rules! has_refund_due {
    () => {
        "provider = 'manual' AND id = ANY(ARRAY(
             SELECT id FROM payments WHERE provider = 'manual' AND refund_requested_by IS NOT NULL AND promised < captured
             UNION SELECT payment_id FROM refunds WHERE status = 'pending'))
         AND (payments.test AND (SELECT live FROM shop_mode)) IS NOT TRUE"
    };
}

/// Selects payments. Most have no refund and no dispute, which saves two statements.
macro_rules! select_payments {
    () => {
        concat!(
            "SELECT ",
            payment_columns!(),
            ", provider, order_number, payment_url, method_used, created_at, updated_at, notices, provider_reason,
                hold_expires_at, capture_at,
                CASE WHEN starts_with(payment_method, 'app_') THEN app_name(payment_method) END AS app_name,
                CASE WHEN refunded = 0 THEN rounding ELSE coalesce(rounding, 0) + (SELECT coalesce(sum(rounding), 0)
                    FROM refunds WHERE payment_id = payments.id AND status = 'succeeded') END AS rounding,
                EXISTS (SELECT FROM refunds WHERE payment_id = payments.id OFFSET 0)
                OR EXISTS (SELECT FROM disputes WHERE payment_id = payments.id OFFSET 0) AS has_reversals
            FROM payments WHERE "
        )
    };
}

database::statements! {
    PAYMENTS_OF_ORDERS = concat!(select_payments!(), "order_id = ANY($1) AND amount IS NOT NULL");
    ADDED_PAYMENTS = concat!(select_payments!(), "added_to = ANY($1) ORDER BY id");
    PAYMENT = concat!(select_payments!(), "id = $1 AND amount IS NOT NULL");
    COUNT_REFUNDS_DUE = concat!("SELECT count(*) FROM payments WHERE ", has_refund_due!());
    REFUNDS_DUE = concat!(select_payments!(), has_refund_due!(), " ORDER BY id LIMIT $1");
    TO_REVIEW = concat!(select_payments!(), "id = ANY(ARRAY(
             SELECT payment_id FROM disputes WHERE status IN ('inquiry', 'open')
             UNION SELECT id FROM payments WHERE held > 0 AND status = 'failed'
                 AND (test AND (SELECT live FROM shop_mode)) IS NOT TRUE
             UNION SELECT id FROM payments
             WHERE status IN ('pending', 'authorized') AND notices && '{accept_at_provider,verify_account}'))
         ORDER BY id LIMIT 20");
    REFUNDS_OF_PAYMENTS = concat!("SELECT ", refund_columns!(), ", created_at, updated_at
         FROM refunds WHERE payment_id = ANY($1) ORDER BY id");
    REFUND = concat!("SELECT ", refund_columns!(), ", created_at, updated_at FROM refunds WHERE id = $1");
}

/// Loads the payments of each of these orders as staff see them, the checkout payment first.
pub(crate) async fn payments_of_orders(
    db: &Connection,
    orders: &[OrderId],
) -> Result<HashMap<OrderId, Vec<payments_client::Payment>>, StoreError> {
    let rows = db.query_by_keys(PAYMENTS_OF_ORDERS, orders).await?;
    if !rows.iter().any(|row| row.get("has_reversals") || row.get("in_account")) {
        return by_order(db, rows).await;
    }
    // These payments have child rows, so read them again together with those.
    db.snapshot(Box::pin(async { by_order(db, db.query(PAYMENTS_OF_ORDERS, &[&orders]).await?).await })).await
}

/// Groups checkout payments by order, and adds each order's account and later payments.
async fn by_order(
    db: &Connection,
    mut rows: Vec<Row>,
) -> Result<HashMap<OrderId, Vec<payments_client::Payment>>, StoreError> {
    let with_account: Vec<OrderId> =
        rows.iter().filter(|row| row.get("in_account")).map(|row| row.get("order_id")).collect();
    let mut accounts = HashMap::new();
    if !with_account.is_empty() {
        accounts = crate::accounts::shown(db, &with_account).await?;
        rows.extend(db.query(ADDED_PAYMENTS, &[&with_account]).await?);
    }
    let mut found: HashMap<OrderId, Vec<_>> = HashMap::new();
    for payment in all(db, &rows).await? {
        let account = accounts.remove(&payment.order_id);
        found.entry(payment.order_id).or_default().push(payments_client::Payment { account, ..payment });
    }
    Ok(found)
}

/// Restricts a payment to what `owner` may see: only their own, without reasons and notices for staff. `None` is staff.
pub(crate) fn visible(
    mut payment: payments_client::Payment,
    owner: Option<&[UserId]>,
) -> Option<payments_client::Payment> {
    let Some(owner) = owner else { return Some(payment) };
    for refund in &mut payment.refunds {
        (refund.reason, refund.failure_reason) = (String::new(), None);
    }
    payment.notices.retain(|notice| *notice == PaymentNotice::ApproveAgain);
    payment.provider_reason = None;
    owner.contains(&payment.user_id).then_some(payment)
}

/// Loads a payment. If `owner` is given, only if it is that user's.
pub(crate) async fn payment_by_id(
    db: &Connection,
    id: PaymentId,
    owner: Option<&[UserId]>,
) -> Result<Option<payments_client::Payment>, StoreError> {
    let mut found = db.snapshot(Box::pin(async { all(db, &db.query(PAYMENT, &[&id]).await?).await })).await?;
    Ok(found.pop().and_then(|payment| visible(payment, owner)))
}

/// Loads the oldest bank transfers that staff must send back.
pub(crate) async fn refunds_due(db: &Connection) -> Result<Vec<payments_client::Payment>, StoreError> {
    let limit = i64::try_from(MAX_REFUNDS_DUE).unwrap_or(i64::MAX);
    db.snapshot(Box::pin(async { all(db, &db.query(REFUNDS_DUE, &[&limit]).await?).await })).await
}

/// Loads the oldest payments that wait for the merchant at their provider.
pub(crate) async fn to_review(db: &Connection) -> Result<Vec<payments_client::Payment>, StoreError> {
    db.snapshot(Box::pin(async { all(db, &db.query(TO_REVIEW, &[]).await?).await })).await
}

/// Counts the bank transfers that staff must send back.
pub(crate) async fn count_refunds_due(db: &Connection) -> Result<i64, database::Error> {
    Ok(db.query_one(COUNT_REFUNDS_DUE, &[]).await?.get("count"))
}

/// Adds refunds and disputes to payments.
async fn all(db: &Connection, rows: &[Row]) -> Result<Vec<payments_client::Payment>, StoreError> {
    let ids: Vec<PaymentId> = rows.iter().filter(|row| row.get("has_reversals")).map(|row| row.get("id")).collect();
    let (mut refunds, mut disputes) = (Vec::new(), Vec::new());
    if !ids.is_empty() {
        refunds = db.query(REFUNDS_OF_PAYMENTS, &[&ids]).await?.iter().map(refund_of).collect::<Result<_, _>>()?;
        disputes = disputes_of(db, &ids).await?;
    }
    rows.iter().filter_map(|row| one(row, &refunds, &disputes).transpose()).collect()
}

/// A payment with its own `refunds` and `disputes`; `None` if it is a tombstone.
fn one(
    row: &Row,
    refunds: &[payments_client::Refund],
    disputes: &[(PaymentId, Dispute)],
) -> Result<Option<payments_client::Payment>, StoreError> {
    let payment = payment(row)?;
    let is_payable =
        payment.status == PaymentStatus::Pending && payment.refund_request.is_none() && !payment.is_overdue;
    let processing = payment.processing && !payment.is_settled();
    let refund_due = payment.refund_due();
    let hold = payment.hold.map(|hold| PaymentHold {
        amount: hold.amount,
        expires_at: row.get("hold_expires_at"),
        capture_at: row.get("capture_at"),
        capturing: matches!(payment.hold_action(), Some(HoldAction::Capture(_))),
    });
    let Some(bill) = payment.bill else { return Ok(None) };
    let rounding =
        row.get::<_, Option<Decimal>>("rounding").filter(|it| !it.is_zero() && bill.refunded != bill.captured);
    let rounding = rounding.map(|it| Money::from_decimal(it, bill.amount.currency())).transpose()?;
    let (failure_code, failure_reason) = payment.failure.map(|failure| (failure.code, failure.reason)).unzip();
    Ok(Some(payments_client::Payment {
        id: payment.id,
        order_id: payment.order_id,
        user_id: payment.user_id,
        amount: bill.amount,
        payment_method: bill.method,
        provider: row.get("provider"),
        test: payment.test,
        status: payment.status,
        captured: bill.captured,
        refunded: bill.refunded,
        failure_code,
        failure_reason,
        correlation_id: payment.correlation_id,
        refunds: refunds.iter().filter(|refund| refund.payment_id == payment.id).cloned().collect(),
        disputes: disputes.iter().filter(|(id, _)| *id == payment.id).map(|(_, dispute)| dispute.clone()).collect(),
        order_number: row.get("order_number"),
        payment_url: row.get::<_, Option<String>>("payment_url").filter(|_| is_payable && !processing),
        refund_due,
        method_used: row.get("method_used"),
        processing,
        notices: notices::of(row),
        provider_reason: row.get("provider_reason"),
        app_name: row.get("app_name"),
        rounding,
        hold,
        account: None,
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    }))
}

/// Loads a refund.
pub(crate) async fn refund_by_id(db: &Connection, id: RefundId) -> Result<payments_client::Refund, StoreError> {
    refund_of(&db.query_one(REFUND, &[&id]).await?)
}

fn refund_of(row: &Row) -> Result<payments_client::Refund, StoreError> {
    let refund = refund(row)?;
    let returned_elsewhere = refund.is_booked() && refund.status == RefundStatus::Succeeded;
    let stalled = refund.is_stalled();
    Ok(payments_client::Refund {
        id: refund.id,
        payment_id: refund.payment_id,
        amount: refund.amount,
        reason: refund.reason,
        status: refund.status,
        failure_reason: refund.failure_reason,
        returned_elsewhere,
        origin: refund.origin,
        part_of: refund.part_of,
        overpayment: refund.overpayment,
        store_credit: refund.provider_ref.as_deref() == Some(crate::model::STORE_CREDIT),
        stalled,
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}
