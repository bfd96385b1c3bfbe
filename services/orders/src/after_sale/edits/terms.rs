//! The request with which the cart service prices an edit. No I/O.

use std::collections::BTreeMap;

use cart_client::SendTo;
use cart_client::order_checks::OrderSummary;
use cart_client::order_edits::{EditTerms, EditedVariant, FilledInput, OrderTax};
use cart_client::taxes::Place;
use domain::FieldType;
use events::CartCheckoutInitiated;
use orders_client::Order;
use orders_client::edits::AddedItem;
use service::Error;

use crate::after_sale::sale::{RefundPart, Sale};
use crate::record::prices::OrderDetails;

/// Describes an order as it will be after an edit.
pub fn of(
    sale: &Sale,
    checkout: &CartCheckoutInitiated,
    details: &OrderDetails,
    add: &[AddedItem],
    credit: &[RefundPart],
) -> Result<EditTerms, Error> {
    let order = &sale.order;
    let (mut variants, mut inputs) = (BTreeMap::new(), Vec::new());
    let mut count = |product_id, ordered: u32, quantity: u32, keys: Vec<String>| {
        inputs.extend(keys.into_iter().map(|key| FilledInput { product_id, key, quantity }));
        let variant = variants.entry(product_id).or_insert(EditedVariant { product_id, ordered: 0, quantity: 0 });
        variant.ordered += ordered;
        variant.quantity += quantity;
    };
    for (at, (item, balance)) in order.items.iter().zip(sale.balances()).enumerate() {
        let removed = credit.iter().find(|part| part.position == at).map_or(0, |part| part.share.quantity);
        let ordered = if item.edit_id.is_none() { item.quantity } else { 0 };
        let keys = item.inputs.iter().map(|input| input.key.clone()).collect();
        count(item.product_id, ordered, item.quantity - balance.refunded.quantity - removed, keys);
    }
    for item in add {
        let values = item.metadata.iter().flatten();
        let filled = values.filter(|it| it.value.as_deref().is_some_and(|value| FieldType::Boolean.is_filled(value)));
        count(item.product_id, 0, item.quantity, filled.map(|it| it.key.clone()).collect());
    }
    Ok(EditTerms {
        context: checkout.pricing_context(),
        context_is_derived: checkout.pricing.is_none(),
        placed_at: Some(order.created_at),
        tax: is_taxed(order).then(|| tax(order, details)).transpose()?,
        variants: variants.into_values().collect(),
        inputs,
        versions: None,
        combinable_only: false,
        undiscounted: None,
    })
}

/// Gives a summary the order's current address, and a VAT ID only if that decided the tax.
pub fn for_quote(order: &Order, summary: OrderSummary) -> OrderSummary {
    OrderSummary {
        shipping_address: order.shipping_address.as_ref().map_or(summary.shipping_address, SendTo::address),
        vat_id: summary.vat_id.filter(|_| order.is_reverse_charged()),
        ..summary
    }
}

/// An order of a shop that had no zones stays without tax.
pub fn is_taxed(order: &Order) -> bool {
    has_rates(order) || order.items.iter().any(|item| item.tax.is_some_and(|tax| !tax.is_zero()))
}

/// Returns whether an order's lines state their tax rates. Those of release 0.1.0 state only the tax.
pub fn has_rates(order: &Order) -> bool {
    order.items.iter().all(|item| item.gift_card || item.tax_rate.is_some())
}

fn tax(order: &Order, details: &OrderDetails) -> Result<OrderTax, Error> {
    let method = order.shipping_method.as_ref();
    let pickup = method.and_then(|method| method.taxed_at.as_ref());
    let place = match pickup {
        Some(at) => at.country_code.parse().ok().map(|country_code| Place {
            country_code,
            region_code: at.region_code.clone(),
            postal_code: None,
            city: None,
        }),
        None => order.shipping_address.as_ref().and_then(Place::of),
    };
    let buyer = order.billing_address.as_ref().or(order.shipping_address.as_ref());
    let billing = buyer.and_then(Place::of).filter(|billed| Some(billed) != place.as_ref());
    let check =
        order.vat_id_check.as_ref().filter(|check| order.is_reverse_charged() || check.verified && billing.is_some());
    Ok(OrderTax {
        billing,
        place: place.ok_or_else(|| Error::internal("an editable order has no country"))?,
        pickup: pickup.is_some(),
        shipping_method_id: method.map(|method| method.id),
        included: details.tax_included,
        vat_id: check.map(|check| check.vat_id.clone()),
    })
}
