//! Taking discounts off a cart, and allocating them to its lines. All amounts are in minor units.

use domain::{AppliedDiscount, Currency, DiscountId, DiscountTarget, DiscountValue, Money, MoneyError};

use crate::arithmetic::{HUNDRED_PERCENT, allocate, share};
use crate::buy_x_get_y::{Matched, Units};
use crate::discounts::Candidate;
use crate::tax::gross_shipping;
use crate::variants::Variant;
use crate::{Line, ShippingMethod, Skipped, goods};

/// The amounts of a cart before and after its discounts.
pub(crate) struct Reductions {
    pub currency: Currency,
    /// Each line before discounts.
    pub original: Vec<i64>,
    /// Each line after discounts.
    pub left: Vec<i64>,
    /// Shipping after discounts.
    pub shipping: i64,
    /// Whether the tax in shipping is rounded by itself, so that its net price is kept.
    pub rounds_shipping_tax: bool,
    pub applied: Vec<AppliedDiscount>,
}

impl Reductions {
    pub fn new(currency: Currency, lines: &[Line]) -> Result<Reductions, MoneyError> {
        let amounts = lines.iter().map(|line| line.unit_price.times(line.quantity)).collect::<Result<Vec<_>, _>>()?;
        // Once the sum is known to be in range, no later sum can overflow.
        Money::sum(currency, amounts.iter().copied())?;
        let original: Vec<i64> = amounts.into_iter().map(Money::minor).collect();
        let left = original.clone();
        Ok(Reductions { currency, left, original, shipping: 0, rounds_shipping_tax: false, applied: Vec::new() })
    }
}

/// A cart while discounts are applied to its variants.
///
/// Buy X, get Y reduces only the discounted units at first, so that later discounts see the prices that the shopper
/// sees. In the end the qualifying variants share that saving, so returning them does not leave the other units free.
pub(crate) struct Discounting<'a> {
    lines: &'a [Line],
    variants: &'a [Variant<'a>],
    result: Reductions,
    /// Each variant after the discounts so far.
    left: Vec<i64>,
    /// Each variant's units that no buy X, get Y has discounted yet.
    available: Vec<Units>,
    /// The variants of each buy X, get Y, and their amounts before it.
    shared: Vec<(Vec<usize>, Vec<i64>)>,
}

impl<'a> Discounting<'a> {
    pub fn new(currency: Currency, lines: &'a [Line], variants: &'a [Variant<'a>]) -> Result<Self, MoneyError> {
        let result = Reductions::new(currency, lines)?;
        let left: Vec<i64> = variants.iter().map(|it| it.line.unit_price.minor() * i64::from(it.quantity)).collect();
        let available =
            variants.iter().zip(&left).map(|(it, left)| Units { count: it.quantity, amount: *left }).collect();
        Ok(Discounting { lines, variants, result, left, available, shared: Vec::new() })
    }

    /// Applies the candidates in the given order, prices shipping, and returns the skipped discounts.
    pub fn apply_all(
        &mut self,
        candidates: &[Candidate<'_>],
        method: Option<&ShippingMethod>,
    ) -> Result<Vec<(DiscountId, Skipped)>, MoneyError> {
        let mut skipped = Vec::new();
        for target in [DiscountTarget::Product, DiscountTarget::Order, DiscountTarget::Shipping] {
            let before = self.left.clone();
            if target == DiscountTarget::Shipping {
                self.result.shipping = method.map_or(0, |method| method.cost(goods(self.lines, before.iter().sum())));
                if method.is_some_and(|method| method.excludes_tax) {
                    self.result.shipping = gross_shipping(self.result.shipping, self.variants);
                    self.result.rounds_shipping_tax = true;
                }
            }
            for candidate in candidates.iter().filter(|candidate| candidate.discount.target == target) {
                let checked = candidate.check(self.result.currency, self.variants, &before);
                match checked.and_then(|()| self.matched(candidate)) {
                    Ok(matched) => skipped.extend(self.apply(candidate, &matched)?),
                    Err(reason) => skipped.push((candidate.discount.id, reason)),
                }
            }
        }
        Ok(skipped)
    }

    /// Applies a discount of an earlier breakdown to the same lines. A shipping discount is only recorded.
    pub fn repeat(&mut self, mut discount: AppliedDiscount) -> Result<(), MoneyError> {
        if discount.target != DiscountTarget::Shipping {
            let is_listed = |at: &usize| u32::try_from(*at).is_ok_and(|at| discount.lines.contains(&at));
            let is_eligible =
                |at: &usize| discount.lines.is_empty() || self.variants[*at].positions.iter().any(is_listed);
            let matched =
                self.agreed((0..self.variants.len()).filter(is_eligible).collect(), &discount.discounted_units);
            let value = discount.percent.map_or(DiscountValue::Amount(discount.amount), DiscountValue::Percent);
            discount.amount = Money::from_minor(self.reduce(discount.target, value, &matched), self.result.currency)?;
        }
        self.result.applied.push(discount);
        Ok(())
    }

    /// Allocates the savings to the lines.
    pub fn finish(mut self) -> Reductions {
        for (variants, before) in self.shared.iter().rev() {
            let saved = before.iter().sum::<i64>() - variants.iter().map(|at| self.left[*at]).sum::<i64>();
            for ((at, amount), part) in variants.iter().zip(before).zip(allocate(saved, before)) {
                self.left[*at] = amount - part;
            }
        }
        for (variant, left) in self.variants.iter().zip(&self.left) {
            let before: Vec<i64> = variant.positions.iter().map(|at| self.result.original[*at]).collect();
            for (at, part) in variant.positions.iter().zip(allocate(before.iter().sum::<i64>() - left, &before)) {
                self.result.left[*at] -= part;
            }
        }
        self.result
    }

    fn matched(&self, candidate: &Candidate<'_>) -> Result<Matched, Skipped> {
        let Candidate { discount, eligible, qualifying, excluded } = candidate;
        match &discount.buy_x_get_y {
            None => Ok(Matched { variants: eligible.clone(), discounted: Vec::new() }),
            Some(offer) if !offer.agreed_units.is_empty() => Ok(self.agreed(eligible.clone(), &offer.agreed_units)),
            Some(offer) => offer.choose(&self.available, eligible, qualifying).ok_or(match excluded.is_empty() {
                true => Skipped::BelowQuantity(offer.buy.get() + offer.get.get()),
                false => Skipped::SaleItems,
            }),
        }
    }

    /// Restores a match from the discounted `units` of each line.
    fn agreed(&self, variants: Vec<usize>, units: &[u32]) -> Matched {
        let sum = |at: &usize| self.variants[*at].positions.iter().filter_map(|line| units.get(*line)).sum::<u32>();
        let discounted = if units.is_empty() { Vec::new() } else { variants.iter().map(sum).collect() };
        Matched { variants, discounted }
    }

    /// Applies a discount whose conditions hold, or skips it if it saves nothing.
    fn apply(
        &mut self,
        candidate: &Candidate<'_>,
        matched: &Matched,
    ) -> Result<Option<(DiscountId, Skipped)>, MoneyError> {
        let discount = candidate.discount;
        let saved = self.reduce(discount.target, discount.value, matched);
        if saved == 0 {
            return Ok(Some((discount.id, Skipped::NothingToSave)));
        }
        let mut lines = Vec::new();
        if matched.variants.len() < self.variants.len() {
            let positions = matched.variants.iter().flat_map(|at| &self.variants[*at].positions);
            lines.extend(positions.filter_map(|at| u32::try_from(*at).ok()));
            lines.sort_unstable();
        }
        let mut discounted_units = if matched.discounted.is_empty() { Vec::new() } else { vec![0; self.lines.len()] };
        for (at, mut units) in matched.variants.iter().zip(matched.discounted.iter().copied()) {
            for &line in &self.variants[*at].positions {
                discounted_units[line] = units.min(self.lines[line].quantity);
                units -= discounted_units[line];
            }
        }
        self.result.applied.push(AppliedDiscount {
            id: discount.id,
            name: discount.name.clone(),
            code: discount.code.clone(),
            app: discount.app.clone(),
            target: discount.target,
            percent: match discount.value {
                DiscountValue::Percent(percent) if discounted_units.is_empty() => Some(percent),
                DiscountValue::Percent(_) | DiscountValue::Amount(_) => None,
            },
            amount: Money::from_minor(saved, self.result.currency)?,
            lines,
            discounted_units,
        });
        Ok(None)
    }

    /// Takes a value off shipping, off whole variants or off some of their units, and returns the amount saved.
    fn reduce(&mut self, target: DiscountTarget, value: DiscountValue, matched: &Matched) -> i64 {
        if target == DiscountTarget::Shipping {
            let saved = saving(value, self.result.shipping);
            self.result.shipping -= saved;
            return saved;
        }
        let Matched { variants, discounted } = matched;
        let before: Vec<i64> = variants.iter().map(|at| self.left[*at]).collect();
        let taken: Vec<Units> =
            variants.iter().zip(discounted).map(|(at, count)| self.available[*at].first(*count)).collect();
        let bases = if taken.is_empty() { before.clone() } else { taken.iter().map(|units| units.amount).collect() };
        let saved = saving(value, bases.iter().sum());
        if saved == 0 {
            return 0;
        }
        for (nth, (&at, part)) in variants.iter().zip(allocate(saved, &bases)).enumerate() {
            self.left[at] -= part;
            let Units { count, amount } = self.available[at];
            self.available[at] = match taken.get(nth) {
                Some(taken) => Units { count: count - taken.count, amount: amount - taken.amount },
                None => Units { count, amount: share(amount, self.left[at], before[nth].max(1)) },
            };
        }
        if !taken.is_empty() {
            self.shared.push((variants.clone(), before));
        }
        saved
    }
}

fn saving(value: DiscountValue, base: i64) -> i64 {
    match value {
        DiscountValue::Percent(percent) => share(base, percent.millionths().into(), HUNDRED_PERCENT),
        DiscountValue::Amount(amount) => amount.minor().clamp(0, base),
    }
}
