//! Shipping labels, which an app buys and tracks.

use axum::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use domain::{FulfillmentId, LabelId, LocationId, Money, OrderId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::{Caller, Error, ErrorBody};

use crate::{ItemQuantity, ListTimelines, OrdersClient};

/// The state of a label.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum LabelStatus {
    /// The shop asks the app until it knows whether the label was bought.
    Pending,
    /// The label is valid.
    Bought,
    /// The app bought nothing.
    Failed,
    /// The shop asks the app to void the label.
    Voiding,
    /// The label is void.
    Voided,
}

/// The status of a parcel, as its carrier reports it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum DeliveryStatus {
    /// The parcel is on its way.
    InTransit,
    /// The parcel waits at a parcel shop or locker.
    ReadyForPickup,
    /// The recipient has the parcel.
    Delivered,
    /// The parcel cannot be delivered as planned.
    Problem,
    /// The parcel was sent back to the sender.
    Returned,
}

/// A shipping label, or an attempt to buy one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ShippingLabel")]
pub struct Label {
    /// The label's id. A new attempt after a failure has the same one, unless the address or the goods differ.
    pub id: LabelId,
    /// The order's id.
    pub order_id: OrderId,
    /// The label's state.
    pub status: LabelStatus,
    /// The id of the parcel that the purchase created; null until then.
    pub fulfillment_id: Option<FulfillmentId>,
    /// The parcel's weight in grams.
    pub weight_grams: u32,
    /// The price, if the app reported it.
    pub cost: Option<Money>,
    /// Why the label is still pending, failed, was voided or could not be voided; or the carrier's latest words.
    pub message: Option<String>,
    /// Whether staff should act: the parcel has a problem or was returned, or a label without a parcel may be valid.
    pub needs_attention: bool,
    /// Whether the label can be printed. Its PDF is deleted once the parcel is delivered or the label is void.
    pub printable: bool,
    /// Whether customs documents can be printed.
    pub has_customs_documents: bool,
    /// When staff last asked to buy it.
    pub created_at: DateTime<Utc>,
}

/// The app that buys labels.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct LabelApp {
    /// The app's name.
    pub name: String,
    /// Whether it makes test labels. Then it takes only test orders, and otherwise only real ones.
    pub test_mode: bool,
}

/// Whether labels can be bought.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LabelSetup {
    /// The enabled app with the capability LABELS, if there is one.
    pub app: Option<LabelApp>,
}

/// Request to buy one label for each of several orders.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct BuyLabels {
    /// 1 to 100 different orders.
    #[garde(length(min = 1, max = 100), dive)]
    pub orders: Vec<OrderToLabel>,
    /// The location that the goods leave, as in a bulk shipment. The sender is its address, or else the seller's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
}

/// One order that needs a label.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "OrderToLabelInput")]
pub struct OrderToLabel {
    /// Order id.
    #[garde(skip)]
    pub order_id: OrderId,
    /// The units in the parcel, if the input has only this order. If omitted, all unshipped units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(min = 1, max = 100)))]
    pub items: Option<Vec<ItemQuantity>>,
    /// The parcel's weight in grams, 1 to 1,000,000. If omitted, that of its products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 1, max = 1_000_000))]
    pub weight_grams: Option<u32>,
    /// Fingerprint (`address_stamp`) of the address that staff saw. If it has changed, this order fails with
    /// `address_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100)))]
    #[schema(example = "5D41402A")]
    pub expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed or refunded at the provider, or whose card hold is lost
    /// or not captured. Without it, the request fails with `payment_disputed`, `payment_hold_lost` or `capture_unconfirmed`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub ship_anyway: bool,
    /// The id of a service from the order's quote, 1 to 100 characters. If omitted, the app chooses.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, min = 1, max = 100)))]
    #[schema(example = "postnl:standard")]
    pub service_id: Option<String>,
}

/// Request for the prices of labels.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct QuoteLabels {
    /// 1 to 10 different orders. One with a `service_id` gets only that service.
    #[garde(length(min = 1, max = 10), dive)]
    pub orders: Vec<OrderToLabel>,
    /// The location that the goods leave, as in the purchase.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
}

/// The services that an order's label can have.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct LabelQuote {
    /// Order id.
    pub order_id: OrderId,
    /// The services; null if the order is refused, or the app has no prices or gave no valid reply in 5 seconds.
    pub services: Option<Vec<LabelService>>,
    /// The app's warning for staff.
    pub message: Option<String>,
    /// Why a purchase would be refused; null otherwise.
    pub error: Option<ErrorBody>,
}

/// A carrier's service that the label app offers for a parcel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct LabelService {
    /// The app's id of the service, which a purchase can name.
    pub id: String,
    /// The service's name.
    pub name: String,
    /// The price that the app expects for a real label; null if it has none.
    pub price: Option<Money>,
    /// Whether a purchase that names no service uses this one.
    pub is_default: bool,
}

/// The result for one order of a request for labels.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct LabelResult {
    /// Order id.
    pub order_id: OrderId,
    /// The pending label; null if the order was refused.
    pub label: Option<Label>,
    /// Why the order was refused; null otherwise.
    pub error: Option<ErrorBody>,
}

/// Request to print labels.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PrintLabels {
    /// 1 to 500 labels, in the order of the pages.
    #[garde(length(min = 1, max = 500))]
    pub ids: Vec<LabelId>,
    /// Prints their customs documents instead, which usually need other paper.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub customs: bool,
}

/// One PDF with the pages of several labels.
pub struct LabelFile(pub Vec<u8>);

impl IntoResponse for LabelFile {
    fn into_response(self) -> Response {
        let disposition = (CONTENT_DISPOSITION, "attachment; filename=\"labels.pdf\"");
        ([(CONTENT_TYPE, "application/pdf"), (CACHE_CONTROL, "private, no-store"), disposition], self.0).into_response()
    }
}

/// Buys, prints and voids labels. A worker calls the app.
#[service::api(client = OrdersClient)]
pub trait LabelsApi: Send + Sync {
    /// Get the app that buys labels ({access}).
    #[get("/label-app", staff(OrdersRead))]
    async fn label_setup(&self, caller: &Caller) -> Result<LabelSetup, Error>;

    /// List the labels of several orders, each order's oldest first ({access}).
    #[get("/labels/by-orders", staff(OrdersRead), id = "list_labels")]
    async fn labels(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] orders: &[OrderId],
    ) -> Result<Vec<Label>, Error>;

    /// Get the services and prices of labels for up to 10 orders ({access}). Nothing is bought.
    #[post("/labels/quotes", staff(OrdersWrite), ignores_key, idempotent,
        errors(404 = "`location_not_found`", 409 = "`no_label_app`, `sender_missing`"))]
    async fn quote_labels(&self, caller: &Caller, input: QuoteLabels) -> Result<Vec<LabelQuote>, Error>;

    /// Start to buy labels for up to 100 orders ({access}). Each order succeeds or fails alone, and ships once it has its label.
    // An order's errors: those of a bulk shipment, and `label_pending`, `label_unused`, `label_mode_mismatch`,
    // `order_has_no_parcel`, `weight_missing`, `customs_data_missing`.
    #[post("/labels", staff(OrdersWrite), errors(404 = "`location_not_found`", 409 = "`no_label_app`, `sender_missing`"))]
    async fn buy_labels(&self, caller: &Caller, input: BuyLabels) -> Result<Vec<LabelResult>, Error>;

    /// Start to void a label ({access}). Its parcel is cancelled once the app confirms.
    #[post("/labels/{id}/void", staff(OrdersWrite), errors(409 = "`label_not_voidable`, `fulfillment_not_cancellable`"))]
    async fn void_label(&self, caller: &Caller, id: LabelId) -> Result<Label, Error>;

    /// Record that a label no longer needs attention ({access}).
    #[post("/labels/{id}/dismiss", staff(OrdersWrite))]
    async fn dismiss_label_problem(&self, caller: &Caller, id: LabelId) -> Result<Label, Error>;

    /// Download labels as one PDF ({access}).
    #[post("/labels/pdf", staff(OrdersRead), ignores_key, idempotent, respond = pdf, send = fetch_pdf,
        request_body(content = PrintLabels), responses((status = 200, body = String, content_type = "application/pdf")),
        errors(404 = "`label_not_found`", 409 = "`label_not_printable`, `labels_too_large`"))]
    async fn print_labels(&self, caller: &Caller, input: PrintLabels) -> Result<LabelFile, Error>;

    /// Make the shop read a parcel's status from its app. Unknown ids are ignored.
    #[post("/labels/{id}/callback", public, ignores_key, idempotent)]
    async fn label_callback(&self, caller: &Caller, id: LabelId) -> Result<(), Error>;
}

async fn pdf(labels: &dyn LabelsApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    Ok(labels.print_labels(&caller, request.json().await?).await?.into_response())
}

async fn fetch_pdf(request: Request<'_>, input: PrintLabels) -> Result<LabelFile, Error> {
    Ok(LabelFile(request.json(&input).send_raw().await?.1.to_vec()))
}
