//! Mutations for checkout, cancellation and address corrections.

use admin_api::problems::CheckoutStep;
use cart_client::quotes::QuotesApi;
use domain::{Address, OrderId};
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of};
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::downloads::{DownloadsApi, SetDownloadConsent};
use orders_client::{CancelOrder, CorrectAddress, OrdersApi, PlaceOrder};
use service::{Error, Permission};

use crate::orders::order::Order;
use crate::scope::Scope;

/// Input for `checkout`.
#[derive(InputObject)]
pub struct CheckoutInput {
    /// The id of the cart to check out.
    cart_id: ID,
    /// The payment method: one of `PaymentOptions.pages`, such as hosted or paypal,
    /// bank_transfer, cash_on_delivery, pay_at_pickup, none (if nothing is left to
    /// pay), or a card token such as pm_card_visa. If the shop does not accept it, the userError is
    /// PAYMENT_METHOD_UNAVAILABLE. A shopper who already has `Shop.maxOpenOrders` orders that await payment gets
    /// TOO_MANY_OPEN_ORDERS for another.
    payment_method: String,
    /// The codes of up to 5 gift cards, which pay first. If they cover the total, `paymentMethod` is not used.
    #[graphql(secret)]
    gift_card_codes: Option<Vec<String>>,
    /// The shipping address. If `Cart.requiresShipping` is false, `billingAddress` is enough, and the order has it as both.
    shipping_address: Option<Address>,
    /// The billing address, if it differs from the shipping address. It decides the tax on products that are not shipped.
    billing_address: Option<Address>,
    /// The id of a `ShippingOption`; by default the zone's default method. If the method does not apply to this cart and
    /// address, no order is placed and the userError is SHIPPING_METHOD_UNAVAILABLE. Ignored if nothing is shipped.
    shipping_method_id: Option<ID>,
    /// The total that the shopper was shown: `Charges.total`. If the total has changed since, no order is placed and
    /// the userError is CART_CHANGED, also if the cart is already being checked out for another total. The order never
    /// costs more; it costs less if a price has fallen.
    expected_total: Option<MoneyInput>,
    /// The `Page.version` of the terms that the shopper accepted, which the order stores. If it is not the current
    /// version of the published terms, no order is placed and the userError is TERMS_CHANGED.
    terms_version: Option<ID>,
    /// The shopper's note on the order, at most 1,000 characters.
    note: Option<String>,
    /// Whether the shopper agrees to receive the newsletter. The order stores the time of the consent.
    newsletter_consent: Option<bool>,
    /// Whether the shopper asks for the downloads at once, and accepts that this ends the right of withdrawal for them.
    /// Without it, the downloads are delivered all the same, and the right remains.
    download_consent: Option<bool>,
    /// The buyer's EU VAT ID, checked as in `setCartVatId`; by default the cart's. A blank removes it.
    vat_id: Option<String>,
    /// Language of the emails about this order, e.g. de or de-AT. An unsupported language falls back to English.
    /// Defaults to the Prost-Language header, or else the best supported match for Accept-Language.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `cancelOrder`.
#[derive(Debug, InputObject)]
pub struct CancelOrderInput {
    /// The order's id.
    id: ID,
    /// The reason for cancelling, up to 500 characters.
    reason: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `correctOrderAddress`.
#[derive(Debug, InputObject)]
pub struct CorrectOrderAddressInput {
    /// The order's id.
    id: ID,
    /// The new shipping address.
    shipping_address: Address,
    /// The new billing address. If omitted, the billing address is unchanged.
    billing_address: Option<Address>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `setDownloadConsent`.
#[derive(InputObject)]
pub struct SetDownloadConsentInput {
    /// The order's id.
    order_id: ID,
    /// Whether the shopper asks for the downloads at once, and accepts that this ends the right of withdrawal for them.
    consent: bool,
    /// The token of the link in the order's emails, instead of a login.
    #[graphql(secret)]
    token: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setDownloadConsent`.
    SetDownloadConsentPayload {
        /// The stored decision; null if there are userErrors.
        consent: bool
    }
}

payload! {
    /// The result of `checkout`.
    CheckoutPayload {
        /// The new order, which the `order` query can return immediately; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `cancelOrder`.
    CancelOrderPayload {
        /// The order being cancelled; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `correctOrderAddress`.
    CorrectOrderAddressPayload {
        /// The order with its new address; null if there are userErrors.
        order: Order
    }
}

/// Mutations of a shopper's own orders.
#[derive(Default)]
pub struct OrderMutations;

#[Object]
impl OrderMutations {
    /// Places an order from a cart and starts processing it. Requires a login; a cart can be ordered only once. Stock
    /// is reserved and payment is taken after this returns: subscribe to `orderStatus` for the outcome.
    /// After too many declines in the network, a card or hosted payment gets the error TOO_MANY_DECLINED_PAYMENTS, with
    /// the seconds to wait in `extensions.retryAfter`.
    async fn checkout(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart, payment method and shipping address.")] input: CheckoutInput,
    ) -> Result<CheckoutPayload> {
        let scope = Scope::of_mutation(ctx);
        let place = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let cart_id = id_of(&input.cart_id, "cart_id")?;
            let billing_address = input.billing_address;
            let shipping_address = match input.shipping_address {
                Some(address) => address,
                None => {
                    let prices = scope.clients.cart.cart_prices(&scope.caller, &[cart_id], true).await?;
                    if prices.iter().any(|cart| cart.requires_shipping) {
                        return Err(Error::invalid(
                            "shipping_address",
                            "required",
                            "this cart needs a shipping address",
                        ));
                    }
                    only_address(billing_address.clone())?
                }
            };
            let order = PlaceOrder {
                cart_id,
                payment_method: input.payment_method,
                shipping_address,
                billing_address,
                expected_total: input.expected_total.map(|total| total.money("expected_total")).transpose()?,
                language: scope.language(input.language.or(scope.caller.language.map(|it| it.to_string())))?,
                terms_version: input.terms_version.map(|id| id_of(&id, "terms_version")).transpose()?,
                note: input.note,
                vat_id: input.vat_id,
                gift_card_codes: input.gift_card_codes.unwrap_or_default(),
                newsletter_consent: input.newsletter_consent.unwrap_or_default(),
                download_consent: input.download_consent.unwrap_or_default(),
                shipping_method_id: input.shipping_method_id.map(|id| id_of(&id, "shipping_method_id")).transpose()?,
            };
            let order =
                scope.health.observe(CheckoutStep::PlaceOrder, scope.clients.orders.place(&caller, order).await)?;
            scope.visitors.order_placed(&caller, &scope.session, order.id).await;
            Ok(order)
        };
        CheckoutPayload::new(place.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Sets `CheckoutInput.downloadConsent` for an order that awaits payment, such as one that staff entered. The caller
    /// is the order's customer, or has the token of its link.
    async fn set_download_consent(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the shopper's decision.")] input: SetDownloadConsentInput,
    ) -> Result<SetDownloadConsentPayload> {
        let (scope, consent) = (Scope::of_mutation(ctx), input.consent);
        let set = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let request = SetDownloadConsent { consent, token: input.token };
            scope.clients.orders.set_download_consent(&caller, id_of(&input.order_id, "order_id")?, request).await
        };
        SetDownloadConsentPayload::new(set.await.map(|()| consent))
    }

    /// Cancels an order that has no parcel. The order is CANCELLING until all completed steps are reversed, then
    /// CANCELLED. Cancelling another customer's order needs REFUNDS_WRITE.
    async fn cancel_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order to cancel, and the reason.")] input: CancelOrderInput,
    ) -> Result<CancelOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let cancel = async {
            scope.caller.owner_filter(Permission::RefundsWrite)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let id: OrderId = id_of(&input.id, "id")?;
            scope.clients.orders.cancel(&caller, id, CancelOrder { reason: input.reason }).await
        };
        CancelOrderPayload::new(cancel.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Changes the addresses of an order that still has units to ship. The change appears in the order's
    /// timeline. Changing another customer's order needs ORDERS_WRITE.
    async fn correct_order_address(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and its new shipping address.")] input: CorrectOrderAddressInput,
    ) -> Result<CorrectOrderAddressPayload> {
        let scope = Scope::of_mutation(ctx);
        let correct = async {
            scope.caller.owner_filter(Permission::OrdersWrite)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let address =
                CorrectAddress { shipping_address: input.shipping_address, billing_address: input.billing_address };
            scope.clients.orders.correct_address(&caller, id_of(&input.id, "id")?, address).await
        };
        CorrectOrderAddressPayload::new(correct.await.map(|order| Order::new(order, scope.caller.clone())))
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
