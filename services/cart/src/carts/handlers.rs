//! Implementation of [`CartApi`]. Each operation validates the input and runs one transaction.

use cart_client::{
    AddItem, Cart, CartApi, CartClient, CartItem, CartQuote, CartStatus, CheckoutCart, MAX_CARTS, SendTo, UpdateItem,
    WhoseCart,
};
use database::{Transaction, outbox};
use domain::{CartId, CartItemId, ExchangeRates, ProductId, UserId};
use events::{CartCheckoutInitiated, CartCleared, Draft};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods, validate};

use super::Carts;
use super::checkout::Request;
use super::editing::additions::{self, Addition};
use super::editing::new_carts::NewCartRequest;
use super::editing::{changed, lock_for_change, store, vat_ids};
use super::model::metadata::without_older_answers;
use super::model::{StoredCart, cart_not_found, item_not_found, product_not_found};
use super::repository::{carts, checkouts};
use crate::SERVICE;
use crate::catalogue::{CatalogueProduct, repository as products};
use crate::pricing::apps::Replies;
use crate::pricing::discounts::Customer;
use crate::pricing::markets::ListPrices;

#[async_methods]
impl CartApi for Carts {
    async fn create(&self, caller: &Caller) -> Result<Cart, Error> {
        let mut stored = self.new_cart(caller, None).await?;
        let operation = Operation::new(CartClient::CREATE, caller, None, &())?;
        let effect = async move |tx: &Transaction| {
            carts::create(tx, &mut stored).await?;
            Ok(stored.cart)
        };
        match operation.is_keyed() {
            true => idempotency::write(&self.database, operation, |tx| Box::pin(async move { effect(tx).await })).await,
            false => self.database.write_statement(|tx| Box::pin(async move { effect(tx).await })).await,
        }
    }

    async fn get(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        let stored = self.by_id.find(cart_id).await?.ok_or_else(cart_not_found)?;
        stored.check_readable(caller)?;
        self.shown(caller, stored).await
    }

    async fn carts_by_ids(&self, caller: &Caller, cart_ids: &[CartId]) -> Result<Vec<Cart>, Error> {
        if cart_ids.len() > MAX_CARTS {
            return Err(Error::invalid("ids", "too_many", format!("request at most {MAX_CARTS} carts at a time")));
        }
        let mut found = self.by_id.find_each(cart_ids).await?;
        found.retain(|stored| stored.check_readable(caller).is_ok());
        self.each_shown(caller, found).await
    }

    async fn active_cart(&self, caller: &Caller, whose: WhoseCart) -> Result<Cart, Error> {
        let user_id = match whose.user_id {
            Some(user_id) => user_id,
            None => caller.user()?.user_id,
        };
        self.active_carts_of_users(caller, &[user_id]).await?.pop().ok_or_else(cart_not_found)
    }

    async fn active_carts_of_users(&self, caller: &Caller, user_ids: &[UserId]) -> Result<Vec<Cart>, Error> {
        let own = caller.owner_filter(Permission::OrdersRead)?;
        if user_ids.len() > MAX_CARTS {
            return Err(Error::invalid("user_ids", "too_many", format!("request at most {MAX_CARTS} carts at a time")));
        }
        let seen: Vec<UserId> = user_ids.iter().copied().filter(|id| own.is_none() || caller.owns(*id)).collect();
        let db = self.database.read().await?;
        let found = carts::read_latest_of_users(&db, &seen).await?;
        drop(db);
        self.each_shown(caller, found).await
    }

    async fn add_item(&self, caller: &Caller, input: AddItem) -> Result<Cart, Error> {
        validate(&input)?;
        let held = input.cart_id.map(CartId::uuid);
        let operation = Operation::new(CartClient::ADD_ITEM, caller, held, &input)?;
        let product = self.catalogue.find(caller, input.product_id).await?;
        let Some(cart_id) = input.cart_id else {
            let cart = self.new_cart(caller, None).await?;
            let prices = match self.uses_lists(caller, &cart).await {
                true => Some(self.prices_of(caller, &cart, Some(input.product_id)).await?),
                false => None,
            };
            let (correlation_id, trace) = (caller.correlation_id, traces::current());
            return self
                .new_carts
                .submit((operation, NewCartRequest { cart, input, product, prices, correlation_id, trace }))
                .await;
        };
        let submit = |prices| {
            let request = additions::Request::new(caller, cart_id, Addition::Item(input.clone(), prices));
            self.additions.submit((operation.clone(), request))
        };
        self.with_prices(caller, || self.prices_of_cart(caller, cart_id, Some(input.product_id)), submit).await
    }

    async fn update_item(&self, caller: &Caller, item_id: CartItemId, input: UpdateItem) -> Result<Cart, Error> {
        validate(&input)?;
        let held = Some(item_id.uuid());
        let operation = Operation::new(CartClient::UPDATE_ITEM, caller, held, &(item_id, &input))?;
        let update = |prices: Option<ListPrices>| {
            let (caller, input) = (caller.clone(), input.clone());
            idempotency::write(&self.database, operation.clone(), move |tx| {
                Box::pin(async move { update_item(tx, &caller, item_id, input, prices.as_ref()).await })
            })
        };
        self.with_prices(caller, || self.prices_by_item(caller, item_id), update).await
    }

    async fn remove_item(&self, caller: &Caller, item_id: CartItemId) -> Result<Cart, Error> {
        let held = Some(item_id.uuid());
        let operation = Operation::new(CartClient::REMOVE_ITEM, caller, held, &item_id)?;
        let prices = Box::pin(self.prices_for_removal(caller, item_id)).await?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let mut stored = lock_by_item(tx, &caller, item_id).await?;
                let cleared = cleared(&stored, &caller);
                let product_id = stored.item(item_id)?.product_id;
                stored.remove(item_id)?;
                let items = reprice_after_change(&mut stored, product_id, prices.as_ref())?;
                let events = if stored.cart.items.is_empty() { cleared } else { vec![changed(&stored, &caller)] };
                carts::drop_other_items(tx, &stored.cart).await?;
                store(tx, &mut stored, &items, &events).await?;
                Ok(stored.cart)
            })
        })
        .await
    }

    async fn clear(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        let held = Some(cart_id.uuid());
        let operation = Operation::new(CartClient::CLEAR, caller, held, &cart_id)?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let mut stored = lock_for_change(tx, &caller, cart_id).await?;
                let cleared = cleared(&stored, &caller);
                stored.clear()?;
                carts::drop_other_items(tx, &stored.cart).await?;
                store(tx, &mut stored, &[], &cleared).await?;
                Ok(stored.cart)
            })
        })
        .await
    }

    async fn delete(&self, caller: &Caller, cart_id: CartId) -> Result<(), Error> {
        let held = Some(cart_id.uuid());
        let operation = Operation::new(CartClient::DELETE, caller, held, &cart_id)?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                // Lock checkouts before carts, as everywhere. Checkouts outlive the cart, and deleting it updates them.
                checkouts::lock_of_cart(tx, cart_id).await?;
                let stored = lock_for_change(tx, &caller, cart_id).await?;
                outbox::record(tx, &cleared(&stored, &caller)).await?;
                carts::delete(tx, cart_id).await
            })
        })
        .await
    }

    async fn adopt(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        let user = caller.user()?.user_id;
        let operation = Operation::new(CartClient::ADOPT, caller, Some(cart_id.uuid()), &cart_id)?;
        let merge = |prices: Option<ListPrices>| {
            let (caller, shop) = (caller.clone(), self.config.shop.get());
            idempotency::write(&self.database, operation.clone(), move |tx| {
                Box::pin(async move { adopt(tx, &shop, &caller, user, cart_id, prices.as_ref()).await })
            })
        };
        self.with_prices(caller, || self.prices_to_adopt(caller, user, cart_id), merge).await
    }

    async fn checkout(
        &self,
        caller: &Caller,
        cart_id: CartId,
        input: CheckoutCart,
    ) -> Result<CartCheckoutInitiated, Error> {
        traces::step(SERVICE, "check out cart", async {
            let user = caller.user()?.user_id;
            validate(&input)?;
            let held = Some(cart_id.uuid());
            // The idempotency fingerprint omits what a retry may change: the language, balances and minimum charges.
            let asked =
                CheckoutCart { language: None, gift_cards: Vec::new(), minimum_charges: Vec::new(), ..input.clone() };
            let operation = Operation::new(CartClient::CHECKOUT, caller, held, &(cart_id, &asked))?;
            let email = caller.user()?.email.clone();
            let customer = Customer::new(user, &email);
            Box::pin(self.prepare_vat_id(caller, cart_id, &input)).await?;
            let translation = Box::pin(self.translation_for(caller, cart_id, &input)).await?;
            let (network, trace, replies) = (caller.network(), traces::current(), Replies::default());
            let request =
                Request { user, email, customer, network, cart_id, input, prices: None, translation, replies, trace };
            let fetch = || self.prices_for(caller, &request);
            let (apps, operation, request) = (&self.pricing.apps, &operation, &request);
            let attempt = |prices: Option<ListPrices>| {
                Box::pin(apps.resolve(None, move |replies| {
                    apps.note_checkout(cart_id, &replies);
                    self.checkouts
                        .submit((operation.clone(), Request { prices: prices.clone(), replies, ..request.clone() }))
                }))
            };
            let submit = || self.with_prices(caller, fetch, attempt);
            Box::pin(self.with_fresh_details(caller, &[cart_id], submit)).await
        })
        .await
    }

    async fn quotes(
        &self,
        caller: &Caller,
        to: &SendTo,
        cart_ids: &[CartId],
        unseen: bool,
    ) -> Result<Vec<CartQuote>, Error> {
        let quotes = self.quote_each(caller, to, cart_ids, unseen).await?;
        Ok(quotes.into_iter().map(|(cart_id, quote)| CartQuote { cart_id, quote: quote.ok() }).collect())
    }
}

/// Like `lock_for_change`, but finds the cart by one of its lines. Reports the line as not found if the caller may not
/// use the cart.
async fn lock_by_item(tx: &Transaction, caller: &Caller, item_id: CartItemId) -> Result<StoredCart, Error> {
    let cart_id = carts::of_item(tx, item_id).await?.ok_or_else(item_not_found)?;
    let found = lock_for_change(tx, caller, cart_id).await;
    found.map_err(|error| if error.is_not_found() { item_not_found() } else { error })
}

/// Builds the `CartCleared` event, or nothing if the cart was already empty.
fn cleared(stored: &StoredCart, caller: &Caller) -> Vec<Draft> {
    let had_items = !stored.cart.items.is_empty();
    let draft = || Draft::new(&CartCleared { cart_id: stored.cart.id }, stored.version, caller.correlation_id, SERVICE);
    had_items.then(draft).into_iter().collect()
}

/// Finds a product that is for sale.
async fn offered(tx: &Transaction, id: ProductId) -> Result<CatalogueProduct, Error> {
    products::find(tx, id).await?.filter(|copy| !copy.deleted).ok_or_else(product_not_found)
}

/// Applies the list prices after a product's units have changed, and returns the lines to store.
fn reprice_after_change(
    stored: &mut StoredCart,
    product_id: ProductId,
    prices: Option<&ListPrices>,
) -> Result<Vec<CartItem>, Error> {
    let Some(prices) = prices else { return Ok(stored.items_of(product_id)) };
    stored.follow(prices)?;
    Ok(stored.cart.items.clone())
}

async fn update_item(
    tx: &Transaction,
    caller: &Caller,
    item_id: CartItemId,
    input: UpdateItem,
    prices: Option<&ListPrices>,
) -> Result<Cart, Error> {
    let mut stored = lock_by_item(tx, caller, item_id).await?;
    stored.check_prices(prices)?;
    let price = match input.take_present_price && !stored.cart.has_list_prices {
        true => Some(offered(tx, stored.item(item_id)?.product_id).await?.price),
        false => None,
    };
    if price.is_some() {
        stored.apply_surcharges(item_id, &ExchangeRates::default())?;
    }
    let before = stored.item(item_id)?.quantity;
    let item = stored.set_quantity(item_id, input.quantity, price)?;
    stored.check_changed_quantity(&item, before)?;
    let items = reprice_after_change(&mut stored, item.product_id, prices)?;
    let changed = changed(&stored, caller);
    store(tx, &mut stored, &items, &[changed]).await?;
    Ok(stored.cart)
}

async fn adopt(
    tx: &Transaction,
    shop: &shop_settings::Shop,
    caller: &Caller,
    user: UserId,
    cart_id: CartId,
    prices: Option<&ListPrices>,
) -> Result<Cart, Error> {
    // Lock checkouts before carts, as everywhere. The checkouts of a reopened cart outlive it.
    checkouts::lock_of_cart(tx, cart_id).await?;
    let latest = carts::latest_of_user(tx, user).await?.filter(|latest| *latest != cart_id);
    let ids: Vec<CartId> = latest.into_iter().chain([cart_id]).collect();
    let (mut given, others): (Vec<_>, Vec<_>) =
        carts::lock(tx, &ids).await?.into_iter().partition(|stored| stored.cart.id == cart_id);
    let mut given = given.pop().ok_or_else(cart_not_found)?;
    if !given.is_within_reach(caller) {
        return Err(cart_not_found());
    }
    if given.cart.user_id.is_some() && matches!(given.cart.status, CartStatus::CheckingOut | CartStatus::Ordered) {
        return Ok(given.cart);
    }
    let is_in_use = given.cart.user_id == Some(user) && given.cart.status == CartStatus::Active;
    given.reopen_for_change()?;
    // Between finding and locking it, the latest cart may have been checked out.
    let own = others.into_iter().find(|own| own.cart.user_id == Some(user) && own.cart.status == CartStatus::Active);
    let units = given.cart.item_count + own.as_ref().map_or(0, |own| own.cart.item_count);
    let own = own.map(|own| without_older_answers(own, &given.cart, shop));
    let Some(mut merged) = own.map(|own| own.merged_at(&given, prices)).transpose()? else {
        if !is_in_use {
            given.cart.user_id = Some(user);
            let mut items = Vec::new();
            if let Some(prices) = prices {
                given.check_prices(Some(prices))?;
                given.follow_downwards(prices)?;
                items.clone_from(&given.cart.items);
            }
            store(tx, &mut given, &items, &[]).await?;
        }
        return Ok(given.cart);
    };
    // Publish the move as events. Otherwise the source cart would look abandoned with all its lines.
    let mut moved = cleared(&given, caller);
    for line in &given.cart.items {
        merged.version += 1;
        let converted = merged.cart.items.iter().find(|item| {
            prices.is_some() && item.product_id == line.product_id && item.metadata.is_equivalent(&line.metadata)
        });
        let added = merged.item_added(converted.unwrap_or(line), line.quantity);
        moved.push(Draft::new(&added, merged.version, caller.correlation_id, SERVICE));
    }
    if (prices.is_some() || merged.cart.item_count < units) && !merged.cart.items.is_empty() {
        // The user's own lines may have changed their price or currency, or stopped at their maximum.
        merged.version += 1;
        moved.push(changed(&merged, caller));
    }
    vat_ids::inherit(tx, &mut merged, &given).await?;
    let items = merged.cart.items.clone();
    carts::delete(tx, cart_id).await?;
    store(tx, &mut merged, &items, &moved).await?;
    Ok(merged.cart)
}
