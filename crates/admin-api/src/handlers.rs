//! Implementation of [`AdminApi`]: input validation and idempotency.

use database::audit::Operator;
use serde::Serialize;
use service::idempotency::{self, Operation};
use service::{Caller, Endpoint, Error, Page, PageQuery, async_methods};
use uuid::Uuid;

use crate::dead_letters::Dispose;
use crate::outbox::{Settle, settle};
use crate::{
    Act, ActFilter, Admin, AdminApi, AdminClient, DeadLetterDetail, DeadLetterFilter, DeadLetters, Delivery,
    DiscardDeadLetters, DiscardEvent, EventFilter, Handled, Outbox, OutboxFilter, Queue, RecordedEvent, Selection,
    UnsentDetail, UnsentEvent,
};

/// Maximum length of a reason, in characters.
const LONGEST_REASON: usize = 500;

#[async_methods]
impl AdminApi for Admin {
    async fn outbox(&self, _caller: &Caller, filter: OutboxFilter, page: PageQuery) -> Result<Outbox, Error> {
        self.unsent(&filter, &page).await
    }

    async fn unsent_event(&self, _caller: &Caller, event_id: Uuid) -> Result<UnsentDetail, Error> {
        self.unsent_detail(event_id).await
    }

    async fn retry_event(&self, caller: &Caller, event_id: Uuid) -> Result<UnsentEvent, Error> {
        let operator = operator(caller, None)?;
        self.settle_event(caller, AdminClient::RETRY_EVENT, event_id, operator, Settle::Retry).await
    }

    async fn discard_event(&self, caller: &Caller, event_id: Uuid, input: DiscardEvent) -> Result<UnsentEvent, Error> {
        let operator = operator(caller, Some(&input.reason))?;
        self.settle_event(caller, AdminClient::DISCARD_EVENT, event_id, operator, Settle::Discard).await
    }

    async fn dead_letters(
        &self,
        _caller: &Caller,
        filter: DeadLetterFilter,
        page: PageQuery,
    ) -> Result<DeadLetters, Error> {
        self.list_dead_letters(&filter, &page).await
    }

    async fn dead_letter(&self, _caller: &Caller, queue: &str, id: Uuid) -> Result<DeadLetterDetail, Error> {
        let found = self.dead_letter_detail(Some(queue), id).await?;
        found.ok_or_else(|| Error::not_found("dead_letter_not_found", "there is no dead letter with this id"))
    }

    async fn replay(&self, caller: &Caller, selection: Selection) -> Result<Handled, Error> {
        let operator = operator(caller, None)?;
        self.dispose_once(caller, AdminClient::REPLAY, operator, Dispose::Replay, selection).await
    }

    async fn discard(&self, caller: &Caller, input: DiscardDeadLetters) -> Result<Handled, Error> {
        let operator = operator(caller, Some(&input.reason))?;
        self.dispose_once(caller, AdminClient::DISCARD, operator, Dispose::Discard, input.into_selection()).await
    }

    async fn acts(&self, _caller: &Caller, filter: ActFilter, page: PageQuery) -> Result<Page<Act>, Error> {
        self.audit_log(&filter, &page).await
    }

    async fn events(
        &self,
        _caller: &Caller,
        filter: EventFilter,
        page: PageQuery,
    ) -> Result<Page<RecordedEvent>, Error> {
        self.recorded(&filter, &page).await
    }

    async fn deliveries(&self, _caller: &Caller, events: &[Uuid]) -> Result<Vec<Delivery>, Error> {
        self.delivered(events).await
    }

    async fn queues(&self, _caller: &Caller) -> Result<Vec<Queue>, Error> {
        self.backlogs().await
    }
}

impl Admin {
    /// Returns an endpoint as one of this service, which owns its idempotency records.
    fn own(&self, endpoint: &Endpoint) -> Endpoint {
        Endpoint { service: self.service, ..endpoint.clone() }
    }

    async fn settle_event(
        &self,
        caller: &Caller,
        endpoint: &Endpoint,
        event_id: Uuid,
        operator: Operator,
        how: Settle,
    ) -> Result<UnsentEvent, Error> {
        let input = (event_id, &operator.reason);
        let operation = Operation::new(&self.own(endpoint), caller, None, &input)?;
        let service = self.service;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { settle(tx, service, &operator, event_id, how).await })
        })
        .await
    }

    /// Runs detached, so that a client disconnect cannot interrupt it. The broker is outside the transaction, so an
    /// idempotency key only stores the response. Retries are safe because a dead letter can be removed only once.
    async fn dispose_once(
        &self,
        caller: &Caller,
        endpoint: &Endpoint,
        operator: Operator,
        how: Dispose,
        selection: Selection,
    ) -> Result<Handled, Error> {
        let operation = Operation::new(
            &self.own(endpoint),
            caller,
            None,
            &Keyed { selection: &selection, reason: operator.reason.as_deref() },
        )?;
        let operations =
            Admin { service: self.service, database: self.database.clone(), transport: self.transport.clone() };
        let act = async move { operations.dispose(&operator, how, &selection).await };
        if caller.idempotency_key.is_some() {
            return idempotency::write(&self.database, operation, move |_| Box::pin(act)).await;
        }
        tokio::spawn(act).await.map_err(Error::internal)?
    }
}

/// Input of a replay or discard, as hashed for its idempotency key.
#[derive(Serialize)]
struct Keyed<'a> {
    selection: &'a Selection,
    reason: Option<&'a str>,
}

/// Returns the caller as the audit log's actor with the validated reason.
pub(crate) fn operator(caller: &Caller, reason: Option<&str>) -> Result<Operator, Error> {
    let actor = caller.actor()?;
    let reason = reason.map(check_reason).transpose()?;
    Ok(Operator { actor, reason })
}

/// Trims a reason; 422 unless it has 1 to 500 characters.
fn check_reason(reason: &str) -> Result<String, Error> {
    let reason = reason.trim();
    match reason.chars().count() {
        0 => Err(Error::invalid("reason", "missing", "a reason is required for the audit log")),
        1..=LONGEST_REASON => Ok(reason.to_owned()),
        _ => Err(Error::invalid("reason", "too_long", format!("must be at most {LONGEST_REASON} characters"))),
    }
}
