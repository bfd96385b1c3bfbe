//! Refunds through an app: sending the shop's own, and listing all refunds of a payment.

use apps::protocol::{self, ListedRefund, PaymentState, RefundPayment, RefundState};
use chrono::DateTime;
use domain::{Money, RefundId};
use payments_client::{PaymentStatus, RefundStatus};
use uuid::Uuid;

use super::repository::{self, SentRefund};
use super::{AppPayment, storage_error};
use crate::provider::{Activity, ProviderRefund, ReversalOutcome, UnknownOutcome};

const REFUSED: &str = "the payment app reports that the refund failed";

impl AppPayment<'_> {
    /// Sends a refund. The app never refunds a key twice, so a repeat reads its state.
    pub(super) async fn refund(&self, key: RefundId, amount: Money) -> Result<ReversalOutcome, UnknownOutcome> {
        if self.is_out_of_reach() && self.entry.test {
            return Ok(ReversalOutcome::Reversed { reference: "test payment".to_owned() });
        }
        if self.app.deleted {
            let reason = format!("the app {} was deleted; refund at its provider, and record that here", self.app.name);
            return Ok(ReversalOutcome::Refused { reason });
        }
        let reference = self.entry.reference.clone();
        let reference = reference.ok_or_else(|| UnknownOutcome("the app's payment has no reference".to_owned()))?;
        let request = RefundPayment { key, test: self.entry.test, amount, payment_key: self.entry.key, reference };
        Ok(match self.call(&request).await? {
            RefundState::Succeeded { reference } => ReversalOutcome::Reversed { reference },
            RefundState::Pending { reference } => {
                ReversalOutcome::Accepted { reference, reason: "the payment app reports it as pending".to_owned() }
            }
            RefundState::Failed { message } => {
                ReversalOutcome::Refused { reason: message.unwrap_or_else(|| REFUSED.to_owned()) }
            }
        })
    }

    /// Lists the refunds of a captured payment. The money of a declined one is returned instead.
    pub(super) async fn activity(&self) -> Result<Option<Activity>, UnknownOutcome> {
        let Some(reference) = self.entry.reference.clone().filter(|_| !self.entry.is_pending()) else {
            return Ok(None);
        };
        match (self.read(reference).await?, self.entry.status) {
            (PaymentState::Paid { amount, refunds, .. }, PaymentStatus::Declined) => {
                self.return_all(amount, &refunds.unwrap_or_default()).await.map(|()| None)
            }
            (PaymentState::Failed { .. } | PaymentState::Voided, PaymentStatus::Declined) => {
                self.save_ending().await.map(|()| None)
            }
            (PaymentState::Paid { refunds: Some(refunds), .. }, _) => {
                let sent =
                    repository::sent_refunds(&self.shared.database, self.entry.key).await.map_err(storage_error)?;
                let refunds = refunds.into_iter().filter_map(|refund| identified(refund, &sent)).map(listed).collect();
                Ok(Some(Activity { refunds, disputes: Vec::new(), repeats_chargebacks: false }))
            }
            _ => Ok(None),
        }
    }

    /// Refunds money that pays for nothing, and that the books therefore never show. It is safe to repeat.
    pub(super) async fn return_all(&self, paid: Money, refunds: &[ListedRefund]) -> Result<(), UnknownOutcome> {
        let succeeded = refunds.iter().filter(|refund| refund.status == protocol::RefundStatus::Succeeded);
        if succeeded.map(|refund| i128::from(refund.amount.minor())).sum::<i128>() >= i128::from(paid.minor()) {
            return self.save_ending().await;
        }
        self.undo_ending().await?;
        match self.refund(RefundId(Uuid::new_v5(&self.entry.key.uuid(), b"not due")), paid).await? {
            ReversalOutcome::Reversed { .. } => self.save_ending().await,
            ReversalOutcome::Accepted { .. } => Ok(()),
            ReversalOutcome::Refused { reason } => Err(UnknownOutcome(format!("cannot return {paid}: {reason}"))),
        }
    }
}

/// Adds the key if an app lists one of the shop's refunds without it. Returns `None` while that cannot be told: the
/// result of the shop's refund schedules another check.
fn identified(refund: ListedRefund, sent: &[SentRefund]) -> Option<ListedRefund> {
    let own = sent.iter().find(|it| it.reference.as_ref() == Some(&refund.reference));
    let key = refund.key.or(own.map(|it| it.key));
    let may_be_own = sent.iter().any(|it| it.reference.is_none() && it.amount == refund.amount.decimal());
    (key.is_some() || !may_be_own).then_some(ListedRefund { key, ..refund })
}

fn listed(refund: ListedRefund) -> ProviderRefund {
    let (status, failure_reason) = match refund.status {
        protocol::RefundStatus::Pending => (RefundStatus::Pending, None),
        protocol::RefundStatus::Succeeded => (RefundStatus::Succeeded, None),
        protocol::RefundStatus::Failed => (RefundStatus::Failed, Some(REFUSED.to_owned())),
    };
    let ListedRefund { reference, key, amount, .. } = refund;
    // An app gives no time. With the earliest, a refund that staff have recorded by hand is not counted again.
    ProviderRefund { reference, refund_id: key, amount, status, failure_reason, created_at: DateTime::UNIX_EPOCH }
}
