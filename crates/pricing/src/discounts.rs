//! Discounts: their conditions, and their allocation to lines.

use std::collections::HashSet;

use events::{
    AppliedDiscount, CategoryId, Currency, DiscountId, DiscountTarget, DiscountValue, Money, MoneyError,
    ProductGroupId, ProductId,
};

use crate::arithmetic::{HUNDRED_PERCENT, allocate, share};
use crate::{BuyXGetY, Line, ShippingMethod, goods};

/// A discount with the conditions that depend on the cart. The caller checks dates and usage limits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Discount {
    /// Discount id.
    pub id: DiscountId,
    /// Name shown to the shopper.
    pub name: Option<String>,
    /// The code on the cart; `None` for an automatic discount.
    pub code: Option<String>,
    /// The amount that it reduces.
    pub target: DiscountTarget,
    /// Its size.
    pub value: DiscountValue,
    /// Among discounts with one target, lower numbers apply first.
    pub priority: i32,
    /// Whether it may apply together with other discounts.
    pub combinable: bool,
    /// The eligible products; `None` for all.
    pub selection: Option<Selection>,
    /// Minimum sum of the eligible lines: before discounts for a product discount, after product discounts for an order
    /// discount, and after both for a shipping discount.
    pub min_subtotal: Option<Money>,
    /// Minimum number of eligible units.
    pub min_quantity: Option<u32>,
    /// Limits a product discount to the units that others qualify for.
    pub buy_x_get_y: Option<BuyXGetY>,
}

/// A set of products. A line is in it if any of its ids is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    /// Single products or variants.
    pub product_ids: HashSet<ProductId>,
    /// Products with all their variants.
    pub group_ids: HashSet<ProductGroupId>,
    /// Categories. The caller adds their subcategories.
    pub category_ids: HashSet<CategoryId>,
}

impl Selection {
    pub(crate) fn contains(&self, line: &Line) -> bool {
        self.product_ids.contains(&line.product_id)
            || line.group_id.is_some_and(|id| self.group_ids.contains(&id))
            || line.category_ids.iter().any(|id| self.category_ids.contains(id))
    }
}

/// The reason why a discount was not applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Skipped {
    /// Its amount or minimum is in another currency than the cart.
    OtherCurrency,
    /// The cart has none of its products.
    NoEligibleProducts,
    /// The eligible lines add up to less than this minimum.
    BelowSubtotal(Money),
    /// The cart has fewer eligible units than this minimum.
    BelowQuantity(u32),
    /// It cannot be combined with another discount that saves at least as much.
    NotCombinable,
    /// Its conditions hold, but it would save nothing, for example because shipping is free.
    NothingToSave,
}

impl Discount {
    /// Returns whether the discount names products, groups or categories.
    pub fn selects_products(&self) -> bool {
        self.selection.is_some() || self.buy_x_get_y.as_ref().is_some_and(|offer| offer.selection.is_some())
    }

    /// Checks the conditions against the lines' `amounts`, and returns the positions of the eligible lines.
    fn eligible(&self, currency: Currency, lines: &[Line], amounts: &[i64]) -> Result<Vec<usize>, Skipped> {
        let fixed = match self.value {
            DiscountValue::Amount(amount) => Some(amount),
            DiscountValue::Percent(_) => None,
        };
        if fixed.iter().chain(&self.min_subtotal).any(|amount| amount.currency() != currency) {
            return Err(Skipped::OtherCurrency);
        }
        let is_eligible = |at: &usize| {
            !lines[*at].is_gift_card()
                && self.selection.as_ref().is_none_or(|selection| selection.contains(&lines[*at]))
        };
        let eligible: Vec<usize> = (0..lines.len()).filter(is_eligible).collect();
        if eligible.is_empty() && (self.selection.is_some() || !lines.is_empty()) {
            return Err(Skipped::NoEligibleProducts);
        }
        let sum: i64 = eligible.iter().map(|at| amounts[*at]).sum();
        let units: u64 = eligible.iter().map(|at| u64::from(lines[*at].quantity)).sum();
        match (self.min_subtotal, self.min_quantity) {
            (Some(minimum), _) if sum < minimum.minor() => Err(Skipped::BelowSubtotal(minimum)),
            (_, Some(minimum)) if units < u64::from(minimum) => Err(Skipped::BelowQuantity(minimum)),
            _ => Ok(eligible),
        }
    }
}

/// The amounts of a cart while discounts are applied to it, in minor units.
pub(crate) struct Reductions {
    pub currency: Currency,
    /// Each line before discounts.
    pub original: Vec<i64>,
    /// Each line after the discounts so far.
    pub left: Vec<i64>,
    /// Shipping after the discounts so far.
    pub shipping: i64,
    pub applied: Vec<AppliedDiscount>,
}

impl Reductions {
    pub fn new(currency: Currency, lines: &[Line]) -> Result<Reductions, MoneyError> {
        let amounts = lines.iter().map(|line| line.unit_price.times(line.quantity)).collect::<Result<Vec<_>, _>>()?;
        // Once the sum is known to be in range, no later sum can overflow.
        Money::sum(currency, amounts.iter().copied())?;
        let original: Vec<i64> = amounts.into_iter().map(Money::minor).collect();
        Ok(Reductions { currency, left: original.clone(), original, shipping: 0, applied: Vec::new() })
    }

    /// Applies `discounts` in the given order within each target, prices shipping, and returns the skipped discounts.
    pub fn apply_all(
        &mut self,
        discounts: &[&Discount],
        lines: &[Line],
        method: Option<&ShippingMethod>,
    ) -> Result<Vec<(DiscountId, Skipped)>, MoneyError> {
        let mut skipped = Vec::new();
        for target in [DiscountTarget::Product, DiscountTarget::Order, DiscountTarget::Shipping] {
            let before = self.left.clone();
            if target == DiscountTarget::Shipping {
                self.shipping = method.map_or(0, |method| method.cost(goods(lines, before.iter().sum())));
            }
            for discount in discounts.iter().filter(|discount| discount.target == target) {
                match discount.eligible(self.currency, lines, &before) {
                    Ok(eligible) => {
                        skipped.extend(self.apply(discount, lines, eligible)?.map(|reason| (discount.id, reason)))
                    }
                    Err(reason) => skipped.push((discount.id, reason)),
                }
            }
        }
        Ok(skipped)
    }

    /// Takes one discount off shipping or off the `eligible` lines, and returns the amount saved.
    pub fn reduce(&mut self, target: DiscountTarget, value: DiscountValue, eligible: &[usize]) -> i64 {
        if target == DiscountTarget::Shipping {
            let saved = saving(value, self.shipping);
            self.shipping -= saved;
            return saved;
        }
        let weights: Vec<i64> = eligible.iter().map(|at| self.left[*at]).collect();
        let saved = saving(value, weights.iter().sum());
        for (at, part) in eligible.iter().zip(allocate(saved, &weights)) {
            self.left[*at] -= part;
        }
        saved
    }

    /// Applies a discount whose conditions hold, or returns the reason why it saves nothing.
    fn apply(
        &mut self,
        discount: &Discount,
        lines: &[Line],
        eligible: Vec<usize>,
    ) -> Result<Option<Skipped>, MoneyError> {
        let (value, eligible, discounted_units) = match &discount.buy_x_get_y {
            None => (discount.value, eligible, Vec::new()),
            Some(offer) => {
                let Some(matched) = offer.choose(lines, &self.left, &eligible) else {
                    return Ok(Some(Skipped::BelowQuantity(offer.buy.get() + offer.get.get())));
                };
                // The qualifying lines share the saving, so returning them does not leave the other units free.
                let amount = Money::from_minor(saving(discount.value, matched.amount), self.currency)?;
                (DiscountValue::Amount(amount), matched.lines, matched.discounted)
            }
        };
        let saved = self.reduce(discount.target, value, &eligible);
        if saved == 0 {
            return Ok(Some(Skipped::NothingToSave));
        }
        let some = if eligible.len() == self.left.len() { Vec::new() } else { eligible };
        self.applied.push(AppliedDiscount {
            id: discount.id,
            name: discount.name.clone(),
            code: discount.code.clone(),
            target: discount.target,
            percent: match value {
                DiscountValue::Percent(percent) => Some(percent),
                DiscountValue::Amount(_) => None,
            },
            amount: Money::from_minor(saved, self.currency)?,
            lines: some.iter().filter_map(|at| u32::try_from(*at).ok()).collect(),
            discounted_units,
        });
        Ok(None)
    }
}

fn saving(value: DiscountValue, base: i64) -> i64 {
    match value {
        DiscountValue::Percent(percent) => share(base, percent.millionths().into(), HUNDRED_PERCENT),
        DiscountValue::Amount(amount) => amount.minor().clamp(0, base),
    }
}
