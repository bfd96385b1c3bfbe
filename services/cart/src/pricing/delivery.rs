//! The way of a cart to its shopper: the method, and the zone and place that decide the tax.

use std::borrow::Cow;

use cart_client::shipping::ShippingMethod;
use cart_client::taxes::Place;
use domain::{GrossPrice, Percent, ProductId, ReverseCharge, ShippingMethodId, TaxRegion};
use pricing::Line;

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
    /// The tax in the catalogue prices, if the buyer's replaces it.
    pub replaced: Option<Taxation<'a>>,
    /// The place to which the order's tax is owed, unless it is the place of the sale.
    pub owed_to: Option<TaxRegion>,
    /// The place to which the tax on `services` is owed, unless it is the order's.
    pub services_owed_to: Option<TaxRegion>,
    pub apps: &'a AppTerms,
}

impl Route<'_> {
    /// Returns a line's catalogue price, if its included tax is removed or replaced.
    pub fn gross_price(&self, line: &Line, line_key: Option<ProductId>) -> Option<GrossPrice> {
        let rate = line.rate.as_ref().filter(|_| self.zone.destination.rate.tax_included)?;
        let is_net = if line.requires_shipping { &self.goods } else { &self.services }.reverse_charge.is_some();
        let of_app = self.apps.home_rates.iter().find(|(key, _)| *key == line_key.unwrap_or(line.product_id));
        let home = self.replaced.as_ref().filter(|_| !line.priced_by_staff);
        let home =
            home.map(|it| it.included_percent(line.tax_class.as_deref(), of_app.map(|(_, rates)| rates.clone())));
        let percent = home.unwrap_or(rate.percent);
        let local_percents: Vec<Percent> = match rate.components.as_slice() {
            _ if percent == rate.percent => Vec::new(),
            taxes if is_net || taxes.is_empty() => vec![rate.percent],
            taxes => taxes.iter().map(|tax| tax.percent).collect(),
        };
        let (product_id, unit_price, is_replaced) = (line.product_id, line.unit_price, !local_percents.is_empty());
        let charged_net = is_net && is_replaced;
        (is_net || is_replaced).then_some(GrossPrice {
            product_id,
            line_key,
            unit_price,
            percent,
            local_percents,
            charged_net,
        })
    }

    /// Returns the kinds of supply for which the buyer accounts for the VAT.
    pub fn reverse_charged(&self) -> Vec<ReverseCharge> {
        self.goods.reverse_charge.into_iter().chain(self.services.reverse_charge).collect()
    }
}
