//! Admin mutations: replay or discard dead letters, retry or discard outbox events, and retry sagas.

use admin_api::{AdminApi, AdminClient, DiscardDeadLetters, DiscardEvent, Selection};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, InputObject, Object, Result, SimpleObject};
use orders_client::{OrdersApi, OrdersClient};
use service::Error;

use crate::system::queries::operated;
use crate::system::trace::Saga;
use crate::system::types::{DeadLetter, UnsentEvent};

/// Selects dead letters of one service, by id or all of them.
#[derive(Debug, InputObject)]
pub struct Letters {
    /// The service that owns the dead letters.
    service: String,
    /// Limits the selection to this queue.
    queue: Option<String>,
    /// Dead letter ids or event ids, up to 500.
    ids: Option<Vec<ID>>,
    /// Selects all dead letters. One call handles a few hundred; repeat it while the result's `more` is true.
    #[graphql(default = false)]
    all: bool,
    /// With `all`: selects only messages dead-lettered up to this time. When repeating the call, pass the `until` of
    /// the previous result.
    until: Option<DateTime>,
    /// Reports what would be done without changing anything.
    #[graphql(default = false)]
    dry_run: bool,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

impl Letters {
    fn selection(&self) -> Result<Selection, Error> {
        let ids = self.ids.as_ref().map(|ids| ids.iter().map(|id| id_of(id, "ids")).collect()).transpose()?;
        Ok(Selection { queue: self.queue.clone(), ids, all: self.all, until: self.until, dry_run: self.dry_run })
    }
}

/// Input for `replayDeadLetters`. Selects dead letters of one service, by id or all of them.
#[derive(Debug, InputObject)]
pub struct ReplayDeadLettersInput {
    #[graphql(flatten)]
    letters: Letters,
}

/// Input for `discardDeadLetters`. Selects dead letters of one service, by id or all of them.
#[derive(Debug, InputObject)]
pub struct DiscardDeadLettersInput {
    #[graphql(flatten)]
    letters: Letters,
    /// The reason, for the audit log; 1 to 500 characters.
    reason: String,
}

/// Input for `retryOutboxEvent`.
#[derive(Debug, InputObject)]
pub struct RetryOutboxEventInput {
    /// The service that recorded the event.
    service: String,
    /// The id of the failed event.
    event_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `discardOutboxEvent`.
#[derive(Debug, InputObject)]
pub struct DiscardOutboxEventInput {
    /// The service that recorded the event.
    service: String,
    /// The id of the failed event.
    event_id: ID,
    /// The reason, for the audit log; 1 to 500 characters.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `retrySaga`.
#[derive(Debug, InputObject)]
pub struct RetrySagaInput {
    /// The order id, saga id or correlation id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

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

payload! {
    /// The result of `replayDeadLetters`.
    ReplayDeadLettersPayload {
        /// The replayed dead letters; null if there are userErrors.
        handled: HandledDeadLetters
    }
}

payload! {
    /// The result of `discardDeadLetters`.
    DiscardDeadLettersPayload {
        /// The discarded dead letters; null if there are userErrors.
        handled: HandledDeadLetters
    }
}

payload! {
    /// The result of `retryOutboxEvent`.
    RetryOutboxEventPayload {
        /// The event, now pending again; null if there are userErrors.
        event: UnsentEvent
    }
}

payload! {
    /// The result of `discardOutboxEvent`.
    DiscardOutboxEventPayload {
        /// The discarded event; null if there are userErrors.
        event: UnsentEvent
    }
}

payload! {
    /// The result of `retrySaga`.
    RetrySagaPayload {
        /// The resumed saga; null if there are userErrors.
        saga: Saga
    }
}

/// Admin mutations.
#[derive(Default)]
pub struct OperationMutations;

#[Object]
impl OperationMutations {
    /// Returns dead letters to their queues with their original event ids (SYSTEM_WRITE). Fix the code or data that
    /// made them fail first.
    async fn replay_dead_letters(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The dead letters to replay.")] input: ReplayDeadLettersInput,
    ) -> Result<ReplayDeadLettersPayload> {
        let letters = input.letters;
        let scope = Scope::of_mutation(ctx);
        let replay = async {
            let caller = scope.caller_for(AdminClient::REPLAY, letters.idempotency_key.as_deref())?;
            operated(scope, &letters.service)?.replay(&caller, letters.selection()?).await
        };
        ReplayDeadLettersPayload::new(replay.await.map(HandledDeadLetters::from))
    }

    /// Discards dead letters and records the reason (SYSTEM_WRITE).
    async fn discard_dead_letters(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The dead letters to discard, and the reason.")] input: DiscardDeadLettersInput,
    ) -> Result<DiscardDeadLettersPayload> {
        let DiscardDeadLettersInput { letters, reason } = input;
        let scope = Scope::of_mutation(ctx);
        let discard = async {
            let caller = scope.caller_for(AdminClient::DISCARD, letters.idempotency_key.as_deref())?;
            let Selection { queue, ids, all, until, dry_run } = letters.selection()?;
            let discard = DiscardDeadLetters { queue, ids, all, until, dry_run, reason };
            operated(scope, &letters.service)?.discard(&caller, discard).await
        };
        DiscardDeadLettersPayload::new(discard.await.map(HandledDeadLetters::from))
    }

    /// Queues a failed outbox event for publishing again (SYSTEM_WRITE).
    async fn retry_outbox_event(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The event to retry.")] input: RetryOutboxEventInput,
    ) -> Result<RetryOutboxEventPayload> {
        let scope = Scope::of_mutation(ctx);
        let retry = async {
            let caller = scope.caller_for(AdminClient::RETRY_EVENT, input.idempotency_key.as_deref())?;
            operated(scope, &input.service)?.retry_event(&caller, id_of(&input.event_id, "event_id")?).await
        };
        RetryOutboxEventPayload::new(retry.await.map(UnsentEvent::from))
    }

    /// Discards a failed outbox event and records the reason (SYSTEM_WRITE). The event is not published, but stays in
    /// the event log.
    async fn discard_outbox_event(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The event to discard, and the reason.")] input: DiscardOutboxEventInput,
    ) -> Result<DiscardOutboxEventPayload> {
        let scope = Scope::of_mutation(ctx);
        let discard = async {
            let caller = scope.caller_for(AdminClient::DISCARD_EVENT, input.idempotency_key.as_deref())?;
            let event_id = id_of(&input.event_id, "event_id")?;
            let why = DiscardEvent { reason: input.reason };
            operated(scope, &input.service)?.discard_event(&caller, event_id, why).await
        };
        DiscardOutboxEventPayload::new(discard.await.map(UnsentEvent::from))
    }

    /// Resumes a stuck saga (SYSTEM_WRITE).
    async fn retry_saga(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The saga to resume.")] input: RetrySagaInput,
    ) -> Result<RetrySagaPayload> {
        let scope = Scope::of_mutation(ctx);
        let retry = async {
            let caller = scope.caller_for(OrdersClient::RETRY_SAGA, input.idempotency_key.as_deref())?;
            scope.clients.orders.retry_saga(&caller, id_of(&input.id, "id")?).await
        };
        RetrySagaPayload::new(retry.await.map(Saga::from))
    }
}
