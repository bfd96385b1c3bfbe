//! The part of an imported order that is needed to price it again.

use cart_client::taxes::Place;
use chrono::{DateTime, Utc};
use domain::{Money, Percent, ZERO_TAX_CLASS};
use orders_client::imported::{ImportedItem, OrderRecord};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use crate::columns::{Column, Part, Side};
use crate::sheet::Row;
use crate::values::{flag, text};

/// An order's amounts and tax places, without its customer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PastSale {
    /// The order's number.
    pub number: String,
    /// When it was placed.
    pub placed_at: DateTime<Utc>,
    /// The place of the shipping address, or else of the billing address.
    pub place: Place,
    /// The place of the billing address.
    pub billing: Option<Place>,
    /// Never empty.
    pub lines: Vec<PastSaleLine>,
    /// A discount on all lines.
    pub discount: Money,
    /// The name of the shipping method.
    pub method: Option<String>,
    /// Shipping as the buyer saw it: with its tax if `tax_included`.
    pub shipping: Money,
    /// Whether a code or staff made shipping free.
    pub waives_shipping: bool,
    /// WooCommerce only: the net price below which the old shop's settings offer this order no delivery.
    #[serde(default)]
    pub cheapest_delivery: Option<Money>,
    /// Whether the buyer collected the goods. `place` can then be only the billing address.
    #[serde(default)]
    pub pickup: bool,
    /// Shopify only: the sales channel, such as a marketplace or an app's id. `None` for the online store.
    #[serde(default)]
    pub channel: Option<String>,
    /// All tax.
    pub tax: Money,
    /// Shopify only: the taxes that were charged. Empty unless the file states the rate of each.
    #[serde(default)]
    pub taxes: Vec<PastTax>,
    /// Whether prices included the tax.
    pub tax_included: bool,
    /// The total.
    pub total: Money,
}

/// A tax of a [`PastSale`].
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PastTax {
    /// The name without the rate. It can be empty.
    pub name: String,
    /// The rate.
    pub percent: Percent,
}

/// A line of a [`PastSale`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PastSaleLine {
    /// The SKU.
    pub sku: Option<String>,
    /// WooCommerce only: the ids of the product and of its variation.
    pub source_ids: [Option<String>; 2],
    /// At least 1.
    pub quantity: u32,
    /// The price as the catalogue had it.
    pub unit_price: Money,
    /// A discount on the whole line.
    pub discount: Option<Money>,
    /// WooCommerce only: the line's net amount, and the tax on it.
    pub taxed: Option<(Money, Money)>,
    /// The tax class, for a product that the shop lacks.
    pub tax_class: Option<String>,
    /// Whether it was shipped, for a product that the shop lacks.
    pub requires_shipping: bool,
}

impl PastSale {
    /// `None` for an order that was cancelled, or has no lines or no country.
    pub fn new(order: &OrderRecord, lines: Vec<PastSaleLine>) -> Option<PastSale> {
        let [shipped_to, billing] = [&order.shipping_address, &order.billing_address].map(|it| Place::of(it.as_ref()?));
        let place = shipped_to.or(billing.clone()).filter(|_| !order.is_cancelled && !lines.is_empty())?;
        Some(PastSale {
            number: order.number.clone(),
            placed_at: order.placed_at,
            place,
            billing,
            lines,
            discount: order.discount,
            method: order.shipping_method.clone(),
            shipping: order.shipping,
            waives_shipping: order.shipping_method.is_none() && order.shipping.is_zero(),
            pickup: false,
            cheapest_delivery: None,
            channel: None,
            tax: order.tax,
            taxes: Vec::new(),
            tax_included: order.tax_included,
            total: order.total,
        })
    }

    /// The subtotal after the discount on all lines.
    pub fn goods(&self) -> Decimal {
        let lines = self.lines.iter().map(|line| line.unit_price.decimal() * Decimal::from(line.quantity));
        lines.sum::<Decimal>() - self.discount.decimal()
    }
}

/// The sale of an order in Shopify's export.
pub(super) fn of_rows(order: &OrderRecord, rows: &[Row<'_>]) -> Option<PastSale> {
    let line = |item: &ImportedItem| {
        let row = rows.iter().find(|row| row.peek(Column::ItemName).is_some_and(|name| item.name.starts_with(name)));
        let is = |column| row.map(|&row| flag(row, column, &[]).ok().flatten().unwrap_or(true));
        let unit_price = item.total.minor().checked_div(item.quantity.into())?;
        Some(PastSaleLine {
            sku: item.sku.clone(),
            source_ids: [None, None],
            quantity: item.quantity,
            unit_price: Money::from_minor(unit_price, item.total.currency()).ok()?,
            discount: None,
            taxed: None,
            tax_class: (is(Column::Taxable) != Some(true)).then(|| ZERO_TAX_CLASS.to_owned()),
            requires_shipping: is(Column::RequiresShipping) == Some(true),
        })
    };
    let mut sale = PastSale::new(order, order.items.iter().filter_map(line).collect())?;
    let has_column = |part| rows.iter().any(|row| row.sheet.has(Column::Address(Side::Shipping, part)));
    // Shopify never charges for a pickup, so an order that paid has only lost its address.
    sale.pickup = (has_column(Part::Country) || has_column(Part::CountryName))
        && order.shipping_address.as_ref().and_then(Place::of).is_none()
        && sale.shipping.is_zero()
        && sale.lines.iter().any(|line| line.requires_shipping);
    sale.taxes = taxes(rows).unwrap_or_default();
    let channel = rows.iter().find_map(|&row| text::short(row, Column::Channel));
    sale.channel = channel.filter(|name| !name.eq_ignore_ascii_case("web"));
    // The file gives a free shipping code as a discount of that amount, or as a code that took nothing off.
    sale.waives_shipping |= !order.discount_codes.is_empty() && sale.discount.is_zero() && sale.shipping.is_zero();
    if !sale.shipping.is_zero() && sale.discount == sale.shipping {
        let zero = Money::zero(sale.total.currency());
        (sale.discount, sale.shipping, sale.waives_shipping) = (zero, zero, true);
    }
    Some(sale)
}

/// The taxes that any of the rows charges, sorted. `None` if one of them has no rate.
fn taxes(rows: &[Row<'_>]) -> Option<Vec<PastTax>> {
    let mut taxes = Vec::new();
    for row in rows {
        for &number in &row.sheet.numbers {
            let is_charged =
                row.peek(Column::TaxValue(number)).is_none_or(|it| it.contains(|c| matches!(c, '1'..='9')));
            if let Some(text) = row.peek(Column::TaxName(number)).filter(|_| is_charged) {
                taxes.push(tax(text)?);
            }
        }
    }
    taxes.retain(|tax| tax.percent != Percent::ZERO);
    taxes.sort();
    taxes.dedup();
    Some(taxes)
}

/// Reads `GST 5%`, `MwSt. (7,7 %)` or `20% VAT`.
fn tax(text: &str) -> Option<PastTax> {
    let (before, after) = text.rsplit_once('%')?;
    let before = before.trim_end();
    let name = before.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',');
    // A full stop before the number ends an abbreviation.
    let number = before[name.len()..].trim_start_matches(['.', ',']);
    let percent = Percent::from_decimal(number.replace(',', ".").parse::<Decimal>().ok()?.round_dp(4))?;
    let name = before[..before.len() - number.len()].trim_end_matches(['(', ' ']);
    let words = name.split_whitespace().chain(after.trim_start_matches(')').split_whitespace());
    Some(PastTax { name: Vec::from_iter(words).join(" "), percent })
}
