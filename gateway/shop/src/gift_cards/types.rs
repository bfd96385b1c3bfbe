//! GraphQL types for gift cards.

use events::Money;
use graphql::{DateTime, ID, SimpleObject};
use payments_client::gift_cards;
use payments_client::gift_cards::{GiftCardSource, GiftCardTransactionKind};

/// A gift card, without its code.
#[derive(SimpleObject)]
pub struct GiftCard {
    /// The gift card's id.
    id: ID,
    /// The last four characters of its code.
    last_characters: String,
    /// Its initial value.
    amount: Money,
    /// The amount that is left.
    balance: Money,
    /// Whether staff have disabled it, or its purchase was cancelled.
    disabled: bool,
    /// Whether it is a test card, which a live shop refuses.
    test: bool,
    /// How it was issued.
    source: GiftCardSource,
    /// For an imported card, the last four characters of its code in the previous shop.
    replaces: Option<String>,
    /// The id of the order that bought it or got it as store credit.
    order_id: Option<ID>,
    /// The note for staff; null without REFUNDS_READ.
    note: Option<String>,
    /// When it was issued.
    created_at: DateTime,
    /// Its latest 100 transactions, oldest first; null without REFUNDS_READ.
    transactions: Option<Vec<GiftCardTransaction>>,
}

impl From<gift_cards::GiftCard> for GiftCard {
    fn from(card: gift_cards::GiftCard) -> Self {
        GiftCard {
            id: card.id.into(),
            last_characters: card.last_characters,
            amount: card.amount,
            balance: card.balance,
            disabled: card.disabled,
            test: card.test,
            source: card.source,
            replaces: card.replaces,
            order_id: card.order_id.map(Into::into),
            note: card.note,
            created_at: card.created_at,
            transactions: card.transactions.map(|all| all.into_iter().map(Into::into).collect()),
        }
    }
}

/// A change of a gift card's balance.
#[derive(SimpleObject)]
struct GiftCardTransaction {
    /// Why the balance changed.
    kind: GiftCardTransactionKind,
    /// The change; negative if the balance fell.
    amount: Money,
    /// The id of the order that caused it.
    order_id: Option<ID>,
    /// When it happened.
    created_at: DateTime,
}

impl From<gift_cards::GiftCardTransaction> for GiftCardTransaction {
    fn from(entry: gift_cards::GiftCardTransaction) -> Self {
        GiftCardTransaction {
            kind: entry.kind,
            amount: entry.amount,
            order_id: entry.order_id.map(Into::into),
            created_at: entry.created_at,
        }
    }
}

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
