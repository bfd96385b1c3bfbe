//! The gift cards of an order: those that pay for it, and those that it sells.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{GiftCardId, Money, ProductId};

/// The reserved tax class that makes a product a gift card. Its sale is neither taxed nor revenue.
pub const GIFT_CARD_TAX_CLASS: &str = "prost-gift-card";

/// Key of the input with the address that a gift card is sent to.
pub const GIFT_RECIPIENT_EMAIL: &str = "recipient_email";
/// Keys of the inputs that a gift card's email quotes.
pub const GIFT_TEXTS: [&str; 3] = ["recipient_name", "sender_name", "gift_message"];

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
    /// The value of `amount` in the card's currency; absent if that is the order's. Checkout computes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub debit: Option<Money>,
}

impl GiftCardUse {
    /// Returns the amount that is taken off the card.
    pub fn debited(&self) -> Money {
        self.debit.unwrap_or(self.amount)
    }

    /// Returns the use that pays at most `due`, at the same exchange rate.
    pub fn limited_to(self, due: Money) -> GiftCardUse {
        if self.amount.minor() <= due.minor() {
            return self;
        }
        GiftCardUse { amount: due, debit: self.debit.map(|debit| debit_share(debit, due, self.amount)), ..self }
    }
}

/// Returns the share of a gift card's `debit` that belongs to a `part` of the amount that it `paid`, rounded up.
pub fn debit_share(debit: Money, part: Money, paid: Money) -> Money {
    let [whole, part, paid] = [debit, part, paid].map(|amount| u128::from(amount.minor().unsigned_abs()));
    let share = i64::try_from((whole * part.min(paid)).div_ceil(paid.max(1))).expect("at most the debit");
    Money::from_minor(share, debit.currency()).expect("at most the debit")
}

/// A line item that sells gift cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// Number of cards.
    pub quantity: u32,
    /// Value of each card.
    pub value: Money,
}

impl GiftCardLine {
    /// Returns the key that identifies the line in its order.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}

/// The refunded value of a line item that sold gift cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RefundedGiftCards {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// The line's refunds so far, including this one. Its cards lose that much in total.
    pub total: Money,
}

impl RefundedGiftCards {
    /// Returns the key that identifies the line in its order.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}
