//! Draft orders: orders that staff enter. See ADR 57.

use cart_client::staff_orders::{OrderTerms, PricedOrder};
use chrono::{DateTime, Utc};
use domain::{CustomerId, DraftOrderId, Language, MetadataChange, Money, OrderId, OrderStatus};
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::{Order, OrdersClient};

/// The editable fields of a draft.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DraftContent {
    /// The customer's email address; empty for a customer without one, or to take that of `customer_id`.
    #[schema(max_length = 254)]
    pub email: String,
    /// The customer's record. A saved draft has it only if that customer has no email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_id: Option<CustomerId>,
    /// Language of the order's emails; by default the shop's.
    pub language: Option<Language>,
    /// Items, addresses and prices.
    pub terms: OrderTerms,
    /// The order's public metadata, which holds its custom fields.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
}

/// An order that staff are entering. It reserves no stock.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DraftOrder {
    /// Draft id.
    pub id: DraftOrderId,
    /// The editable fields.
    pub content: DraftContent,
    /// Its price when it was last saved.
    pub priced: PricedOrder,
    /// Its order, once it is completed.
    pub order_id: Option<OrderId>,
    /// That order's number.
    pub order_number: Option<String>,
    /// That order's status.
    pub order_status: Option<OrderStatus>,
    /// When it was created.
    pub created_at: DateTime<Utc>,
    /// When it was last saved.
    pub updated_at: DateTime<Utc>,
}

/// Request to turn a draft into an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CompleteDraft {
    /// `paid` for money already received, `bank_transfer`, `cash_on_delivery`, `pay_at_pickup`, or `none` if nothing is
    /// left to pay. `hosted`, `paypal` and a payment app's `app_…` email a link to pay within 23 hours.
    #[schema(example = "paid", max_length = 36)]
    pub payment_method: String,
    /// The total that staff saw. If the draft has another, the request fails with 409 `draft_order_changed`.
    pub expected_total: Option<Money>,
    /// Codes of up to 5 gift cards, which pay first and in this order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5, max_length = 100)]
    pub gift_card_codes: Vec<String>,
}

/// A change to a draft.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DraftOrderEvent {
    /// When it was recorded. Each event has a later time than those committed before it.
    pub at: DateTime<Utc>,
    /// The draft's id.
    pub draft_id: DraftOrderId,
    /// The kind of change.
    pub kind: DraftOrderEventKind,
    /// The draft as it is now; null once it is deleted.
    pub draft: Option<DraftOrder>,
}

/// The kind of a change to a draft.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DraftOrderEventKind {
    /// The draft is new.
    Created,
    /// It was saved again, or its customer got another email address.
    Updated,
    /// Its order was placed.
    Completed,
    /// Staff deleted it, it expired, or its customer was erased.
    Deleted,
}

/// Query for draft order events.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct DraftOrderEventQuery {
    /// Only events after this time, such as the `at` of the last one read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<DateTime<Utc>>,
}

/// Keeps draft orders, and turns them into orders.
#[service::api(client = OrdersClient)]
pub trait DraftOrdersApi: Send + Sync {
    /// List drafts, newest first ({access}).
    #[get("/draft-orders", staff(OrdersWrite))]
    async fn draft_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<DraftOrder>, Error>;

    /// Get a draft ({access}).
    #[get("/draft-orders/{id}", staff(OrdersWrite))]
    async fn draft_order(&self, caller: &Caller, id: DraftOrderId) -> Result<DraftOrder, Error>;

    /// Price a draft without saving it ({access}).
    #[post("/draft-order-previews", staff(OrdersWrite), ignores_key, idempotent, errors(409))]
    async fn preview_draft_order(&self, caller: &Caller, input: DraftContent) -> Result<PricedOrder, Error>;

    /// Create a draft ({access}).
    #[post("/draft-orders", staff(OrdersWrite), status = 201, errors(409))]
    async fn create_draft_order(&self, caller: &Caller, input: DraftContent) -> Result<DraftOrder, Error>;

    /// Replace the content of a draft, and price it again ({access}). This reopens a draft whose order has failed.
    #[put("/draft-orders/{id}", staff(OrdersWrite), errors(409))]
    async fn update_draft_order(
        &self,
        caller: &Caller,
        id: DraftOrderId,
        input: DraftContent,
    ) -> Result<DraftOrder, Error>;

    /// Delete a draft ({access}). Its order stays.
    #[delete("/draft-orders/{id}", staff(OrdersWrite))]
    async fn delete_draft_order(&self, caller: &Caller, id: DraftOrderId) -> Result<(), Error>;

    /// Place a draft's order ({access}). A completed draft returns the order that it has.
    #[post("/draft-orders/{id}/complete", staff(OrdersWrite), status = 202, errors(409))]
    async fn complete_draft_order(
        &self,
        caller: &Caller,
        id: DraftOrderId,
        input: CompleteDraft,
    ) -> Result<Order, Error>;
}
