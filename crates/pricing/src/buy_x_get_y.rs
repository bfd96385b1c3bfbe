//! Buy X, get Y: the choice of the units that qualify and the units that are discounted.

use std::num::NonZeroU32;

use crate::arithmetic::share;
use crate::{Line, Selection};

/// Limits a discount to some of its eligible units, in return for buying others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BuyXGetY {
    /// Number of units to buy.
    pub buy: NonZeroU32,
    /// Number of further units that are discounted.
    pub get: NonZeroU32,
    /// Maximum number of times that it applies to one cart.
    pub max_per_order: Option<u32>,
    /// The products to buy; `None` for the discount's eligible products.
    pub selection: Option<Selection>,
}

/// The units of a cart that take part in a [`BuyXGetY`].
pub(crate) struct Matched {
    /// The number of discounted units of each line of the cart.
    pub discounted: Vec<u32>,
    /// The amount of those units.
    pub amount: i64,
    /// The positions of the lines with qualifying or discounted units.
    pub lines: Vec<usize>,
}

impl BuyXGetY {
    /// Applies the offer as often as possible, to the cheapest `eligible` units. No unit counts twice. Returns `None` if
    /// there are too few units.
    pub(crate) fn choose(&self, lines: &[Line], amounts: &[i64], eligible: &[usize]) -> Option<Matched> {
        let is_eligible = |at: usize| eligible.binary_search(&at).is_ok();
        let qualifies = |at: usize| match &self.selection {
            Some(selection) => !lines[at].is_gift_card() && selection.contains(&lines[at]),
            None => is_eligible(at),
        };
        let units = |counts: &dyn Fn(usize) -> bool| -> u32 {
            (0..lines.len()).filter(|at| counts(*at)).map(|at| lines[at].quantity).sum()
        };
        let (buy, get) = (self.buy.get(), self.get.get());
        let times = (units(&qualifies) / buy)
            .min(units(&is_eligible) / get)
            .min(units(&|at| qualifies(at) || is_eligible(at)) / (buy + get))
            .min(self.max_per_order.unwrap_or(u32::MAX));
        if times == 0 {
            return None;
        }
        let mut cheapest_first: Vec<usize> = (0..lines.len()).collect();
        cheapest_first.sort_by_key(|at| amounts[*at] / i64::from(lines[*at].quantity));

        let (mut to_buy, mut to_get) = (times * buy, times * get);
        let mut spare = units(&qualifies) - to_buy;
        let mut matched = Matched { discounted: vec![0; lines.len()], amount: 0, lines: Vec::new() };
        for &at in cheapest_first.iter().filter(|at| is_eligible(**at)) {
            let mut taken = lines[at].quantity.min(to_get);
            if qualifies(at) {
                taken = taken.min(spare);
                spare -= taken;
            }
            to_get -= taken;
            matched.discounted[at] = taken;
            matched.amount += share(amounts[at], taken.into(), lines[at].quantity.into());
        }
        for &at in cheapest_first.iter().rev() {
            let bought = if qualifies(at) { to_buy.min(lines[at].quantity - matched.discounted[at]) } else { 0 };
            to_buy -= bought;
            if bought + matched.discounted[at] > 0 {
                matched.lines.push(at);
            }
        }
        matched.lines.sort_unstable();
        Some(matched)
    }
}
