//! The conditions of reverse charge. No I/O.

mod vies;

use cart_client::{CheckoutCart, Region};
use events::{CartCheckoutInitiated, VatIdCheck};
use shop_settings::{Shop, VatId};
pub use vies::Vies;

/// Returns the country to which this buyer can order without VAT: that of a verified ID, unless it is the seller's.
pub fn reverse_charge_country(check: &VatIdCheck, shop: &Shop) -> Option<Region> {
    let (buyer, seller) = (VatId::parse(&check.vat_id)?, VatId::of_seller(shop)?);
    let is_abroad = buyer.country() != seller.country() && Some(buyer.country()) != shop.seller.country_code.as_deref();
    buyer.country().parse().ok().filter(|_| check.verified && is_abroad)
}

/// Returns whether a repeated checkout names the VAT ID of its open order, or leaves it out.
pub fn is_same(open: &CartCheckoutInitiated, input: &CheckoutCart) -> bool {
    let ordered = open.vat.buyer.as_ref().map(|check| check.vat_id.as_str());
    input
        .vat_id
        .as_deref()
        .is_none_or(|text| VatId::entered(text).is_ok_and(|id| id.as_ref().map(VatId::as_str) == ordered))
}
