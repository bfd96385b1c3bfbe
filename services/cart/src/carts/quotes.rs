//! Quotes: the prices of carts before checkout.

pub(crate) mod inputs;
mod model;
mod order_checks;
mod order_edits;
pub(super) mod staff_orders;
mod trials;

use std::borrow::Cow;
use std::future::{Future, ready};

use apps::protocol::Source;
use axum::http::StatusCode;
use cart_client::order_checks::is_from_app;
use cart_client::quotes::{CartPrice, CartShippingOptions, QuotesApi};
use cart_client::{MAX_CARTS, Quote, Region, SendTo};
use chrono::Utc;
use domain::{CartId, DiscountId, ProductId};
use futures_util::TryFutureExt;
use futures_util::future::try_join_all;
use service::{Caller, Error, async_methods};

use self::inputs::Inputs;
use super::Carts;
use super::model::{Buyer, Pricer, Sources, StaleDetails, StoredCart, cart_not_found};
use super::repository::checkouts;
use crate::pricing::apps::{Inquiry, Pending, Replies};
use crate::pricing::discounts::repository::redemptions::Wanted;
use crate::pricing::discounts::{Customer, Ledger, Offers};
use crate::pricing::markets::ListPrices;

#[async_methods]
impl QuotesApi for Carts {
    async fn quote(&self, caller: &Caller, id: CartId, to: &SendTo) -> Result<Quote, Error> {
        let (_, quote) = self.quote_each(caller, to, &[id], false).await?.pop().ok_or_else(cart_not_found)?;
        quote
    }

    async fn cart_prices(&self, caller: &Caller, cart_ids: &[CartId], unseen: bool) -> Result<Vec<CartPrice>, Error> {
        self.price_each(caller, cart_ids, None, unseen, model::cart_price).await
    }

    async fn shipping_options(
        &self,
        caller: &Caller,
        to: &SendTo,
        cart_ids: &[CartId],
    ) -> Result<Vec<CartShippingOptions>, Error> {
        let place = to.place()?;
        self.price_each(caller, cart_ids, Some(to), false, |pricer, _| {
            model::shipping_options(pricer, &place, to.shipping_method_id)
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
        unseen: bool,
    ) -> Result<Vec<(CartId, Result<Quote, Error>)>, Error> {
        let place = to.place()?;
        self.price_each(caller, cart_ids, Some(to), unseen, |pricer, offers| {
            match model::quote(pricer, offers, &place, to.shipping_method_id) {
                Err(error) if error.status != StatusCode::CONFLICT || is_from_app(&error) => Err(error),
                quote => Ok((pricer.cart().cart.id, quote)),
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
        to: Option<&SendTo>,
        unseen: bool,
        price: P,
    ) -> Result<Vec<T>, Error>
    where
        T: Send,
        P: Fn(&Pricer<'_>, &Offers<'_>) -> Result<T, Error> + Send + Sync,
    {
        if cart_ids.len() > MAX_CARTS {
            return Err(Error::invalid("ids", "too_many", format!("request at most {MAX_CARTS} carts at a time")));
        }
        self.with_fresh_details(caller, cart_ids, || self.price_as_stored(caller, cart_ids, to, unseen, &price)).await
    }

    async fn price_as_stored<T, P>(
        &self,
        caller: &Caller,
        cart_ids: &[CartId],
        to: Option<&SendTo>,
        unseen: bool,
        price: &P,
    ) -> Result<Vec<T>, Error>
    where
        T: Send,
        P: Fn(&Pricer<'_>, &Offers<'_>) -> Result<T, Error> + Send + Sync,
    {
        let mut found = self.quote_inputs.find_each(cart_ids).await?;
        found.retain(|inputs| inputs.stored.check_readable(caller).is_ok());
        let Some(Inputs { rules, counts, .. }) = found.first().map(AsRef::as_ref) else { return Ok(Vec::new()) };
        let counts = counts.only(&Wanted::of(&rules.automatic, found.iter().flat_map(|inputs| &inputs.stored.codes)));
        let customer = caller.user().ok().map(|user| Customer::new(user.user_id, &user.email));
        let db = self.database.read_by_keys().await?;
        let ledger = Ledger::with_customers(&db, &rules.automatic, counts, customer.as_slice()).await?;
        drop(db);
        let shop = &*self.config.shop.get();
        let (today, language) =
            (Utc::now().with_timezone(&shop.time_zone).date_naive(), shop.foreign_language(caller.language));
        let country = to.map(|to| to.country_code.checked()).transpose()?;
        let (mut prices, mut waiting) = (Vec::with_capacity(found.len()), Vec::new());
        for inputs in &found {
            let Inputs { stored, agreed, .. } = inputs.as_ref();
            // A staff member who reads someone else's cart is not its customer.
            let customer = customer.as_ref().filter(|_| stored.check_usable(caller.user_id()).is_ok());
            let offers = match stored.order_id {
                Some(_) => Offers { discounts: agreed.iter().collect(), refused: Vec::new() },
                None => ledger.offers(&stored.codes, customer, today),
            };
            let user = customer.and_then(|_| caller.user().ok());
            let (user_id, email) =
                (user.map(|it| it.user_id).or(stored.cart.user_id), user.map(|it| it.email.as_str()));
            let (stored, listed) = self.as_at_checkout(caller, stored, country, &offers).await?;
            let quoted =
                Some(&inputs.stored).filter(|it| it.order_id.is_none() && it.check_usable(caller.user_id()).is_ok());
            let attempt = move |replies: Replies| {
                let (source, replies) = (Source::Cart, &replies);
                let inquiry = to.map(|address| Inquiry { source, address, user_id, email, saved: None, replies });
                let sources = Sources { shop, rules, prices: listed.as_ref(), language, inquiry };
                let buyer = Buyer { source, user_id, email, country, replies };
                let pricer = Pricer::new(&stored, sources, &offers.discounts).with_app_discounts(buyer);
                ready(pricer.and_then(|pricer| Ok((price(&pricer, &offers)?, pricer.promised()?))))
            };
            match attempt(Replies::default()).into_inner() {
                Err(error) if Pending::of(&error).is_some() => {
                    let resolved = self.pricing.apps.resolve(Some(inputs.stored.cart.id), attempt);
                    waiting.push(resolved.map_ok(move |(price, promised)| (price, promise(quoted, promised))));
                }
                priced => {
                    let (price, promised) = priced?;
                    prices.push((price, promise(quoted, promised)));
                }
            }
            if prices.len() < found.len() {
                // Many full carts with many discounts must not block the other tasks of this thread.
                tokio::task::yield_now().await;
            }
        }
        prices.extend(try_join_all(waiting).await?);
        let (prices, promises): (Vec<T>, Vec<_>) = prices.into_iter().unzip();
        for (id, discounts) in promises.into_iter().flatten().filter(|_| !unseen) {
            self.note_quote(id, discounts).await?;
        }
        Ok(prices)
    }

    async fn note_quote(&self, id: CartId, discounts: Vec<DiscountId>) -> Result<(), Error> {
        self.database
            .write_statement(move |tx| Box::pin(async move { Ok(checkouts::note_quote(tx, id, &discounts).await?) }))
            .await
    }

    /// Returns a cart at the unit prices of a checkout to this country, and the list prices if its price needs them.
    async fn as_at_checkout<'a>(
        &self,
        caller: &Caller,
        stored: &'a StoredCart,
        to: Option<Region>,
        offers: &Offers<'_>,
    ) -> Result<(Cow<'a, StoredCart>, Option<ListPrices>), Error> {
        let (mut quoted, country) = (Cow::Borrowed(stored), to.filter(|to| *to != Region::Elsewhere));
        let follows_lists = country.is_some() && self.uses_lists(caller, stored).await;
        let own = self.config.shop.get().currency;
        let is_foreign = stored.cart.total.currency() != own || offers.discounts.iter().any(|it| !it.is_in(own));
        let needs_rate = is_foreign && self.pricing.price_lists.may_apply_to(caller).await;
        if !(follows_lists || needs_rate || offers.discounts.iter().any(|discount| discount.needs_listing())) {
            return Ok((quoted, None));
        }
        let prices = match country {
            Some(country) => self.prices_in(caller, stored, country.to_string()).await?,
            None => self.prices_of(caller, stored, None).await?,
        };
        if follows_lists {
            quoted.to_mut().follow(&prices)?;
        }
        Ok((quoted, Some(prices)))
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

/// Returns the apps' discounts to store for a cart that its shopper has seen, if they differ from the last quote's.
fn promise(quoted: Option<&StoredCart>, promised: Vec<DiscountId>) -> Option<(CartId, Vec<DiscountId>)> {
    quoted.filter(|stored| stored.quoted_discounts != promised).map(|stored| (stored.cart.id, promised))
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
