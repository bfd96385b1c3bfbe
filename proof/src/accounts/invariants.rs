//! Invariants of an account: of its steps, of every state, and of the states in which no work is pending.

use domain::payment_method::GIFT_CARD;
use domain::{Money, RefundDestination};
use payments::accounts::model::{Effect, Split};
use payments::model::{Bill, Payment, Refund};
use payments_client::RefundStatus;

use super::State;
use crate::oracle::Violation;

impl State {
    /// Returns the first invariant that this state violates, if any.
    pub fn violation(&self) -> Option<Violation> {
        if !self.bills().all(|it| [it.refunded, it.promised, it.captured, it.amount].map(Money::minor).is_sorted()) {
            return Some("a payment captured more than its amount, or refunds more than it captured");
        }
        if self.bills().map(|bill| bill.captured.minor() - bill.refunded.minor()).sum::<i64>() != self.cash {
            return Some("the payment records differ from the money that moved");
        }
        if !self.needs_review {
            let mut again = self.account.clone();
            if again.review().is_err() || again != self.account {
                return Some("a second review changes the account");
            }
        }
        self.broken.or_else(|| {
            self.is_quiet().then(|| self.wrong_with_resting_hold().or_else(|| self.wrong_at_rest())).flatten()
        })
    }

    pub(super) fn wrong_with_effect(&self, effect: Effect) -> Option<Violation> {
        let order = &self.order;
        match effect {
            Effect::Accept | Effect::Fail if order.accepted || order.failed => {
                Some("the payment request got two replies")
            }
            Effect::Accept
                if !order.may_ship_unpaid && self.cash + self.account.held().minor() < order.total.into() =>
            {
                Some("an order was accepted without its money")
            }
            Effect::Fail | Effect::AllRefunded(_) if self.unflagged() != 0 => {
                Some("an order ended before its money was refunded or flagged")
            }
            Effect::Fail | Effect::AllRefunded(_) if self.is_card_held() => Some("an order ended with an open hold"),
            _ => None,
        }
    }

    /// Checks a refund that was just made.
    pub(super) fn wrong_with_split(&self, split: &Split, destination: Option<RefundDestination>) -> Option<Violation> {
        if !split.parts.is_empty() && self.due() > 0 {
            return Some("money was paid out while a balance is due");
        }
        let payments = &self.account.payments;
        let uses_card = split.parts.iter().any(|(position, _)| payments[*position].method() == GIFT_CARD);
        // A refused overpayment stays on its payment, but cannot pay for a refund of the sale.
        let has_left = |payment: &Payment| {
            let kept = self.sum_of_refunds(|it| {
                it.payment_id == payment.id && it.overpayment && it.status == RefundStatus::Failed
            });
            payment.bill.as_ref().is_some_and(|bill| bill.promised.minor() + kept < bill.captured.minor())
        };
        let skips_other = payments.iter().any(|payment| payment.method() != GIFT_CARD && has_left(payment));
        (destination.is_none() && uses_card && skips_other).then_some("a gift card was not refunded last")
    }

    fn wrong_at_rest(&self) -> Option<Violation> {
        let State { order, account, .. } = self;
        let (total, due) = (i64::from(order.total), i64::from(self.due()));
        // Staff see a failed refund, and make it again.
        let refused = self.sum_of_refunds(|refund| refund.status == RefundStatus::Failed);
        let paid =
            self.bills().map(|bill| bill.captured.minor()).sum::<i64>() - self.sum_of_refunds(|it| it.overpayment);
        if order.accepted && paid + account.offset.minor() + due != total {
            return Some("paid + offset + due differs from the order's total");
        }
        if account
            .open_page()
            .and_then(|page| page.bill.as_ref())
            .is_some_and(|bill| bill.amount.minor() != i64::from(self.payable()))
        {
            return Some("an open page asks for another amount than the balance");
        }
        if order.failed || order.cancelled {
            return (due > 0 || self.unflagged() > refused).then_some("an ended order keeps or asks for money");
        }
        if order.refund_requests > 0 {
            return (refused == 0 || order.refund_requests > 1).then_some("a cancellation got no reply");
        }
        if !order.accepted && account.checkout().is_settled() {
            // After a refused refund, the saga's deadline ends the order.
            return (refused == 0).then_some("the payment request got no reply");
        }
        (self.cash - refused + due != total - i64::from(order.refunded))
            .then_some("kept + due differs from what is still sold")
    }

    fn bills(&self) -> impl Iterator<Item = &Bill> {
        self.account.payments.iter().flat_map(|payment| &payment.bill)
    }

    fn sum_of_refunds(&self, counts: impl Fn(&Refund) -> bool) -> i64 {
        self.account.refunds.iter().filter(|refund| counts(refund)).map(|refund| refund.amount.minor()).sum()
    }

    /// Returns the money that the shop has and that staff are not asked to send back.
    fn unflagged(&self) -> i64 {
        self.cash - self.account.payments.iter().filter_map(Payment::refund_due).map(Money::minor).sum::<i64>()
    }
}
