//! Keeps an order's gift cards and store credit within the money that the shop has for that order. See ADR 59.
//!
//! Each withdrawal names the refund that caused it, and is reversed if that refund fails.

mod repository;

use std::collections::BTreeMap;

use database::Transaction;
use domain::{Currency, Money, MoneyError, OrderId};
use events::ItemRefundRequested;
use payments_client::gift_cards::{GiftCardSource, GiftCardTransactionKind};
use repository::Withdrawal;
pub(crate) use repository::{ALL, save_excess};
use rust_decimal::Decimal;

use super::model::{self, Card, Cause, Entry};
use super::repository::{lock, lock_of_order, post};
use crate::repository::StoreError;

/// Maximum number of later orders that are searched for spent value.
const MAX_FOLLOWED: usize = 200;

/// Takes a refund by line off the cards of those lines. Returns false, and takes nothing, if too much is spent.
pub(crate) async fn withdraw(tx: &Transaction, request: &ItemRefundRequested) -> Result<bool, StoreError> {
    let (order_id, currency) = (request.order_id, request.amount.currency());
    lock_of_order(tx, order_id).await?;
    reverse_failed(tx, order_id, currency).await?;
    let (all, withdrawals) = (lock_of_order(tx, order_id).await?, repository::withdrawals(tx, order_id).await?);
    let mut entries = Vec::new();
    for line in &request.gift_cards_sold {
        let cards: Vec<&Card> = all.iter().filter(|card| card.line_key == Some(line.line_key())).collect();
        let earlier = total(&withdrawals, |it| cards.iter().any(|card| card.shown.id == it.card));
        // The line's total may still count a refund that has just failed.
        let amount = rounded((line.total.decimal() - earlier).min(request.amount.decimal()), currency)?;
        let Some(more) = model::withdrawals(cards, amount)? else { return Ok(false) };
        entries.extend(more.into_iter().map(|entry| Entry { cause: Some(request.refund_id.to_string()), ..entry }));
    }
    post(tx, &entries).await?;
    Ok(true)
}

/// Brings an order's cards in line with its saved payments. Returns false if the cards that it bought have less than
/// they must lose.
pub(crate) async fn settle(tx: &Transaction, order_id: OrderId) -> Result<bool, StoreError> {
    // The cards' locks serialise the refunds of different payments.
    let Some(card) = lock_of_order(tx, order_id).await?.pop() else { return Ok(true) };
    let Some(funds) = repository::funds(tx, order_id).await? else { return Ok(true) };
    let currency = card.shown.amount.currency();
    let causes = reverse_failed(tx, order_id, currency).await?;
    if funds.is_lost() || causes.iter().any(Cause::has_failed) {
        repository::save_revocation(tx, order_id, &funds).await?;
    }
    let (cards, withdrawals) = (lock_of_order(tx, order_id).await?, repository::withdrawals(tx, order_id).await?);
    let issued: Decimal = cards.iter().map(|card| card.shown.amount.decimal()).sum();
    let mut uncovered = issued - total(&withdrawals, |_| true) - funds.cover();
    let sold = Vec::from_iter(cards.iter().filter(|card| is_sold(card)).map(|card| card.shown.balance.decimal()));
    let is_unspent = sold.is_empty() || uncovered <= sold.iter().sum::<Decimal>();
    for cause in causes.iter().filter(|cause| !cause.has_failed()) {
        let earlier = total(&withdrawals, |it| it.cause.as_ref() == Some(&cause.key));
        let part = uncovered.min(cause.standing - earlier).max(Decimal::ZERO);
        collect(tx, order_id, rounded(part, currency)?, Some(&cause.key)).await?;
        uncovered -= part;
    }
    collect(tx, order_id, rounded(uncovered, currency)?, None).await?;
    Ok(is_unspent)
}

/// Settles the orders whose cards paid for this one, directly or through other cards. Call it after this order has put
/// value on a card, because they may lack that value.
pub(crate) async fn settle_funders(tx: &Transaction, order_id: OrderId) -> Result<(), StoreError> {
    for funder in repository::funders(tx, order_id).await? {
        Box::pin(settle(tx, funder)).await?;
    }
    Ok(())
}

/// Gives back what an order's failed refunds took. Returns all its refunds.
async fn reverse_failed(tx: &Transaction, order_id: OrderId, currency: Currency) -> Result<Vec<Cause>, StoreError> {
    let causes = repository::causes(tx, order_id).await?;
    for withdrawal in repository::withdrawals(tx, order_id).await? {
        let failed = causes.iter().find(|it| it.has_failed() && withdrawal.cause.as_ref() == Some(&it.key));
        let Some(cause) = failed else { continue };
        let Some(card) = lock(tx, &[withdrawal.card]).await?.pop() else { continue };
        let room = card.shown.amount.minus(card.shown.balance)?;
        let due = rounded(withdrawal.taken * cause.failed_share(), room.currency())?.decimal() - withdrawal.reversed;
        let amount = rounded(due.min(room.decimal()), room.currency())?;
        if amount.minor() > 0 {
            let value = withdrawal.value * (amount.decimal() / (withdrawal.taken - withdrawal.reversed));
            let reversal = Entry {
                kind: GiftCardTransactionKind::Refunded,
                order_amount: (currency != amount.currency()).then_some(rounded(value, currency)?),
                order_id: Some(order_id),
                cause: withdrawal.cause,
                ..card.withdrawal(amount)
            };
            post(tx, &[reversal]).await?;
        }
    }
    Ok(causes)
}

/// Takes up to `amount` off an order's cards, the bought ones first. Spent value is followed to the cards of the orders
/// that it paid for, at the exchange rate of that payment.
async fn collect(tx: &Transaction, origin: OrderId, amount: Money, cause: Option<&str>) -> Result<(), StoreError> {
    if amount.minor() <= 0 {
        return Ok(());
    }
    let (currency, mut left) = (amount.currency(), amount.decimal());
    let earlier = repository::withdrawals(tx, origin).await?;
    // Oldest first: each order with the most that it can owe in `currency`, and the rate to its own currency.
    let mut orders = BTreeMap::from([(origin, (left + total(&earlier, |_| true), Decimal::ONE))]);
    for _ in 0..=MAX_FOLLOWED {
        let Some((order_id, (mut limit, rate))) = orders.pop_first().filter(|_| left > Decimal::ZERO) else { break };
        let cards = lock_of_order(tx, order_id).await?;
        limit -= total(&earlier, |it| cards.iter().any(|card| card.shown.id == it.card));
        let (sold, credit): (Vec<Card>, Vec<Card>) = cards.into_iter().partition(is_sold);
        for cards in [sold, credit] {
            let Some(own) = cards.first().map(|card| card.shown.amount.currency()) else { continue };
            for entry in model::proportional_withdrawals(&cards, rounded(left.min(limit) * rate, own)?)? {
                let value = rounded(entry.amount.decimal() / rate, currency)?;
                (left, limit) = (left - value.decimal(), limit - value.decimal());
                let order_amount = (own != currency).then_some(value);
                post(tx, &[Entry { order_id: Some(origin), order_amount, cause: cause.map(str::to_owned), ..entry }])
                    .await?;
            }
        }
        for spent in repository::spending(tx, order_id).await? {
            let later = orders.entry(spent.order_id).or_insert((Decimal::ZERO, rate * (spent.paid / spent.debited)));
            later.0 += limit.min(spent.debited / rate);
        }
    }
    Ok(())
}

fn is_sold(card: &Card) -> bool {
    card.shown.source == GiftCardSource::Sold
}

fn total(withdrawals: &[Withdrawal], is_counted: impl Fn(&&Withdrawal) -> bool) -> Decimal {
    withdrawals.iter().filter(is_counted).map(|withdrawal| withdrawal.value).sum()
}

fn rounded(amount: Decimal, currency: Currency) -> Result<Money, MoneyError> {
    Money::from_decimal(amount.max(Decimal::ZERO).round_dp(currency.digits()), currency)
}
