//! Card holds: payments that are authorised at checkout, and captured later. See ADR 92.

use chrono::{DateTime, Utc};
use domain::{Money, OrderId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Payment, PaymentStatus, PaymentsClient};

/// Operations on card holds.
#[service::api(client = PaymentsClient)]
pub trait HoldsApi: Send + Sync {
    /// Capture an order's card hold ({access}). This is the first step of `POST /orders/{id}/capture`. Returns the checkout
    /// payment. If that is still `authorized`, the provider has not confirmed the capture, and the shop keeps trying.
    #[post("/order-payments/{order_id}/capture", staff(OrdersWrite), ignores_key, idempotent,
        errors(409 = "`payment_not_held`"))]
    async fn capture_hold(
        &self,
        caller: &Caller,
        #[param(Uuid)] order_id: OrderId,
        request: CaptureHold,
    ) -> Result<Payment, Error>;
}

/// Body of `POST /order-payments/{order_id}/capture`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CaptureHold {
    /// The most to capture; by default all that the hold is to pay. Any rest of the balance stays due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<Money>,
}

/// An amount that is reserved on the customer's card.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PaymentHold {
    /// The amount to capture, which follows the order's balance. Zero once the hold is captured or no longer needed.
    pub amount: Money,
    /// When the card's bank releases the hold.
    pub expires_at: DateTime<Utc>,
    /// When the shop captures the hold, unless its order ships earlier.
    pub capture_at: DateTime<Utc>,
    /// Whether the capture has begun and awaits the provider's confirmation.
    pub capturing: bool,
}

impl Payment {
    /// Returns the hold, while it is to pay a part of the order's balance.
    pub fn open_hold(&self) -> Option<&PaymentHold> {
        self.hold.as_ref().filter(|hold| self.status == PaymentStatus::Authorized && !hold.amount.is_zero())
    }

    /// Returns whether the hold has ended without a capture, and its amount is still due.
    pub fn has_lost_hold(&self) -> bool {
        self.status == PaymentStatus::Failed && self.hold.as_ref().is_some_and(|hold| !hold.amount.is_zero())
    }
}
