//! Reminders of abandoned checkouts, and notifications about variants that are back in stock.

use cart_client::Cart;
use chrono::{DateTime, Utc};
use domain::{CartId, Language, Money, OrderId, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::OrdersClient;
use crate::customers::FormSubmission;

/// A shopper's consent to one reminder of a cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CheckoutReminder {
    /// The cart.
    pub cart_id: CartId,
    /// The address of the shopper who has agreed. Null withdraws the consent.
    #[schema(max_length = 254, example = "ines@example.com")]
    pub email: Option<String>,
    /// Language of the email, e.g. de. By default the shop's; GraphQL prefers the best supported match for
    /// Accept-Language.
    pub language: Option<Language>,
}

/// Request for one email when a variant is back in stock.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct StockRequest {
    /// The sold-out variant.
    pub product_id: ProductId,
    /// The shopper's address.
    #[schema(max_length = 254, example = "ines@example.com")]
    pub email: String,
    /// Language of the email, e.g. de. By default the shop's; GraphQL prefers the best supported match for
    /// Accept-Language.
    pub language: Option<Language>,
}

/// An accepted stock request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AcceptedStockRequest {
    /// Whether the shopper must open an emailed link. False for the caller's own verified address.
    pub needs_confirmation: bool,
}

/// The link in a reminder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ReminderLink {
    /// The token from the email's link, /reminders/stock#token=TOKEN.
    #[garde(length(chars, max = 200))]
    pub token: String,
}

/// Request for the cart of a reminder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RecoverCart {
    /// The token from the email's link, /reminders/cart#token=TOKEN.
    #[garde(length(chars, max = 200))]
    pub token: String,
    /// The shopper's current cart. If it is the reminder's, it is returned instead of a copy.
    #[garde(skip)]
    pub cart_id: Option<CartId>,
}

/// The cart that a reminder leads to.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RecoveredCart {
    /// The cart to continue with.
    pub cart: Cart,
    /// False if a line was left out, because it is no longer sold in that form.
    pub is_complete: bool,
}

/// The state of a checkout's reminder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ReminderStatus {
    /// Not yet sent.
    Scheduled,
    /// The mail server accepted it.
    Sent,
    /// An order followed it.
    Recovered,
    /// The address has unsubscribed.
    Unsubscribed,
    /// The address has another reminder within 7 days.
    Limited,
    /// The cart has nothing left to buy, or the email failed or was too late.
    NotSent,
}

/// A checkout whose shopper agreed to a reminder, and did not order before it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AbandonedCheckout {
    /// The reminder's id.
    pub id: Uuid,
    /// The address, which is not verified.
    pub email: String,
    /// When the shopper agreed.
    pub created_at: DateTime<Utc>,
    /// The cart's lines, such as "2 × Mug".
    pub items: Vec<String>,
    /// Sum of the lines.
    pub total: Money,
    /// The reminder's state.
    pub status: ReminderStatus,
    /// The first confirmed order from this cart or address within 7 days of the reminder.
    pub order_id: Option<OrderId>,
    /// That order's total.
    pub order_total: Option<Money>,
}

/// The results of the last 30 days' reminders.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AbandonedCheckoutSummary {
    /// Number of reminders sent.
    pub sent: i32,
    /// Number of orders that followed them.
    pub recovered: i32,
    /// Those orders' totals, one per currency.
    pub recovered_totals: Vec<Money>,
}

/// Takes requests for reminders, and opens their links.
#[service::api(client = OrdersClient, tag = "reminders")]
pub trait RemindersApi: Send + Sync {
    /// Gives or withdraws the consent to one reminder of a cart.
    #[post("/reminders/checkouts", public, errors(404, 409 = "`form_unavailable`, `cart_empty`", 429))]
    async fn set_checkout_reminder(&self, caller: &Caller, input: CheckoutReminder) -> Result<(), Error>;

    /// Copies the lines of a reminder's cart into a cart of the caller.
    #[post("/reminders/recoveries", public, errors(404 = "`invalid_link`", 409 = "`cart_already_ordered`"))]
    async fn recover_cart(&self, caller: &Caller, input: RecoverCart) -> Result<RecoveredCart, Error>;

    /// Asks for one email when a variant is back in stock.
    #[post("/reminders/stock-requests", public, errors(404, 409 = "`form_unavailable`, `product_in_stock`", 429))]
    async fn request_stock_notification(
        &self,
        caller: &Caller,
        input: StockRequest,
    ) -> Result<AcceptedStockRequest, Error>;

    /// Confirms a stock request. A link is valid for 7 days.
    #[post("/reminders/stock-confirmations", public, errors(404 = "`invalid_link`"))]
    async fn confirm_stock_notification(&self, caller: &Caller, input: ReminderLink) -> Result<(), Error>;

    /// Stops all reminders and review invitations to the link's address.
    #[post("/reminders/unsubscriptions", public, errors(404 = "`invalid_link`"))]
    async fn unsubscribe(&self, caller: &Caller, input: ReminderLink) -> Result<(), Error>;

    /// Lists the reminders that the caller asked for, and those for the caller's verified address.
    #[get("/reminders/own", signed_in)]
    async fn own_reminders(&self, caller: &Caller) -> Result<Vec<FormSubmission>, Error>;

    /// Lists the abandoned checkouts of the last 30 days, newest first ({access}).
    #[get("/abandoned-checkouts", staff(OrdersRead))]
    async fn abandoned_checkouts(&self, caller: &Caller, page: PageQuery) -> Result<Page<AbandonedCheckout>, Error>;

    /// Sums up the reminders of those checkouts ({access}).
    #[get("/abandoned-checkouts/summary", staff(OrdersRead))]
    async fn abandoned_checkout_summary(&self, caller: &Caller) -> Result<AbandonedCheckoutSummary, Error>;
}
