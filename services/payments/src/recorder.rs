//! Result recorder: stores provider responses and their events, one batch per transaction.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use database::{Transaction, outbox};
use domain::{PaymentId, RefundId};
use events::{Draft, PaymentDelayed};
use payments_client::{PaymentStatus, RefundStatus};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::gauges::refunds_failed;
use crate::model::{Payment, Refund, RefundPlan, RefundVerdict, STALLED_AFTER, Verdict, settle_refund};
use crate::provider::{ChargeOutcome, ReversalOutcome, UnknownOutcome};
use crate::repository::{self, StoreError};
use crate::worker::{ProviderResponse, Worker};
use crate::{SERVICE, announce, checks, holds, hosted};

/// Maximum responses per transaction.
const BATCH: usize = 200;

/// Provider responses to charges, by payment id, and whether each was a test.
type Charges = HashMap<PaymentId, (Uuid, Result<ChargeOutcome, UnknownOutcome>, bool)>;
/// Provider responses to refunds, by refund id.
type Reversals = HashMap<RefundId, (Uuid, Result<ReversalOutcome, UnknownOutcome>)>;

/// Records responses until `finished` is cancelled and the channel is empty.
pub(crate) async fn run(
    worker: &Arc<Worker>,
    responses: &mut mpsc::Receiver<ProviderResponse>,
    finished: &CancellationToken,
) {
    let mut batch = Vec::with_capacity(BATCH);
    loop {
        tokio::select! {
            biased;
            _ = responses.recv_many(&mut batch, BATCH) => {}
            () = finished.cancelled() => return,
        }
        record_with_retries(worker, std::mem::take(&mut batch)).await;
    }
}

/// Records a batch, retrying until the leases expire. After that, a worker repeats the calls with the same keys.
async fn record_with_retries(worker: &Arc<Worker>, batch: Vec<ProviderResponse>) {
    let started = Instant::now();
    let mut delay = Duration::from_millis(50);
    let mut parts = vec![batch];
    while let Some(part) = parts.pop() {
        let Err(error) = record(worker, part.clone()).await else { continue };
        if started.elapsed() > worker.config.lease {
            tracing::warn!(%error, "failed to record provider responses; the calls will be retried");
            return;
        }
        if is_transient(&error) {
            tokio::time::sleep(delay).await;
            delay = (delay * 2).min(Duration::from_secs(1));
            parts.push(part);
        } else if part.len() > 1 {
            // Retry one by one, so that a bad response does not fail the others.
            parts.extend(part.into_iter().map(|response| vec![response]));
        } else {
            tracing::error!(%error, answers = ?part, "failed to record a provider response");
        }
    }
}

fn is_transient(error: &StoreError) -> bool {
    match error {
        StoreError::Database(error) => error.is_unavailable() || error.is_overdue() || error.is_conflict(),
        StoreError::Money(_) | StoreError::Status(_) => false,
    }
}

fn split(batch: Vec<ProviderResponse>) -> (Charges, Reversals) {
    let (mut charges, mut reversals) = (Charges::new(), Reversals::new());
    for response in batch {
        match response {
            ProviderResponse::Charge { payment, lease, said, test } => {
                charges.insert(payment, (lease, said, test));
            }
            ProviderResponse::Refund { refund, lease, said } => {
                reversals.insert(refund, (lease, said));
            }
        }
    }
    (charges, reversals)
}

async fn record(worker: &Arc<Worker>, batch: Vec<ProviderResponse>) -> Result<(), StoreError> {
    let (charges, reversals) = split(batch);
    let nudged = Arc::clone(worker);
    worker
        .database
        .write_opening(move |tx| {
            Box::pin(async move {
                let mut drafts = Vec::with_capacity(charges.len() + reversals.len());
                if !charges.is_empty() {
                    record_charges(tx, Arc::clone(&nudged), &charges, &mut drafts).await?;
                }
                if !reversals.is_empty() {
                    record_refunds(tx, &reversals, &mut drafts).await?;
                    tx.after_commit(move || nudged.review_due.notify_one());
                }
                Ok(outbox::record_with(tx, Vec::new(), &drafts).await?)
            })
        })
        .await
}

async fn record_charges(
    tx: &Transaction,
    worker: Arc<Worker>,
    charges: &Charges,
    drafts: &mut Vec<Draft>,
) -> Result<(), StoreError> {
    let held: Vec<(PaymentId, Uuid)> = charges.iter().map(|(id, (lease, ..))| (*id, *lease)).collect();
    let mut payments = repository::lock_leased_payments(tx, &held).await?;
    let mut refunds: Vec<Refund> = Vec::new();
    let mut waiting: HashMap<PaymentId, &str> = HashMap::new();
    let mut delayed: Vec<PaymentId> = Vec::new();
    for payment in &mut payments {
        let Some((_, said, test)) = charges.get(&payment.id) else { continue };
        if !payment.is_settled() {
            payment.test = *test;
        }
        let was_processing = payment.processing;
        let verdict = payment.settle(said);
        trace(payment, verdict, said);
        match verdict {
            Verdict::Settle(_, reply) => {
                let refund_request = payment.refund_request.as_ref().map(|request| request.requested_by);
                drafts.extend(announce::reply(payment, reply, refund_request.or(payment.requested_by)));
            }
            Verdict::CaptureAndRefund => begin_refund(payment, &mut refunds, drafts)?,
            Verdict::Wait if payment.processing => {
                let due_at = hosted::delay(tx, payment.id).await?;
                delayed.push(payment.id);
                if was_processing {
                    continue;
                }
                if payment.refund_request.is_some() {
                    begin_refund(payment, &mut refunds, drafts)?;
                } else if payment.id.uuid() == payment.order_id.uuid() {
                    // Only the checkout payment, which has the order's id, keeps the order waiting.
                    let event = PaymentDelayed { order_id: payment.order_id, payment_id: payment.id, due_at };
                    drafts.push(announce::caused(
                        Draft::new(&event, 1, payment.correlation_id, SERVICE),
                        payment.requested_by,
                    ));
                }
            }
            Verdict::Wait => {
                if let Ok(ChargeOutcome::Open { url }) = said {
                    waiting.insert(payment.id, url);
                }
            }
            Verdict::Hold => {
                if let Ok(ChargeOutcome::Held { expires_at, .. }) = said {
                    holds::open(tx, payment.id, *expires_at).await?;
                }
            }
            Verdict::AskAgain | Verdict::Keep | Verdict::Contradiction => {}
        }
    }
    let changed: Vec<&Payment> = payments
        .iter()
        .filter(|payment| !waiting.contains_key(&payment.id) && !delayed.contains(&payment.id))
        .collect();
    repository::save_payments(tx, &changed).await?;
    repository::insert_refunds(tx, &refunds).await?;
    hosted::wait(tx, &waiting).await?;
    let hosted_in = |status: PaymentStatus| -> Vec<PaymentId> {
        payments.iter().filter(|it| it.is_hosted() && it.status == status).map(|it| it.id).collect()
    };
    checks::watch_expired(tx, &hosted_in(PaymentStatus::Failed)).await?;
    checks::catch_up(tx, &hosted_in(PaymentStatus::Captured)).await?;
    if payments.iter().any(|payment| payment.in_account) {
        let worker = Arc::clone(&worker);
        tx.after_commit(move || worker.review_due.notify_one());
    }
    let is_cancelled = |payment: &Payment| waiting.contains_key(&payment.id) && payment.refund_request.is_some();
    if !refunds.is_empty() || payments.iter().any(is_cancelled) {
        tx.after_commit(move || worker.nudge());
    }
    Ok(())
}

/// Handles an order's refund request: starts a refund, or replies that there is nothing to refund. A started refund
/// replies when it completes. If the order has an account, its next review does this.
pub(crate) fn begin_refund(
    payment: &mut Payment,
    refunds: &mut Vec<Refund>,
    drafts: &mut Vec<Draft>,
) -> Result<(), StoreError> {
    if payment.in_account {
        return Ok(());
    }
    let plan = payment.refund_all()?;
    let Some(request) = payment.refund_request.clone() else { return Ok(()) };
    match plan {
        RefundPlan::Wait => {}
        RefundPlan::Begin(amount) => {
            let refund = Refund::new(payment.id, amount, request.reason);
            refunds.push(Refund { requested_by: Some(request.requested_by), ..refund });
        }
        RefundPlan::Reply(reply) => drafts.extend(announce::reply(payment, reply, Some(request.requested_by))),
    }
    Ok(())
}

async fn record_refunds(tx: &Transaction, reversals: &Reversals, drafts: &mut Vec<Draft>) -> Result<(), StoreError> {
    let held: Vec<(RefundId, Uuid)> = reversals.iter().map(|(id, (lease, _))| (*id, *lease)).collect();
    let (mut payments, mut refunds) = repository::lock_leased_refunds(tx, &held).await?;
    for refund in &mut refunds {
        let Some((_, said)) = reversals.get(&refund.id) else { continue };
        let Some(payment) = payments.iter_mut().find(|payment| payment.id == refund.payment_id) else { continue };
        let verdict = settle_refund(payment, refund, said)?;
        let (order_id, correlation_id) = (payment.order_id, payment.correlation_id);
        match verdict {
            RefundVerdict::Succeeded => drafts.push(announce::refunded(payment, refund)),
            RefundVerdict::Failed => {
                tracing::error!(%order_id, %correlation_id, refund_id = %refund.id, ?said, "the provider refused a refund");
                tx.after_commit(|| refunds_failed().increment(1));
            }
            RefundVerdict::AskAgain if refund.is_stalled() && refund.attempts == STALLED_AFTER => {
                tracing::error!(%order_id, %correlation_id, refund_id = %refund.id, ?said, "a refund is stalled: its outcome is still unknown");
            }
            RefundVerdict::AskAgain => {
                tracing::warn!(%order_id, %correlation_id, refund_id = %refund.id, ?said, "refund outcome unknown; retrying");
            }
            RefundVerdict::Keep => {}
            RefundVerdict::Contradiction => {
                tracing::error!(%order_id, %correlation_id, refund_id = %refund.id, ?said, "the provider returned conflicting results for a refund");
            }
        }
    }
    // Save only the payments of refunds whose lease we hold. They are settled, so saving clears no other lease.
    let touched: Vec<&Payment> =
        payments.iter().filter(|payment| refunds.iter().any(|refund| refund.payment_id == payment.id)).collect();
    repository::save_payments(tx, &touched).await?;
    repository::save_refunds(tx, &refunds).await?;
    // A finished refund can still be returned, and an earlier request for it can still complete.
    let finished = refunds.iter().filter(|refund| refund.status != RefundStatus::Pending);
    checks::schedule(tx, &finished.map(|refund| refund.payment_id).collect::<Vec<_>>()).await
}

fn trace(payment: &Payment, verdict: Verdict, said: &Result<ChargeOutcome, UnknownOutcome>) {
    let (order_id, correlation_id) = (payment.order_id, payment.correlation_id);
    let result = match verdict {
        Verdict::Settle(status, _) => {
            tracing::debug!(%order_id, %correlation_id, status = status.as_str(), "payment settled");
            status.as_str()
        }
        Verdict::CaptureAndRefund => {
            tracing::info!(%order_id, %correlation_id, "payment captured after its order requested a refund; refunding");
            "captured"
        }
        Verdict::AskAgain => {
            tracing::warn!(%order_id, %correlation_id, attempts = payment.attempts, ?said, "charge outcome unknown; retrying");
            "unanswered"
        }
        Verdict::Hold => "authorized",
        Verdict::Wait => "waiting",
        Verdict::Keep => "known",
        Verdict::Contradiction => {
            tracing::error!(%order_id, %correlation_id, status = payment.status.as_str(), ?said, "the provider returned conflicting results for a charge");
            "contradiction"
        }
    };
    metrics::counter!("payments_answers_total", "result" => result).increment(1);
}
