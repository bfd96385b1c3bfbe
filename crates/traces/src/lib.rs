//! Distributed tracing: the current task's trace context, spans, and their export over OTLP.
//!
//! A request's `traceparent` is propagated to everything that the request causes. After [`Exporter::start`], each piece
//! of that work also gets a [`Span`], which is sent to a collector, and a request without a trace starts a new one.
//! Without an exporter, a span costs one atomic load and no allocation.
//!
//! Spans are created for requests, events and messages, and contain only the attributes that Prost sets explicitly:
//! never a path, query, body, address or error message. Log output of libraries is not included.

#![expect(clippy::disallowed_macros, reason = "implements OpenTelemetry's trait")]

mod exporter;
mod parent;
mod span;

pub use exporter::{Exporter, StartError};
pub use opentelemetry::KeyValue;
pub use opentelemetry::trace::SpanKind;
pub use parent::{NoTraceParent, TraceParent};
pub use span::Span;

/// Span attribute for the correlation id, which identifies a request or saga in both traces and logs.
pub const CORRELATION_ID: &str = "prost.correlation_id";
/// Span attribute for the event type, e.g. `OrderPlaced`.
pub const EVENT_TYPE: &str = "prost.event_type";

tokio::task_local! {
    static HERE: Here;
}

/// The service and trace of the current task.
#[derive(Clone, Copy)]
struct Here {
    service: &'static str,
    trace: TraceParent,
}

/// Runs `work` with `service` and `trace` as its trace context.
pub async fn within<F: Future>(service: &'static str, trace: TraceParent, work: F) -> F::Output {
    HERE.scope(Here { service, trace }, work).await
}

/// Returns the trace of the current task, if it has one.
pub fn current() -> Option<TraceParent> {
    HERE.try_with(|here| here.trace).ok()
}

/// Returns whether an exporter has been started. If not, callers can skip preparing span data.
pub fn are_exported() -> bool {
    exporter::is_started()
}

/// Runs `work` in a span of `service`. Use it for operations that other services may call in-process, where no request
/// span shows which service did the work.
pub async fn step<F: Future>(service: &'static str, name: &'static str, work: F) -> F::Output {
    Span::step(service, || name.into()).around(work).await
}
