//! The price of a stored cart. Quotes and checkouts both get it from [`StoredCart::price`].

use cart_client::{CartItem, ShippingTax};
use domain::{AppliedRate, GrossPrice, Money, OrderLine, PriceBreakdown, ProductId, STANDARD_TAX_CLASS, tax_class_key};
use events::CartCheckoutInitiated;
use pricing::{Basket, Discount, Line, Priced, Skipped, Unavailable, gross_prices, reverse_charge};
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
    /// Errors: 409 `destination_not_served`; 409 `shipping_method_unavailable` for a method that is not on offer
    /// at the place; 422 `total_too_large`; 503 caused by [`StaleDetails`].
    pub fn price(&self, discounts: &[&Discount], delivery: Option<Delivery<'_>>) -> Result<Priced, Error> {
        let currency = self.cart.total.currency();
        let route = delivery.map(|to| self.route(to)).transpose()?.flatten();
        let (route, apps) = (route.as_ref(), delivery.map_or(AppTerms::NONE, |to| to.tariff.apps));
        let method = route.and_then(|route| route.method.as_deref());
        let country =
            delivery.map(|to| to.place.country_code.to_string()).or_else(|| self.cart.market.country_code.clone());
        let (discounts, elsewhere): (Vec<&Discount>, Vec<&Discount>) =
            discounts.iter().copied().partition(|discount| discount.is_valid_in(country.as_deref()));
        // Stale details were written by a process that knows no tax classes, so only these rules can miss them.
        let needs_details = || {
            discounts.iter().any(|discount| discount.selects_products())
                || method.is_some_and(|it| it.terms.min_weight_grams.or(it.terms.max_weight_grams).is_some())
                || method.is_some_and(|it| it.terms.surcharges.is_some())
                || route.and(delivery).is_some_and(|to| !to.tariff.taxes.is_empty())
        };
        if self.lacks_details() && needs_details() {
            return Err(Error::unavailable(StaleDetails));
        }
        let mut lines: Vec<Line> = self.cart.items.iter().map(|item| self.item_line(item, route).0).collect();
        if lines.is_empty() && route.is_some() {
            // Shipping takes its tax rate from the lines, so an empty cart gets a free one of the standard class.
            lines.push(self.line(ProductId::new(), None, Money::zero(currency), 1, route));
        }
        let rate = route.map(|route| &route.zone.destination.rate);
        let shipping = self.shipping(route)?;
        let has_class = rate.is_some_and(|rate| rate.shipping_tax_class.is_some()) && apps.rates.is_empty();
        let basket = Basket {
            currency,
            lines: &lines,
            discounts: &discounts,
            shipping: shipping.as_ref(),
            tax_included: rate.is_some_and(|rate| rate.tax_included),
            shipping_tax: match rate.and_then(|rate| rate.shipping_tax).filter(|_| apps.rates.is_empty()) {
                Some(ShippingTax::Untaxed) => pricing::ShippingTax::Untaxed,
                None | Some(ShippingTax::Proportional) if !has_class => pricing::ShippingTax::Proportional,
                // With a tax class, all lines have the same shipping rate.
                None | Some(ShippingTax::Proportional | ShippingTax::HighestRate) => pricing::ShippingTax::HighestRate,
            },
        };
        let mut priced = pricing::price(&basket).map_err(too_expensive)?;
        if let Some(kinds) = route.map(Route::reverse_charged).filter(|kinds| !kinds.is_empty()) {
            let priced_line =
                |(item, line): (&CartItem, &Line)| OrderLine { unit_price: line.unit_price, ..order_line(item) };
            let lines: Vec<OrderLine> = self.cart.items.iter().zip(&lines).map(priced_line).collect();
            priced.breakdown = reverse_charge::apply(&lines, priced.breakdown, &kinds).map_err(too_expensive)?;
        }
        let is_limited = self.shipping_price.is_none() && self.requires_shipping();
        if is_limited && method.is_some_and(|it| !it.terms.allows_classes(&self.shipped_classes())) {
            priced.unavailable = Some(Unavailable::ShippingClass);
        }
        priced.breakdown.lines.truncate(self.cart.items.len());
        priced.skipped.extend(elsewhere.iter().map(|discount| (discount.id, Skipped::OtherCountry)));
        Ok(priced)
    }

    /// Returns whether the method's price excludes the tax that the prices of goods include.
    pub fn has_net_shipping(&self, delivery: Delivery<'_>) -> Result<bool, Error> {
        Ok(self.shipping(self.route(delivery)?.as_ref())?.is_some_and(|method| method.excludes_tax))
    }

    /// Returns the route's method at its price for this cart. Tax is never added to the price of staff or of an app.
    fn shipping(&self, route: Option<&Route<'_>>) -> Result<Option<pricing::ShippingMethod>, Error> {
        let by_staff = self.shipping_price.map(|price| pricing::ShippingMethod::flat(price, None));
        let Some((route, method)) = route.and_then(|route| Some((route, route.method.as_deref()?))) else {
            return Ok(by_staff);
        };
        let (rate, option_id) = (&route.zone.destination.rate, route.apps.option_id(method.id));
        let excludes_tax = rate.tax_included && rate.shipping_excludes_tax == Some(true) && option_id.is_none();
        let own = for_pricing(method, route.pickup_place.as_ref(), option_id);
        if let Some(by_staff) = by_staff {
            return Ok(Some(pricing::ShippingMethod { details: own.details, ..by_staff }));
        }
        let price = method.terms.price_for(&self.shipped_classes());
        Ok(Some(pricing::ShippingMethod { price: price.map_err(too_expensive)?, excludes_tax, ..own }))
    }

    /// Returns the shipping class and quantity of each shipped line.
    fn shipped_classes(&self) -> Vec<(Option<&str>, u32)> {
        let units = |item: &CartItem| {
            let details = self.details.get(&item.product_id).filter(|details| details.is_shipped())?;
            Some((details.shipping_class.as_deref(), item.quantity.unsigned_abs()))
        };
        self.cart.items.iter().filter_map(units).collect()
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
        // Staff who set the price can ship anywhere.
        let is_limited = is_shipped && self.shipping_price.is_none();
        let method = method.filter(|method| !is_limited || tariff.offers(method, place));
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
        // The tax app is asked about the catalogue prices, and they stay until it has replied.
        let (apps, replaced) = (tariff.apps, Taxation::replaced(tariff));
        let replaced = replaced.filter(|_| !(tariff.has_tax_app && apps.home_rates.is_empty()));
        Ok(Some(Route { zone, method, pickup_place, goods, services, replaced, owed_to, services_owed_to, apps }))
    }

    /// Like [`StoredCart::price`], but also refuses a shipping method whose limits the cart violates.
    pub fn price_for_checkout(&self, discounts: &[&Discount], delivery: Delivery<'_>) -> Result<PriceBreakdown, Error> {
        let priced = self.price(discounts, Some(delivery))?;
        if priced.unavailable.is_some() { Err(shipping_method_unavailable()) } else { Ok(priced.breakdown) }
    }

    /// Gives a checkout the buyer's VAT ID, the place to which VAT is owed, and other unit prices where included tax
    /// is removed or replaced.
    pub(super) fn state_vat(&self, checkout: &mut CartCheckoutInitiated, route: Option<&Route<'_>>) {
        checkout.vat.buyer.clone_from(&self.cart.vat_id_check);
        let Some(route) = route else { return };
        checkout.vat.owed_to.clone_from(&route.owed_to);
        if route.replaced.is_none() && route.reverse_charged().is_empty() {
            return;
        }
        for (line, item) in checkout.lines.iter_mut().zip(&self.cart.items) {
            if let (_, Some(gross)) = self.item_line(item, Some(route)) {
                gross_prices::restate(line, &gross, self.cart.units_of(item.product_id));
                checkout.vat.gross_prices.push(gross);
            }
        }
    }

    /// Returns an item at the price for a consumer, and its catalogue price if the buyer pays another.
    fn item_line(&self, item: &CartItem, route: Option<&Route<'_>>) -> (Line, Option<GrossPrice>) {
        let mut line = self.line(item.product_id, item.line_key, item.unit_price, item.quantity.unsigned_abs(), route);
        line.priced_by_staff = self.priced_by_staff.contains(&item.id);
        let gross = route.and_then(|route| route.gross_price(&line, item.line_key));
        if let Some(gross) = &gross {
            line.unit_price = gross_prices::for_consumer(gross, line.unit_price, self.cart.units_of(item.product_id));
        }
        (line, gross)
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
        let fixed = route.filter(|it| requires_shipping && it.apps.rates.is_empty());
        let shipping_rate = fixed.and_then(|it| it.goods.fixed_shipping_rate(it.zone)).or(shipping_rate.flatten());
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
            shipping_rate,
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
        final_sale: false,
        by_staff: None,
        inputs: item.inputs.clone(),
    }
}
