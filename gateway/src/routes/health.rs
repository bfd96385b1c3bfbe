//! `GET /health/shop`, for uptime monitors. It is public, so it gives no details and calls no service.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::http::header::CACHE_CONTROL;
use axum::response::{IntoResponse, Response};
use serde_json::json;
use service::{Json, UnlistedProxy};

use crate::Gateway;

/// Responds with 503 while the shop has an urgent problem.
pub async fn shop(State(gateway): State<Arc<Gateway>>) -> Response {
    let (status, body) = if gateway.config.health.is_healthy() {
        (StatusCode::OK, json!({"status": "ok"}))
    } else {
        // A `service::Error` would be logged as a failed request on every poll.
        let body = json!({"error": "not_ready", "message": "the shop needs attention", "code": 503});
        (StatusCode::SERVICE_UNAVAILABLE, body)
    };
    (status, [(CACHE_CONTROL, "no-store")], Json(body)).into_response()
}

/// Middleware that makes a request from an unlisted proxy a problem.
pub async fn observe_proxy(State(gateway): State<Arc<Gateway>>, request: Request) -> Request {
    if let Some(proxy) = request.extensions().get::<UnlistedProxy>() {
        gateway.config.health.observe_proxy(*proxy);
    }
    request
}
