//! Gift cards in the events of an order: those that pay for it, and those that it sells.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::envelope::event;
use crate::{GiftCardId, Money, OrderId, ProductId, RefundId};

/// The reserved tax class that makes a product a gift card. Its sale is neither taxed nor revenue.
pub const GIFT_CARD_TAX_CLASS: &str = "prost-gift-card";

/// A gift card's share of an order's total.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardUse {
    /// Id of the gift card.
    pub id: GiftCardId,
    /// Proves that the order's customer entered the card's code. It is useless to anyone else.
    #[schema(examples("3f6d1b0e-8a52-8c47-9e13-b7a0c5d24f68"))]
    pub proof: Uuid,
    /// The most that the card pays.
    pub amount: Money,
}

/// A line item that sells gift cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// Number of cards.
    pub quantity: u32,
    /// Value of each card.
    pub value: Money,
}

/// The refunded value of a line item that sold gift cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RefundedGiftCards {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's refunds so far, including this one. Its cards lose that much in total.
    pub total: Money,
}

/// A gift card was issued for an order: it was bought, or given as store credit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardIssued {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the gift card.
    pub gift_card_id: GiftCardId,
    /// Value of the card.
    pub amount: Money,
    /// The refund that it pays as store credit; absent if it was bought.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund_id: Option<RefundId>,
}
event!(GiftCardIssued, Payments, "payment.gift_card_issued", "order", order_id);
