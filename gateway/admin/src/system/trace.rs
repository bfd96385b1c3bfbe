//! GraphQL types that trace an order across services: its saga, the saga's events, and their deliveries.

use admin_api::{ActFilter, AdminApi, Delivery, TracedEvent};
use gateway_core::errors::{fault, or_null};
use gateway_shop::accounts::permissions::is_own_or;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, DateTime, Result, SimpleObject};
use orders_client::{Compensation, TimelineEntry};
use service::{Error, Permission};

use crate::system::merged::list_audit_entries;
use crate::system::types::OperatorAct;

/// The process that takes an order from checkout to a final status, and compensates if a step fails.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct Saga {
    #[graphql(flatten)]
    saga: orders_client::Saga,
    /// The number of the saga's order.
    pub order_number: String,
    /// The order's history across services, oldest first; null in lists.
    pub timeline: Option<Vec<TimelineEntry>>,
    /// The compensations that were requested, oldest first; null in lists.
    pub compensations: Option<Vec<Compensation>>,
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
            scope.clients.operations.iter().map(|one| (one.service, &one.api as &dyn AdminApi)).collect();
        let trace = admin_api::trace(&services, &scope.caller, self.saga.correlation_id.uuid()).await.map_err(fault)?;
        let events: Result<Vec<SagaEvent>, Error> = trace.events.into_iter().map(SagaEvent::new).collect();
        Ok(Some(events.map_err(fault)?))
    }

    /// Up to 100 audit entries about the saga, its order, events, dead letters and payments, newest first.
    #[graphql(complexity = "100 * child_complexity")]
    async fn acts(&self, ctx: &Context<'_>) -> Result<Vec<OperatorAct>> {
        list_audit_entries(Scope::of(ctx), ActFilter { about: Some(self.saga.correlation_id.uuid()) }, Some(100), None)
            .await
            .map_err(fault)
    }

    /// The customer's email address; null if the account no longer exists, or without CUSTOMERS_READ.
    #[graphql(complexity = 5)]
    async fn customer_email(&self, ctx: &Context<'_>) -> Result<Option<String>> {
        let scope = Scope::of(ctx);
        if !is_own_or(&scope.caller, self.saga.user_id, Permission::CustomersRead) {
            return Ok(None);
        }
        let user = scope.loaders.user(&scope.caller, self.saga.user_id).await;
        Ok(or_null(ctx, user).flatten().map(|user| user.email))
    }
}

impl From<orders_client::Saga> for Saga {
    fn from(saga: orders_client::Saga) -> Self {
        Saga { order_number: saga.number_or_short(), saga, timeline: None, compensations: None }
    }
}

impl From<orders_client::SagaDetail> for Saga {
    fn from(detail: orders_client::SagaDetail) -> Self {
        Saga { timeline: Some(detail.timeline), compensations: Some(detail.compensations), ..detail.saga.into() }
    }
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
    #[graphql(flatten)]
    event: admin_api::RecordedEvent,
    /// When the first consumer had the event, which is the latest time it can have been published; null until then.
    published_at: Option<DateTime>,
    /// The event's payload as JSON.
    payload: String,
    /// The event's delivery to each subscribed queue, in chronological order.
    deliveries: Vec<Delivery>,
}

impl SagaEvent {
    fn new(TracedEvent { event, published_at, deliveries }: TracedEvent) -> Result<SagaEvent, Error> {
        let payload = serde_json::to_string(&event.payload).map_err(Error::internal)?;
        Ok(SagaEvent { event, published_at, payload, deliveries })
    }
}
