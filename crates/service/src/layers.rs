//! Middleware for every request: correlation id, logging, metrics, timeout, body limit, panic handling, standard error
//! bodies and security headers.

use std::any::Any;
use std::net::{IpAddr, SocketAddr};
use std::panic::AssertUnwindSafe;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::{ConnectInfo, MatchedPath, Request, State};
use axum::http::header::{
    CACHE_CONTROL, CONTENT_LENGTH, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, HeaderName, HeaderValue,
    REFERRER_POLICY, X_CONTENT_TYPE_OPTIONS, X_FRAME_OPTIONS,
};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use domain::CorrelationId;
use futures_util::FutureExt;
use http_body_util::{BodyExt, Limited};
use traces::TraceParent;
use tracing::Instrument;

use crate::auth::TokenKeys;
use crate::error::Error;
use crate::extract::{BodyLimit, too_large};
use crate::ignored::Ignored;
use crate::server::AppConfig;
use crate::spans;

/// Header that carries the correlation id in requests and responses.
pub const CORRELATION_ID: HeaderName = HeaderName::from_static("x-correlation-id");

/// The W3C Trace Context header.
pub const TRACEPARENT: HeaderName = HeaderName::from_static("traceparent");

/// Limits for draining an unread request body, which lets the client receive the response.
const DRAIN_BYTES: usize = 64 * 1024 * 1024;
const DRAIN_TIME: Duration = Duration::from_secs(10);

/// Request context that the outermost layer stores for the [`crate::Caller`] extractor.
#[derive(Clone)]
pub(crate) struct Origin {
    pub(crate) correlation_id: CorrelationId,
    pub(crate) address: Option<IpAddr>,
    pub(crate) keys: TokenKeys,
}

/// Outermost layer: determines the correlation id and client address, renders errors, and records logs and metrics.
pub(crate) async fn observe(State(config): State<Arc<AppConfig>>, mut request: Request, next: Next) -> Response {
    let started = Instant::now();
    let correlation_id = correlation_id(request.headers());
    let peer = request.extensions().get::<ConnectInfo<SocketAddr>>().map(|info| info.0.ip());
    let mut address = config.keys.address_signer().address(request.headers(), correlation_id);
    if let (None, Some(peer)) = (address, peer) {
        address = Some(config.trusted_proxies.client(peer, request.headers()));
        if let Some(proxy) = config.trusted_proxies.unlisted(peer, request.headers(), &config.keys) {
            request.extensions_mut().insert(proxy);
        }
    }
    config.trusted_proxies.drop_untrusted_host(peer, request.headers_mut());
    request.extensions_mut().insert(Origin { correlation_id, address, keys: config.keys.clone() });
    let method = method_label(request.method());
    let path = request.extensions().get::<MatchedPath>().cloned();
    let matched = path.as_ref().map(MatchedPath::as_str);
    let route = matched.unwrap_or("unmatched");
    let parent = traceparent(request.headers());
    let mut work = spans::of_request(config.service, method, matched, parent, correlation_id);
    let trace = work.context().or(parent);
    // An error-level span, so that no log filter strips the correlation id from the lines it passes.
    let trace_id = trace.map(|trace| trace.trace_id());
    let span = tracing::error_span!("request", service = config.service, %correlation_id, trace_id);

    let handling = next.run(request).instrument(span.clone());
    let response = match trace {
        Some(trace) => traces::within(config.service, trace, handling).await,
        None => handling.await,
    };
    let entered = span.enter();
    let (mut response, error) = uniform(response, correlation_id);
    let status = response.status();
    let elapsed = started.elapsed();
    spans::record_response(&mut work, status, error.as_ref());
    match error {
        Some(error) if status.is_server_error() => {
            tracing::error!(target: "http", method, route, status = status.as_u16(), ?elapsed, error = %error.code, cause = error.causes(), "request failed");
        }
        Some(error) => {
            tracing::debug!(target: "http", method, route, status = status.as_u16(), ?elapsed, error = %error.code, "request rejected");
        }
        None => tracing::debug!(target: "http", method, route, status = status.as_u16(), ?elapsed, "request completed"),
    }
    drop(entered);
    metrics::histogram!("http_request_duration_seconds", "service" => config.service, "method" => method,
        "route" => route.to_owned(), "status" => status.as_str().to_owned())
    .record(elapsed);
    add_headers(response.headers_mut(), correlation_id);
    response
}

/// Innermost layer: enforces the timeout and body limit, turns a panic into a 500, and names ignored fields.
pub(crate) async fn guard(State(config): State<Arc<AppConfig>>, request: Request, next: Next) -> Response {
    let (mut limit, mut timeout) = (config.body_limit_bytes, config.request_timeout);
    let route = request.extensions().get::<MatchedPath>().map(MatchedPath::as_str);
    if let Some(upload) = config.upload_routes.iter().find(|upload| Some(upload.path) == route) {
        (limit, timeout) = (limit.max(upload.limit_bytes), timeout.max(upload.timeout));
    }
    let mut request = request
        .map(|body| if body.is_end_stream() { body } else { Body::new(Limited::new(DrainOnDrop(Some(body)), limit)) });
    request.extensions_mut().insert(BodyLimit(limit));
    let ignored = Ignored::default();
    request.extensions_mut().insert(ignored.clone());
    let handling = AssertUnwindSafe(next.run(request)).catch_unwind();
    match tokio::time::timeout(timeout, handling).await {
        // One of axum's own extractors hit the limit.
        Ok(Ok(response))
            if response.status() == StatusCode::PAYLOAD_TOO_LARGE && response.extensions().get::<Error>().is_none() =>
        {
            too_large(Some(BodyLimit(limit))).into_response()
        }
        Ok(Ok(response)) => ignored.add_to(response),
        Ok(Err(panic)) => Error::internal(format!("panic: {}", panic_text(panic.as_ref()))).into_response(),
        Err(_) => Error::new(StatusCode::SERVICE_UNAVAILABLE, "timed_out", "the request timed out, please try again")
            .with_retry_after(Duration::from_secs(1))
            .with_source(format!("no response within {timeout:?}"))
            .into_response(),
    }
}

fn correlation_id(headers: &HeaderMap) -> CorrelationId {
    let given = headers.get(CORRELATION_ID).and_then(|value| value.to_str().ok()).and_then(|text| text.parse().ok());
    given.unwrap_or_else(CorrelationId::new)
}

/// Parses the `traceparent` header; an invalid one is ignored.
fn traceparent(headers: &HeaderMap) -> Option<TraceParent> {
    headers.get(TRACEPARENT)?.to_str().ok()?.parse().ok()
}

/// Maps unknown methods to `OTHER`, to bound the cardinality of metric labels.
fn method_label(method: &Method) -> &'static str {
    match *method {
        Method::GET => "GET",
        Method::HEAD => "HEAD",
        Method::POST => "POST",
        Method::PUT => "PUT",
        Method::PATCH => "PATCH",
        Method::DELETE => "DELETE",
        Method::OPTIONS => "OPTIONS",
        _ => "OTHER",
    }
}

/// Renders every error, including axum's own, as the standard error body with the correlation id.
fn uniform(response: Response, correlation_id: CorrelationId) -> (Response, Option<Error>) {
    let (mut parts, body) = response.into_parts();
    let error = parts.extensions.remove::<Error>().or_else(|| framework_error(parts.status, &parts.headers));
    let Some(mut error) = error else { return (Response::from_parts(parts, body), None) };
    error.correlation_id.get_or_insert(correlation_id);
    let (rendered, json) = error.clone().into_response().into_parts();
    parts.headers.remove(CONTENT_LENGTH);
    parts.headers.extend(rendered.headers);
    (Response::from_parts(parts, json), Some(error))
}

/// Converts an error response that axum generated, e.g. for an unknown path or a wrong method.
fn framework_error(status: StatusCode, headers: &HeaderMap) -> Option<Error> {
    let is_error = status.is_client_error() || status.is_server_error();
    let is_plain = headers.get(CONTENT_TYPE).is_none_or(|value| value.as_bytes().starts_with(b"text/plain"));
    if !is_error || !is_plain {
        return None;
    }
    let (code, message) = match status {
        StatusCode::NOT_FOUND => ("not_found", "no endpoint matches this path"),
        StatusCode::METHOD_NOT_ALLOWED => ("method_not_allowed", "this HTTP method is not allowed for this path"),
        StatusCode::UNSUPPORTED_MEDIA_TYPE => ("unsupported_media_type", "the body must be JSON"),
        _ if status.is_server_error() => return Some(Error::internal(format!("returned {status} without a body"))),
        _ => ("bad_request", "the request is malformed"),
    };
    Some(Error::new(status, code, message))
}

fn add_headers(headers: &mut HeaderMap, correlation_id: CorrelationId) {
    if let Ok(value) = HeaderValue::from_str(&correlation_id.to_string()) {
        headers.insert(CORRELATION_ID, value);
    }
    // Responses contain tokens and personal data. Only those with an ETag may be cached, with revalidation.
    let caching = if headers.contains_key(ETAG) { "no-cache" } else { "no-store" };
    let common = [
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (X_FRAME_OPTIONS, "DENY"),
        (REFERRER_POLICY, "no-referrer"),
        (CACHE_CONTROL, caching),
    ];
    // JSON opened in a browser must not load or run anything. HTML pages set their own policies.
    let is_json = headers.get(CONTENT_TYPE).is_some_and(|value| value.as_bytes().starts_with(b"application/json"));
    let policy = (CONTENT_SECURITY_POLICY, "default-src 'none'; frame-ancestors 'none'");
    for (name, value) in common.into_iter().chain(is_json.then_some(policy)) {
        headers.entry(name).or_insert(HeaderValue::from_static(value));
    }
}

fn panic_text(panic: &(dyn Any + Send)) -> &str {
    panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied()).unwrap_or("?")
}

/// A request body that is drained in the background if dropped half-read. Closing the connection while the client is
/// still sending would reset it before the client has read the response.
struct DrainOnDrop(Option<Body>);

impl HttpBody for DrainOnDrop {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<hyper::body::Frame<Bytes>, axum::Error>>> {
        match &mut self.0 {
            Some(body) => Pin::new(body).poll_frame(context),
            None => Poll::Ready(None),
        }
    }
}

impl Drop for DrainOnDrop {
    fn drop(&mut self) {
        let Some(body) = self.0.take().filter(|body| !body.is_end_stream()) else { return };
        if let Ok(runtime) = tokio::runtime::Handle::try_current() {
            runtime.spawn(tokio::time::timeout(DRAIN_TIME, drain(body)));
        }
    }
}

async fn drain(mut body: Body) {
    let mut seen_bytes = 0;
    while let Some(Ok(frame)) = body.frame().await {
        seen_bytes += frame.data_ref().map_or(0, Bytes::len);
        if seen_bytes > DRAIN_BYTES {
            return;
        }
    }
}
