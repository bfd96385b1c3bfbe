//! REST endpoint of order links.

use std::sync::Arc;

use axum::extract::State;
use events::OrderId;
use orders_client::{LinkedOrder, OpenLink, OrderLinksApi};
use service::{ApiRouter, Caller, Error, Json, Path};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::Links;

/// Builds the router for order links.
pub fn router(links: Arc<Links>) -> OpenApiRouter {
    ApiRouter::default().public(routes!(view_order)).with_state(links)
}

/// Read an order with the token of the link in its emails. Changes nothing; POST keeps the token out of access logs.
#[utoipa::path(post, path = "/orders/{id}/view", params(("id" = OrderId, Path)), request_body = OpenLink,
    extensions(("x-carried-out-anew" = json!(true))), responses((status = 200, body = LinkedOrder)))]
async fn view_order(
    State(links): State<Arc<Links>>,
    caller: Caller,
    Path(id): Path<OrderId>,
    Json(link): Json<OpenLink>,
) -> Result<Json<LinkedOrder>, Error> {
    links.open(&caller, id, link).await.map(Json)
}
