//! Implementation of [`StalledRefundsApi`]: an admin's way out of a refund whose outcome stays unknown.

use std::slice;

use database::audit::{Action, Subject};
use domain::{PaymentId, RefundId};
use payments_client::{PaymentsClient, Refund, RefundResolution, ResolveRefund, StalledRefundsApi};
use service::{Caller, Error, async_methods, idempotency};

use crate::handlers::{check_reason, lock_refund};
use crate::provider::ReversalOutcome;
use crate::repository::{self, StoreError, shown};
use crate::{Payments, checks, model};

const RESEND: Action = Action::named("payment.resend_refund");
const ABANDON: Action = Action::named("payment.abandon_refund");

#[async_methods]
impl StalledRefundsApi for Payments {
    async fn resolve_refund(
        &self,
        caller: &Caller,
        payment_id: PaymentId,
        refund_id: RefundId,
        request: ResolveRefund,
    ) -> Result<Refund, Error> {
        let operator = caller.operator()?.because(request.reason.clone());
        check_reason(&request.reason)?;
        let operation = idempotency::Operation::new(
            PaymentsClient::RESOLVE_REFUND,
            caller,
            None,
            &(payment_id, refund_id, &request),
        )?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let (mut payment, mut refund) = lock_refund(tx, payment_id, refund_id).await?;
                let is_due = payment.is_manual() && refund.is_in_progress();
                if !(refund.is_stalled() || is_due && request.resolution == RefundResolution::Abandon) {
                    return Err(Error::conflict(
                        "refund_not_stalled",
                        "this refund is not stalled: it has a result, or is still in progress",
                    ));
                }
                let action = match request.resolution {
                    RefundResolution::Resend => {
                        refund.resend();
                        RESEND
                    }
                    RefundResolution::Abandon => {
                        let cause = if is_due { "the money was not sent" } else { "the provider never confirmed it" };
                        let reason = format!("abandoned by an admin: {cause}");
                        model::settle_refund(&mut payment, &mut refund, &Ok(ReversalOutcome::Refused { reason }))
                            .map_err(StoreError::from)?;
                        ABANDON
                    }
                };
                repository::save_payments(tx, &[&payment]).await?;
                repository::save_refunds(tx, slice::from_ref(&refund)).await?;
                checks::schedule(tx, &[payment_id]).await?;
                let subject = Subject::of_saga(payment_id.uuid(), payment.correlation_id);
                operator.record(tx, action, subject).await?;
                Ok(shown::refund_by_id(tx, refund_id).await?)
            })
        })
        .await
    }
}
