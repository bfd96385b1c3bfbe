//! GraphQL mutation for refunds whose outcome stays unknown.

use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use payments_client::{PaymentsApi, PaymentsClient, RefundResolution, ResolveRefund, StalledRefundsApi};

/// Input for `resolveRefund`.
#[derive(Debug, InputObject)]
pub struct ResolveRefundInput {
    /// The payment's id.
    payment_id: ID,
    /// The id of a stalled refund.
    refund_id: ID,
    /// What to do with the refund.
    resolution: RefundResolution,
    /// The reason for the audit log, 1 to 500 characters.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `resolveRefund`.
    ResolveRefundPayload {
        /// The payment after the refund was resent or abandoned; null if there are userErrors.
        payment: Payment
    }
}

/// Mutations of stalled refunds.
#[derive(Default)]
pub struct StalledRefundMutations;

#[Object]
impl StalledRefundMutations {
    /// Resends or abandons a stalled refund (REFUNDS_WRITE). Check the provider's records first: if it completes the
    /// earlier request after all, the customer may be repaid twice. A PENDING refund of a bank transfer can be abandoned
    /// too. For any other refund, the userError is REFUND_NOT_STALLED.
    async fn resolve_refund(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The payment, refund, resolution and reason.")] input: ResolveRefundInput,
    ) -> Result<ResolveRefundPayload> {
        let scope = Scope::of_mutation(ctx);
        let resolve = async {
            let caller = scope.caller_for(PaymentsClient::RESOLVE_REFUND, input.idempotency_key.as_deref())?;
            let (id, refund) = (id_of(&input.payment_id, "payment_id")?, id_of(&input.refund_id, "refund_id")?);
            let request = ResolveRefund { resolution: input.resolution, reason: input.reason };
            scope.clients.payments.resolve_refund(&caller, id, refund, request).await?;
            scope.clients.payments.payment(&scope.caller, id).await
        };
        ResolveRefundPayload::new(resolve.await.map(Payment))
    }
}
