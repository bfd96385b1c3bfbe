//! How an order is paid.

use chrono::{DateTime, Utc};
use domain::{Money, OrderId, payment_method};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Order, OrdersClient};

/// Operations on an order's card hold.
#[service::api(client = OrdersClient)]
pub trait CaptureApi: Send + Sync {
    /// Charge the amount that is held on the customer's card for an order ({access}). Shipping does this by itself.
    /// Repeating it charges nothing more.
    #[post("/orders/{id}/capture", staff(OrdersWrite), ignores_key, idempotent,
        errors(409 = "`payment_not_held`, `payment_hold_lost` or `capture_unconfirmed`"))]
    async fn capture_payment(&self, caller: &Caller, id: OrderId) -> Result<Order, Error>;
}

/// The kind of payment method that the shopper chose at checkout.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum PaymentMethodKind {
    /// A card token such as `pm_card_visa`, charged at once.
    #[default]
    Card,
    /// The payment provider's hosted page, or PayPal's.
    Hosted,
    /// A bank transfer, cash on delivery, or other money that staff receive. Staff also send its refunds.
    BankTransfer,
    /// No payment details, for a total of 0.00 or one that gift cards cover.
    None,
}

impl PaymentMethodKind {
    /// Returns the kind of a checkout's `payment_method`.
    pub fn of(method: &str) -> PaymentMethodKind {
        match method {
            _ if payment_method::has_page(method) => PaymentMethodKind::Hosted,
            payment_method::BANK_TRANSFER
            | payment_method::PAID
            | payment_method::CASH_ON_DELIVERY
            | payment_method::PAY_AT_PICKUP => PaymentMethodKind::BankTransfer,
            payment_method::NONE | payment_method::GIFT_CARD => PaymentMethodKind::None,
            _ => PaymentMethodKind::Card,
        }
    }
}

/// Instructions for paying an order by bank transfer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct BankTransferInstructions {
    /// The shop's current bank details, as plain text with line breaks.
    pub instructions: String,
    /// The reference to quote in the transfer: the order number.
    #[schema(example = "P-100001")]
    pub reference: String,
    /// The amount to transfer.
    pub amount: Money,
    /// When the order expires unless staff have marked it as paid.
    pub due_at: DateTime<Utc>,
}

/// A number of orders.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderCount {
    /// Number of orders.
    pub count: i64,
}
