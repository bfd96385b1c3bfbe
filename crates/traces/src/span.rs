//! Spans: a wrapper around OpenTelemetry's span that does nothing when traces are not exported.

use std::borrow::Cow;

use crate::TraceParent;
use opentelemetry::trace::{
    Span as _, SpanBuilder, SpanContext, SpanKind, Status, TraceContextExt, TraceState, Tracer,
};
use opentelemetry::{Context, KeyValue, SpanId, TraceFlags, TraceId};
use opentelemetry_sdk::trace as sdk;

use crate::{HERE, current, exporter, within};

/// One span of a trace. It ends when dropped, and does nothing when traces are not exported.
///
/// In an unsampled trace it only carries the context, so that child spans are not sampled either.
#[must_use = "it ends when it is dropped"]
#[derive(Debug)]
pub struct Span(Option<Box<Begun>>);

#[derive(Debug)]
struct Begun {
    service: &'static str,
    span: sdk::Span,
}

impl Span {
    /// Returns a span that does nothing.
    pub fn none() -> Span {
        Span(None)
    }

    /// Starts a span of `service` as a child of `parent`. Without a parent it starts a new trace.
    pub fn begin(
        service: &str,
        kind: SpanKind,
        parent: Option<TraceParent>,
        name: impl FnOnce() -> Cow<'static, str>,
    ) -> Span {
        let Some((service, tracer)) = exporter::tracer(service) else { return Span(None) };
        let context = match parent {
            Some(parent) => Context::new().with_remote_span_context(context_of(parent)),
            None => Context::new(),
        };
        let builder = SpanBuilder::from_name(name()).with_kind(kind);
        Span(Some(Box::new(Begun { service, span: tracer.build_with_context(builder, &context) })))
    }

    /// Starts an internal span in the current task's trace, if it has one.
    pub fn step(service: &str, name: impl FnOnce() -> Cow<'static, str>) -> Span {
        match current() {
            Some(parent) => Span::begin(service, SpanKind::Internal, Some(parent), name),
            None => Span(None),
        }
    }

    /// Starts a client span for an outgoing call in the current task's trace, if it has one.
    pub fn call(name: impl FnOnce() -> Cow<'static, str>) -> Span {
        match HERE.try_with(|here| *here) {
            Ok(here) => Span::begin(here.service, SpanKind::Client, Some(here.trace), name),
            Err(_) => Span(None),
        }
    }

    /// Returns the trace context that makes this span the parent of later work.
    pub fn context(&self) -> Option<TraceParent> {
        let context = self.0.as_ref()?.span.span_context();
        let trace_id = u128::from_be_bytes(context.trace_id().to_bytes());
        let span_id = u64::from_be_bytes(context.span_id().to_bytes());
        TraceParent::new(trace_id, span_id, context.trace_flags().to_u8())
    }

    /// Runs `work` as part of this span.
    pub async fn around<F: Future>(&self, work: F) -> F::Output {
        match (&self.0, self.context()) {
            (Some(begun), Some(trace)) => within(begun.service, trace, work).await,
            _ => work.await,
        }
    }

    fn recorded(&mut self) -> Option<&mut sdk::Span> {
        self.0.as_mut().map(|begun| &mut begun.span).filter(|span| span.is_recording())
    }

    /// Adds attributes. The closure runs only if the span is being recorded.
    pub fn describe<A: IntoIterator<Item = KeyValue>>(&mut self, attributes: impl FnOnce() -> A) {
        if let Some(span) = self.recorded() {
            span.set_attributes(attributes());
        }
    }

    /// Renames the span, for when a better name is only known later.
    pub fn rename(&mut self, name: impl FnOnce() -> String) {
        if let Some(span) = self.recorded() {
            span.update_name(name());
        }
    }

    /// Marks the span as failed. `error` must be one of a few fixed kinds, because an error message could contain any
    /// data.
    pub fn fail(&mut self, error: impl Into<Cow<'static, str>>) {
        if let Some(span) = self.recorded() {
            span.set_attribute(KeyValue::new("error.type", error.into()));
            span.set_status(Status::error(""));
        }
    }
}

fn context_of(parent: TraceParent) -> SpanContext {
    let (trace_id, span_id) = (TraceId::from(parent.trace()), SpanId::from(parent.parent()));
    SpanContext::new(trace_id, span_id, TraceFlags::new(parent.flags()), true, TraceState::NONE)
}
