//! Mutations that ship, deliver or refund a whole order.

use domain::Tracking;
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of, optional_id};
use gateway_shop::orders::order::Order;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::{DeliverOrder, OrdersApi, OrdersClient, ShipOrder};
use payments_client::{CreateRefund, PaymentsApi, PaymentsClient, TakeBackRefund};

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
    /// Confirms the shipment of an order whose payment is disputed. Without it, the userError is PAYMENT_DISPUTED.
    ship_anyway: Option<bool>,
    /// The location that the goods leave. If it lacks them, the userError is INSUFFICIENT_STOCK. Defaults to the
    /// location of the order's pickup method, or else to the default location and then the others that sell online.
    location_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deliverOrder`.
#[derive(Debug, InputObject)]
pub struct DeliverOrderInput {
    /// The order's id.
    id: ID,
    /// Confirms the pickup of an order whose payment is disputed. Without it, the userError is PAYMENT_DISPUTED.
    ship_anyway: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `refundPayment`.
#[derive(Debug, InputObject)]
pub struct RefundPaymentInput {
    /// The payment's id.
    payment_id: ID,
    /// The amount to refund. Defaults to the whole remaining amount. When recording the refund of a bank transfer, it
    /// defaults to `refundDue` if there is one, and first covers the PENDING refunds that fit in it.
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
    /// The `refundDue` that the admin was shown. If it has changed since, the userError is REFUNDS_CHANGED. This
    /// prevents two admins from recording the same transfer. With it, an amount that covers only a part of a PENDING
    /// refund gets REFUND_DUE_NOT_COVERED.
    expected_refund_due: Option<MoneyInput>,
    /// Only for a bank transfer: true leaves the refund PENDING, and in `refundsDue` until `refundPayment` records it.
    /// By default it is recorded as made at once.
    record_later: Option<bool>,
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

/// Order mutations for staff.
#[derive(Default)]
pub struct StaffOrderMutations;

#[Object]
impl StaffOrderMutations {
    /// Ships all unshipped units of a confirmed order as one parcel (ORDERS_WRITE), after which the order cannot be
    /// cancelled. Call it again to correct the tracking details of the newest parcel.
    #[graphql(deprecation = "Use `createFulfillment`, and `updateFulfillmentTracking` to correct a parcel.")]
    async fn ship_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and its tracking details.")] input: ShipOrderInput,
    ) -> Result<ShipOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let ship = async {
            let caller = scope.caller_for(OrdersClient::SHIP, input.idempotency_key.as_deref())?;
            let ship = ShipOrder {
                tracking: input.tracking,
                expected_address_stamp: input.expected_address_stamp,
                location_id: optional_id(input.location_id.as_ref(), "location_id")?,
                ship_anyway: input.ship_anyway.unwrap_or_default(),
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
            let delivery = DeliverOrder { ship_anyway: input.ship_anyway.unwrap_or_default() };
            scope.clients.orders.deliver(&caller, id_of(&input.id, "id")?, delivery).await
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
            let expected_refund_due =
                input.expected_refund_due.map(|due| due.money("expected_refund_due")).transpose()?;
            let (reason, record_later) = (input.reason, input.record_later.unwrap_or_default());
            let request = CreateRefund {
                amount,
                reason,
                returned_elsewhere,
                expected_refunded,
                expected_refund_due,
                record_later,
            };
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
