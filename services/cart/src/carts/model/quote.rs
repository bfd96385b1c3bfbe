//! The price of a stored cart. Quotes and checkouts both get it from [`StoredCart::price`].

use cart_client::taxes::Place;
use cart_client::{CartItem, ShippingTax};
use events::{
    CartCheckoutInitiated, GrossPrice, Money, OrderLine, PriceBreakdown, ProductId, STANDARD_TAX_CLASS, tax_class_key,
};
use pricing::{Basket, Discount, Line, Priced, reverse_charge};
use service::Error;
use shop_settings::Shop;

use super::{StoredCart, too_expensive};
use crate::catalogue::ProductDetails;
use crate::pricing::shipping::delivery::{Delivery, Route};
use crate::pricing::shipping::zones::{Zone, destination_not_served, for_pricing, shipping_method_unavailable};
use crate::pricing::vat_ids::reverse_charge_country;

/// The cause of the error for a cart whose price depends on product details that the read model lacks.
#[derive(Debug, thiserror::Error)]
#[error("the read model lacks the current details of a product")]
pub struct StaleDetails;

impl StaleDetails {
    /// Returns whether refreshing the products' details would resolve this error.
    pub fn caused(error: &Error) -> bool {
        std::error::Error::source(error).is_some_and(|source| source.is::<StaleDetails>())
    }
}

impl StoredCart {
    /// Returns whether any line is shipped. An empty cart is quoted with shipping, so it counts as shipped.
    pub fn requires_shipping(&self) -> bool {
        let is_shipped = |item: &CartItem| self.details.get(&item.product_id).is_none_or(ProductDetails::is_shipped);
        self.cart.items.is_empty() || self.cart.items.iter().any(is_shipped)
    }

    /// Returns the lines that sell gift cards.
    pub fn gift_card_items(&self) -> impl Iterator<Item = &CartItem> {
        self.cart
            .items
            .iter()
            .filter(|item| self.details.get(&item.product_id).is_some_and(ProductDetails::is_gift_card))
    }

    /// Prices the cart with the usable `discounts`. Without a `delivery` there is no shipping and no tax. The caller
    /// checks [`Priced::unavailable`].
    ///
    /// Errors: 409 `destination_not_served`; 409 `shipping_method_unavailable` for a method that the zone does not
    /// have; 422 `total_too_large`; 503 caused by [`StaleDetails`].
    pub fn price(&self, discounts: &[&Discount], delivery: Option<Delivery<'_>>) -> Result<Priced, Error> {
        let currency = self.cart.total.currency();
        let zone = match delivery {
            Some(to) => self.route(to)?.map(|route| (route, to)),
            None => None,
        };
        let method = zone.and_then(|(route, _)| route.method);
        // Stale details were written by a process that knows no tax classes, so only these rules can miss them.
        let needs_details = || {
            discounts.iter().any(|discount| discount.selects_products())
                || method.is_some_and(|it| it.terms.min_weight_grams.or(it.terms.max_weight_grams).is_some())
                || zone.is_some_and(|(_, to)| !to.taxes.is_empty())
        };
        if self.cart.items.iter().any(|item| !self.details.contains_key(&item.product_id)) && needs_details() {
            return Err(Error::unavailable(StaleDetails));
        }
        let line = |item: &CartItem| self.line(item.product_id, item.unit_price, item.quantity.unsigned_abs(), zone);
        let mut lines: Vec<Line> = self.cart.items.iter().map(line).collect();
        if lines.is_empty() && zone.is_some() {
            // Shipping takes its tax rate from the lines, so an empty cart gets a free one of the standard class.
            lines.push(self.line(ProductId::new(), Money::zero(currency), 1, zone));
        }
        let rate = zone.map(|(route, _)| &route.zone.destination.rate);
        let mut shipping = zone.and_then(|(route, _)| Some(for_pricing(route.method?, route.pickup_place)));
        if let Some(price) = self.shipping_price {
            shipping = Some(pricing::ShippingMethod {
                details: shipping.and_then(|method| method.details),
                price,
                free_from: None,
                min_weight_grams: None,
                max_weight_grams: None,
                min_subtotal: None,
                max_subtotal: None,
            });
        }
        let basket = Basket {
            currency,
            lines: &lines,
            discounts,
            shipping: shipping.as_ref(),
            tax_included: rate.is_some_and(|rate| rate.tax_included),
            shipping_tax: match rate.and_then(|rate| rate.shipping_tax) {
                None | Some(ShippingTax::Proportional) => pricing::ShippingTax::Proportional,
                Some(ShippingTax::HighestRate) => pricing::ShippingTax::HighestRate,
                Some(ShippingTax::Untaxed) => pricing::ShippingTax::Untaxed,
            },
        };
        let mut priced = pricing::price(&basket).map_err(too_expensive)?;
        if zone.is_some_and(|(route, to)| self.is_reverse_charged(route, to)) {
            let lines: Vec<OrderLine> = self.cart.items.iter().map(order_line).collect();
            priced.breakdown = reverse_charge::apply(&lines, priced.breakdown).map_err(too_expensive)?;
        }
        priced.breakdown.lines.truncate(self.cart.items.len());
        Ok(priced)
    }

    /// Finds the method and the zone. `None` in a shop without zones, which ships everywhere for free and without tax.
    ///
    /// Errors: 409 `destination_not_served`, 409 `shipping_method_unavailable`.
    pub(super) fn route<'a>(&self, to: Delivery<'a>) -> Result<Option<Route<'a>>, Error> {
        let (currency, is_shipped) = (self.cart.total.currency(), self.requires_shipping());
        let zone_at = |place: &Place| Zone::serving(to.zones, place.country_code, currency);
        let (own, chosen) = (zone_at(to.place), to.method_id.filter(|_| is_shipped));
        let method = match chosen {
            Some(id) => to.methods(currency).into_iter().find(|method| method.id == id),
            None => own.and_then(|zone| zone.methods.first()),
        };
        let pickup_place = method.filter(|_| is_shipped).and_then(|method| to.pickup_place(method, currency));
        match pickup_place.and_then(zone_at).or(own) {
            None if !to.zones.is_empty() => Err(destination_not_served(to.place.country_code)),
            _ if chosen.is_some() && method.is_none() => Err(shipping_method_unavailable()),
            zone => Ok(zone.map(|zone| Route { zone, method, pickup_place })),
        }
    }

    /// Like [`StoredCart::price`], but also refuses a shipping method whose limits the cart violates.
    pub fn price_for_checkout(&self, discounts: &[&Discount], delivery: Delivery<'_>) -> Result<PriceBreakdown, Error> {
        let priced = self.price(discounts, Some(delivery))?;
        if priced.unavailable.is_some() { Err(shipping_method_unavailable()) } else { Ok(priced.breakdown) }
    }

    /// Lets the cart's VAT ID count in its price, as far as the shop's settings allow.
    pub fn decide_vat(&mut self, shop: &Shop) {
        self.reverse_charge_in = self.cart.vat_id_check.as_ref().and_then(|check| reverse_charge_country(check, shop));
    }

    /// Goods must be sent to the country of the VAT ID, so a pickup is taxed.
    fn is_reverse_charged(&self, route: Route<'_>, to: Delivery<'_>) -> bool {
        let is_pickup = || self.requires_shipping() && route.method.is_some_and(|method| method.terms.pickup);
        self.reverse_charge_in == Some(to.place.country_code) && !self.cart.items.is_empty() && !is_pickup()
    }

    /// Gives a checkout the buyer's VAT ID, and net unit prices if reverse charge removes included tax.
    pub(super) fn state_vat(&self, checkout: &mut CartCheckoutInitiated, to: Delivery<'_>) -> Result<(), Error> {
        let Some(check) = &self.cart.vat_id_check else { return Ok(()) };
        checkout.vat.buyer = Some(check.clone());
        let is_net =
            |route: &Route<'_>| route.zone.destination.rate.tax_included && self.is_reverse_charged(*route, to);
        let Some(route) = self.route(to)?.filter(is_net) else { return Ok(()) };
        for line in &mut checkout.lines {
            let OrderLine { product_id, unit_price, quantity, .. } = *line;
            if let Some(rate) = self.line(product_id, unit_price, quantity, Some((route, to))).rate {
                checkout.vat.gross_prices.push(GrossPrice { product_id, unit_price, percent: rate.percent });
                line.unit_price = reverse_charge::net_price(unit_price, rate.percent);
            }
        }
        Ok(())
    }

    fn line(
        &self,
        product_id: ProductId,
        unit_price: Money,
        quantity: u32,
        zone: Option<(Route<'_>, Delivery<'_>)>,
    ) -> Line {
        let details: ProductDetails = self.details.get(&product_id).cloned().unwrap_or_default();
        let tax_class = details.tax_class.as_deref().map(tax_class_key).filter(|class| class != STANDARD_TAX_CLASS);
        let requires_shipping = details.is_shipped();
        let rates = zone.filter(|_| !details.is_gift_card()).map(|(route, to)| {
            let place = route.pickup_place.unwrap_or(to.place);
            to.taxes.rates(place, tax_class.as_deref(), route.zone.destination.rate.tax_percent)
        });
        let (rate, shipping_rate) = rates.unzip();
        let explained =
            |rate: Option<events::AppliedRate>| zone.zip(rate).map(|((route, _), rate)| route.zone.explain(rate));
        Line {
            product_id,
            group_id: details.group_id,
            category_ids: details.category_ids,
            unit_price,
            quantity,
            weight_grams: details.weight_grams.unwrap_or(0),
            requires_shipping,
            tax_class,
            rate: explained(rate),
            shipping_rate: explained(shipping_rate.flatten()),
        }
    }
}

/// Converts a cart's line to an order's, before discounts.
pub(super) fn order_line(item: &CartItem) -> OrderLine {
    OrderLine {
        product_id: item.product_id,
        name: item.name.clone(),
        sku: item.sku.clone(),
        quantity: item.quantity.unsigned_abs(),
        unit_price: item.unit_price,
        compare_at_price: None,
        discount: None,
        by_staff: None,
    }
}
