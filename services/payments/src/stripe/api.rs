//! Stripe HTTP client: form-encoded requests, idempotency keys, and classification of responses as conclusive or not.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use reqwest::{Method, RequestBuilder, StatusCode, Url};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use service::{ConfigError, Token};

use super::settings::StripeConfig;
use crate::gauges::misconfigurations;
use crate::provider::UnknownOutcome;

/// Pinned API version, which overrides the account's default.
const VERSION: &str = "2025-12-15.clover";
/// Upper bound for a request. The worker's own call timeout is shorter.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Names and values of a form or a query.
pub(super) type Fields<'a> = &'a [(&'a str, &'a str)];

pub(super) struct Api {
    http: reqwest::Client,
    base: Url,
    key: Token,
    refused: AtomicBool,
}

/// A fully read HTTP response.
pub(super) struct RawResponse {
    status: StatusCode,
    /// Whether Stripe replayed the stored response to an earlier request with the same idempotency key.
    is_replayed: bool,
    /// Identifies the request in Stripe's dashboard and to its support.
    request_id: String,
    body: Vec<u8>,
}

/// A conclusive response.
#[derive(Debug, PartialEq)]
pub(super) enum Reply<T> {
    Object(T),
    Refused(Fault),
}

/// A Stripe error object.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(super) struct Fault {
    #[serde(skip)]
    pub status: u16,
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub code: Option<String>,
    pub decline_code: Option<String>,
    pub param: Option<String>,
    pub message: Option<String>,
}

impl Fault {
    /// Returns whether the object does not exist in this API key's account.
    pub fn is_missing(&self) -> bool {
        self.code.as_deref() == Some("resource_missing")
    }

    /// Returns whether Stripe does not know the parameter `name`, or one of its children.
    pub fn is_unknown_parameter(&self, name: &str) -> bool {
        let message = self.message.as_deref().unwrap_or_default();
        let is_unknown = self.code.as_deref() == Some("parameter_unknown") || message.contains("unknown parameter");
        is_unknown && self.param.as_deref().unwrap_or(message).contains(name)
    }
}

#[derive(Deserialize)]
struct ErrorBody {
    error: Fault,
}

impl Api {
    pub fn new(config: &StripeConfig) -> Result<Api, ConfigError> {
        let unusable = |error: String| ConfigError::secret("STRIPE_API_BASE", format!("a usable URL: {error}"));
        let http = service::client::plain_client(&config.api_base, TIMEOUT).map_err(unusable)?;
        Ok(Api { http, base: config.api_base.clone(), key: config.secret_key.clone(), refused: AtomicBool::new(false) })
    }

    /// Returns whether the credentials were refused when they were last sent.
    pub fn was_refused(&self) -> bool {
        self.refused.load(Ordering::Relaxed)
    }

    /// Makes a read request to see whether Stripe knows the key.
    pub async fn accepts_key(&self) -> Result<bool, UnknownOutcome> {
        let response = self.get("/v1/payment_intents", &[("limit", "1")]).await?;
        if response.status == StatusCode::UNAUTHORIZED {
            return Ok(false);
        }
        response.read_if_permitted::<IgnoredAny>().map(|_| true)
    }

    pub async fn get(&self, path: &str, query: Fields<'_>) -> Result<RawResponse, UnknownOutcome> {
        self.send(self.request(Method::GET, path)?.query(query)).await
    }

    /// Sends a POST. Stripe executes only the first request with a given idempotency `key`, for at least a day.
    pub async fn post(&self, path: &str, key: Option<&str>, form: Fields<'_>) -> Result<RawResponse, UnknownOutcome> {
        let request = self.request(Method::POST, path)?.form(form);
        self.send(match key {
            Some(key) => request.header("Idempotency-Key", key),
            None => request,
        })
        .await
    }

    fn request(&self, method: Method, path: &str) -> Result<RequestBuilder, UnknownOutcome> {
        let url =
            self.base.join(path).map_err(|error| UnknownOutcome(format!("{path} is not a valid path: {error}")))?;
        Ok(self.http.request(method, url).bearer_auth(self.key.reveal()).header("Stripe-Version", VERSION))
    }

    async fn send(&self, request: RequestBuilder) -> Result<RawResponse, UnknownOutcome> {
        let lost =
            |error: reqwest::Error| UnknownOutcome(format!("no response from Stripe: {:?}", error.without_url()));
        let response = request.send().await.map_err(lost)?;
        let header = |name: &str| response.headers().get(name).and_then(|value| value.to_str().ok());
        let (is_replayed, request_id) =
            (header("Idempotent-Replayed") == Some("true"), header("Request-Id").unwrap_or("unknown").to_owned());
        let status = response.status();
        self.refused.store(status == StatusCode::UNAUTHORIZED, Ordering::Relaxed);
        let body = response.bytes().await.map_err(lost)?.to_vec();
        Ok(RawResponse { status, is_replayed, request_id, body })
    }
}

impl RawResponse {
    /// Returns whether this idempotency key can never succeed. Stripe replays the first response to a key even if it
    /// was a server error, and rejects a key first used with other parameters, e.g. by another release of Prost.
    pub fn is_spent(&self) -> bool {
        let came_with_other_fields =
            self.status == StatusCode::BAD_REQUEST && self.fault().kind.as_deref() == Some("idempotency_error");
        came_with_other_fields || (self.status.is_server_error() && self.is_replayed)
    }

    /// Parses the response. Server, authentication and idempotency errors are inconclusive: they never settle a
    /// payment.
    pub fn read<T: DeserializeOwned>(&self) -> Result<Reply<T>, UnknownOutcome> {
        let request_id = &self.request_id;
        match self.status {
            status if status.is_success() => serde_json::from_slice(&self.body)
                .map(Reply::Object)
                .map_err(|error| UnknownOutcome(format!("cannot parse Stripe's response to {request_id}: {error}"))),
            StatusCode::BAD_REQUEST | StatusCode::PAYMENT_REQUIRED | StatusCode::NOT_FOUND if !self.is_spent() => {
                Ok(Reply::Refused(self.fault()))
            }
            // Omit Stripe's message, which contains part of the API key.
            StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => {
                tracing::error!(request_id, status = %self.status, "Stripe rejected the key");
                misconfigurations().increment(1);
                Err(UnknownOutcome("Stripe rejected the key".to_owned()))
            }
            status => {
                let code = self.fault().code.unwrap_or_default();
                Err(UnknownOutcome(format!("Stripe returned {status} {code} for {request_id}")))
            }
        }
    }

    /// Like [`RawResponse::read`], but a permission that a restricted key lacks is a refusal.
    pub fn read_if_permitted<T: DeserializeOwned>(&self) -> Result<Reply<T>, UnknownOutcome> {
        if self.status != StatusCode::FORBIDDEN {
            return self.read();
        }
        // Replaces Stripe's message, which contains part of the API key.
        let message = Some("the Stripe key lacks a permission".to_owned());
        Ok(Reply::Refused(Fault { message, ..self.fault() }))
    }

    fn fault(&self) -> Fault {
        let fault = serde_json::from_slice(&self.body).map(|ErrorBody { error }| error).unwrap_or_default();
        Fault { status: self.status.as_u16(), ..fault }
    }
}

#[cfg(test)]
impl RawResponse {
    /// Builds a response for tests.
    pub fn of(status: u16, is_replayed: bool, body: &str) -> RawResponse {
        let status = StatusCode::from_u16(status).unwrap();
        RawResponse { status, is_replayed, request_id: "req_1".to_owned(), body: body.as_bytes().to_vec() }
    }
}
