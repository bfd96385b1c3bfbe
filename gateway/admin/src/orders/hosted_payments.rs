//! Bank transfers: their arrival, and the refunds that are due.

use async_graphql::{Context, ID, InputObject, Object, Result};
use events::OrderId;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::orders::order::Order;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use orders_client::OrdersApi;
use payments_client::PaymentsClient;
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};

/// Input for `markOrderPaid`.
#[derive(Debug, InputObject)]
pub struct MarkOrderPaidInput {
    /// The order's id.
    order_id: ID,
    /// A note for the audit log, at most 500 characters.
    note: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `markOrderPaid`.
    MarkOrderPaidPayload {
        /// The order, which is confirmed shortly afterwards unless it has ended; null if there are userErrors.
        order: Order
    }
}

/// Queries about bank transfers.
#[derive(Default)]
pub struct TransferQueries;

#[Object]
impl TransferQueries {
    /// The oldest 100 bank transfers with a `refundDue`, which staff must send back (REFUNDS_READ). Record each refund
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
    /// Records that an order's bank transfer has arrived in full (ORDERS_WRITE). If the order was cancelled or has
    /// expired, the amount becomes its payment's `refundDue`. For any other payment method, the userError is
    /// PAYMENT_NOT_MANUAL.
    async fn mark_order_paid(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order, and a note.")] input: MarkOrderPaidInput,
    ) -> Result<MarkOrderPaidPayload> {
        let scope = Scope::of_mutation(ctx);
        let mark = async {
            let caller = scope.caller_for(PaymentsClient::MARK_PAID, input.idempotency_key.as_deref())?;
            let id: OrderId = id_of(&input.order_id, "order_id")?;
            scope.clients.payments.mark_paid(&caller, id, MarkPaid { note: input.note }).await?;
            scope.clients.orders.order(&scope.caller, id).await
        };
        MarkOrderPaidPayload::new(mark.await.map(|order| Order::new(order, scope.caller.clone())))
    }
}
