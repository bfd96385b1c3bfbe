//! The price of a variant under the price lists that apply. No I/O.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use events::{CategoryId, Currency, Money, PriceListId};
use products_client::MAX_PRICE_MINOR;
use products_client::price_lists::PriceListTerms;
use products_client::prices::PriceTier;
use rust_decimal::{Decimal, RoundingStrategy};

use super::book::List;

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
    let regular = regular(facts, lists).or((facts.base.currency() == currency).then_some(stored));
    let regular_price = regular.map(|regular| regular.price);
    let offers: Vec<(&List, Money)> = lists
        .iter()
        .filter(|list| !list.is_regular() && !facts.is_gift_card && list.terms.min_quantity <= quantity.max(1))
        .filter_map(|list| Some((*list, offer(facts, list, currency, regular_price)?)))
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
fn regular(facts: &Facts, lists: &[&List]) -> Option<Resolved> {
    let candidates = lists.iter().filter(|list| list.is_regular()).filter_map(|list| {
        let fixed = fixed(facts, list).map(|price| Resolved::new(price, None));
        let convert = |amount| converted(facts, list, amount);
        let by_rate = || Some(Resolved::new(convert(facts.base.decimal())?, facts.compare_at.and_then(convert)));
        Some(((list.reach(), fixed.is_none(), Reverse(list.id)), fixed.or_else(by_rate)?))
    });
    candidates.min_by_key(|(rank, _)| *rank).map(|(_, resolved)| resolved)
}

fn offer(facts: &Facts, list: &List, currency: Currency, regular: Option<Money>) -> Option<Money> {
    let fixed = fixed(facts, list).filter(|price| price.currency() == currency);
    fixed.or_else(|| converted(facts, list, facts.base.decimal())).or_else(|| {
        let categories = &list.terms.category_ids;
        let is_covered = categories.is_empty() || categories.iter().any(|id| facts.categories.contains(id));
        let percent = list.terms.percent_off.filter(|_| is_covered)?.decimal();
        rounded(regular?.decimal() * (Decimal::ONE - percent / Decimal::ONE_HUNDRED), &list.terms, currency)
    })
}

fn fixed(facts: &Facts, list: &List) -> Option<Money> {
    let (_, amount) = facts.fixed.iter().find(|(id, _)| *id == list.id)?;
    Money::from_decimal(*amount, list.terms.currency_code).ok()
}

fn converted(facts: &Facts, list: &List, amount: Decimal) -> Option<Money> {
    let rate = list.terms.exchange_rate.filter(|_| list.terms.converts_from == Some(facts.base.currency()))?;
    rounded(amount.checked_mul(rate.0)?, &list.terms, list.terms.currency_code)
}

/// Rounds half up to a price that the terms allow. Only zero becomes zero. `None` above the highest price.
fn rounded(exact: Decimal, terms: &PriceListTerms, currency: Currency) -> Option<Money> {
    if exact.is_zero() {
        return Some(Money::zero(currency));
    }
    let (round_to, price_ending) =
        if terms.currency_code == currency { (terms.round_to, terms.price_ending) } else { (None, None) };
    let default_step = if price_ending.is_some() { Decimal::ONE } else { Decimal::new(1, currency.digits()) };
    let step = round_to.map_or(default_step, |step| step.0);
    let ending = price_ending.map_or(Decimal::ZERO, |ending| ending.0);
    let steps = (exact - ending).checked_div(step)?.round_dp_with_strategy(0, RoundingStrategy::MidpointAwayFromZero);
    let amount = (steps * step + ending).max(if ending.is_zero() { step } else { ending });
    Money::from_decimal(amount, currency).ok().filter(|price| price.minor() <= MAX_PRICE_MINOR)
}
