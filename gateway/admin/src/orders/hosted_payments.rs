//! Money that staff settle by hand: transfers and cash, card holds, waived balances, trial orders, and the refunds that are due.

use std::time::Duration;

use domain::OrderId;
use gateway_core::errors::fault;
use gateway_core::poll::poll;
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use orders_client::refunds::{RefundsApi, WaiveBalance};
use orders_client::test_orders::TestOrdersApi;
use orders_client::{CaptureApi, OrdersApi, OrdersClient};
use payments_client::accounts::account_of;
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::protection::ProtectionApi;
use payments_client::{PaymentsApi, PaymentsClient};
use service::{Caller, Error};

/// How long `markOrderPaid` waits for the orders service to copy the new balance.
const COPY_TIMEOUT: Duration = Duration::from_secs(3);

/// Queries about payments that wait for staff.
#[derive(Default)]
pub struct TransferQueries;

#[Object]
impl TransferQueries {
    /// The oldest 20 payments that have an undecided dispute or a lost hold, or wait for the merchant at the provider (ORDERS_READ).
    #[graphql(complexity = "5 + 20 * child_complexity")]
    async fn payments_to_review(&self, ctx: &Context<'_>) -> Result<Vec<Payment>> {
        let scope = Scope::of(ctx);
        let payments = scope.clients.payments.payments_to_review(&scope.caller).await.map_err(fault)?;
        Ok(payments.into_iter().map(Payment).collect())
    }

    /// The oldest 100 payments with a `refundDue`, which staff must send back (REFUNDS_READ). Record each refund
    /// with `refundPayment`.
    #[graphql(complexity = "5 + 20 * child_complexity")]
    async fn refunds_due(&self, ctx: &Context<'_>) -> Result<Vec<Payment>> {
        let scope = Scope::of(ctx);
        let payments = scope.clients.payments.refunds_due(&scope.caller).await.map_err(fault)?;
        Ok(payments.into_iter().map(Payment).collect())
    }
}

/// Mutations of bank transfers.
#[derive(Default)]
pub struct TransferMutations;

#[mutations]
impl TransferMutations {
    /// Waives a confirmed order's `balanceDue` (REFUNDS_WRITE). This lowers the price of the unpaid items, with a refund
    /// that moves no money and a credit note. Without a balance, the userError is NOTHING_DUE.
    #[mutation(OrdersClient::WAIVE_BALANCE, returns(order = "The order, with nothing due"))]
    async fn waive_order_balance(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: WaiveBalance,
    ) -> Result<Order, Error> {
        let waived = scope.clients.orders.waive_balance(caller, order_id, input).await?;
        Ok(Order::new(waived.order, scope.caller.clone()))
    }

    /// Charges an order's `amountHeld` now (ORDERS_WRITE). Shipping does this by itself, and repeating it charges nothing
    /// more. The userError is PAYMENT_NOT_HELD for an order without a hold, PAYMENT_HOLD_LOST if the hold has expired or
    /// was released, and CAPTURE_UNCONFIRMED if the provider has not responded; the shop then keeps trying.
    #[mutation(OrdersClient::CAPTURE_PAYMENT, key = unneeded, returns(order = "The order after the charge"))]
    async fn capture_payment(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
    ) -> Result<Order, Error> {
        Ok(Order::new(scope.clients.orders.capture_payment(caller, order_id).await?, scope.caller.clone()))
    }

    /// Marks a trial order as a test, permanently (REFUNDS_WRITE). It leaves a live shop's books and reports, a credit note
    /// cancels its invoices, and its gift cards become test cards. The userError is REAL_PAYMENT if a provider or a real
    /// gift card paid it, PAYMENT_OPEN during an online payment, and GIFT_CARD_SPENT if its gift card paid another order.
    /// The order's reviews are deleted.
    #[mutation(OrdersClient::MARK_ORDER_AS_TEST, key = unneeded, returns(order = "The test order"))]
    async fn mark_order_as_test(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.mark_order_as_test(caller, order_id).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Records money that arrived for an order, by transfer or in cash (ORDERS_WRITE). If the order was cancelled or has
    /// expired, the amount becomes its payment's `refundDue`. For an order that is paid online and has no balance due,
    /// the userError is PAYMENT_NOT_MANUAL. Money that buys gift cards also needs REFUNDS_WRITE.
    /// A live shop records no money for a test order: TEST_ORDER.
    #[mutation(
        PaymentsClient::MARK_PAID,
        returns(order = "The order with its new balance, whose status may change shortly afterwards")
    )]
    async fn mark_order_paid(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: MarkPaid,
    ) -> Result<Order, Error> {
        scope.clients.payments.mark_paid(caller, order_id, input).await?;
        Ok(Order::new(Box::pin(with_new_balance(scope, order_id)).await?, scope.caller.clone()))
    }
}

/// Reads an order with the balance that the payments service has. An order without an account was paid in full.
async fn with_new_balance(scope: &Scope, id: OrderId) -> Result<orders_client::Order, Error> {
    let payments = scope.clients.payments.payments_of_orders(&scope.caller, &[id]).await?;
    let due = account_of(&payments).map(|account| account.balance_due);
    let read = || scope.clients.orders.order(&scope.caller, id);
    if let Some(due) = due
        && let Some(order) =
            poll(COPY_TIMEOUT, || async { Ok(Some(read().await?).filter(|it| it.unpaid() == due)) }).await
    {
        return Ok(order);
    }
    let mut order = read().await?;
    let zero = domain::Money::zero(order.total.currency());
    let held = payments.first().and_then(|payment| payment.open_hold()).map_or(zero, |hold| hold.amount);
    let due = due.unwrap_or(zero).minus(held).map_err(Error::internal)?;
    if let Some(current) = order.current.as_mut().filter(|current| due.minor() < current.due.minor()) {
        let paid = current.due.minus(due).and_then(|received| current.paid.plus(received));
        (current.paid, current.due) = (paid.map_err(Error::internal)?, due);
    }
    Ok(orders_client::Order { balance_due: Some(due), ..order })
}
