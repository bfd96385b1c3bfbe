//! HTTP responses, and the checks that every response must pass.

use reqwest::header::HeaderMap;
use serde_json::Value;
use uuid::Uuid;

/// Strings that would reveal internals.
const INTERNALS: [&str; 14] = [
    "panicked",
    ".rs:",
    "stack backtrace",
    "relation \"",
    "column \"",
    "violates",
    "duplicate key",
    "syntax error",
    "SQLSTATE",
    "db error",
    "tokio_postgres",
    "deadpool",
    "prost_", // roles
    "pg_catalog",
];

/// Required on every response, including errors.
const SECURITY_HEADERS: [(&str, &str); 3] =
    [("x-content-type-options", "nosniff"), ("x-frame-options", "DENY"), ("referrer-policy", "no-referrer")];

/// An HTTP response from the shop.
#[derive(Debug, Clone)]
pub struct Response {
    pub status: u16,
    pub headers: HeaderMap,
    pub text: String,
    /// The parsed body, or null if it is not JSON.
    pub json: Value,
}

impl Response {
    pub async fn of(response: reqwest::Response) -> Result<Response, String> {
        let (status, headers) = (response.status().as_u16(), response.headers().clone());
        let bytes = response.bytes().await.map_err(|error| format!("the response was cut off: {error}"))?;
        let text = String::from_utf8_lossy(&bytes).into_owned();
        let json = serde_json::from_str(&text).unwrap_or_default();
        Ok(Response { status, headers, text, json })
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// Returns the response's violation of the REST conventions, if any.
    pub fn violation(&self) -> Option<String> {
        self.common_violation().or_else(|| if self.status < 400 { None } else { self.error_violation() })
    }

    /// Returns a violation of the rules that REST and GraphQL responses share, if any.
    pub fn common_violation(&self) -> Option<String> {
        if self.status >= 500 {
            return Some(format!("a server error: {} {}", self.status, self.start()));
        }
        if Uuid::parse_str(self.header("x-correlation-id")).is_err() {
            return Some(format!("no correlation id: {:?}", self.header("x-correlation-id")));
        }
        if let Some((name, value)) = SECURITY_HEADERS.iter().find(|(name, value)| self.header(name) != *value) {
            return Some(format!("{name} is {:?}, not {value:?}", self.header(name)));
        }
        if self.header("cache-control").is_empty() {
            return Some("no Cache-Control header".to_owned());
        }
        // API keys start like the names of database roles.
        let text = self.text.replace("prost_sk_", "");
        let shown = INTERNALS.iter().find(|word| text.contains(**word));
        shown.map(|word| format!("it reveals internals ({word}): {}", self.start()))
    }

    /// Every error has the uniform shape.
    fn error_violation(&self) -> Option<String> {
        let text = |name: &str| self.json[name].as_str().unwrap_or_default();
        let code = text("error");
        let is_code = !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
        let is_uniform = is_code
            && !text("message").is_empty()
            && self.json["code"] == self.status
            && text("correlation_id") == self.header("x-correlation-id")
            && self.header("content-type").starts_with("application/json");
        if !is_uniform {
            return Some(format!("an error of another shape: {} {}", self.status, self.start()));
        }
        (self.status == 401 && !self.header("www-authenticate").starts_with("Bearer"))
            .then(|| "a 401 without WWW-Authenticate".to_owned())
    }

    /// Returns the first marker that appears in the response.
    pub fn shows<'a>(&self, markers: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
        markers.into_iter().find(|marker| self.text.contains(marker))
    }

    /// Returns the start of the body, for failure messages.
    pub fn start(&self) -> String {
        self.text.chars().take(400).collect()
    }
}
