//! Clients of services. A call goes directly to a service in this process. Otherwise it is an HTTP request that forwards
//! the caller, and whose error body becomes an [`Error`] again.

use std::any::Any;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use axum::http::{HeaderMap, HeaderName, Method, StatusCode};
use database::BoxFuture;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use reqwest::Url;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use traces::Span;

use crate::caller::Caller;
use crate::config::ConfigError;
use crate::endpoint::Endpoint;
use crate::error::{Error, ErrorBody};
use crate::idempotency::IDEMPOTENCY_KEY;
use crate::layers::{CORRELATION_ID, TRACEPARENT};
use crate::proxies::FORWARDED_FOR;
use crate::signed_address::CLIENT;
use crate::spans;

/// Request timeout. Longer than the server's waits for a database failover and for an in-flight request with the same
/// idempotency key, so that their results still arrive.
const TIMEOUT: Duration = database::FAILOVER_WAIT.saturating_add(Duration::from_secs(2));
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);

/// Shorter than the server's idle timeout, so that a request never races the server closing the connection.
const IDLE_TIMEOUT: Duration = Duration::from_secs(20);

/// Characters that are escaped in a path segment.
const SEGMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'*');

/// The way to one service. Each service wraps it in its own type, with [`macro@crate::client`]. Cheap to clone.
#[derive(Clone)]
pub enum Client {
    /// The implementations of a service in this process, from [`crate::Api::client`].
    Local(Arc<[Arc<dyn Any + Send + Sync>]>),
    /// A service in another process.
    Http(HttpClient),
}

/// The receiver of one call.
pub enum Target<'a, T: ?Sized> {
    /// A service in this process. The caller has access.
    Local(&'a T),
    /// A service that checks the caller's access itself.
    Http(&'a HttpClient),
}

impl Client {
    /// Returns the receiver of a call. Errors: 401 or 403 if the service is local and the caller has no access.
    pub fn target<T: ?Sized + 'static>(&self, endpoint: &Endpoint, caller: &Caller) -> Result<Target<'_, T>, Error> {
        if let Self::Http(http) = self {
            return Ok(Target::Http(http));
        }
        endpoint.authorise(caller)?;
        let local = self.local().ok_or_else(|| Error::internal(format!("nothing serves {}", endpoint.action)))?;
        Ok(Target::Local(local))
    }

    /// Returns the implementation of a trait, if it is in this process.
    pub fn local<T: ?Sized + 'static>(&self) -> Option<&T> {
        let Self::Local(implementations) = self else { return None };
        implementations.iter().find_map(|implementation| implementation.downcast_ref::<Arc<T>>()).map(Arc::as_ref)
    }
}

/// Declares the client type of a service, which implements each trait that names it in [`macro@crate::api`].
#[macro_export]
macro_rules! client {
    ($(#[$doc:meta])* $name:ident, $service:literal) => {
        $(#[$doc])*
        #[derive(Clone)]
        pub struct $name(pub(crate) $crate::Client);

        impl $name {
            /// Name of the service that has these operations.
            pub const SERVICE: &'static str = $service;

            /// Creates a client for the service at `base_url`, e.g. `http://127.0.0.1:8083`.
            pub fn http(base_url: &str) -> Result<Self, $crate::ConfigError> {
                $crate::HttpClient::new(Self::SERVICE, base_url).map($crate::Client::Http).map(Self)
            }
        }

        impl From<$crate::Client> for $name {
            fn from(client: $crate::Client) -> Self {
                Self(client)
            }
        }
    };
}

/// HTTP client for one service. Cheap to clone; connections are pooled.
#[derive(Clone)]
pub struct HttpClient {
    service: &'static str,
    base_url: Arc<str>,
    http: reqwest::Client,
}

impl HttpClient {
    /// Creates a client for `service` at `base_url`, e.g. `http://127.0.0.1:8083`.
    pub fn new(service: &'static str, base_url: &str) -> Result<Self, ConfigError> {
        let variable = || format!("{}_URL", service.to_uppercase());
        let wrong = |expected: &str| ConfigError::invalid(variable(), base_url, expected);
        let url: Url = base_url.parse().map_err(|_| wrong("a URL such as http://127.0.0.1:8083"))?;
        if !matches!(url.scheme(), "http" | "https") || !url.has_host() || url.query().is_some() {
            return Err(wrong("a URL such as http://127.0.0.1:8083"));
        }
        let http = plain_client(&url, TIMEOUT).map_err(|error| wrong(&error))?;
        Ok(Self { service, base_url: url.as_str().trim_end_matches('/').into(), http })
    }

    /// Starts a request for an operation, with the values of its path parameters.
    ///
    /// Errors: 404 for a value that is empty or only dots, which would change the path.
    pub fn call<'a>(
        &'a self,
        endpoint: &Endpoint,
        caller: &'a Caller,
        values: &[String],
    ) -> Result<Request<'a>, Error> {
        let (mut path, mut values) = (String::new(), values.iter());
        for segment in endpoint.path.split('/').skip(1) {
            let value = if segment.starts_with('{') { values.next().map_or("", String::as_str) } else { segment };
            if value.bytes().all(|byte| byte == b'.') {
                return Err(Error::not_found("not_found", "no endpoint matches this path"));
            }
            path.push('/');
            path.extend(utf8_percent_encode(value, SEGMENT));
        }
        Ok(self.request(endpoint.method.clone(), caller, &path))
    }

    /// Starts a request for `path`, e.g. `/orders/…`.
    pub fn request<'a>(&'a self, method: Method, caller: &'a Caller, path: &str) -> Request<'a> {
        let span = spans::of_call(self.service, &method);
        let mut builder = self
            .http
            .request(method.clone(), format!("{}{path}", self.base_url))
            .header(ACCEPT, "application/json")
            .header(CORRELATION_ID, caller.correlation_id.to_string());
        if let Some(trace) = span.context().or_else(traces::current) {
            builder = builder.header(TRACEPARENT, trace.to_string());
        }
        if let Some(token) = &caller.token {
            builder = builder.header(AUTHORIZATION, format!("Bearer {}", token.reveal()));
        }
        if let Some(key) = caller.idempotency_key.as_ref().filter(|_| method != Method::GET) {
            builder = builder.header(IDEMPOTENCY_KEY, key.as_str());
        }
        for (name, value) in crate::market::to_headers(&caller.market, caller.language) {
            builder = builder.header(name, value);
        }
        if let Some(address) = caller.address {
            builder = builder.header(FORWARDED_FOR, address.to_string());
            if let Some(address_signer) = &caller.address_signer {
                builder = builder.header(CLIENT, address_signer.sign_address(address, caller.correlation_id));
            }
        }
        Request { client: self, method, builder: Ok(builder), span }
    }
}

impl fmt::Debug for HttpClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "HttpClient({} at {})", self.service, self.base_url)
    }
}

/// A request being built.
#[must_use = "nothing is sent before `send`"]
pub struct Request<'a> {
    client: &'a HttpClient,
    method: Method,
    builder: Result<reqwest::RequestBuilder, Error>,
    span: Span,
}

impl<'a> Request<'a> {
    /// Adds to the query string; may be called several times.
    pub fn query(self, query: &impl Serialize) -> Self {
        self.parameters(serde_json::to_vec(query))
    }

    /// Takes the parameters as a JSON object, so that their type needs no serialiser for query strings.
    fn parameters(mut self, json: serde_json::Result<Vec<u8>>) -> Self {
        let parameters = json.and_then(|json| json::from_slice::<Map<String, Value>>(&json)).map_err(Error::internal);
        self.builder = self.builder.and_then(|builder| {
            let given: Vec<_> = parameters?.into_iter().filter(|(_, value)| !value.is_null()).collect();
            Ok(builder.query(&given))
        });
        self
    }

    /// Sets a header, e.g. `If-Match`.
    pub fn header(mut self, name: HeaderName, value: &str) -> Self {
        // As bytes, so that the service itself refuses a user's value outside ASCII.
        self.builder = self.builder.map(|builder| builder.header(name, value.as_bytes()));
        self
    }

    /// Replaces the default timeout of 12 seconds.
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.builder = self.builder.map(|builder| builder.timeout(timeout));
        self
    }

    /// Sets the JSON body.
    pub fn json(self, body: &impl Serialize) -> Self {
        self.serialised(serde_json::to_vec(body))
    }

    fn serialised(mut self, json: serde_json::Result<Vec<u8>>) -> Self {
        match json {
            Ok(json) => return self.bytes("application/json", json.into()),
            Err(error) => self.builder = Err(Error::internal(error)),
        }
        self
    }

    /// Sets a body that is not JSON.
    pub fn bytes(mut self, content_type: &str, bytes: Bytes) -> Self {
        self.builder = self.builder.map(|builder| builder.header(CONTENT_TYPE, content_type).body(bytes));
        self
    }

    /// Sends the request and parses the JSON response (use `()` for an empty one). Retries once if the connection could
    /// not be established, and a GET also if the connection broke. 503 if the service is unreachable.
    pub async fn send<T: DeserializeOwned>(self) -> Result<T, Error> {
        let service = self.client.service;
        match self.send_raw().await {
            Ok((_, body)) => match json::from_slice(if body.is_empty() { b"null" } else { &body }) {
                Ok(value) => Ok(value),
                Err(error) => Err(unexpected(service, &error)),
            },
            Err(error) => Err(error),
        }
    }

    /// Sends the request like [`Request::send`], but returns the raw headers and body. For responses that are not JSON.
    pub fn send_raw(mut self) -> BoxFuture<'a, Result<(HeaderMap, Bytes), Error>> {
        Box::pin(async move {
            let builder = self.builder?;
            let again = builder.try_clone();
            let response = match (builder.send().await, again) {
                (Err(error), Some(again)) if is_safe_to_repeat(&self.method, &error) => again.send().await,
                (result, _) => result,
            };
            spans::called(&mut self.span, response.as_ref().ok().map(reqwest::Response::status));
            let response = response.map_err(|error| unreachable(self.client.service, error))?;
            let status = response.status();
            let headers = response.headers().clone();
            let body = response.bytes().await.map_err(|error| unreachable(self.client.service, error))?;
            if status.is_success() {
                return Ok((headers, body));
            }
            let retry_after = headers.get("retry-after").and_then(|v| v.to_str().ok()).and_then(|v| v.parse().ok());
            let mut error = remote_error(self.client.service, status, &body);
            error.retry_after = retry_after.map(Duration::from_secs);
            Err(error)
        })
    }
}

fn unexpected(service: &str, error: &json::Error) -> Error {
    Error::internal(format!("{service} returned unexpected JSON: {error}"))
}

fn is_safe_to_repeat(method: &Method, error: &reqwest::Error) -> bool {
    let was_not_sent = error.is_connect();
    let changes_nothing = *method == Method::GET && error.is_request() && !error.is_timeout();
    was_not_sent || changes_nothing
}

fn unreachable(service: &str, error: reqwest::Error) -> Error {
    Error::unavailable(format!("{service}: {:?}", error.without_url()))
}

/// Converts an error response into an [`Error`]. A body that is not an `ErrorBody` is never passed on.
fn remote_error(service: &str, status: StatusCode, body: &[u8]) -> Error {
    match json::from_slice::<ErrorBody>(body) {
        Ok(body) if body.code == status.as_u16() => {
            let error = Error::from(body);
            if status.is_server_error() { error.with_source(format!("returned by {service}")) } else { error }
        }
        _ if status.is_server_error() => Error::unavailable(format!("{service} returned {status}")),
        _ => Error::internal(format!("{service} returned {status} without a valid error body")),
    }
}

/// Builds a client for an internal server at `url`: no proxies, no redirects, and the process-wide TLS provider.
///
/// Errors: a description of the expected URL, for a [`ConfigError`].
pub fn plain_client(url: &Url, timeout: Duration) -> Result<reqwest::Client, String> {
    let builder = match url.scheme() {
        "https" => {
            install_tls();
            reqwest::Client::builder()
        }
        _ => reqwest::Client::builder().tls_backend_preconfigured(no_tls()?),
    };
    builder
        .timeout(timeout)
        .connect_timeout(CONNECT_TIMEOUT)
        .pool_idle_timeout(IDLE_TIMEOUT)
        .redirect(reqwest::redirect::Policy::none())
        .no_proxy()
        .tcp_nodelay(true)
        .build()
        .map_err(|error| format!("a URL that the HTTP client supports: {error}"))
}

/// TLS config without root certificates, for plain HTTP. Loading the system's certificates costs time and megabytes.
fn no_tls() -> Result<rustls::ClientConfig, String> {
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see deny.toml")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let tls = rustls::ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let tls = tls.map_err(|error| error.to_string())?;
    Ok(tls.with_root_certificates(rustls::RootCertStore::empty()).with_no_client_auth())
}

/// Installs ring as the process-wide TLS provider.
#[expect(deprecated, reason = "ring has no post-quantum key exchange; see deny.toml")]
pub fn install_tls() {
    if rustls::crypto::CryptoProvider::get_default().is_none()
        && rustls::crypto::ring::default_provider().install_default().is_err()
    {
        tracing::debug!("another thread installed the TLS provider first");
    }
}
