//! Edits of confirmed orders, and exchanges.

use chrono::{DateTime, Utc};
use domain::{MetadataChange, Money, OrderEditId, OrderId, OrderItemId, ProductId, RefundDestination, ReturnId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ItemQuantity, ListTimelines, Order, OrdersClient};

/// Units to add to an order. They cost today's price less the order's percentage discounts. Those that replace units of
/// the same product cost the amount paid, plus the difference of the regular prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "OrderEditAddInput")]
pub struct AddedItem {
    /// Id of the product.
    #[garde(skip)]
    pub product_id: ProductId,
    /// The number of units, 1 to 999.
    #[garde(range(min = 1, max = 999))]
    #[schema(example = 1)]
    pub quantity: u32,
    /// Replaces the price of one unit, and all discounts. It includes tax if the order's unit prices do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub unit_price: Option<Money>,
    /// The line's public metadata, such as an engraving; by default that of the units that it replaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub metadata: Option<Vec<MetadataChange>>,
    /// The removed line item of the same product that these units replace; by default the most similar one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub replaces_item_id: Option<OrderItemId>,
}

impl AddedItem {
    /// Returns units with the default price and metadata.
    pub fn new(product_id: ProductId, quantity: u32) -> AddedItem {
        AddedItem { product_id, quantity, unit_price: None, metadata: None, replaces_item_id: None }
    }
}

/// Request to edit an order, or to preview that.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct EditOrder {
    /// Up to 50 products to add, each as a new line item, or as several if its units differ in price or metadata.
    #[serde(default)]
    #[garde(length(max = 50), dive)]
    pub add: Vec<AddedItem>,
    /// The unshipped units to remove, each line item at most once. They go back into stock.
    #[serde(default)]
    #[garde(length(max = 100))]
    pub remove: Vec<ItemQuantity>,
    /// A received return to exchange for the added products. Not together with `remove`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_id: Option<ReturnId>,
    /// Whether the shipping cost changes by the amount that the preview proposes. By default it stays as it is.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub adjust_shipping: bool,
    /// Changes the shipping cost by this amount instead of the proposed one; a negative amount is refunded. It includes
    /// tax if the order's unit prices do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_change: Option<Money>,
    /// The difference that the preview showed. If it has changed, the request fails with `edit_amount_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_difference: Option<Money>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub destination: Option<RefundDestination>,
    /// true leaves a refund that staff must send pending and due, until staff record it. By default it is recorded as
    /// made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub record_later: bool,
    /// Whether to email the customer; true by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notify_customer: Option<bool>,
}

/// Units that an edit adds or removes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderEditLine {
    /// The id of the line item. In a preview, that of an added line is provisional.
    pub item_id: OrderItemId,
    /// The product's name.
    pub name: String,
    /// The number of units.
    pub quantity: u32,
    /// The amount, including tax.
    pub amount: Money,
    /// The tax included in `amount`.
    pub tax: Money,
    /// The price of one added unit, before discounts. Null for removed units, and in edits of earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unit_price: Option<Money>,
    /// The discounts on the added units; null if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discount: Option<Money>,
}

/// A change that staff made to a confirmed order's line items.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderEdit {
    /// The edit's id.
    pub id: OrderEditId,
    /// Id of the order.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The added units.
    pub added: Vec<OrderEditLine>,
    /// The removed or returned units.
    pub removed: Vec<OrderEditLine>,
    /// The change in the shipping cost, including tax; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping: Option<Money>,
    /// The added amount less the removed one, with the change in shipping; negative if the order became cheaper.
    pub difference: Money,
    /// The id of the return, if the edit is an exchange.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_id: Option<ReturnId>,
    /// When the edit was made.
    pub created_at: DateTime<Utc>,
}

/// The effect that an edit would have.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderEditPreview {
    /// The added units.
    pub added: Vec<OrderEditLine>,
    /// The removed or returned units.
    pub removed: Vec<OrderEditLine>,
    /// The change in the shipping cost, including tax; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping: Option<Money>,
    /// Today's shipping quote after the edit less today's quote before it, with tax if the order's unit prices include
    /// it. It refunds at most the remaining shipping cost. Null if the request leaves shipping alone, for an exchange or
    /// a shipping price that staff set in a draft, and if there is no quote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed_shipping_change: Option<Money>,
    /// The added amount less the removed one, with the change in shipping; negative if the order becomes cheaper.
    pub difference: Money,
    /// The amount that is paid out to the customer.
    pub refund: Money,
    /// The order's balance due afterwards.
    pub balance_due: Money,
    /// The discounts that the paid units keep, although a cart with the edited order's items would not earn them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unearned_discounts: Vec<DiscountDifference>,
    /// The discounts that would save more in a cart with the edited order's items, such as the shop's free units.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missed_discounts: Vec<DiscountDifference>,
}

/// A discount that saves another amount in an edited order than in a cart with the same items.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct DiscountDifference {
    /// The discount's name; null if it has none.
    pub name: Option<String>,
    /// The discount's code; null if it is automatic.
    pub code: Option<String>,
    /// The difference that the edit causes, with tax if the order's unit prices include it.
    pub amount: Money,
}

/// The result of an edit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct EditedOrder {
    /// The order afterwards.
    pub order: Order,
    /// The edit.
    pub edit: OrderEdit,
}

/// Adds and removes units of confirmed orders.
#[service::api(client = OrdersClient)]
pub trait OrderEditsApi: Send + Sync {
    /// List the edits of several orders, oldest first. Omits orders that the caller may not see.
    #[get("/orders/edits", signed_in, id = "list_order_edits")]
    async fn edits_of_orders(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<OrderEdit>, Error>;

    /// Compute an edit without making it ({access}). It does not check the stock.
    #[post("/orders/{id}/edit-preview", staff(OrdersWrite), ignores_key, idempotent,
        errors(409 = "the order's status or its units do not allow this edit"))]
    async fn preview_edit(&self, caller: &Caller, id: OrderId, input: EditOrder) -> Result<OrderEditPreview, Error>;

    /// Edit an order, or exchange a return ({access}). Removing or exchanging units, and lowering the shipping cost,
    /// also need REFUNDS_WRITE.
    #[post("/orders/{id}/edits", staff(OrdersWrite), status = 201,
        errors(409 = "`out_of_stock`, `order_not_editable`, `quantity_unavailable` or `edit_amount_changed`"))]
    async fn edit_order(&self, caller: &Caller, id: OrderId, input: EditOrder) -> Result<EditedOrder, Error>;
}
