//! The zones and methods that serve a cart, with their amounts in its currency. No I/O.

use std::borrow::Cow;

use cart_client::shipping::{ShippingMethod, Surcharges};
use cart_client::taxes::Place;
use cart_client::{Destination, Region};
use domain::{Currency, ExchangeRates, Money, ProductId, ShippingMethodId};
use shop_settings::Shop;

use super::zones::Zone;
use crate::pricing::taxes::{LineRates, TaxTable};

/// The shop's shipping and tax rules, for carts in one currency.
#[derive(Clone, Copy)]
pub struct Tariff<'a> {
    /// All shipping zones of the shop.
    pub zones: &'a [Zone],
    /// All tax rates of the shop.
    pub taxes: &'a TaxTable,
    /// The shop's settings.
    pub shop: &'a Shop,
    /// The exchange rates of the cart's market.
    pub rates: &'a ExchangeRates,
    /// The cart's currency.
    pub currency: Currency,
    /// The apps' terms for this cart.
    pub apps: &'a AppTerms,
    /// Whether an app gives the tax rates.
    pub has_tax_app: bool,
}

/// The shipping and tax rates that apps gave for one cart and address.
#[derive(Default)]
pub struct AppTerms {
    /// The methods that follow those of the zone.
    pub methods: Vec<AppMethod>,
    /// The shop's own methods that apps hide.
    pub hidden: Vec<ShippingMethodId>,
    /// The tax rates, by line key.
    pub rates: Vec<(ProductId, LineRates)>,
    /// Those at the seller's address, if the shop keeps its net prices abroad.
    pub home_rates: Vec<(ProductId, LineRates)>,
}

/// An app's shipping rate.
pub struct AppMethod {
    pub method: ShippingMethod,
    /// The app's own id for it.
    pub option_id: String,
}

impl AppTerms {
    /// The terms of a shop without apps.
    pub const NONE: &'static AppTerms =
        &AppTerms { methods: Vec::new(), hidden: Vec::new(), rates: Vec::new(), home_rates: Vec::new() };

    /// Returns the app's own id for a method.
    pub fn option_id(&self, id: ShippingMethodId) -> Option<String> {
        self.methods.iter().find(|it| it.method.id == id).map(|it| it.option_id.clone())
    }

    /// Returns the tax app's rates for a line.
    pub fn rates_of(&self, line_key: ProductId) -> Option<LineRates> {
        self.rates.iter().find(|(key, _)| *key == line_key).map(|(_, rates)| rates.clone())
    }
}

impl<'a> Tariff<'a> {
    /// Finds a country's zone in the cart's currency, or else in the shop's if that can be converted.
    pub fn zone(self, country: Region) -> Option<&'a Zone> {
        match self.convert(Money::zero(self.shop.currency)) {
            Some(_) => Zone::serving_in(self.zones, country, &[self.currency, self.shop.currency]),
            None => Zone::serving(self.zones, country, self.currency),
        }
    }

    /// Finds the seller's zone, or else the first that serves the cart's currency.
    pub fn main_zone(self) -> Option<&'a Zone> {
        let others = self.zones.iter().map(|zone| zone.destination.country_code);
        seller_place(self.shop).map(|it| it.country_code).into_iter().chain(others).find_map(|it| self.zone(it))
    }

    /// Returns a country's converted terms; `None` unless its zone is in another currency.
    pub fn converted_destination(self, country_code: Region) -> Option<Destination> {
        let zone = self.zone(country_code).filter(|zone| zone.destination.rate.shipping.currency() != self.currency)?;
        let mut converted = Destination { country_code, ..zone.destination.clone() };
        converted.rate.shipping = self.convert(converted.rate.shipping)?;
        converted.rate.free_from = converted.rate.free_from.and_then(|limit| self.convert(limit));
        Some(converted)
    }

    /// Returns the methods of a country's zone. Unless one of them is a pickup, the pickup methods follow whose place
    /// lies in their own zone, because a shopper from any country can come there. The apps' rates come last.
    pub fn methods(self, country: Region) -> Vec<Cow<'a, ShippingMethod>> {
        let mut methods: Vec<_> = self.zone(country).into_iter().flat_map(|zone| self.methods_of(zone)).collect();
        if methods.iter().all(|method| !method.terms.pickup) {
            for zone in self.zones {
                let is_at_home = |place: Place| self.zone(place.country_code).is_some_and(|it| std::ptr::eq(it, zone));
                let pickups = zone.methods.iter().filter(|method| self.pickup_place(method).is_some_and(is_at_home));
                methods.extend(pickups.filter_map(|method| self.converted(zone, method)));
            }
        }
        methods.extend(self.apps.methods.iter().map(|it| Cow::Borrowed(&it.method)));
        methods
    }

    /// Returns those of [`Tariff::methods`] that are on offer at a place.
    pub fn methods_at(self, place: &Place) -> Vec<Cow<'a, ShippingMethod>> {
        self.methods(place.country_code).into_iter().filter(|method| self.offers(method, place)).collect()
    }

    /// Returns whether a method serves a place, and no app hides it.
    pub fn offers(self, method: &ShippingMethod, place: &Place) -> bool {
        !self.apps.hidden.contains(&method.id) && method.terms.serves(place)
    }

    /// Returns a zone's own methods, the default first.
    pub fn methods_of(self, zone: &'a Zone) -> impl Iterator<Item = Cow<'a, ShippingMethod>> {
        zone.methods.iter().filter_map(move |method| self.converted(zone, method))
    }

    /// Returns a pickup's place if that settles the tax: it has a zone, and a region where the rates need one.
    pub fn pickup_place(self, method: &ShippingMethod) -> Option<Place> {
        if !method.terms.pickup {
            return None;
        }
        let place = method.terms.pickup_place.clone().or_else(|| seller_place(self.shop))?;
        let zone = self.zone(place.country_code)?;
        (!self.taxes.lacks_region(&place, &[None], zone.destination.rate.tax_percent)).then_some(place)
    }

    fn convert(self, amount: Money) -> Option<Money> {
        self.rates.convert(amount, self.currency)
    }

    fn converted(self, zone: &Zone, method: &'a ShippingMethod) -> Option<Cow<'a, ShippingMethod>> {
        if method.terms.price.currency() == self.currency {
            return Some(Cow::Borrowed(method));
        }
        let mut converted = method.clone();
        let terms = &mut converted.terms;
        terms.price = self.convert(terms.price)?;
        let surcharges = terms.surcharges.iter_mut().flat_map(Surcharges::amounts_mut);
        for amount in [&mut terms.free_from, &mut terms.min_subtotal].into_iter().flatten().chain(surcharges) {
            *amount = self.convert(*amount)?;
        }
        terms.max_subtotal = terms.max_subtotal.and_then(|max| {
            // "Up to 49.99" and "from 50.00" must leave no gap in another currency either.
            let mut minimums = zone.methods.iter().filter_map(|other| other.terms.min_subtotal);
            match minimums.find(|min| min.minor() == max.minor() + 1) {
                Some(next) => Money::from_minor(self.convert(next)?.minor() - 1, self.currency).ok(),
                None => self.convert(max),
            }
        });
        Some(Cow::Owned(converted))
    }
}

/// Returns the place of the seller's address. Outside the EU, where taxes can be local, a country is not enough.
pub fn seller_place(shop: &Shop) -> Option<Place> {
    let seller = &shop.seller;
    let is_detailed = seller.postal_code.is_some() || seller.region_code.is_some() || seller.city.is_some();
    seller_address(shop).filter(|_| is_detailed || seller.vat_area().state_for_goods().is_some())
}

/// Like [`seller_place`], even if it has only a country.
pub fn seller_address(shop: &Shop) -> Option<Place> {
    let seller = &shop.seller;
    Some(Place {
        country_code: seller.country_code.as_deref()?.parse().ok()?,
        region_code: seller.region_code.clone(),
        postal_code: seller.postal_code.clone(),
        city: seller.city.clone(),
    })
}
