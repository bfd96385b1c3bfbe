//! Mutations that ship, deliver or refund a whole order.

use domain::{OrderId, PaymentId, RefundId};
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use orders_client::{DeliverOrder, OrdersApi, OrdersClient, ShipOrder};
use payments_client::{CreateRefund, PaymentsApi, PaymentsClient, TakeBackRefund};
use service::{Caller, Error};

/// Order mutations for staff.
#[derive(Default)]
pub struct StaffOrderMutations;

#[mutations]
impl StaffOrderMutations {
    /// Ships all unshipped units of a confirmed order as one parcel (ORDERS_WRITE), after which the order cannot be
    /// cancelled. Call it again to correct the tracking details of the newest parcel.
    #[graphql(deprecation = "Use `createFulfillment`, and `updateFulfillmentTracking` to correct a parcel.")]
    #[mutation(OrdersClient::SHIP, returns(order = "The shipped order"))]
    async fn ship_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] id: OrderId,
        input: ShipOrder,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.ship(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Marks a shipped order as delivered (ORDERS_WRITE).
    #[mutation(OrdersClient::DELIVER, returns(order = "The delivered order"))]
    async fn deliver_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] id: OrderId,
        input: DeliverOrder,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.deliver(caller, id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Refunds a payment in full or in part, up to the captured amount (REFUNDS_WRITE). The refund is durably recorded
    /// when this returns, and becomes SUCCEEDED once the provider has completed it.
    #[mutation(PaymentsClient::REFUND, returns(payment = "The payment with its new refund, which is durably recorded"))]
    async fn refund_payment(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The payment's id.")] payment_id: PaymentId,
        input: CreateRefund,
    ) -> Result<Payment, Error> {
        scope.clients.payments.refund(caller, payment_id, input).await?;
        scope.clients.payments.payment(&scope.caller, payment_id).await.map(Payment)
    }

    /// Reverses a refund that was recorded with `returnedElsewhere` by mistake (REFUNDS_WRITE). A refund made through
    /// the provider cannot be reversed: the userError is REFUND_NOT_BOOKED.
    #[mutation(PaymentsClient::TAKE_BACK_REFUND, returns(payment = "The payment after the refund was reversed"))]
    async fn take_back_refund(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The payment's id.")] payment_id: PaymentId,
        #[graphql(desc = "The id of a refund that was recorded with `returnedElsewhere`.")] refund_id: RefundId,
        input: TakeBackRefund,
    ) -> Result<Payment, Error> {
        scope.clients.payments.take_back_refund(caller, payment_id, refund_id, input).await?;
        scope.clients.payments.payment(&scope.caller, payment_id).await.map(Payment)
    }
}
