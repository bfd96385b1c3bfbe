//! Fetching the list prices of a cart, before a transaction changes it or its shopper sees it.

use std::future::Future;

use cart_client::Cart;
use domain::{CartId, CartItemId, ExchangeRates, ProductId, UserId};
use service::{Caller, Error};

use super::Carts;
use super::model::{StalePrices, StoredCart};
use super::repository::carts;
use crate::catalogue::promptly;
use crate::pricing::markets::ListPrices;

impl Carts {
    /// Runs `attempt` with the prices that `fetch` returns, or with none if no list can apply. If the locked
    /// cart turns out to need other prices, fetches them and runs it once more.
    pub(crate) async fn with_prices<T, P, F>(
        &self,
        caller: &Caller,
        fetch: impl Fn() -> P,
        attempt: impl Fn(Option<ListPrices>) -> F,
    ) -> Result<T, Error>
    where
        P: Future<Output = Result<Option<ListPrices>, Error>>,
        F: Future<Output = Result<T, Error>>,
    {
        let prices = if self.pricing.price_lists.may_apply_to(caller).await { Box::pin(fetch()).await? } else { None };
        match attempt(prices).await {
            Err(error) if StalePrices::caused(&error) => {}
            result => return result,
        }
        let prices = Box::pin(fetch()).await?;
        attempt(prices).await
    }

    /// Returns whether price lists may concern this cart.
    pub(crate) async fn uses_lists(&self, caller: &Caller, stored: &StoredCart) -> bool {
        stored.check_changeable().is_ok()
            && (stored.cart.has_list_prices || self.pricing.price_lists.may_apply_to(caller).await)
    }

    /// Reads a cart that the caller may use. Refusing is left to the transaction, which may have a response to replay.
    pub(crate) async fn usable_cart(&self, caller: &Caller, id: CartId) -> Result<Option<StoredCart>, Error> {
        Ok(self.by_id.find(id).await?.filter(|stored| stored.is_within_reach(caller)))
    }

    /// Fetches the prices of a cart's lines, and of a product that is being added.
    pub(crate) async fn prices_of_cart(
        &self,
        caller: &Caller,
        id: CartId,
        added: Option<ProductId>,
    ) -> Result<Option<ListPrices>, Error> {
        let Some(stored) = self.usable_cart(caller, id).await? else { return Ok(None) };
        self.prices_of(caller, &stored, added).await.map(Some)
    }

    /// Like [`Carts::prices_of_cart`], but finds the cart by one of its lines.
    pub(crate) async fn prices_by_item(&self, caller: &Caller, id: CartItemId) -> Result<Option<ListPrices>, Error> {
        let Some(stored) = self.cart_with_item(caller, id).await? else { return Ok(None) };
        self.prices_of(caller, &stored, None).await.map(Some)
    }

    /// Fetches a cart's prices if removing this line can move other lines of its product out of a tier.
    pub(crate) async fn prices_for_removal(
        &self,
        caller: &Caller,
        id: CartItemId,
    ) -> Result<Option<ListPrices>, Error> {
        if !self.pricing.price_lists.may_apply_to(caller).await {
            return Ok(None);
        }
        let has_others =
            |stored: &StoredCart| stored.item(id).is_ok_and(|item| stored.items_of(item.product_id).len() > 1);
        let Some(stored) = self.cart_with_item(caller, id).await?.filter(has_others) else { return Ok(None) };
        self.prices_of(caller, &stored, None).await.map(Some)
    }

    async fn cart_with_item(&self, caller: &Caller, id: CartItemId) -> Result<Option<StoredCart>, Error> {
        let db = self.database.read().await?;
        let Some(cart_id) = carts::of_item(&db, id).await? else { return Ok(None) };
        drop(db);
        self.usable_cart(caller, cart_id).await
    }

    /// Like [`Carts::prices_of_cart`], for a cart at hand. The owner's group applies and not the caller's, because
    /// anybody who knows its id can read an anonymous cart.
    pub(crate) async fn prices_of(
        &self,
        caller: &Caller,
        stored: &StoredCart,
        added: Option<ProductId>,
    ) -> Result<ListPrices, Error> {
        let mut products = stored.product_ids();
        products.extend(added);
        self.pricing.price_lists.prices(caller, stored.price_market(), stored.cart.user_id, products).await
    }

    /// Fetches the prices of a cart's lines for an order that the caller has shipped to `country`.
    pub(crate) async fn prices_in(
        &self,
        caller: &Caller,
        stored: &StoredCart,
        country: String,
    ) -> Result<ListPrices, Error> {
        let buyer = stored.cart.user_id.or(caller.user_id());
        self.pricing.price_lists.prices(caller, stored.market_in(country), buyer, stored.product_ids()).await
    }

    /// Fetches the user's prices for the cart that results from adopting this one.
    pub(crate) async fn prices_to_adopt(
        &self,
        caller: &Caller,
        user: UserId,
        id: CartId,
    ) -> Result<Option<ListPrices>, Error> {
        let Some(given) = self.usable_cart(caller, id).await? else { return Ok(None) };
        let db = self.database.read().await?;
        let own = carts::read_latest_of_users(&db, &[user]).await?.pop();
        drop(db);
        let mut products = given.product_ids();
        products.extend(own.iter().flat_map(StoredCart::product_ids));
        let market = own.as_ref().map_or(&given, |own| own.seen_last(&given)).price_market();
        self.pricing.price_lists.prices(caller, market, Some(user), products).await.map(Some)
    }

    /// Like [`Carts::shown`], for several carts.
    pub(crate) async fn each_shown(&self, caller: &Caller, found: Vec<StoredCart>) -> Result<Vec<Cart>, Error> {
        let mut carts = Vec::with_capacity(found.len());
        for stored in found {
            carts.push(self.shown(caller, stored).await?);
        }
        Ok(carts)
    }

    /// Returns a cart at the current list prices and surcharges, and stores them as seen by its shopper. Staff get
    /// the stored prices, and so does the shopper while the products service is unavailable.
    pub(crate) async fn shown(&self, caller: &Caller, stored: StoredCart) -> Result<Cart, Error> {
        let is_shopper = stored.check_usable(caller.user_id()).is_ok();
        let is_open = is_shopper && !stored.cart.items.is_empty() && stored.check_changeable().is_ok();
        let uses_lists = is_open && self.uses_lists(caller, &stored).await;
        if !(uses_lists || (is_open && stored.has_inputs())) {
            return Ok(stored.cart);
        }
        let mut current = stored.clone();
        if uses_lists {
            match promptly(Box::pin(self.prices_of(caller, &stored, None))).await {
                Ok(prices) => current.follow(&prices)?,
                Err(error) => tracing::warn!(%error, "could not fetch the prices of a cart; showing the stored ones"),
            }
        } else {
            current.follow_inputs(&ExchangeRates::default())?;
        }
        if current.cart == stored.cart {
            return Ok(stored.cart);
        }
        let saved = self.database.write_statement(move |tx| {
            Box::pin(async move { Ok::<_, Error>(carts::save_prices(tx, &current).await?.then_some(current.cart)) })
        });
        match saved.await? {
            Some(cart) => Ok(cart),
            // Another request has changed the cart meanwhile.
            None => Ok(self.usable_cart(caller, stored.cart.id).await?.unwrap_or(stored).cart),
        }
    }
}
