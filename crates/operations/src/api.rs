//! Admin REST endpoints: thin handlers over [`OperationsApi`].

use std::sync::Arc;

use axum::extract::State;
use service::{Admin, ApiRouter, Error, ErrorBody, Json, Page, PageQuery, Path, Query};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use crate::{
    Act, ActFilter, DeadLetterDetail, DeadLetterFilter, DeadLetters, Delivery, DeliveryFilter, DiscardDeadLetters,
    DiscardEvent, EventFilter, Handled, Operations, OperationsApi, Outbox, OutboxFilter, Queue, RecordedEvent,
    Selection, UnsentDetail, UnsentEvent,
};

/// Builds the router with all endpoints, under `/admin`.
pub fn router(operations: Arc<Operations>) -> OpenApiRouter {
    ApiRouter::default()
        .admin(routes!(outbox))
        .admin(routes!(unsent_event))
        .admin(routes!(retry_event))
        .admin(routes!(discard_event))
        .admin(routes!(dead_letters))
        .admin(routes!(dead_letter))
        .admin(routes!(replay))
        .admin(routes!(discard))
        .admin(routes!(acts))
        .admin(routes!(events))
        .admin(routes!(deliveries))
        .admin(routes!(queues))
        .with_state(operations)
}

type OperationsState = State<Arc<Operations>>;

/// Get the outbox status and list unsent events (admin).
#[utoipa::path(get, path = "/admin/outbox", params(OutboxFilter, PageQuery), responses((status = 200, body = Outbox)))]
async fn outbox(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Query(filter): Query<OutboxFilter>,
    Query(page): Query<PageQuery>,
) -> Result<Json<Outbox>, Error> {
    operations.outbox(&caller, filter, page).await.map(Json)
}

/// Get an unsent event with its full message (admin).
#[utoipa::path(get, path = "/admin/outbox/{event_id}", params(("event_id" = Uuid, Path)),
    responses((status = 200, body = UnsentDetail)))]
async fn unsent_event(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Path(event_id): Path<Uuid>,
) -> Result<Json<UnsentDetail>, Error> {
    operations.unsent_event(&caller, event_id).await.map(Json)
}

/// Retry publishing a failed event (admin).
#[utoipa::path(post, path = "/admin/outbox/{event_id}/retry", params(("event_id" = Uuid, Path)),
    responses((status = 200, body = UnsentEvent), (status = 409, body = ErrorBody)))]
async fn retry_event(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Path(event_id): Path<Uuid>,
) -> Result<Json<UnsentEvent>, Error> {
    operations.retry_event(&caller, event_id).await.map(Json)
}

/// Discard a failed event without publishing it (admin).
#[utoipa::path(post, path = "/admin/outbox/{event_id}/discard", params(("event_id" = Uuid, Path)),
    request_body = DiscardEvent,
    responses((status = 200, body = UnsentEvent), (status = 409, body = ErrorBody)))]
async fn discard_event(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Path(event_id): Path<Uuid>,
    Json(input): Json<DiscardEvent>,
) -> Result<Json<UnsentEvent>, Error> {
    operations.discard_event(&caller, event_id, input).await.map(Json)
}

/// List dead letters, oldest first (admin).
#[utoipa::path(get, path = "/admin/dlq", params(DeadLetterFilter, PageQuery),
    responses((status = 200, body = DeadLetters), (status = 404, body = ErrorBody)))]
async fn dead_letters(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Query(filter): Query<DeadLetterFilter>,
    Query(page): Query<PageQuery>,
) -> Result<Json<DeadLetters>, Error> {
    operations.dead_letters(&caller, filter, page).await.map(Json)
}

/// Get a dead letter with its full message (admin).
#[utoipa::path(get, path = "/admin/dlq/{queue}/{id}", params(("queue" = String, Path), ("id" = Uuid, Path)),
    responses((status = 200, body = DeadLetterDetail)))]
async fn dead_letter(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Path((queue, id)): Path<(String, Uuid)>,
) -> Result<Json<DeadLetterDetail>, Error> {
    operations.dead_letter(&caller, &queue, id).await.map(Json)
}

/// Replay dead letters to their queues, keeping their event ids (admin).
#[utoipa::path(post, path = "/admin/dlq/replay", request_body = Selection,
    responses((status = 200, body = Handled), (status = 404, body = ErrorBody)))]
async fn replay(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Json(selection): Json<Selection>,
) -> Result<Json<Handled>, Error> {
    operations.replay(&caller, selection).await.map(Json)
}

/// Discard dead letters, with a reason (admin).
#[utoipa::path(post, path = "/admin/dlq/discard", request_body = DiscardDeadLetters,
    responses((status = 200, body = Handled), (status = 404, body = ErrorBody)))]
async fn discard(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Json(input): Json<DiscardDeadLetters>,
) -> Result<Json<Handled>, Error> {
    operations.discard(&caller, input).await.map(Json)
}

/// List audit log entries, newest first (admin).
#[utoipa::path(get, path = "/admin/audit", params(ActFilter, PageQuery), responses((status = 200, body = Page<Act>)))]
async fn acts(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Query(filter): Query<ActFilter>,
    Query(page): Query<PageQuery>,
) -> Result<Json<Page<Act>>, Error> {
    operations.acts(&caller, filter, page).await.map(Json)
}

/// List this service's events by correlation id or event id, oldest first (admin).
#[utoipa::path(get, path = "/admin/events", params(EventFilter, PageQuery),
    responses((status = 200, body = Page<RecordedEvent>)))]
async fn events(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Query(filter): Query<EventFilter>,
    Query(page): Query<PageQuery>,
) -> Result<Json<Page<RecordedEvent>>, Error> {
    operations.events(&caller, filter, page).await.map(Json)
}

/// Get the delivery status of events in this service's queues (admin).
#[utoipa::path(get, path = "/admin/deliveries", params(DeliveryFilter),
    responses((status = 200, body = Vec<Delivery>)))]
async fn deliveries(
    State(operations): OperationsState,
    Admin(caller): Admin,
    Query(filter): Query<DeliveryFilter>,
) -> Result<Json<Vec<Delivery>>, Error> {
    operations.deliveries(&caller, &filter.event_ids).await.map(Json)
}

/// Get message counts for this service's queues (admin).
#[utoipa::path(get, path = "/admin/queues", responses((status = 200, body = Vec<Queue>)))]
async fn queues(State(operations): OperationsState, Admin(caller): Admin) -> Result<Json<Vec<Queue>>, Error> {
    operations.queues(&caller).await.map(Json)
}
