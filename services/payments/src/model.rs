//! State machines of payments and refunds. Pure functions without I/O.

use std::time::Duration;

use domain::payment_method;
use domain::{CorrelationId, Currency, EventId, Money, MoneyError, OrderId, PaymentId, RefundId, UserId};
use payments_client::{PaymentStatus, RefundOrigin, RefundStatus};

use crate::holds::model::Hold;
use crate::provider::{Charge, ChargeOutcome, ReversalOutcome, UnknownOutcome};

/// A payment of an order.
#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    pub id: PaymentId,
    pub order_id: OrderId,
    pub user_id: UserId,
    pub status: PaymentStatus,
    /// `None` if the order was cancelled before it requested a payment.
    pub bill: Option<Bill>,
    pub provider_ref: Option<String>,
    pub failure: Option<Failure>,
    pub correlation_id: CorrelationId,
    /// The event that requested the payment.
    pub requested_by: Option<EventId>,
    pub refund_request: Option<RefundRequest>,
    /// Number of provider calls without a definite result.
    pub attempts: u32,
    /// Version of the payment's events; increases with each new result.
    pub version: i64,
    /// Whether the order's payment deadline has passed, by the database's clock.
    pub is_overdue: bool,
    /// Whether the charge was settled without real money.
    pub test: bool,
    /// Whether the shopper paid with a method whose result takes days.
    pub processing: bool,
    /// Whether the order has an account, which replies to the saga and starts the refunds in this payment's place.
    pub in_account: bool,
    /// The card hold, also after it has ended.
    pub hold: Option<Hold>,
}

/// Amounts due, captured and refunded.
///
/// Invariant: refunded <= promised <= captured <= amount, all in one currency.
#[derive(Debug, Clone, PartialEq)]
pub struct Bill {
    pub amount: Money,
    pub method: String,
    pub captured: Money,
    /// Total of pending and succeeded refunds.
    pub promised: Money,
    /// Total of succeeded refunds.
    pub refunded: Money,
}

/// An order's request for a full refund.
#[derive(Debug, Clone, PartialEq)]
pub struct RefundRequest {
    pub requested_by: EventId,
    pub reason: String,
}

/// Why nothing was captured.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    pub code: String,
    pub reason: String,
}

impl Failure {
    /// Failure for an order whose deadline passed before it was charged.
    fn too_late() -> Failure {
        Failure {
            code: "EXPIRED".to_owned(),
            reason: "We could not process your payment in time. You have not been charged.".to_owned(),
        }
    }

    /// Failure for a payment on delivery that refunds or other payments have made unnecessary.
    pub fn nothing_due() -> Failure {
        Failure { code: "NOTHING_DUE".to_owned(), reason: "Nothing is left to pay.".to_owned() }
    }

    /// Failure for an order that was cancelled before it was charged.
    pub fn called_off() -> Failure {
        Failure {
            code: "ORDER_CALLED_OFF".to_owned(),
            reason: "The order was cancelled before it was paid.".to_owned(),
        }
    }
}

/// A refund, with the data needed to process it.
#[derive(Debug, Clone, PartialEq)]
pub struct Refund {
    pub id: RefundId,
    pub payment_id: PaymentId,
    pub amount: Money,
    pub reason: String,
    pub status: RefundStatus,
    pub provider_ref: Option<String>,
    pub failure_reason: Option<String>,
    /// The admin who requested it; `None` if the order's saga did.
    pub asked_by: Option<UserId>,
    /// The event with which the order's saga requested it.
    pub requested_by: Option<EventId>,
    pub attempts: u32,
    pub origin: RefundOrigin,
    /// How often an admin asked for a new idempotency key.
    pub resends: u32,
    /// The order's refund of which this is a part.
    pub part_of: Option<RefundId>,
    /// Whether it returns money beyond the order's total.
    pub overpayment: bool,
}

/// Number of attempts without a definite response after which a refund is stalled.
pub const STALLED_AFTER: u32 = 5;

impl Refund {
    /// Creates a pending refund. The caller sets `asked_by` or `requested_by`.
    pub fn new(payment_id: PaymentId, amount: Money, reason: String) -> Refund {
        Refund {
            id: RefundId::new(),
            payment_id,
            amount,
            reason,
            status: RefundStatus::Pending,
            provider_ref: None,
            failure_reason: None,
            asked_by: None,
            requested_by: None,
            attempts: 0,
            origin: RefundOrigin::Shop,
            resends: 0,
            part_of: None,
            overpayment: false,
        }
    }

    /// Returns whether the shop is still requesting this refund from the provider.
    pub fn is_in_progress(&self) -> bool {
        self.status == RefundStatus::Pending && self.origin == RefundOrigin::Shop
    }

    /// Returns whether the provider has neither accepted nor refused this refund in [`STALLED_AFTER`] attempts.
    pub fn is_stalled(&self) -> bool {
        self.is_in_progress() && self.attempts >= STALLED_AFTER && (self.provider_ref.is_none() || self.is_booked())
    }

    /// Permits one new request to the provider. `attempts` stays above zero, because an earlier one may have arrived.
    pub fn resend(&mut self) {
        self.resends += 1;
        self.attempts = 1;
    }

    /// Returns whether an admin recorded this as a manual refund, even if that was later reverted.
    pub fn is_booked(&self) -> bool {
        self.provider_ref.as_deref() == Some(RETURNED_ELSEWHERE)
    }
}

/// The order's latest request: to pay or to be refunded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Request {
    Pay,
    /// The order requested a refund.
    Refund,
}

/// Reply to the order's saga.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SagaReply {
    /// `PaymentProcessed`
    Processed,
    /// `PaymentFailed`
    Failed,
    /// `PaymentRefunded`: nothing was captured and nothing will be.
    NothingCaptured,
    /// `PaymentRefunded`: the payment was already fully refunded.
    AllRefunded,
    /// `PaymentRefunded`: the order waits neither for staff to send a transfer back, nor for a delayed payment.
    RefundDue,
}

/// Decision on a provider's response to a charge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Set this status and send this reply.
    Settle(PaymentStatus, SagaReply),
    /// Captured, but the order has requested a refund: record the capture and refund it in full.
    CaptureAndRefund,
    /// Authorised: the order's account decides what becomes of the hold.
    Hold,
    /// Outcome unknown: retry with the same idempotency key.
    AskAgain,
    /// The shopper or their bank has yet to pay. This is no fault: read again later, or when there is a reason.
    Wait,
    /// Already settled, and the response does not conflict.
    Keep,
    /// Already settled with a different outcome. The provider is inconsistent, which needs manual review.
    Contradiction,
}

/// Decides how to handle a provider's response to a charge. An unknown outcome is never a failure.
pub fn settle(status: PaymentStatus, request: Request, said: &Result<ChargeOutcome, UnknownOutcome>) -> Verdict {
    use ChargeOutcome::{Captured, Declined, Held, Open, Processing, Voided};
    use PaymentStatus as S;
    match (status, request, said) {
        (S::Pending | S::Authorized, Request::Pay, Ok(Captured { .. })) => {
            Verdict::Settle(S::Captured, SagaReply::Processed)
        }
        (S::Pending | S::Authorized, Request::Refund, Ok(Captured { .. })) => Verdict::CaptureAndRefund,
        (S::Pending | S::Authorized, Request::Pay, Ok(Declined { .. })) => {
            Verdict::Settle(S::Declined, SagaReply::Failed)
        }
        (S::Pending | S::Authorized, Request::Refund, Ok(Declined { .. })) => {
            Verdict::Settle(S::Declined, SagaReply::NothingCaptured)
        }
        (S::Pending | S::Authorized, Request::Pay, Ok(Voided)) => Verdict::Settle(S::Failed, SagaReply::Failed),
        (S::Pending | S::Authorized, Request::Refund, Ok(Voided)) => {
            Verdict::Settle(S::Failed, SagaReply::NothingCaptured)
        }
        (S::Pending | S::Authorized, Request::Pay | Request::Refund, Err(UnknownOutcome(_))) => Verdict::AskAgain,
        (S::Pending | S::Authorized, Request::Pay | Request::Refund, Ok(Open { .. } | Processing)) => Verdict::Wait,
        (S::Pending, Request::Pay | Request::Refund, Ok(Held { .. })) => Verdict::Hold,

        (S::Captured | S::Refunded | S::PartiallyRefunded, Request::Pay | Request::Refund, Ok(Captured { .. }))
        | (S::Declined, Request::Pay | Request::Refund, Ok(Declined { .. }))
        | (S::Failed, Request::Pay | Request::Refund, Ok(Voided))
        | (S::Authorized, Request::Pay | Request::Refund, Ok(Held { .. })) => Verdict::Keep,

        (
            S::Captured | S::Refunded | S::PartiallyRefunded | S::Declined | S::Failed,
            Request::Pay | Request::Refund,
            Ok(Open { .. } | Processing | Held { .. }) | Err(UnknownOutcome(_)),
        ) => Verdict::Keep,

        (
            S::Captured | S::Refunded | S::PartiallyRefunded,
            Request::Pay | Request::Refund,
            Ok(Declined { .. } | Voided),
        )
        | (S::Declined, Request::Pay | Request::Refund, Ok(Captured { .. } | Voided))
        | (S::Failed, Request::Pay | Request::Refund, Ok(Captured { .. } | Declined { .. })) => Verdict::Contradiction,
    }
}

/// Decision on an order's request for a full refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RefundPlan {
    /// A charge or refund is in progress; reply when it completes.
    Wait,
    /// Refund this amount.
    Begin(Money),
    /// Reply immediately.
    Reply(SagaReply),
}

/// Why a refund cannot be created or reverted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RefundRefusal {
    #[error("the payment has not been captured, so there is nothing to refund")]
    NotCaptured,
    #[error("only {left} is available to refund")]
    ExceedsCaptured { left: Money },
    #[error("this payment has changed: pending and completed refunds now total {promised}; reload it and try again")]
    Changed { promised: Money },
    #[error("the amount that is due has changed; reload the payment and try again")]
    DueChanged,
    #[error("the amount must be greater than zero")]
    NotPositive,
    #[error("the amount must be in the payment's currency, {0}")]
    OtherCurrency(Currency),
    #[error("this refund was made through the payment provider; only a manual refund can be reverted")]
    NotBooked,
    #[error(transparent)]
    Stored(#[from] MoneyError),
}

impl Payment {
    /// Returns whether the outcome of the charge is known.
    pub fn is_settled(&self) -> bool {
        use PaymentStatus as S;
        match self.status {
            S::Pending | S::Authorized => false,
            S::Captured | S::Declined | S::Failed | S::Refunded | S::PartiallyRefunded => true,
        }
    }

    /// Returns whether the payment has ended without a capture.
    pub fn has_failed(&self) -> bool {
        matches!(self.status, PaymentStatus::Declined | PaymentStatus::Failed)
    }

    /// Returns the payment method; empty for a tombstone.
    pub fn method(&self) -> &str {
        self.bill.as_ref().map_or("", |bill| &bill.method)
    }

    /// Returns the payment as its provider knows it; `None` for a tombstone.
    pub(crate) fn charge(&self) -> Option<Charge> {
        let Bill { amount, method, .. } = self.bill.clone()?;
        Some(Charge { key: self.id, order_id: self.order_id, amount, method })
    }

    /// Changes the amount of a payment that staff have yet to record.
    pub fn resize(&mut self, amount: Money) {
        if let Some(bill) = &mut self.bill {
            bill.amount = amount;
        }
    }

    pub fn request(&self) -> Request {
        if self.refund_request.is_some() { Request::Refund } else { Request::Pay }
    }

    /// Applies a provider's response to the charge.
    pub fn settle(&mut self, said: &Result<ChargeOutcome, UnknownOutcome>) -> Verdict {
        let verdict = settle(self.status, self.request(), said);
        match verdict {
            Verdict::Settle(status, reply) => {
                self.status = status;
                self.note(said);
                self.count_reply(reply);
            }
            Verdict::CaptureAndRefund => {
                self.status = PaymentStatus::Captured;
                self.note(said);
            }
            Verdict::Hold => {
                (self.status, self.attempts, self.processing) = (PaymentStatus::Authorized, 0, false);
                self.note(said);
            }
            Verdict::AskAgain => self.attempts += 1,
            Verdict::Wait => {
                self.attempts = 0;
                self.note(said);
            }
            Verdict::Keep | Verdict::Contradiction => {}
        }
        verdict
    }

    /// Records money that the shopper paid on a hosted page or by transfer. Unlike a charge, it can arrive after the
    /// payment has failed. It is then captured and refunded, as if the order had asked for that, unless an account decides.
    pub fn receive(&mut self, reference: String) -> Verdict {
        let said = Ok(ChargeOutcome::Captured { reference });
        if self.status != PaymentStatus::Failed || self.bill.is_none() {
            return self.settle(&said);
        }
        self.status = PaymentStatus::Captured;
        self.failure = None;
        self.note(&said);
        if self.refund_request.is_none() && !self.in_account {
            let reason = "paid after the order expired".to_owned();
            self.refund_request = self.requested_by.map(|requested_by| RefundRequest { requested_by, reason });
        }
        Verdict::CaptureAndRefund
    }

    /// Returns whether the shopper pays on the provider's page.
    pub fn is_hosted(&self) -> bool {
        self.bill.as_ref().is_some_and(|bill| payment_method::has_page(&bill.method) && !bill.amount.is_zero())
    }

    /// Returns whether the shopper pays by bank transfer or in cash. No provider is called for such a payment.
    pub fn is_manual(&self) -> bool {
        self.bill.as_ref().is_some_and(|bill| payment_method::is_manual(&bill.method) && !bill.amount.is_zero())
    }

    /// Returns the amount that staff must send back by hand, if any: the pending refunds of a bank transfer, or all
    /// that is not refunded once its order has ended.
    pub fn refund_due(&self) -> Option<Money> {
        let bill = self.bill.as_ref().filter(|_| self.is_manual())?;
        let owed = match self.request() {
            Request::Pay => bill.promised,
            Request::Refund => bill.captured,
        };
        owed.minus(bill.refunded).ok().filter(|due| !due.is_zero())
    }

    fn note(&mut self, said: &Result<ChargeOutcome, UnknownOutcome>) {
        match said {
            Ok(ChargeOutcome::Captured { reference }) => {
                self.provider_ref = Some(reference.clone());
                self.failure = None;
                if let Some(bill) = &mut self.bill {
                    bill.captured = bill.amount;
                }
            }
            Ok(ChargeOutcome::Held { reference, .. }) => {
                (self.provider_ref, self.failure) = (Some(reference.clone()), None);
                self.hold = self.bill.as_ref().map(|bill| Hold { amount: bill.amount, is_due: false });
            }
            Ok(ChargeOutcome::Declined { code, reason }) => {
                self.failure = Some(Failure { code: code.clone(), reason: reason.clone() });
            }
            Ok(ChargeOutcome::Voided) => {
                self.failure = Some(match self.request() {
                    // A page that the shopper closes has its failure stored in advance.
                    Request::Pay => self.failure.take().unwrap_or_else(Failure::too_late),
                    Request::Refund => Failure::called_off(),
                });
            }
            Ok(ChargeOutcome::Processing) => self.processing = true,
            Ok(ChargeOutcome::Open { .. }) | Err(UnknownOutcome(_)) => {}
        }
    }

    /// Fails a payment whose deadline passed before any provider call.
    pub fn expire(&mut self) -> SagaReply {
        self.status = PaymentStatus::Failed;
        self.failure = Some(Failure::too_late());
        self.count_reply(SagaReply::Failed);
        SagaReply::Failed
    }

    /// The charge's result has version 1. Events that reverse it have higher versions.
    fn count_reply(&mut self, reply: SagaReply) {
        self.version = match reply {
            SagaReply::Processed | SagaReply::Failed => self.version.max(1),
            SagaReply::NothingCaptured | SagaReply::AllRefunded | SagaReply::RefundDue => self.version.max(2),
        };
    }

    /// Returns the reply to a duplicate payment request, if there is one.
    pub fn repeated_reply(&self) -> Option<SagaReply> {
        use PaymentStatus as S;
        match (self.status, self.request()) {
            (S::Captured | S::PartiallyRefunded, Request::Pay) => Some(SagaReply::Processed),
            (S::Declined | S::Failed, Request::Pay) => Some(SagaReply::Failed),
            (S::Refunded, Request::Pay | Request::Refund) => Some(SagaReply::AllRefunded),
            // A reply will follow.
            (S::Pending | S::Authorized, Request::Pay | Request::Refund)
            | (S::Captured | S::PartiallyRefunded, Request::Refund) => None,
            // Its refund request was already answered: nothing was captured.
            (S::Declined | S::Failed, Request::Refund) => None,
        }
    }

    /// Handles the order's request for a full refund. The amount of a new refund is added to `promised`.
    ///
    /// A bank transfer never waits: an unpaid one fails, and a paid one becomes [`Payment::refund_due`].
    pub fn refund_all(&mut self) -> Result<RefundPlan, MoneyError> {
        use PaymentStatus as S;
        let is_manual = self.is_manual();
        if is_manual && !self.is_settled() {
            self.settle(&Ok(ChargeOutcome::Voided));
        }
        let plan = match (self.status, &mut self.bill) {
            (S::Pending | S::Authorized, _) if self.processing => RefundPlan::Reply(SagaReply::RefundDue),
            (S::Pending | S::Authorized, _) => RefundPlan::Wait,
            (S::Declined | S::Failed, _) | (S::Captured | S::PartiallyRefunded | S::Refunded, None) => {
                RefundPlan::Reply(SagaReply::NothingCaptured)
            }
            (S::Refunded, Some(_)) => RefundPlan::Reply(SagaReply::AllRefunded),
            (S::Captured | S::PartiallyRefunded, Some(_)) if is_manual => RefundPlan::Reply(SagaReply::RefundDue),
            (S::Captured | S::PartiallyRefunded, Some(bill)) => {
                let left = bill.captured.minus(bill.promised)?;
                if bill.captured.is_zero() {
                    RefundPlan::Reply(SagaReply::NothingCaptured)
                } else if left.is_zero() {
                    RefundPlan::Wait
                } else {
                    bill.promised = bill.captured;
                    RefundPlan::Begin(left)
                }
            }
        };
        if let RefundPlan::Reply(reply) = plan {
            self.count_reply(reply);
        }
        Ok(plan)
    }

    /// Checks that the total of pending and succeeded refunds is the one that the admin was shown.
    pub fn check_promised(&self, shown: Option<Money>) -> Result<(), RefundRefusal> {
        let Some(Bill { promised, .. }) = self.bill else { return Ok(()) };
        if shown.is_some_and(|shown| shown != promised) { Err(RefundRefusal::Changed { promised }) } else { Ok(()) }
    }

    /// Checks that [`Payment::refund_due`] is the amount that the admin was shown. Recording a pending refund changes
    /// it, but not the total that [`Payment::check_promised`] compares.
    pub fn check_due(&self, shown: Option<Money>) -> Result<(), RefundRefusal> {
        if shown.is_some() && shown != self.refund_due() { Err(RefundRefusal::DueChanged) } else { Ok(()) }
    }

    /// Handles an admin's refund of `amount`, by default the remaining amount, and adds it to `promised`.
    pub fn refund_some(&mut self, amount: Option<Money>) -> Result<Money, RefundRefusal> {
        use PaymentStatus as S;
        let bill = match (self.status, &mut self.bill) {
            (S::Captured | S::PartiallyRefunded | S::Refunded, Some(bill)) => bill,
            (S::Pending | S::Authorized | S::Declined | S::Failed, _) | (_, None) => {
                return Err(RefundRefusal::NotCaptured);
            }
        };
        let left = bill.captured.minus(bill.promised)?;
        let amount = amount.unwrap_or(left);
        if amount.currency() != left.currency() {
            return Err(RefundRefusal::OtherCurrency(left.currency()));
        }
        if left.is_zero() || amount.minor() > left.minor() {
            return Err(RefundRefusal::ExceedsCaptured { left });
        }
        if amount.is_negative() || amount.is_zero() {
            return Err(RefundRefusal::NotPositive);
        }
        bill.promised = bill.promised.plus(amount)?;
        Ok(amount)
    }

    /// Returns whether pending and succeeded refunds cover the captured amount.
    pub fn is_all_promised(&self) -> bool {
        self.bill.as_ref().is_none_or(|bill| bill.promised == bill.captured)
    }

    /// Returns whether succeeded refunds cover the captured amount.
    pub fn is_all_back(&self) -> bool {
        self.bill.as_ref().is_none_or(|bill| bill.refunded == bill.captured)
    }
}

/// Decision on a provider's response to a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefundVerdict {
    /// Refunded: notify the order.
    Succeeded,
    /// Rejected: the amount is refundable again. The saga retries its request; an admin can retry too.
    Failed,
    /// Outcome unknown: retry with the same idempotency key.
    AskAgain,
    /// Already settled, and the response does not conflict.
    Keep,
    /// Already settled with a different outcome.
    Contradiction,
}

/// Applies a provider's response to a refund and its payment.
pub fn settle_refund(
    payment: &mut Payment,
    refund: &mut Refund,
    said: &Result<ReversalOutcome, UnknownOutcome>,
) -> Result<RefundVerdict, MoneyError> {
    use RefundStatus as S;
    use ReversalOutcome::{Accepted, Refused, Reversed};
    match (refund.status, said) {
        (S::Pending, Ok(Reversed { reference })) => {
            refund.status = S::Succeeded;
            refund.provider_ref = Some(reference.clone());
            if let Some(bill) = &mut payment.bill {
                bill.refunded = bill.refunded.plus(refund.amount)?;
                let all_back = bill.refunded == bill.captured;
                payment.status = if all_back { PaymentStatus::Refunded } else { PaymentStatus::PartiallyRefunded };
            }
            payment.version = payment.version.max(1) + 1;
            Ok(RefundVerdict::Succeeded)
        }
        (S::Pending, Ok(Refused { reason })) => {
            refund.status = S::Failed;
            refund.failure_reason = Some(reason.clone());
            if let Some(bill) = &mut payment.bill {
                bill.promised = bill.promised.minus(refund.amount)?;
            }
            Ok(RefundVerdict::Failed)
        }
        (S::Pending, Ok(Accepted { reference, .. })) => {
            refund.provider_ref = Some(reference.clone());
            refund.attempts += 1;
            Ok(RefundVerdict::AskAgain)
        }
        (S::Pending, Err(UnknownOutcome(_))) => {
            refund.attempts += 1;
            Ok(RefundVerdict::AskAgain)
        }
        (S::Succeeded, Ok(Reversed { .. } | Accepted { .. }) | Err(UnknownOutcome(_)))
        | (S::Failed, Ok(Refused { .. }) | Err(UnknownOutcome(_))) => Ok(RefundVerdict::Keep),
        (S::Succeeded, Ok(Refused { .. })) | (S::Failed, Ok(Reversed { .. } | Accepted { .. })) => {
            Ok(RefundVerdict::Contradiction)
        }
    }
}

/// Stored in place of the provider's reference for a manual refund.
pub const RETURNED_ELSEWHERE: &str = "returned elsewhere";
/// Stored in place of the provider's reference for a refund to a new gift card.
pub const STORE_CREDIT: &str = "store credit";
/// Stored in place of the provider's reference for a payment that staff recorded.
pub const MARKED_PAID: &str = "marked as paid";

/// Divides an amount that staff have sent among a bank transfer's pending refunds: one of exactly that amount, or else
/// the oldest that fit. Returns those refunds, and the rest of the amount.
pub fn covered_by(sent: Money, mut due: Vec<Refund>) -> Result<(Vec<Refund>, Money), MoneyError> {
    due.sort_by_key(|refund| (refund.amount != sent, refund.id));
    let (mut covered, mut rest) = (Vec::new(), sent);
    for refund in due.into_iter().filter(|refund| refund.amount.currency() == sent.currency()) {
        if refund.amount.minor() <= rest.minor() {
            rest = rest.minus(refund.amount)?;
            covered.push(refund);
        }
    }
    Ok((covered, rest))
}

/// Sets a refund that succeeded at the provider back to pending; its amount stays in `promised`. Returns `false` for a
/// refund that had not succeeded, or a manual one.
pub fn reopen_refund(payment: &mut Payment, refund: &mut Refund) -> Result<bool, MoneyError> {
    if refund.is_booked() { Ok(false) } else { reopen(payment, refund) }
}

/// Reverts a manual refund. Returns `false` if it was already reverted.
pub fn take_back_booking(payment: &mut Payment, refund: &mut Refund) -> Result<bool, RefundRefusal> {
    if !refund.is_booked() {
        return Err(RefundRefusal::NotBooked);
    }
    if !reopen(payment, refund)? {
        return Ok(false);
    }
    // A refund that was pending before stays pending: the provider may have completed it under this id.
    if refund.requested_by.is_none() && refund.attempts == 0 && !refund.overpayment {
        let mistaken = ReversalOutcome::Refused { reason: "manual refund reverted: no money was returned".to_owned() };
        settle_refund(payment, refund, &Ok(mistaken))?;
    }
    Ok(true)
}

fn reopen(payment: &mut Payment, refund: &mut Refund) -> Result<bool, MoneyError> {
    let (RefundStatus::Succeeded, Some(bill)) = (refund.status, &mut payment.bill) else { return Ok(false) };
    bill.refunded = bill.refunded.minus(refund.amount)?;
    payment.status = if bill.refunded.is_zero() { PaymentStatus::Captured } else { PaymentStatus::PartiallyRefunded };
    payment.version += 1;
    refund.status = RefundStatus::Pending;
    // Reset the backoff, so that it is checked again soon.
    refund.attempts = refund.attempts.min(1);
    Ok(true)
}

/// After this many attempts (eight minutes), the outcome is likely to stay open for hours, e.g. for a refund that waits
/// for funds in the shop's account.
const SLOW_RETRY_AFTER: u32 = 100;

/// Returns the retry delay after `attempts` inconclusive calls: 0.5 s, 1 s, 2 s, 4 s, then 5 s, and 30 s after 100
/// attempts.
pub fn ask_again_after(attempts: u32) -> Duration {
    if attempts > SLOW_RETRY_AFTER {
        return Duration::from_secs(30);
    }
    let doublings = attempts.saturating_sub(1).min(4);
    Duration::from_millis(500 << doublings).min(Duration::from_secs(5))
}

#[cfg(test)]
mod tests;
