//! Order statuses.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The status of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, crate::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum OrderStatus {
    /// Placed and not yet processed.
    Pending,
    /// The cart is validated, and stock is being reserved.
    CartValidated,
    /// Stock is reserved for all line items, and payment is in progress or awaited.
    InventoryReserved,
    /// Paid. This status is transient: the order is confirmed in the same change.
    PaymentProcessed,
    /// Ready to ship. It is paid unless it has a balance due.
    Confirmed,
    /// Shipped to the customer.
    Shipped,
    /// Delivered to the customer.
    Delivered,
    /// A step failed, and the completed steps are being reversed.
    Failed,
    /// Failed, and all completed steps have been reversed.
    Compensated,
    /// The shopper or an admin cancelled the order, and the completed steps are being compensated.
    Cancelling,
    /// Cancelled, and all completed steps have been reversed.
    Cancelled,
}

impl OrderStatus {
    /// Returns whether a live subscription to the order ends at this status, because any further change needs a person
    /// to act.
    pub fn ends_subscription(self) -> bool {
        match self {
            OrderStatus::Confirmed
            | OrderStatus::Shipped
            | OrderStatus::Delivered
            | OrderStatus::Compensated
            | OrderStatus::Cancelled => true,
            OrderStatus::Pending
            | OrderStatus::CartValidated
            | OrderStatus::InventoryReserved
            | OrderStatus::PaymentProcessed
            | OrderStatus::Failed
            | OrderStatus::Cancelling => false,
        }
    }
}

impl fmt::Display for OrderStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for OrderStatus {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        Self::from_name(text).ok_or_else(|| format!("`{text}` is not an order status"))
    }
}
