//! The price of a stored cart. Quotes and checkouts both get it from [`StoredCart::price`].

use cart_client::{CartItem, ShippingTax};
use events::{
    AppliedRate, CartCheckoutInitiated, GrossPrice, Money, OrderLine, PriceBreakdown, ProductId, STANDARD_TAX_CLASS,
    tax_class_key,
};
use pricing::{Basket, Discount, Line, Priced, reverse_charge};
use service::Error;

use super::{StoredCart, too_expensive};
use crate::catalogue::ProductDetails;
use crate::pricing::delivery::{Delivery, Route};
use crate::pricing::shipping::tariff::AppTerms;
use crate::pricing::shipping::zones::{
    destination_not_served, destination_not_taxed, for_pricing, shipping_method_unavailable,
};
use crate::pricing::taxation::Taxation;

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

    /// Returns whether the details of a line's product are stale.
    pub fn lacks_details(&self) -> bool {
        self.cart.items.iter().any(|item| !self.details.contains_key(&item.product_id))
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
        let route = delivery.map(|to| self.route(to)).transpose()?.flatten();
        let (route, apps) = (route.as_ref(), delivery.map_or(AppTerms::NONE, |to| to.tariff.apps));
        let method = route.and_then(|route| route.method.as_deref());
        // Stale details were written by a process that knows no tax classes, so only these rules can miss them.
        let needs_details = || {
            discounts.iter().any(|discount| discount.selects_products())
                || method.is_some_and(|it| it.terms.min_weight_grams.or(it.terms.max_weight_grams).is_some())
                || route.and(delivery).is_some_and(|to| !to.tariff.taxes.is_empty())
        };
        if self.lacks_details() && needs_details() {
            return Err(Error::unavailable(StaleDetails));
        }
        let line = |item: &CartItem| Line {
            priced_by_staff: self.priced_by_staff.contains(&item.id),
            ..self.line(item.product_id, item.line_key, item.unit_price, item.quantity.unsigned_abs(), route)
        };
        let mut lines: Vec<Line> = self.cart.items.iter().map(line).collect();
        if lines.is_empty() && route.is_some() {
            // Shipping takes its tax rate from the lines, so an empty cart gets a free one of the standard class.
            lines.push(self.line(ProductId::new(), None, Money::zero(currency), 1, route));
        }
        let rate = route.map(|route| &route.zone.destination.rate);
        let mut shipping =
            route.and_then(|route| Some(for_pricing(method?, route.pickup_place.as_ref(), apps.option_id(method?.id))));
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
            shipping_tax: match rate.and_then(|rate| rate.shipping_tax).filter(|_| apps.rates.is_empty()) {
                None | Some(ShippingTax::Proportional) => pricing::ShippingTax::Proportional,
                Some(ShippingTax::HighestRate) => pricing::ShippingTax::HighestRate,
                Some(ShippingTax::Untaxed) => pricing::ShippingTax::Untaxed,
            },
        };
        let mut priced = pricing::price(&basket).map_err(too_expensive)?;
        if let Some(kinds) = route.map(Route::reverse_charged).filter(|kinds| !kinds.is_empty()) {
            let lines: Vec<OrderLine> = self.cart.items.iter().map(order_line).collect();
            priced.breakdown = reverse_charge::apply(&lines, priced.breakdown, &kinds).map_err(too_expensive)?;
        }
        priced.breakdown.lines.truncate(self.cart.items.len());
        Ok(priced)
    }

    /// Finds the method, the zone and the tax. `None` if the cart needs no zone: the shop has none, and so ships everywhere
    /// for free and without tax, or the cart has only gift cards, which are taxed when they are spent.
    ///
    /// Errors: 409 `destination_not_served`, 409 `shipping_method_unavailable`.
    pub(super) fn route<'a>(&self, to: Delivery<'a>) -> Result<Option<Route<'a>>, Error> {
        let (Delivery { tariff, place, billing, method_id }, is_shipped) = (to, self.requires_shipping());
        let (own, chosen) = (tariff.zone(place.country_code), method_id.filter(|_| is_shipped));
        let method = match chosen {
            Some(id) => tariff.methods(place.country_code).into_iter().find(|method| method.id == id),
            None => own.and_then(|zone| tariff.methods_of(zone).next()),
        };
        let pickup = method.as_deref().filter(|method| is_shipped && method.terms.pickup);
        let pickup_place = pickup.and_then(|method| tariff.pickup_place(method));
        let buyer = self.cart.vat_id_check.as_ref().filter(|_| !self.cart.items.is_empty());
        let has_services = self.details.values().any(|it| it.needs_no_shipping && !it.is_gift_card());
        let billed = billing.filter(|_| has_services).unwrap_or(place);
        let as_billed = has_services.then(|| Taxation::billed(tariff, billed, buyer)).flatten();
        let zone = match pickup_place.as_ref().and_then(|at| tariff.zone(at.country_code)).or(own) {
            None if tariff.zones.is_empty() => return chosen.map_or(Ok(None), |_| Err(shipping_method_unavailable())),
            None if is_shipped => return Err(destination_not_served(place.country_code)),
            None if self.gift_card_items().count() == self.cart.items.len() => return Ok(None),
            None => as_billed
                .as_ref()
                .and_then(|_| tariff.zone(billed.country_code).or_else(|| tariff.main_zone()))
                .ok_or_else(|| destination_not_taxed(billed.country_code))?,
            Some(_) if is_shipped && method.is_none() => return Err(shipping_method_unavailable()),
            Some(zone) => zone,
        };
        let goods = match (pickup, &pickup_place) {
            (None, _) => Taxation::shipped(tariff, zone, place, buyer),
            // Nothing proves that collected goods leave the country, so they are taxed.
            (Some(_), Some(at)) => Taxation::at(tariff, zone, at),
            (Some(_), None) => Taxation::of_zone(tariff, zone, place),
        };
        let has_two_places = is_shipped || billed != place;
        let services_owed_to = as_billed
            .as_ref()
            .filter(|_| has_two_places)
            .map(|it| it.region(billed))
            .filter(|region| *region != goods.region(pickup_place.as_ref().unwrap_or(place)));
        // Without a rate for the billing address, the place of the goods is the best evidence of where the buyer is.
        let services = as_billed.unwrap_or_else(|| match pickup {
            Some(_) => goods.clone().for_services(tariff.shop, place, buyer),
            None => Taxation::unshipped(tariff, zone, place, buyer),
        });
        let owed_to = if has_two_places { &goods } else { &services }.owed_to.clone();
        Ok(Some(Route { zone, method, pickup_place, goods, services, owed_to, services_owed_to, apps: tariff.apps }))
    }

    /// Like [`StoredCart::price`], but also refuses a shipping method whose limits the cart violates.
    pub fn price_for_checkout(&self, discounts: &[&Discount], delivery: Delivery<'_>) -> Result<PriceBreakdown, Error> {
        let priced = self.price(discounts, Some(delivery))?;
        if priced.unavailable.is_some() { Err(shipping_method_unavailable()) } else { Ok(priced.breakdown) }
    }

    /// Gives a checkout the buyer's VAT ID, the place to which VAT is owed, and net unit prices where reverse charge
    /// removes included tax.
    pub(super) fn state_vat(&self, checkout: &mut CartCheckoutInitiated, route: Option<&Route<'_>>) {
        checkout.vat.buyer.clone_from(&self.cart.vat_id_check);
        let Some(route) = route else { return };
        checkout.vat.owed_to.clone_from(&route.owed_to);
        if !route.zone.destination.rate.tax_included || route.reverse_charged().is_empty() {
            return;
        }
        for line in &mut checkout.lines {
            let OrderLine { product_id, line_key, unit_price, quantity, .. } = *line;
            let taxed = self.line(product_id, line_key, unit_price, quantity, Some(route));
            let taxation = if taxed.requires_shipping { &route.goods } else { &route.services };
            if let Some(rate) = taxation.reverse_charge.and(taxed.rate) {
                checkout.vat.gross_prices.push(GrossPrice { product_id, line_key, unit_price, percent: rate.percent });
                reverse_charge::remove_tax(line, rate.percent);
            }
        }
    }

    fn line(
        &self,
        product_id: ProductId,
        line_key: Option<ProductId>,
        unit_price: Money,
        quantity: u32,
        route: Option<&Route<'_>>,
    ) -> Line {
        let details: ProductDetails = self.details.get(&product_id).cloned().unwrap_or_default();
        let tax_class = details.tax_class.as_deref().map(tax_class_key).filter(|class| class != STANDARD_TAX_CLASS);
        let requires_shipping = details.is_shipped();
        let taxation = route.map(|route| if requires_shipping { &route.goods } else { &route.services });
        let of_app = route.and_then(|route| route.apps.rates_of(line_key.unwrap_or(product_id)));
        let (rate, shipping_rate) =
            taxation.filter(|_| !details.is_gift_card()).map(|it| it.rates_with(tax_class.as_deref(), of_app)).unzip();
        let owed_to = route.filter(|_| !requires_shipping).and_then(|it| it.services_owed_to.clone()).map(Box::new);
        Line {
            product_id,
            group_id: details.group_id,
            category_ids: details.category_ids,
            on_sale: details.on_sale,
            priced_by_staff: false,
            unit_price,
            quantity,
            weight_grams: details.weight_grams.unwrap_or(0),
            requires_shipping,
            tax_class,
            rate: rate.map(|rate| AppliedRate { owed_to, ..rate }),
            shipping_rate: shipping_rate.flatten(),
        }
    }
}

/// Converts a cart's line to an order's, before discounts.
pub(super) fn order_line(item: &CartItem) -> OrderLine {
    OrderLine {
        product_id: item.product_id,
        line_key: item.line_key,
        name: item.name.clone(),
        sku: item.sku.clone(),
        quantity: item.quantity.unsigned_abs(),
        unit_price: item.unit_price,
        compare_at_price: None,
        discount: None,
        download: false,
        by_staff: None,
        inputs: item.inputs.clone(),
    }
}
