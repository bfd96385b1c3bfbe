//! Requests for reminders, and their links.

use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::reminders::{CheckoutReminder, RecoverCart, ReminderLink, RemindersApi, StockRequest};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// Input for `setCheckoutReminder`.
#[derive(InputObject)]
pub struct SetCheckoutReminderInput {
    /// The cart.
    cart_id: ID,
    /// The address of the shopper who has agreed. Null withdraws the consent.
    email: Option<String>,
    /// Language of the email, e.g. de. Defaults to the best supported match for the Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `recoverCart`.
#[derive(InputObject)]
pub struct RecoverCartInput {
    /// The token from the email's link, /reminders/cart#token=TOKEN.
    token: String,
    /// The shopper's current cart. If it is the reminder's, it is returned instead of a copy.
    cart_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `requestStockNotification`.
#[derive(InputObject)]
pub struct RequestStockNotificationInput {
    /// The sold-out variant.
    product_id: ID,
    /// The shopper's address.
    email: String,
    /// Language of the email, e.g. de. Defaults to the best supported match for the Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `confirmStockNotification`.
#[derive(InputObject)]
pub struct ConfirmStockNotificationInput {
    /// The token from the email's link, /reminders/stock#token=TOKEN.
    token: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setCheckoutReminder`.
    SetCheckoutReminderPayload {
        /// True on success; null if there are userErrors.
        accepted: bool
    }
}

/// The result of `recoverCart`.
#[derive(SimpleObject)]
pub struct RecoverCartPayload {
    /// The cart to continue with; null if there are userErrors.
    cart: Option<Cart>,
    /// False if a line was left out, because it is no longer sold in that form.
    is_complete: Option<bool>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `requestStockNotification`.
    RequestStockNotificationPayload {
        /// Whether the shopper must open an emailed link; false for their account's verified address.
        needs_confirmation: bool
    }
}

payload! {
    /// The result of `confirmStockNotification`.
    ConfirmStockNotificationPayload {
        /// True on success; null if there are userErrors.
        accepted: bool
    }
}

/// Reminder mutations.
#[derive(Default)]
pub struct ReminderMutations;

#[Object]
impl ReminderMutations {
    /// Gives or withdraws the consent to one email if the cart is not ordered. A cart gets one at most, and an
    /// address one in 7 days.
    async fn set_checkout_reminder(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart and the address.")] input: SetCheckoutReminderInput,
    ) -> Result<SetCheckoutReminderPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let (cart_id, language) = (id_of(&input.cart_id, "cartId")?, scope.language(input.language)?);
            let consent = CheckoutReminder { cart_id, email: input.email, language };
            scope.clients.orders.set_checkout_reminder(&caller, consent).await
        };
        SetCheckoutReminderPayload::new(set.await.map(|()| true))
    }

    /// Copies the lines of a reminder's cart into a cart of the caller, at current prices. It logs nobody in.
    async fn recover_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The link's token.")] input: RecoverCartInput,
    ) -> Result<RecoverCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let recover = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let cart_id = input.cart_id.map(|id| id_of(&id, "cartId")).transpose()?;
            scope.clients.orders.recover_cart(&caller, RecoverCart { token: input.token, cart_id }).await
        };
        let (recovered, user_errors) = settle(recover.await)?;
        let (cart, is_complete) = recovered.map(|it| (Cart(it.cart), it.is_complete)).unzip();
        Ok(RecoverCartPayload { cart, is_complete, user_errors })
    }

    /// Asks for one email when a variant is back in stock, within 180 days. An address may have 3 unconfirmed requests.
    async fn request_stock_notification(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The variant and the address.")] input: RequestStockNotificationInput,
    ) -> Result<RequestStockNotificationPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let (product_id, language) = (id_of(&input.product_id, "productId")?, scope.language(input.language)?);
            let request = StockRequest { product_id, email: input.email, language };
            scope.clients.orders.request_stock_notification(&caller, request).await
        };
        RequestStockNotificationPayload::new(request.await.map(|accepted| accepted.needs_confirmation))
    }

    /// Confirms a request from `requestStockNotification`. A link is valid for 7 days.
    async fn confirm_stock_notification(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The link's token.")] input: ConfirmStockNotificationInput,
    ) -> Result<ConfirmStockNotificationPayload> {
        let scope = Scope::of_mutation(ctx);
        let confirm = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.orders.confirm_stock_notification(&caller, ReminderLink { token: input.token }).await
        };
        ConfirmStockNotificationPayload::new(confirm.await.map(|()| true))
    }
}
