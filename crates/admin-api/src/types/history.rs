//! Types for event history, saga traces and queue statistics.

use chrono::{DateTime, Utc};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// Filter for listing recorded events. Exactly one field is required.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct EventFilter {
    /// Only events with this correlation id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub correlation_id: Option<Uuid>,
    /// Only the event with this id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub event_id: Option<Uuid>,
}

/// An event from the event log of the service that recorded it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct RecordedEvent {
    /// The event's id.
    pub event_id: Uuid,
    /// The service that recorded the event.
    pub service: String,
    /// The event's type, e.g. OrderPlaced.
    pub event_type: String,
    /// The type of entity that the event is about, e.g. order.
    pub aggregate_type: String,
    /// The id of the entity that the event is about.
    pub aggregate_id: Uuid,
    /// Correlation id of the event's saga.
    #[graphql(skip)]
    pub correlation_id: Uuid,
    /// The id of the event that caused this one; null for the saga's first event.
    pub causation_id: Option<Uuid>,
    /// Exchange that the event is published to.
    #[graphql(skip)]
    pub exchange: String,
    /// Routing key of the event.
    #[graphql(skip)]
    pub routing_key: String,
    /// When the event was recorded, in the same transaction as the change that it describes.
    pub recorded_at: DateTime<Utc>,
    /// Whether the event has been published from the outbox.
    pub published: bool,
    /// Number of times the broker rejected the event; 0 once it is published.
    #[graphql(skip)]
    pub attempts: i32,
    /// The broker's last error, while the event is still in the outbox.
    pub last_error: Option<String>,
    /// The W3C trace id of the original request; null if it had none.
    pub trace_id: Option<String>,
    /// Payload of the event.
    #[graphql(skip)]
    pub payload: serde_json::Value,
}

/// Filter for listing deliveries.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct DeliveryFilter {
    /// Comma-separated event ids; at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub event_ids: Vec<Uuid>,
}

/// Delivery status of an event in one queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryOutcome {
    /// The consumer processed the event.
    Applied,
    /// In transit or queued; not attempted yet.
    Waiting,
    /// Processing failed and will be retried.
    Retrying,
    /// Moved to the dead-letter queue.
    Dead,
    /// An admin discarded the dead letter.
    Skipped,
}

/// The delivery of an event to one queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct Delivery {
    /// Id of the event.
    #[graphql(skip)]
    pub event_id: Uuid,
    /// The service that consumes the queue.
    pub service: String,
    /// The queue's name.
    pub queue: String,
    /// Delivery status.
    #[graphql(skip)]
    pub outcome: DeliveryOutcome,
    /// The handler that processed the event; null unless the outcome is `applied`.
    pub handler: Option<String>,
    /// The total number of attempts.
    pub attempts: i32,
    /// When the event was applied or dead-lettered.
    pub handled_at: Option<DateTime<Utc>>,
    /// Milliseconds from recording the event to handling it; set only in traces.
    #[serde(default)]
    pub delay_ms: Option<i64>,
    /// The error of the last failed attempt, even if a later attempt succeeded.
    pub last_error: Option<String>,
    /// The dead letter's id in this service and queue; null unless the event is dead-lettered.
    pub dead_letter_id: Option<Uuid>,
}

#[graphql::ComplexObject]
impl Delivery {
    /// One of `applied`, `waiting` (not attempted yet), `retrying` (failed and will be retried), `dead` (dead-lettered)
    /// or `skipped` (discarded by an admin).
    fn outcome(&self) -> &str {
        self.outcome.as_str()
    }
}

impl Delivery {
    pub(crate) fn new(event_id: Uuid, service: &str, queue: String, outcome: DeliveryOutcome) -> Delivery {
        Delivery {
            event_id,
            service: service.to_owned(),
            queue,
            outcome,
            handler: None,
            attempts: 0,
            handled_at: None,
            delay_ms: None,
            last_error: None,
            dead_letter_id: None,
        }
    }
}

/// An event with its deliveries to all queues.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TracedEvent {
    /// The recorded event.
    #[serde(flatten)]
    pub event: RecordedEvent,
    /// Upper bound of the publication time: when the first consumer handled the event. The exact time is not stored.
    pub published_at: Option<DateTime<Utc>>,
    /// Delivery to each queue that is bound to the event, in chronological order.
    pub deliveries: Vec<Delivery>,
}

/// A saga's events across all services.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Trace {
    /// Correlation id of the saga.
    pub correlation_id: Uuid,
    /// The saga's events, oldest first.
    pub events: Vec<TracedEvent>,
    /// Services that did not respond. Their events and deliveries are missing from the trace.
    pub unreachable: Vec<&'static str>,
}

/// The message counts of a queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Queue {
    /// The service that consumes the queue.
    pub service: String,
    /// The queue's name.
    pub name: String,
    /// The number of messages waiting for a consumer.
    #[graphql(nullable)]
    pub ready: i64,
    /// The number of messages delivered and not yet acknowledged; null with RabbitMQ, which does not report it.
    pub in_flight: Option<i64>,
    /// The number of messages waiting for a retry; null with RabbitMQ, where all queues share the retry queues.
    pub delayed: Option<i64>,
    /// The number of messages in the queue's dead-letter queue.
    pub dead_letters: i64,
}

impl Queue {
    pub(crate) fn of(service: &str, backlog: messaging::QueueBacklog) -> Queue {
        Queue {
            service: service.to_owned(),
            name: backlog.queue,
            ready: backlog.ready,
            in_flight: backlog.in_flight,
            delayed: backlog.delayed,
            dead_letters: backlog.dead,
        }
    }
}
