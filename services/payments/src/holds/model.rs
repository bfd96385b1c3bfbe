//! Decisions about a payment's card hold. No I/O.

use domain::Money;
use payments_client::PaymentStatus;

use crate::accounts::model::smaller;
use crate::model::{Failure, Payment, Request};
use crate::provider::{HoldAction, HoldOutcome};

/// The hold of a checkout payment. The payment's own amount is the one that was authorised.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Hold {
    /// The part of the balance that the hold is to pay. A lost hold keeps it until that is no longer due.
    pub amount: Money,
    /// Whether the capture was requested, or the hold is about to expire.
    pub is_due: bool,
}

impl Payment {
    /// Returns the hold, unless it has ended.
    pub fn open_hold(&self) -> Option<Hold> {
        self.hold.filter(|_| self.status == PaymentStatus::Authorized)
    }

    /// Fits the hold to the order's balance. It cannot grow once its capture or release may have been sent.
    pub fn fit_hold(&mut self, due: Money) {
        let can_grow = self.open_hold().is_some_and(|hold| !hold.is_due && !hold.amount.is_zero());
        if let (Some(hold), Some(bill)) = (&mut self.hold, &self.bill) {
            hold.amount = smaller(due, if can_grow { bill.amount } else { hold.amount });
        }
    }

    /// Makes the hold due for a capture of `at_most` this amount.
    pub fn request_capture(&mut self, at_most: Option<Money>) {
        if let Some(Hold { amount, .. }) = self.open_hold() {
            self.hold = Some(Hold { amount: smaller(amount, at_most.unwrap_or(amount)), is_due: true });
        }
    }

    /// Returns the next call for an open hold.
    pub fn hold_action(&self) -> Option<HoldAction> {
        Some(match self.open_hold()? {
            hold if hold.amount.is_zero() || self.request() == Request::Refund => HoldAction::Release,
            Hold { amount, is_due: true } => HoldAction::Capture(amount),
            Hold { is_due: false, .. } => HoldAction::Read,
        })
    }

    /// Applies the provider's state of an open hold, whichever call or person caused it. A hold ends only once.
    pub fn follow_hold(&mut self, outcome: HoldOutcome) {
        let (Some(hold), Some(bill)) = (self.open_hold(), &mut self.bill) else { return };
        match outcome {
            HoldOutcome::Held => {}
            HoldOutcome::Captured(received) => {
                (self.status, bill.captured) = (PaymentStatus::Captured, received);
                self.hold = Some(Hold { amount: Money::zero(received.currency()), ..hold });
            }
            HoldOutcome::Released | HoldOutcome::Refused => {
                let (code, reason) = if self.hold_action() == Some(HoldAction::Release) {
                    ("HOLD_RELEASED", "The amount that was reserved on your card has been released.")
                } else if outcome == HoldOutcome::Refused {
                    ("CAPTURE_REFUSED", "Your card could not be charged, and the reserved amount has been released.")
                } else {
                    ("HOLD_LOST", "The reservation on your card ended before it was charged.")
                };
                self.status = PaymentStatus::Failed;
                self.failure = Some(Failure { code: code.to_owned(), reason: reason.to_owned() });
            }
        }
    }
}
