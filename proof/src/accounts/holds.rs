//! The card hold of an account. A call takes three steps, so that anything can happen before it arrives or is recorded.

use domain::MoneyError;
use payments::{ChargeOutcome, HoldAction, HoldOutcome};
use payments_client::PaymentStatus;

use super::State;
use crate::oracle::Violation;
use crate::rules::payments::money;

/// A worker and a request of staff can call at the same time.
const MAX_CALLS: usize = 2;

/// The provider's side of a hold.
#[derive(Debug, Clone, Default, PartialEq, Hash)]
pub(super) struct Card {
    /// `None` until the customer has approved it.
    hold: Option<HoldOutcome>,
    /// The calls that have yet to arrive.
    calls: Vec<HoldAction>,
}

/// One atomic step of a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HoldStep {
    /// The customer approves the hold, and a worker records it.
    Authorise,
    /// Staff ship the order, or charge it now.
    Capture,
    /// The day before the hold's expiry begins.
    Deadline,
    /// A worker reads the payment, and sends its call.
    Send(HoldAction),
    /// This call arrives at the provider.
    Arrive(usize),
    /// A worker records how the hold has ended, from a response or a later read.
    Record(HoldOutcome),
    /// The hold expires, or somebody ends it in the provider's dashboard.
    EndAtProvider(HoldOutcome),
}

impl State {
    pub(super) fn hold_steps(&self) -> Vec<HoldStep> {
        let (Some(card), checkout) = (&self.card, self.account.checkout()) else { return Vec::new() };
        let mut steps = Vec::from_iter((0..card.calls.len()).map(HoldStep::Arrive));
        steps.extend((checkout.status == PaymentStatus::Pending).then_some(HoldStep::Authorise));
        let Some(hold) = checkout.open_hold() else { return steps };
        if let Some(ended) = card.hold.filter(|hold| *hold != HoldOutcome::Held) {
            steps.push(HoldStep::Record(ended));
        } else {
            let is_new = |call: &HoldAction| *call != HoldAction::Read && !card.calls.contains(call);
            steps.extend(
                checkout.hold_action().filter(|call| is_new(call) && card.calls.len() < MAX_CALLS).map(HoldStep::Send),
            );
            if self.left.faults > 0 {
                steps.extend([HoldOutcome::Released, HoldOutcome::Captured(money(1))].map(HoldStep::EndAtProvider));
            }
        }
        if !hold.is_due {
            steps.push(HoldStep::Deadline);
            steps.extend((self.order.accepted && self.left.commands > 0).then_some(HoldStep::Capture));
        }
        steps
    }

    pub(super) fn take_hold_step(&mut self, step: HoldStep) -> Result<(), MoneyError> {
        let (Some(card), checkout) = (&mut self.card, &mut self.account.payments[0]) else { return Ok(()) };
        match step {
            HoldStep::Authorise => {
                checkout.settle(&Ok(ChargeOutcome::Held {
                    reference: String::new(),
                    expires_at: chrono::DateTime::UNIX_EPOCH,
                }));
                (card.hold, self.needs_review) = (Some(HoldOutcome::Held), true);
            }
            HoldStep::Capture => {
                self.left.commands -= 1;
                self.review()?;
                self.account.payments[0].request_capture(None);
                self.review()?;
            }
            HoldStep::Deadline => checkout.hold.iter_mut().for_each(|hold| hold.is_due = true),
            HoldStep::Send(call) => {
                card.calls.push(call);
                // Money that has just arrived on another page is refunded as an overpayment.
                let is_known = !self.needs_review || self.account.ending().is_some();
                if is_known && matches!(call, HoldAction::Capture(amount) if amount.minor() > i64::from(self.due())) {
                    self.broken = self.broken.or(Some("a capture asks for more than is due"));
                }
            }
            HoldStep::Arrive(call) => match card.calls.remove(call) {
                HoldAction::Capture(amount) => card.end(HoldOutcome::Captured(amount)),
                HoldAction::Release => card.end(HoldOutcome::Released),
                HoldAction::Read => {}
            },
            HoldStep::EndAtProvider(outcome) => {
                self.left.faults -= 1;
                card.end(outcome);
            }
            HoldStep::Record(outcome) => {
                if let HoldOutcome::Captured(received) = outcome {
                    self.review()?;
                    self.cash += received.minor();
                }
                self.account.payments[0].follow_hold(outcome);
                self.review()?;
            }
        }
        Ok(())
    }

    /// Whether the hold needs no call.
    pub(super) fn is_hold_quiet(&self) -> bool {
        match self.account.checkout().hold_action() {
            Some(call) => call == HoldAction::Read && self.is_card_held(),
            None => true,
        }
    }

    pub(super) fn is_card_held(&self) -> bool {
        self.card.as_ref().is_some_and(|card| card.hold == Some(HoldOutcome::Held))
    }

    pub(super) fn wrong_with_resting_hold(&self) -> Option<Violation> {
        let (held, authorised) = (self.account.held().minor(), self.account.checkout().bill.as_ref()?.amount.minor());
        match self.is_card_held() {
            false if held > 0 => Some("a hold that has ended still counts as money"),
            true if held == 0 || !self.order.accepted => Some("a hold is forgotten"),
            true if held != authorised.min(i64::from(self.due())) => Some("a hold does not follow the balance"),
            _ => None,
        }
    }
}

impl Card {
    /// The provider ends a hold once, and refuses the calls that are still on their way.
    fn end(&mut self, outcome: HoldOutcome) {
        self.hold = Some(outcome);
        self.calls.clear();
    }
}
