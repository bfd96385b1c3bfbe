//! Discounts: their conditions, and the order in which they apply.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::HashSet;

use domain::{
    AppDiscount, CategoryId, Currency, DiscountId, DiscountTarget, DiscountValue, ExchangeRates, Money, ProductGroupId,
    ProductId,
};

use crate::variants::Variant;
use crate::{BuyXGetY, Line};

/// A discount with the conditions that depend on the cart. The caller checks dates and usage limits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Discount {
    /// Discount id.
    pub id: DiscountId,
    /// Name shown to the shopper.
    pub name: Option<String>,
    /// The code on the cart; `None` for an automatic discount.
    pub code: Option<String>,
    /// Its origin, if an app gave it.
    pub app: Option<Box<AppDiscount>>,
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
    /// Whether lines on sale neither get the discount nor count towards its conditions.
    pub exclude_sale_items: bool,
    /// Minimum sum of the eligible lines: before discounts for a product discount, after product discounts for an order
    /// discount, and after both for a shipping discount.
    pub min_subtotal: Option<Money>,
    /// Minimum number of eligible units.
    pub min_quantity: Option<u32>,
    /// Limits a product discount to the units that others qualify for.
    pub buy_x_get_y: Option<BuyXGetY>,
    /// The shipping countries to which it is limited; empty for all. The caller checks them.
    pub country_codes: Vec<String>,
}

/// A set of products. A line is in it if any of its ids is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    /// Single products or variants.
    pub product_ids: HashSet<ProductId>,
    /// Products with all their variants.
    pub group_ids: HashSet<ProductGroupId>,
    /// Categories.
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
    /// Its amount or minimum is in another currency than the cart, and there is no exchange rate.
    OtherCurrency,
    /// It is limited to other shipping countries, or the country is not known yet.
    OtherCountry,
    /// The cart has none of its products.
    NoEligibleProducts,
    /// It excludes sale items, and the other items do not meet its conditions.
    SaleItems,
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
    /// Returns a combinable discount without a name or conditions.
    pub fn plain(id: DiscountId, target: DiscountTarget, value: DiscountValue) -> Discount {
        Discount {
            id,
            name: None,
            code: None,
            app: None,
            target,
            value,
            priority: 0,
            combinable: true,
            selection: None,
            exclude_sale_items: false,
            min_subtotal: None,
            min_quantity: None,
            buy_x_get_y: None,
            country_codes: Vec::new(),
        }
    }

    /// Returns whether the discount is valid for shipping to a country, which may not be known yet.
    pub fn is_valid_in(&self, country_code: Option<&str>) -> bool {
        self.country_codes.is_empty() || self.country_codes.iter().any(|code| Some(code.as_str()) == country_code)
    }

    /// Returns whether the discount leaves out some products.
    pub fn selects_products(&self) -> bool {
        self.exclude_sale_items
            || self.selection.is_some()
            || self.buy_x_get_y.as_ref().is_some_and(|offer| offer.selection.is_some())
    }

    /// Returns whether the discount depends on [`Line::category_ids`] or [`Line::on_sale`].
    pub fn needs_listing(&self) -> bool {
        let qualifying = self.buy_x_get_y.iter().flat_map(|offer| &offer.selection);
        self.exclude_sale_items || qualifying.chain(&self.selection).any(|chosen| !chosen.category_ids.is_empty())
    }

    /// Returns the discount with its amount and minimum in the currency `to`, or unchanged if there is no rate.
    pub fn converted(&self, rates: &ExchangeRates, to: Currency) -> Cow<'_, Discount> {
        if self.is_in(to) {
            return Cow::Borrowed(self);
        }
        let convert = |amount| rates.convert(amount, to).unwrap_or(amount);
        let value = self.amount().map(convert).map_or(self.value, DiscountValue::Amount);
        Cow::Owned(Discount { value, min_subtotal: self.min_subtotal.map(convert), ..self.clone() })
    }

    /// A manual discount has no code either, but the nil id.
    fn may_concern(&self, line: &Line) -> bool {
        let is_automatic = self.code.is_none() && !self.id.uuid().is_nil();
        let is_overridden = line.priced_by_staff && is_automatic && self.target != DiscountTarget::Shipping;
        !line.is_gift_card() && !is_overridden
    }

    fn amount(&self) -> Option<Money> {
        match self.value {
            DiscountValue::Amount(amount) => Some(amount),
            DiscountValue::Percent(_) => None,
        }
    }

    /// Returns whether the discount has no amount or minimum in another currency.
    pub fn is_in(&self, currency: Currency) -> bool {
        self.amount().into_iter().chain(self.min_subtotal).all(|amount| amount.currency() == currency)
    }
}

/// A discount with the positions of the variants that it concerns, each in ascending order.
pub(crate) struct Candidate<'a> {
    pub discount: &'a Discount,
    pub eligible: Vec<usize>,
    /// For buy X, get Y: the variants to buy.
    pub qualifying: Vec<usize>,
    /// The variants that would be eligible or qualify if they were not on sale.
    pub excluded: Vec<usize>,
}

impl<'a> Candidate<'a> {
    /// Returns the candidates in the order in which they apply.
    pub fn sorted(discounts: &[&'a Discount], variants: &[Variant<'_>]) -> Vec<Candidate<'a>> {
        let mut candidates = Vec::from_iter(discounts.iter().map(|discount| Candidate::new(discount, variants)));
        candidates.sort_by(|one, other| one.rank().cmp(&other.rank()));
        candidates
    }

    fn new(discount: &'a Discount, variants: &[Variant<'_>]) -> Candidate<'a> {
        let select = |selection: Option<&Selection>| -> (Vec<usize>, Vec<usize>) {
            let is_selected = |line: &Line| discount.may_concern(line) && selection.is_none_or(|it| it.contains(line));
            let selected = (0..variants.len()).filter(|at| is_selected(variants[*at].line));
            selected.partition(|at| discount.exclude_sale_items && variants[*at].line.on_sale)
        };
        let own = discount.selection.as_ref();
        let (mut excluded, eligible) = select(own);
        let to_buy = discount.buy_x_get_y.as_ref().map(|offer| select(offer.selection.as_ref().or(own)));
        let (also_excluded, qualifying) = to_buy.unwrap_or_default();
        excluded.extend(also_excluded);
        excluded.sort_unstable();
        excluded.dedup();
        Candidate { discount, eligible, qualifying, excluded }
    }

    /// Percentages come before fixed amounts, and narrow discounts before wide ones, which saves the shopper more. The
    /// id decides only between discounts with the same effect.
    fn rank(&self) -> impl Ord {
        let Discount { id, target, priority, value, .. } = *self.discount;
        let offer = self.discount.buy_x_get_y.as_ref().map(|it| (it.buy, Reverse(it.get), it.max_per_order));
        let (kind, size) = match value {
            DiscountValue::Percent(percent) => (u8::from(offer.is_some()), i64::from(percent.millionths())),
            DiscountValue::Amount(amount) => (2, amount.minor()),
        };
        (target, priority, kind, self.eligible.len(), Reverse(size), &self.eligible, offer, &self.qualifying, id)
    }

    /// Checks the conditions against the variants' `amounts`.
    pub fn check(&self, currency: Currency, variants: &[Variant<'_>], amounts: &[i64]) -> Result<(), Skipped> {
        let discount = self.discount;
        if !discount.is_in(currency) {
            return Err(Skipped::OtherCurrency);
        }
        let check = |counted: &[usize]| {
            if counted.is_empty() && (discount.selection.is_some() || !variants.is_empty()) {
                return Err(Skipped::NoEligibleProducts);
            }
            let sum: i64 = counted.iter().map(|at| amounts[*at]).sum();
            let units: u64 = counted.iter().map(|at| u64::from(variants[*at].quantity)).sum();
            match (discount.min_subtotal, discount.min_quantity) {
                (Some(minimum), _) if sum < minimum.minor() => Err(Skipped::BelowSubtotal(minimum)),
                (_, Some(minimum)) if units < u64::from(minimum) => Err(Skipped::BelowQuantity(minimum)),
                _ => Ok(()),
            }
        };
        check(&self.eligible).map_err(|reason| {
            let has_only_sale_items = self.eligible.is_empty() && !self.excluded.is_empty();
            let with_sale_items = [&self.eligible[..], &self.excluded[..]].concat();
            if has_only_sale_items || check(&with_sale_items).is_ok() { Skipped::SaleItems } else { reason }
        })
    }
}
