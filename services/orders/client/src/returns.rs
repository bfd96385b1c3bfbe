//! Returns: shipped units that a shopper sends back, and that staff approve, receive and refund.

use chrono::{DateTime, Utc};
use domain::rules::{filled, lines};
use domain::{LocationId, Money, OrderId, OrderItemId, ProductId, RefundDestination, RefundId, ReturnId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::{ItemQuantity, ListTimelines, OrdersClient};

/// Maximum number of orders whose returns one request may list.
pub const MAX_ORDERS: usize = 100;

/// The status of a return.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ReturnStatus {
    /// Staff have not decided yet.
    Requested,
    /// The shopper may send the items.
    Approved,
    /// Staff declined the request. Final.
    Declined,
    /// The items have arrived, and are not refunded yet.
    Received,
    /// Ended, with or without a refund. Final.
    Closed,
}

impl ReturnStatus {
    /// Whether staff still have to act.
    pub fn is_open(self) -> bool {
        matches!(self, ReturnStatus::Requested | ReturnStatus::Approved | ReturnStatus::Received)
    }
}

/// Why items are returned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ReturnReason {
    /// The shopper no longer wants them.
    ChangedMind,
    /// They do not fit.
    WrongSize,
    /// They are damaged or faulty.
    Damaged,
    /// The shop sent something else.
    WrongItem,
    /// They differ from their description.
    NotAsDescribed,
    /// The shopper withdraws from the contract.
    Withdrawal,
    /// Any other reason.
    Other,
}

/// Shipped units of an order that the shopper sends back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Return {
    /// The return's id.
    pub id: ReturnId,
    /// The return's number: the order's, and the position among its returns, e.g. P-100001-R1.
    #[schema(example = "P-100001-R1")]
    pub number: String,
    /// The order's id.
    pub order_id: OrderId,
    /// The order's number.
    pub order_number: String,
    /// The return's status.
    pub status: ReturnStatus,
    /// Why the items are returned.
    pub reason: ReturnReason,
    /// The comment of the request; null once the order's address is erased.
    pub comment: Option<String>,
    /// The latest message from staff to the shopper; null once the order's address is erased.
    pub staff_message: Option<String>,
    /// The units to send back. Empty for a withdrawal from an order that has not shipped.
    pub items: Vec<ReturnItem>,
    /// The id of the `OrderRefund` that closed the return.
    pub refund_id: Option<RefundId>,
    /// The id of the withdrawal that opened the return.
    pub withdrawal_id: Option<Uuid>,
    /// When the return was requested.
    pub created_at: DateTime<Utc>,
    /// When its status last changed.
    pub updated_at: DateTime<Utc>,
}

/// The units of one line item in a return.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ReturnItem {
    /// The id of the order's line item.
    pub item_id: OrderItemId,
    /// The product's name when it was ordered.
    pub name: String,
    /// The product's SKU when it was ordered; null in older orders.
    pub sku: Option<String>,
    /// The number of units to send back.
    pub quantity: u32,
    /// The number of units that have arrived.
    pub received_quantity: u32,
    /// The number of units that went back into stock.
    pub restocked_quantity: u32,
    /// The id of the variant that the shopper wants instead; null if they want a refund.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_product_id: Option<ProductId>,
    /// That variant's name at the time of the request; null if the shopper wants a refund.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_name: Option<String>,
}

/// The returns of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderReturns {
    /// Id of the order.
    pub order_id: OrderId,
    /// Its returns, oldest first.
    pub returns: Vec<Return>,
    /// The end of the return period; null unless the shopper can request a return now.
    pub returnable_until: Option<DateTime<Utc>>,
}

/// Request to return shipped units. It does not implement `Debug`, because of the token.
#[derive(Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RequestReturn {
    /// The units to return: for each line item, at most its returnable quantity.
    #[garde(length(min = 1, max = 1000))]
    pub items: Vec<ItemQuantity>,
    /// Up to 50 of the items that the shopper wants exchanged and not refunded. This reserves no stock and moves no
    /// money.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 50))]
    pub exchanges: Vec<RequestedExchange>,
    /// Why they are returned.
    #[garde(skip)]
    pub reason: ReturnReason,
    /// Details for staff, up to 1,000 characters.
    #[serde(default)]
    #[garde(inner(custom(lines(1000))))]
    pub comment: Option<String>,
    /// The token of the link in the order's emails, instead of a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100)))]
    #[graphql(secret)]
    pub token: Option<String>,
    /// Whether to email the customer; true by default. False needs ORDERS_WRITE.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub notify_customer: Option<bool>,
}

/// The variant that a shopper wants for the returned units of a line item.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "RequestedExchangeInput")]
pub struct RequestedExchange {
    /// The id of an `OrderItem` in the return.
    pub item_id: OrderItemId,
    /// A variant of the same product that is for sale. It may be the returned one.
    pub product_id: ProductId,
}

/// Request to approve a return.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ApproveReturn {
    /// A message to the shopper, up to 1,000 characters.
    #[serde(default)]
    #[garde(inner(custom(lines(1000))))]
    pub message: Option<String>,
    /// For a transfer or cash: true leaves the refund of a withdrawal's unshipped units pending and due, until staff
    /// record it. By default it is recorded as made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub record_later: bool,
    /// Whether to email the customer; true by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub notify_customer: Option<bool>,
}

/// Request to close a return.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ReturnMessage {
    /// A message to the shopper, up to 1,000 characters.
    #[serde(default)]
    #[garde(inner(custom(lines(1000))))]
    pub message: Option<String>,
}

/// Request to decline a return.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct DeclineReturn {
    /// The reason, for the shopper: 1 to 1,000 characters.
    #[garde(custom(lines(1000)), custom(filled))]
    #[schema(min_length = 1)]
    pub message: String,
}

/// Request to record the arrival of a return.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ReceiveReturn {
    /// The units that arrived; by default all. The others can be requested again.
    #[serde(default)]
    #[garde(length(min = 1, max = 1000))]
    pub items: Option<Vec<ItemQuantity>>,
    /// Whether all units that arrived go back into stock; false by default. Not together with `restock_items`.
    #[serde(default)]
    #[garde(skip)]
    pub restock: bool,
    /// The units that go back into stock, if only some do.
    #[serde(default)]
    #[garde(length(max = 1000))]
    pub restock_items: Option<Vec<ItemQuantity>>,
    /// The location at which units are restocked. Needs `restock` or `restock_items`. Defaults to the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
    /// Whether to email the customer; true by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub notify_customer: Option<bool>,
}

/// Request to refund the received units of a return.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RefundReturn {
    /// Whether to refund what is left of the shipping cost as well; false by default.
    #[serde(default)]
    pub refund_shipping: bool,
    /// The amount that the preview showed. If the refund would differ, nothing is refunded.
    #[serde(default)]
    pub expected_amount: Option<Money>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub destination: Option<RefundDestination>,
    /// For a transfer or cash: true leaves the refund pending and due, until staff record it. By default it is recorded
    /// as made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub record_later: bool,
    /// Whether to email the customer; true by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notify_customer: Option<bool>,
}

/// A step that staff take on a return.
#[derive(Debug, Clone, Serialize)]
#[serde(untagged)]
pub enum ReturnStep {
    /// Approves a requested return. For a withdrawal, also cancels and refunds the unshipped units.
    Approve(ApproveReturn),
    /// Declines a requested return.
    Decline(DeclineReturn),
    /// Records the arrival of an approved return.
    Receive(ReceiveReturn),
    /// Refunds and closes a received return.
    Refund(RefundReturn),
    /// Closes an approved or received return without a refund.
    Close(ReturnMessage),
}

impl ReturnStep {
    /// Returns whether the customer gets an email about the step.
    pub fn notifies_customer(&self) -> bool {
        match self {
            ReturnStep::Approve(ApproveReturn { notify_customer, .. })
            | ReturnStep::Receive(ReceiveReturn { notify_customer, .. })
            | ReturnStep::Refund(RefundReturn { notify_customer, .. }) => notify_customer.unwrap_or(true),
            ReturnStep::Decline(_) | ReturnStep::Close(_) => true,
        }
    }
}

/// Filter for listing returns.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ReturnFilter {
    /// Only returns with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub status: Option<ReturnStatus>,
}

/// The number of open returns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OpenReturns {
    /// Number of returns that are requested, approved or received.
    pub count: i32,
}

/// Requests, processes and lists returns.
#[service::api(client = OrdersClient)]
pub trait ReturnsApi: Send + Sync {
    /// Request a return: as the order's owner, with ORDERS_WRITE, or with the token of the link in the order's emails.
    #[post("/orders/{id}/returns", public, status = 201,
        errors(403 = "Turning off `notify_customer` needs ORDERS_WRITE",
            409 = "`returns_disabled`, `return_period_over`, `too_many_returns`, `final_sale_not_returnable`, \
                `exchange_unavailable`, or the units cannot be returned"))]
    async fn request_return(&self, caller: &Caller, id: OrderId, input: RequestReturn) -> Result<Return, Error>;

    /// Approve a requested return ({access}). For a withdrawal, this also cancels and refunds the unshipped units.
    #[post("/returns/{id}/approve", staff(OrdersWrite),
        errors(409 = "`return_step_not_allowed`, or a refund is not possible"))]
    async fn approve_return(&self, caller: &Caller, id: ReturnId, input: ApproveReturn) -> Result<Return, Error>;

    /// Decline a requested return ({access}).
    #[post("/returns/{id}/decline", staff(OrdersWrite), errors(409 = "`return_step_not_allowed`"))]
    async fn decline_return(&self, caller: &Caller, id: ReturnId, input: DeclineReturn) -> Result<Return, Error>;

    /// Record the arrival of an approved return, and optionally restock its units ({access}).
    #[post("/returns/{id}/receive", staff(OrdersWrite), errors(409 = "`return_step_not_allowed`"))]
    async fn receive_return(&self, caller: &Caller, id: ReturnId, input: ReceiveReturn) -> Result<Return, Error>;

    /// Refund the units of a received return, and close it ({access}).
    #[post("/returns/{id}/refund", staff(RefundsWrite),
        errors(409 = "`return_step_not_allowed`, or a refund is not possible"))]
    async fn refund_return(&self, caller: &Caller, id: ReturnId, input: RefundReturn) -> Result<Return, Error>;

    /// Close an approved or received return without a refund ({access}).
    #[post("/returns/{id}/close", staff(OrdersWrite), errors(409 = "`return_step_not_allowed`"))]
    async fn close_return(&self, caller: &Caller, id: ReturnId, input: ReturnMessage) -> Result<Return, Error>;

    /// Takes one of these steps. Errors: `return_not_found`, `return_step_not_allowed`.
    async fn advance_return(&self, caller: &Caller, id: ReturnId, step: ReturnStep) -> Result<Return, Error> {
        match step {
            ReturnStep::Approve(input) => self.approve_return(caller, id, input).await,
            ReturnStep::Decline(input) => self.decline_return(caller, id, input).await,
            ReturnStep::Receive(input) => self.receive_return(caller, id, input).await,
            ReturnStep::Refund(input) => self.refund_return(caller, id, input).await,
            ReturnStep::Close(input) => self.close_return(caller, id, input).await,
        }
    }

    /// List returns, newest first ({access}).
    #[get("/returns", staff(OrdersRead), id = "list_returns")]
    async fn returns(&self, caller: &Caller, filter: ReturnFilter, page: PageQuery) -> Result<Page<Return>, Error>;

    /// Count the returns that are requested, approved or received ({access}).
    #[get("/returns/open-count", staff(OrdersRead), id = "count_open_returns")]
    async fn open_returns(&self, caller: &Caller) -> Result<OpenReturns, Error>;

    /// List the returns of several orders. Omits other users' orders, unless the caller has ORDERS_READ.
    // Omits the orders that the caller may not see.
    #[get("/returns/by-orders", signed_in, id = "list_returns_of_orders")]
    async fn returns_of_orders(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<OrderReturns>, Error>;
}
