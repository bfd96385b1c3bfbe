//! The conditions of reverse charge. No I/O.

mod vies;

use cart_client::Region;
use events::VatIdCheck;
use shop_settings::{Shop, VatId};

pub use vies::Vies;

/// Returns the country to which this buyer can order without VAT: that of a verified ID, unless it is the seller's.
pub fn reverse_charge_country(check: &VatIdCheck, shop: &Shop) -> Option<Region> {
    let (buyer, seller) = (VatId::parse(&check.vat_id)?, VatId::of_seller(shop)?);
    let is_abroad = buyer.country() != seller.country() && Some(buyer.country()) != shop.seller.country_code.as_deref();
    buyer.country().parse().ok().filter(|_| check.verified && is_abroad)
}
