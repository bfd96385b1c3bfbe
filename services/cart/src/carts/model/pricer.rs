//! The one way from a cart to its price. Quotes, checkouts, drafts and edits all take it, so a new pricing rule is added
//! here. See ADR 45.

mod app_discounts;
mod app_terms;

use std::borrow::Cow;

use apps::Capability;
use cart_client::CheckoutCart;
use cart_client::taxes::Place;
use domain::{ExchangeRates, Language, PriceBreakdown, PricingContext, ShippingMethodId, UserId};
use events::CartCheckoutInitiated;
use pricing::{Discount, Priced};
use service::Error;
use shop_settings::Shop;

pub use self::app_discounts::Buyer;
use super::{StalePrices, StoredCart};
use crate::pricing::apps::Inquiry;
use crate::pricing::delivery::Delivery;
use crate::pricing::discounts::in_currency;
use crate::pricing::markets::ListPrices;
use crate::pricing::rules::Rules;
use crate::pricing::shipping::tariff::{AppTerms, Tariff};
use crate::pricing::shipping::zones::Zone;

/// The shop's data that a price depends on.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    /// The shop's settings.
    pub shop: &'a Shop,
    /// The zones, tax rates and automatic discounts.
    pub rules: &'a Rules,
    /// The prices of the lines' products for the market and the buyer, if they were fetched.
    pub prices: Option<&'a ListPrices>,
    /// The buyer's language, unless it is the shop's first.
    pub language: Option<Language>,
    /// The facts for apps. A price with shipping or tax needs them.
    pub inquiry: Option<Inquiry<'a>>,
}

/// A cart with everything that decides its price.
pub struct Pricer<'a> {
    cart: StoredCart,
    sources: Sources<'a>,
    discounts: Vec<Cow<'a, Discount>>,
    rates: ExchangeRates,
    implicit_zone: Option<Zone>,
    billing: Option<Place>,
}

impl<'a> Pricer<'a> {
    /// Prepares a cart, whose lines have their unit prices, with the discounts that its buyer may use.
    pub fn new(cart: &StoredCart, sources: Sources<'a>, discounts: &[&'a Discount]) -> Pricer<'a> {
        let mut cart = cart.clone();
        let rates = sources.prices.map(|prices| prices.rates.clone()).unwrap_or_default();
        let currency = cart.cart.total.currency();
        if let Some(prices) = sources.prices {
            for (id, details) in &mut cart.details {
                prices.describe(*id, details);
            }
        }
        let discounts = in_currency(discounts, currency, sources.shop.currency, &rates);
        let has_apps = sources.rules.has_app(Capability::Tax) || sources.rules.has_app(Capability::ShippingRates);
        let implicit_zone = (has_apps && sources.rules.zones.is_empty()).then(|| Zone::implicit(currency));
        let billing = sources.inquiry.and_then(|inquiry| inquiry.address.billing_place());
        Pricer { cart, sources, discounts, rates, implicit_zone, billing }
    }

    /// Sets the billing address, which is otherwise that of the inquiry.
    pub fn billed_to(self, billing: Option<Place>) -> Pricer<'a> {
        Pricer { billing, ..self }
    }

    /// Returns the cart.
    pub fn cart(&self) -> &StoredCart {
        &self.cart
    }

    /// Returns the shop's data.
    pub fn sources(&self) -> Sources<'a> {
        self.sources
    }

    /// Returns the shipping and tax rules in the cart's currency, with the apps' terms.
    pub fn tariff<'b>(&'b self, apps: &'b AppTerms) -> Tariff<'b> {
        let stored = self.sources.rules.tariff(self.sources.shop, &self.rates, self.cart.cart.total.currency());
        Tariff { zones: self.implicit_zone.as_ref().map_or(stored.zones, std::slice::from_ref), apps, ..stored }
    }

    /// Prices the goods, without shipping and tax.
    pub fn goods(&self) -> Result<Priced, Error> {
        self.cart.price(&self.discounts()?, None)
    }

    /// Prices the cart for a place, without asking further apps. Errors: as [`StoredCart::price`].
    pub fn price(&self, apps: &AppTerms, place: &Place, method_id: Option<ShippingMethodId>) -> Result<Priced, Error> {
        self.cart.price(&self.discounts()?, Some(self.delivery(apps, place, method_id)))
    }

    /// Returns the price of a checkout to a place. Errors: as [`StoredCart::price_for_checkout`] and
    /// [`Pricer::app_terms`].
    pub fn quote(&self, place: &Place, method_id: Option<ShippingMethodId>) -> Result<PriceBreakdown, Error> {
        let apps = self.app_terms(place, method_id)?;
        let mut breakdown = self.cart.price_for_checkout(&self.discounts()?, self.delivery(&apps, place, method_id))?;
        self.sources.rules.translate(self.sources.language, &mut breakdown);
        Ok(breakdown)
    }

    /// Returns whether tax is added to the method's price, although the prices of goods include it.
    pub fn has_net_shipping(&self, place: &Place, method_id: Option<ShippingMethodId>) -> Result<bool, Error> {
        self.cart.has_net_shipping(self.delivery(&self.app_terms(place, method_id)?, place, method_id))
    }

    /// Builds the snapshot of an order, with its pricing context. Errors: as [`StoredCart::snapshot`].
    pub fn snapshot(&self, user: UserId, input: CheckoutCart) -> Result<CartCheckoutInitiated, Error> {
        let (Sources { shop, rules, prices, language, .. }, offered) = (self.sources, self.discounts()?);
        let place =
            Place::of(&input.shipping_address).ok_or_else(|| Error::internal("a valid address has no country"))?;
        let apps = self.app_terms(&place, input.shipping_method_id)?;
        let mut checkout = self.cart.snapshot(user, input, self.tariff(&apps), &offered)?;
        // The stock reservation checks the prices of this country, also against lists that were not asked for.
        checkout.market.country_code = Some(checkout.shipping_address.country_code.clone());
        let mut context = PricingContext { same_net_prices: shop.same_net_prices, ..PricingContext::default() };
        if let Some(prices) = prices {
            prices.record_in(&mut checkout, shop.currency);
            prices.record_compare_at_prices(&mut checkout);
            (context.market, context.customer_group_id) = (checkout.market.clone(), prices.found.customer_group_id);
        }
        if let Some(breakdown) = &mut checkout.breakdown {
            rules.translate(language, breakdown);
            context.discounts = pricing::percent_terms(&breakdown.discounts, &offered);
        }
        checkout.pricing = (context != PricingContext::default()).then(|| Box::new(context));
        Ok(checkout)
    }

    fn delivery<'b>(
        &'b self,
        apps: &'b AppTerms,
        place: &'b Place,
        method_id: Option<ShippingMethodId>,
    ) -> Delivery<'b> {
        Delivery { tariff: self.tariff(apps), place, billing: self.billing.as_ref(), method_id }
    }

    /// Errors: 503 caused by [`StalePrices`] if a discount depends on prices that were not fetched.
    fn discounts(&self) -> Result<Vec<&Discount>, Error> {
        if self.sources.prices.is_none() && self.discounts.iter().any(|discount| discount.needs_listing()) {
            return Err(Error::unavailable(StalePrices));
        }
        Ok(self.discounts.iter().map(|discount| &**discount).collect())
    }
}
