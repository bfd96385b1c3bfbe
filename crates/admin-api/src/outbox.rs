//! Outbox operations (list, retry and discard unsent events) and the audit log listing.

use chrono::{DateTime, Utc};
use database::audit::{self, Operator};
use database::{Connection, Row, Transaction, outbox};
use domain::EventId;
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::handlers::operator;
use crate::{
    Act, ActFilter, Admin, AdminClient, Outbox, OutboxFilter, OutboxStatus, UnsentDetail, UnsentEvent, UnsentStatus,
};

database::statements! {
    /// Unsent events, oldest first, optionally filtered by status and by event, correlation or aggregate id.
    LIST = "SELECT event_id, event_type, aggregate_id, correlation_id, exchange, routing_key, outbox.recorded_at, attempts,
                next_attempt_at, last_error, failed_at
         FROM outbox JOIN events USING (event_id, recorded_at)
         WHERE ($1::bool IS NULL OR (failed_at IS NOT NULL) = $1) AND ($2::uuid IS NULL OR event_id > $2)
           AND ($3::uuid IS NULL OR event_id = $3 OR correlation_id = $3 OR aggregate_id = $3)
         ORDER BY event_id LIMIT $4";
    BODY = "SELECT envelope::text AS body FROM events WHERE event_id = $1 AND recorded_at = $2";
}

/// Action to take on a failed event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Settle {
    Retry,
    Discard,
}

impl Admin {
    /// Returns the outbox status.
    pub async fn outbox_status(&self) -> Result<OutboxStatus, Error> {
        let db = self.database.read().await?;
        Ok(OutboxStatus::of(self.service, outbox::backlog(&db).await?))
    }

    /// Returns the outbox status and a page of unsent events.
    pub async fn unsent(&self, filter: &OutboxFilter, page: &PageQuery) -> Result<Outbox, Error> {
        let has_failed = filter.status.map(|status| status == UnsentStatus::Failed);
        let db = self.database.read().await?;
        let rows = db.query(LIST, &[&has_failed, &page.after::<Uuid>()?, &filter.about, &page.rows()?]).await?;
        let status = OutboxStatus::of(self.service, outbox::backlog(&db).await?);
        let events = rows.iter().map(|row| unsent(self.service, row)).collect();
        let page = Page::new(page, events, |event: &UnsentEvent| event.event_id)?;
        Ok(Outbox { status, items: page.items, next_cursor: page.next_cursor })
    }

    /// Returns an unsent event with its message.
    pub(crate) async fn unsent_detail(&self, event_id: Uuid) -> Result<UnsentDetail, Error> {
        let db = self.database.read().await?;
        let event = find(&db, self.service, event_id).await?;
        let row = db.query_opt(BODY, &[&event.event_id, &event.recorded_at]).await?.ok_or_else(not_found)?;
        Ok(UnsentDetail { event, body: row.get("body") })
    }

    /// Retries publishing those of `events` that have failed, and returns their ids.
    pub async fn retry_unsent(&self, caller: &Caller, events: Vec<EventId>) -> Result<Vec<EventId>, Error> {
        AdminClient::RETRY_EVENT.authorise(caller)?;
        let operator = operator(caller, None)?;
        self.database.write(move |tx| Box::pin(async move { Ok(outbox::retry(tx, &operator, &events).await?) })).await
    }

    /// Discards those of `events` that have failed, and returns their ids.
    pub async fn discard_unsent(
        &self,
        caller: &Caller,
        events: Vec<EventId>,
        reason: &str,
    ) -> Result<Vec<EventId>, Error> {
        AdminClient::DISCARD_EVENT.authorise(caller)?;
        let operator = operator(caller, Some(reason))?;
        self.database.write(move |tx| Box::pin(async move { Ok(outbox::discard(tx, &operator, &events).await?) })).await
    }

    /// Lists audit log entries, newest first.
    pub async fn audit_log(&self, filter: &ActFilter, page: &PageQuery) -> Result<Page<Act>, Error> {
        let db = self.database.read().await?;
        let rows = audit::list(&db, filter.about, page.after()?, page.rows()?).await?;
        Ok(Page::new(page, rows, |act| act.id)?.map(|act| Act::of(self.service, act)))
    }
}

/// Retries or discards a failed event in the open transaction. Returns its state after a retry, or before a discard.
pub(crate) async fn settle(
    tx: &Transaction,
    service: &str,
    operator: &Operator,
    event_id: Uuid,
    how: Settle,
) -> Result<UnsentEvent, Error> {
    let id = EventId(event_id);
    let before = find(tx, service, event_id).await?;
    let settled = match how {
        Settle::Retry => outbox::retry(tx, operator, &[id]).await?,
        Settle::Discard => outbox::discard(tx, operator, &[id]).await?,
    };
    if settled.is_empty() {
        let message = "this event is still pending; only failed events can be retried or discarded";
        return Err(Error::conflict("event_not_failed", message));
    }
    match how {
        Settle::Retry => find(tx, service, event_id).await,
        Settle::Discard => Ok(before),
    }
}

async fn find(db: &Connection, service: &str, id: Uuid) -> Result<UnsentEvent, Error> {
    let rows = db.query(LIST, &[&None::<bool>, &None::<Uuid>, &id, &1_i64]).await?;
    let found = rows.first().map(|row| unsent(service, row));
    found.filter(|unsent| unsent.event_id == id).ok_or_else(not_found)
}

fn unsent(service: &str, row: &Row) -> UnsentEvent {
    let failed_at: Option<DateTime<Utc>> = row.get("failed_at");
    let status = if failed_at.is_some() { UnsentStatus::Failed } else { UnsentStatus::Pending };
    UnsentEvent {
        event_id: row.get("event_id"),
        service: service.to_owned(),
        status,
        event_type: row.get("event_type"),
        aggregate_id: row.get("aggregate_id"),
        correlation_id: row.get("correlation_id"),
        exchange: row.get("exchange"),
        routing_key: row.get("routing_key"),
        recorded_at: row.get("recorded_at"),
        attempts: row.get("attempts"),
        next_attempt_at: (status == UnsentStatus::Pending).then(|| row.get("next_attempt_at")),
        last_error: row.get("last_error"),
        failed_at,
    }
}

fn not_found() -> Error {
    Error::not_found("event_not_found", "the event is not in the outbox: it was already published or does not exist")
}
