//! Gift cards. This file has the ledger's operations, which run in the transaction of an order's account.
//!
//! A card's row is its lock. It is taken after the order's, and several cards are locked in id order.
//!
//! A restore keeps the ledger and reverts the orders, so each operation first counts the entries that it made before.

mod codes;
pub(crate) mod cover;
mod handlers;
pub(crate) mod imports;
mod model;
mod provider;
mod repository;

use std::collections::HashMap;

use database::Transaction;
use domain::{GiftCardId, GiftCardLine, GiftCardUse, Money, OrderId, PaymentId, RefundId, UserId};
use events::GiftCardIssued;
use model::{Card, Entry, NewCard};
use payments_client::gift_cards::{GiftCardSource, GiftCardTransactionKind};
pub(crate) use provider::GiftCardProvider;
pub(crate) use repository::{ALL, lock};
use shop_settings::CurrentShop;
use uuid::Uuid;

use crate::repository::StoreError;

/// The order for which a card is issued.
pub(crate) struct Owner {
    pub order_id: OrderId,
    pub user_id: UserId,
    /// Whether it is a test order.
    pub test: bool,
}

/// A card that has paid.
pub(crate) struct Debited {
    pub payment_id: PaymentId,
    pub last_characters: String,
    pub test: bool,
}

/// Debits each card by its exact amount. Returns `None`, and changes nothing, if one of them cannot pay.
pub(crate) async fn debit(
    tx: &Transaction,
    order_id: OrderId,
    user_id: UserId,
    uses: &[(PaymentId, GiftCardUse)],
    shop: &CurrentShop,
) -> Result<Option<Vec<Debited>>, StoreError> {
    let ids: Vec<GiftCardId> = uses.iter().map(|(_, used)| used.id).collect();
    let mut cards = lock(tx, &ids).await?;
    if shop.get().live {
        cards.retain(|card| !card.shown.test);
    }
    let blocked = repository::blocked(tx, &ids, order_id).await?;
    cards.retain(|card| !blocked.contains(&card.shown.id));
    let (mut entries, mut debited) = (Vec::new(), Vec::new());
    let kept = repository::kept_debits(tx, &ids, order_id).await?;
    for (payment_id, used) in uses {
        if let Some(&(payment_id, amount)) = kept.get(&used.id) {
            let is_same = |card: &Card| card.shown.id == used.id && amount == used.debited().decimal();
            let Some(at) = cards.iter().position(is_same) else { return Ok(None) };
            let card = cards.swap_remove(at).shown;
            debited.push(Debited { payment_id, last_characters: card.last_characters, test: card.test });
            continue;
        }
        let Some(at) = cards.iter().position(|card| card.can_pay(used, user_id)) else { return Ok(None) };
        let card = cards.swap_remove(at).shown;
        entries.push(Entry {
            id: payment_id.uuid(),
            card: card.id,
            kind: GiftCardTransactionKind::Spent,
            amount: used.debited(),
            order_amount: used.debit.and(Some(used.amount)),
            order_id: Some(order_id),
            cause: None,
        });
        debited.push(Debited { payment_id: *payment_id, last_characters: card.last_characters, test: card.test });
    }
    repository::post(tx, &entries).await?;
    Ok(Some(debited))
}

/// Issues the cards that an order has bought, unless it has them already. A free product gives no card.
pub(crate) async fn issue_sold(
    tx: &Transaction,
    owner: &Owner,
    lines: &[GiftCardLine],
) -> Result<Vec<GiftCardIssued>, StoreError> {
    let mut issued = Vec::new();
    if !repository::lock_of_order(tx, owner.order_id).await?.is_empty() {
        return Ok(issued);
    }
    for line in lines.iter().filter(|line| !line.value.is_zero()) {
        let card = NewCard { line_key: Some(line.line_key()), ..NewCard::of(owner, GiftCardSource::Sold, line.value) };
        for unit in 0..line.quantity {
            let key = Uuid::new_v5(&owner.order_id.uuid(), format!("{} {unit}", line.line_key()).as_bytes());
            let gift_card_id = repository::issue(tx, &card, key).await?;
            issued.push(GiftCardIssued {
                order_id: owner.order_id,
                gift_card_id,
                amount: line.value,
                refund_id: None,
                line_key: card.line_key,
            });
        }
    }
    Ok(issued)
}

/// Issues a card that pays a refund.
pub(crate) async fn issue_credit(
    tx: &Transaction,
    owner: &Owner,
    refund_id: RefundId,
    amount: Money,
) -> Result<GiftCardIssued, StoreError> {
    let issued = |gift_card_id, amount| GiftCardIssued {
        order_id: owner.order_id,
        gift_card_id,
        amount,
        refund_id: Some(refund_id),
        line_key: None,
    };
    let amount = match repository::kept_credit(tx, owner.order_id, amount).await? {
        Some((card, kept)) if kept.minor() >= amount.minor() => return Ok(issued(card, amount)),
        Some((_, kept)) => amount.minus(kept)?,
        None => amount,
    };
    let card = NewCard::of(owner, GiftCardSource::StoreCredit, amount);
    let gift_card_id = repository::issue(tx, &card, Uuid::new_v5(&refund_id.uuid(), b"store credit")).await?;
    Ok(issued(gift_card_id, amount))
}

/// Locks cards, and returns for each whether it is a test card.
pub(crate) async fn lock_modes(tx: &Transaction, ids: &[GiftCardId]) -> Result<HashMap<GiftCardId, bool>, StoreError> {
    Ok(lock(tx, ids).await?.iter().map(|card| (card.shown.id, card.shown.test)).collect())
}

/// Makes test cards of those that an order has issued. Returns false, and changes nothing, if one has paid a real order.
pub(crate) async fn mark_as_test(tx: &Transaction, order_id: OrderId) -> Result<bool, StoreError> {
    let issued = repository::of_orders(tx, &[order_id], None).await?;
    let ids: Vec<GiftCardId> = issued.iter().filter(|card| !card.test).map(|card| card.id).collect();
    Ok(lock(tx, &ids).await?.is_empty() || repository::mark_unspent_as_test(tx, &ids).await?)
}
