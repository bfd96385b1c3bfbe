//! GraphQL types for orders that wait for the shopper to pay.

use events::Money;
use graphql::{DateTime, SimpleObject};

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
        Self { instructions, reference, amount, due_at }
    }
}
