//! Mutations for checkout, cancellation, fulfilment and refunds.

use async_graphql::{Context, ID, InputObject, Object, Result};
use events::OrderId;
use orders_client::OrdersApi;
use orders_client::OrdersClient;
use orders_client::{CancelOrder, CorrectAddress, PlaceOrder, ShipOrder};
use payments_client::PaymentsApi;
use payments_client::PaymentsClient;
use payments_client::{CreateRefund, TakeBackRefund};
use service::Permission;

use crate::errors::payload;
use crate::scalars::{MoneyInput, id_of};
use crate::scope::Scope;

use super::{Address, Order, Payment, Tracking};

/// Input for `checkout`.
#[derive(Debug, InputObject)]
pub struct CheckoutInput {
    /// The id of the cart to check out.
    cart_id: ID,
    /// The payment method: hosted, bank_transfer, none (for a total of 0.00), or a card token such as pm_card_visa. If
    /// the shop does not accept it, the userError is PAYMENT_METHOD_UNAVAILABLE. A shopper who already has
    /// `Shop.maxOpenOrders` unpaid hosted and bank transfer orders gets TOO_MANY_OPEN_ORDERS for another.
    payment_method: String,
    /// The shipping address.
    shipping_address: Address,
    /// The billing address, if it differs from the shipping address.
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
    /// Language of the emails about this order, e.g. de or de-AT. An unsupported language falls back to English.
    /// Defaults to the best supported match for the request's Accept-Language header.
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

/// Input for `shipOrder`.
#[derive(Debug, InputObject)]
pub struct ShipOrderInput {
    /// The order's id.
    id: ID,
    /// The shipment's tracking details. If the order is already SHIPPED, only these are updated.
    tracking: Option<Tracking>,
    /// The `Order.addressStamp` of the address on the shipping label. If the address has changed since, the order is
    /// not shipped and the userError is ADDRESS_CHANGED.
    expected_address_stamp: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deliverOrder`.
#[derive(Debug, InputObject)]
pub struct DeliverOrderInput {
    /// The order's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `refundPayment`.
#[derive(Debug, InputObject)]
pub struct RefundPaymentInput {
    /// The payment's id.
    payment_id: ID,
    /// The amount to refund. Defaults to the whole remaining amount.
    amount: Option<MoneyInput>,
    /// The reason for the refund, 1 to 500 characters.
    reason: String,
    /// true only records a refund that was already made another way, such as in the provider's dashboard or by bank
    /// transfer. Rejected while a refund is pending at the provider, which may still complete it.
    returned_elsewhere: Option<bool>,
    /// The refunded amount that the admin was shown: the sum of the payment's refunds that have not FAILED. If it has
    /// changed since, nothing is refunded and the userError is REFUNDS_CHANGED. This prevents duplicate refunds by two
    /// admins.
    expected_refunded: Option<MoneyInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `takeBackRefund`.
#[derive(Debug, InputObject)]
pub struct TakeBackRefundInput {
    /// The payment's id.
    payment_id: ID,
    /// The id of a refund that was recorded with `returnedElsewhere`.
    refund_id: ID,
    /// The reason for reversing the refund, 1 to 500 characters.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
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

payload! {
    /// The result of `shipOrder`.
    ShipOrderPayload {
        /// The shipped order; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `deliverOrder`.
    DeliverOrderPayload {
        /// The delivered order; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `refundPayment`.
    RefundPaymentPayload {
        /// The payment with its new refund, which is durably recorded; null if there are userErrors.
        payment: Payment
    }
}

payload! {
    /// The result of `takeBackRefund`.
    TakeBackRefundPayload {
        /// The payment after the refund was reversed; null if there are userErrors.
        payment: Payment
    }
}

/// Order mutations.
#[derive(Default)]
pub struct OrderMutations;

#[Object]
impl OrderMutations {
    /// Places an order from a cart and starts processing it. Requires a login; a cart can be ordered only once. Stock
    /// is reserved and payment is taken after this returns: subscribe to `orderStatus` for the outcome.
    async fn checkout(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart, payment method and shipping address.")] input: CheckoutInput,
    ) -> Result<CheckoutPayload> {
        let scope = Scope::of_mutation(ctx);
        let place = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let order = PlaceOrder {
                cart_id: id_of(&input.cart_id, "cart_id")?,
                payment_method: input.payment_method,
                shipping_address: input.shipping_address.into(),
                billing_address: input.billing_address.map(Into::into),
                expected_total: input.expected_total.map(|total| total.money("expected_total")).transpose()?,
                language: scope.language(input.language)?,
                terms_version: input.terms_version.map(|id| id_of(&id, "terms_version")).transpose()?,
                shipping_method_id: input.shipping_method_id.map(|id| id_of(&id, "shipping_method_id")).transpose()?,
            };
            scope.clients.orders.place(&caller, order).await
        };
        CheckoutPayload::new(place.await.map(|order| Order::new(order, scope.caller.clone())))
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
            let address = CorrectAddress {
                shipping_address: input.shipping_address.into(),
                billing_address: input.billing_address.map(Into::into),
            };
            scope.clients.orders.correct_address(&caller, id_of(&input.id, "id")?, address).await
        };
        CorrectOrderAddressPayload::new(correct.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Ships all unshipped units of a confirmed order as one parcel (ORDERS_WRITE), after which the order cannot be
    /// cancelled. Call it again to correct the tracking details of the newest parcel.
    async fn ship_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and its tracking details.")] input: ShipOrderInput,
    ) -> Result<ShipOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let ship = async {
            let caller = scope.caller_for(OrdersClient::SHIP, input.idempotency_key.as_deref())?;
            let ship = ShipOrder {
                tracking: input.tracking.map(Into::into),
                expected_address_stamp: input.expected_address_stamp,
            };
            scope.clients.orders.ship(&caller, id_of(&input.id, "id")?, ship).await
        };
        ShipOrderPayload::new(ship.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Marks a shipped order as delivered (ORDERS_WRITE).
    async fn deliver_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The delivered order.")] input: DeliverOrderInput,
    ) -> Result<DeliverOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let deliver = async {
            let caller = scope.caller_for(OrdersClient::DELIVER, input.idempotency_key.as_deref())?;
            scope.clients.orders.deliver(&caller, id_of(&input.id, "id")?).await
        };
        DeliverOrderPayload::new(deliver.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Refunds a payment in full or in part, up to the captured amount (REFUNDS_WRITE). The refund is durably recorded
    /// when this returns, and becomes SUCCEEDED once the provider has completed it.
    async fn refund_payment(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The payment, amount and reason.")] input: RefundPaymentInput,
    ) -> Result<RefundPaymentPayload> {
        let scope = Scope::of_mutation(ctx);
        let refund = async {
            let caller = scope.caller_for(PaymentsClient::REFUND, input.idempotency_key.as_deref())?;
            let id = id_of(&input.payment_id, "payment_id")?;
            let amount = input.amount.map(|amount| amount.money("amount")).transpose()?;
            let returned_elsewhere = input.returned_elsewhere.unwrap_or_default();
            let expected_refunded =
                input.expected_refunded.map(|refunded| refunded.money("expected_refunded")).transpose()?;
            let request = CreateRefund { amount, reason: input.reason, returned_elsewhere, expected_refunded };
            scope.clients.payments.refund(&caller, id, request).await?;
            scope.clients.payments.payment(&scope.caller, id).await
        };
        RefundPaymentPayload::new(refund.await.map(Payment))
    }

    /// Reverses a refund that was recorded with `returnedElsewhere` by mistake (REFUNDS_WRITE). A refund made through
    /// the provider cannot be reversed: the userError is REFUND_NOT_BOOKED.
    async fn take_back_refund(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The payment, refund and reason.")] input: TakeBackRefundInput,
    ) -> Result<TakeBackRefundPayload> {
        let scope = Scope::of_mutation(ctx);
        let take_back = async {
            let caller = scope.caller_for(PaymentsClient::TAKE_BACK_REFUND, input.idempotency_key.as_deref())?;
            let (id, refund) = (id_of(&input.payment_id, "payment_id")?, id_of(&input.refund_id, "refund_id")?);
            let request = TakeBackRefund { reason: input.reason };
            scope.clients.payments.take_back_refund(&caller, id, refund, request).await?;
            scope.clients.payments.payment(&scope.caller, id).await
        };
        TakeBackRefundPayload::new(take_back.await.map(Payment))
    }
}
