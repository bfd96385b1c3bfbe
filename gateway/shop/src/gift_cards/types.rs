//! GraphQL types for gift cards.

use domain::Money;
use graphql::SimpleObject;
use payments_client::gift_cards;

/// Gift card details that are visible to the holder of its code.
#[derive(SimpleObject)]
pub struct GiftCardBalance {
    /// The last four characters of the code.
    last_characters: String,
    /// The amount that is left.
    balance: Money,
    /// The payment methods that have a minimum in the balance's currency. Unless gift cards cover the whole total,
    /// checkout takes less from the last ones, so that this much is left to pay.
    minimum_charges: Vec<MinimumCharge>,
}

impl GiftCardBalance {
    pub(crate) fn new(card: gift_cards::GiftCardBalance, minimum_charges: Vec<MinimumCharge>) -> Self {
        GiftCardBalance { last_characters: card.last_characters, balance: card.balance, minimum_charges }
    }
}

/// The smallest amount that a payment method can charge.
#[derive(SimpleObject)]
pub struct MinimumCharge {
    /// The payment method. `hosted` also stands for card tokens.
    pub payment_method: String,
    /// The amount.
    pub amount: Money,
}
