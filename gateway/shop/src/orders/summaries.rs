//! The types of an order's fields and filters for staff.

use graphql::{Enum, ID, SimpleObject};
use orders_client::summaries;

/// A list of orders for daily work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "summaries::OrderView")]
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
}

/// Whether an order is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "summaries::OrderPaymentStatus")]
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
}

/// The customer of an order.
#[derive(Debug, SimpleObject)]
pub struct CustomerSummary {
    /// The id for `Query.customer`.
    id: ID,
    /// The name, if known.
    name: Option<String>,
    /// The email address.
    email: String,
    /// The number of paid orders that are not cancelled.
    order_count: i32,
}

impl From<summaries::CustomerSummary> for CustomerSummary {
    fn from(summaries::CustomerSummary { id, name, email, order_count }: summaries::CustomerSummary) -> Self {
        CustomerSummary { id: id.into(), name, email, order_count }
    }
}
