//! The admin operations that every service with a database has.

use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::types::*;

service::client! {
    /// Calls the admin operations of one service.
    AdminClient, "operations"
}

/// Admin operations on one service.
#[service::api(client = AdminClient)]
pub trait AdminApi: Send + Sync {
    /// Get the outbox status and list unsent events ({access}).
    #[get("/admin/outbox", staff(SystemRead))]
    async fn outbox(&self, caller: &Caller, filter: OutboxFilter, page: PageQuery) -> Result<Outbox, Error>;

    /// Get an unsent event with its full message ({access}).
    #[get("/admin/outbox/{event_id}", staff(SystemRead))]
    async fn unsent_event(&self, caller: &Caller, event_id: Uuid) -> Result<UnsentDetail, Error>;

    /// Retry publishing a failed event ({access}).
    // Errors: `event_not_found`, `event_not_failed`.
    #[post("/admin/outbox/{event_id}/retry", staff(SystemWrite), errors(409))]
    async fn retry_event(&self, caller: &Caller, event_id: Uuid) -> Result<UnsentEvent, Error>;

    /// Discard a failed event without publishing it ({access}).
    // Errors: `event_not_found`, `event_not_failed`.
    #[post("/admin/outbox/{event_id}/discard", staff(SystemWrite), errors(409))]
    async fn discard_event(&self, caller: &Caller, event_id: Uuid, input: DiscardEvent) -> Result<UnsentEvent, Error>;

    /// List dead letters, oldest first ({access}).
    #[get("/admin/dlq", staff(SystemRead), errors(404))]
    async fn dead_letters(
        &self,
        caller: &Caller,
        filter: DeadLetterFilter,
        page: PageQuery,
    ) -> Result<DeadLetters, Error>;

    /// Get a dead letter with its full message ({access}).
    #[get("/admin/dlq/{queue}/{id}", staff(SystemRead))]
    async fn dead_letter(
        &self,
        caller: &Caller,
        #[check(check_queue_name)] queue: &str,
        id: Uuid,
    ) -> Result<DeadLetterDetail, Error>;

    /// Replay dead letters to their queues, keeping their event ids ({access}).
    #[post("/admin/dlq/replay", staff(SystemWrite), errors(404))]
    async fn replay(&self, caller: &Caller, selection: Selection) -> Result<Handled, Error>;

    /// Discard dead letters, with a reason ({access}).
    #[post("/admin/dlq/discard", staff(SystemWrite), errors(404))]
    async fn discard(&self, caller: &Caller, input: DiscardDeadLetters) -> Result<Handled, Error>;

    /// List audit log entries, newest first ({access}).
    #[get("/admin/audit", staff(SystemRead))]
    async fn acts(&self, caller: &Caller, filter: ActFilter, page: PageQuery) -> Result<Page<Act>, Error>;

    /// List this service's events by correlation id or event id, oldest first ({access}).
    #[get("/admin/events", staff(SystemRead))]
    async fn events(&self, caller: &Caller, filter: EventFilter, page: PageQuery)
    -> Result<Page<RecordedEvent>, Error>;

    /// Get the delivery status of events in this service's queues ({access}).
    #[get("/admin/deliveries", staff(SystemRead))]
    async fn deliveries(
        &self,
        caller: &Caller,
        #[query(DeliveryFilter.event_ids)] events: &[Uuid],
    ) -> Result<Vec<Delivery>, Error>;

    /// Get message counts for this service's queues ({access}).
    #[get("/admin/queues", staff(SystemRead))]
    async fn queues(&self, caller: &Caller) -> Result<Vec<Queue>, Error>;
}

fn check_queue_name(queue: &str) -> Result<(), Error> {
    let is_name = queue.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'));
    if is_name { Ok(()) } else { Err(Error::not_found("queue_not_found", "there is no queue with this name")) }
}
