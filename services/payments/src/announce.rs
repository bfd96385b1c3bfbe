//! Payment and refund events for the order's saga.

use domain::EventId;
use events::{Draft, PaymentFailed, PaymentProcessed, PaymentRefunded, RefundReturned};

use crate::SERVICE;
use crate::model::{Payment, Refund, SagaReply};

/// Builds the event that reports `reply` to the order. `cause` is the request that it replies to.
/// `None` if the order's account replies instead.
pub(crate) fn reply(payment: &Payment, reply: SagaReply, cause: Option<EventId>) -> Option<Draft> {
    if payment.in_account {
        return None;
    }
    let bill = payment.bill.as_ref();
    let draft = match (reply, bill) {
        (SagaReply::Processed, Some(bill)) => {
            let event = PaymentProcessed {
                order_id: payment.order_id,
                payment_id: payment.id,
                amount: bill.captured,
                balance_due: None,
                held: None,
                test: payment.test,
            };
            Draft::new(&event, payment.version, payment.correlation_id, SERVICE)
        }
        (SagaReply::Processed, None) | (SagaReply::Failed, _) => {
            let failure = payment.failure.clone().unwrap_or_else(crate::model::Failure::called_off);
            let event = PaymentFailed {
                order_id: payment.order_id,
                payment_id: payment.id,
                code: failure.code,
                reason: failure.reason,
                test: payment.test,
            };
            Draft::new(&event, payment.version, payment.correlation_id, SERVICE)
        }
        (SagaReply::NothingCaptured | SagaReply::AllRefunded | SagaReply::RefundDue, _) => {
            let event = PaymentRefunded {
                order_id: payment.order_id,
                payment_id: bill.map(|_| payment.id),
                // Earlier refunds were reported by their own events.
                amount: None,
                complete: true,
            };
            Draft::new(&event, payment.version, payment.correlation_id, SERVICE)
        }
    };
    Some(caused(draft, cause))
}

/// Builds the event for a successful refund.
pub(crate) fn refunded(payment: &Payment, refund: &Refund) -> Draft {
    let event = PaymentRefunded {
        order_id: payment.order_id,
        payment_id: Some(payment.id),
        amount: (!refund.overpayment).then_some(refund.amount),
        complete: payment.is_all_back() && !payment.in_account,
    };
    caused(Draft::new(&event, payment.version, payment.correlation_id, SERVICE), refund.requested_by)
}

/// Builds the event for a refund that was returned to the shop or reverted. An overpayment has none.
pub(crate) fn refund_returned(payment: &Payment, refund: &Refund) -> Option<Draft> {
    let event = RefundReturned { order_id: payment.order_id, payment_id: payment.id, amount: refund.amount };
    (!refund.overpayment).then(|| Draft::new(&event, payment.version, payment.correlation_id, SERVICE))
}

pub(crate) fn caused(draft: Draft, cause: Option<EventId>) -> Draft {
    match cause {
        Some(cause) => draft.caused_by(cause),
        None => draft,
    }
}
