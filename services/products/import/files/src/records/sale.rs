//! The part of an imported order that is needed to price it again.

use cart_client::taxes::Place;
use chrono::{DateTime, Utc};
use events::{Money, ZERO_TAX_CLASS};
use orders_client::imported::{ImportedItem, OrderRecord};
use serde::{Deserialize, Serialize};

use crate::columns::Column;
use crate::sheet::Row;
use crate::values::flag;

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
    /// All tax.
    pub tax: Money,
    /// Whether prices included the tax.
    pub tax_included: bool,
    /// The total.
    pub total: Money,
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
            tax: order.tax,
            tax_included: order.tax_included,
            total: order.total,
        })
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
    // The file gives a free shipping code as a discount of that amount.
    if !sale.shipping.is_zero() && sale.discount == sale.shipping {
        let zero = Money::zero(sale.total.currency());
        (sale.discount, sale.shipping, sale.waives_shipping) = (zero, zero, true);
    }
    Some(sale)
}
