//! GraphQL types for dead letters, outboxes, queues and audit entries.

use graphql::{ComplexObject, Context, DateTime, ID, SimpleObject};
use operations::UnsentStatus;

use crate::accounts::api_keys::ApiKey;

/// A message that a service failed to process and moved to a dead-letter queue.
#[derive(Debug, Clone, SimpleObject)]
pub struct DeadLetter {
    /// The dead letter's id, which differs from the event's id.
    pub id: ID,
    /// The service that owns the queue.
    pub service: String,
    /// The queue that the message came from, and to which a replay returns it.
    pub queue: String,
    /// The event's id; null if the message has none.
    pub event_id: Option<ID>,
    /// The event's type; null if the message has none.
    pub event_type: Option<String>,
    /// The correlation id of the event's saga; null if the message has none.
    pub correlation_id: Option<ID>,
    /// The exchange to which the message was published.
    pub exchange: String,
    /// The routing key with which the message was published.
    pub routing_key: String,
    /// Why the message was dead-lettered.
    pub reason: String,
    /// The number of delivery attempts.
    pub attempts: u32,
    /// When the message was dead-lettered.
    pub dead_at: DateTime,
    /// The message body as published; null in lists.
    pub body: Option<String>,
}

impl From<operations::DeadLetter> for DeadLetter {
    fn from(letter: operations::DeadLetter) -> Self {
        DeadLetter {
            id: letter.id.to_string().into(),
            service: letter.service,
            queue: letter.queue,
            event_id: letter.event_id.map(|id| id.to_string().into()),
            event_type: letter.event_type,
            correlation_id: letter.correlation_id.map(|id| id.to_string().into()),
            exchange: letter.exchange,
            routing_key: letter.routing_key,
            reason: letter.reason,
            attempts: letter.attempts,
            dead_at: letter.dead_at,
            body: None,
        }
    }
}

/// A page of dead letters from all services, oldest first.
#[derive(Debug, Default, SimpleObject)]
pub struct DeadLetterList {
    /// The dead letters on this page.
    pub items: Vec<DeadLetter>,
    /// The cursor to pass as `after` for the next page; null on the last page.
    pub next_cursor: Option<String>,
    /// The number of dead letters in the selected queue or service, or in all services. Ignores the `about` filter.
    pub total: i64,
    /// Services that did not respond, and whose dead letters are missing.
    pub unreachable: Vec<&'static str>,
}

/// An event in a service's outbox that is not yet published.
#[derive(Debug, Clone, SimpleObject)]
pub struct UnsentEvent {
    /// The event's id.
    pub event_id: ID,
    /// The service that recorded the event.
    pub service: String,
    /// The event's type, e.g. OrderPlaced.
    pub event_type: String,
    /// The exchange to which the event will be published.
    pub exchange: String,
    /// The routing key with which the event will be published.
    pub routing_key: String,
    /// The correlation id of the event's saga.
    pub correlation_id: ID,
    /// Whether publishing has failed and stopped until an admin retries the event.
    pub failed: bool,
    /// The number of times the broker has rejected the event.
    pub attempts: i32,
    /// When the event was recorded.
    pub recorded_at: DateTime,
    /// When the next attempt is due; null if the event has failed.
    pub next_attempt_at: Option<DateTime>,
    /// The error of the last attempt.
    pub last_error: Option<String>,
    /// The message body as it will be published; null in lists.
    pub body: Option<String>,
}

impl From<operations::UnsentDetail> for UnsentEvent {
    fn from(detail: operations::UnsentDetail) -> Self {
        UnsentEvent { body: Some(detail.body), ..detail.event.into() }
    }
}

impl From<operations::UnsentEvent> for UnsentEvent {
    fn from(event: operations::UnsentEvent) -> Self {
        UnsentEvent {
            event_id: event.event_id.to_string().into(),
            service: event.service,
            event_type: event.event_type,
            exchange: event.exchange,
            routing_key: event.routing_key,
            correlation_id: event.correlation_id.to_string().into(),
            failed: event.status == UnsentStatus::Failed,
            attempts: event.attempts,
            recorded_at: event.recorded_at,
            next_attempt_at: event.next_attempt_at,
            last_error: event.last_error,
            body: None,
        }
    }
}

/// A page of unpublished events from all services, oldest first.
#[derive(Debug, SimpleObject)]
pub struct UnsentEventList {
    /// The events on this page.
    pub items: Vec<UnsentEvent>,
    /// The cursor to pass as `after` for the next page; null on the last page.
    pub next_cursor: Option<String>,
    /// Services that did not respond, and whose events are missing.
    pub unreachable: Vec<&'static str>,
}

/// The status of a service's outbox.
#[derive(Debug, SimpleObject)]
pub struct Outbox {
    /// The service's name.
    pub service: &'static str,
    /// The number of events waiting to be published; null if the service did not respond.
    pub pending: Option<i64>,
    /// The age of the oldest pending event, in seconds.
    pub oldest_age_s: Option<i64>,
    /// The number of failed events; null if the service did not respond.
    pub failed: Option<i64>,
    /// The latest publishing error, or why the service did not respond.
    pub last_error: Option<String>,
}

/// The message counts of a queue.
#[derive(Debug, SimpleObject)]
pub struct Queue {
    /// The service that consumes the queue.
    pub service: String,
    /// The queue's name.
    pub name: String,
    /// The number of messages waiting for a consumer.
    pub ready: Option<i64>,
    /// The number of messages delivered and not yet acknowledged; null with RabbitMQ, which does not report it.
    pub in_flight: Option<i64>,
    /// The number of messages waiting for a retry; null with RabbitMQ, where all queues share the retry queues.
    pub delayed: Option<i64>,
    /// The number of messages in the queue's dead-letter queue.
    pub dead_letters: i64,
}

impl From<operations::Queue> for Queue {
    fn from(queue: operations::Queue) -> Self {
        Queue {
            service: queue.service,
            name: queue.name,
            ready: Some(queue.ready),
            in_flight: queue.in_flight,
            delayed: queue.delayed,
            dead_letters: queue.dead_letters,
        }
    }
}

/// An entry in the audit log of admin actions.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct OperatorAct {
    /// The entry's id. Ids sort chronologically.
    pub id: ID,
    /// The service in which the action was performed.
    pub service: String,
    /// When the action was performed.
    pub acted_at: DateTime,
    /// The actor: `user:` followed by a user id, `key:` followed by the id of an API key, or `shell:`
    /// followed by a login name.
    pub actor: String,
    /// The action, e.g. dead_letter.replay.
    pub action: String,
    /// The id of the affected dead letter, event, saga, order, payment or account.
    pub subject_id: ID,
    /// The queue, if the subject is a dead letter.
    pub queue: Option<String>,
    /// The id of the affected event, if any.
    pub event_id: Option<ID>,
    /// The correlation id of the affected saga, if any.
    pub correlation_id: Option<ID>,
    /// The reason that the admin gave.
    pub reason: Option<String>,
    /// One of `done`, `missing` (someone else handled the subject first) or `begun` (interrupted; it may have taken
    /// effect).
    pub outcome: String,
}

#[ComplexObject]
impl OperatorAct {
    /// The API key that performed the action; null if no key did (SYSTEM_READ).
    async fn api_key(&self, ctx: &Context<'_>) -> Option<ApiKey> {
        ApiKey::of_actor(ctx, &self.actor).await
    }
}

impl From<operations::Act> for OperatorAct {
    fn from(act: operations::Act) -> Self {
        OperatorAct {
            id: act.id.to_string().into(),
            service: act.service,
            acted_at: act.acted_at,
            actor: act.actor,
            action: act.action,
            subject_id: act.subject_id.to_string().into(),
            queue: act.queue,
            event_id: act.event_id.map(|id| id.to_string().into()),
            correlation_id: act.correlation_id.map(|id| id.to_string().into()),
            reason: act.reason,
            outcome: act.outcome,
        }
    }
}
