//! Stalled refunds: those whose outcome is still unknown after several attempts, and which an admin can resolve.

use domain::{PaymentId, RefundId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{PaymentsClient, Refund};

/// Operations on stalled refunds.
#[service::api(client = PaymentsClient)]
pub trait StalledRefundsApi: Send + Sync {
    /// Resend or abandon a stalled refund ({access}). Check the provider's records first: it may still complete the
    /// refund. A pending refund of a bank transfer can be abandoned too.
    // If the provider completes the earlier request after all, that is recorded as a further refund. Errors: 401; 403
    // without REFUNDS_WRITE; 404 `refund_not_found`; 409 `refund_not_stalled`; 422 for an invalid reason.
    #[post("/payments/{id}/refunds/{refund_id}/resolve", staff(RefundsWrite),
        errors(409 = "The refund is not stalled"))]
    async fn resolve_refund(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: PaymentId,
        #[param(Uuid)] refund_id: RefundId,
        request: ResolveRefund,
    ) -> Result<Refund, Error>;
}

/// What to do with a stalled refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum RefundResolution {
    /// Send it to the provider again, as a new request.
    Resend,
    /// Mark it as failed, so that its amount can be refunded another way.
    Abandon,
}

/// Body of `POST /payments/{id}/refunds/{refund_id}/resolve`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ResolveRefund {
    /// What to do with the refund.
    pub resolution: RefundResolution,
    /// Reason for the audit log, 1 to 500 characters.
    #[schema(example = "Stripe confirmed that it has no such refund", min_length = 1, max_length = 500)]
    pub reason: String,
}
