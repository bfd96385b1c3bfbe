//! The price of a variant under the price lists that apply. No I/O.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use domain::{CategoryId, Currency, Money, PriceListId};
use products_client::prices::PriceTier;
use rust_decimal::Decimal;

use super::book::List;
use super::rounding::{Rounding, reduced};

/// The data of a variant on which its price depends.
#[derive(Debug, Clone)]
pub struct Facts {
    pub base: Money,
    /// The stored compare-at price, in the currency of `base`.
    pub compare_at: Option<Decimal>,
    pub fixed: Vec<(PriceListId, Decimal)>,
    /// Those of the lists' categories that contain the variant, also through a subcategory or a rule.
    pub categories: Vec<CategoryId>,
    /// A gift card is worth its price, so it is never reduced.
    pub is_gift_card: bool,
}

/// A unit price.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Resolved {
    pub price: Money,
    /// Always higher than `price`.
    pub compare_at_price: Option<Money>,
}

impl Resolved {
    fn new(price: Money, compare_at: Option<Money>) -> Resolved {
        Resolved { price, compare_at_price: compare_at.filter(|higher| higher.minor() > price.minor()) }
    }
}

/// Returns the unit price for a quantity: the lowest of the regular price and each other list's offer. `lists` are
/// those that apply to a shopper who pays in `currency`. A variant of which one unit has no price in it keeps
/// its stored prices.
pub fn price(facts: &Facts, lists: &[&List], currency: Currency, quantity: u32) -> Resolved {
    let compare_at = facts.compare_at.and_then(|amount| Money::from_decimal(amount, facts.base.currency()).ok());
    let stored = Resolved::new(facts.base, compare_at);
    let (regular, rate) = regular(facts, lists).unzip();
    let regular = regular.or((facts.base.currency() == currency).then_some(stored));
    let regular_price = regular.map(|regular| regular.price);
    let market = Market { facts, lists, currency, regular: regular_price, rate: rate.flatten() };
    let offers: Vec<(&List, Money)> = lists
        .iter()
        .filter(|list| !list.is_regular() && !facts.is_gift_card && list.terms.min_quantity <= quantity.max(1))
        .filter_map(|list| Some((*list, market.offer(list)?)))
        .collect();
    let lowest = |counts: fn(&List) -> bool| {
        let prices = offers.iter().filter(|(list, _)| counts(list)).map(|(_, price)| *price);
        prices.chain(regular_price).min_by_key(|price| price.minor())
    };
    let Some(price) = lowest(|list| list.terms.min_quantity == 1).and(lowest(|_| true)) else { return stored };
    let without_sales = lowest(|list| !list.is_dated()).filter(|usual| *usual != price);
    Resolved::new(price, without_sales.or(regular.and_then(|regular| regular.compare_at_price)))
}

/// Returns the quantities at which the price falls.
pub fn tiers(facts: &Facts, lists: &[&List], currency: Currency) -> Vec<PriceTier> {
    let quantities = BTreeSet::from_iter(lists.iter().map(|list| list.terms.min_quantity).chain([1]));
    let tier = |min_quantity| PriceTier { min_quantity, price: price(facts, lists, currency, min_quantity).price };
    let mut tiers: Vec<PriceTier> = quantities.into_iter().map(tier).collect();
    tiers.dedup_by_key(|tier| tier.price);
    tiers.split_off(1)
}

/// The regular list with the fewest countries wins, then a fixed price over a converted one, then the newest list.
/// Also returns the exchange rate, if the price was converted.
fn regular(facts: &Facts, lists: &[&List]) -> Option<(Resolved, Option<Decimal>)> {
    let candidates = lists.iter().filter(|list| list.is_regular()).filter_map(|list| {
        let fixed = fixed(facts, list).map(|price| (Resolved::new(price, None), None));
        let by_rate = || rate(facts, list).and_then(|rate| Some((converted(facts, list, rate)?, Some(rate))));
        Some(((list.reach(), fixed.is_none(), Reverse(list.id)), fixed.or_else(by_rate)?))
    });
    candidates.min_by_key(|(rank, _)| *rank).map(|(_, resolved)| resolved)
}

/// Converts the stored prices. If rounding would make the two equal, the price keeps its share of the higher one.
fn converted(facts: &Facts, list: &List, rate: Decimal) -> Option<Resolved> {
    let (currency, base) = (list.terms.currency_code, facts.base.decimal());
    let rounding = Rounding::of(&list.terms, currency);
    let convert =
        |amount: Decimal| rounding.unwrap_or(Rounding::to_minor_unit(currency)).nearest(amount.checked_mul(rate)?);
    let (mut price, compare_at) = (convert(base)?, facts.compare_at.and_then(convert));
    if let Some(higher) = facts.compare_at.filter(|higher| *higher > base && compare_at == Some(price)) {
        price = reduced(price.decimal() * base / higher, price, &[rounding])?;
    }
    Some(Resolved::new(price, compare_at))
}

/// A variant in a shopper's market, for which lists make offers.
struct Market<'a> {
    facts: &'a Facts,
    lists: &'a [&'a List],
    currency: Currency,
    regular: Option<Money>,
    /// The exchange rate that gave the regular price.
    rate: Option<Decimal>,
}

impl Market<'_> {
    fn offer(&self, list: &List) -> Option<Money> {
        let Market { facts, currency, .. } = *self;
        if let Some(price) = self.local_price(list) {
            return Some(price);
        }
        let own = Rounding::of(&list.terms, currency);
        let regular_lists = self.lists.iter().filter(|list| list.is_regular());
        let rounded_lists = regular_lists.filter_map(|list| Some((list, Rounding::of(&list.terms, currency)?)));
        let general = rounded_lists.min_by_key(|(list, _)| (list.reach(), Reverse(list.id))).map(|(_, it)| it);
        if let Some(rate) = rate(facts, list) {
            let rounding = own.or(general).unwrap_or(Rounding::to_minor_unit(currency));
            return rounding.nearest(facts.base.decimal().checked_mul(rate)?);
        }
        let regular = self.regular?;
        let exact = self.converted_price(list).or_else(|| {
            let categories = &list.terms.category_ids;
            let is_covered = categories.is_empty() || categories.iter().any(|id| facts.categories.contains(id));
            let percent = list.terms.percent_off.filter(|_| is_covered)?.decimal();
            Some(regular.decimal() * (Decimal::ONE - percent / Decimal::ONE_HUNDRED))
        })?;
        reduced(exact, regular, &[own, general]).filter(|_| exact < regular.decimal())
    }

    fn local_price(&self, list: &List) -> Option<Money> {
        fixed(self.facts, list).filter(|price| price.currency() == self.currency)
    }

    /// Converts a list's fixed price like the regular price. If that is fixed too, it falls by the same share. It reduces
    /// nothing if a list of the same kind has a fixed price in the shopper's currency.
    fn converted_price(&self, list: &List) -> Option<Decimal> {
        let base = self.facts.base;
        let price = fixed(self.facts, list).filter(|price| price.currency() == base.currency())?.decimal();
        let kind =
            |list: &List| (list.is_regular(), list.is_dated(), list.terms.customer_group_id, list.terms.min_quantity);
        let mut alike = self.lists.iter().filter(|other| kind(other) == kind(list));
        let regular = self.regular?.decimal();
        if price >= base.decimal() || alike.any(|other| self.local_price(other).is_some()) {
            return Some(regular);
        }
        let by_rate = self.rate.and_then(|rate| price.checked_mul(rate)).filter(|price| *price < regular);
        Some(by_rate.unwrap_or(regular * price / base.decimal()))
    }
}

fn fixed(facts: &Facts, list: &List) -> Option<Money> {
    let (_, amount) = facts.fixed.iter().find(|(id, _)| *id == list.id)?;
    Money::from_decimal(*amount, list.terms.currency_code).ok()
}

fn rate(facts: &Facts, list: &List) -> Option<Decimal> {
    Some(list.terms.exchange_rate.filter(|_| list.terms.converts_from == Some(facts.base.currency()))?.0)
}
