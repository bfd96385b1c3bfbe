//! The implementation of [`RemindersApi`].

use cart_client::{AddItem, Cart, CartStatus};
use domain::{CartId, Language, MetadataChange, UserId};
use mail::{Mail, REMINDER};
use orders_client::OrdersClient;
use orders_client::customers::FormSubmission;
use orders_client::reminders::{
    AbandonedCheckout, AbandonedCheckoutSummary, AcceptedStockRequest, CheckoutReminder, RecoverCart, RecoveredCart,
    ReminderLink, RemindersApi, StockRequest,
};
use serde_json::json;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, Page, PageQuery, Permission, async_methods, email_address, validate};
use uuid::Uuid;

use super::Reminders;
use super::model::{self, CONFIRMATION, Kind, Link, invalid_link};
use super::repository::{self, Request};

#[async_methods]
impl RemindersApi for Reminders {
    async fn set_checkout_reminder(&self, caller: &Caller, input: CheckoutReminder) -> Result<(), Error> {
        let id = input.cart_id;
        let operation = Operation::new(OrdersClient::SET_CHECKOUT_REMINDER, caller, Some(id.uuid()), &input)?;
        let request = match &input.email {
            Some(email) => Some(self.request(caller, Kind::Checkout, id.uuid(), email, input.language).await?),
            None => None,
        };
        let cart =
            self.own_cart(caller, id).await?.ok_or_else(|| Error::not_found("cart_not_found", "no such open cart"))?;
        if request.is_some() && cart.items.is_empty() {
            return Err(Error::conflict("cart_empty", "the cart is empty"));
        }
        let request = request.map(|it| Request { items: model::lines(&cart), total: Some(cart.total), ..it });
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                repository::withdraw(tx, id, request.as_ref().map(|it| it.email.as_str())).await?;
                if let Some(request) = request {
                    repository::lock_recent(tx, &request).await?.admit()?;
                    repository::insert(tx, &request).await?;
                }
                Ok(())
            })
        })
        .await
    }

    async fn recover_cart(&self, caller: &Caller, input: RecoverCart) -> Result<RecoveredCart, Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::RECOVER_CART, caller, None, &input)?;
        let id = Link::Cart.open(self.keys(), &input.token)?;
        let reminder = repository::find(&self.database().read().await?, id).await?;
        let reminder = reminder.filter(|it| it.email.is_some()).ok_or_else(invalid_link)?;
        let ids: Vec<CartId> = reminder.copy_id.into_iter().chain([CartId(reminder.subject_id)]).collect();
        let carts = self.orders().cart.carts_by_ids(&self.customers.as_service()?, &ids).await?;
        if !carts.iter().all(is_open) {
            return Err(Error::conflict("cart_already_ordered", "this cart has already been ordered"));
        }
        let held = match input.cart_id.filter(|held| ids.contains(held)).or(reminder.copy_id) {
            Some(held) => self.own_cart(caller, held).await?.filter(|cart| !cart.items.is_empty()),
            None => None,
        };
        let original = carts.iter().find(|cart| cart.id.uuid() == reminder.subject_id);
        let recovered = match held {
            Some(cart) => RecoveredCart { cart, is_complete: true },
            None => self.copy(caller, original.ok_or_else(invalid_link)?).await?,
        };
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                if recovered.cart.id.uuid() != reminder.subject_id {
                    repository::note_copy(tx, id, recovered.cart.id).await?;
                }
                Ok(recovered)
            })
        })
        .await
    }

    async fn request_stock_notification(
        &self,
        caller: &Caller,
        input: StockRequest,
    ) -> Result<AcceptedStockRequest, Error> {
        let operation = Operation::new(OrdersClient::REQUEST_STOCK_NOTIFICATION, caller, None, &input)?;
        let id = input.product_id;
        let request = self.request(caller, Kind::BackInStock, id.uuid(), &input.email, input.language).await?;
        let variant = self.variants(&[id], None).await?.pop();
        let variant = variant.ok_or_else(|| Error::not_found("product_not_found", "no such product"))?;
        if variant.in_stock {
            return Err(Error::conflict("product_in_stock", "this product is in stock"));
        }
        let request = Request { items: vec![variant.name], ..request };
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                repository::lock_recent(tx, &request).await?.admit()?;
                let needs_confirmation = request.needs_confirmation();
                if repository::insert(tx, &request).await? && needs_confirmation {
                    let (nobody, data) = (UserId(Uuid::nil()), json!({ REMINDER: request.id }));
                    mail::record(tx, &[Mail::new(CONFIRMATION, request.id, nobody, request.language, data)]).await?;
                }
                Ok(AcceptedStockRequest { needs_confirmation })
            })
        })
        .await
    }

    async fn confirm_stock_notification(&self, caller: &Caller, input: ReminderLink) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::CONFIRM_STOCK_NOTIFICATION, caller, None, &input)?;
        let id = Link::Confirmation.open(self.keys(), &input.token)?;
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move { if repository::confirm(tx, id).await? { Ok(()) } else { Err(invalid_link()) } })
        })
        .await
    }

    async fn unsubscribe(&self, caller: &Caller, input: ReminderLink) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::UNSUBSCRIBE, caller, None, &input)?;
        let mailbox = Link::Unsubscribe.open(self.keys(), &input.token)?;
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move { Ok(repository::suppress(tx, mailbox).await?) })
        })
        .await
    }

    async fn own_reminders(&self, caller: &Caller) -> Result<Vec<FormSubmission>, Error> {
        let id = caller.user()?.user_id;
        let email = self.customers.user(id).await?.filter(|user| user.email_verified).map(|user| user.email);
        Ok(repository::of_shopper(&self.database().read().await?, email.as_deref(), &[id]).await?)
    }

    async fn abandoned_checkouts(&self, caller: &Caller, page: PageQuery) -> Result<Page<AbandonedCheckout>, Error> {
        caller.require(Permission::OrdersRead)?;
        let (shop, before, rows) = (self.orders().config.shop.get(), page.after()?, page.rows()?);
        let checkouts = repository::checkouts(&self.customers.read_fresh().await?, &shop, before, rows).await?;
        Page::new(&page, checkouts, |checkout| checkout.id)
    }

    async fn abandoned_checkout_summary(&self, caller: &Caller) -> Result<AbandonedCheckoutSummary, Error> {
        caller.require(Permission::OrdersRead)?;
        Ok(repository::summary(&self.customers.read_fresh().await?, &self.orders().config.shop.get()).await?)
    }
}

fn is_open(cart: &Cart) -> bool {
    matches!(cart.status, CartStatus::Active | CartStatus::Abandoned)
}

impl Reminders {
    /// Starts a request. Errors: 422 for the address; 409 if the shop does not send this kind.
    async fn request(
        &self,
        caller: &Caller,
        kind: Kind,
        subject_id: Uuid,
        email: &str,
        language: Option<Language>,
    ) -> Result<Request, Error> {
        let email = email_address::checked(email)?;
        if !self.offers(kind) {
            return Err(Error::conflict("form_unavailable", "this reminder is turned off, or the shop sends no email"));
        }
        let account = match caller.user_id() {
            Some(id) => self.customers.user(id).await?,
            None => None,
        };
        Ok(Request {
            id: Uuid::now_v7(),
            kind,
            subject_id,
            user_id: account.as_ref().map(|user| user.id),
            verified: account.is_some_and(|user| user.email_verified && email_address::is_same(&user.email, &email)),
            email,
            network: caller.network(),
            language: self.orders().config.shop.get().language(language),
            items: Vec::new(),
            total: None,
        })
    }

    /// Returns a cart that the caller may change. Staff can read more carts than that.
    async fn own_cart(&self, caller: &Caller, id: CartId) -> Result<Option<Cart>, Error> {
        let cart = self.orders().cart.get(&caller.with_idempotency_key(None), id).await.found()?;
        Ok(cart.filter(|cart| is_open(cart) && (cart.user_id.is_none() || cart.user_id == caller.user_id())))
    }

    /// Copies a cart's lines and market, at the caller's current prices. The cart's owner gets the cart itself.
    async fn copy(&self, caller: &Caller, original: &Cart) -> Result<RecoveredCart, Error> {
        if original.user_id.is_some()
            && let Some(cart) = self.own_cart(caller, original.id).await?
        {
            return Ok(RecoveredCart { cart, is_complete: true });
        }
        let caller = caller.with_idempotency_key(None).in_market(original.market.clone(), caller.language);
        let (mut cart, mut is_complete) = (self.orders().cart.create(&caller).await?, true);
        for item in &original.items {
            let metadata = item.metadata.items().iter().map(|it| MetadataChange::set(&it.key, &it.value)).collect();
            let line =
                AddItem { cart_id: Some(cart.id), product_id: item.product_id, quantity: item.quantity, metadata };
            match self.orders().cart.add_item(&caller, line).await {
                Ok(fuller) => cart = fuller,
                Err(error) if error.is_domain() => is_complete = false,
                Err(error) => return Err(error),
            }
        }
        Ok(RecoveredCart { cart, is_complete })
    }
}
