//! The destination and the lines of a refund.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Money, ProductId};

/// Destination of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum RefundDestination {
    /// Back to the order's payments, beginning with its gift cards.
    GiftCardsFirst,
    /// To a new gift card for the customer.
    StoreCredit,
}

/// The refunded units of one line item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RefundedLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// Position of the line among the order's lines of this product, from 0; absent for the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples(1))]
    pub nth: Option<u32>,
    /// Number of units.
    pub quantity: u32,
    /// Amount refunded for them, including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
}
