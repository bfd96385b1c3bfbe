//! HTTP client for the cart service.

use async_trait::async_trait;
use events::{CartCheckoutInitiated, CartId, CartItemId, Currency, UserId};
use service::{Caller, ConfigError, Error, Found, HttpClient};

use crate::{
    AddItem, Cart, CartApi, CartList, CartQuote, CheckoutCart, Destination, DestinationList, InCurrency,
    ListActiveCarts, ListCarts, QuoteList, Rate, Region, SendTo, UpdateItem, WhoseCart,
};

/// Calls the cart service's REST interface.
#[derive(Debug, Clone)]
pub struct Http {
    pub(crate) client: HttpClient,
}

impl Http {
    /// Creates a client for the cart service at `base_url`, e.g. `http://127.0.0.1:8082`.
    pub fn new(base_url: &str) -> Result<Http, ConfigError> {
        Ok(Http { client: HttpClient::new("cart", base_url)? })
    }
}

#[async_trait]
impl CartApi for Http {
    async fn create(&self, caller: &Caller) -> Result<Cart, Error> {
        self.client.post(caller, "/cart").send().await
    }

    async fn get(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        self.client.get(caller, &format!("/cart/{cart_id}")).send().await
    }

    async fn carts_by_ids(&self, caller: &Caller, cart_ids: &[CartId]) -> Result<Vec<Cart>, Error> {
        if cart_ids.is_empty() {
            return Ok(Vec::new());
        }
        let wanted = ListCarts { ids: cart_ids.to_vec() };
        let list: CartList = self.client.get(caller, "/carts").query(&wanted).send().await?;
        Ok(list.items)
    }

    async fn active_cart_of_user(&self, caller: &Caller, user_id: UserId) -> Result<Option<Cart>, Error> {
        self.client.get(caller, "/cart").query(&WhoseCart { user_id: Some(user_id) }).send().await.found()
    }

    async fn active_carts_of_users(&self, caller: &Caller, user_ids: &[UserId]) -> Result<Vec<Cart>, Error> {
        if user_ids.is_empty() {
            return Ok(Vec::new());
        }
        let wanted = ListActiveCarts { user_ids: user_ids.to_vec() };
        let list: CartList = self.client.get(caller, "/carts/active").query(&wanted).send().await?;
        Ok(list.items)
    }

    async fn add_item(&self, caller: &Caller, input: AddItem) -> Result<Cart, Error> {
        self.client.post(caller, "/cart/items").json(&input).send().await
    }

    async fn update_item(&self, caller: &Caller, item_id: CartItemId, input: UpdateItem) -> Result<Cart, Error> {
        self.client.patch(caller, &format!("/cart/items/{item_id}")).json(&input).send().await
    }

    async fn remove_item(&self, caller: &Caller, item_id: CartItemId) -> Result<Cart, Error> {
        self.client.delete(caller, &format!("/cart/items/{item_id}")).send().await
    }

    async fn clear(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        self.client.delete(caller, &format!("/cart/{cart_id}/items")).send().await
    }

    async fn delete(&self, caller: &Caller, cart_id: CartId) -> Result<(), Error> {
        self.client.delete(caller, &format!("/cart/{cart_id}")).send().await
    }

    async fn adopt(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        self.client.post(caller, &format!("/cart/{cart_id}/adopt")).send().await
    }

    async fn checkout(
        &self,
        caller: &Caller,
        cart_id: CartId,
        input: CheckoutCart,
    ) -> Result<CartCheckoutInitiated, Error> {
        self.client.post(caller, &format!("/cart/{cart_id}/checkout")).json(&input).send().await
    }

    async fn destinations(&self, caller: &Caller) -> Result<Vec<Destination>, Error> {
        let list: DestinationList = self.client.get(caller, "/destinations").send().await?;
        Ok(list.items)
    }

    async fn set_destination(&self, caller: &Caller, region: Region, rate: Rate) -> Result<Destination, Error> {
        self.client.put(caller, &format!("/destinations/{region}")).json(&rate).send().await
    }

    async fn remove_destination(&self, caller: &Caller, region: Region, currency: Currency) -> Result<(), Error> {
        self.client.delete(caller, &format!("/destinations/{region}")).query(&InCurrency { currency }).send().await
    }

    async fn quotes(&self, caller: &Caller, to: &SendTo, cart_ids: &[CartId]) -> Result<Vec<CartQuote>, Error> {
        if cart_ids.is_empty() {
            return Ok(Vec::new());
        }
        let wanted = ListCarts { ids: cart_ids.to_vec() };
        let list: QuoteList = self.client.get(caller, "/carts/charges").query(to).query(&wanted).send().await?;
        Ok(list.items)
    }
}
