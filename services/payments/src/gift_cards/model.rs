//! Rules of gift cards. No I/O.

use std::cmp::Reverse;
use std::ops::Range;

use chrono::{DateTime, Datelike, NaiveDate, NaiveTime, TimeDelta, TimeZone, Utc};
use domain::rules::{length, lines};
use domain::{GiftCardId, GiftCardUse, Money, MoneyError, OrderId, ProductId, UserId};
use payments_client::gift_cards::{GiftCard, GiftCardPeriod, GiftCardSource, GiftCardTransactionKind};
use rust_decimal::Decimal;
use service::Error;
use uuid::Uuid;

use super::Owner;
use super::codes::Seed;

/// Highest value of a card that staff create, in major units.
const MAX_AMOUNT: i64 = 100_000_000;

/// A stored gift card.
pub(crate) struct Card {
    /// The card as staff see it, without its transactions.
    pub(super) shown: GiftCard,
    pub(super) seed: Seed,
    /// The key of the order line that sold it. Its column is `product_id`.
    pub(super) line_key: Option<ProductId>,
    /// Whether the order that bought it was cancelled or refunded in full. Such a card is empty and disabled.
    pub(super) revoked: bool,
}

impl Card {
    pub(super) fn can_pay(&self, used: &GiftCardUse, user: UserId) -> bool {
        let GiftCard { id, balance, disabled, .. } = self.shown;
        id == used.id
            && !disabled
            && used.proof == self.seed.proof(user)
            && used.debited().currency() == balance.currency()
            && (1..=balance.minor()).contains(&used.debited().minor())
    }

    pub(super) fn withdrawal(&self, amount: Money) -> Entry {
        let GiftCard { id: card, order_id, .. } = self.shown;
        Entry {
            id: Uuid::now_v7(),
            card,
            kind: GiftCardTransactionKind::Withdrawn,
            amount,
            order_amount: None,
            cause: None,
            order_id,
        }
    }
}

/// A card to issue.
pub(super) struct NewCard {
    pub source: GiftCardSource,
    pub amount: Money,
    pub test: bool,
    pub order: Option<(OrderId, UserId)>,
    pub line_key: Option<ProductId>,
    pub note: Option<String>,
}

impl NewCard {
    pub fn of(owner: &Owner, source: GiftCardSource, amount: Money) -> NewCard {
        let order = Some((owner.order_id, owner.user_id));
        NewCard { source, amount, test: owner.test, order, line_key: None, note: None }
    }
}

/// A ledger entry to post.
pub(super) struct Entry {
    /// The idempotency key.
    pub id: Uuid,
    pub card: GiftCardId,
    pub kind: GiftCardTransactionKind,
    /// Always positive: the kind gives the direction.
    pub amount: Money,
    /// The amount in the order's currency, unless that is the card's.
    pub order_amount: Option<Money>,
    pub order_id: Option<OrderId>,
    /// The [`Cause::key`] of a withdrawal or its reversal.
    pub cause: Option<String>,
}

/// The money behind an order's cards.
pub(super) struct Funds {
    /// Captures less all refunds. Negative after a chargeback of money that was refunded already.
    pub kept: Decimal,
    /// The refunds that became store credit.
    pub credited: Decimal,
    /// Whether the order was cancelled or has failed.
    pub has_ended: bool,
}

impl Funds {
    /// Returns whether nothing is left for the cards that the order bought.
    pub fn is_lost(&self) -> bool {
        self.has_ended || self.kept <= Decimal::ZERO
    }

    /// Returns the most that the order's cards and store credit may be worth, spent or not. A balance due covers
    /// nothing, as it may never be paid.
    pub fn cover(&self) -> Decimal {
        let money = if self.is_lost() { self.kept.min(Decimal::ZERO) } else { self.kept };
        (money + self.credited).max(Decimal::ZERO)
    }
}

/// A refund or chargeback, over all payments of its order.
pub(super) struct Cause {
    /// Its id, or its reference if it began at the provider.
    pub key: String,
    /// The part that is pending or has succeeded.
    pub standing: Decimal,
    pub failed: Decimal,
}

impl Cause {
    /// Returns the share that has failed, from 0 to 1.
    pub fn failed_share(&self) -> Decimal {
        if self.standing.is_zero() { Decimal::ONE } else { self.failed / (self.failed + self.standing) }
    }

    /// Returns whether any part has failed.
    pub fn has_failed(&self) -> bool {
        !self.failed_share().is_zero()
    }
}

/// Takes `amount` off the cards, the fullest and then the newest first. Returns `None` if they have less.
pub(super) fn withdrawals(mut cards: Vec<&Card>, amount: Money) -> Result<Option<Vec<Entry>>, MoneyError> {
    cards.sort_by_key(|card| Reverse((card.shown.balance.minor(), card.shown.id)));
    let (mut left, mut entries) = (amount.minor(), Vec::new());
    for card in cards {
        let part = left.min(card.shown.balance.minor());
        if part > 0 {
            entries.push(card.withdrawal(Money::from_minor(part, amount.currency())?));
            left -= part;
        }
    }
    Ok((left <= 0).then_some(entries))
}

/// Takes up to `amount` off the cards in proportion to their balances, as orders splits a plain refund over its lines.
pub(super) fn proportional_withdrawals(cards: &[Card], amount: Money) -> Result<Vec<Entry>, MoneyError> {
    let mut balances: i64 = cards.iter().map(|card| card.shown.balance.minor()).sum();
    let (mut left, mut entries) = (amount.minor().clamp(0, balances), Vec::new());
    for card in cards.iter().filter(|card| !card.shown.balance.is_zero()) {
        let balance = card.shown.balance.minor();
        let part = i128::from(left) * i128::from(balance) / i128::from(balances);
        let part = i64::try_from(part).expect("a part is at most its card's balance");
        if part > 0 {
            entries.push(card.withdrawal(Money::from_minor(part, amount.currency())?));
        }
        (left, balances) = (left - part, balances - balance);
    }
    Ok(entries)
}

pub(super) fn check_amount(amount: Money) -> Result<(), Error> {
    if amount.minor() > 0 && amount.decimal() <= Decimal::from(MAX_AMOUNT) {
        return Ok(());
    }
    Err(Error::invalid("amount", "out_of_range", "must be more than 0, and at most 100,000,000"))
}

pub(super) fn check_text(field: &str, text: Option<&str>, max_chars: usize) -> Result<(), Error> {
    let text = text.unwrap_or_default();
    if length(text) > max_chars {
        return Err(Error::invalid(field, "too_long", format!("must be at most {max_chars} characters")));
    }
    lines(max_chars)(text, &()).map_err(|error| Error::invalid(field, "invalid", error.to_string()))
}

/// Returns the time that a period's days span in a time zone.
pub(super) fn span(period: GiftCardPeriod, zone: &impl TimeZone) -> Result<Range<DateTime<Utc>>, Error> {
    for (field, day) in [("from", period.from), ("to", period.to)] {
        if !(1..=9999).contains(&day.year()) {
            return Err(Error::invalid(field, "out_of_range", "must be in the years 1 to 9999"));
        }
    }
    if period.to < period.from {
        return Err(Error::invalid("to", "out_of_range", "must not be before `from`"));
    }
    // A change of the clocks can skip midnight.
    let start = |day: NaiveDate| {
        let midnight = day.and_time(NaiveTime::MIN);
        let first = (0..=24).find_map(|hour| zone.from_local_datetime(&(midnight + TimeDelta::hours(hour))).earliest());
        first.map_or(midnight.and_utc(), |first| first.to_utc())
    };
    Ok(start(period.from)..start(period.to + TimeDelta::days(1)))
}
