//! The shipping cost and delivery time of a product, before there is a cart to quote.

use cart_client::Region;
use cart_client::markets::IncludedTax;
use cart_client::shipping::{ShippingApi, ShippingMethod, Surcharges};
use domain::{Currency, ExchangeRates, Money, Percent, with_local_tax};
use gateway_core::offers::advertised;
use products_client::Product;
use service::Error;

use crate::pricing::destinations::region;
use crate::pricing::rates;
use crate::scope::Scope;

/// The shop's shipping methods, and the country to deliver to.
pub struct Estimates {
    methods: Vec<ShippingMethod>,
    country: Region,
    shop_currency: Currency,
    rates: ExchangeRates,
}

impl Estimates {
    /// Loads the methods for this country, or else the seller's, or else that of the first zone.
    pub async fn load(scope: &Scope, country: Option<&str>) -> Result<Estimates, Error> {
        let shop = scope.shop()?;
        let methods = scope.clients.cart.shipping_methods(&scope.caller).await?;
        let country = match (country.or(shop.seller.country_code.as_deref()), methods.first()) {
            (None, Some(first)) => first.country_code,
            (code, _) => region(code)?,
        };
        Ok(Estimates { methods, country, shop_currency: shop.currency, rates: rates::of_market(scope).await? })
    }

    /// Returns the cheapest delivery of one unit. It chooses the zone and the methods as a quote for only a country does.
    pub fn cheapest(&self, variant: &Product, tax: &IncludedTax) -> Option<ShippingMethod> {
        let alias = match self.country {
            Region::GB => Region::UK,
            Region::MC => Region::FR,
            other => other,
        };
        let zone_of = |method: &ShippingMethod| (method.country_code, method.terms.price.currency());
        let zone = [self.country, alias, Region::Elsewhere]
            .into_iter()
            .flat_map(|place| [(place, variant.price.currency()), (place, self.shop_currency)])
            .find(|zone| self.methods.iter().any(|method| zone_of(method) == *zone))?;
        let deliveries = self.methods.iter().filter(|method| zone_of(method) == zone && !method.terms.pickup);
        let deliveries = deliveries.filter(|method| !method.terms.is_local());
        deliveries.filter_map(|method| self.priced(method, variant, tax)).min_by_key(|it| it.terms.price.minor())
    }

    fn priced(&self, method: &ShippingMethod, variant: &Product, tax: &IncludedTax) -> Option<ShippingMethod> {
        // Limits apply before any added tax.
        let goods = tax.local_percent.and(advertised(variant.price, tax)).unwrap_or(variant.price);
        let (mut terms, currency, grams) =
            (method.terms.clone(), goods.currency(), variant.shipping_grams().map_or(0, u32::cast_signed));
        let prices = terms.surcharges.iter_mut().flat_map(Surcharges::amounts_mut).chain([&mut terms.price]);
        let limits = [&mut terms.free_from, &mut terms.min_subtotal, &mut terms.max_subtotal];
        for amount in limits.into_iter().flatten().chain(prices).filter(|it| it.currency() != currency) {
            *amount = self.rates.convert(*amount, currency)?;
        }
        let lines = [(variant.shipping_class.as_deref(), 1)];
        let price = terms.price_for(&lines).ok().filter(|_| terms.allows_classes(&lines))?;
        (terms.price, terms.surcharges) =
            (with_local_tax(price, 1, Percent::ZERO, tax.shipping_percent.as_slice()), None);
        if terms.free_from.is_some_and(|from| goods.minor() >= from.minor()) {
            terms.price = Money::zero(currency);
        }
        let fits = (terms.min_weight_grams.unwrap_or(0)..=terms.max_weight_grams.unwrap_or(i32::MAX)).contains(&grams)
            && terms.min_subtotal.is_none_or(|min| goods.minor() >= min.minor())
            && terms.max_subtotal.is_none_or(|max| goods.minor() <= max.minor());
        fits.then_some(ShippingMethod { country_code: self.country, terms, ..*method })
    }
}
