//! Read queries that return payments and refunds as API types.

use database::{Connection, Row};
use events::{OrderId, PaymentId, RefundId, UserId};
use payments_client::hosted::MAX_REFUNDS_DUE;
use payments_client::{Dispute, RefundStatus};

use super::{StoreError, payment, refund};
use crate::checks::disputes_of;

/// SQL condition for the payments for which [`crate::model::Payment::refund_due`] returns an amount. Each half of the
/// union has a partial index.
macro_rules! has_refund_due {
    () => {
        "provider = 'manual' AND id = ANY(ARRAY(
             SELECT id FROM payments WHERE provider = 'manual' AND refund_requested_by IS NOT NULL AND promised < captured
             UNION SELECT payment_id FROM refunds WHERE status = 'pending'))"
    };
}

database::statements! {
    PAYMENTS_OF_ORDERS = concat!("SELECT ", payment_columns!(), ", provider, order_number, payment_url, created_at,
             updated_at
         FROM payments WHERE order_id = ANY($1) AND amount IS NOT NULL AND ($2::uuid IS NULL OR user_id = $2)");
    PAYMENT = concat!("SELECT ", payment_columns!(), ", provider, order_number, payment_url, created_at, updated_at
         FROM payments WHERE id = $1 AND amount IS NOT NULL AND ($2::uuid IS NULL OR user_id = $2)");
    COUNT_REFUNDS_DUE = concat!("SELECT count(*) FROM payments WHERE ", has_refund_due!());
    REFUNDS_DUE = concat!("SELECT ", payment_columns!(), ", provider, order_number, payment_url, created_at, updated_at
         FROM payments WHERE ", has_refund_due!(), " ORDER BY id LIMIT $1");
    REFUNDS_OF_PAYMENTS = concat!("SELECT ", refund_columns!(), ", created_at, updated_at
         FROM refunds WHERE payment_id = ANY($1) ORDER BY id");
    REFUND = concat!("SELECT ", refund_columns!(), ", created_at, updated_at FROM refunds WHERE id = $1");
}

/// Loads the payments of these orders. If `owner` is given, only that user's.
pub(crate) async fn payments_of_orders(
    db: &Connection,
    orders: &[OrderId],
    owner: Option<UserId>,
) -> Result<Vec<payments_client::Payment>, StoreError> {
    all(db, &db.query(PAYMENTS_OF_ORDERS, &[&orders, &owner]).await?, owner).await
}

/// Loads a payment. If `owner` is given, only if it is that user's.
pub(crate) async fn payment_by_id(
    db: &Connection,
    id: PaymentId,
    owner: Option<UserId>,
) -> Result<Option<payments_client::Payment>, StoreError> {
    Ok(all(db, &db.query(PAYMENT, &[&id, &owner]).await?, owner).await?.pop())
}

/// Loads the oldest bank transfers that staff must send back.
pub(crate) async fn refunds_due(db: &Connection) -> Result<Vec<payments_client::Payment>, StoreError> {
    let limit = i64::try_from(MAX_REFUNDS_DUE).unwrap_or(i64::MAX);
    all(db, &db.query(REFUNDS_DUE, &[&limit]).await?, None).await
}

/// Counts the bank transfers that staff must send back.
pub(crate) async fn count_refunds_due(db: &Connection) -> Result<i64, database::Error> {
    Ok(db.query_one(COUNT_REFUNDS_DUE, &[]).await?.get("count"))
}

/// Adds refunds and disputes to payments. The reasons of refunds are for staff, so an `owner` does not get them.
async fn all(
    db: &Connection,
    rows: &[Row],
    owner: Option<UserId>,
) -> Result<Vec<payments_client::Payment>, StoreError> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let ids: Vec<PaymentId> = rows.iter().map(|row| row.get("id")).collect();
    let refunds = db.query(REFUNDS_OF_PAYMENTS, &[&ids]).await?;
    let mut refunds: Vec<payments_client::Refund> = refunds.iter().map(refund_of).collect::<Result<_, _>>()?;
    for refund in refunds.iter_mut().filter(|_| owner.is_some()) {
        (refund.reason, refund.failure_reason) = (String::new(), None);
    }
    let disputes = disputes_of(db, &ids).await?;
    rows.iter().filter_map(|row| one(row, &refunds, &disputes).transpose()).collect()
}

/// A payment with its own `refunds` and `disputes`; `None` if it is a tombstone.
fn one(
    row: &Row,
    refunds: &[payments_client::Refund],
    disputes: &[(PaymentId, Dispute)],
) -> Result<Option<payments_client::Payment>, StoreError> {
    let payment = payment(row)?;
    let is_payable = !payment.is_settled() && payment.refund_request.is_none() && !payment.is_overdue;
    let refund_due = payment.refund_due();
    let Some(bill) = payment.bill else { return Ok(None) };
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
        payment_url: row.get::<_, Option<String>>("payment_url").filter(|_| is_payable),
        refund_due,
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
        stalled,
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}
