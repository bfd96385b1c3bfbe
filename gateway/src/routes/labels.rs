//! The download of shipping labels, and the callback of the app that tracks their parcels.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use domain::LabelId;
use orders_client::labels::{LabelFile, LabelsApi, PrintLabels};
use service::{Binary, Caller, Error, Json, Path};

use crate::Gateway;
use crate::routes::callers::OrdersReader;

/// `POST /downloads/labels`.
pub async fn download(
    State(gateway): State<Arc<Gateway>>,
    OrdersReader(caller): OrdersReader,
    Json(input): Json<PrintLabels>,
) -> Result<LabelFile, Error> {
    gateway.clients.orders.print_labels(&caller, input).await
}

/// `POST /webhooks/labels/{id}`. The body is read, so that the sender can finish, and ignored.
pub async fn callback(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(id): Path<LabelId>,
    _: Binary,
) -> Result<StatusCode, Error> {
    gateway.clients.orders.label_callback(&caller, id).await?;
    Ok(StatusCode::OK)
}
