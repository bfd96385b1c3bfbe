//! HTTP server: the middleware stack and the accept loop.

use std::io;
use std::net::SocketAddr;
use std::num::NonZeroU32;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{ConnectInfo, DefaultBodyLimit};
use axum::http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE, ETAG, HeaderName, HeaderValue, IF_MATCH, RETRY_AFTER};
use axum::http::{Method, Request};
use axum::middleware::from_fn_with_state;
use database::BoxFuture;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tower::ServiceExt;
use tower_http::cors::CorsLayer;

use crate::auth::TokenKeys;
use crate::compression::compressed;
use crate::config::{ConfigError, Env};
use crate::idempotency::IDEMPOTENCY_KEY;
use crate::ignored::IGNORED_FIELDS;
use crate::layers::{self, CORRELATION_ID, TRACEPARENT};
use crate::proxies::TrustedProxies;
use crate::rate_limit::{RateLimit, limit_rate};
use crate::shutdown::with_progress;

/// Request header with the token of an order link.
pub const ORDER_TOKEN: HeaderName = HeaderName::from_static("x-order-token");

/// Maximum number of open connections. Further ones wait in the kernel's backlog.
pub const MAX_CONNECTIONS: usize = 10_000;

/// Timeout for receiving request headers; also closes idle connections.
const HEAD_TIMEOUT: Duration = Duration::from_secs(60);

/// Timeout for a client that stops reading its response. Until then it counts towards the connection limit.
#[cfg(target_os = "linux")]
const STALL_TIMEOUT: Duration = Duration::from_secs(60);

/// How long a shutdown waits for busy connections before closing them.
pub const DRAIN_TIMEOUT: Duration = Duration::from_secs(20);

/// Settings of the middleware stack.
#[derive(Clone, Debug)]
pub struct AppConfig {
    /// Name of the service in logs and metrics.
    pub service: &'static str,
    /// Verifies tokens.
    pub keys: TokenKeys,
    /// Proxies whose `X-Forwarded-For` is trusted.
    pub trusted_proxies: TrustedProxies,
    /// Web origins allowed to call from a browser (`CORS_ALLOWED_ORIGINS`).
    pub cors_allowed_origins: Vec<HeaderValue>,
    /// Request timeout. On expiry the response is 503 `timed_out` and the handler's reads are cancelled.
    pub request_timeout: Duration,
    /// Maximum size of a request body; a larger one gets 413.
    pub body_limit_bytes: usize,
    /// Routes that accept larger bodies and give them more time.
    pub upload_routes: &'static [UploadRoute],
    /// Whether responses are compressed for clients that accept it.
    pub compression: Compression,
    /// Requests per minute from one address; unlimited if absent.
    pub rate_limit_per_address: Option<NonZeroU32>,
}

/// Response compression mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compression {
    /// No compression: for traffic between services, on a local network.
    Off,
    /// Gzip, if the client accepts it: for traffic to browsers.
    Gzip,
}

/// Limits of a route that receives files. They apply where they exceed the general ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UploadRoute {
    /// The route's path template. Its handler must authorise the caller before it reads the body.
    pub path: &'static str,
    /// Maximum size of the body.
    pub limit_bytes: usize,
    /// Maximum time for the whole request.
    pub timeout: Duration,
}

impl AppConfig {
    /// Creates the defaults: 30 s timeout, 1 MiB body limit, no trusted proxies, no CORS origins, no compression.
    pub fn new(service: &'static str, keys: TokenKeys) -> Self {
        Self {
            service,
            keys,
            trusted_proxies: TrustedProxies::default(),
            cors_allowed_origins: Vec::new(),
            request_timeout: Duration::from_secs(30),
            body_limit_bytes: 1024 * 1024,
            upload_routes: &[],
            compression: Compression::Off,
            rate_limit_per_address: None,
        }
    }

    /// Reads `JWT_SECRET`, `JWT_SECRET_PREVIOUS`, `TRUSTED_PROXIES` and `CORS_ALLOWED_ORIGINS`.
    pub fn from_env(service: &'static str, env: &Env) -> Result<Self, ConfigError> {
        let origin = |origin: String| {
            let is_origin = origin.starts_with("http://") || origin.starts_with("https://");
            HeaderValue::try_from(origin.as_bytes()).ok().filter(|_| is_origin && !origin.ends_with('/')).ok_or_else(
                || ConfigError::invalid("CORS_ALLOWED_ORIGINS", origin, "origins such as https://shop.example"),
            )
        };
        Ok(Self {
            trusted_proxies: TrustedProxies::from_env(env)?,
            cors_allowed_origins: env.list("CORS_ALLOWED_ORIGINS").into_iter().map(origin).collect::<Result<_, _>>()?,
            ..Self::new(service, TokenKeys::from_env(env)?)
        })
    }

    /// Configures a public-facing server (the gateway): enables compression and reads `RATE_LIMIT_PER_ADDRESS`.
    /// Services behind the gateway have no rate limit, since it would count the gateway's requests.
    pub fn facing_outside(self, env: &Env) -> Result<Self, ConfigError> {
        let expected = "a number of requests per minute, at least 1";
        let rate_limit_per_address = env.parse("RATE_LIMIT_PER_ADDRESS", expected)?;
        Ok(Self { rate_limit_per_address, compression: Compression::Gzip, ..self })
    }
}

/// Wraps a service's routes in the middleware stack.
pub fn app(router: Router, config: AppConfig) -> Router {
    let cors = cors(&config.cors_allowed_origins);
    let compression = config.compression;
    let rate_limit = config.rate_limit_per_address.map(RateLimit::new);
    let config = Arc::new(config);
    let router = router
        .layer(DefaultBodyLimit::disable()) // the guard limits every body, whoever reads it
        .layer(from_fn_with_state(config.clone(), layers::guard));
    let router = match rate_limit {
        None => router,
        Some(limit) => router.layer(from_fn_with_state(Arc::new(limit), limit_rate)),
    };
    let router = match compression {
        Compression::Off => router,
        Compression::Gzip => compressed(router),
    };
    let router = match cors {
        None => router,
        Some(cors) => router.layer(cors),
    };
    // Without `with_state`, axum builds a handler's middleware anew for every request.
    router.layer(from_fn_with_state(config, layers::observe)).with_state(())
}

fn cors(origins: &[HeaderValue]) -> Option<CorsLayer> {
    let response_headers = [CORRELATION_ID, ETAG, IGNORED_FIELDS, RETRY_AFTER]
        .into_iter()
        .chain(["ratelimit", "ratelimit-policy"].map(HeaderName::from_static));
    (!origins.is_empty()).then(|| {
        CorsLayer::new()
            .allow_origin(origins.to_vec())
            .allow_methods([Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE])
            .allow_headers([
                crate::market::COUNTRY,
                crate::market::CURRENCY,
                crate::market::LANGUAGE,
                ACCEPT,
                AUTHORIZATION,
                CONTENT_TYPE,
                IF_MATCH,
                IDEMPOTENCY_KEY,
                ORDER_TOKEN,
                CORRELATION_ID,
                TRACEPARENT,
            ])
            .expose_headers(response_headers.collect::<Vec<_>>())
            .max_age(Duration::from_secs(3600))
    })
}

/// Serves until `shutdown` is cancelled, then stops accepting and waits up to `drain_timeout` for in-flight requests
/// before closing the remaining connections. WebSocket handlers must watch for shutdown themselves.
pub fn serve(
    listener: TcpListener,
    router: Router,
    shutdown: CancellationToken,
    drain_timeout: Duration,
) -> BoxFuture<'static, io::Result<()>> {
    Box::pin(async move {
        let address = listener.local_addr()?;
        let connections = TaskTracker::new();
        let cut = CancellationToken::new();
        let slots = Arc::new(Semaphore::new(MAX_CONNECTIONS));
        while let Some((slot, stream, peer)) = accept(&listener, &slots, &shutdown).await? {
            let (router, shutdown, cut) = (router.clone(), shutdown.clone(), cut.clone());
            connections.spawn(async move {
                connection(stream, peer, router, shutdown, cut).await;
                drop(slot);
            });
        }
        drop(listener);
        connections.close();
        let drained = tokio::time::timeout(drain_timeout, connections.wait());
        let tell =
            || tracing::info!(%address, connections = connections.len(), "draining: waiting for open connections");
        if with_progress(drained, tell).await.is_err() {
            tracing::warn!(%address, connections = connections.len(), "drain timeout reached; closing busy connections");
            cut.cancel();
            connections.wait().await;
        }
        Ok(())
    })
}

type Accepted = (tokio::sync::OwnedSemaphorePermit, TcpStream, SocketAddr);

/// The next connection, or `None` when the shutdown begins.
async fn accept(
    listener: &TcpListener,
    slots: &Arc<Semaphore>,
    shutdown: &CancellationToken,
) -> io::Result<Option<Accepted>> {
    let next = async {
        let slot = slots.clone().acquire_owned().await.map_err(io::Error::other)?;
        loop {
            match listener.accept().await {
                Ok((stream, peer)) => return Ok((slot, stream, peer)),
                Err(error) if is_of_one_connection(&error) => {
                    tracing::debug!(%error, "connection lost before it was accepted")
                }
                Err(error) => {
                    // Out of file descriptors or memory: running requests may free some.
                    tracing::error!(%error, "cannot accept connections");
                    tokio::time::sleep(Duration::from_millis(200)).await;
                }
            }
        }
    };
    tokio::select! {
        biased;
        () = shutdown.cancelled() => Ok(None),
        accepted = next => accepted.map(Some),
    }
}

fn is_of_one_connection(error: &io::Error) -> bool {
    use io::ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset};
    matches!(error.kind(), ConnectionAborted | ConnectionRefused | ConnectionReset)
}

async fn connection(
    stream: TcpStream,
    peer: SocketAddr,
    router: Router,
    shutdown: CancellationToken,
    cut: CancellationToken,
) {
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "cannot set TCP_NODELAY");
    }
    #[cfg(target_os = "linux")]
    if let Err(error) = socket2::SockRef::from(&stream).set_tcp_user_timeout(Some(STALL_TIMEOUT)) {
        tracing::debug!(%error, "cannot set TCP_USER_TIMEOUT");
    }
    let service = service_fn(move |request: Request<Incoming>| {
        let mut request = request.map(Body::new);
        request.extensions_mut().insert(ConnectInfo(peer));
        router.clone().oneshot(request)
    });
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEAD_TIMEOUT)
        .serve_connection(TokioIo::new(stream), service)
        .with_upgrades();
    let mut connection = pin!(connection);
    let ended = tokio::select! {
        ended = connection.as_mut() => ended,
        () = shutdown.cancelled() => {
            connection.as_mut().graceful_shutdown();
            tokio::select! {
                ended = connection.as_mut() => ended,
                () = cut.cancelled() => return,
            }
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "connection ended early");
    }
}
