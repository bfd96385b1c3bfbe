//! Trace spans for publishing and consuming messages.
//!
//! A batch is one transaction of up to 200 messages, each possibly from a different trace. Each message gets its own
//! span as a child of its event's span, so an order's trace contains that order's effects and no others. The spans of a
//! batch start and end together and record the batch size.

use database::Transaction;
use database::outbox::Recorded;
use events::Envelope;
use events::topology::Queue;
use traces::{KeyValue, Span, SpanKind, TraceParent};

use crate::consumer::HandlerError;
use crate::delivery::PublishError;

/// Spans of a batch that is being published.
pub(crate) struct Publishing(Vec<Span>);

impl Publishing {
    /// Starts a span for each event that belongs to a trace.
    pub fn begin(service: &str, system: &'static str, batch: &[Recorded]) -> Publishing {
        if !traces::are_exported() {
            return Publishing(Vec::new());
        }
        Publishing(batch.iter().map(|event| publishing(service, system, event)).collect())
    }

    /// Ends the spans, marking those of unpublished events as failed.
    pub fn end(mut self, results: &[Result<(), PublishError>]) {
        for (span, result) in self.0.iter_mut().zip(results) {
            match result {
                Ok(()) => {}
                Err(PublishError::Refused(_)) => span.fail("refused"),
                Err(PublishError::NotKept(_)) => span.fail("not kept"),
                Err(PublishError::Unreachable(_)) => span.fail("unreachable"),
            }
        }
    }
}

fn publishing(service: &str, system: &'static str, event: &Recorded) -> Span {
    let Some(parent) = event.traceparent.as_ref().and_then(|text| text.parse().ok()) else { return Span::none() };
    let name = || format!("publish {}", event.routing_key).into();
    let mut span = Span::begin(service, SpanKind::Client, Some(parent), name);
    span.describe(|| {
        [
            KeyValue::new("messaging.system", system),
            KeyValue::new("messaging.operation.type", "send"),
            KeyValue::new("messaging.operation.name", "publish"),
            KeyValue::new("messaging.destination.name", event.exchange.clone()),
            KeyValue::new("messaging.message.id", event.event_id.to_string()),
            KeyValue::new(traces::CORRELATION_ID, event.correlation_id.to_string()),
        ]
    });
    span
}

/// Spans of a batch that is being applied. They report a rollback unless another outcome is set.
pub(crate) struct Applying {
    queue: &'static Queue,
    system: &'static str,
    count: usize,
    spans: Vec<Span>,
    outcome: Outcome,
}

/// The outcome to record on the spans.
enum Outcome {
    Applied,
    /// Rolled back with the whole batch. The failing message is identified when each is retried alone.
    RolledBack,
    Failed(&'static str),
}

impl Applying {
    /// Prepares the spans for a batch of `count` messages from the transport named `system`.
    pub fn new(queue: &'static Queue, system: &'static str, count: usize) -> Applying {
        Applying { queue, system, count, spans: Vec::new(), outcome: Outcome::RolledBack }
    }

    /// Starts a message's span under `parent`. It becomes the parent of the events that the message causes in this
    /// transaction.
    pub fn add(&mut self, tx: &Transaction, envelope: &Envelope, parent: Option<TraceParent>) {
        let Some(parent) = parent else { return };
        let span = self.span(envelope, parent);
        let context = span.context();
        tx.note_traces([(envelope.event_id, context.unwrap_or(parent))]);
        if context.is_some() {
            self.spans.push(span);
        }
    }

    /// Ends the spans after the batch has committed.
    pub fn applied(mut self) {
        self.outcome = Outcome::Applied;
    }

    /// Records a handler error, but only for a batch of one. In a larger batch the failing message is not known yet.
    pub fn failed(&mut self, error: &HandlerError) {
        if self.count == 1 {
            self.outcome = Outcome::Failed(match error {
                HandlerError::Retry(_) => "retry",
                HandlerError::Reject(_) => "reject",
                HandlerError::Database(_) => "database",
            });
        }
    }

    fn span(&self, envelope: &Envelope, parent: TraceParent) -> Span {
        let name = || format!("process {}", envelope.event_type).into();
        let mut span = Span::begin(self.queue.service, SpanKind::Consumer, Some(parent), name);
        span.describe(|| {
            [
                KeyValue::new("messaging.system", self.system),
                KeyValue::new("messaging.operation.type", "process"),
                KeyValue::new("messaging.operation.name", "process"),
                KeyValue::new("messaging.destination.name", self.queue.name()),
                KeyValue::new("messaging.batch.message_count", i64::try_from(self.count).unwrap_or(i64::MAX)),
                KeyValue::new("messaging.message.id", envelope.event_id.to_string()),
                KeyValue::new(traces::EVENT_TYPE, envelope.event_type.clone()),
                KeyValue::new(traces::CORRELATION_ID, envelope.correlation_id.to_string()),
            ]
        });
        span
    }
}

impl Drop for Applying {
    fn drop(&mut self) {
        for span in &mut self.spans {
            match self.outcome {
                Outcome::Applied => {}
                Outcome::RolledBack => span.describe(|| [KeyValue::new("prost.rolled_back", true)]),
                Outcome::Failed(error) => span.fail(error),
            }
        }
    }
}
