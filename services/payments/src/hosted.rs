//! Payments that wait for the shopper: hosted payment pages and bank transfers. See ADR 41.
//!
//! A hosted payment stays `pending`, and the worker reads its page at growing intervals. A webhook or the shopper's
//! return only brings the next read forward, so their order and number do not matter.

mod handlers;
mod repository;

use std::sync::Arc;
use std::time::Duration;

use database::{Transaction, outbox};
use domain::{Money, OrderId, PaymentId, payment_method};
pub(crate) use handlers::not_manual;
use payments_client::PaymentStatus;
pub(crate) use repository::{ALL, delay, note_method, store_details, wait};

use crate::checks::{self, Checked};
use crate::model::Verdict;
use crate::provider::{Charge, ChargeOutcome, HoldAction, HoldOutcome, PaymentProvider, UnknownOutcome};
use crate::recorder::begin_refund;
use crate::repository::{
    StoreError, find_payment, insert_refunds, lock_payment, lock_payments_of_orders, save_payments,
};
use crate::worker::Worker;
use crate::{announce, holds, rounding};

/// Reads a payment's hosted page at its provider, which creates the page on the first call.
pub(crate) async fn read_page(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    charge: &Charge,
) -> Result<ChargeOutcome, UnknownOutcome> {
    let page = repository::page_request(
        &worker.database,
        charge.key,
        shop_url(worker, provider.name()),
        &worker.config.shop.get(),
    )
    .await;
    let page = page.map_err(|error| UnknownOutcome(format!("cannot read the payment: {error}")))?;
    let outcome = provider.hosted_page(&rounding::charge(&worker.database, &**provider, charge).await?, &page).await?;
    Ok(match (outcome, &worker.config.backend_url) {
        // The test provider's page is a path at the gateway.
        (ChargeOutcome::Open { url }, Some(backend)) if url.starts_with('/') => {
            ChargeOutcome::Open { url: format!("{backend}{url}") }
        }
        (outcome, _) => outcome,
    })
}

/// Returns the URL of the storefront to which a payment page returns.
pub(crate) fn shop_url(worker: &Worker, provider: &str) -> String {
    let config = &worker.config;
    let providers = worker.providers();
    // An app is saved without a URL, so it uses that of any connection.
    let of_other = payment_method::app_of(provider).and(providers.shop_urls.values().next());
    let url = config.shop_url.as_ref().or(providers.shop_urls.get(provider)).or(of_other).cloned();
    url.unwrap_or_else(|| format!("http://127.0.0.1:{}", config.gateway_port))
}

/// Makes a hosted payment due for a read, `pause` after its last one. Has no effect on other payments.
pub(crate) async fn read_soon(worker: &Worker, payment_id: PaymentId, pause: Duration) -> Result<(), StoreError> {
    let db = worker.database.write_autocommit().await?;
    if repository::make_due(&db, payment_id, pause).await? {
        worker.nudge();
        return Ok(());
    }
    checks::watch_expired(&db, &[payment_id]).await
}

/// Captures the new payments of orders whose money staff already have.
pub(crate) async fn capture_received(tx: &Transaction, orders: &[OrderId]) -> Result<(), StoreError> {
    for mut payment in lock_payments_of_orders(tx, orders).await? {
        if let Verdict::Settle(_, reply) = payment.receive("received by staff".to_owned()) {
            save_payments(tx, &[&payment]).await?;
            outbox::record(tx, announce::reply(&payment, reply, payment.requested_by).as_slice()).await?;
        }
    }
    Ok(())
}

/// Returns the charge of a hosted payment that has ended unpaid, and `None` for any other payment.
pub(crate) async fn expired_charge(worker: &Worker, payment_id: PaymentId) -> Result<Option<Charge>, StoreError> {
    let db = worker.database.read().await?;
    let payment = find_payment(&db, payment_id).await?;
    Ok(payment.filter(|it| it.is_hosted() && it.status == PaymentStatus::Failed).and_then(|it| it.charge()))
}

/// Reads the page of an expired payment, and refunds it or releases its hold if it was paid after all.
pub(crate) async fn refund_if_paid(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    charge: &Charge,
) -> Result<Checked, UnknownOutcome> {
    let (reference, received) = match read_page(worker, provider, charge).await? {
        ChargeOutcome::Captured { reference } => (reference, charge.amount),
        ChargeOutcome::Held { reference, .. } => {
            match holds::call(worker, provider, charge, HoldAction::Release).await? {
                HoldOutcome::Captured(received) => (reference, received),
                HoldOutcome::Held => return Ok(Checked::Open),
                HoldOutcome::Released | HoldOutcome::Refused => return Ok(Checked::AtRest),
            }
        }
        ChargeOutcome::Open { .. } | ChargeOutcome::Processing => return Ok(Checked::Open),
        ChargeOutcome::Declined { .. } | ChargeOutcome::Voided => return Ok(Checked::AtRest),
    };
    let id = charge.key;
    let recorded =
        worker.database.write(move |tx| Box::pin(async move { record_late(tx, id, reference, received).await }));
    recorded.await.map_err(|error| UnknownOutcome(format!("cannot record a late payment: {error}")))?;
    worker.nudge();
    Ok(Checked::Open)
}

async fn record_late(
    tx: &Transaction,
    payment_id: PaymentId,
    reference: String,
    received: Money,
) -> Result<(), StoreError> {
    let Some((_, mut payment)) = lock_payment(tx, payment_id).await? else { return Ok(()) };
    if payment.receive(reference) != Verdict::CaptureAndRefund {
        return Ok(());
    }
    payment.bill.iter_mut().for_each(|bill| bill.captured = received);
    tracing::info!(order_id = %payment.order_id, correlation_id = %payment.correlation_id,
        "a hosted payment was paid after it had expired; refunding");
    let (mut refunds, mut drafts) = (Vec::new(), Vec::new());
    begin_refund(&mut payment, &mut refunds, &mut drafts)?;
    save_payments(tx, &[&payment]).await?;
    repository::save_refund_request(tx, &payment).await?;
    insert_refunds(tx, &refunds).await?;
    outbox::record(tx, &drafts).await?;
    Ok(())
}
