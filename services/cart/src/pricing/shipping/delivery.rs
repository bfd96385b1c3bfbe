//! The way of a cart to its shopper: the methods on offer, and the zone and place that decide the tax.

use cart_client::shipping::ShippingMethod;
use cart_client::taxes::Place;
use events::{Currency, ShippingMethodId};
use shop_settings::Shop;

use super::zones::Zone;
use crate::pricing::taxes::TaxTable;

/// The shipping address of a cart, with the rules that depend on it.
#[derive(Clone, Copy)]
pub struct Delivery<'a> {
    /// All shipping zones of the shop.
    pub zones: &'a [Zone],
    /// All tax rates of the shop.
    pub taxes: &'a TaxTable,
    /// The seller's address, which is the default pickup place.
    pub seller: Option<&'a Place>,
    /// The parts of the shipping address that decide the zone and the tax.
    pub place: &'a Place,
    /// The chosen shipping method; `None` for the zone's default.
    pub method_id: Option<ShippingMethodId>,
}

/// The result of a [`Delivery`] for one cart.
#[derive(Clone, Copy)]
pub struct Route<'a> {
    /// The zone whose tax settings apply.
    pub zone: &'a Zone,
    pub method: Option<&'a ShippingMethod>,
    /// The pickup place, if it decides the tax.
    pub pickup_place: Option<&'a Place>,
}

/// Returns the place of the seller's address; `None` while it has no more than a country.
pub fn seller_place(shop: &Shop) -> Option<Place> {
    let seller = &shop.seller;
    seller.postal_code.as_ref().or(seller.region_code.as_ref()).or(seller.city.as_ref())?;
    Some(Place {
        country_code: seller.country_code.as_deref()?.parse().ok()?,
        region_code: seller.region_code.clone(),
        postal_code: seller.postal_code.clone(),
        city: seller.city.clone(),
    })
}

impl<'a> Delivery<'a> {
    /// Returns the methods of the address's zone. Unless one of them is a pickup, the pickup methods follow whose place
    /// lies in their own zone, because a shopper from any country can come there.
    pub fn methods(self, currency: Currency) -> Vec<&'a ShippingMethod> {
        let zone_at = |place: &Place| Zone::serving(self.zones, place.country_code, currency);
        let mut methods: Vec<_> = zone_at(self.place).into_iter().flat_map(|zone| &zone.methods).collect();
        if methods.iter().all(|method| !method.terms.pickup) {
            for zone in self.zones {
                let is_at_home = |place: &Place| zone_at(place).is_some_and(|home| std::ptr::eq(home, zone));
                methods.extend(
                    zone.methods.iter().filter(|&method| self.pickup_place(method, currency).is_some_and(is_at_home)),
                );
            }
        }
        methods
    }

    /// Returns a pickup's place if that settles the tax: it has a zone, and a region where the rates need one.
    pub fn pickup_place(self, method: &'a ShippingMethod, currency: Currency) -> Option<&'a Place> {
        let place = method.terms.pickup_place.as_ref().or(self.seller).filter(|_| method.terms.pickup)?;
        let zone = Zone::serving(self.zones, place.country_code, currency)?;
        (!self.taxes.lacks_region(place, &[None], zone.destination.rate.tax_percent)).then_some(place)
    }
}
