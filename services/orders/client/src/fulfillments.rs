//! Fulfilments: the parcels in which an order's units are shipped.

use chrono::{DateTime, Utc};
use domain::{FulfillmentId, LocationId, Money, OrderId, OrderItemId, OrderStatus, Tracking};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, ErrorBody};

use crate::labels::DeliveryStatus;
use crate::{ItemQuantity, ListTimelines, Order, OrderItem, OrdersClient};

/// Maximum number of fulfilments of one order, including cancelled ones.
pub const MAX_FULFILLMENTS: usize = 100;

/// Maximum number of orders that one request may ship or read.
pub const MAX_ORDERS: usize = 100;

/// How much of an order has been shipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum FulfillmentStatus {
    /// No unit has been shipped yet.
    Unfulfilled,
    /// Some units have been shipped, and others are still to come.
    PartiallyFulfilled,
    /// Every unit that was not cancelled has been shipped.
    Fulfilled,
    /// Every unit was cancelled, or the order failed or was cancelled.
    NothingToShip,
}

impl FulfillmentStatus {
    /// Derives the status from an order's status and line items.
    pub fn of(status: OrderStatus, items: &[OrderItem]) -> FulfillmentStatus {
        let has_shipped = items.iter().any(|item| item.units.is_some_and(|it| it.shipped > 0));
        let is_all_cancelled = items.iter().all(|item| item.units.is_some_and(|it| it.cancelled == item.quantity));
        match status {
            OrderStatus::Failed | OrderStatus::Compensated | OrderStatus::Cancelling | OrderStatus::Cancelled => {
                Self::NothingToShip
            }
            _ if is_all_cancelled => Self::NothingToShip,
            OrderStatus::Shipped | OrderStatus::Delivered => Self::Fulfilled,
            _ if has_shipped => Self::PartiallyFulfilled,
            _ => Self::Unfulfilled,
        }
    }
}

/// The numbers of a line item's units in each state after the sale.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ItemUnits {
    /// Units in fulfilments that are not cancelled.
    pub shipped: u32,
    /// Units that can be shipped now; 0 until the order is confirmed.
    pub unshipped: u32,
    /// Units that were cancelled by line before they shipped.
    pub cancelled: u32,
    /// Units that were received back.
    pub returned: u32,
    /// Units that were refunded by line, including pending refunds.
    pub refunded: u32,
    /// Units that can be refunded by line now.
    pub refundable: u32,
    /// Units that a new return can include.
    pub returnable: u32,
    /// Units whose refund failed and has not been repeated.
    pub refund_failed: u32,
}

/// One parcel of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Fulfillment {
    /// The fulfilment's id.
    pub id: FulfillmentId,
    /// Order id.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The position among the order's fulfilments, from 1.
    pub number: u32,
    /// The parcel's contents.
    pub items: Vec<FulfillmentItem>,
    /// The amount to collect for this parcel on delivery or at pickup, fixed when it ships. Null if there is none, or
    /// if the parcel is cancelled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount_to_collect: Option<Money>,
    /// The tracking details; null if none were given, and once they are erased.
    pub tracking: Option<Tracking>,
    /// The id of the location that the goods left; null if none was named, and without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// The carrier's latest status; null without a label from an app, or until the carrier has the parcel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery_status: Option<DeliveryStatus>,
    /// When the parcel reached `deliveryStatus`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery_status_at: Option<DateTime<Utc>>,
    /// When the parcel was shipped.
    pub created_at: DateTime<Utc>,
    /// When the fulfilment was cancelled; null unless it was.
    pub cancelled_at: Option<DateTime<Utc>>,
}

/// The units of one line item in a parcel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct FulfillmentItem {
    /// The id of the order's line item.
    pub item_id: OrderItemId,
    /// The product's name when it was ordered.
    pub name: String,
    /// The product's SKU when it was ordered; null in older orders.
    pub sku: Option<String>,
    /// The number of units.
    pub quantity: u32,
}

/// Request to ship units of an order as one parcel.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateFulfillment {
    /// The units to ship, naming each line item at most once. If absent, all unshipped units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(min = 1, max = 100)))]
    pub items: Option<Vec<ItemQuantity>>,
    /// Tracking information for the parcel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub tracking: Option<Tracking>,
    /// Fingerprint (`address_stamp`) of the address on the shipping label. If the address has changed since, the
    /// request fails with 409 `address_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100)))]
    #[schema(example = "5D41402A")]
    pub expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed or refunded at the provider, or whose card hold is lost
    /// or not captured. Without it, the request fails with `payment_disputed`, `payment_hold_lost` or `unavailable`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub ship_anyway: bool,
    /// The location that the goods leave. If it lacks them, the request fails with 409 `insufficient_stock`. Defaults to
    /// the location of the order's pickup method, or else to the default location and then the others that sell online.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
}

/// A new fulfilment and its order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CreatedFulfillment {
    /// The order afterwards.
    pub order: Order,
    /// The new fulfilment.
    pub fulfillment: Fulfillment,
}

/// Request to replace a fulfilment's tracking information.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateFulfillment {
    /// The new tracking information.
    #[garde(dive)]
    pub tracking: Tracking,
}

/// Request to ship all unshipped units of several orders, as one parcel each.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ShipOrders {
    /// 1 to 100 different orders.
    #[garde(length(min = 1, max = 100), dive)]
    pub orders: Vec<OrderToShip>,
    /// The location that the goods leave. An order whose goods it lacks fails with `insufficient_stock`. The default is
    /// that of a single parcel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
}

/// One order of a bulk shipment.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "OrderToShipInput")]
pub struct OrderToShip {
    /// Order id.
    #[garde(skip)]
    pub order_id: OrderId,
    /// Tracking information for the parcel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub tracking: Option<Tracking>,
    /// Fingerprint of the address on the shipping label, as the order states it. If the address has changed since, this
    /// order fails with `address_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100)))]
    #[schema(example = "5D41402A")]
    pub expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed or refunded at the provider, or whose card hold is lost
    /// or not captured. Without it, the request fails with `payment_disputed`, `payment_hold_lost` or `capture_unconfirmed`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub ship_anyway: bool,
}

/// The results of a bulk shipment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ShippedOrders {
    /// One result for each order, in the order of the request.
    pub results: Vec<ShipResult>,
}

/// The result for one order of a bulk shipment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ShipResult {
    /// Order id.
    pub order_id: OrderId,
    /// The shipped order; null if it was not shipped.
    pub order: Option<Order>,
    /// Why the order was not shipped; null on success.
    pub error: Option<ErrorBody>,
}

/// Ships orders in parcels.
#[service::api(client = OrdersClient)]
pub trait FulfillmentsApi: Send + Sync {
    /// List the fulfilments of several orders. Omits orders that the caller may not see.
    // Unless the caller has ORDERS_READ, omits other users' orders. Errors: 422 for more than `MAX_ORDERS` ids.
    #[get("/fulfillments/by-orders", signed_in, id = "list_fulfillments")]
    async fn fulfillments(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] orders: &[OrderId],
    ) -> Result<Vec<Fulfillment>, Error>;

    /// Ship some or all unshipped units of a confirmed order as one parcel ({access}).
    // The order becomes `SHIPPED` when no unit is left. Errors: `order_not_found`, `order_not_shippable`,
    // `address_changed`, `payment_disputed`, `too_many_fulfillments`, `location_not_found`, `insufficient_stock`; an
    // error for unknown items or too few units.
    #[post("/orders/{id}/fulfillments", staff(OrdersWrite), status = 201, errors(409))]
    async fn create_fulfillment(
        &self,
        caller: &Caller,
        id: OrderId,
        input: CreateFulfillment,
    ) -> Result<CreatedFulfillment, Error>;

    /// Cancel a fulfilment, so that its units can be shipped again ({access}).
    // Cancelling it again changes nothing. Errors: `fulfillment_not_found`, `fulfillment_not_cancellable`,
    // `order_address_erased`.
    #[post("/fulfillments/{id}/cancel", staff(OrdersWrite), errors(409))]
    async fn cancel_fulfillment(&self, caller: &Caller, id: FulfillmentId) -> Result<Order, Error>;

    /// Replace a fulfilment's tracking information ({access}).
    // Sends no email.
    #[patch("/fulfillments/{id}", staff(OrdersWrite), errors(409 = "`fulfillment_cancelled`, `order_address_erased`"))]
    async fn update_fulfillment(
        &self,
        caller: &Caller,
        id: FulfillmentId,
        input: UpdateFulfillment,
    ) -> Result<Order, Error>;

    /// Ship all unshipped units of up to 100 orders ({access}). Each order succeeds or fails alone.
    // Errors: 422 for invalid input, and then no order is shipped.
    #[post("/fulfillments/bulk", staff(OrdersWrite), errors(404 = "`location_not_found`"))]
    async fn ship_orders(&self, caller: &Caller, input: ShipOrders) -> Result<ShippedOrders, Error>;
}
