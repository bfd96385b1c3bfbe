//! Refunds by line item. The orders service computes their amounts and chooses their ids, and reads their results from
//! the payment.

use std::slice;

use database::{Transaction, outbox};
use events::{Event, ItemRefundRequested};
use messaging::HandlerError;
use payments_client::RefundStatus;
use payments_client::hosted::MANUAL_PROVIDER;

use crate::handlers::provider_missing;
use crate::model::{RETURNED_ELSEWHERE, Refund, settle_refund};
use crate::provider::ReversalOutcome;
use crate::repository::{self, StoreError};
use crate::worker::Worker;
use crate::{accounts, announce};

/// Stores a requested refund once: as pending, or as failed if it is refused. The refund of a bank transfer is recorded
/// as made by hand, unless staff will record it later.
pub(crate) async fn store(tx: &Transaction, worker: &Worker, request: ItemRefundRequested) -> Result<(), HandlerError> {
    let ItemRefundRequested { order_id, refund_id, amount, asked_by, record_later, order_total, .. } = request;
    if amount.is_negative() || amount.is_zero() {
        return Err(HandlerError::Reject(format!("{} has no positive amount", ItemRefundRequested::TYPE)));
    }
    let Some((provider, mut payment)) = repository::lock_payment_of_order(tx, order_id).await? else {
        return Err(HandlerError::Reject(format!("order {order_id} has no payment to refund")));
    };
    if payment.in_account || order_total.is_some() || request.destination.is_some() {
        return Box::pin(accounts::adjust(tx, worker, order_id, order_total, Some(&request))).await;
    }
    if repository::lock_refunds(tx, payment.id).await?.iter().any(|refund| refund.id == refund_id) {
        return Ok(());
    }
    let mut refund =
        Refund { id: refund_id, asked_by: Some(asked_by), ..Refund::new(payment.id, amount, request.reason) };
    repository::insert_refunds(tx, slice::from_ref(&refund)).await?;
    let is_manual = provider == MANUAL_PROVIDER;
    let refusal = if is_manual || worker.providers().for_refund(&provider).is_some() {
        payment.refund_some(Some(amount)).err().map(|refusal| refusal.to_string())
    } else {
        Some(provider_missing(&provider).message.to_string())
    };
    if let Some(reason) = refusal {
        tracing::warn!(%order_id, %refund_id, reason, "a refund by line item was refused");
        let failed = Refund { status: RefundStatus::Failed, failure_reason: Some(reason), ..refund };
        return Ok(repository::save_refunds(tx, &[failed]).await?);
    }
    if is_manual && !record_later {
        let returned = Ok(ReversalOutcome::Reversed { reference: RETURNED_ELSEWHERE.to_owned() });
        settle_refund(&mut payment, &mut refund, &returned).map_err(StoreError::from)?;
        outbox::record(tx, &[announce::refunded(&payment, &refund)]).await.map_err(StoreError::from)?;
        repository::save_refunds(tx, &[refund]).await?;
    }
    Ok(repository::save_payments(tx, &[&payment]).await?)
}
