//! The price and the free shipping threshold that orders show. Orders come newest first.

use std::cmp::Reverse;

use domain::Money;
use rust_decimal::Decimal;

use super::shipments::Shipment;
use super::{ENOUGH, LATEST, grouped, present};

/// The present price that most orders paid. If prices vary, as a carrier's do, one that a fifth of them exceeded at most.
/// `None` if no order paid.
pub fn usual_price(orders: &[&Shipment]) -> Option<Money> {
    let paid = Vec::from_iter(orders.iter().copied().filter(|it| !it.is_free()));
    let mut paid = present(&paid, |it| it.price.decimal()).to_vec();
    paid.sort_by_key(|it| Reverse(it.price.minor()));
    let commonest = grouped(&paid, |it| it.price.minor()).into_values().max_by_key(Vec::len)?;
    Some(if commonest.len() * 3 >= paid.len() { commonest[0].price } else { paid[paid.len() / 5].price })
}

/// Orders on both sides of the subtotal that best separates the free ones from those that paid.
pub struct Split<'a> {
    /// The smallest free order above it. [`Decimal::MAX`] if it is best to call none free.
    lowest: Decimal,
    pub orders: &'a [&'a Shipment],
}

impl<'a> Split<'a> {
    pub fn new(orders: &'a [&'a Shipment]) -> Split<'a> {
        let candidates = orders.iter().filter(|it| it.is_free()).map(|it| it.goods);
        let best = candidates.chain([Decimal::MAX]).min_by_key(|&lowest| (errors(orders, lowest), Reverse(lowest)));
        Split { lowest: best.unwrap_or(Decimal::MAX), orders }
    }

    /// The split of only the latest orders, if several of them show that the threshold was raised or ended.
    pub fn present(self) -> Split<'a> {
        let gain = |it: &Split<'_>| errors(it.orders, self.lowest) - errors(it.orders, it.lowest);
        let latest = (1..=self.orders.len().min(LATEST)).map(|count| Split::new(&self.orders[..count]));
        let raised = latest.filter(|it| it.lowest > self.lowest && gain(it) >= ENOUGH);
        raised.min_by_key(|it| Reverse(gain(it))).unwrap_or(self)
    }

    /// The numbers of free orders and of those that paid: below the split, and above it.
    fn counts(&self) -> [[usize; 2]; 2] {
        let mut counts = [[0; 2]; 2];
        self.orders.iter().for_each(|it| counts[usize::from(it.goods >= self.lowest)][usize::from(!it.is_free())] += 1);
        counts
    }

    /// Whether small orders had to pay. Otherwise those that paid chose to, as for a faster service.
    pub fn has_minimum(&self) -> bool {
        let [[free_below, paid_below], [_, paid_above]] = self.counts();
        let shown = paid_below.saturating_sub(free_below);
        shown >= ENOUGH || shown * 2 > paid_below + paid_above
    }

    /// A round amount up to 15 % below the smallest free order, and above the smaller orders that paid. `None` unless
    /// it explains two thirds of the free orders, at least two, and at most a fifth of the orders above it paid.
    pub fn threshold(&self) -> Option<Money> {
        let [[free_below, _], [free, paid]] = self.counts();
        if free < 2 || free < 2 * free_below || free < 4 * paid {
            return None;
        }
        let below = self.orders.iter().filter(|it| !it.is_free() && it.goods < self.lowest).map(|it| it.goods);
        let floor = below.fold(self.lowest * Decimal::new(85, 2), Decimal::max);
        let steps = [10_000, 5000, 1000, 500, 100, 50, 25, 10, 5, 1].map(Decimal::from);
        let amount = steps.into_iter().map(|step| (self.lowest / step).floor() * step).find(|&amount| amount > floor);
        Money::from_decimal(amount.unwrap_or(self.lowest), self.orders[0].price.currency()).ok()
    }
}

/// The number of orders that contradict free shipping from a subtotal.
fn errors(orders: &[&Shipment], lowest: Decimal) -> usize {
    orders.iter().filter(|it| it.is_free() != (it.goods >= lowest)).count()
}
