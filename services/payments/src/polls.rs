//! Polls for the refunds and disputes that start at a provider. See ADR 26.
//!
//! Like a webhook, a poll only finds the payments to check, and the check records the money. So polls may overlap or
//! repeat. Their cursors are stored with the payments, so that a restore turns both back.

mod repository;

use std::sync::Arc;

use chrono::{DateTime, TimeDelta, Utc};
use database::Database;
use domain::{Currency, PaymentId};
use payments_client::{Dispute, DisputeStatus};
pub(crate) use repository::{ALL, first_polled_at, store_unshipped};
use repository::{Cursor, Key};
use service::Error;
use service::jobs::Jobs;

use crate::provider::{Changes, PaymentProvider, Poll};
use crate::worker::Worker;
use crate::{Payments, checks};

/// How far back a first poll reads, and how long a payment is recent. PayPal refunds no older one.
pub(crate) const HISTORY: TimeDelta = TimeDelta::days(180);
/// How far a poll reaches back before the previous one, because a provider lists a change with a delay.
const OVERLAP: TimeDelta = TimeDelta::minutes(30);
/// The polls count a minute in sweeps, each of which is a second by default.
const MINUTE_SWEEPS: u32 = 60;
/// Sweeps between two attempts to claim a poll.
const CLAIM_SWEEPS: u32 = 10;
/// The checks that each pass over payments may make in a minute. Each is one request.
const UNSHIPPED_PER_MINUTE: u8 = 20;
const RECENT_PER_MINUTE: u8 = 10;
/// The pauses between two passes.
const UNSHIPPED_PAUSE_MINUTES: i32 = 5;
const RECENT_PAUSE_MINUTES: i32 = 24 * 60;

/// Runs the polls that are due until shutdown. Of several replicas, one claims each.
pub(crate) async fn run(worker: &Worker, jobs: &Jobs) {
    jobs.every(worker.config.sweep * CLAIM_SWEEPS, "poll providers").interruptible().run(|| run_due(worker)).await;
}

/// Names the polls that keep failing, if any do.
pub async fn failing_polls(payments: &Payments) -> Result<Option<String>, database::Error> {
    let names = repository::failing(&payments.database, &payments.worker.providers()).await?;
    Ok(names.map(|names| format!("cannot read: {names}")))
}

async fn run_due(worker: &Worker) -> Result<(), Error> {
    let (database, minute) = (&worker.database, worker.config.sweep * MINUTE_SWEEPS);
    let providers = Vec::from_iter(worker.providers().all().cloned());
    for provider in &providers {
        let Some(polling) = provider.polling() else { continue };
        let is_busy = repository::was_paid_since(database, provider.name(), Utc::now() - TimeDelta::hours(1)).await?;
        for &poll in polling.polls {
            let key = Key { provider: provider.name(), account: &polling.account, poll };
            let pause_minutes = match poll {
                Poll::Refunds | Poll::Disputes if is_busy => 1,
                Poll::Refunds | Poll::Disputes => polling.idle_minutes,
                Poll::UnshippedOrders => UNSHIPPED_PAUSE_MINUTES,
                Poll::RecentPayments => RECENT_PAUSE_MINUTES,
            };
            let Some(mut cursor) = repository::claim(database, &key, minute, pause_minutes).await? else { continue };
            match Box::pin(advance(worker, provider, poll, &mut cursor)).await {
                Ok(()) => repository::save_success(database, &key, &cursor).await?,
                Err(error) => {
                    let (provider, poll) = (key.provider, poll.as_str());
                    tracing::warn!(provider, poll, ?error, "failed to poll a payment provider; retrying");
                    repository::save_failure(database, &key, &cursor).await?;
                }
            }
        }
    }
    Ok(())
}

async fn advance(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    poll: Poll,
    cursor: &mut Cursor,
) -> Result<(), Error> {
    let (database, name) = (&worker.database, provider.name());
    let (payments, budget) = match poll {
        Poll::Refunds | Poll::Disputes => {
            return read_list(database, provider, poll, cursor.read_until - OVERLAP).await;
        }
        Poll::UnshippedOrders => {
            (repository::unshipped(database, name, cursor, UNSHIPPED_PER_MINUTE + 1).await?, UNSHIPPED_PER_MINUTE)
        }
        Poll::RecentPayments => {
            (repository::recent(database, name, cursor, RECENT_PER_MINUTE + 1).await?, RECENT_PER_MINUTE)
        }
    };
    check_each(worker, provider, &payments, budget, cursor).await
}

/// Checks the first `budget` payments. The cursor also passes one that fails, so that it cannot block the others.
async fn check_each(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    payments: &[(PaymentId, Currency)],
    budget: u8,
    cursor: &mut Cursor,
) -> Result<(), Error> {
    cursor.last_payment = None;
    for (position, &(id, currency)) in payments.iter().enumerate().take(budget.into()) {
        cursor.last_payment = (position + 1 < payments.len()).then_some(id);
        worker.in_time(checks::check(worker, provider, id, currency)).await.map_err(Error::unavailable)?;
    }
    Ok(())
}

async fn read_list(
    database: &Database,
    provider: &Arc<dyn PaymentProvider>,
    poll: Poll,
    since: DateTime<Utc>,
) -> Result<(), Error> {
    let mut page: Option<String> = None;
    loop {
        let listed = if poll == Poll::Refunds {
            provider.new_refunds(since, page.as_deref()).await
        } else {
            provider.changed_disputes(since, page.as_deref()).await
        };
        let changes = listed.map_err(Error::unavailable)?;
        schedule_checks(database, &changes).await?;
        if changes.next_page.is_none() || changes.next_page == page {
            return Ok(());
        }
        page = changes.next_page;
    }
}

/// Schedules a check for each listed refund and dispute that is not recorded like this.
async fn schedule_checks(database: &Database, changes: &Changes) -> Result<(), Error> {
    if !changes.refunds.is_empty() {
        let ids = Vec::from_iter(changes.refunds.iter().map(|(id, _)| *id));
        let known = repository::refund_references(database, &ids).await?;
        for (id, _) in changes.refunds.iter().filter(|listed| !known.contains(*listed)) {
            checks::note_change(database, *id, None).await?;
        }
    }
    if !changes.disputes.is_empty() {
        let ids = Vec::from_iter(changes.disputes.iter().map(|(id, _)| *id));
        let known = checks::disputes_of(&database.read().await?, &ids).await?;
        for (id, listed) in &changes.disputes {
            if !known.iter().any(|(payment, known)| payment == id && repeats(listed, known)) {
                checks::note_change(database, *id, Some(listed.clone())).await?;
            }
        }
    }
    Ok(())
}

/// Returns whether a listed dispute would change nothing. One with a time of change can differ in more than its status.
fn repeats(listed: &Dispute, known: &Dispute) -> bool {
    listed.reference == known.reference
        && listed.updated_at.is_none()
        && (listed.status == known.status || listed.status == DisputeStatus::Inquiry)
}
