//! The way of a cart to its shopper: the method, and the zone and place that decide the tax.

use std::borrow::Cow;

use cart_client::shipping::ShippingMethod;
use cart_client::taxes::Place;
use events::{ReverseCharge, ShippingMethodId, TaxRegion};

use super::shipping::tariff::{AppTerms, Tariff};
use super::shipping::zones::Zone;
use super::taxation::Taxation;

/// The shipping address of a cart, with the rules that depend on it.
#[derive(Clone, Copy)]
pub struct Delivery<'a> {
    /// The shop's rules for the cart's currency.
    pub tariff: Tariff<'a>,
    /// The parts of the shipping address that decide the zone and the tax.
    pub place: &'a Place,
    /// Those of the billing address, which decide the tax on products that are not shipped; by default `place`.
    pub billing: Option<&'a Place>,
    /// The chosen shipping method; `None` for the zone's default.
    pub method_id: Option<ShippingMethodId>,
}

/// The result of a [`Delivery`] for one cart.
pub struct Route<'a> {
    /// The zone that decides whether prices include tax, and how shipping is taxed.
    pub zone: &'a Zone,
    pub method: Option<Cow<'a, ShippingMethod>>,
    /// The pickup place, if it decides the tax.
    pub pickup_place: Option<Place>,
    /// The tax on products that are shipped or collected.
    pub goods: Taxation<'a>,
    /// The tax on all other products.
    pub services: Taxation<'a>,
    /// The place to which the order's tax is owed, unless it is the place of the sale.
    pub owed_to: Option<TaxRegion>,
    /// The place to which the tax on `services` is owed, unless it is the order's.
    pub services_owed_to: Option<TaxRegion>,
    pub apps: &'a AppTerms,
}

impl Route<'_> {
    /// Returns the kinds of supply for which the buyer accounts for the VAT.
    pub fn reverse_charged(&self) -> Vec<ReverseCharge> {
        self.goods.reverse_charge.into_iter().chain(self.services.reverse_charge).collect()
    }
}
