//! A checkout of a cart that already has an open order: a repeat, or a request for another order.

use cart_client::CheckoutCart;
use cart_client::taxes::Place;
use domain::payment_method::GIFT_CARD;
use domain::{Address, ShippingMethodId};
use events::CartCheckoutInitiated;
use service::Error;
use shop_settings::VatId;

use crate::pricing::shipping::zones::Zone;

/// Checks that a request asks for the order that its cart already has.
///
/// Errors: 409 `cart_has_open_order` for another payment method, gift card, address, shipping method, note, consent
/// or VAT ID.
pub fn check_repeat(open: &CartCheckoutInitiated, input: &CheckoutCart, zones: &[Zone]) -> Result<(), Error> {
    let address = input.shipping_address.clone().tidy();
    let difference = if !has_gift_cards(open, input) {
        "gift card"
    } else if input.payment_method.trim() != open.payment_method && open.payment_method != GIFT_CARD {
        "payment method"
    } else if address != open.shipping_address && address.with_derived_region() != open.shipping_address {
        "shipping address"
    } else if input.billing_address.clone().map(Address::tidy) != open.billing_address {
        "billing address"
    } else if !has_method(open, input.shipping_method_id, zones) {
        "shipping method"
    } else if input.trimmed_note() != open.customer_note.as_deref() {
        "note"
    } else if input.newsletter_consent != open.newsletter_consent_at.is_some() {
        "newsletter choice"
    } else if input.download_consent != open.download_consent_at.is_some() {
        "download consent"
    } else if !has_same_vat_id(open, input) {
        "VAT ID"
    } else {
        return Ok(());
    };
    let order = open.order_id;
    Err(Error::conflict(
        "cart_has_open_order",
        format!(
            "this cart has the open order {order} with another {difference}; pay for that order, or cancel it first"
        ),
    ))
}

/// An order omits the cards that its total did not need. Amounts do not count, because the order has lowered them.
fn has_gift_cards(open: &CartCheckoutInitiated, input: &CheckoutCart) -> bool {
    let needed = if open.left_to_pay().is_zero() { open.gift_cards.len() } else { input.gift_cards.len() };
    input.gift_cards.iter().take(needed).map(|card| card.id).eq(open.gift_cards.iter().map(|card| card.id))
}

/// The default method of the address's zone may be named or not, and an order records it only if it has details.
fn has_method(open: &CartCheckoutInitiated, wanted: Option<ShippingMethodId>, zones: &[Zone]) -> bool {
    let country = Place::of(&open.shipping_address).map(|place| place.country_code);
    // The zone may be in another currency than the order.
    let serving = |zone: &Zone| Some(Zone::serving(zones, country?, zone.destination.rate.shipping.currency())?.id);
    let is_default =
        |id: ShippingMethodId| zones.iter().any(|zone| zone.id == id.uuid() && serving(zone) == Some(zone.id));
    let breakdown = open.breakdown.as_deref();
    match (wanted, breakdown.and_then(|it| it.shipping_method.as_ref()).map(|method| method.id)) {
        _ if breakdown.is_some_and(|it| !it.requires_shipping()) => true,
        (Some(id), None) | (None, Some(id)) => is_default(id) || (zones.is_empty() && id.uuid().is_nil()),
        (wanted, ordered) => wanted == ordered,
    }
}

/// Returns whether a repeated checkout names the VAT ID of its open order, or leaves it out.
fn has_same_vat_id(open: &CartCheckoutInitiated, input: &CheckoutCart) -> bool {
    let ordered = open.vat.buyer.as_ref().map(|check| check.vat_id.as_str());
    input
        .vat_id
        .as_deref()
        .is_none_or(|text| VatId::entered(text).is_ok_and(|id| id.as_ref().map(VatId::as_str) == ordered))
}
