//! Mutations for checkout, cancellation and address corrections.

use admin_api::problems::CheckoutStep;
use cart_client::quotes::QuotesApi;
use domain::{Address, OrderId};
use gateway_macros::mutations;
use orders_client::downloads::{DownloadsApi, SetDownloadConsent};
use orders_client::{CancelOrder, CorrectAddress, OrdersApi, PlaceOrder};
use service::{Caller, Error, Permission};

use crate::orders::order::Order;
use crate::scope::Scope;

/// Mutations of a shopper's own orders.
#[derive(Default)]
pub struct OrderMutations;

#[mutations]
impl OrderMutations {
    /// Places an order from a cart and starts processing it. Requires a login; a cart can be ordered only once. Stock
    /// is reserved and payment is taken after this returns: subscribe to `orderStatus` for the outcome.
    /// After too many declines in the network, a card or hosted payment gets the error TOO_MANY_DECLINED_PAYMENTS, with
    /// the seconds to wait in `extensions.retryAfter`.
    #[mutation(require = user(), returns(order = "The new order, which the `order` query can return immediately"))]
    async fn checkout(
        scope: &Scope,
        caller: &Caller,
        input: PlaceOrder,
        #[graphql(desc = "The shipping address. If `Cart.requiresShipping` is false, `billingAddress` is enough, \
                             and the order has it as both.")]
        shipping_address: Option<Address>,
    ) -> Result<Order, Error> {
        let shipping_address = match shipping_address {
            Some(address) => address,
            None => {
                let prices = scope.clients.cart.cart_prices(&scope.caller, &[input.cart_id], true).await?;
                if prices.iter().any(|cart| cart.requires_shipping) {
                    return Err(Error::invalid("shipping_address", "required", "this cart needs a shipping address"));
                }
                only_address(input.billing_address.clone())?
            }
        };
        let language = scope.language(input.language.or(scope.caller.language))?;
        let placed = scope.clients.orders.place(caller, PlaceOrder { shipping_address, language, ..input }).await;
        let order = scope.health.observe(CheckoutStep::PlaceOrder, placed)?;
        scope.visitors.order_placed(caller, &scope.session, order.id).await;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Sets `CheckoutInput.downloadConsent` for an order that awaits payment, such as one that staff entered. The caller
    /// is the order's customer, or has the token of its link.
    #[mutation(returns(consent = "The stored decision"))]
    async fn set_download_consent(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: SetDownloadConsent,
    ) -> Result<bool, Error> {
        let consent = input.consent;
        scope.clients.orders.set_download_consent(caller, order_id, input).await.map(|()| consent)
    }

    /// Cancels an order that has no parcel. The order is CANCELLING until all completed steps are reversed, then
    /// CANCELLED. Cancelling another customer's order needs REFUNDS_WRITE.
    #[mutation(require = owner_filter(Permission::RefundsWrite), returns(order = "The order being cancelled"))]
    async fn cancel_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] id: OrderId,
        input: CancelOrder,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.cancel(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Changes the addresses of an order that still has units to ship. The change appears in the order's
    /// timeline. Changing another customer's order needs ORDERS_WRITE.
    #[mutation(require = owner_filter(Permission::OrdersWrite), returns(order = "The order with its new address"))]
    async fn correct_order_address(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] id: OrderId,
        input: CorrectAddress,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.correct_address(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }
}

/// Checks the billing address of an order that ships nothing, so that errors name the field that was sent.
fn only_address(billing: Option<Address>) -> Result<Address, Error> {
    let address = billing.ok_or_else(|| Error::invalid("billing_address", "required", "give a billing address"))?;
    service::validate(&address).map_err(|mut error| {
        error.fields.iter_mut().for_each(|it| it.field.insert_str(0, "billing_address."));
        error
    })?;
    Ok(address)
}
