//! Withdrawals: statements that shoppers send through the withdrawal form, and that staff then process.

use chrono::{DateTime, Utc};
use domain::{Language, OrderId, ReturnId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::OrdersClient;

/// A shopper's statement of withdrawal from a contract.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SubmitWithdrawal {
    /// The shopper's name, 1 to 100 characters without a link.
    #[garde(length(chars, max = 100), custom(is_plain_line))]
    #[schema(min_length = 1)]
    pub name: String,
    /// The order number, or other text that identifies the order: 1 to 60 characters without a link. It need not match
    /// an order.
    #[garde(length(chars, max = 60), custom(is_plain_line))]
    #[schema(min_length = 1, example = "P-100001")]
    pub order_number: String,
    /// The address that the receipt is sent to.
    #[garde(length(max = 254), email)]
    #[schema(example = "ines@example.com")]
    pub email: String,
    /// Language of the receipt, e.g. de. By default the shop's; GraphQL prefers the best supported match for
    /// Accept-Language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub language: Option<Language>,
}

/// Rejects links, because the receipt repeats the text to an address that nobody has verified.
fn is_plain_line(text: &str, (): &()) -> garde::Result {
    let has_link = text.contains("://") || text.to_ascii_lowercase().contains("www.");
    if text.trim().is_empty() || text.contains(char::is_control) || has_link {
        return Err(garde::Error::new("must be one line of text without a link"));
    }
    Ok(())
}

/// The acknowledgement of a withdrawal. It does not say whether the order exists.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct WithdrawalReceipt {
    /// Id of the withdrawal.
    #[graphql(skip)]
    pub id: Uuid,
    /// When the shop received the withdrawal.
    pub received_at: DateTime<Utc>,
    /// Whether a receipt is sent by email; false if the shop sends no email, or a limit on emails is reached.
    pub emailed: bool,
}

/// A statement of withdrawal from a contract, sent through the withdrawal form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Withdrawal {
    /// The withdrawal's id.
    pub id: Uuid,
    /// When the shop received it.
    pub received_at: DateTime<Utc>,
    /// The name, as entered.
    pub name: String,
    /// The order number, as entered.
    pub order_number: String,
    /// The email address, which is not verified.
    pub email: String,
    /// Whether a receipt was queued for that address.
    pub emailed: bool,
    /// The id of the order with that number; null if there is none, and without ORDERS_READ.
    pub order_id: Option<OrderId>,
    /// The id of the return that handles it; null unless it came from the order's customer, and without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub return_id: Option<ReturnId>,
    /// When staff marked it as done; null while it is open.
    pub done_at: Option<DateTime<Utc>>,
}

/// Whether staff have processed a withdrawal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum WithdrawalStatus {
    /// Not yet processed.
    Open,
    /// Marked as done.
    Done,
}

/// Filter for listing withdrawals.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct WithdrawalFilter {
    /// Only withdrawals with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub status: Option<WithdrawalStatus>,
}

/// A user's own withdrawals.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OwnWithdrawals {
    /// The latest 1,000, newest first.
    pub items: Vec<Withdrawal>,
}

/// The number of open withdrawals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OpenWithdrawals {
    /// Number of withdrawals that are not marked as done.
    pub count: i32,
}

/// Receives and lists withdrawals. One from the order's customer opens a return, which staff decide on.
#[service::api(client = OrdersClient)]
pub trait WithdrawalsApi: Send + Sync {
    /// Submit a withdrawal from a contract. The response does not say whether the order exists.
    // Needs no login.
    #[post("/withdrawals", public, status = 201, errors(409 = "`withdrawal_form_disabled`",
        429 = "the client network has sent 10 withdrawals in an hour"))]
    async fn submit_withdrawal(&self, caller: &Caller, input: SubmitWithdrawal) -> Result<WithdrawalReceipt, Error>;

    /// List withdrawals, newest first ({access}).
    #[get("/withdrawals", staff(OrdersRead), id = "list_withdrawals")]
    async fn withdrawals(
        &self,
        caller: &Caller,
        filter: WithdrawalFilter,
        page: PageQuery,
    ) -> Result<Page<Withdrawal>, Error>;

    /// Count the withdrawals that are not marked as done ({access}).
    #[get("/withdrawals/open-count", staff(OrdersRead), id = "count_open_withdrawals")]
    async fn open_withdrawals(&self, caller: &Caller) -> Result<OpenWithdrawals, Error>;

    /// List the withdrawals that the caller sent while logged in, or that name the caller's order and email address.
    #[get("/withdrawals/own", signed_in, id = "list_own_withdrawals")]
    async fn own_withdrawals(&self, caller: &Caller) -> Result<OwnWithdrawals, Error>;

    /// Mark a withdrawal as done ({access}).
    #[post("/withdrawals/{id}/complete", staff(OrdersWrite))]
    async fn complete_withdrawal(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;
}
