//! Carts in a country and currency: the implementation of [`MarketsApi`].

use cart_client::markets::{CountryMarket, IncludedTax, MarketChoice, MarketsApi, TaxedProduct};
use cart_client::{Cart, CartClient};
use events::{CartId, Market};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};

use crate::Carts;
use crate::carts::handlers::{changed, lock_for_change, store};
use crate::carts::model::StoredCart;
use crate::pricing::markets::Markets;

#[async_methods]
impl MarketsApi for Carts {
    async fn markets(&self, _caller: &Caller) -> Result<Vec<CountryMarket>, Error> {
        let lists = self.price_lists.current().await;
        if lists.lists.is_empty() {
            return Ok(Vec::new());
        }
        Ok(Markets::new(&lists, self.config.shop.get().currency).all(&self.current_rules().await?.zones))
    }

    async fn set_cart_market(&self, caller: &Caller, id: CartId, choice: MarketChoice) -> Result<Cart, Error> {
        let operation = Operation::new(CartClient::SET_CART_MARKET, caller, Some(id.uuid()), &(id, &choice))?;
        let market = self.chosen_market(choice).await?;
        let currency = market.currency.unwrap_or(self.config.shop.get().currency);
        let prices = match self.usable_cart(caller, id).await? {
            Some(stored) => {
                let wanted = Market { currency: Some(currency), ..market.clone() };
                Some(self.price_lists.prices(caller, wanted, stored.cart.user_id, stored.product_ids()).await?)
            }
            None => None,
        };
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let mut stored = lock_for_change(tx, &caller, id).await?;
                let prices = prices.ok_or_else(crate::carts::model::cart_not_found)?;
                stored.move_to(market, &prices)?;
                let items = stored.cart.items.clone();
                let events = Vec::from_iter((!items.is_empty()).then(|| changed(&stored, &caller)));
                store(tx, &mut stored, &items, &events).await?;
                Ok(stored.cart)
            })
        })
        .await
    }

    async fn included_tax(&self, caller: &Caller, product: &TaxedProduct) -> Result<IncludedTax, Error> {
        validate(product)?;
        let (rules, shop) = (self.current_rules().await?, self.config.shop.get());
        let country = caller.market.country_code.as_deref().or(shop.seller.country_code.as_deref());
        Ok(IncludedTax { percent: crate::pricing::markets::included_tax(&rules, country, product) })
    }
}

impl Carts {
    /// Returns an unsaved cart in the chosen market, or else in the caller's.
    pub(crate) async fn new_cart(&self, caller: &Caller, choice: Option<MarketChoice>) -> Result<StoredCart, Error> {
        let market = match choice {
            Some(choice) => self.chosen_market(choice).await?,
            None if caller.market.is_default() => Market::default(),
            // A browser may remember a currency that the shop no longer offers.
            None => self.nearest_market(caller.market.clone()).await?,
        };
        let currency = market.currency.unwrap_or(self.config.shop.get().currency);
        let mut stored = StoredCart::new(CartId::new(), caller.user_id(), currency);
        stored.cart.has_list_prices = market.currency.is_some();
        stored.cart.market = market;
        Ok(stored)
    }

    /// Like [`Carts::nearest_market`], but refuses a currency that has no prices for the country.
    async fn chosen_market(&self, choice: MarketChoice) -> Result<Market, Error> {
        let market =
            self.nearest_market(Market { country_code: choice.country_code, currency: choice.currency_code }).await?;
        let currency = market.currency.unwrap_or(self.config.shop.get().currency);
        let Some(wanted) = choice.currency_code.filter(|wanted| *wanted != currency) else { return Ok(market) };
        let place = market.country_code.as_deref().unwrap_or("a cart without a country");
        Err(Error::invalid("currency_code", "invalid", format!("the shop has no prices in {wanted} for {place}")))
    }

    /// Returns the wanted country, with the wanted currency if it has prices and else with the country's. The shop's
    /// own currency is left out.
    pub(crate) async fn nearest_market(&self, wanted: Market) -> Result<Market, Error> {
        let country_code = wanted.country_code.as_deref().map(crate::pricing::markets::checked_country).transpose()?;
        let (country, base) = (country_code.as_deref(), self.config.shop.get().currency);
        let offered = |markets: &Markets<'_>| wanted.currency.filter(|it| markets.currencies(country).contains(it));
        let known = self.price_lists.known().await;
        let currency = match offered(&Markets::new(&known, base)) {
            Some(currency) => currency,
            None => {
                let (lists, rules) = (self.price_lists.current().await, self.current_rules().await?);
                let markets = Markets::new(&lists, base);
                offered(&markets).unwrap_or_else(|| markets.default_currency(country, &rules.zones))
            }
        };
        Ok(Market { country_code, currency: (currency != base).then_some(currency) })
    }
}
