//! Email delivery: claims due emails from the `mails` table, one at a time, sends them and records the results.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use database::BoxFuture;
use database::Database;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::fault::{Effect, Fault};
use crate::smtp::Session;
use crate::table::{self, Claimed};
use crate::{Mailer, Recipients};

/// Emails sent over one connection. Servers limit this number.
const EMAILS_PER_SESSION: usize = 10;
/// Maximum number of emails that one failure of the server postpones.
const POSTPONED_AT_ONCE: i64 = 1000;
/// Lease on an email. It is renewed while the email is being sent, and expires after a crash.
const LEASE: Duration = Duration::from_secs(6 * 60);
/// Interval between renewals of the lease.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(20);
/// Pause between emails. Most providers allow no higher rate.
const SEND_INTERVAL: Duration = Duration::from_millis(100);
/// Interval between polls of the table.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between updates of the backlog metrics and deletions of old emails.
const UPKEEP: Duration = Duration::from_secs(15);
/// Retention of sent and failed emails.
const KEPT_DAYS: i32 = 30;
/// Initial retry delay while the server is unavailable. It doubles with each failure.
const SHORTEST_PAUSE: Duration = Duration::from_secs(5);
/// Maximum retry delay while the server is unavailable.
const LONGEST_PAUSE: Duration = Duration::from_secs(5 * 60);

/// Sends the emails queued in `service`'s database until `shutdown`. Several instances may run concurrently.
///
/// Shutdown interrupts an attempt only until the content is sent. After that it waits for the acknowledgement.
pub fn deliver(
    service: &'static str,
    database: Database,
    recipients: Arc<dyn Recipients>,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let delivery = Delivery { service, database, recipients, mailer, shutdown };
        // Starts at zero, so that the alert sees the first rejection as an increase.
        delivery.count_rejections(0);
        tokio::join!(delivery.send_until_shutdown(), delivery.keep_up_until_shutdown());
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
    Sent,
    /// The email is obsolete.
    Void,
    /// The process is shutting down, and the server has not received the email.
    Interrupted,
}

impl Delivery {
    async fn send_until_shutdown(&self) {
        self.shutdown.run_until_cancelled(self.mailer.wait_for_settings()).await;
        let mut pause = SHORTEST_PAUSE;
        while !self.shutdown.is_cancelled() {
            let mut session = None;
            let sent = self.send_some(&mut session, &mut pause).await;
            if let Some(session) = session {
                session.close().await;
            }
            let has_more = sent.unwrap_or_else(|error| {
                tracing::warn!(service = self.service, %error, "cannot process the email queue; will retry");
                false
            });
            if !has_more {
                self.shutdown.run_until_cancelled(sleep(POLL_INTERVAL)).await;
            }
        }
    }

    /// Sends as many due emails as one connection may carry, and returns whether to continue at once. `pause` is the
    /// current retry delay, applied if the server is unavailable.
    async fn send_some(&self, session: &mut Option<Session>, pause: &mut Duration) -> Result<bool, database::Error> {
        for _ in 0..EMAILS_PER_SESSION {
            let lease = Uuid::new_v4();
            let claimed = table::claim(&self.database.write_autocommit().await?, 1, lease, LEASE).await?.pop();
            let Some(claimed) = claimed else { return Ok(false) };
            let result = tokio::select! {
                result = Box::pin(self.attempt(&claimed, session)) => result,
                never = self.renew(claimed.email.id, lease) => match never {},
            };
            self.record(&claimed, lease, &result, *pause).await?;
            match result {
                Ok(Outcome::Sent) => *pause = SHORTEST_PAUSE,
                Err(Fault { effect: Effect::Postpone, .. }) => {
                    *pause = (*pause * 2).min(LONGEST_PAUSE);
                    return Ok(false);
                }
                _ => {}
            }
            if self.shutdown.run_until_cancelled(sleep(SEND_INTERVAL)).await.is_none() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Sends one email. Leaves a session in `idle` only if it can carry the next one.
    async fn attempt(&self, claimed: &Claimed, idle: &mut Option<Session>) -> Result<Outcome, Fault> {
        let begin = async {
            let Some(email) = self.mailer.render(claimed, &*self.recipients).await? else { return Ok(None) };
            let mut session = match idle.take() {
                Some(session) => session,
                None => Session::open(&self.mailer.server).await?,
            };
            session.envelope(&self.mailer.from.email, &email.to).await?;
            Ok::<_, Fault>(Some((session, email)))
        };
        let Some(begun) = self.shutdown.run_until_cancelled(Box::pin(begin)).await else {
            return Ok(Outcome::Interrupted);
        };
        let Some((mut session, email)) = begun? else { return Ok(Outcome::Void) };
        session.content(&email.to, &email.content).await?;
        *idle = Some(session);
        Ok(Outcome::Sent)
    }

    /// Keeps renewing a lease, so that no other process sends the email while the server is slow.
    async fn renew(&self, id: Uuid, lease: Uuid) -> Infallible {
        loop {
            sleep(RENEWAL_INTERVAL).await;
            let renewed = async { table::renew(&self.database.write_autocommit().await?, id, lease, LEASE).await };
            if let Err(error) = renewed.await {
                tracing::warn!(service = self.service, %id, %error, "cannot renew the lease on an email; will retry");
            }
        }
    }

    async fn record(
        &self,
        claimed: &Claimed,
        lease: Uuid,
        result: &Result<Outcome, Fault>,
        pause: Duration,
    ) -> Result<(), database::Error> {
        let (service, id, template) = (self.service, claimed.email.id, claimed.email.template.clone());
        if let Err(Fault { rejects_shop: true, reason, .. }) = result {
            tracing::error!(service, %id, reason, "the mail server rejects the shop's emails; check MAIL_FROM and the login in SMTP_URL");
            self.count_rejections(1);
        }
        let db = self.database.write_autocommit().await?;
        let outcome = match result {
            Ok(Outcome::Sent) => {
                table::sent(&db, id, lease).await?;
                "sent"
            }
            Ok(Outcome::Void) => {
                table::void(&db, id, lease).await?;
                "void"
            }
            Ok(Outcome::Interrupted) => return table::released(&db, lease).await,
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
            Err(Fault { effect: Effect::Postpone, reason, .. }) => {
                tracing::warn!(service, reason, "mail server unavailable; emails postponed");
                // The other due emails would fail in the same way.
                table::claim(&db, POSTPONED_AT_ONCE, lease, LEASE).await?;
                return table::postponed(&db, lease, reason, pause).await;
            }
        };
        metrics::counter!("mails_total", "service" => service, "template" => template, "outcome" => outcome)
            .increment(1);
        Ok(())
    }

    fn count_rejections(&self, count: u64) {
        metrics::counter!("mails_sender_rejections_total", "service" => self.service).increment(count);
    }

    async fn keep_up_until_shutdown(&self) {
        while !self.shutdown.is_cancelled() {
            if let Err(error) = self.keep_up().await {
                tracing::debug!(service = self.service, %error, "email queue upkeep failed; will retry");
            }
            self.shutdown.run_until_cancelled(sleep(UPKEEP)).await;
        }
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
