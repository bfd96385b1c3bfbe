//! Admin mutations: replay or discard dead letters, retry or discard outbox events, and retry sagas.

use admin_api::{AdminApi, AdminClient, DiscardDeadLetters, DiscardEvent, Selection};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{DateTime, ID, SimpleObject};
use orders_client::{OrdersApi, OrdersClient};
use service::{Caller, Error};
use uuid::Uuid;

use crate::system::queries::operated;
use crate::system::trace::Saga;
use crate::system::types::{DeadLetter, UnsentEvent};

/// The outcome of replaying or discarding dead letters.
#[derive(Debug, SimpleObject)]
pub struct HandledDeadLetters {
    /// The dead letters that were handled, or that would be in a dry run.
    items: Vec<DeadLetter>,
    /// Ids of dead letters that do not exist or that someone else handled first.
    missing: Vec<ID>,
    /// Whether more dead letters remain to be handled.
    more: bool,
    /// When the operation on `all` began. Pass it as `until` when repeating the call.
    until: DateTime,
}

impl From<admin_api::Handled> for HandledDeadLetters {
    fn from(handled: admin_api::Handled) -> Self {
        HandledDeadLetters {
            items: handled.items.into_iter().map(DeadLetter::from).collect(),
            missing: handled.missing.iter().map(|id| id.to_string().into()).collect(),
            more: handled.more,
            until: handled.until,
        }
    }
}

/// Admin mutations.
#[derive(Default)]
pub struct OperationMutations;

#[mutations]
impl OperationMutations {
    /// Returns dead letters to their queues with their original event ids (SYSTEM_WRITE). Fix the code or data that
    /// made them fail first. Selects dead letters of one service, by id or all of them.
    #[mutation(AdminClient::REPLAY, returns(handled = "The replayed dead letters"))]
    async fn replay_dead_letters(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The service that owns the dead letters.")] service: String,
        input: Selection,
    ) -> Result<HandledDeadLetters, Error> {
        operated(scope, &service)?.replay(caller, input).await.map(HandledDeadLetters::from)
    }

    /// Discards dead letters and records the reason (SYSTEM_WRITE). Selects dead letters of one service, by id or all
    /// of them.
    #[mutation(AdminClient::DISCARD, returns(handled = "The discarded dead letters"))]
    async fn discard_dead_letters(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The service that owns the dead letters.")] service: String,
        input: DiscardDeadLetters,
    ) -> Result<HandledDeadLetters, Error> {
        operated(scope, &service)?.discard(caller, input).await.map(HandledDeadLetters::from)
    }

    /// Queues a failed outbox event for publishing again (SYSTEM_WRITE).
    #[mutation(AdminClient::RETRY_EVENT, returns(event = "The event, now pending again"))]
    async fn retry_outbox_event(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The service that recorded the event.")] service: String,
        #[graphql(desc = "The id of the failed event.")] event_id: Uuid,
    ) -> Result<UnsentEvent, Error> {
        operated(scope, &service)?.retry_event(caller, event_id).await.map(UnsentEvent::from)
    }

    /// Discards a failed outbox event and records the reason (SYSTEM_WRITE). The event is not published, but stays in
    /// the event log.
    #[mutation(AdminClient::DISCARD_EVENT, returns(event = "The discarded event"))]
    async fn discard_outbox_event(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The service that recorded the event.")] service: String,
        #[graphql(desc = "The id of the failed event.")] event_id: Uuid,
        input: DiscardEvent,
    ) -> Result<UnsentEvent, Error> {
        operated(scope, &service)?.discard_event(caller, event_id, input).await.map(UnsentEvent::from)
    }

    /// Resumes a stuck saga (SYSTEM_WRITE).
    #[mutation(OrdersClient::RETRY_SAGA, returns(saga = "The resumed saga"))]
    async fn retry_saga(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order id, saga id or correlation id.")] id: uuid::Uuid,
    ) -> Result<Saga, Error> {
        scope.clients.orders.retry_saga(caller, id).await.map(Saga::from)
    }
}
