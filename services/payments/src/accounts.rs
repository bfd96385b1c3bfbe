//! Accounts of orders with several payments or a balance due: the orders service's requests, and the review worker. See
//! ADR 59.

mod handlers;
pub mod model;
mod modes;
mod repository;

use std::collections::BTreeSet;
use std::sync::Arc;

use database::{Transaction, outbox};
use domain::payment_method::{self, GIFT_CARD, HOSTED};
use domain::{GiftCardUse, Money, MoneyError, OrderId, PaymentId, RefundDestination};
use events::ItemRefundRequested;
pub(crate) use handlers::record_money;
use messaging::HandlerError;
use model::{Effect, Split, Stage};
pub(crate) use modes::mark_as_test;
use payments_client::RefundStatus;
use payments_client::hosted::MANUAL_PROVIDER;
pub(crate) use repository::{ALL, Locked, is_awaiting, shown};
use service::jobs::Jobs;
use uuid::Uuid;

use crate::handlers::provider_missing;
use crate::model::{Payment, Refund, SagaReply};
use crate::provider::ChargeOutcome;
use crate::repository::{NewPayment, StoreError, save_payments};
use crate::worker::Worker;
use crate::{announce, gift_cards, holds};

/// Limits each gift card's share to what is left of `total`, which may have fallen since checkout. Returns the rest.
pub(crate) fn cover(mut total: Money, cards: &mut Vec<GiftCardUse>) -> Result<Money, MoneyError> {
    for card in cards.iter_mut().filter(|card| !card.amount.is_negative()) {
        *card = card.limited_to(total);
        total = total.minus(card.amount)?;
    }
    cards.retain(|card| card.amount.minor() > 0);
    Ok(total)
}

/// Opens the accounts of new checkout payments and debits their gift cards. If a card cannot pay its share, the payment
/// is declined.
pub(crate) async fn open(tx: &Transaction, worker: &Worker, payments: &[NewPayment]) -> Result<(), StoreError> {
    let cards: Vec<_> = payments.iter().flat_map(|new| &new.gift_cards).map(|card| card.id).collect();
    let is_test = gift_cards::lock_modes(tx, &cards).await?;
    for new in payments {
        let Some(mut locked) = Locked::load(tx, new.order_id).await? else { continue };
        if modes::are_mixed(new, &is_test, &worker.providers()) {
            let reason = "This gift card cannot be combined with the other payment: only one of them is a test.";
            decline(tx, &locked, "PAYMENT_MODES_MIXED", reason).await?;
            continue;
        }
        let uses: Vec<_> = new.gift_cards.iter().map(|card| (PaymentId::new(), *card)).collect();
        let Some(debits) = gift_cards::debit(tx, new.order_id, new.user_id, &uses, &worker.config.shop).await? else {
            let reason = "A gift card no longer has the balance that it had at checkout.";
            decline(tx, &locked, "GIFT_CARD_UNAVAILABLE", reason).await?;
            continue;
        };
        for ((_, card), debit) in uses.into_iter().zip(debits) {
            locked.account.raise(locked.account.billed.plus(card.amount)?)?;
            let payment = locked.account.add(debit.payment_id, GIFT_CARD, card.amount);
            payment.receive(card.id.to_string());
            payment.test = debit.test;
            locked.cards_used.insert(debit.payment_id, debit.last_characters);
        }
        if new.hold {
            holds::allow(tx, new.id).await?;
        }
        locked.received = locked.account.captured()?;
        locked.gift_cards_sold.clone_from(&new.gift_cards_sold);
        locked.save(tx, &worker.providers()).await?;
    }
    Ok(())
}

async fn decline(tx: &Transaction, locked: &Locked, code: &str, reason: &str) -> Result<(), StoreError> {
    let mut payment = Payment { in_account: false, ..locked.account.checkout().clone() };
    let reason = format!("{reason} You have not been charged.");
    payment.settle(&Ok(ChargeOutcome::Declined { code: code.to_owned(), reason }));
    save_payments(tx, &[&payment]).await?;
    Ok(outbox::record(tx, announce::reply(&payment, SagaReply::Failed, payment.requested_by).as_slice()).await?)
}

/// Repeats the reply to an order's payment request, if it has had one.
pub(crate) async fn reply_again(tx: &Transaction, worker: &Worker, order_id: OrderId) -> Result<(), StoreError> {
    let Some(mut locked) = Locked::load(tx, order_id).await? else { return Ok(()) };
    let account = &mut locked.account;
    match account.stage {
        Stage::Accepted if account.ending().is_none() => account.effects.push(Effect::Accept),
        Stage::Failed => account.effects.push(Effect::Fail),
        Stage::Accepted | Stage::Awaiting => {}
    }
    locked.save(tx, &worker.providers()).await
}

/// Applies an order's new total and its refund together, so that only their difference moves.
pub(crate) async fn adjust(
    tx: &Transaction,
    worker: &Worker,
    order_id: OrderId,
    total: Option<Money>,
    refund: Option<&ItemRefundRequested>,
) -> Result<(), HandlerError> {
    let locked = Locked::load(tx, order_id).await?;
    let mut locked = locked.ok_or_else(|| HandlerError::Reject(format!("order {order_id} has no payment")))?;
    let had_page = locked.account.open_page().is_some();
    // A payment may have changed since the last review.
    locked.account.review().map_err(StoreError::from)?;
    if let Some(total) = total {
        locked.account.raise(total).map_err(StoreError::from)?;
    }
    if let Some(request) = refund {
        credit(tx, worker, &mut locked, request).await?;
    }
    locked.account.review().map_err(StoreError::from)?;
    let checkout = locked.account.checkout();
    if (had_page || locked.is_raised()) && !checkout.is_manual() && locked.account.open_page().is_none() {
        let method = Some(checkout.method()).filter(|it| payment_method::has_page(it)).unwrap_or(HOSTED).to_owned();
        if let Err(refusal) = handlers::start_page(worker, &mut locked, &method) {
            tracing::debug!(%order_id, ?refusal, "no payment page is opened for the balance");
        }
    }
    Ok(locked.save(tx, &worker.providers()).await?)
}

/// Makes an order's refund once, or stores it as failed if it is refused.
async fn credit(
    tx: &Transaction,
    worker: &Worker,
    locked: &mut Locked,
    request: &ItemRefundRequested,
) -> Result<(), StoreError> {
    let &ItemRefundRequested { order_id, refund_id, amount, .. } = request;
    if locked.account.refunds.iter().any(|refund| refund.id == refund_id)
        || repository::has_credit(tx, refund_id).await?
    {
        return Ok(());
    }
    let mut split = plan(worker, locked, request);
    if split.is_ok()
        && !request.gift_cards_sold.is_empty()
        && !Box::pin(gift_cards::cover::withdraw(tx, request)).await?
    {
        split = Err("the gift card has been spent".to_owned());
    }
    match split {
        Ok(split) => {
            locked.account.credit(request, &split)?;
            if request.destination == Some(RefundDestination::StoreCredit) && !split.parts.is_empty() {
                let issued =
                    gift_cards::issue_credit(tx, &locked.owner(), refund_id, amount.minus(split.offset)?).await?;
                locked.publish(&issued, None);
            }
        }
        Err(reason) => {
            tracing::warn!(%order_id, %refund_id, reason, "a refund by line item was refused");
            let refund = Refund::new(locked.account.checkout().id, amount, request.reason.clone());
            let (status, asked_by) = (RefundStatus::Failed, Some(request.asked_by));
            locked.account.refunds.push(Refund {
                id: refund_id,
                status,
                asked_by,
                failure_reason: Some(reason),
                ..refund
            });
        }
    }
    Ok(())
}

/// Divides a refund, or returns why it cannot be made.
fn plan(worker: &Worker, locked: &Locked, request: &ItemRefundRequested) -> Result<Split, String> {
    let split = locked.account.split(request.amount, request.destination).map_err(|refusal| refusal.to_string())?;
    let mut providers = split.parts.iter().map(|(position, _)| locked.providers[*position].as_str());
    match providers.find(|name| *name != MANUAL_PROVIDER && worker.providers().for_refund(name).is_none()) {
        Some(name) if request.destination != Some(RefundDestination::StoreCredit) => {
            Err(provider_missing(name).message.to_string())
        }
        _ => Ok(split),
    }
}

/// Reviews the accounts whose payments have changed, until shutdown. Several instances can run at once.
pub(crate) async fn run(worker: &Arc<Worker>, jobs: &Jobs) {
    let job =
        jobs.every(worker.config.sweep, "review accounts").slower_when_idle().delayed().woken_by(&worker.review_due);
    job.interruptible().run(|| review_changed(worker)).await;
}

async fn review_changed(worker: &Arc<Worker>) -> Result<(), StoreError> {
    let mut after = PaymentId(Uuid::nil());
    loop {
        let db = worker.database.read().await?;
        let changed = repository::to_review(&db, after).await?;
        drop(db);
        let Some(&(last, _)) = changed.last() else { return Ok(()) };
        after = last;
        for order_id in changed.into_iter().map(|(_, order_id)| order_id).collect::<BTreeSet<_>>() {
            let providers = worker.providers();
            let reviewed = worker.database.write(move |tx| {
                Box::pin(async move {
                    let Some(locked) = Locked::load(tx, order_id).await? else { return Ok(()) };
                    locked.save(tx, &providers).await
                })
            });
            if let Err(error) = reviewed.await {
                tracing::warn!(%order_id, %error, "failed to review an account; retrying");
            }
        }
        worker.nudge();
    }
}
