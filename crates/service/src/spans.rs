//! Trace spans for incoming requests and outgoing service calls.
//!
//! Spans record the route, never the path: the id of a guest cart is a credential.

use axum::http::{Method, StatusCode};
use domain::CorrelationId;
use traces::{CORRELATION_ID, KeyValue, Span, SpanKind, TraceParent};

use crate::error::Error;

/// Routes that are polled every few seconds and not traced.
const PROBES: &[&str] = &[
    "/health",
    "/health/shop",
    "/admin/problems",
    "/admin/problem-reports",
    "/livez",
    "/readyz",
    "/metrics",
    "/revocations",
    "/prices/markets",
];

/// Starts the server span of a request, named after its route if one matched.
pub(crate) fn of_request(
    service: &'static str,
    method: &'static str,
    route: Option<&str>,
    parent: Option<TraceParent>,
    correlation_id: CorrelationId,
) -> Span {
    if route.is_some_and(|route| PROBES.contains(&route)) {
        return Span::none();
    }
    let name = || route.map_or(method.into(), |route| format!("{method} {route}").into());
    let mut span = Span::begin(service, SpanKind::Server, parent, name);
    span.describe(|| {
        let always = [
            KeyValue::new("http.request.method", method),
            KeyValue::new("url.scheme", "http"),
            KeyValue::new(CORRELATION_ID, correlation_id.to_string()),
        ];
        always.into_iter().chain(route.map(|route| KeyValue::new("http.route", route.to_owned())))
    });
    span
}

/// Records the response status. Only a 5xx marks the span as failed; a 4xx is the caller's error.
pub(crate) fn record_response(span: &mut Span, status: StatusCode, error: Option<&Error>) {
    span.describe(|| [KeyValue::new("http.response.status_code", i64::from(status.as_u16()))]);
    if status.is_server_error() {
        span.fail(error.map_or_else(|| status.as_str().to_owned().into(), |error| error.code.clone()));
    }
}

/// Starts the client span of a call to another service.
pub(crate) fn of_call(callee: &'static str, method: &Method) -> Span {
    let mut span = Span::call(|| format!("{method} {callee}").into());
    span.describe(|| [KeyValue::new("http.request.method", method.to_string()), KeyValue::new("peer.service", callee)]);
    span
}

/// Records the status of a call; `None` means that the service was unreachable.
pub(crate) fn called(span: &mut Span, status: Option<StatusCode>) {
    match status {
        Some(status) => {
            span.describe(|| [KeyValue::new("http.response.status_code", i64::from(status.as_u16()))]);
            if status.is_client_error() || status.is_server_error() {
                span.fail(status.as_str().to_owned());
            }
        }
        None => span.fail("unreachable"),
    }
}
