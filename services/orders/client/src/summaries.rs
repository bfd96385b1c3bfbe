//! Further columns of the order list: customer, payment status and tags.

use domain::{CustomerId, OrderId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ListTimelines, OrdersClient};

/// A list of orders for daily work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum OrderView {
    /// All orders except failed checkouts.
    All,
    /// Confirmed orders with units left to ship.
    ToShip,
    /// Orders that wait for the customer to pay, or have a balance due.
    Unpaid,
    /// Orders with a return.
    Returns,
    /// Cancelled orders, expired bank transfers, and failed orders that staff entered.
    Cancelled,
    /// All other failed orders, such as those with a declined card.
    FailedCheckouts,
    /// Orders with a label that needs attention, such as that of a returned parcel.
    ShippingProblems,
}

/// Whether an order is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum OrderPaymentStatus {
    /// The payment has not arrived yet.
    Pending,
    /// Confirmed, and no money has arrived yet.
    Unpaid,
    /// Some money has arrived, and a balance is due.
    PartiallyPaid,
    /// Paid in full.
    Paid,
    /// A refund has yet to be sent.
    RefundPending,
    /// Some of the payment was refunded.
    PartiallyRefunded,
    /// All of the payment was refunded.
    Refunded,
    /// The order ended before it was paid.
    Voided,
    /// Confirmed, and all that is not paid is held on a card.
    Authorized,
}

/// An order's payment status, and the facts that only staff see.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderSummary {
    /// Order id.
    pub order_id: OrderId,
    /// Whether it is paid.
    pub payment_status: OrderPaymentStatus,
    /// Tags, in alphabetical order; empty without ORDERS_READ.
    pub tags: Vec<String>,
    /// The customer; null without CUSTOMERS_READ, or once they are erased.
    pub customer: Option<CustomerSummary>,
}

/// The customer of an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct CustomerSummary {
    /// The id of the customer record.
    pub id: CustomerId,
    /// The name, if known.
    pub name: Option<String>,
    /// The email address.
    pub email: String,
    /// The number of confirmed orders that are not cancelled.
    pub order_count: i32,
}

/// Request to add and remove tags. A tag has 1 to 40 characters and no comma; case and accents are ignored.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct TagOrders {
    /// 1 to 100 orders.
    #[garde(length(min = 1, max = 100))]
    pub order_ids: Vec<OrderId>,
    /// Tags to add. An order can have 20.
    #[serde(default)]
    #[garde(length(max = 20), inner(custom(is_tag)))]
    #[schema(max_length = 40)]
    pub add: Vec<String>,
    /// Tags to remove.
    #[serde(default)]
    #[garde(length(max = 20), inner(custom(is_tag)))]
    #[schema(max_length = 40)]
    pub remove: Vec<String>,
}

/// Checks the form of a tag.
pub fn is_tag(text: &str, (): &()) -> garde::Result {
    if text.trim().is_empty() || text.chars().count() > 40 || text.contains(|c: char| c == ',' || c.is_control()) {
        return Err(garde::Error::new("a tag must have 1 to 40 characters, and no comma or line break"));
    }
    Ok(())
}

/// Summarises and tags orders.
#[service::api(client = OrdersClient)]
pub trait OrderSummariesApi: Send + Sync {
    /// Get the customer, payment status and tags of up to 100 orders. Omits other users' orders without ORDERS_READ.
    #[get("/orders/summaries", signed_in)]
    async fn order_summaries(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<OrderSummary>, Error>;

    /// Add and remove tags on all of these orders, or on none ({access}).
    #[post("/order-tags", staff(OrdersWrite), errors(404, 409 = "`too_many_tags`"))]
    async fn tag_orders(&self, caller: &Caller, input: TagOrders) -> Result<(), Error>;
}
