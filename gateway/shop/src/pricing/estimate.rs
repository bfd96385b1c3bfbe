//! The shipping cost and delivery time of a product, before there is a cart to quote.

use cart_client::Region;
use cart_client::shipping::{ShippingApi, ShippingMethod};
use events::{Currency, ExchangeRates, Money};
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
        let shop = scope.shop();
        let methods = scope.clients.cart.shipping_methods(&scope.caller).await?;
        let country = match (country.or(shop.seller.country_code.as_deref()), methods.first()) {
            (None, Some(first)) => first.country_code,
            (code, _) => region(code)?,
        };
        Ok(Estimates { methods, country, shop_currency: shop.currency, rates: rates::of_market(scope).await? })
    }

    /// Returns the cheapest delivery of goods with this price and weight. It chooses the zone as checkout does.
    pub fn cheapest(&self, goods: Money, grams: i32) -> Option<ShippingMethod> {
        let alias = match self.country {
            Region::GB => Region::UK,
            Region::MC => Region::FR,
            other => other,
        };
        let zone_of = |method: &ShippingMethod| (method.country_code, method.terms.price.currency());
        let zone = [self.country, alias, Region::Elsewhere]
            .into_iter()
            .flat_map(|place| [(place, goods.currency()), (place, self.shop_currency)])
            .find(|zone| self.methods.iter().any(|method| zone_of(method) == *zone))?;
        let deliveries = self.methods.iter().filter(|method| zone_of(method) == zone && !method.terms.pickup);
        deliveries.filter_map(|method| self.priced(method, goods, grams)).min_by_key(|it| it.terms.price.minor())
    }

    fn priced(&self, method: &ShippingMethod, goods: Money, grams: i32) -> Option<ShippingMethod> {
        let (mut terms, currency) = (method.terms.clone(), goods.currency());
        let limits = [&mut terms.free_from, &mut terms.min_subtotal, &mut terms.max_subtotal];
        for amount in limits.into_iter().flatten().chain([&mut terms.price]).filter(|it| it.currency() != currency) {
            *amount = self.rates.convert(*amount, currency)?;
        }
        if terms.free_from.is_some_and(|from| goods.minor() >= from.minor()) {
            terms.price = Money::zero(currency);
        }
        let fits = (terms.min_weight_grams.unwrap_or(0)..=terms.max_weight_grams.unwrap_or(i32::MAX)).contains(&grams)
            && terms.min_subtotal.is_none_or(|min| goods.minor() >= min.minor())
            && terms.max_subtotal.is_none_or(|max| goods.minor() <= max.minor());
        fits.then_some(ShippingMethod { country_code: self.country, terms, ..*method })
    }
}
