//! GraphQL types that trace an order across services: its saga, the saga's events, and their deliveries.

use events::UserId;
use gateway_core::errors::{fault, or_null};
use gateway_shop::accounts::permissions::is_own_or;
use gateway_shop::orders::order::TimelineEntry;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, DateTime, ID, Result, SimpleObject};
use operations::{ActFilter, OperationsApi, TracedEvent};
use service::{Error, Permission};
use uuid::Uuid;

use crate::system::merged::list_audit_entries;
use crate::system::types::OperatorAct;

/// The process that takes an order from checkout to a final status, and compensates if a step fails.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct Saga {
    /// The saga's id.
    pub id: ID,
    /// The id of the saga's order.
    pub order_id: ID,
    /// The number of the saga's order.
    pub order_number: String,
    /// The id that the saga's events and log lines share.
    pub correlation_id: ID,
    /// The saga's status: an OrderStatus value, or STUCK.
    pub status: String,
    /// Pending compensations, in the order in which they will run.
    pub owed: Vec<String>,
    /// The number of times the next compensation has been requested.
    pub asked: i32,
    /// When the saga started.
    pub created_at: DateTime,
    /// When the saga last changed.
    pub updated_at: DateTime,
    /// When the current step times out and the watchdog checks the saga; null if the saga is not waiting.
    pub expires_at: Option<DateTime>,
    /// The order's history across services, oldest first; null in lists.
    pub timeline: Option<Vec<TimelineEntry>>,
    /// The compensations that were requested, oldest first; null in lists.
    pub compensations: Option<Vec<Compensation>>,
    #[graphql(skip)]
    correlation: Uuid,
    #[graphql(skip)]
    customer: UserId,
}

#[ComplexObject]
impl Saga {
    /// The saga's events from all services with their deliveries, oldest first; null in lists. Events and deliveries of
    /// unreachable services are omitted.
    #[graphql(complexity = "100 + 40 * child_complexity")]
    async fn events(&self, ctx: &Context<'_>) -> Result<Option<Vec<SagaEvent>>> {
        if self.timeline.is_none() {
            return Ok(None);
        }
        let scope = Scope::of(ctx);
        let services: Vec<_> =
            scope.clients.operations.iter().map(|one| (one.service, &one.api as &dyn OperationsApi)).collect();
        let trace = operations::trace(&services, &scope.caller, self.correlation).await.map_err(fault)?;
        let events: Result<Vec<SagaEvent>, Error> = trace.events.into_iter().map(SagaEvent::new).collect();
        Ok(Some(events.map_err(fault)?))
    }

    /// Up to 100 audit entries about the saga, its order, events, dead letters and payments, newest first.
    #[graphql(complexity = "100 * child_complexity")]
    async fn acts(&self, ctx: &Context<'_>) -> Result<Vec<OperatorAct>> {
        list_audit_entries(Scope::of(ctx), ActFilter { about: Some(self.correlation) }, Some(100), None)
            .await
            .map_err(fault)
    }

    /// The customer's email address; null if the account no longer exists, or without CUSTOMERS_READ.
    #[graphql(complexity = 5)]
    async fn customer_email(&self, ctx: &Context<'_>) -> Result<Option<String>> {
        let scope = Scope::of(ctx);
        if !is_own_or(&scope.caller, self.customer, Permission::CustomersRead) {
            return Ok(None);
        }
        let user = scope.loaders.user(&scope.caller, self.customer).await;
        Ok(or_null(ctx, user).flatten().map(|user| user.email))
    }
}

impl From<orders_client::Saga> for Saga {
    fn from(saga: orders_client::Saga) -> Self {
        Saga {
            id: saga.id.to_string().into(),
            order_id: saga.order_id.to_string().into(),
            order_number: saga.number_or_short(),
            correlation_id: saga.correlation_id.to_string().into(),
            status: saga.status,
            owed: saga.owed,
            asked: saga.asked,
            created_at: saga.created_at,
            updated_at: saga.updated_at,
            expires_at: saga.expires_at,
            timeline: None,
            compensations: None,
            correlation: saga.correlation_id.uuid(),
            customer: saga.user_id,
        }
    }
}

impl From<orders_client::SagaDetail> for Saga {
    fn from(detail: orders_client::SagaDetail) -> Self {
        let compensation = |undo: orders_client::Compensation| Compensation {
            event: undo.event,
            status: undo.status,
            created_at: undo.created_at,
            completed_at: undo.completed_at,
        };
        Saga {
            timeline: Some(detail.timeline.into_iter().map(TimelineEntry::from).collect()),
            compensations: Some(detail.compensations.into_iter().map(compensation).collect()),
            ..detail.saga.into()
        }
    }
}

/// A compensation: a step that reverses part of a failed or cancelled order.
#[derive(Debug, SimpleObject)]
pub struct Compensation {
    /// The event that requests the compensation, e.g. RefundRequested.
    pub event: String,
    /// The compensation's status: `requested` or `completed`.
    pub status: String,
    /// When the compensation was first requested.
    pub created_at: DateTime,
    /// When the compensation completed; null until then.
    pub completed_at: Option<DateTime>,
}

/// A page of sagas, oldest first.
#[derive(Debug, SimpleObject)]
pub struct SagaList {
    /// The sagas on this page.
    pub items: Vec<Saga>,
    /// The cursor to pass as `after` for the next page; null on the last page.
    pub next_cursor: Option<String>,
}

/// An event of a saga, with its deliveries.
#[derive(Debug, SimpleObject)]
pub struct SagaEvent {
    /// The event's id.
    event_id: ID,
    /// The event's type, e.g. OrderPlaced.
    event_type: String,
    /// The service that recorded the event.
    service: String,
    /// The type of entity that the event is about, e.g. order.
    aggregate_type: String,
    /// The id of the entity that the event is about.
    aggregate_id: ID,
    /// When the event was recorded, in the same transaction as the change that it describes.
    recorded_at: DateTime,
    /// Whether the event has been published from the outbox.
    published: bool,
    /// When the first consumer had the event, which is the latest time it can have been published; null until then.
    published_at: Option<DateTime>,
    /// The broker's last error, while the event is still in the outbox.
    last_error: Option<String>,
    /// The id of the event that caused this one; null for the saga's first event.
    causation_id: Option<ID>,
    /// The event's payload as JSON.
    payload: String,
    /// The W3C trace id of the original request; null if it had none.
    trace_id: Option<String>,
    /// The event's delivery to each subscribed queue, in chronological order.
    deliveries: Vec<Delivery>,
}

impl SagaEvent {
    fn new(traced: TracedEvent) -> Result<SagaEvent, Error> {
        let event = traced.event;
        Ok(SagaEvent {
            event_id: event.event_id.to_string().into(),
            event_type: event.event_type,
            service: event.service,
            aggregate_type: event.aggregate_type,
            aggregate_id: event.aggregate_id.to_string().into(),
            recorded_at: event.recorded_at,
            published: event.published,
            published_at: traced.published_at,
            last_error: event.last_error,
            causation_id: event.causation_id.map(|id| id.to_string().into()),
            payload: serde_json::to_string(&event.payload).map_err(Error::internal)?,
            trace_id: event.trace_id,
            deliveries: traced.deliveries.into_iter().map(Delivery::from).collect(),
        })
    }
}

/// The delivery of an event to one queue.
#[derive(Debug, SimpleObject)]
pub struct Delivery {
    /// The service that consumes the queue.
    service: String,
    /// The queue's name.
    queue: String,
    /// The handler that processed the event; null unless the outcome is `applied`.
    handler: Option<String>,
    /// One of `applied`, `waiting` (not attempted yet), `retrying` (failed and will be retried), `dead` (dead-lettered)
    /// or `skipped` (discarded by an admin).
    outcome: String,
    /// The total number of attempts.
    attempts: i32,
    /// When the event was applied or dead-lettered.
    handled_at: Option<DateTime>,
    /// Milliseconds from recording the event to handledAt.
    delay_ms: Option<i64>,
    /// The error of the last failed attempt, even if a later attempt succeeded.
    last_error: Option<String>,
    /// The dead letter's id in this service and queue; null unless the event is dead-lettered.
    dead_letter_id: Option<ID>,
}

impl From<operations::Delivery> for Delivery {
    fn from(delivery: operations::Delivery) -> Self {
        Delivery {
            service: delivery.service,
            queue: delivery.queue,
            handler: delivery.handler,
            outcome: delivery.outcome.as_str().to_owned(),
            attempts: delivery.attempts,
            handled_at: delivery.handled_at,
            delay_ms: delivery.delay_ms,
            last_error: delivery.last_error,
            dead_letter_id: delivery.dead_letter_id.map(|id| id.to_string().into()),
        }
    }
}
