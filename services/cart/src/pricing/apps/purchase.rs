//! The description of a purchase that apps get. No I/O.
//!
//! Only checkout rules get the billing address and the VAT ID. A quote lacks the first, and must agree with its
//! checkout. The second would make a tax app apply reverse charge, without taking included tax off the prices.

use std::collections::{BTreeMap, HashMap};

use apps::protocol::{Address, Customer, Line, Purchase, Shipping, Source};
use cart_client::SendTo;
use cart_client::order_checks::{LineSummary, OrderSummary, ShippingSummary};
use domain::{Currency, MetadataItem, Money, ProductId, STANDARD_TAX_CLASS, tax_class_key};
use service::Error;
use shop_settings::Shop;

use crate::catalogue::ProductDetails;
use crate::pricing::taxes::region_of;

/// The details of products, by id.
pub type Details = HashMap<ProductId, ProductDetails>;

/// Describes an order.
pub fn of_order(source: Source, order: &OrderSummary, details: &Details, shop: &Shop) -> Result<Purchase, Error> {
    let lines = lines(order.lines.clone(), details);
    Ok(Purchase {
        source,
        currency_code: order.total.currency(),
        language: shop.language(order.language),
        prices_include_tax: order.tax_included,
        subtotal: subtotal(&lines, order.total.currency())?,
        lines,
        discount_codes: order.discount_codes.clone(),
        shipping_address: address(&order.shipping_address)?,
        billing_address: None,
        customer: Some(Customer { id: Some(order.user_id), email: order.email.clone(), ..Customer::default() }),
        metadata: metadata(&order.metadata),
    })
}

/// Numbers lines, and adds their products' weights and tax classes.
pub fn lines(lines: Vec<LineSummary>, details: &Details) -> Vec<Line> {
    let line = |(line, position): (LineSummary, u32)| {
        let details = line.product_id.and_then(|id| details.get(&id));
        let tax_class = line.tax_class.or_else(|| details?.tax_class.as_deref().map(tax_class_key));
        Line {
            id: position.to_string(),
            product_id: line.product_id,
            sku: line.sku,
            name: line.name,
            quantity: line.quantity,
            unit_price: line.unit_price,
            total: line.total,
            weight_grams: details.and_then(|it| it.weight_grams).unwrap_or(0),
            requires_shipping: line.requires_shipping,
            tax_class: tax_class.filter(|class| class != STANDARD_TAX_CLASS),
            metadata: metadata(&line.metadata),
            categories: None,
        }
    };
    lines.into_iter().zip(1..).map(line).collect()
}

/// Adds up lines.
pub fn subtotal(lines: &[Line], currency: Currency) -> Result<Money, Error> {
    let sum = lines.iter().try_fold(Money::zero(currency), |sum, line| sum.plus(line.total));
    sum.map_err(|_| Error::invalid("lines", "invalid", format!("must add up to an amount in {currency}")))
}

/// Gives an address its region's standard code, which the postal code may settle.
pub fn address(to: &SendTo) -> Result<Address, Error> {
    let SendTo { country_code, region_code, postal_code, city, full_name, company, line1, line2, phone, .. } =
        to.checked()?;
    let (country_code, region_code) = (country_code.to_string(), region_of(&to.place()?).or(region_code));
    Ok(Address { country_code, region_code, postal_code, city, full_name, company, line1, line2, phone })
}

/// Describes a purchase's shipping; `None` if nothing is shipped.
pub fn shipping(purchase: &Purchase, shipping: &ShippingSummary) -> Option<Shipping> {
    let ShippingSummary { name, app_option_id: option_id, pickup, price } = shipping.clone();
    purchase.lines.iter().any(|line| line.requires_shipping).then_some(Shipping { name, option_id, pickup, price })
}

/// Converts metadata to a JSON object.
pub fn metadata(items: &[MetadataItem]) -> BTreeMap<String, String> {
    items.iter().map(|item| (item.key.clone(), item.value.clone())).collect()
}
