//! The HTTP client for URLs that staff or files supply, with limits on addresses, redirects, time and response size.

mod input;
mod public_hosts;

use std::error::Error;
use std::sync::OnceLock;
use std::time::Duration;

use database::BoxFuture;
use reqwest::header::LOCATION;
use reqwest::{Client, Method, RequestBuilder, Response, Url, redirect};

pub use self::input::check_url;
pub use self::public_hosts::{PrivateHost, PublicOnly};

/// The number of redirects that [`GuardedClient::follow`] follows.
pub const MAX_REDIRECTS: usize = 5;

/// Shorter than the two seconds after which some servers close an idle connection, failing a request that is on its way.
const IDLE_TIMEOUT: Duration = Duration::from_millis(1500);

/// The addresses that a client may connect to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Hosts {
    /// Public internet addresses only.
    #[default]
    Public,
    /// Also loopback, private and link-local addresses.
    Any,
}

/// The fixed settings of a feature's client.
#[derive(Debug, Clone, Copy)]
pub struct Policy {
    /// The setting that selects [`Hosts::Any`]. The refusal of a private address names it.
    pub allow_private_setting: &'static str,
    /// For one request, including the connection and the response body.
    pub timeout: Duration,
    /// A shorter limit for the connection alone.
    pub connect_timeout: Option<Duration>,
}

/// A failed request.
#[derive(Debug, thiserror::Error)]
#[error("{reason}")]
pub struct RequestError {
    /// The step that failed.
    pub kind: ErrorKind,
    /// The root cause, without the URL, whose query string can contain credentials.
    pub reason: String,
}

/// The ways in which a request fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorKind {
    /// The client cannot be built, for example because the system has no root certificates.
    Setup,
    /// The URL is unsupported, or its host is not allowed.
    Refused,
    /// No connection was made.
    Unreachable,
    /// The response did not arrive in time.
    TimedOut,
    /// The connection broke, or the response is malformed.
    Interrupted,
}

impl From<reqwest::Error> for RequestError {
    fn from(error: reqwest::Error) -> RequestError {
        let error = error.without_url();
        let first: &(dyn Error + 'static) = &error;
        let cause = std::iter::successors(Some(first), |error| (*error).source()).last().unwrap_or(first);
        let kind = match &error {
            error if error.is_builder() || cause.is::<PrivateHost>() => ErrorKind::Refused,
            error if error.is_connect() => ErrorKind::Unreachable,
            error if error.is_timeout() => ErrorKind::TimedOut,
            _ => ErrorKind::Interrupted,
        };
        RequestError { kind, reason: cause.to_string() }
    }
}

/// A client that checks the host of every request.
#[derive(Debug)]
pub struct GuardedClient {
    guard: Option<PublicOnly>,
    policy: Policy,
    /// Created on first use, because loading the system's certificates takes time and memory.
    client: OnceLock<Client>,
}

impl GuardedClient {
    /// Creates a client for these hosts.
    pub fn new(hosts: Hosts, policy: Policy) -> GuardedClient {
        let guard = (hosts == Hosts::Public).then_some(PublicOnly { unless: policy.allow_private_setting });
        GuardedClient { guard, policy, client: OnceLock::new() }
    }

    /// Checks a URL whose host is an IP address, without a request. Names are checked when they are resolved.
    pub fn check(&self, url: &Url) -> Result<(), RequestError> {
        let checked = self.guard.map_or(Ok(()), |guard| guard.check(url));
        checked.map_err(|private| RequestError { kind: ErrorKind::Refused, reason: private.to_string() })
    }

    /// Starts a request that follows no redirects.
    pub fn request(&self, method: Method, url: Url) -> Result<RequestBuilder, RequestError> {
        self.check(&url)?;
        let client = self.client().map_err(|error| RequestError { kind: ErrorKind::Setup, ..error })?;
        Ok(client.request(method, url))
    }

    /// Sends a GET request and follows its redirects. `prepare` completes each request, and `approve` may change or
    /// refuse the step from one URL to the next. Returns `None` after more than [`MAX_REDIRECTS`].
    pub async fn follow<E: From<RequestError>>(
        &self,
        mut url: Url,
        prepare: impl Fn(RequestBuilder, &Url) -> RequestBuilder,
        approve: impl Fn(&Url, Url) -> Result<Url, E>,
    ) -> Result<Option<Response>, E> {
        for _ in 0..=MAX_REDIRECTS {
            let request = prepare(self.request(Method::GET, url.clone())?, &url);
            let response = request.send().await.map_err(RequestError::from)?;
            let location = response.headers().get(LOCATION).filter(|_| response.status().is_redirection());
            match location.and_then(|location| url.join(location.to_str().ok()?).ok()) {
                Some(next) => url = approve(&url, next)?,
                None => return Ok(Some(response)),
            }
        }
        Ok(None)
    }

    fn client(&self) -> Result<&Client, RequestError> {
        if let Some(client) = self.client.get() {
            return Ok(client);
        }
        crate::client::install_tls();
        // A proxy would resolve the names, and automatic redirects would skip the check of IP addresses.
        let mut builder = Client::builder()
            .no_proxy()
            .redirect(redirect::Policy::none())
            .timeout(self.policy.timeout)
            .pool_idle_timeout(IDLE_TIMEOUT)
            .user_agent(concat!("Prost/", env!("CARGO_PKG_VERSION")));
        if let Some(timeout) = self.policy.connect_timeout {
            builder = builder.connect_timeout(timeout);
        }
        if let Some(guard) = self.guard {
            builder = builder.dns_resolver(guard);
        }
        let client = builder.build()?;
        Ok(self.client.get_or_init(|| client))
    }
}

/// Reads a response's body. Returns `None` as soon as it exceeds `max_bytes`.
pub fn read_body(
    mut response: Response,
    max_bytes: usize,
) -> BoxFuture<'static, Result<Option<Vec<u8>>, RequestError>> {
    Box::pin(async move {
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await? {
            if bytes.len() + chunk.len() > max_bytes {
                return Ok(None);
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(Some(bytes))
    })
}
