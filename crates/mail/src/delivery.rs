//! Email delivery: claims due emails from the `mails` table in batches, sends them and records the results.

use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use database::BoxFuture;
use database::Database;
use futures_util::future::join_all;
use serde_json::Value;
use service::jobs::{Jobs, Next};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::fault::{Effect, Fault};
use crate::mailer::{Addressed, Found};
use crate::smtp::Session;
use crate::table::{self, Claimed, Class};
use crate::{MailConfig, Mailer, Recipients};

/// Emails sent over one connection. Servers limit this number.
const EMAILS_PER_SESSION: usize = 10;
/// Maximum number of concurrent connections.
const MAX_SESSIONS: usize = 8;
/// Attempts to record a result, one per [`POLL_INTERVAL`]. After the last, the email is sent again when its lease ends.
const RECORD_ATTEMPTS: u32 = 30;
/// Maximum number of emails that one failure of the server postpones.
const POSTPONED_AT_ONCE: i64 = 1000;
/// Lease on a batch. It is renewed while the batch is being sent, and expires after a crash.
const LEASE: Duration = Duration::from_secs(6 * 60);
/// Interval between polls of the table.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after a batch that was not full, because more emails are likely to follow.
const BUSY_PAUSE: Duration = Duration::from_millis(100);
/// Interval between updates of the backlog metrics and deletions of old emails.
const UPKEEP: Duration = Duration::from_secs(15);
/// Retention of sent and failed emails.
const KEPT_DAYS: i32 = 30;
/// Initial retry delay while the server is unavailable. It doubles with each failure.
const SHORTEST_PAUSE: Duration = Duration::from_secs(5);
/// Maximum retry delay while the server is unavailable.
const LONGEST_PAUSE: Duration = Duration::from_secs(5 * 60);

/// Sends the emails queued in `service`'s database until shutdown. Several instances may run concurrently.
///
/// Shutdown interrupts an attempt only until the content is sent. After that it waits for the acknowledgement.
pub fn deliver(
    service: &'static str,
    database: Database,
    recipients: Arc<dyn Recipients>,
    mailer: Arc<Mailer>,
    jobs: Jobs,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let delivery = Delivery { service, database, recipients, mailer, shutdown: jobs.shutdown().clone() };
        // Starts at zero, so that the alert sees the first rejection as an increase.
        delivery.count_rejections(0);
        let upkeep = jobs.every(UPKEEP, "prune and count emails").slower_when_idle().run(|| delivery.keep_up());
        tokio::join!(delivery.send_until_shutdown(&jobs), Box::pin(delivery.send_reminders(&jobs)), upkeep);
    })
}

struct Delivery {
    service: &'static str,
    database: Database,
    recipients: Arc<dyn Recipients>,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
}

/// Result of an attempt that did not fail.
enum Outcome {
    /// The server accepted the email. Holds the record of its enclosures.
    Sent(Option<Value>),
    /// The email is not ready.
    Waiting,
    /// The email is obsolete.
    Void,
    /// The process is shutting down, and the server has not received the email.
    Interrupted,
}

/// An email with the result of its lookup.
type Job = (Claimed, Result<Found, Fault>);
/// An email with the result of its attempt.
type Attempted = (Claimed, Result<Outcome, Fault>);

/// Divides a batch among concurrent connections. The emails of one account stay together and in order.
fn lanes(jobs: Vec<Job>) -> Vec<Vec<Job>> {
    let mut lanes: Vec<Vec<Job>> = jobs.chunks(EMAILS_PER_SESSION).map(|_| Vec::new()).collect();
    let mut lane_of = HashMap::new();
    for job in jobs {
        let shortest = (0..lanes.len()).min_by_key(|lane| lanes[*lane].len()).unwrap_or_default();
        let user = job.0.email.user_id;
        let lane = if user.uuid().is_nil() { shortest } else { *lane_of.entry(user).or_insert(shortest) };
        lanes[lane].push(job);
    }
    lanes.retain(|lane| !lane.is_empty());
    lanes
}

impl Delivery {
    async fn send_until_shutdown(&self, jobs: &Jobs) {
        let (mut pause, mut used) = (SHORTEST_PAUSE, None::<Arc<MailConfig>>);
        let mut job = jobs.every(POLL_INTERVAL, "send emails").slower_when_idle();
        while job.is_due().await {
            let round = async {
                let Some(config) = self.mailer.config() else { return Ok(Next::Interval) };
                if used.as_ref().is_some_and(|used| !Arc::ptr_eq(used, &config)) {
                    table::resume(&self.database.write_autocommit().await?).await?;
                    pause = SHORTEST_PAUSE;
                }
                let class = if self.recipients.sends_reminders() { Class::Urgent } else { Class::All };
                self.send_batch(used.insert(config), class, &mut pause).await
            };
            job.attempt(round).await;
        }
    }

    async fn send_reminders(&self, jobs: &Jobs) {
        let (mut pause, mut job) = (SHORTEST_PAUSE, jobs.every(POLL_INTERVAL, "send reminders").slower_when_idle());
        while job.is_due().await {
            let round = async {
                let config = self.mailer.config().filter(|_| self.recipients.sends_reminders());
                let Some(config) = config else { return Ok(Next::Interval) };
                if table::has_urgent(&self.database.read().await?).await? {
                    return Ok(Next::Interval);
                }
                // A server's rate limit is left to the other emails.
                let next = self.send_batch(&config, Class::Reminders, &mut pause).await;
                next.map(|next| if config.server.rate.is_some() { Next::Interval } else { next })
            };
            job.attempt(round).await;
        }
    }

    /// Sends a batch of due emails, and returns whether to continue at once. `pause` is the current retry delay, applied
    /// if the server is unavailable.
    async fn send_batch(
        &self,
        config: &MailConfig,
        class: Class,
        pause: &mut Duration,
    ) -> Result<Next, database::Error> {
        let per_second = config.server.rate.map_or(usize::MAX, |rate| rate.get() as usize);
        let most = if class == Class::Reminders { 1 } else { MAX_SESSIONS * EMAILS_PER_SESSION };
        let (lease, limit) = (Uuid::new_v4(), per_second.min(most));
        let mut batch =
            table::claim(&self.database.write_autocommit().await?, class, limit as i64, lease, LEASE).await?;
        if batch.is_empty() {
            return Ok(Next::Interval);
        }
        self.database.activity().note();
        batch.sort_by_key(|claimed| claimed.recorded_at);
        let ids: Vec<Uuid> = batch.iter().map(|claimed| claimed.email.id).collect();
        // The bound limits how many emails a crash can leave sent but not recorded.
        let (results, received) = mpsc::channel(MAX_SESSIONS);
        let work = async { tokio::join!(self.send_all(config, batch, results), self.record_all(received, lease)) };
        let (outage, sent) = tokio::select! {
            (outage, sent) = work => (outage, sent?),
            never = self.renew(&ids, lease, config.lease_renewal) => match never {},
        };
        if sent > 0 {
            *pause = SHORTEST_PAUSE;
        }
        // A server that took some emails may only have refused one more connection.
        if let Some(reason) = outage.filter(|_| sent == 0) {
            tracing::warn!(service = self.service, reason, "mail server unavailable; emails postponed");
            let db = self.database.write_autocommit().await?;
            // The other due emails would fail in the same way.
            table::claim(&db, class, POSTPONED_AT_ONCE, lease, LEASE).await?;
            table::postponed(&db, lease, &reason, *pause).await?;
            *pause = (*pause * 2).min(LONGEST_PAUSE);
            return Ok(Next::Interval);
        }
        if sent < ids.len() {
            table::released(&self.database.write_autocommit().await?, &ids, lease).await?;
        }
        Ok(if ids.len() == limit { Next::Now } else { Next::After(BUSY_PAUSE) })
    }

    /// Looks up and sends a batch. Returns the reason if the server was unavailable to a connection.
    async fn send_all(
        &self,
        config: &MailConfig,
        batch: Vec<Claimed>,
        results: mpsc::Sender<Attempted>,
    ) -> Option<String> {
        let lookups = join_all(batch.iter().map(|claimed| Addressed::find(&claimed.email, &*self.recipients)));
        let found = self.shutdown.run_until_cancelled(lookups).await?;
        let lanes = lanes(batch.into_iter().zip(found).collect());
        let interval = config.server.rate.map(|rate| Duration::from_secs(lanes.len() as u64) / rate.get());
        let outages = join_all(lanes.into_iter().map(|lane| self.send_lane(config, lane, interval, &results))).await;
        outages.into_iter().flatten().next()
    }

    /// Sends emails in order, at most one per `interval`. Stops and returns the reason if the server is unavailable.
    async fn send_lane(
        &self,
        config: &MailConfig,
        lane: Vec<Job>,
        interval: Option<Duration>,
        results: &mpsc::Sender<Attempted>,
    ) -> Option<String> {
        let mut session = None;
        for (index, (claimed, found)) in lane.into_iter().enumerate() {
            if let Some(full) = session.take_if(|_| index % EMAILS_PER_SESSION == 0) {
                Session::close(full).await;
            }
            let started = Instant::now();
            let interval = interval.filter(|_| matches!(found, Ok(Found::Ready(_))));
            let result = match found {
                Ok(Found::Ready(addressed)) => Box::pin(self.attempt(config, &claimed, addressed, &mut session)).await,
                Ok(Found::Waiting) => Ok(Outcome::Waiting),
                Ok(Found::Obsolete) => Ok(Outcome::Void),
                Err(fault) => Err(fault),
            };
            if let Err(Fault { rejects_shop: true, reason, .. }) = &result {
                let (service, id) = (self.service, claimed.email.id);
                tracing::error!(service, %id, reason, "the mail server rejects the shop's emails; check the sender, the login and the quota");
                self.count_rejections(1);
            }
            if let Err(Fault { effect: Effect::Postpone, reason, .. }) = result {
                return Some(reason);
            }
            if results.send((claimed, result)).await.is_err() || self.shutdown.is_cancelled() {
                break;
            }
            if let Some(interval) = interval {
                self.shutdown.run_until_cancelled(sleep_until(started + interval)).await;
            }
        }
        if let Some(session) = session {
            session.close().await;
        }
        None
    }

    /// Sends one email. Leaves a session in `idle` only if it can carry the next one.
    async fn attempt(
        &self,
        config: &MailConfig,
        claimed: &Claimed,
        addressed: Addressed,
        idle: &mut Option<Session>,
    ) -> Result<Outcome, Fault> {
        let begin = async {
            let Some(email) = self.mailer.render(config, claimed, addressed, &*self.recipients).await? else {
                return Ok(None);
            };
            let mut session = match idle.take() {
                Some(session) => session,
                None => Session::open(&config.server).await?,
            };
            session.envelope(&config.from.email, &email.to).await?;
            Ok::<_, Fault>(Some((session, email)))
        };
        let Some(begun) = self.shutdown.run_until_cancelled(Box::pin(begin)).await else {
            return Ok(Outcome::Interrupted);
        };
        let Some((mut session, email)) = begun? else { return Ok(Outcome::Void) };
        session.content(&email.to, &email.content).await?;
        *idle = Some(session);
        Ok(Outcome::Sent(email.enclosed))
    }

    /// Keeps renewing a lease, so that no other process sends the emails while the server is slow.
    async fn renew(&self, ids: &[Uuid], lease: Uuid, interval: Duration) -> Infallible {
        loop {
            sleep(interval).await;
            let renewed = async { table::renew(&self.database.write_autocommit().await?, ids, lease, LEASE).await };
            if let Err(error) = renewed.await {
                tracing::warn!(service = self.service, %error, "cannot renew the lease on emails; will retry");
            }
        }
    }

    /// Records results as they arrive, and returns the number of sent emails.
    async fn record_all(&self, mut received: mpsc::Receiver<Attempted>, lease: Uuid) -> Result<usize, database::Error> {
        let (mut results, mut sent) = (Vec::new(), 0);
        while received.recv_many(&mut results, MAX_SESSIONS).await > 0 {
            let mut attempts = 1;
            while let Err(error) = self.record(&results, lease).await {
                if attempts == RECORD_ATTEMPTS
                    || self.shutdown.run_until_cancelled(sleep(POLL_INTERVAL)).await.is_none()
                {
                    return Err(error);
                }
                attempts += 1;
            }
            sent += results.drain(..).filter(|(_, result)| matches!(result, Ok(Outcome::Sent(_)))).count();
        }
        Ok(sent)
    }

    async fn record(&self, results: &[Attempted], lease: Uuid) -> Result<(), database::Error> {
        let db = self.database.write_autocommit().await?;
        let (mut sent, mut waiting, mut additions) = (Vec::new(), Vec::new(), serde_json::Map::new());
        for (Claimed { email, .. }, result) in results {
            match result {
                Ok(Outcome::Sent(enclosed)) => {
                    sent.push(email.id);
                    additions.extend(enclosed.clone().map(|enclosed| (email.id.to_string(), enclosed)));
                }
                Ok(Outcome::Waiting) => waiting.push(email.id),
                _ => {}
            }
        }
        table::sent(&db, &sent, lease, &additions.into()).await?;
        if !waiting.is_empty() {
            table::waiting(&db, &waiting, lease).await?;
        }
        for (claimed, result) in results {
            let (service, id, template) = (self.service, claimed.email.id, claimed.email.template.clone());
            let outcome = match result {
                Ok(Outcome::Sent(_)) => "sent",
                Ok(Outcome::Void) => {
                    table::void(&db, id, lease).await?;
                    "void"
                }
                Err(Fault { effect: Effect::Fail, reason, .. }) => {
                    tracing::warn!(service, %id, template, reason, "email failed permanently");
                    table::refused(&db, id, lease, reason).await?;
                    "refused"
                }
                Err(Fault { effect: Effect::Defer, reason, .. }) => {
                    tracing::info!(service, %id, template, reason, "email deferred; will retry");
                    table::deferred(&db, id, lease, reason).await?;
                    "deferred"
                }
                Err(Fault { effect: Effect::Hold, reason, .. }) => {
                    table::held(&db, id, lease, reason).await?;
                    "deferred"
                }
                // These are due again, without an attempt.
                Ok(Outcome::Interrupted | Outcome::Waiting) | Err(Fault { effect: Effect::Postpone, .. }) => continue,
            };
            metrics::counter!("mails_total", "service" => service, "template" => template, "outcome" => outcome)
                .increment(1);
        }
        Ok(())
    }

    fn count_rejections(&self, count: u64) {
        metrics::counter!("mails_sender_rejections_total", "service" => self.service).increment(count);
    }

    async fn keep_up(&self) -> Result<(), database::Error> {
        let db = self.database.write_autocommit().await?;
        table::forget(&db, KEPT_DAYS).await?;
        let backlog = table::backlog(&db).await?;
        metrics::gauge!("mails_pending", "service" => self.service).set(backlog.pending as f64);
        metrics::gauge!("mails_oldest_age_seconds", "service" => self.service).set(backlog.oldest_age_s);
        metrics::gauge!("mails_failed", "service" => self.service).set(backlog.failed as f64);
        Ok(())
    }
}
