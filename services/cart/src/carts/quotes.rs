//! Quotes: the prices of carts before checkout.

pub(crate) mod inputs;
mod model;
mod staff_orders;

use std::borrow::Cow;
use std::future::Future;

use axum::http::StatusCode;
use cart_client::quotes::{CartPrice, CartShippingOptions, QuotesApi};
use cart_client::{MAX_CARTS, Quote, Region, SendTo};
use chrono::Utc;
use events::{CartId, ProductId};
use service::{Caller, Error, async_methods};

use self::inputs::Inputs;
use super::Carts;
use super::model::{StaleDetails, StoredCart, cart_not_found};
use crate::pricing::discounts::redemptions::Wanted;
use crate::pricing::discounts::{Customer, Ledger, Offers};
use crate::pricing::rules::Rules;
use crate::pricing::shipping::delivery::{Delivery, seller_place};

#[async_methods]
impl QuotesApi for Carts {
    async fn quote(&self, caller: &Caller, id: CartId, to: &SendTo) -> Result<Quote, Error> {
        let (_, quote) = self.quote_each(caller, to, &[id]).await?.pop().ok_or_else(cart_not_found)?;
        quote
    }

    async fn cart_prices(&self, caller: &Caller, cart_ids: &[CartId]) -> Result<Vec<CartPrice>, Error> {
        self.price_each(caller, cart_ids, None, |stored, _, offers| model::cart_price(stored, offers)).await
    }

    async fn shipping_options(
        &self,
        caller: &Caller,
        region: Region,
        cart_ids: &[CartId],
    ) -> Result<Vec<CartShippingOptions>, Error> {
        let (place, seller) = (SendTo::country(region).place()?, seller_place(&self.config.shop.get()));
        let language = self.config.shop.get().foreign_language(caller.language);
        self.price_each(caller, cart_ids, Some(place.country_code), |stored, rules, offers| {
            let delivery = rules.delivery(seller.as_ref(), &place);
            let mut offered = model::shipping_options(stored, &offers.discounts, delivery)?;
            for option in &mut offered.options {
                rules.method_texts.translate(language, &mut option.method.terms);
            }
            Ok(offered)
        })
        .await
    }
}

impl Carts {
    /// Quotes each cart that the caller may see. A cart that cannot be shipped this way gets its own 409 error.
    pub(crate) async fn quote_each(
        &self,
        caller: &Caller,
        to: &SendTo,
        cart_ids: &[CartId],
    ) -> Result<Vec<(CartId, Result<Quote, Error>)>, Error> {
        let (place, method_id) = (to.place()?, to.shipping_method_id);
        let seller = seller_place(&self.config.shop.get());
        let language = self.config.shop.get().foreign_language(caller.language);
        self.price_each(caller, cart_ids, Some(place.country_code), |stored, rules, offers| {
            let delivery = Delivery { method_id, ..rules.delivery(seller.as_ref(), &place) };
            let mut quote = model::quote(stored, &offers.discounts, delivery);
            if let Ok(Quote { breakdown: Some(breakdown), .. }) = &mut quote {
                rules.translate(language, breakdown);
            }
            match quote {
                Err(error) if error.status != StatusCode::CONFLICT => Err(error),
                quote => Ok((stored.cart.id, quote)),
            }
        })
        .await
    }

    /// Calls `price` for each cart that the caller may see, with the current rules and the cart's usable discounts.
    /// A cart with an order keeps that order's discounts, which may have taken their last use or ended since.
    async fn price_each<T, P>(
        &self,
        caller: &Caller,
        cart_ids: &[CartId],
        to: Option<Region>,
        price: P,
    ) -> Result<Vec<T>, Error>
    where
        T: Send,
        P: Fn(&StoredCart, &Rules, &Offers<'_>) -> Result<T, Error> + Send + Sync,
    {
        if cart_ids.len() > MAX_CARTS {
            return Err(Error::invalid("ids", "too_many", format!("request at most {MAX_CARTS} carts at a time")));
        }
        self.with_fresh_details(caller, cart_ids, || self.price_as_stored(caller, cart_ids, to, &price)).await
    }

    async fn price_as_stored<T, P>(
        &self,
        caller: &Caller,
        cart_ids: &[CartId],
        to: Option<Region>,
        price: &P,
    ) -> Result<Vec<T>, Error>
    where
        T: Send,
        P: Fn(&StoredCart, &Rules, &Offers<'_>) -> Result<T, Error> + Send + Sync,
    {
        let mut found = self.quote_inputs.find_each(cart_ids).await?;
        found.retain(|inputs| inputs.stored.check_readable(caller).is_ok());
        let Some(Inputs { rules, counts, .. }) = found.first().map(AsRef::as_ref) else { return Ok(Vec::new()) };
        let counts = counts.only(&Wanted::of(&rules.automatic, found.iter().flat_map(|inputs| &inputs.stored.codes)));
        let customer = caller.user().ok().map(|user| Customer::new(user.user_id, &user.email));
        let db = self.database.read().await?;
        let ledger = Ledger::with_customers(&db, &rules.automatic, counts, customer.as_slice()).await?;
        drop(db);
        let today = Utc::now().with_timezone(&self.config.shop.get().time_zone).date_naive();
        let mut prices = Vec::with_capacity(found.len());
        for inputs in &found {
            let Inputs { stored, agreed, .. } = inputs.as_ref();
            // A staff member who reads someone else's cart is not its customer.
            let customer = customer.as_ref().filter(|_| stored.check_usable(caller.user_id()).is_ok());
            let offers = match stored.order_id {
                Some(_) => Offers { discounts: agreed.iter().collect(), refused: Vec::new() },
                None => ledger.offers(&stored.codes, customer, today),
            };
            let stored = self.as_at_checkout(caller, stored, to).await?;
            prices.push(price(&stored, rules, &offers)?);
            if prices.len() < found.len() {
                // Many full carts with many discounts must not block the other tasks of this thread.
                tokio::task::yield_now().await;
            }
        }
        Ok(prices)
    }

    /// Returns a cart with the list prices and the VAT treatment that a checkout to this country would give it.
    async fn as_at_checkout<'a>(
        &self,
        caller: &Caller,
        stored: &'a StoredCart,
        to: Option<Region>,
    ) -> Result<Cow<'a, StoredCart>, Error> {
        let mut quoted = Cow::Borrowed(stored);
        if stored.cart.vat_id_check.is_some() {
            quoted.to_mut().decide_vat(&self.config.shop.get());
        }
        if let Some(country @ Region::Country(_)) = to
            && self.uses_lists(stored).await
        {
            let prices = self.prices_in(caller, stored, country.to_string()).await?;
            quoted.to_mut().follow(&prices)?;
        }
        Ok(quoted)
    }

    /// Runs `attempt`, which prices these carts. If it meets stale product details, refreshes them and runs it once
    /// more. Do not call this inside a transaction: it may call the products service.
    pub(crate) async fn with_fresh_details<T, F>(
        &self,
        caller: &Caller,
        cart_ids: &[CartId],
        attempt: impl Fn() -> F,
    ) -> Result<T, Error>
    where
        F: Future<Output = Result<T, Error>>,
    {
        match attempt().await {
            Err(error) if StaleDetails::caused(&error) => {}
            result => return result,
        }
        let found = self.by_id.find_each(cart_ids).await?;
        self.catalogue.refresh(caller, &stale_products(&found)).await?;
        attempt().await
    }
}

fn stale_products(carts: &[StoredCart]) -> Vec<ProductId> {
    let mut ids = Vec::new();
    for stored in carts {
        ids.extend(stored.cart.items.iter().map(|item| item.product_id).filter(|id| !stored.details.contains_key(id)));
    }
    ids.sort_unstable();
    ids.dedup();
    ids
}
