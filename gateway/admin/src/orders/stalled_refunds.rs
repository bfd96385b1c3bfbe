//! GraphQL mutation for refunds whose outcome stays unknown.

use domain::{PaymentId, RefundId};
use gateway_macros::mutations;
use gateway_shop::orders::payments::Payment;
use gateway_shop::scope::Scope;
use payments_client::{PaymentsApi, PaymentsClient, ResolveRefund, StalledRefundsApi};
use service::{Caller, Error};

/// Mutations of stalled refunds.
#[derive(Default)]
pub struct StalledRefundMutations;

#[mutations]
impl StalledRefundMutations {
    /// Resends or abandons a stalled refund (REFUNDS_WRITE). Check the provider's records first: if it completes the
    /// earlier request after all, the customer may be repaid twice. A PENDING refund of a bank transfer can be abandoned
    /// too. For any other refund, the userError is REFUND_NOT_STALLED.
    #[mutation(
        PaymentsClient::RESOLVE_REFUND,
        returns(payment = "The payment after the refund was resent or abandoned")
    )]
    async fn resolve_refund(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The payment's id.")] payment_id: PaymentId,
        #[graphql(desc = "The id of a stalled refund.")] refund_id: RefundId,
        input: ResolveRefund,
    ) -> Result<Payment, Error> {
        scope.clients.payments.resolve_refund(caller, payment_id, refund_id, input).await?;
        scope.clients.payments.payment(&scope.caller, payment_id).await.map(Payment)
    }
}
