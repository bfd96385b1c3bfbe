//! One attempt of a delivery: a signed request, with limits on time, response size and addresses.

use std::fmt::Display;
use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::{Method, Response, Url};
use service::guarded_client::{ErrorKind, GuardedClient, Policy, RequestError};
use service::signature::signatures;
use webhooks_client::WebhookAttempt;

use super::model;
use super::repository::queue::Leased;

/// For the whole request, including the connection and the response body.
pub const TIMEOUT: Duration = Duration::from_secs(15);
pub const POLICY: Policy =
    Policy { allow_private_setting: "WEBHOOKS_ALLOW_PRIVATE=true", timeout: TIMEOUT, connect_timeout: None };
const KEPT_RESPONSE_BYTES: usize = 1000;

/// The result of a request.
pub struct Posted {
    pub attempt: WebhookAttempt,
    pub retry_after: Option<Duration>,
}

pub async fn post(client: &GuardedClient, delivery: &Leased) -> Posted {
    let (at, begun) = (Utc::now(), Instant::now());
    let mut attempt = WebhookAttempt { at, status_code: None, duration_ms: 0, error: None, response_body: None };
    let mut retry_after = None;
    match request(client, delivery, at).await {
        Ok(response) => {
            let status = response.status();
            let header = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok());
            retry_after = header.and_then(|text| parse_retry_after(text, Utc::now()));
            let hint = if status.is_redirection() { "; redirects are not followed" } else { "" };
            attempt.status_code = Some(status.as_u16());
            attempt.error = (!status.is_success()).then(|| format!("The endpoint responded with {status}{hint}"));
            attempt.response_body = start_of_body(response).await;
        }
        Err(reason) => attempt.error = Some(reason),
    }
    attempt.duration_ms = u32::try_from(begun.elapsed().as_millis()).unwrap_or(u32::MAX);
    Posted { attempt, retry_after }
}

async fn request(client: &GuardedClient, delivery: &Leased, at: DateTime<Utc>) -> Result<Response, String> {
    let url = Url::parse(&delivery.url).map_err(unreachable)?;
    let request = client.request(Method::POST, url).map_err(unreachable)?;
    let id = model::header_id(delivery.message_id);
    let signatures = signatures(&delivery.secrets, &id, at.timestamp(), &delivery.body)
        .ok_or("The stored secret is malformed; rotate it")?;
    let request = request
        .header(CONTENT_TYPE, "application/json")
        .header("webhook-id", id)
        .header("webhook-timestamp", at.timestamp().to_string())
        .header("webhook-signature", signatures)
        .body(delivery.body.clone());
    request.send().await.map_err(RequestError::from).map_err(|error| match error.kind {
        ErrorKind::TimedOut => format!("The endpoint did not respond within {} s", TIMEOUT.as_secs()),
        _ => unreachable(error),
    })
}

fn unreachable(cause: impl Display) -> String {
    // PostgreSQL cannot store NUL, and a TLS error can quote the peer.
    format!("The endpoint could not be reached: {cause}").replace('\0', " ")
}

/// Reads the start of a response for the log. The status alone decides the outcome, so a broken body just ends it.
async fn start_of_body(mut response: Response) -> Option<String> {
    let mut bytes = Vec::new();
    while bytes.len() <= KEPT_RESPONSE_BYTES
        && let Ok(Some(chunk)) = response.chunk().await
    {
        bytes.extend_from_slice(&chunk);
    }
    bytes.truncate(KEPT_RESPONSE_BYTES);
    (!bytes.is_empty()).then(|| String::from_utf8_lossy(&bytes).replace('\0', " "))
}

/// Parses seconds or an HTTP date.
fn parse_retry_after(text: &str, now: DateTime<Utc>) -> Option<Duration> {
    match text.parse() {
        Ok(seconds) => Some(Duration::from_secs(seconds)),
        Err(_) => (DateTime::parse_from_rfc2822(text).ok()?.to_utc() - now).to_std().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = "2026-03-31T10:00:00Z".parse().unwrap();
        let texts = ["90", "Tue, 31 Mar 2026 10:02:00 GMT", "Tue, 31 Mar 2026 09:00:00 GMT", "soon"];
        let seconds = texts.map(|text| parse_retry_after(text, now).map(|wait| wait.as_secs()));
        assert_eq!(seconds, [Some(90), Some(120), None, None]);
    }
}
