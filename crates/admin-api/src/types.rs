//! Request and response types of the admin endpoints.

mod history;

use chrono::{DateTime, Utc};
use database::audit;
use database::outbox;
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

pub use history::*;

/// Filter for listing dead letters.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct DeadLetterFilter {
    /// Only dead letters of this queue, e.g. `orders.cart.events.queue`. The dead-letter queue's name also works.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue: Option<String>,
    /// Only dead letters that contain this text, e.g. an event id, correlation id, order id or email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

/// Summary of a dead letter: a message that a consumer could not process.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct DeadLetter {
    /// The dead letter's id, which differs from the event's id.
    pub id: Uuid,
    /// The service that owns the queue.
    pub service: String,
    /// The queue that the message came from, and to which a replay returns it.
    pub queue: String,
    /// The event's id; null if the message has none.
    pub event_id: Option<Uuid>,
    /// The event's type; null if the message has none.
    pub event_type: Option<String>,
    /// The correlation id of the event's saga; null if the message has none.
    pub correlation_id: Option<Uuid>,
    /// The exchange to which the message was published.
    pub exchange: String,
    /// The routing key with which the message was published.
    pub routing_key: String,
    /// Why the message was dead-lettered.
    pub reason: String,
    /// The number of delivery attempts.
    pub attempts: u32,
    /// When the message was dead-lettered.
    pub dead_at: DateTime<Utc>,
}

impl DeadLetter {
    pub(crate) fn of(service: &str, letter: &messaging::DeadLetter) -> DeadLetter {
        DeadLetter {
            id: letter.id,
            service: service.to_owned(),
            queue: letter.queue.clone(),
            event_id: letter.event_id,
            event_type: letter.event_type.clone(),
            correlation_id: letter.correlation_id,
            exchange: letter.exchange.clone(),
            routing_key: letter.routing_key.clone(),
            reason: letter.reason.clone(),
            attempts: letter.attempts,
            dead_at: letter.dead_at,
        }
    }
}

/// A dead letter with its full message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeadLetterDetail {
    /// Summary of the dead letter.
    #[serde(flatten)]
    pub letter: DeadLetter,
    /// The message as JSON; `null` if it is not JSON.
    pub envelope: Option<serde_json::Value>,
    /// The message as it was published.
    pub body: String,
}

/// A page of dead letters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeadLetters {
    /// Dead letters, oldest first.
    pub items: Vec<DeadLetter>,
    /// Cursor of the next page; `null` on the last page.
    pub next_cursor: Option<String>,
    /// Number of dead letters in the requested queue, or in the whole service. Ignores the `about` filter.
    pub total: i64,
}

/// Selection of dead letters: either `ids` or `all`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct Selection {
    /// Limits the selection to this queue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue: Option<String>,
    /// Dead letter ids or event ids; at most 500.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500)]
    pub ids: Option<Vec<Uuid>>,
    /// Selects all dead letters. One request handles up to 200; repeat it while the response has `more` set.
    #[serde(default)]
    #[graphql(default = false)]
    pub all: bool,
    /// With `all`: only messages dead-lettered up to this time. Pass the response's `until` when repeating the request,
    /// so that a message that fails again is not replayed twice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<DateTime<Utc>>,
    /// Reports what would be done without changing anything.
    #[serde(default)]
    #[graphql(default = false)]
    pub dry_run: bool,
}

/// Request to discard dead letters: either `ids` or `all`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct DiscardDeadLetters {
    /// Limits the selection to this queue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue: Option<String>,
    /// Dead letter ids or event ids; at most 500.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500)]
    pub ids: Option<Vec<Uuid>>,
    /// Selects all dead letters. One request handles up to 200; repeat it while the response has `more` set.
    #[serde(default)]
    #[graphql(default = false)]
    pub all: bool,
    /// With `all`: selects only messages dead-lettered up to this time. When repeating the call, pass the `until` of
    /// the previous result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<DateTime<Utc>>,
    /// Reports what would be done without changing anything.
    #[serde(default)]
    #[graphql(default = false)]
    pub dry_run: bool,
    /// Reason for the audit log; 1 to 500 characters.
    #[schema(min_length = 1, max_length = 500)]
    pub reason: String,
}

impl DiscardDeadLetters {
    // `Selection` is not flattened into this type: serde would then accept misspelt fields, including `dry_run`.
    pub(crate) fn into_selection(self) -> Selection {
        let DiscardDeadLetters { queue, ids, all, until, dry_run, reason: _ } = self;
        Selection { queue, ids, all, until, dry_run }
    }
}

/// Request to discard a failed event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct DiscardEvent {
    /// Reason for the audit log; 1 to 500 characters.
    #[schema(min_length = 1, max_length = 500)]
    pub reason: String,
}

/// Result of replaying or discarding dead letters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Handled {
    /// Whether this was a dry run, which changed nothing.
    pub dry_run: bool,
    /// Dead letters that were handled.
    pub items: Vec<DeadLetter>,
    /// Ids that matched no dead letter, or that another request handled first.
    pub missing: Vec<Uuid>,
    /// Whether to repeat the request, because more dead letters may remain.
    pub more: bool,
    /// Cut-off time of a request with `all`; pass it as `until` when repeating the request.
    pub until: DateTime<Utc>,
}

/// Status of a service's outbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OutboxStatus {
    /// Name of the service.
    pub service: String,
    /// Number of events waiting to be published.
    pub pending: i64,
    /// Age of the oldest pending event, in seconds.
    pub oldest_age_s: Option<i64>,
    /// Number of events whose publication has failed.
    pub failed: i64,
    /// Most recent publishing error.
    pub last_error: Option<String>,
}

impl OutboxStatus {
    pub(crate) fn of(service: &str, backlog: outbox::Backlog) -> OutboxStatus {
        OutboxStatus {
            service: service.to_owned(),
            pending: backlog.pending,
            oldest_age_s: backlog.oldest.map(|oldest| (Utc::now() - oldest).num_seconds().max(0)),
            failed: backlog.failed,
            last_error: backlog.last_error,
        }
    }
}

/// Filter for listing unsent events.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct OutboxFilter {
    /// Only events with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<UnsentStatus>,
    /// Only events with this event id, correlation id or aggregate id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<Uuid>,
}

/// The status of an unpublished outbox event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum UnsentStatus {
    /// Waiting for the next attempt to publish it.
    Pending,
    /// Not attempted again until an admin retries it.
    Failed,
}

/// An event that is recorded but not yet published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct UnsentEvent {
    /// The event's id.
    pub event_id: Uuid,
    /// The service that recorded the event.
    pub service: String,
    /// Whether the event is pending or has failed.
    #[graphql(skip)]
    pub status: UnsentStatus,
    /// The event's type, e.g. OrderPlaced.
    pub event_type: String,
    /// Id of the entity that the event refers to.
    #[graphql(skip)]
    pub aggregate_id: Uuid,
    /// The correlation id of the event's saga.
    pub correlation_id: Uuid,
    /// The exchange to which the event will be published.
    pub exchange: String,
    /// The routing key with which the event will be published.
    pub routing_key: String,
    /// When the event was recorded.
    pub recorded_at: DateTime<Utc>,
    /// The number of times the broker has rejected the event.
    pub attempts: i32,
    /// When the next attempt is due; null if the event has failed.
    pub next_attempt_at: Option<DateTime<Utc>>,
    /// The error of the last attempt.
    pub last_error: Option<String>,
    /// When the event was marked as failed.
    #[graphql(skip)]
    pub failed_at: Option<DateTime<Utc>>,
}

/// An unsent event with its full message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UnsentDetail {
    /// Summary of the event.
    #[serde(flatten)]
    pub event: UnsentEvent,
    /// The message as it will be published.
    pub body: String,
}

/// Outbox status with a page of unsent events.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Outbox {
    /// Status of the outbox.
    pub status: OutboxStatus,
    /// Unsent events, oldest first.
    pub items: Vec<UnsentEvent>,
    /// Cursor of the next page; `null` on the last page.
    pub next_cursor: Option<String>,
}

/// Filter for listing audit log entries.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct ActFilter {
    /// Only entries about this dead letter, event, order, payment or account, or with this correlation id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<Uuid>,
}

/// An audit log entry: one action by an admin.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Act {
    /// The entry's id. Ids sort chronologically.
    pub id: Uuid,
    /// The service in which the action was performed.
    pub service: String,
    /// When the action was performed.
    pub acted_at: DateTime<Utc>,
    /// The actor: `user:` followed by a user id, `key:` followed by the id of an API key, or `shell:`
    /// followed by a login name.
    pub actor: String,
    /// The action, such as `dead_letter.replay`, `order.cancel` or `shop.update`.
    pub action: String,
    /// Id of the affected dead letter, event, saga, order, payment, account or shipping zone.
    pub subject_id: Uuid,
    /// The queue, if the subject is a dead letter.
    pub queue: Option<String>,
    /// The id of the affected event, if any.
    pub event_id: Option<Uuid>,
    /// Type of the related event, if any.
    #[graphql(skip)]
    pub event_type: Option<String>,
    /// The correlation id of the affected saga, if any.
    #[serde(default)]
    pub correlation_id: Option<Uuid>,
    /// The reason that the admin gave.
    pub reason: Option<String>,
    /// One of `done`, `missing` (someone else handled the subject first) or `begun` (interrupted; it may have taken
    /// effect).
    pub outcome: String,
}

impl Act {
    pub(crate) fn of(service: &str, act: audit::Entry) -> Act {
        Act {
            id: act.id,
            service: service.to_owned(),
            acted_at: act.acted_at,
            actor: act.actor,
            action: act.action,
            subject_id: act.subject.id,
            queue: act.subject.queue,
            event_id: act.subject.event_id,
            event_type: act.subject.event_type,
            correlation_id: act.subject.correlation_id,
            reason: act.reason,
            outcome: act.outcome,
        }
    }
}
