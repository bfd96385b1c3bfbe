//! The checks that a corrected address must pass. No I/O.

use std::collections::BTreeSet;

use cart_client::taxes::{CompareTaxes, Place};
use domain::{Address, OrderStatus, STANDARD_TAX_CLASS};
use events::CartCheckoutInitiated;
use orders_client::{Order, is_cancellable};
use service::Error;

/// Checks that the shipping address can still be changed. The 409 error suggests an alternative.
pub fn check_redirectable(status: OrderStatus) -> Result<(), Error> {
    if is_cancellable(status) {
        return Ok(());
    }
    if matches!(status, OrderStatus::Shipped | OrderStatus::Delivered) {
        let message = "this order has already been shipped; contact the carrier to redirect the parcel";
        return Err(Error::conflict("order_already_shipped", message));
    }
    Err(Error::conflict(
        "order_undone",
        "this order was cancelled or failed and will not be shipped; place a new order with the correct address",
    ))
}

/// Rejects a change of country, because shipping costs and taxes would differ from those paid. Those of a
/// pickup do not depend on the address.
pub fn check_country(checkout: &CartCheckoutInitiated, to: &Address) -> Result<(), Error> {
    let from = &checkout.shipping_address.country_code;
    if checkout.charges.is_none()
        || checkout.pickup_region().is_some()
        || checkout.shipping_address.is_in_country_of(to)
    {
        return Ok(());
    }
    let message = format!(
        "shipping and taxes were paid for {from}; cancel this order and place a new one to ship to {}",
        to.country_code
    );
    Err(Error::conflict("order_country_fixed", message))
}

/// Returns the old and the new place of the buyer, if they differ and decide the tax on a line.
pub fn moved_buyer(order: &Order, to: &Address, billing: Option<&Address>) -> Option<(Place, Place)> {
    let old = order.billing_address.as_ref();
    let (from, to) = (Place::of(old.or(order.shipping_address.as_ref())?)?, Place::of(billing.or(old).unwrap_or(to))?);
    let has_services = order.items.iter().any(|item| !item.requires_shipping && item.tax_rate.is_some());
    (has_services && from != to).then_some((from, to))
}

/// Returns the comparison that a new address must pass. `None` if it cannot change the tax, or if [`check_country`]
/// rejects it anyway.
pub fn tax_comparison(checkout: &CartCheckoutInitiated, to: &Address) -> Option<CompareTaxes> {
    if checkout.charges.is_none()
        || checkout.pickup_region().is_some()
        || !checkout.shipping_address.is_in_country_of(to)
    {
        return None;
    }
    let (from, to) = (Place::of(&checkout.shipping_address)?, Place::of(to)?);
    if from == to {
        return None;
    }
    let lines = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines);
    let classes: BTreeSet<&str> = lines.map(|line| line.tax_class.as_deref().unwrap_or(STANDARD_TAX_CLASS)).collect();
    let tax_classes = classes.into_iter().map(str::to_owned).collect();
    Some(CompareTaxes { from, to, tax_classes, currency: checkout.total.currency() })
}
