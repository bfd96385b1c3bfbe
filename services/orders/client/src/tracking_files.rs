//! Tracking files: tables of order numbers and tracking numbers, as carriers' tools write them.

use axum::body::Bytes;
use domain::{OrderId, Tracking};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;

/// Options for reading a tracking file.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct TrackingOptions {
    /// The carrier of rows that name none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 100)]
    pub carrier: Option<String>,
}

/// Whether a row's order can be shipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum TrackingRowStatus {
    /// It can be shipped.
    Ready,
    /// It already has a parcel with this tracking number.
    AlreadyShipped,
    /// No order has this number.
    UnknownOrder,
    /// It is unpaid, cancelled, or shipped with another tracking number.
    NotShippable,
    /// It has an open withdrawal or a flagged payment, or is a test order of a live shop. Ship it from its page.
    NeedsReview,
    /// An earlier row has the same order.
    Duplicate,
    /// Neither the row nor the request names a carrier.
    NoCarrier,
    /// The tracking number is missing or was rounded by a spreadsheet, a text is too long, or the URL is not HTTPS.
    InvalidTracking,
}

/// A row of a tracking file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct TrackingRow {
    /// The line in the file, from 1.
    pub line: u32,
    /// The order number as written.
    pub order_number: String,
    /// The order's id, if there is such an order.
    pub order_id: Option<OrderId>,
    /// The name in its shipping address.
    pub recipient: Option<String>,
    /// The row's tracking details; null if they are invalid.
    pub tracking: Option<Tracking>,
    /// Whether the order can be shipped.
    pub status: TrackingRowStatus,
}

/// Reads tracking files.
#[service::api(client = OrdersClient)]
pub trait TrackingFilesApi: Send + Sync {
    /// Check each row of a CSV file of up to 1,000 rows ({access}). Changes nothing: send the rows that are ready to
    /// `POST /fulfillments/bulk`.
    #[post("/tracking-file-previews", staff(OrdersWrite), ignores_key, idempotent)]
    async fn preview_tracking_file(
        &self,
        caller: &Caller,
        #[file("text/csv")] file: Bytes,
        #[query] options: TrackingOptions,
    ) -> Result<Vec<TrackingRow>, Error>;
}
