//! Shipping methods: their price, their limits and their tax rate.

use domain::{AppliedRate, ChosenShipping, Money, Percent};

use crate::{Line, Lines, goods, tax};

/// A shipping method. All limits are inclusive, and all amounts are in the cart's currency.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShippingMethod {
    /// The details that the order stores; `None` for a zone's default method that has none.
    pub details: Option<ChosenShipping>,
    /// The price.
    pub price: Money,
    /// Whether tax is added to the price although the lines' prices include it. That tax is rounded by itself.
    pub excludes_tax: bool,
    /// Subtotal after discounts from which shipping is free.
    pub free_from: Option<Money>,
    /// Minimum weight of the shipped lines.
    pub min_weight_grams: Option<u32>,
    /// Maximum weight of the shipped lines.
    pub max_weight_grams: Option<u32>,
    /// Minimum subtotal after discounts.
    pub min_subtotal: Option<Money>,
    /// Maximum subtotal after discounts.
    pub max_subtotal: Option<Money>,
}

/// The limit of a shipping method that a cart violates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unavailable {
    /// The cart weighs less than this many grams.
    BelowWeight(u32),
    /// The cart weighs more than this many grams.
    AboveWeight(u32),
    /// The subtotal is less than this.
    BelowSubtotal(Money),
    /// The subtotal is more than this.
    AboveSubtotal(Money),
    /// The cart has none of the method's shipping classes. Lines have no class, so the caller checks this.
    ShippingClass,
}

/// How a shipping zone taxes shipping.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ShippingTax {
    /// Shipping is split among the shipped goods' tax rates, by their net amounts.
    #[default]
    Proportional,
    /// All shipping has the highest rate of the shipped goods.
    HighestRate,
    /// Shipping is not taxed.
    Untaxed,
}

impl ShippingMethod {
    /// Returns a method without details or limits.
    pub fn flat(price: Money, free_from: Option<Money>) -> ShippingMethod {
        ShippingMethod {
            details: None,
            price,
            excludes_tax: false,
            free_from,
            min_weight_grams: None,
            max_weight_grams: None,
            min_subtotal: None,
            max_subtotal: None,
        }
    }

    /// Returns the cost before shipping discounts, in minor units.
    pub(crate) fn cost(&self, subtotal: i64) -> i64 {
        if self.free_from.is_some_and(|limit| subtotal >= limit.minor()) { 0 } else { self.price.minor() }
    }

    pub(crate) fn check(&self, lines: &[Line], subtotal: Money) -> Result<(), Unavailable> {
        let shipped = lines.iter().filter(|line| line.requires_shipping);
        let grams: u128 = shipped.map(|line| u128::from(line.weight_grams) * u128::from(line.quantity)).sum();
        let subtotal = goods(lines, subtotal.minor());
        let violations = [
            self.min_weight_grams.filter(|limit| grams < u128::from(*limit)).map(Unavailable::BelowWeight),
            self.max_weight_grams.filter(|limit| grams > u128::from(*limit)).map(Unavailable::AboveWeight),
            self.min_subtotal.filter(|limit| subtotal < limit.minor()).map(Unavailable::BelowSubtotal),
            self.max_subtotal.filter(|limit| subtotal > limit.minor()).map(Unavailable::AboveSubtotal),
        ];
        violations.into_iter().flatten().next().map_or(Ok(()), Err)
    }
}

/// Gives every taxed line the shipping rate that the zone's rule demands.
pub(crate) fn with_shipping_rates(lines: &[Line], rule: ShippingTax) -> Lines<'_> {
    let rate = match rule {
        ShippingTax::Proportional => return lines.into(),
        ShippingTax::HighestRate => {
            let shipped = lines.iter().filter(|line| line.requires_shipping);
            let rates = shipped.filter_map(|line| line.shipping_rate.as_ref().or(line.rate.as_ref()));
            rates.min_by_key(|rate| tax::key(Some(*rate))).cloned()
        }
        ShippingTax::Untaxed => Some(AppliedRate::plain(Percent::ZERO)),
    };
    // Untaxed shipping of untaxed goods has their category and reason.
    let differs = |own: &AppliedRate, rate: &AppliedRate| {
        own != rate && (own.percent != Percent::ZERO || rate.percent != Percent::ZERO)
    };
    let shipping_rate =
        |line: &Line| rate.clone().filter(|rate| line.rate.as_ref().is_some_and(|own| differs(own, rate)));
    lines.iter().map(|line| Line { shipping_rate: shipping_rate(line), ..line.clone() }).collect()
}
