//! GraphQL types for orders that wait for the shopper to pay.

use gateway_core::scalars::{DateTime, Money};
use graphql::{Enum, SimpleObject};

/// The kind of payment method that the shopper chose at checkout.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "orders_client::PaymentMethodKind")]
pub enum PaymentMethodKind {
    /// A card token such as pm_card_visa, charged at once.
    Card,
    /// The payment provider's hosted page, or PayPal's.
    Hosted,
    /// A bank transfer, cash on delivery or payment at pickup.
    BankTransfer,
    /// No payment details, for a total of 0.00 or one that gift cards cover.
    None,
}

/// Instructions for paying an order by bank transfer.
#[derive(SimpleObject)]
pub struct BankTransferInstructions {
    /// The shop's current bank details, as plain text with line breaks.
    instructions: String,
    /// The reference to quote in the transfer: the order number.
    reference: String,
    /// The amount to transfer.
    amount: Money,
    /// When the order expires unless staff have marked it as paid.
    due_at: DateTime,
}

impl From<orders_client::BankTransferInstructions> for BankTransferInstructions {
    fn from(transfer: orders_client::BankTransferInstructions) -> Self {
        let orders_client::BankTransferInstructions { instructions, reference, amount, due_at } = transfer;
        Self { instructions, reference, amount: Money(amount), due_at: DateTime(due_at) }
    }
}
