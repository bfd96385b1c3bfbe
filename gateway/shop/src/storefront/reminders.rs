//! Requests for reminders, and their links.

use gateway_macros::mutations;
use orders_client::reminders::{CheckoutReminder, RecoverCart, ReminderLink, RemindersApi, StockRequest};
use service::{Caller, Error};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// Reminder mutations.
#[derive(Default)]
pub struct ReminderMutations;

#[mutations]
impl ReminderMutations {
    /// Gives or withdraws the consent to one email if the cart is not ordered. A cart gets one at most, and an
    /// address one in 7 days.
    #[mutation(returns(accepted = "True on success"))]
    async fn set_checkout_reminder(scope: &Scope, caller: &Caller, input: CheckoutReminder) -> Result<bool, Error> {
        let request = CheckoutReminder { language: scope.language(input.language)?, ..input };
        scope.clients.orders.set_checkout_reminder(caller, request).await.map(|()| true)
    }

    /// Copies the lines of a reminder's cart into a cart of the caller, at current prices. It logs nobody in.
    #[mutation(returns(
        cart = "The cart to continue with",
        is_complete = "False if a line was left out, because it is no longer sold in that form."
    ))]
    async fn recover_cart(scope: &Scope, caller: &Caller, input: RecoverCart) -> Result<(Cart, bool), Error> {
        let recovered = scope.clients.orders.recover_cart(caller, input).await?;
        Ok((Cart(recovered.cart), recovered.is_complete))
    }

    /// Asks for one email when a variant is back in stock, within 180 days. An address may have 3 unconfirmed requests.
    #[mutation(returns(
        needs_confirmation = "Whether the shopper must open an emailed link; false for their account's verified \
                                address."
    ))]
    async fn request_stock_notification(scope: &Scope, caller: &Caller, input: StockRequest) -> Result<bool, Error> {
        let request = StockRequest { language: scope.language(input.language)?, ..input };
        scope
            .clients
            .orders
            .request_stock_notification(caller, request)
            .await
            .map(|accepted| accepted.needs_confirmation)
    }

    /// Confirms a request from `requestStockNotification`. A link is valid for 7 days.
    #[mutation(returns(accepted = "True on success"))]
    async fn confirm_stock_notification(scope: &Scope, caller: &Caller, input: ReminderLink) -> Result<bool, Error> {
        scope.clients.orders.confirm_stock_notification(caller, input).await.map(|()| true)
    }
}
