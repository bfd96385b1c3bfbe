//! Implementation of [`PaymentsApi`]. Each operation validates the input and runs at most one transaction.

use std::slice;
use std::sync::Arc;

use axum::body::Bytes;
use database::audit::{Action, Operator, Subject};
use database::{Transaction, outbox};
use domain::{OrderId, PaymentId, RefundId, UserId};
use payments_client::hosted::MANUAL_PROVIDER;
use payments_client::{
    CreateRefund, MAX_ORDERS, Payment, PaymentsApi, PaymentsClient, Refund, RefundStatus, TakeBackRefund,
};
use service::{Caller, Error, Page, Permission, async_methods, idempotency};

use crate::model::{self, RefundRefusal};
use crate::provider::{PaymentProvider, ReversalOutcome};
use crate::repository::{self, StoreError, shown};
use crate::{Payments, accounts, announce, checks, gift_cards};

pub(crate) const MAX_REASON_CHARS: usize = 500;
const REFUND: Action = Action::named("payment.refund");
const TAKE_BACK: Action = Action::named("payment.take_back");

#[async_methods]
impl PaymentsApi for Payments {
    async fn payments_of_order(&self, caller: &Caller, order_id: OrderId) -> Result<Page<Payment>, Error> {
        let items = self.payments_of_orders(caller, &[order_id]).await?;
        Ok(Page { items, next_cursor: None, cursors: Vec::new() })
    }

    async fn payment(&self, caller: &Caller, id: PaymentId) -> Result<Payment, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        let db = self.database.read().await?;
        shown::payment_by_id(&db, id, owner.as_deref()).await?.ok_or_else(not_found)
    }

    async fn payments_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<Payment>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_ORDERS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_ORDERS} order ids")));
        }
        Ok(self
            .by_order
            .find_each(ids)
            .await?
            .into_iter()
            .flatten()
            .filter_map(|payment| shown::visible(payment, owner.as_deref()))
            .collect())
    }

    async fn refund(&self, caller: &Caller, payment_id: PaymentId, request: CreateRefund) -> Result<Refund, Error> {
        let admin = caller.authenticated()?.user_id;
        let operator = caller.operator()?.because(request.reason.clone());
        check_reason(&request.reason)?;
        if request.record_later && request.returned_elsewhere {
            return Err(Error::invalid("record_later", "invalid", "cannot be combined with returned_elsewhere"));
        }
        let operation = idempotency::Operation::new(PaymentsClient::REFUND, caller, None, &(payment_id, &request))?;
        let providers = self.worker.providers();
        let refund = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let found = repository::lock_payment(tx, payment_id).await?;
                let (name, mut payment) = found.filter(|(_, payment)| payment.bill.is_some()).ok_or_else(not_found)?;
                // The balance would not grow again, and the rest alone would confirm the order.
                if payment.in_account
                    && payment.refund_request.is_none()
                    && accounts::is_awaiting(tx, payment.order_id).await?
                {
                    let message = "this order is only partly paid; cancel it to refund what has arrived";
                    return Err(Error::conflict("payment_not_captured", message));
                }
                payment.check_promised(request.expected_refunded).map_err(refused)?;
                payment.check_due(request.expected_refund_due).map_err(refused)?;
                let promised = |payment: &model::Payment| payment.bill.as_ref().map(|bill| bill.promised);
                let promised_before = promised(&payment);
                let is_optional = !request.returned_elsewhere && payment.refund_request.is_none();
                let refund = match (request.returned_elsewhere || name == MANUAL_PROVIDER, providers.for_refund(&name))
                {
                    _ if request.record_later && name != MANUAL_PROVIDER => {
                        return Err(Error::invalid("record_later", "invalid", "is only for a bank transfer"));
                    }
                    _ if request.record_later => insert_pending_refund(tx, &mut payment, request, admin).await?,
                    (true, provider) => record_manual_refund(tx, &mut payment, provider, request, admin).await?,
                    (false, Some(_)) => insert_pending_refund(tx, &mut payment, request, admin).await?,
                    (false, None) => return Err(provider_missing(&name)),
                };
                repository::save_payments(tx, &[&payment]).await?;
                if payment.in_account && !refund.overpayment && promised(&payment) != promised_before {
                    let is_covered = Box::pin(gift_cards::cover::settle(tx, payment.order_id)).await?;
                    // Money that has gone back, or must go back, is recorded even so.
                    if !is_covered && is_optional {
                        let message = "this amount includes gift card value that has been spent; refund less";
                        return Err(Error::conflict("gift_card_spent", message));
                    }
                }
                let subject = Subject::of_saga(payment_id.uuid(), payment.correlation_id);
                operator.record(tx, REFUND, subject).await?;
                Ok(shown::refund_by_id(tx, refund.id).await?)
            })
        })
        .await?;
        self.worker.nudge();
        Ok(refund)
    }

    async fn take_back_refund(
        &self,
        caller: &Caller,
        payment_id: PaymentId,
        refund_id: RefundId,
        request: TakeBackRefund,
    ) -> Result<Refund, Error> {
        let operator = caller.operator()?.because(request.reason.clone());
        check_reason(&request.reason)?;
        let operation = idempotency::Operation::new(
            PaymentsClient::TAKE_BACK_REFUND,
            caller,
            None,
            &(payment_id, refund_id, &request),
        )?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                take_back(tx, payment_id, refund_id, &operator).await?;
                Ok(shown::refund_by_id(tx, refund_id).await?)
            })
        })
        .await
    }

    async fn receive_stripe_event(&self, _: &Caller, signature: &str, event: Bytes) -> Result<(), Error> {
        self.hear("stripe", signature, &event).await
    }
}

pub(crate) fn not_found() -> Error {
    Error::not_found("payment_not_found", "payment not found")
}

pub(crate) fn provider_missing(name: &str) -> Error {
    let message = match domain::payment_method::app_of(name) {
        Some(_) => "this payment's app was deleted; refund it at the provider, and record that here".to_owned(),
        None => format!("this payment was made with the provider `{name}`, which is not configured"),
    };
    Error::conflict("payment_provider_missing", message)
}

pub(crate) fn check_reason(reason: &str) -> Result<(), Error> {
    if reason.trim().is_empty() {
        return Err(Error::invalid("reason", "missing", "reason is required"));
    }
    if reason.chars().count() > MAX_REASON_CHARS {
        return Err(Error::invalid("reason", "too_long", "reason must be at most 500 characters"));
    }
    Ok(())
}

/// Stores a pending refund and deducts it from the refundable amount.
async fn insert_pending_refund(
    tx: &Transaction,
    payment: &mut model::Payment,
    request: CreateRefund,
    admin: UserId,
) -> Result<model::Refund, Error> {
    let amount = payment.refund_some(request.amount).map_err(refused)?;
    let mut refund = model::Refund { asked_by: Some(admin), ..model::Refund::new(payment.id, amount, request.reason) };
    // A new attempt at returning an overpayment replaces the failed one, and stays out of the books too.
    let is_retried = |it: &model::Refund| it.overpayment && it.status == RefundStatus::Failed && it.amount == amount;
    if payment.in_account
        && let Some(failed) = repository::lock_refunds(tx, payment.id).await?.into_iter().find(is_retried)
    {
        repository::save_refunds(tx, &[model::Refund { overpayment: false, ..failed }]).await?;
        refund.overpayment = true;
    }
    repository::insert_refunds(tx, slice::from_ref(&refund)).await?;
    Ok(refund)
}

/// Records a manual refund and publishes its events. A full manual refund also completes pending refunds, but only if
/// their provider is not configured; otherwise the provider could still pay them out. For a bank transfer, the amount
/// covers the refunds that are due first. Returns the last refund.
async fn record_manual_refund(
    tx: &Transaction,
    payment: &mut model::Payment,
    provider: Option<&Arc<dyn PaymentProvider>>,
    mut request: CreateRefund,
    admin: UserId,
) -> Result<model::Refund, Error> {
    let mut refunds = repository::lock_refunds(tx, payment.id).await?;
    refunds.retain(|refund| refund.status == RefundStatus::Pending);
    let has_rest = match request.amount.or(payment.refund_due()) {
        Some(sent) if payment.is_manual() => {
            let pending = refunds.len();
            let (covered, rest) = model::covered_by(sent, refunds).map_err(StoreError::from)?;
            // Staff mean to pay off what is due, but the rest would become a further refund and leave it due.
            let is_further = payment.request() == model::Request::Pay || payment.is_all_promised();
            if request.expected_refund_due.is_some() && covered.len() < pending && !rest.is_zero() && is_further {
                let message = "a pending refund can only be recorded in full; enter its amount, or all that is due";
                return Err(Error::conflict("refund_due_not_covered", message));
            }
            (refunds, request.amount) = (covered, Some(rest));
            !rest.is_zero()
        }
        Some(_) => {
            refunds.clear();
            true
        }
        None => !payment.is_all_promised(),
    };
    if provider.is_some() && !refunds.is_empty() {
        let message = "a refund is pending at the provider and may still complete; wait for its result, or resolve it if it is stalled";
        return Err(Error::conflict("refund_pending", message));
    }
    for refund in &mut refunds {
        // A revert must leave it pending: it is due again, or the provider may have received it without a response.
        refund.attempts = refund.attempts.max(1);
    }
    if refunds.is_empty() || has_rest {
        refunds.push(insert_pending_refund(tx, payment, request, admin).await?);
    }
    let returned = Ok(ReversalOutcome::Reversed { reference: model::RETURNED_ELSEWHERE.to_owned() });
    let mut drafts = Vec::with_capacity(refunds.len());
    for refund in &mut refunds {
        model::settle_refund(payment, refund, &returned).map_err(StoreError::from)?;
        drafts.push(announce::refunded(payment, refund));
    }
    repository::save_refunds(tx, &refunds).await?;
    outbox::record(tx, &drafts).await?;
    refunds.pop().ok_or_else(|| Error::internal("no manual refund was recorded"))
}

/// Reverts a manual refund that was recorded by mistake.
async fn take_back(
    tx: &Transaction,
    payment_id: PaymentId,
    refund_id: RefundId,
    operator: &Operator,
) -> Result<(), Error> {
    let (mut payment, mut refund) = lock_refund(tx, payment_id, refund_id).await?;
    if model::take_back_booking(&mut payment, &mut refund).map_err(refused)? {
        outbox::record(tx, announce::refund_returned(&payment, &refund).as_slice()).await?;
        repository::save_payments(tx, &[&payment]).await?;
        repository::save_refunds(tx, &[refund]).await?;
        Box::pin(gift_cards::cover::settle(tx, payment.order_id)).await?;
        // The record may have stood for a refund at the provider.
        checks::schedule(tx, &[payment_id]).await?;
        let subject = Subject::of_saga(payment_id.uuid(), payment.correlation_id);
        operator.record(tx, TAKE_BACK, subject).await?;
    }
    Ok(())
}

/// Locks a refund and its payment.
pub(crate) async fn lock_refund(
    tx: &Transaction,
    payment_id: PaymentId,
    refund_id: RefundId,
) -> Result<(model::Payment, model::Refund), Error> {
    let missing = || Error::not_found("refund_not_found", "refund not found for this payment");
    let (_, payment) = repository::lock_payment(tx, payment_id).await?.ok_or_else(missing)?;
    let refunds = repository::lock_refunds(tx, payment_id).await?;
    Ok((payment, refunds.into_iter().find(|refund| refund.id == refund_id).ok_or_else(missing)?))
}

fn refused(refusal: RefundRefusal) -> Error {
    let message = refusal.to_string();
    match refusal {
        RefundRefusal::NotCaptured => Error::conflict("payment_not_captured", message),
        RefundRefusal::ExceedsCaptured { .. } => Error::conflict("refund_exceeds_captured", message),
        RefundRefusal::Changed { .. } | RefundRefusal::DueChanged => Error::conflict("refunds_changed", message),
        RefundRefusal::NotBooked => Error::conflict("refund_not_booked", message),
        RefundRefusal::NotPositive => Error::invalid("amount", "not_positive", message),
        RefundRefusal::Stored(error) => StoreError::from(error).into(),
        RefundRefusal::OtherCurrency(_) => Error::invalid("amount", "other_currency", message),
    }
}
