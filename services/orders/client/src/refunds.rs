//! Refunds by line item, and the cancellation of unshipped units.

use chrono::{DateTime, Utc};
use domain::{LocationId, Money, OrderEditId, OrderId, OrderItemId, RefundDestination, RefundId, ReturnId};
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ItemQuantity, Order, OrdersClient};

/// Maximum number of orders whose refunds one request may read.
pub const MAX_ORDERS: usize = 100;

/// The status of an order's refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
#[graphql(name = "RefundStatus")]
pub enum OrderRefundStatus {
    /// Requested, and not yet completed.
    Pending,
    /// The money was returned to the customer.
    Succeeded,
    /// No money was returned.
    Failed,
}

/// A line item's share of a refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderRefundItem {
    /// The line item's id.
    pub item_id: OrderItemId,
    /// The product's name when it was ordered.
    pub name: String,
    /// The number of units refunded; 0 for an amount without units.
    pub quantity: u32,
    /// The amount, including tax.
    pub amount: Money,
    /// The tax included in `amount`.
    pub tax: Money,
}

/// A refund of an order, divided among its line items and shipping.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct OrderRefund {
    /// The refund's id. In an order with one payment and no balance, the payment's `Refund` has it too.
    pub id: RefundId,
    /// Order id.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The refund's status.
    pub status: OrderRefundStatus,
    /// Whether staff chose the units; false for a plain amount.
    pub by_item: bool,
    /// The amount, including shipping and tax.
    pub amount: Money,
    /// The tax included in `amount`.
    pub tax: Money,
    /// The shipping cost included in `amount`, with its tax.
    pub shipping: Money,
    /// The shares of the line items.
    pub items: Vec<OrderRefundItem>,
    /// The reason for the refund; null without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Why the refund failed; null without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure_reason: Option<String>,
    /// The id of the return that it refunds, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_id: Option<ReturnId>,
    /// The id of the edit that made it, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit_id: Option<OrderEditId>,
    /// Whether an edit replaced its units with others.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub exchange: bool,
    /// The part of `amount` that is deducted from the balance due instead of being paid out; absent if none is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub offset: Option<Money>,
    /// Whether it is paid as a new gift card.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub store_credit: bool,
    /// When the refund was requested.
    pub created_at: DateTime<Utc>,
}

#[graphql::ComplexObject]
impl OrderRefund {
    /// The part of `amount` that is deducted from the balance due instead of being paid out.
    fn offset(&self) -> Money {
        self.offset.unwrap_or(Money::zero(self.amount.currency()))
    }

    /// The part of `amount` that the customer receives; zero for an even exchange.
    fn paid_out(&self) -> Money {
        self.amount.minus(self.offset()).expect("the offset is a part of the amount")
    }
}

/// An amount to refund on one line item, whose units the customer keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "OrderItemAmountInput")]
pub struct ItemAmount {
    /// Id of the line item.
    pub item_id: OrderItemId,
    /// The amount, including tax; above 0, and at most what is left of the line.
    pub amount: Money,
}

/// Body of `POST /orders/{id}/refunds`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RefundOrderItems {
    /// The units to refund, each line item at most once. May be empty with `amounts` or `refund_shipping`.
    #[schema(max_items = 100)]
    pub items: Vec<ItemQuantity>,
    /// Amounts to refund on other line items, such as for a defect. They reduce later refunds of those lines only.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub amounts: Vec<ItemAmount>,
    /// Whether to put the units back in stock.
    #[serde(default)]
    pub restock: bool,
    /// The location at which units that had shipped are restocked. Needs `restock`. Defaults to the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// Whether to refund what is left of the shipping cost too.
    #[serde(default)]
    pub refund_shipping: bool,
    /// Whether to refund only shipped units. By default, unshipped units are taken first, and are cancelled.
    #[serde(default)]
    pub only_shipped: bool,
    /// Reason for the refund, up to 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub reason: Option<String>,
    /// The amount of the preview. If the amount differs now, the request fails with 409 `refund_amount_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<Money>,
    /// For a transfer or cash: true leaves the refund pending and due, until staff record it. By default it is recorded
    /// as made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub record_later: bool,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub destination: Option<RefundDestination>,
}

/// Body of `POST /orders/{id}/cancel-items`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CancelOrderItems {
    /// The units to cancel, each line item at most once. Defaults to all unshipped units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub items: Option<Vec<ItemQuantity>>,
    /// Whether to put the units back in stock; true by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restock: Option<bool>,
    /// Whether to refund what is left of the shipping cost too. It is always refunded if every unit is cancelled.
    #[serde(default)]
    pub refund_shipping: bool,
    /// Reason for cancelling, up to 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub reason: Option<String>,
    /// The amount of the preview. If the amount differs now, the request fails with 409 `refund_amount_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<Money>,
    /// For a transfer or cash: true leaves the refund pending and due, until staff record it. By default it is recorded
    /// as made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub record_later: bool,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub destination: Option<RefundDestination>,
}

/// Body of `POST /orders/{id}/waive-balance`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct WaiveBalance {
    /// The reason, which only staff see; at most 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub reason: Option<String>,
    /// The balance due that staff were shown. If it differs now, the request fails with `balance_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_balance_due: Option<Money>,
}

/// Body of `POST /orders/{id}/refund-preview`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct PreviewRefund {
    /// The units, each line item at most once. Must be empty with `return_id`.
    #[schema(max_items = 100)]
    pub items: Vec<ItemQuantity>,
    /// Amounts to refund on other line items. Not together with `return_id` or `cancel`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub amounts: Vec<ItemAmount>,
    /// Whether to include what is left of the shipping cost.
    #[serde(default)]
    pub refund_shipping: bool,
    /// Whether to take only shipped units.
    #[serde(default)]
    pub only_shipped: bool,
    /// Previews the refund of this received return.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_id: Option<ReturnId>,
    /// true previews a cancellation of the units. Empty `items` then means all unshipped units.
    #[serde(default)]
    pub cancel: bool,
    /// Whether the units go back into stock. Default: true with `cancel`, and otherwise false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restock: Option<bool>,
}

/// Preview of a refund: its amounts and units.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct RefundPreview {
    /// The amount, including shipping and tax. Pass it as the expected amount of the refund.
    pub amount: Money,
    /// The tax included in `amount`.
    pub tax: Money,
    /// The shipping cost included in `amount`, with its tax.
    pub shipping: Money,
    /// The shipping cost that is not yet refunded, with its tax.
    pub refundable_shipping: Money,
    /// The part of `amount` that is deducted from the balance due instead of being paid out; absent if none is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub offset: Option<Money>,
    /// The shares of the line items.
    pub items: Vec<OrderRefundItem>,
    /// The number of unshipped units that would no longer ship.
    pub cancelled_quantity: u32,
    /// Whether the whole order would be cancelled.
    pub cancels_order: bool,
}

#[graphql::ComplexObject]
impl RefundPreview {
    /// The part of `amount` that is deducted from the balance due instead of being paid out.
    fn offset(&self) -> Money {
        self.offset.unwrap_or(Money::zero(self.amount.currency()))
    }
}

/// The result of refunding or cancelling units.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RefundedOrder {
    /// The order afterwards.
    pub order: Order,
    /// The new refund; absent if the whole order was cancelled, whose refund follows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund: Option<OrderRefund>,
}

/// Query for the refunds of several orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListRefunds {
    /// Comma-separated order ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<OrderId>,
}

/// Refunds and cancels units of an order. Amounts are computed from what was paid.
#[service::api(client = OrdersClient)]
pub trait RefundsApi: Send + Sync {
    /// List the refunds of several orders, oldest first. Omits orders that the caller may not see.
    // Omits other users' orders unless the caller has ORDERS_READ. Errors: 401; 422 for more than `MAX_ORDERS` ids.
    #[get("/orders/refunds", signed_in, id = "list_order_refunds")]
    async fn refunds_of_orders(
        &self,
        caller: &Caller,
        #[query(ListRefunds.ids)] ids: &[OrderId],
    ) -> Result<Vec<OrderRefund>, Error>;

    /// Compute a refund without making it ({access}).
    // Fails as the refund would.
    #[post("/orders/{id}/refund-preview", staff(RefundsRead), ignores_key, idempotent,
        errors(409 = "the order's status or its units do not allow this refund"))]
    async fn preview_refund(&self, caller: &Caller, id: OrderId, input: PreviewRefund) -> Result<RefundPreview, Error>;

    /// Refund units of an order at what was paid for them ({access}).
    #[post("/orders/{id}/refunds", staff(RefundsWrite), status = 201, id = "refund_order_items",
        errors(409 = "the order's status or its units do not allow this refund, or `refund_amount_changed`"))]
    async fn refund_items(&self, caller: &Caller, id: OrderId, input: RefundOrderItems)
    -> Result<RefundedOrder, Error>;

    /// Waive the balance due of a confirmed order ({access}). This is a refund that is offset in full, so no money moves.
    #[post("/orders/{id}/waive-balance", staff(RefundsWrite), errors(409 = "`nothing_due` or `balance_changed`"))]
    async fn waive_balance(&self, caller: &Caller, id: OrderId, input: WaiveBalance) -> Result<RefundedOrder, Error>;

    /// Cancel and refund unshipped units of an order ({access}).
    // Errors: as `RefundsApi::refund_items`.
    #[post("/orders/{id}/cancel-items", staff(RefundsWrite), id = "cancel_order_items",
        errors(409 = "the order's status or its units do not allow this, or `refund_amount_changed`"))]
    async fn cancel_items(&self, caller: &Caller, id: OrderId, input: CancelOrderItems)
    -> Result<RefundedOrder, Error>;
}
