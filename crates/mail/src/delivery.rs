//! Email delivery: claims due emails from the `mails` table and sends them over SMTP.

use std::sync::Arc;
use std::time::{Duration, Instant};

use database::Database;
use lettre::address::AddressError;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::transport::smtp::{AsyncSmtpTransportBuilder, PoolConfig};
use lettre::{Address, AsyncSmtpTransport, AsyncTransport, Message, Tokio1Executor};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::table::{self, Claimed};
use crate::templates::Templates;
use crate::{MailConfig, Recipients};

/// Emails claimed per batch.
const BATCH: i64 = 10;
/// Timeout for sending one email, including the recipient lookup. Connecting has the same timeout again.
const SEND_TIMEOUT: Duration = Duration::from_secs(15);
/// Lease on a batch. Longer than a batch can take, so that no other process sends it; expires after a crash.
const LEASE: Duration = Duration::from_secs(6 * 60);
/// Pause between emails. Most providers allow no higher rate, and lettre needs a moment to return its connection.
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

/// SMTP client with the sender address and the templates.
pub struct Mailer {
    server: AsyncSmtpTransportBuilder,
    from: Mailbox,
    texts: Templates,
}

type Server = AsyncSmtpTransport<Tokio1Executor>;

fn too_slow() -> String {
    format!("timed out after {} s", SEND_TIMEOUT.as_secs())
}

/// Reason why an email was not sent.
enum Fault {
    /// Permanent failure of this email.
    Refused(String),
    /// Temporary failure of this email.
    Deferred(String),
    /// The server is unavailable for all emails.
    ServerUnavailable(String),
}

impl Fault {
    /// Classifies an SMTP error. Redacts the recipient's address, which servers echo and we must not log or store.
    fn of(error: &lettre::transport::smtp::Error, address: &str) -> Fault {
        let said = error.to_string().replace(address, "…");
        // RFC 3463 codes for system, network and policy errors (e.g. a daily quota): not specific to this email.
        let is_about_us = ["5.3.", "5.4.", "5.7."].iter().any(|code| said.contains(code));
        if error.is_client() || error.is_permanent() && !is_about_us {
            Fault::Refused(said)
        } else if error.is_transient() || error.is_permanent() {
            Fault::Deferred(said)
        } else {
            Fault::ServerUnavailable(said)
        }
    }
}

impl Mailer {
    /// Creates a mailer. It connects only when there is something to send.
    pub fn new(config: MailConfig) -> Arc<Mailer> {
        let MailConfig { server, from, texts } = config;
        let server = server.timeout(Some(SEND_TIMEOUT)).pool_config(PoolConfig::new().max_size(1));
        Arc::new(Mailer { server, from, texts })
    }

    /// Opens a connection for one batch. A connection with an unread reply is never reused: that reply would be
    /// attributed to the next email.
    async fn connect(&self) -> Result<Server, String> {
        let server: Server = self.server.clone().build();
        match timeout(SEND_TIMEOUT, server.test_connection()).await {
            Ok(Ok(_)) => Ok(server),
            Ok(Err(error)) => Err(error.to_string()),
            Err(_) => Err(too_slow()),
        }
    }

    /// Checks that the server accepts a connection and login; returns the reason if not.
    pub async fn check(&self) -> Result<(), String> {
        self.connect().await.map(drop)
    }

    /// Sends an email. Returns `false` if it was skipped: no recipient, no data or an empty template.
    async fn send(&self, server: &Server, claimed: &Claimed, recipients: &dyn Recipients) -> Result<bool, Fault> {
        let letter = &claimed.letter;
        let unasked = |error: service::Error| Fault::Deferred(format!("recipient lookup failed: {error:?}"));
        let Some(recipient) = recipients.recipient(letter.user_id).await.map_err(unasked)? else { return Ok(false) };
        let Some(data) = recipients.data(letter).await.map_err(unasked)? else { return Ok(false) };
        let refused = |error: &dyn std::fmt::Display| Fault::Refused(error.to_string());
        let address: Address = recipient.email.parse().map_err(|error: AddressError| refused(&error))?;
        let written = self
            .texts
            .write(&letter.template, letter.language, &recipient.name, &data)
            .map_err(|error| refused(&error))?;
        let Some(written) = written else { return Ok(false) };
        let message = Message::builder()
            .from(self.from.clone())
            .to(Mailbox::new(None, address))
            .subject(written.subject)
            .date(claimed.recorded_at.into())
            // Stable across attempts, so that mail clients hide a duplicate sent after a crash.
            .message_id(Some(format!("<{}@{}>", letter.id, self.from.email.domain())))
            // Suppresses auto-replies such as out-of-office messages.
            .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), "auto-generated".to_owned()))
            .multipart(MultiPart::alternative_plain_html(written.text, written.html))
            .map_err(|error| refused(&error))?;
        server.send(message).await.map_err(|error| Fault::of(&error, &recipient.email))?;
        Ok(true)
    }
}

/// Sends the emails queued in `service`'s database until `shutdown`. Several instances may run concurrently.
pub async fn deliver(
    service: &'static str,
    database: Database,
    recipients: Arc<dyn Recipients>,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
) {
    let mut delivery = Delivery { service, database, recipients, mailer, pause: SHORTEST_PAUSE };
    let mut kept_up_at = None;
    while !shutdown.is_cancelled() {
        if let Err(error) = delivery.round(&shutdown).await {
            tracing::warn!(service, %error, "cannot process the email queue; will retry");
        }
        if kept_up_at.is_none_or(|at: Instant| at.elapsed() >= UPKEEP) {
            if let Err(error) = delivery.keep_up().await {
                tracing::debug!(service, %error, "email queue upkeep failed; will retry");
            }
            kept_up_at = Some(Instant::now());
        }
        shutdown.run_until_cancelled(tokio::time::sleep(POLL_INTERVAL)).await;
    }
}

struct Delivery {
    service: &'static str,
    database: Database,
    recipients: Arc<dyn Recipients>,
    mailer: Arc<Mailer>,
    /// Current retry delay, applied if the server is unavailable.
    pause: Duration,
}

impl Delivery {
    /// Sends all due emails, batch by batch.
    async fn round(&mut self, shutdown: &CancellationToken) -> Result<(), database::Error> {
        loop {
            let lease = Uuid::new_v4();
            let claimed = table::claim(&self.database.write_autocommit().await?, BATCH, lease, LEASE).await?;
            if claimed.is_empty() {
                return Ok(());
            }
            if let Err(reason) = self.send_all(&claimed, lease, shutdown).await? {
                tracing::warn!(service = self.service, reason, "mail server unavailable; emails postponed");
                table::postponed(&self.database.write_autocommit().await?, lease, &reason, self.pause).await?;
                self.pause = (self.pause * 2).min(LONGEST_PAUSE);
                return Ok(());
            }
            self.pause = SHORTEST_PAUSE;
            if shutdown.is_cancelled() {
                return table::released(&self.database.write_autocommit().await?, lease).await;
            }
        }
    }

    /// Sends a batch sequentially. The inner error is the reason why the server is unavailable.
    async fn send_all(
        &self,
        claimed: &[Claimed],
        lease: Uuid,
        shutdown: &CancellationToken,
    ) -> Result<Result<(), String>, database::Error> {
        let mut connected: Option<Server> = None;
        for claimed in claimed {
            if shutdown.is_cancelled() {
                break;
            }
            let server = match connected.take() {
                Some(server) => server,
                // Connect separately, so that a rejected login is not mistaken for a rejected email.
                None => match self.mailer.connect().await {
                    Ok(server) => server,
                    Err(reason) => return Ok(Err(reason)),
                },
            };
            tokio::time::sleep(SEND_INTERVAL).await;
            match timeout(SEND_TIMEOUT, self.mailer.send(&server, claimed, &*self.recipients)).await {
                Ok(Err(Fault::ServerUnavailable(reason))) => {
                    // The server was just reachable. Defer this email separately, so it cannot keep blocking the rest.
                    self.note(claimed, lease, Err(Fault::Deferred(reason.clone()))).await?;
                    return Ok(Err(reason));
                }
                Ok(answer) => {
                    // A failed send closes the connection.
                    connected = answer.is_ok().then_some(server);
                    self.note(claimed, lease, answer).await?;
                }
                Err(_) => {
                    self.note(claimed, lease, Err(Fault::Deferred(too_slow()))).await?;
                    return Ok(Err(too_slow()));
                }
            }
        }
        Ok(Ok(()))
    }

    async fn note(&self, claimed: &Claimed, lease: Uuid, answer: Result<bool, Fault>) -> Result<(), database::Error> {
        let (id, template) = (claimed.letter.id, claimed.letter.template.clone());
        let db = self.database.write_autocommit().await?;
        let outcome = match answer {
            Ok(true) => {
                table::sent(&db, id, lease).await?;
                "sent"
            }
            Ok(false) => {
                table::void(&db, id, lease).await?;
                "void"
            }
            Err(Fault::Refused(reason)) => {
                tracing::warn!(service = self.service, %id, template, reason, "email failed permanently");
                table::refused(&db, id, lease, &reason).await?;
                "refused"
            }
            Err(Fault::Deferred(reason) | Fault::ServerUnavailable(reason)) => {
                tracing::info!(service = self.service, %id, template, reason, "email deferred; will retry");
                table::deferred(&db, id, lease, &reason).await?;
                "deferred"
            }
        };
        metrics::counter!("mails_total", "service" => self.service, "template" => template, "outcome" => outcome)
            .increment(1);
        Ok(())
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
