//! SMTP sessions. They replace lettre's transport, which has no timeout per command and does not say which command the
//! server rejected.

use std::fmt::Display;
use std::num::NonZeroU32;
use std::time::Duration;

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Tls};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{ClientId, MailBodyParameter, MailParameter};
use tokio::time::timeout;

use crate::fault::{Fault, Step};

/// Timeout for the TCP connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);
/// Timeout for the greeting and for each command (RFC 5321, section 4.5.3.2).
const COMMAND_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// Timeout for sending the content (3 minutes) and for its acknowledgement (10). The server usually delivers an email
/// that it has received, so giving up early causes a duplicate.
const CONTENT_TIMEOUT: Duration = Duration::from_secs(13 * 60);
/// Timeout of a session outside the queue, which must end before the HTTP request that asks for it.
const DIRECT_TIMEOUT: Duration = Duration::from_secs(20);
/// Timeout for `QUIT`, on which nothing depends.
const QUIT_TIMEOUT: Duration = Duration::from_secs(1);

const NO_STARTTLS: &str = "the mail server does not offer STARTTLS, so Prost does not log in or send. Use a port \
    with encryption, or allow clear text with tls=none in SMTP_URL";

/// A mail server and the login for it.
pub(crate) struct Server {
    pub host: String,
    pub port: u16,
    pub tls: Tls,
    pub credentials: Option<Credentials>,
    /// The name that the shop gives in `EHLO`.
    pub hello: String,
    /// Maximum number of emails per second, if there is one.
    pub rate: Option<NonZeroU32>,
}

/// A logged-in connection. Drop it after an error: an unread reply would be attributed to the next email.
pub(crate) struct Session(AsyncSmtpConnection);

impl Session {
    /// Connects, encrypts and logs in.
    pub async fn open(server: &Server) -> Result<Session, Fault> {
        let wrapper = if let Tls::Wrapper(tls) = &server.tls { Some(tls.clone()) } else { None };
        let (address, hello) = ((server.host.as_str(), server.port), &ClientId::Domain(server.hello.clone()));
        let connect = AsyncSmtpConnection::connect_tokio1(address, Some(CONNECT_TIMEOUT), hello, wrapper, None);
        let mut connection = run(Step::Login, COMMAND_TIMEOUT, connect).await?;
        let upgrade = match &server.tls {
            Tls::Required(_) if !connection.can_starttls() => return Err(Fault::of(Step::Login, None, NO_STARTTLS)),
            Tls::Required(tls) => Some(tls),
            Tls::Opportunistic(tls) if connection.can_starttls() => Some(tls),
            _ => None,
        };
        if let Some(tls) = upgrade {
            run(Step::Login, COMMAND_TIMEOUT, connection.starttls(tls.clone(), hello)).await?;
        }
        if let Some(credentials) = &server.credentials {
            run(Step::Login, COMMAND_TIMEOUT, connection.auth(DEFAULT_MECHANISMS, credentials)).await?;
        }
        Ok(Session(connection))
    }

    /// Sends the envelope. Nothing is delivered if the session is dropped before [`Session::content`].
    pub async fn envelope(&mut self, from: &Address, to: &Address) -> Result<(), Fault> {
        self.addresses(from, to).await?;
        self.command(Step::Content(to), Data).await
    }

    /// Names the sender and the recipient.
    pub async fn addresses(&mut self, from: &Address, to: &Address) -> Result<(), Fault> {
        let options = if from.user().is_ascii() {
            Vec::new()
        } else {
            vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)]
        };
        self.command(Step::Sender, Mail::new(Some(from.clone()), options)).await?;
        match self.recipient(to).await {
            // The session ends without content, so the sender gets no email.
            Err(fault) if fault.is_ambiguous() && to != from => Err(fault.compared_with(self.recipient(from).await)),
            result => result,
        }
    }

    async fn recipient(&mut self, to: &Address) -> Result<(), Fault> {
        self.command(Step::Recipient(to), Rcpt::new(to.clone(), Vec::new())).await
    }

    /// Sends the email and waits until the server has accepted it.
    pub async fn content(&mut self, to: &Address, content: &[u8]) -> Result<(), Fault> {
        run(Step::Content(to), CONTENT_TIMEOUT, self.0.message(content)).await.map(drop)
    }

    /// Ends the session.
    pub async fn close(mut self) {
        if timeout(QUIT_TIMEOUT, self.0.abort()).await.is_err() {
            tracing::debug!("the mail server did not respond to QUIT");
        }
    }

    async fn command(&mut self, step: Step<'_>, command: impl Display) -> Result<(), Fault> {
        run(step, COMMAND_TIMEOUT, self.0.command(command)).await.map(drop)
    }
}

/// Limits a whole session for which a request waits, and returns the reason if it fails.
pub(crate) async fn in_time(session: impl Future<Output = Result<(), Fault>>) -> Result<(), String> {
    let too_slow = |_| format!("no reply from the mail server after {} s", DIRECT_TIMEOUT.as_secs());
    timeout(DIRECT_TIMEOUT, session).await.map_err(too_slow)?.map_err(|fault| fault.reason)
}

async fn run<T>(step: Step<'_>, limit: Duration, work: impl Future<Output = Result<T, Error>>) -> Result<T, Fault> {
    match timeout(limit, work).await {
        Ok(result) => result.map_err(|error| Fault::of(step, error.status().map(u16::from), &error.to_string())),
        Err(_) => Err(Fault::of(step, None, &format!("timed out after {} s", limit.as_secs()))),
    }
}
