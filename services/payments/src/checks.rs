//! Payment checks: read a payment's refunds and disputes from the provider, and record what is missing here.
//!
//! A poll, a webhook or a finished refund schedules a check, which then repeats at growing intervals for a month.
//! Recording is idempotent and a stale list moves no status backwards, so checks need no lease and may overlap. See ADR 26.
//!
//! A hosted payment is checked once when it is paid, because a refund or dispute can overtake that result.
//! The check of an expired hosted payment instead reads its page, for a day or while that stays open, in case the
//! money came late.

mod model;
mod repository;

use std::sync::Arc;

use database::{Database, Transaction, outbox};
use domain::{Currency, PaymentId, payment_method};
use payments_client::{Dispute, DisputeStatus, RefundOrigin};
use service::jobs::Jobs;

pub(crate) use repository::{ALL, catch_up, disputes_of, schedule, schedule_soon, watch_expired};

use crate::gauges::refunds_failed;
use crate::gift_cards::cover;
use crate::provider::{Activity, PaymentProvider, UnknownOutcome};
use crate::recorder::begin_refund;
use crate::repository::{StoreError, insert_refunds, lock_payment, lock_refunds, save_payments, save_refunds};
use crate::worker::Worker;
use crate::{hosted, polls, rounding};
use model::Books;
use repository::save_disputes;

/// The rounds of 30 days, the time within which a bank can return a refund.
const ROUNDS_OF_A_MONTH: i32 = 38;
/// The rounds of a day, the longest that a Checkout Session lasts.
const ROUNDS_OF_A_DAY: i32 = 8;

/// Whether a check left a refund or dispute whose result is still to come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Checked {
    Open,
    AtRest,
}

/// Apps have their own queue of checks, so that a slow one does not delay those of the built-in providers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Queue {
    Providers,
    Apps,
}

impl Queue {
    fn of(provider: &str) -> Queue {
        if payment_method::app_of(provider).is_some() { Queue::Apps } else { Queue::Providers }
    }
}

/// Runs due checks until shutdown, one at a time per queue to stay far below the provider's rate limit.
pub(crate) async fn run(worker: &Worker, jobs: &Jobs) {
    tokio::join!(
        jobs.every(worker.config.sweep, "check payments").interruptible().run(|| run_due(worker, Queue::Providers)),
        jobs.every(worker.config.sweep, "check app payments").interruptible().run(|| run_due(worker, Queue::Apps))
    );
}

async fn run_due(worker: &Worker, queue: Queue) -> Result<(), StoreError> {
    if worker.providers().names().iter().all(|name| repository::BUILT_IN.contains(name) || Queue::of(name) != queue) {
        return Ok(());
    }
    while let Some((payment_id, currency, name)) = repository::claim(&worker.database, queue).await? {
        let providers = worker.providers();
        let Some(provider) = providers.named(&name) else { continue };
        let (checked, rounds) = match hosted::expired_charge(worker, payment_id).await? {
            Some(charge) => (worker.in_time(hosted::refund_if_paid(worker, provider, &charge)).await, ROUNDS_OF_A_DAY),
            None => (worker.in_time(check(worker, provider, payment_id, currency)).await, ROUNDS_OF_A_MONTH),
        };
        match checked {
            Ok(Checked::AtRest) => repository::end_if_old(&worker.database, payment_id, rounds).await?,
            Ok(Checked::Open) => {}
            Err(error) => {
                tracing::warn!(%payment_id, %error, "failed to check a payment at the provider; retrying");
                repository::retry_soon(&worker.database, payment_id).await?;
            }
        }
    }
    Ok(())
}

/// Schedules a check of a payment that a poll or a webhook has named, and stores the dispute that is the reason for it.
pub(crate) async fn note_change(
    database: &Database,
    id: PaymentId,
    dispute: Option<Dispute>,
) -> Result<(), StoreError> {
    let noted = database.write(move |tx| {
        Box::pin(async move {
            if lock_payment(tx, id).await?.is_none() {
                return Ok(());
            }
            save_disputes(tx, id, dispute.as_slice()).await?;
            schedule(tx, &[id]).await
        })
    });
    noted.await
}

/// Checks one payment now.
pub(crate) async fn check(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    payment_id: PaymentId,
    currency: Currency,
) -> Result<Checked, UnknownOutcome> {
    if worker.is_left_from_test_mode(provider, payment_id).await? {
        return Ok(Checked::AtRest);
    }
    let unrecorded = |error: StoreError| UnknownOutcome(format!("cannot record the provider's refunds: {error}"));
    let known = async { disputes_of(&worker.database.read().await?, &[payment_id]).await }.await.map_err(unrecorded)?;
    let Some(activity) = provider.activity(payment_id, currency).await? else { return Ok(Checked::AtRest) };
    let step = rounding::step(&**provider, currency);
    let recorded =
        worker.database.write(move |tx| Box::pin(async move { record(tx, payment_id, activity, &known, step).await }));
    recorded.await.map_err(unrecorded)
}

/// Records a payment's activity. `known` are its disputes from before that was read.
async fn record(
    tx: &Transaction,
    payment_id: PaymentId,
    mut activity: Activity,
    known: &[(PaymentId, Dispute)],
    step: i64,
) -> Result<Checked, StoreError> {
    let Some((provider, payment)) = lock_payment(tx, payment_id).await? else { return Ok(Checked::AtRest) };
    save_disputes(tx, payment_id, &activity.disputes).await?;
    // An appeal reopens a decided dispute. An unknown status reads as an inquiry, and must not reverse a chargeback.
    for listed in activity.disputes.iter().filter(|listed| listed.status != DisputeStatus::Inquiry) {
        if let Some((_, old)) = known.iter().find(|(_, old)| old.reference == listed.reference)
            && old.status != listed.status
        {
            repository::replace_status(tx, payment_id, old, listed.status).await?;
        }
    }
    if !payment.is_settled() {
        return Ok(Checked::Open);
    }
    let before = lock_refunds(tx, payment_id).await?;
    let mut disputes: Vec<_> = disputes_of(tx, &[payment_id]).await?.into_iter().map(|(_, dispute)| dispute).collect();
    let mut books = Books::new(payment, before.clone());
    books.step = step;
    if before.iter().any(|refund| refund.is_booked()) {
        books.first_polled_at = polls::first_polled_at(tx, &provider).await?;
    }
    if activity.repeats_chargebacks && !disputes.is_empty() {
        let once_lost = repository::once_lost(tx, payment_id).await?;
        books.count_chargebacks_once(&mut activity.refunds, &mut disputes, &once_lost)?;
    }
    books.reconcile(&activity.refunds, &disputes)?;
    if books.owes_the_rest() {
        begin_refund(&mut books.payment, &mut books.refunds, &mut books.events)?;
    }
    let (order_id, correlation_id) = (books.payment.order_id, books.payment.correlation_id);
    for reference in &books.excess {
        tracing::error!(%order_id, %correlation_id, reference,
            "a refund at the provider exceeds what is left of the payment; the customer may have been repaid twice");
    }
    for refund_id in &books.failed {
        tracing::error!(%order_id, %correlation_id, %refund_id, "the provider refused a refund, or the bank returned it");
        tx.after_commit(|| refunds_failed().increment(1));
    }
    // Saving a refund releases its lease, so save only those that changed.
    let changed: Vec<_> = books.refunds.iter().filter(|refund| !before.contains(refund)).cloned().collect();
    if !changed.is_empty() {
        tracing::info!(%order_id, %correlation_id, refunds = changed.len(), "recorded changes made at the provider");
        save_payments(tx, &[&books.payment]).await?;
        insert_refunds(tx, &books.refunds[before.len()..]).await?;
        save_refunds(tx, &changed).await?;
        for new in books.refunds[before.len()..].iter().filter(|new| new.origin == RefundOrigin::Provider) {
            if let Some(listed) = activity.refunds.iter().find(|it| new.provider_ref.as_ref() == Some(&it.reference)) {
                repository::backdate(tx, new.id, listed.created_at).await?;
            }
        }
        outbox::record(tx, &books.events).await?;
        // The check may have followed a refusal rather than a schedule.
        schedule(tx, &[payment_id]).await?;
    }
    if books.payment.in_account {
        cover::save_excess(tx, payment_id, &books.unrecorded).await?;
        Box::pin(cover::settle(tx, order_id)).await?;
    }
    let is_open = books.has_pending_refund() || disputes.iter().any(|dispute| dispute.status.is_undecided());
    Ok(if is_open { Checked::Open } else { Checked::AtRest })
}
