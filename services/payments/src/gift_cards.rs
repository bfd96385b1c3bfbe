//! Gift cards. This file has the ledger's operations, which run in the transaction of an order's account.
//!
//! A card's row is its lock. It is taken after the order's, and several cards are locked in id order.
//!
//! A restore keeps the ledger and reverts the orders, so each operation first counts the entries that it made before.

mod codes;
mod handlers;
mod model;
mod provider;
mod repository;

use database::Transaction;
use events::{
    GiftCardId, GiftCardIssued, GiftCardLine, GiftCardUse, Money, OrderId, PaymentId, RefundId, RefundedGiftCards,
    UserId,
};
use model::{Card, Entry, NewCard};
use payments_client::gift_cards::{GiftCardSource, GiftCardTransactionKind};
pub(crate) use provider::GiftCardProvider;
pub(crate) use repository::{ALL, lock};
use shop_settings::CurrentShop;
use uuid::Uuid;

use crate::lifecycle::live;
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
    if live::is_live_on(tx, shop).await? {
        cards.retain(|card| !card.shown.test);
    }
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
    if !repository::lock_sold(tx, owner.order_id).await?.is_empty() {
        return Ok(issued);
    }
    for line in lines.iter().filter(|line| !line.value.is_zero()) {
        let card = NewCard { line_key: Some(line.line_key()), ..NewCard::of(owner, GiftCardSource::Sold, line.value) };
        for unit in 0..line.quantity {
            let key = Uuid::new_v5(&owner.order_id.uuid(), format!("{} {unit}", line.line_key()).as_bytes());
            let gift_card_id = repository::issue(tx, &card, key).await?;
            issued.push(GiftCardIssued { order_id: owner.order_id, gift_card_id, amount: line.value, refund_id: None });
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

/// Takes refunded value off an order's cards. Returns false, and changes nothing, if too much of it is spent.
pub(crate) async fn withdraw(
    tx: &Transaction,
    order_id: OrderId,
    lines: &[RefundedGiftCards],
) -> Result<bool, StoreError> {
    let sold = repository::lock_sold(tx, order_id).await?;
    let mut entries = Vec::new();
    for line in lines {
        let cards: Vec<&Card> = sold.iter().filter(|card| card.line_key == Some(line.line_key())).collect();
        let earlier = repository::withdrawn(tx, &cards, line.total.currency()).await?;
        let Some(more) = model::withdrawals(cards, line.total.minus(earlier)?)? else { return Ok(false) };
        entries.extend(more);
    }
    repository::post(tx, &entries).await?;
    Ok(true)
}

/// Reduces the cards that an order has bought to the money that the shop keeps of its payments. Call it after saving
/// them. Returns false if too much is spent, and the cards are then empty.
pub(crate) async fn withdraw_unpaid(tx: &Transaction, order_id: OrderId) -> Result<bool, StoreError> {
    let sold = repository::lock_sold(tx, order_id).await?;
    let Some(currency) = sold.first().map(|card| card.shown.amount.currency()) else { return Ok(true) };
    // Read under the cards' locks, which serialise the refunds of different payments.
    let Some(kept) = repository::kept(tx, order_id, currency).await? else { return Ok(true) };
    let withdrawn = repository::withdrawn(tx, &Vec::from_iter(&sold), currency).await?;
    let unpaid = Money::sum(currency, sold.iter().map(|card| card.shown.amount))?.minus(withdrawn)?.minus(kept)?;
    let entries = model::proportional_withdrawals(&sold, unpaid)?;
    repository::post(tx, &entries).await?;
    Ok(entries.iter().map(|entry| entry.amount.minor()).sum::<i64>() >= unpaid.minor())
}

/// Empties and revokes the cards that an order has bought.
pub(crate) async fn withdraw_all(tx: &Transaction, order_id: OrderId) -> Result<(), StoreError> {
    let sold = repository::lock_sold(tx, order_id).await?;
    let unspent = sold.iter().filter(|card| !card.shown.balance.is_zero());
    let entries: Vec<Entry> = unspent.map(|card| card.withdrawal(card.shown.balance)).collect();
    repository::post(tx, &entries).await?;
    repository::revoke_sold(tx, order_id).await
}
