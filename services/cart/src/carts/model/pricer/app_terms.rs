//! The requests to apps that a cart's price needs. Each function fails with `Pending` until their replies are there.

use apps::Capability;
use apps::protocol::{Customer, Line, Purchase};
use cart_client::order_checks::{LineSummary, ShippingSummary};
use cart_client::staff_orders::SavedDiscounts;
use cart_client::taxes::Place;
use cart_client::{CartItem, Region};
use domain::{PriceBreakdown, PricedLine, ShippingMethodId, UserId};
use service::Error;

use super::Pricer;
use crate::carts::model::StaleDetails;
use crate::pricing::apps::tax::{TaxApp, tax_unavailable};
use crate::pricing::apps::{Inquiry, Pending, app_methods, purchase};
use crate::pricing::shipping::tariff::AppTerms;

impl<'a> Pricer<'a> {
    /// Returns the apps' shipping rates, and the methods that they hide. The zones decide where the shop ships.
    pub fn app_shipping(&self, place: &Place) -> Result<AppTerms, Error> {
        let (rules, country) = (self.sources.rules, place.country_code);
        let is_asked = rules.has_app(Capability::ShippingRates)
            && country != Region::Elsewhere
            && !self.cart.cart.items.is_empty()
            && self.cart.requires_shipping();
        let Some(zone) = self.tariff(AppTerms::NONE).zone(country).filter(|_| is_asked) else {
            return Ok(AppTerms::default());
        };
        let goods = PriceBreakdown { tax_included: zone.destination.rate.tax_included, ..self.goods()?.breakdown };
        app_methods(rules, self.inquiry()?.replies, self.purchase(&goods)?, self.tariff(AppTerms::NONE), place)
    }

    /// Like [`Pricer::app_shipping`], but asks no app if the method is a stored one that none may hide.
    pub fn app_shipping_for(&self, place: &Place, method_id: Option<ShippingMethodId>) -> Result<AppTerms, Error> {
        let mut stored = self.tariff(AppTerms::NONE).zones.iter().flat_map(|zone| &zone.methods);
        let is_stored = method_id.is_none_or(|id| stored.any(|method| method.id == id));
        match is_stored && !self.sources.rules.has_hiding_app() {
            true => Ok(AppTerms::default()),
            false => self.app_shipping(place),
        }
    }

    /// Returns the apps' terms for a checkout. Errors: 409 `tax_unavailable`, and those of a price.
    pub fn app_terms(&self, place: &Place, method_id: Option<ShippingMethodId>) -> Result<AppTerms, Error> {
        let (terms, items) = (self.app_shipping_for(place, method_id)?, &self.cart.cart.items);
        let Some(app) = self.sources.rules.apps_with(Capability::Tax).next().filter(|_| !items.is_empty()) else {
            return Ok(terms);
        };
        if place.country_code == Region::Elsewhere {
            return Err(tax_unavailable());
        }
        let (delivery, mut consumer) = (self.delivery(&terms, place, method_id), self.cart.clone());
        consumer.cart.vat_id_check = None;
        let price = consumer.price_for_checkout(&self.discounts()?, delivery)?;
        let shipping = ShippingSummary::of(price.shipping_method.as_ref(), price.charges.shipping_total);
        let pickup = consumer.route(delivery)?.and_then(|route| route.pickup_place);
        let tax = TaxApp { app, replies: self.inquiry()?.replies, tariff: delivery.tariff };
        let purchase = self.purchase(&price)?;
        let local = tax.rates(&purchase, &shipping, place, pickup.as_ref(), delivery.billing);
        let found = Pending::join([local, tax.home_rates(&purchase, &shipping, place)])?;
        let keyed = |at: usize| {
            items.iter().zip(&found[at]).filter_map(|(item, rates)| Some((item.line_key(), rates.clone()?))).collect()
        };
        Ok(AppTerms { rates: keyed(0), home_rates: keyed(1), ..terms })
    }

    fn inquiry(&self) -> Result<Inquiry<'a>, Error> {
        self.sources.inquiry.ok_or_else(|| Error::internal("a price needs an app, but lacks the address"))
    }

    /// Describes the lines at a price, or with a draft's saved discounts.
    pub(super) fn lines(&self, price: &PriceBreakdown, saved: Option<&SavedDiscounts>) -> Result<Vec<Line>, Error> {
        if self.cart.lacks_details() {
            return Err(Error::unavailable(StaleDetails));
        }
        let line = |(at, (item, priced)): (usize, (&CartItem, &PricedLine))| {
            let discount = saved.and_then(|saved| saved.lines.get(at)).unwrap_or(&priced.discount);
            let invalid = |_| Error::invalid("saved.lines", "invalid", "must be in the order's currency");
            // Only a custom line has an empty SKU.
            let is_listed = item.sku.as_deref() != Some("");
            Ok(LineSummary {
                product_id: is_listed.then_some(item.product_id),
                sku: item.sku.clone().filter(|_| is_listed),
                name: item.name.clone(),
                quantity: item.quantity.unsigned_abs(),
                unit_price: item.unit_price,
                total: item.line_total.minus(*discount).map_err(invalid)?,
                requires_shipping: !priced.needs_no_shipping,
                tax_class: priced.tax_class.clone(),
                metadata: item.metadata.items().to_vec(),
            })
        };
        let lines: Result<_, Error> = self.cart.cart.items.iter().zip(&price.lines).enumerate().map(line).collect();
        Ok(purchase::lines(lines?, &self.cart.details))
    }

    pub(super) fn codes(&self) -> Vec<String> {
        self.discounts.iter().filter_map(|discount| discount.code.clone()).collect()
    }

    fn purchase(&self, price: &PriceBreakdown) -> Result<Purchase, Error> {
        let (Inquiry { source, address, user_id, email, saved, .. }, cart) = (self.inquiry()?, &self.cart.cart);
        Ok(Purchase {
            source,
            currency_code: cart.total.currency(),
            language: self.sources.shop.language(self.sources.language),
            prices_include_tax: price.tax_included,
            lines: self.lines(price, saved)?,
            subtotal: price.subtotal,
            discount_codes: saved.map_or_else(|| self.codes(), |saved| saved.codes.clone()),
            shipping_address: purchase::address(address)?,
            billing_address: None,
            customer: customer(user_id, email),
            metadata: purchase::metadata(cart.metadata.items()),
        })
    }
}

/// Describes a buyer; `None` for an anonymous shopper.
pub(super) fn customer(id: Option<UserId>, email: Option<&str>) -> Option<Customer> {
    (id.is_some() || email.is_some()).then(|| Customer { id, email: email.map(str::to_owned), ..Customer::default() })
}
