//! Carts in a country and currency: the implementation of [`MarketsApi`].

use cart_client::markets::{CountryMarket, IncludedTax, MarketChoice, MarketsApi, TaxedProduct};
use cart_client::{Cart, CartClient, Destination};
use domain::{CartId, Market};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};

use super::{changed, lock_for_change, store};
use crate::carts::Carts;
use crate::carts::model::{StoredCart, cart_not_found};
use crate::pricing::markets::{Markets, included_tax};

#[async_methods]
impl MarketsApi for Carts {
    async fn markets(&self, _caller: &Caller) -> Result<Vec<CountryMarket>, Error> {
        let lists = self.pricing.price_lists.current().await;
        if lists.lists.is_empty() {
            return Ok(Vec::new());
        }
        let (rules, shop) = (self.pricing.current_rules().await?, self.config.shop.get());
        Ok(Markets::new(&lists, shop.currency).all(&rules, &shop))
    }

    async fn converted_destinations(&self, _caller: &Caller) -> Result<Vec<Destination>, Error> {
        let lists = self.pricing.price_lists.known().await;
        if lists.lists.is_empty() {
            return Ok(Vec::new());
        }
        let (rules, shop) = (self.pricing.current_rules().await?, self.config.shop.get());
        Ok(Markets::new(&lists, shop.currency).converted_destinations(&rules, &shop))
    }

    async fn set_cart_market(&self, caller: &Caller, id: CartId, choice: MarketChoice) -> Result<Cart, Error> {
        let operation = Operation::new(CartClient::SET_CART_MARKET, caller, Some(id.uuid()), &(id, &choice))?;
        let market = self.pricing.chosen_market(choice).await?;
        let currency = market.currency.unwrap_or(self.config.shop.get().currency);
        let prices = match self.usable_cart(caller, id).await? {
            Some(stored) => {
                let wanted = Market { currency: Some(currency), ..market.clone() };
                Some(self.pricing.price_lists.prices(caller, wanted, stored.cart.user_id, stored.product_ids()).await?)
            }
            None => None,
        };
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let mut stored = lock_for_change(tx, &caller, id).await?;
                let prices = prices.ok_or_else(cart_not_found)?;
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
        let (rules, shop) = (self.pricing.current_rules().await?, self.config.shop.get());
        let country = caller.market.country_code.as_deref();
        let rates = self.pricing.price_lists.rates(country).await;
        Ok(included_tax(rules.tariff(&shop, &rates, product.currency), country, product))
    }
}

impl Carts {
    /// Returns an unsaved cart in the chosen market, or else in the caller's.
    pub(crate) async fn new_cart(&self, caller: &Caller, choice: Option<MarketChoice>) -> Result<StoredCart, Error> {
        let market = match choice {
            Some(choice) => self.pricing.chosen_market(choice).await?,
            None if caller.market.is_default() => Market::default(),
            // A browser may remember a currency that the shop no longer offers.
            None => self.pricing.nearest_market(caller.market.clone()).await?,
        };
        let currency = market.currency.unwrap_or(self.config.shop.get().currency);
        let mut stored = StoredCart::new(CartId::new(), caller.user_id(), currency);
        stored.cart.has_list_prices = market.currency.is_some();
        stored.cart.market = market;
        Ok(stored)
    }
}
