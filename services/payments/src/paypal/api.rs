//! PayPal HTTP client: access tokens, request ids, and classification of responses as conclusive or not.

use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use reqwest::{Method, RequestBuilder, Response, StatusCode};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use service::{ConfigError, Token};
use tokio::sync::Mutex;

use super::log_misconfiguration;
use super::settings::{API_BASE, PayPalConfig};
use crate::provider::UnknownOutcome;

/// Upper bound for a request. The worker's own call timeout is shorter.
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) struct Api {
    http: reqwest::Client,
    config: PayPalConfig,
    /// The access token, and when to replace it.
    token: Mutex<Option<(Token, Instant)>>,
    refused: AtomicBool,
}

/// A conclusive response.
pub(super) enum Reply<T> {
    Object(T),
    Refused(Fault),
}

/// PayPal's reason for a refusal.
#[derive(Debug, Default)]
pub(super) struct Fault {
    pub status: u16,
    /// The error's code, e.g. `INSTRUMENT_DECLINED`.
    pub issue: String,
    pub description: String,
    /// Identifies the request to PayPal's support.
    pub debug_id: String,
    /// The page on which the shopper can resolve the refusal.
    pub page_url: Option<String>,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Fault { status, issue, description, debug_id, .. } = self;
        write!(f, "PayPal returned {status} {issue} (debug id {debug_id}): {description}")
    }
}

#[derive(Deserialize)]
struct Grant {
    access_token: String,
    expires_in: u32,
}

impl Api {
    pub fn new(config: &PayPalConfig) -> Result<Api, ConfigError> {
        let unusable = |error: String| ConfigError::secret(API_BASE, format!("a usable URL: {error}"));
        let http = service::client::plain_client(&config.api_base, TIMEOUT).map_err(unusable)?;
        Ok(Api { http, config: config.clone(), token: Mutex::default(), refused: AtomicBool::new(false) })
    }

    /// Returns whether the credentials were refused when they were last sent.
    pub fn was_refused(&self) -> bool {
        self.refused.load(Ordering::Relaxed)
    }

    /// Requests a new access token to see whether PayPal knows the credentials.
    pub async fn accepts_credentials(&self) -> Result<bool, UnknownOutcome> {
        *self.token.lock().await = None;
        match self.access_token().await {
            Err(_) if self.was_refused() => Ok(false),
            granted => granted.map(|_| true),
        }
    }

    /// Reads an object. Returns `None` if PayPal cannot find it.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<Option<T>, UnknownOutcome> {
        match self.send(|| self.request(Method::GET, path)).await? {
            Reply::Object(object) => Ok(Some(object)),
            Reply::Refused(fault) if fault.status == 404 && !fault.issue.is_empty() => Ok(None),
            Reply::Refused(fault) => Err(log_misconfiguration(fault.to_string())),
        }
    }

    /// Sends a GET, and leaves a refusal to the caller.
    pub async fn query<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &[(&str, String)],
    ) -> Result<Reply<T>, UnknownOutcome> {
        self.send(|| self.request(Method::GET, path).query(query)).await
    }

    /// Sends a JSON patch.
    pub async fn patch(&self, path: &str, changes: &Value) -> Result<Reply<IgnoredAny>, UnknownOutcome> {
        self.send(|| self.request(Method::PATCH, path).json(changes)).await
    }

    /// Sends a POST. PayPal remembers `request_id` for 6 hours, or for 45 days if it is a refund's.
    pub async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        request_id: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<Reply<T>, UnknownOutcome> {
        self.send(|| {
            let request = self.request(Method::POST, path).json(body);
            request.header("PayPal-Request-Id", request_id).header("Prefer", "return=representation")
        })
        .await
    }

    /// Returns an access token, which is reused for half of its lifetime.
    pub async fn access_token(&self) -> Result<Token, UnknownOutcome> {
        let mut cached = self.token.lock().await;
        if let Some((token, _)) = cached.as_ref().filter(|(_, until)| Instant::now() < *until) {
            return Ok(token.clone());
        }
        let request = self.request(Method::POST, "/v1/oauth2/token").form(&[("grant_type", "client_credentials")]);
        let request = request.basic_auth(&self.config.client_id, Some(self.config.client_secret.reveal()));
        let response = request.send().await.map_err(lost)?;
        self.refused.store(response.status() == StatusCode::UNAUTHORIZED, Ordering::Relaxed);
        let grant: Grant = match read(response).await? {
            Reply::Object(grant) => grant,
            Reply::Refused(fault) => return Err(log_misconfiguration(fault.to_string())),
        };
        let token = Token::new(grant.access_token);
        *cached = Some((token.clone(), Instant::now() + Duration::from_secs(grant.expires_in.into()) / 2));
        Ok(token)
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let mut url = self.config.api_base.clone();
        url.set_path(path);
        self.http.request(method, url)
    }

    /// Sends a request, and once more if PayPal has revoked the access token.
    async fn send<T: DeserializeOwned>(
        &self,
        request: impl Fn() -> RequestBuilder,
    ) -> Result<Reply<T>, UnknownOutcome> {
        let mut response = self.send_once(request()).await?;
        if response.status() == StatusCode::UNAUTHORIZED {
            *self.token.lock().await = None;
            response = self.send_once(request()).await?;
        }
        read(response).await
    }

    async fn send_once(&self, request: RequestBuilder) -> Result<Response, UnknownOutcome> {
        request.bearer_auth(self.access_token().await?.reveal()).send().await.map_err(lost)
    }
}

/// Parses a response. Server errors, conflicts, rate limits and rejected credentials never settle a payment.
async fn read<T: DeserializeOwned>(response: Response) -> Result<Reply<T>, UnknownOutcome> {
    let status = response.status();
    let body = response.bytes().await.map_err(lost)?;
    if status.is_success() {
        let json: &[u8] = if status == StatusCode::NO_CONTENT { b"null" } else { &body };
        let object = serde_json::from_slice(json).map(Reply::Object);
        return object.map_err(|error| UnknownOutcome(format!("cannot parse PayPal's response: {error}")));
    }
    let error: Value = serde_json::from_slice(&body).unwrap_or_default();
    let text =
        |pointers: &[&str]| pointers.iter().find_map(|at| error.pointer(at)?.as_str()).unwrap_or_default().to_owned();
    let mut links = error["links"].as_array().into_iter().flatten();
    let page = links.find(|link| link["rel"] == "redirect" || link["rel"] == "payer-action");
    let fault = Fault {
        status: status.as_u16(),
        issue: text(&["/details/0/issue", "/name"]),
        description: text(&["/details/0/description", "/message"]),
        debug_id: text(&["/debug_id"]),
        page_url: page.and_then(|link| link["href"].as_str()).map(str::to_owned),
    };
    match fault.status {
        400 | 403 | 404 | 422 => Ok(Reply::Refused(fault)),
        401 => Err(log_misconfiguration(
            "PayPal rejected the client id and secret; check them, and whether they are live or for the sandbox"
                .to_owned(),
        )),
        _ => Err(UnknownOutcome(fault.to_string())),
    }
}

fn lost(error: reqwest::Error) -> UnknownOutcome {
    UnknownOutcome(format!("no response from PayPal: {:?}", error.without_url()))
}
