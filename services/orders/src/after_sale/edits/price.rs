//! The price of added lines: today's prices and rates, at the order's tax place and in its tax mode. No I/O.

use cart_client::staff_orders::{EnteredItem, OrderTerms, PricedOrder};
use events::{Money, StaffLine, ZERO_TAX_CLASS};
use orders_client::edits::AddedItem;
use orders_client::{Order, OrderItem};
use pricing::{Basket, Line, ShippingTax, reverse_charge};
use service::Error;

use super::swaps::{self, Replaced};
use crate::after_sale::sale::Addition;
use crate::record::prices::{OrderDetails, is_gift_card};

/// Returns the request for the cart service's quote.
pub fn terms(order: &Order, add: &[AddedItem]) -> Result<OrderTerms, Error> {
    let zero = Money::zero(order.total.currency());
    let item = |it: &AddedItem| EnteredItem {
        product_id: Some(it.product_id),
        quantity: it.quantity.cast_signed(),
        ..EnteredItem::default()
    };
    // A pickup place decides the tax only if something is picked up, so a free line stands for the order's goods.
    let goods = order.shipping_method.as_ref().filter(|method| method.pickup).map(|_| EnteredItem {
        name: Some("Pickup".to_owned()),
        quantity: 1,
        unit_price: Some(zero),
        tax_class: Some(ZERO_TAX_CLASS.to_owned()),
        ..EnteredItem::default()
    });
    Ok(OrderTerms {
        items: add.iter().map(item).chain(goods).collect(),
        shipping_address: order
            .shipping_address
            .clone()
            .ok_or_else(|| Error::internal("an editable order has no address"))?,
        billing_address: None,
        discount: None,
        shipping_method_id: order.shipping_method.as_ref().map(|method| method.id),
        shipping_price: Some(zero),
    })
}

/// Turns a quote into lines that fit the order.
pub fn addition(
    order: &Order,
    details: &OrderDetails,
    quote: PricedOrder,
    replaced: &mut [Replaced],
) -> Result<Addition, Error> {
    let PricedOrder { snapshot, breakdown, group_ids, .. } = quote;
    if let Some(at) = breakdown.lines.iter().position(is_gift_card) {
        return Err(Error::invalid(
            format!("add[{at}].product_id"),
            "invalid",
            "a gift card cannot be added to an order",
        ));
    }
    let taxed_at = order.shipping_method.as_ref().and_then(|method| method.taxed_at.as_ref());
    let has_lost_rates = breakdown.tax_lines.is_empty() && !order.tax_lines.is_empty();
    if snapshot.pickup_region() != taxed_at || has_lost_rates {
        let message = "the shipping zone or pickup place of this order has changed, so added items cannot be taxed";
        return Err(Error::conflict("order_not_editable", message));
    }
    if order.items.iter().any(|item| item.tax_rate.is_none() && item.tax.is_some_and(|tax| !tax.is_zero())) {
        return Err(without_rates());
    }
    // An order of a shop that had no zones stays without tax.
    let is_taxed = order.items.iter().all(|item| item.gift_card || item.tax_rate.is_some());
    let (currency, tax_included) = (order.total.currency(), details.tax_included);
    let (mut lines, mut basket) = (snapshot.lines, Vec::new());
    lines.retain(|line| line.by_staff != Some(StaffLine::Custom));
    for (at, (line, mut quoted)) in lines.iter_mut().zip(breakdown.lines).enumerate() {
        if order.is_reverse_charged() {
            if let Some(rate) = quoted.rate.as_ref().filter(|_| breakdown.tax_included) {
                line.unit_price = reverse_charge::net_price(line.unit_price, rate.percent);
            }
            quoted.rate = reverse_charge::rate_of(&quoted);
        } else if is_taxed && breakdown.tax_included != tax_included {
            let (total, units) =
                (quoted.gross.minor() - if tax_included { 0 } else { quoted.tax.minor() }, i64::from(line.quantity));
            line.unit_price = Money::from_minor((total + units / 2) / units, currency).map_err(Error::internal)?;
        }
        let group_id = group_ids.get(at).copied().flatten();
        line.unit_price =
            swaps::unit_price(group_id, line.unit_price, line.quantity, replaced).map_err(Error::internal)?;
        basket.push(Line {
            product_id: line.product_id,
            group_id: None,
            category_ids: Vec::new(),
            unit_price: line.unit_price,
            quantity: line.quantity,
            weight_grams: 0,
            requires_shipping: !quoted.needs_no_shipping,
            tax_class: quoted.tax_class,
            rate: quoted.rate.filter(|_| is_taxed),
            shipping_rate: None,
        });
    }
    let basket = Basket {
        currency,
        lines: &basket,
        discounts: &[],
        shipping: None,
        tax_included,
        shipping_tax: ShippingTax::default(),
    };
    Ok(Addition { lines, price: pricing::price(&basket).map_err(Error::internal)?.breakdown })
}

/// Describes removed units of a line by a quote for its product. `None` if the quote does not name the product's group.
pub fn replaced(
    order: &Order,
    details: &OrderDetails,
    item: &OrderItem,
    quantity: u32,
    quote: PricedOrder,
) -> Result<Option<Replaced>, Error> {
    let Some(&Some(group_id)) = quote.group_ids.first() else { return Ok(None) };
    let today = addition(order, details, quote, &mut [])?.lines[0].unit_price;
    let (paid, units) = (item.line_total.minor() - item.discount.map_or(0, Money::minor), i64::from(item.quantity));
    let paid = Money::from_minor((paid + units / 2) / units, today.currency()).map_err(Error::internal)?;
    Ok(Some(Replaced { group_id, quantity, paid, today }))
}

/// Returns the error for an order whose tax rates are not stored.
pub fn without_rates() -> Error {
    Error::conflict("order_not_editable", "items cannot be added to an order that has no stored tax rates")
}

/// Restates the cart service's refusal in the terms of an edit.
pub fn refusal(error: Error) -> Error {
    // The shipping price of the terms is zero, so only its currency can be wrong.
    if error.fields.iter().any(|it| it.field == "shipping_price") {
        return Error::invalid("add", "invalid", "the products must be priced in the order's currency");
    }
    super::model::renamed(error, "add")
}
