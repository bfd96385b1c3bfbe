//! One attempt of a delivery: a signed request, with limits on time, response size and addresses.

use std::error::Error;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::{Client, Response, Url, redirect};
use service::public_hosts::PublicOnly;
use webhooks_client::WebhookAttempt;

use super::model;
use super::repository::queue::Leased;

/// For the whole request, including the connection and the response body.
pub const TIMEOUT: Duration = Duration::from_secs(15);
/// Shorter than the five seconds after which many servers close an idle connection.
const IDLE_TIMEOUT: Duration = Duration::from_secs(4);
const KEPT_RESPONSE_BYTES: usize = 1000;
const GUARD: PublicOnly = PublicOnly { unless: "WEBHOOKS_ALLOW_PRIVATE=true" };

/// The addresses that webhooks may be sent to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WebhookHosts {
    /// Public internet addresses only.
    Public,
    /// Also loopback, private and link-local addresses.
    Any,
}

/// The result of a request.
pub struct Posted {
    pub attempt: WebhookAttempt,
    pub retry_after: Option<Duration>,
}

/// The HTTP client, created on first use because loading the system's certificates takes time and memory.
pub struct Poster {
    hosts: WebhookHosts,
    client: OnceLock<Result<Client, String>>,
}

impl Poster {
    pub fn new(hosts: WebhookHosts) -> Poster {
        Poster { hosts, client: OnceLock::new() }
    }

    pub async fn post(&self, delivery: &Leased) -> Posted {
        let (at, begun) = (Utc::now(), Instant::now());
        let mut attempt = WebhookAttempt { at, status_code: None, duration_ms: 0, error: None, response_body: None };
        let mut retry_after = None;
        match self.request(delivery, at).await {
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

    async fn request(&self, delivery: &Leased, at: DateTime<Utc>) -> Result<Response, String> {
        let url = Url::parse(&delivery.url).map_err(|error| unreachable(&error))?;
        if self.hosts == WebhookHosts::Public {
            GUARD.check(&url).map_err(|error| unreachable(&error))?;
        }
        let id = model::header_id(delivery.message_id);
        let signatures = model::signatures(&delivery.secrets, &id, at.timestamp(), &delivery.body)
            .ok_or("The stored secret is malformed; rotate it")?;
        let client = self.client.get_or_init(|| self.build()).as_ref().map_err(String::clone)?;
        let request = client
            .post(url)
            .header(CONTENT_TYPE, "application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", at.timestamp().to_string())
            .header("webhook-signature", signatures)
            .body(delivery.body.clone());
        request.send().await.map_err(|error| {
            if error.is_timeout() {
                return format!("The endpoint did not respond within {} s", TIMEOUT.as_secs());
            }
            unreachable(&error.without_url())
        })
    }

    fn build(&self) -> Result<Client, String> {
        service::client::install_tls();
        // No proxy: it would resolve the names, and so bypass the guard.
        let builder = Client::builder()
            .no_proxy()
            .redirect(redirect::Policy::none())
            .timeout(TIMEOUT)
            .pool_idle_timeout(IDLE_TIMEOUT)
            .user_agent(concat!("Prost/", env!("CARGO_PKG_VERSION")));
        let builder = match self.hosts {
            WebhookHosts::Public => builder.dns_resolver(GUARD),
            WebhookHosts::Any => builder,
        };
        builder.build().map_err(|error| unreachable(&error))
    }
}

/// Describes a failure by its root cause.
fn unreachable(error: &(dyn Error + 'static)) -> String {
    let cause = std::iter::successors(Some(error), |error| (*error).source()).last().unwrap_or(error);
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
