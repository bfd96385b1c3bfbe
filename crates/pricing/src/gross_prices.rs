//! Unit prices that differ from the catalogue's, because its included tax is removed or replaced.

use domain::{GrossPrice, Money, OrderLine, Percent, with_local_tax};
use events::CartCheckoutInitiated;

use crate::reverse_charge::net_price;

/// Returns what a consumer pays for one of `quantity` units with this `listed` price. Discounts apply to that price.
pub fn for_consumer(gross: &GrossPrice, listed: Money, quantity: u32) -> Money {
    match gross.local_percents.as_slice() {
        [] => listed,
        // Taking this tax off again gives exactly the net price.
        local if gross.charged_net => with_local_tax(net_price(listed, gross.percent), 1, Percent::ZERO, local),
        local => with_local_tax(listed, quantity, gross.percent, local),
    }
}

/// Returns what the buyer pays for one of `quantity` units with this `listed` price.
pub fn charged(gross: &GrossPrice, listed: Money, quantity: u32) -> Money {
    let is_net = gross.charged_net || gross.local_percents.is_empty();
    if is_net { net_price(listed, gross.percent) } else { for_consumer(gross, listed, quantity) }
}

/// Replaces a line's listed unit price and surcharges with those that the buyer pays for `quantity` units of its product.
pub fn restate(line: &mut OrderLine, gross: &GrossPrice, quantity: u32) {
    let surcharges = line.inputs.iter_mut().filter_map(|input| input.surcharge.as_mut());
    for amount in surcharges.chain([&mut line.unit_price]) {
        *amount = charged(gross, *amount, quantity);
    }
}

/// Returns a checkout's lines with their unit prices before reverse charge.
pub fn consumer_lines(checkout: &CartCheckoutInitiated) -> Vec<OrderLine> {
    let restored = |line: &OrderLine| {
        let gross = checkout.vat.gross_price(line);
        let price = gross.map(|gross| for_consumer(gross, gross.unit_price, checkout.units_of(line.product_id)));
        OrderLine { unit_price: price.unwrap_or(line.unit_price), ..line.clone() }
    };
    checkout.lines.iter().map(restored).collect()
}
