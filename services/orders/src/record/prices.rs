//! The price breakdown in the form in which an order stores it. The cart computes it; reading never prices again.

use std::collections::BTreeMap;

use domain::{
    AppliedDiscount, AppliedRate, Charges, ChosenShipping, DiscountSaving, DiscountTarget, GIFT_CARD_TAX_CLASS,
    LineInput, Money, MoneyError, OrderEditId, OrderId, OrderItemId, OrderLine, Percent, PriceBreakdown, PricedLine,
    ProductId, ReverseCharge, ShippingPart, TaxComponent, TaxLine, TaxRegion,
};
use events::CartCheckoutInitiated;
use orders_client::fulfillments::ItemUnits;
use orders_client::{Order, OrderItem};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// An order's breakdown, without the totals that have their own columns.
pub struct Prices {
    /// One entry per line item, in the same order.
    pub lines: Vec<PricedLine>,
    /// The parts that belong to no line.
    pub details: OrderDetails,
}

/// The column `orders.price_details`.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct OrderDetails {
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) tax_included: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    discounts: Vec<AppliedDiscount>,
    #[serde(skip_serializing_if = "Option::is_none")]
    shipping_method: Option<ChosenShipping>,
    /// The shipping cost, split by tax rate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub shipping_parts: Vec<ShippingPart>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    tax_lines: Vec<TaxLine>,
    /// By position, the percentage that a price list took off each line that an edit added.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) percents_off: BTreeMap<usize, Percent>,
    /// By position, the shortfalls of swapped lines.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) shortfalls: BTreeMap<usize, Shortfall>,
    /// The positions of the lines that an edit added at a price set by staff.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) priced_by_staff: Vec<usize>,
    /// Set when the order's draft is deleted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) draft_prices: Option<DraftPrices>,
}

/// The prices that staff entered in a draft: a part of its terms.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DraftPrices {
    pub items: Vec<DraftPrice>,
    pub shipping_price: Option<Money>,
}

/// A line of [`DraftPrices`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DraftPrice {
    pub product_id: Option<domain::ProductId>,
    pub unit_price: Option<Money>,
}

/// How far a swap would have taken a line below zero, in minor units. The next swap deducts it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct Shortfall {
    /// Of the unit price.
    pub unit_price: i64,
    /// Of the whole line, after discounts.
    pub amount: i64,
}

impl OrderDetails {
    /// Returns the details of an order whose breakdown is [allocated](Prices::allocated) and not stored.
    pub fn allocated(order: &Order, shipping_parts: Vec<ShippingPart>) -> OrderDetails {
        let tax_included = order.included_tax.is_some_and(|tax| !tax.is_zero());
        OrderDetails { tax_included, shipping_parts, ..OrderDetails::default() }
    }

    /// Takes the discounts of an edited order, and adds the tax of its new lines.
    pub fn extend(&mut self, discounts: &[AppliedDiscount], added: &[TaxLine]) -> Result<(), MoneyError> {
        for line in added {
            match self.tax_lines.iter_mut().find(|known| known.rate == line.rate) {
                Some(known) => (known.net, known.amount) = (known.net.plus(line.net)?, known.amount.plus(line.amount)?),
                None => self.tax_lines.push(line.clone()),
            }
        }
        self.tax_lines.sort_by_key(|line| std::cmp::Reverse(line.rate.percent));
        self.discounts = discounts.to_vec();
        Ok(())
    }
}

/// The column `order_items.price_details`: the parts of a [`PricedLine`] that have no column.
#[derive(Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct LineDetails {
    /// Name of the line's tax.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_name: Option<String>,
    /// The line's tax rate, if it has four decimals. The column `tax_percent` rounds it to three.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exact_percent: Option<Percent>,
    /// The separate taxes that add up to the line's rate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tax_components: Vec<TaxComponent>,
    /// Legal reason for the line's tax exemption.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exemption_reason: Option<String>,
    /// Set if the buyer accounts for the line's VAT.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reverse_charge: Option<ReverseCharge>,
    /// True if the line has the seller's home rate in another EU state.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub home_vat: bool,
    /// The place to which the line's tax is owed, if it is not the order's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owed_to: Option<Box<TaxRegion>>,
    /// The tax rate of the line's share of shipping, if it is not the line's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shipping_rate: Option<AppliedRate>,
    /// The product's tax class, if it is not the standard class.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_class: Option<String>,
    /// True if the product is not shipped.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub needs_no_shipping: bool,
    /// True if the product was excluded from returns.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
    /// The inputs that the line fills in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<LineInput>,
}

impl LineDetails {
    /// Extracts the details of a line.
    pub fn of(ordered: &OrderLine, line: &PricedLine) -> LineDetails {
        LineDetails {
            tax_name: line.rate.as_ref().and_then(|rate| rate.name.clone()),
            exact_percent: line.rate.as_ref().map(|rate| rate.percent).filter(|percent| percent.has_four_decimals()),
            tax_components: line.rate.as_ref().map(|rate| rate.components.clone()).unwrap_or_default(),
            exemption_reason: line.rate.as_ref().and_then(|rate| rate.exemption_reason.clone()),
            reverse_charge: line.rate.as_ref().and_then(|rate| rate.reverse_charge),
            home_vat: line.rate.as_ref().is_some_and(|rate| rate.home_vat),
            owed_to: line.rate.as_ref().and_then(|rate| rate.owed_to.clone()),
            shipping_rate: line.shipping_rate.clone(),
            tax_class: line.tax_class.clone(),
            needs_no_shipping: line.needs_no_shipping,
            final_sale: ordered.final_sale,
            inputs: ordered.inputs.clone(),
        }
    }
}

impl From<PriceBreakdown> for Prices {
    fn from(breakdown: PriceBreakdown) -> Prices {
        let PriceBreakdown { tax_included, lines, discounts, shipping_method, shipping_parts, tax_lines, .. } =
            breakdown;
        Prices {
            lines,
            details: OrderDetails {
                tax_included,
                discounts,
                shipping_method,
                shipping_parts,
                tax_lines,
                ..OrderDetails::default()
            },
        }
    }
}

impl Prices {
    /// Returns a checkout's breakdown. `None` for a malformed checkout, which the table's constraints then judge.
    pub fn of(checkout: &CartCheckoutInitiated) -> Option<Prices> {
        let breakdown = pricing::breakdown_of(checkout).ok()?;
        (breakdown.lines.len() == checkout.lines.len()).then(|| breakdown.into())
    }

    /// Allocates the stored tax of an order that has no valid breakdown. `None` if its amounts are out of range.
    pub fn allocated(lines: &[OrderLine], charges: Charges) -> Option<Prices> {
        pricing::from_charges(lines, charges, None).ok().map(Prices::from)
    }

    /// Sets the breakdown fields of an order and its items.
    pub fn fill(self, order: &mut Order) {
        let currency = order.total.currency();
        let OrderDetails { discounts, shipping_method, tax_lines, .. } = self.details;
        let off_shipping = discounts.iter().filter(|discount| discount.target == DiscountTarget::Shipping);
        order.shipping_discount = Money::sum(currency, off_shipping.map(|discount| discount.amount)).ok();
        order.items_total = Money::sum(currency, order.items.iter().map(|item| item.line_total)).ok();
        order.discount_total = Money::sum(currency, self.lines.iter().map(|line| line.discount)).ok();
        order.requires_shipping = self.lines.iter().any(|line| !line.needs_no_shipping);
        order.discounts = discounts;
        order.tax_lines = TaxLine::per_tax(&tax_lines);
        order.shipping_method = shipping_method;
        for (item, line) in order.items.iter_mut().zip(self.lines) {
            fill_item(item, line);
        }
    }
}

/// Sets the breakdown fields of a line item.
pub fn fill_item(item: &mut OrderItem, line: PricedLine) {
    item.discount = Some(line.discount);
    item.tax = Some(line.tax);
    item.total = Some(line.gross);
    item.gift_card = is_gift_card(&line);
    item.tax_rate = line.rate;
    item.requires_shipping = !line.needs_no_shipping;
}

/// Builds a line item, for [`Prices::fill`] to complete.
pub fn item(order_id: OrderId, line: OrderLine) -> OrderItem {
    OrderItem {
        id: Some(OrderItemId::of(order_id, line.line_key())),
        product_id: line.product_id,
        line_key: line.line_key,
        name: line.name,
        sku: line.sku,
        inputs: line.inputs,
        components: Vec::new(),
        quantity: line.quantity,
        unit_price: line.unit_price,
        compare_at_price: line.compare_at_price,
        line_total: line.unit_price.times(line.quantity).expect("the cart's total is in range"),
        discount: None,
        tax: None,
        total: None,
        tax_rate: None,
        gift_card: false,
        download: line.download,
        final_sale: line.final_sale,
        edit_id: None,
        units: Some(ItemUnits::default()),
        metadata: domain::Metadata::default(),
        requires_shipping: true,
    }
}

/// Marks a line item as added by an edit, which gives it a key and an id of its own.
pub fn mark_added(item: &mut OrderItem, order_id: OrderId, edit_id: OrderEditId) {
    item.line_key = Some(ProductId(Uuid::new_v5(&edit_id.0, item.line_key().0.as_bytes())));
    item.edit_id = Some(edit_id);
    item.id = Some(OrderItemId::of(order_id, item.line_key()));
}

/// Returns the edit that added each line and then each of `parts` shipping parts; `None` for those of the checkout.
/// `shipping_edits` are those of the last parts.
pub fn origins(order: &Order, parts: usize, shipping_edits: &[OrderEditId]) -> Vec<Option<OrderEditId>> {
    let of_checkout = std::iter::repeat_n(None, parts.saturating_sub(shipping_edits.len()));
    order
        .items
        .iter()
        .map(|item| item.edit_id)
        .chain(of_checkout)
        .chain(shipping_edits.iter().copied().map(Some))
        .collect()
}

/// Returns each discount on goods with its share of each line, in minor units. A discount is split among its lines by
/// their amounts after the earlier discounts.
pub fn savings_by_line(order: &Order) -> Vec<(&AppliedDiscount, Vec<i64>)> {
    let mut left = Vec::from_iter(order.items.iter().map(|item| item.line_total.minor()));
    let mut savings = Vec::new();
    for discount in order.discounts.iter().filter(|discount| discount.target != DiscountTarget::Shipping) {
        let weight = |(at, left): (usize, &i64)| if covers(discount, at) { *left } else { 0 };
        let shares = pricing::allocate(discount.amount.minor(), &Vec::from_iter(left.iter().enumerate().map(weight)));
        left.iter_mut().zip(&shares).for_each(|(left, share)| *left = (*left - share).max(0));
        savings.push((discount, shares));
    }
    savings
}

/// Returns whether a discount applied to the line at a position.
pub fn covers(discount: &AppliedDiscount, position: usize) -> bool {
    discount.lines.is_empty() || u32::try_from(position).is_ok_and(|at| discount.lines.contains(&at))
}

/// Returns whether a line sells gift cards.
pub fn is_gift_card(line: &PricedLine) -> bool {
    line.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS)
}

/// Returns what each of a checkout's discounts saved.
pub fn savings(checkout: &CartCheckoutInitiated) -> Vec<DiscountSaving> {
    let discounts = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.discounts);
    discounts.map(|discount| DiscountSaving { discount_id: discount.id, amount: discount.amount }).collect()
}
