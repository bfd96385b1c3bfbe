//! Sending for one endpoint: leases its due deliveries, posts them concurrently, and records the results in batches.

use std::sync::Arc;
use std::time::Duration;

use database::Transaction;
use service::Error;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout, timeout_at};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;
use webhooks_client::WebhookDeliveryStatus;

use super::http::{self, Posted};
use super::repository::endpoints;
use super::repository::queue::{self, Leased, Settled};
use super::{Webhooks, model};

/// Maximum concurrent requests to one endpoint.
const CONCURRENCY: usize = 16;
/// Maximum leased deliveries of one endpoint.
const WINDOW: usize = 200;
/// The same for an endpoint that is too slow to start that many in time.
const SLOW_WINDOW: usize = 2 * CONCURRENCY;
/// A delivery that has not started after this time is given back, so that no request outlives its lease.
const START_WITHIN: Duration = Duration::from_secs(5);
/// 25 s, which leaves five for recording the result.
const LEASE: Duration = Duration::from_secs(START_WITHIN.as_secs() + http::TIMEOUT.as_secs() + 5);
/// Longest wait for slow requests before the finished ones are recorded and more are leased.
const ROUND: Duration = Duration::from_millis(200);
/// How long a shutdown waits for running requests. The others are sent again after their lease.
const LAST_ROUND: Duration = Duration::from_secs(2);

/// After this many failures in a row an endpoint counts as down, and gets only probes until one succeeds.
const DOWN_AFTER: usize = 50;
const PROBES: usize = 10;
const PROBE_INTERVAL: Duration = Duration::from_secs(5);

/// The results of one round.
#[derive(Default)]
struct Round {
    settled: Vec<Settled>,
    /// The URL, if it responded with 410.
    gone: Option<String>,
}

/// Sends an endpoint's deliveries until none is due.
pub async fn send(webhooks: &Arc<Webhooks>, id: Uuid, shutdown: &CancellationToken) -> Result<(), Error> {
    let permits = Arc::new(Semaphore::new(CONCURRENCY));
    let mut requests = JoinSet::new();
    let (mut failures_in_a_row, mut next_probe) = (0, Instant::now());
    let mut window = WINDOW;
    loop {
        let is_stopping = shutdown.is_cancelled();
        let room = if is_stopping || permits.is_closed() {
            permits.close();
            0
        } else if failures_in_a_row < DOWN_AFTER {
            window.saturating_sub(requests.len())
        } else if Instant::now() >= next_probe {
            next_probe = Instant::now() + PROBE_INTERVAL;
            PROBES.saturating_sub(requests.len())
        } else if requests.is_empty() {
            shutdown.run_until_cancelled(tokio::time::sleep_until(next_probe)).await;
            continue;
        } else {
            0
        };
        for delivery in lease(webhooks, id, room).await? {
            requests.spawn(attempt(webhooks.clone(), permits.clone(), delivery));
        }
        if requests.is_empty() {
            return Ok(());
        }
        let mut round = Round::default();
        let end = Instant::now() + if is_stopping { LAST_ROUND } else { ROUND };
        while let Ok(Some(finished)) = timeout_at(end, requests.join_next()).await {
            let (delivery, posted) = finished.map_err(Error::internal)?;
            if let Some(Posted { attempt, .. }) = &posted {
                failures_in_a_row = if attempt.error.is_some() { failures_in_a_row + 1 } else { 0 };
                if attempt.status_code == Some(410) {
                    permits.close();
                    round.gone = Some(delivery.url.clone());
                }
            }
            round.settled.push(settle(&delivery, posted));
        }
        if round.settled.iter().any(|result| result.attempt.is_none()) {
            window = SLOW_WINDOW;
        } else if round.settled.len() >= SLOW_WINDOW {
            window = WINDOW;
        }
        if !round.settled.is_empty() {
            webhooks.database.write_batch(move |tx| Box::pin(record(tx, id, round))).await?;
        }
        if is_stopping {
            return Ok(());
        }
    }
}

async fn lease(webhooks: &Webhooks, id: Uuid, room: usize) -> Result<Vec<Leased>, Error> {
    if room == 0 {
        return Ok(Vec::new());
    }
    let limit = i64::try_from(room).map_err(Error::internal)?;
    let keyring = webhooks.vault.keyring().clone();
    webhooks.database.write_batch(move |tx| Box::pin(queue::lease(tx, keyring, id, limit, LEASE))).await
}

/// Posts a delivery, unless it gets no permit in time.
async fn attempt(webhooks: Arc<Webhooks>, permits: Arc<Semaphore>, delivery: Leased) -> (Leased, Option<Posted>) {
    let Ok(Ok(_permit)) = timeout(START_WITHIN, permits.acquire_owned()).await else { return (delivery, None) };
    let posted = http::post(&webhooks.client, &delivery).await;
    (delivery, Some(posted))
}

/// Decides the next state of a delivery, and counts its attempt.
fn settle(delivery: &Leased, posted: Option<Posted>) -> Settled {
    let (id, failures) = (delivery.id, delivery.failures);
    let Some(Posted { attempt, retry_after }) = posted else {
        let status = WebhookDeliveryStatus::Pending;
        return Settled { id, status, failures, delay: None, attempt: None };
    };
    let (status, failures, delay, outcome) = if attempt.error.is_none() {
        (WebhookDeliveryStatus::Succeeded, failures, None, "succeeded")
    } else if let Some(delay) = model::retry_delay(failures, retry_after, rand::random()) {
        (WebhookDeliveryStatus::Pending, failures + 1, Some(delay), "retried")
    } else {
        (WebhookDeliveryStatus::Failed, failures + 1, None, "failed")
    };
    metrics::counter!("webhook_attempts_total", "outcome" => outcome).increment(1);
    Settled { id, status, failures, delay, attempt: Some(attempt) }
}

/// Locks the webhook before its deliveries, as the handlers do.
async fn record(tx: &Transaction, id: Uuid, round: Round) -> Result<(), database::Error> {
    if round.settled.iter().any(|result| result.status == WebhookDeliveryStatus::Succeeded) {
        endpoints::note_success(tx, id).await?;
    }
    if let Some(url) = &round.gone {
        tracing::warn!(webhook = %id, "a webhook's endpoint responded with 410 Gone; disabling it");
        endpoints::disable_gone(tx, id, url).await?;
    }
    queue::record(tx, &round.settled).await
}
