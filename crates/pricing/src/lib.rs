//! Pricing: one pure function, [`price`], from cart lines to a price breakdown. Quotes and checkouts both call it.
//!
//! All arithmetic is in integer minor units. Every amount is rounded once and then allocated to its parts, so the parts
//! always add up. `docs/developers/catalogue.md` has the rules.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod arithmetic;
mod buy_x_get_y;
mod checkout;
mod context;
mod discounts;
pub mod gross_prices;
mod reductions;
pub mod refunds;
pub mod reverse_charge;
mod shipping;
mod tax;
mod variants;

use std::borrow::Cow;

use domain::{
    AppliedRate, CategoryId, Currency, DiscountId, GIFT_CARD_TAX_CLASS, Money, MoneyError, PriceBreakdown,
    ProductGroupId, ProductId,
};

pub use arithmetic::{HUNDRED_PERCENT, allocate, share};
pub use buy_x_get_y::BuyXGetY;
pub use checkout::{agreed_discounts, attach, breakdown_of, from_charges, with_lower_prices};
pub use context::{percent_discounts, percent_terms};
pub use discounts::{Discount, Selection, Skipped};
pub use shipping::{ShippingMethod, ShippingTax, Unavailable};
pub use tax::tax_on;

use discounts::Candidate;
use reductions::Discounting;

/// A cart line, with everything that affects its price.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// The product.
    pub product_id: ProductId,
    /// The product's group, if it is a variant.
    pub group_id: Option<ProductGroupId>,
    /// All categories that the product is listed in, also through a subcategory or a rule.
    pub category_ids: Vec<CategoryId>,
    /// Whether the shopper sees a struck-out price.
    pub on_sale: bool,
    /// Whether staff set the unit price, which the shop's automatic discounts then leave alone.
    pub priced_by_staff: bool,
    /// Price of one unit.
    pub unit_price: Money,
    /// Number of units.
    pub quantity: u32,
    /// Weight of one unit; 0 if unknown.
    pub weight_grams: u32,
    /// Whether the product is shipped.
    pub requires_shipping: bool,
    /// The product's tax class; `None` for the standard class.
    pub tax_class: Option<String>,
    /// The tax rate at the place of supply; `None` if the shop has no zones or the address is not known yet.
    pub rate: Option<AppliedRate>,
    /// The tax rate of the line's share of shipping, if it is not `rate`.
    pub shipping_rate: Option<AppliedRate>,
}

impl Line {
    /// Returns whether the line sells gift cards. They get no discount, and count towards no minimum or maximum.
    fn is_gift_card(&self) -> bool {
        self.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS)
    }
}

/// Returns a subtotal without its gift cards, in minor units.
fn goods(lines: &[Line], subtotal: i64) -> i64 {
    let cards = lines.iter().filter(|line| line.is_gift_card());
    subtotal - cards.map(|line| line.unit_price.minor() * i64::from(line.quantity)).sum::<i64>()
}

/// The input of [`price`].
#[derive(Debug, Clone, Copy)]
pub struct Basket<'a> {
    /// The currency of all lines and of the shipping method.
    pub currency: Currency,
    /// The lines, in the cart's order.
    pub lines: &'a [Line],
    /// The discounts that are valid now and have uses left, in any order, each at most once.
    pub discounts: &'a [&'a Discount],
    /// The shipping method; `None` if shipping costs nothing or the address is not known yet.
    pub shipping: Option<&'a ShippingMethod>,
    /// Whether prices include tax.
    pub tax_included: bool,
    /// How shipping is taxed.
    pub shipping_tax: ShippingTax,
}

/// The result of [`price`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Priced {
    /// The price.
    pub breakdown: PriceBreakdown,
    /// Each discount that is not in the breakdown, with the reason.
    pub skipped: Vec<(DiscountId, Skipped)>,
    /// Set if the cart is outside the limits of the shipping method. Such a cart must not be checked out.
    pub unavailable: Option<Unavailable>,
}

/// Prices a basket, in time proportional to lines times discounts.
///
/// All combinable discounts apply together, unless one that is not combinable gives a lower total alone. No total
/// depends on the order of the lines, or on the order or the ids of the discounts.
///
/// Errors: if an amount exceeds the range of `Money`, or is in another currency.
pub fn price(basket: &Basket<'_>) -> Result<Priced, MoneyError> {
    let method = basket.shipping.filter(|_| basket.lines.iter().any(|line| line.requires_shipping));
    let lines = shipping::with_shipping_rates(basket.lines, basket.shipping_tax);
    let variants = variants::variants(&lines, &[]);
    let (combinable, exclusive): (Vec<_>, Vec<_>) =
        Candidate::sorted(basket.discounts, &variants).into_iter().partition(|it| it.discount.combinable);

    let price_with = |candidates: &[Candidate<'_>]| {
        let mut cart = Discounting::new(basket.currency, &lines, &variants)?;
        let skipped = cart.apply_all(candidates, method)?;
        Ok::<_, MoneyError>((tax::finish(&lines, cart.finish(), basket.tax_included)?, skipped))
    };
    let (mut breakdown, mut skipped) = price_with(&combinable)?;
    for discount in exclusive {
        let (alone, unmet) = price_with(&[discount])?;
        if !unmet.is_empty() {
            skipped.extend(unmet);
            continue;
        }
        let is_better = alone.total.minor() < breakdown.total.minor();
        let loser = if is_better { std::mem::replace(&mut breakdown, alone) } else { alone };
        skipped.extend(loser.discounts.iter().map(|discount| (discount.id, Skipped::NotCombinable)));
    }
    breakdown.shipping_method = method.and_then(|method| method.details.clone());
    let unavailable = method.and_then(|method| method.check(basket.lines, breakdown.subtotal).err());
    Ok(Priced { breakdown, skipped, unavailable })
}

/// Lines that are copied only if they have to be changed.
type Lines<'a> = Cow<'a, [Line]>;

#[cfg(test)]
mod tests;
