//! Bank transfers and cash: their arrival, and the refunds that are due.

use std::time::Duration;

use async_graphql::{Context, ID, InputObject, Object, Result};
use events::OrderId;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::poll::poll;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::orders::order::Order;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use orders_client::OrdersApi;
use payments_client::accounts::account_of;
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{PaymentsApi, PaymentsClient};
use service::Error;

/// How long `markOrderPaid` waits for the orders service to copy the new balance.
const COPY_TIMEOUT: Duration = Duration::from_secs(3);

/// Input for `markOrderPaid`.
#[derive(Debug, InputObject)]
pub struct MarkOrderPaidInput {
    /// The order's id.
    order_id: ID,
    /// A note for the audit log, at most 500 characters.
    note: Option<String>,
    /// The amount that arrived; by default, all that is due. Less leaves the rest due, and more becomes a `refundDue`.
    amount: Option<MoneyInput>,
    /// true confirms an order that waits for its transfer even if a balance stays due.
    confirm: Option<bool>,
    /// The `Order.balanceDue` that staff were shown. If it differs now, the userError is BALANCE_CHANGED.
    expected_balance_due: Option<MoneyInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `markOrderPaid`.
    MarkOrderPaidPayload {
        /// The order with its new balance, whose status may change shortly afterwards; null if there are userErrors.
        order: Order
    }
}

/// Queries about bank transfers.
#[derive(Default)]
pub struct TransferQueries;

#[Object]
impl TransferQueries {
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

#[Object]
impl TransferMutations {
    /// Records money that arrived for an order, by transfer or in cash (ORDERS_WRITE). If the order was cancelled or has
    /// expired, the amount becomes its payment's `refundDue`. For an order that is paid online and has no balance due,
    /// the userError is PAYMENT_NOT_MANUAL. Money that buys gift cards also needs REFUNDS_WRITE.
    async fn mark_order_paid(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order, the amount and a note.")] input: MarkOrderPaidInput,
    ) -> Result<MarkOrderPaidPayload> {
        let scope = Scope::of_mutation(ctx);
        let mark = async {
            let caller = scope.caller_for(PaymentsClient::MARK_PAID, input.idempotency_key.as_deref())?;
            let id: OrderId = id_of(&input.order_id, "order_id")?;
            let request = MarkPaid {
                note: input.note,
                amount: input.amount.map(|amount| amount.money("amount")).transpose()?,
                confirm: input.confirm.unwrap_or_default(),
                expected_balance_due: input
                    .expected_balance_due
                    .map(|due| due.money("expected_balance_due"))
                    .transpose()?,
            };
            scope.clients.payments.mark_paid(&caller, id, request).await?;
            Box::pin(with_new_balance(scope, id)).await
        };
        MarkOrderPaidPayload::new(mark.await.map(|order| Order::new(order, scope.caller.clone())))
    }
}

/// Reads an order with the balance that the payments service has. An order without an account was paid in full.
async fn with_new_balance(scope: &Scope, id: OrderId) -> Result<orders_client::Order, Error> {
    let payments = scope.clients.payments.payments_of_orders(&scope.caller, &[id]).await?;
    let due = account_of(&payments).map(|account| account.balance_due);
    let read = || scope.clients.orders.order(&scope.caller, id);
    if let Some(due) = due
        && let Some(order) =
            poll(COPY_TIMEOUT, || async { Ok(Some(read().await?).filter(|it| it.amount_due() == due)) }).await
    {
        return Ok(order);
    }
    let mut order = read().await?;
    let due = due.unwrap_or(events::Money::zero(order.total.currency()));
    if let Some(current) = order.current.as_mut().filter(|current| due.minor() < current.due.minor()) {
        let paid = current.due.minus(due).and_then(|received| current.paid.plus(received));
        (current.paid, current.due) = (paid.map_err(Error::internal)?, due);
    }
    Ok(orders_client::Order { balance_due: Some(due), ..order })
}
