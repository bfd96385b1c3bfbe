//! One signed request, with limits on time, reply size and addresses.

use std::time::Duration;

use chrono::{DateTime, Utc};
use reqwest::header::CONTENT_TYPE;
use reqwest::{Method, Url};
use serde_json::{Value, json};
use service::guarded_client::{GuardedClient, Hosts, Policy, RequestError, read_body};
use service::{Token, signature};
use uuid::Uuid;

use crate::protocol::{InvalidReply, Request};

const POLICY: Policy = Policy {
    allow_private_setting: "WEBHOOKS_ALLOW_PRIVATE=true",
    // Each call has a shorter limit of its own.
    timeout: Duration::from_secs(60),
    connect_timeout: None,
};

/// A call without a valid reply. The text is for staff, and quotes neither the request nor the reply.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    /// The connection failed or broke.
    #[error("the app could not be reached: {0}")]
    Unreachable(String),
    /// The reply was not complete within this time.
    #[error("the app did not reply within {:.0} s", .0.as_secs_f32())]
    TimedOut(Duration),
    /// The HTTP status is not 2xx.
    #[error("the app replied with status {}{}", .0, hint(*.0))]
    Status(u16),
    /// The reply exceeds this size, in KiB.
    #[error("the reply is larger than {0} KiB")]
    TooLarge(usize),
    /// The reply breaks the protocol.
    #[error("invalid reply: {0}")]
    Invalid(InvalidReply),
    /// The concurrency limit is reached.
    #[error("not sent, because too many earlier calls are waiting for the app")]
    Busy,
    /// The circuit breaker is open.
    #[error("not sent, because the app's last calls timed out")]
    Paused,
    /// The request cannot be signed.
    #[error("not sent, because the app's secret is malformed or cannot be decrypted")]
    NoSecret,
}

impl CallError {
    /// Whether the status says that the app does not handle the request's type.
    pub fn is_unknown_type(&self) -> bool {
        matches!(self, CallError::Status(400 | 404 | 405 | 422 | 501))
    }
}

fn hint(status: u16) -> &'static str {
    match status {
        300..=399 => "; redirects are not followed",
        401 | 403 => "; check that it has the right secret",
        _ => "",
    }
}

impl From<RequestError> for CallError {
    fn from(error: RequestError) -> CallError {
        // PostgreSQL cannot store NUL, and a TLS error can quote the peer.
        CallError::Unreachable(error.reason.chars().filter(|c| !c.is_control()).take(300).collect())
    }
}

/// A request's body and its Standard Webhooks headers.
#[derive(Clone)]
pub struct Message {
    /// `webhook-id`.
    pub id: String,
    /// `webhook-timestamp`.
    pub timestamp_s: i64,
    /// `webhook-signature`; `None` leaves the header out.
    pub signature: Option<String>,
    /// The JSON body.
    pub body: String,
    /// The size limit of the reply, in KiB.
    pub max_reply_kib: usize,
}

impl Message {
    /// Signs a request with each secret, under a new id.
    pub fn signed<R: Request>(request: &R, secrets: &[Token], at: DateTime<Utc>) -> Result<Message, CallError> {
        let (id, timestamp_s) = (format!("msg_{}", Uuid::now_v7().simple()), at.timestamp());
        let body = json!({"type": R::TYPE, "data": request}).to_string();
        let signature = signature::signatures(secrets, &id, timestamp_s, &body).filter(|header| !header.is_empty());
        let signature = Some(signature.ok_or(CallError::NoSecret)?);
        Ok(Message { id, timestamp_s, signature, body, max_reply_kib: R::MAX_REPLY_KIB })
    }
}

/// Sends single requests. Services use [`crate::Apps`], which adds limits and the log.
pub struct Sender(GuardedClient);

impl Sender {
    /// Creates a sender that connects only to these hosts.
    pub fn new(hosts: Hosts) -> Sender {
        Sender(GuardedClient::new(hosts, POLICY))
    }

    /// Signs and sends a request, and validates the reply.
    pub async fn send<R: Request>(&self, url: &str, secrets: &[Token], request: &R) -> Result<R::Reply, CallError> {
        let reply = self.post(url, Message::signed(request, secrets, Utc::now())?, R::TIMEOUT).await?;
        request.read_reply(&reply).map_err(CallError::Invalid)
    }

    /// Sends a message as it is, and returns the JSON of a 2xx reply.
    pub async fn post(&self, url: &str, message: Message, timeout: Duration) -> Result<Value, CallError> {
        let body = tokio::time::timeout(timeout, Box::pin(self.exchange(url, message))).await;
        json::from_slice(&body.map_err(|_| CallError::TimedOut(timeout))??).map_err(|error| {
            CallError::Invalid(InvalidReply { field: "the body".to_owned(), rule: format!("must be JSON ({error})") })
        })
    }

    async fn exchange(&self, url: &str, message: Message) -> Result<Vec<u8>, CallError> {
        let url = Url::parse(url).map_err(|error| CallError::Unreachable(error.to_string()))?;
        let mut request = self
            .0
            .request(Method::POST, url)?
            .header(CONTENT_TYPE, "application/json")
            .header("webhook-id", message.id)
            .header("webhook-timestamp", message.timestamp_s);
        if let Some(signature) = message.signature {
            request = request.header("webhook-signature", signature);
        }
        let response = request.body(message.body).send().await.map_err(RequestError::from)?;
        if !response.status().is_success() {
            return Err(CallError::Status(response.status().as_u16()));
        }
        read_body(response, message.max_reply_kib * 1024).await?.ok_or(CallError::TooLarge(message.max_reply_kib))
    }
}
