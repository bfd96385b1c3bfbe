//! The account of an order: its balance, and the decisions that involve all its payments. No I/O.

use domain::payment_method::{self, BANK_TRANSFER, GIFT_CARD};
use domain::{EventId, Money, MoneyError, PaymentId, RefundDestination, RefundId};
use events::ItemRefundRequested;
use payments_client::{PaymentStatus, RefundStatus};
use uuid::Uuid;

use crate::model::{
    Bill, Failure, MARKED_PAID, Payment, RETURNED_ELSEWHERE, Refund, RefundPlan, RefundRefusal, RefundRequest,
    STORE_CREDIT, settle_refund,
};
use crate::provider::ReversalOutcome;

/// The reply that the order's payment request has had.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Stage {
    /// None yet.
    Awaiting,
    /// The order may be confirmed.
    Accepted,
    /// The checkout payment failed.
    Failed,
}

/// A consequence of a change to an account, besides its changed payments and refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// Publish `PaymentProcessed`.
    Accept,
    /// Publish `PaymentFailed`.
    Fail,
    /// Reply to this `RefundRequested`: the order need not wait any longer.
    AllRefunded(EventId),
    /// Close this payment's page.
    ClosePage(PaymentId),
    /// Publish `PaymentRefunded` for a refund that needed no provider.
    Refunded(RefundId),
    /// Store a refund of the whole order.
    Credit { id: RefundId, amount: Money, offset: Money },
}

/// The division of an order's refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Split {
    /// The part that reduces the balance.
    pub offset: Money,
    /// The rest, by position in [`Account::payments`].
    pub parts: Vec<(usize, Money)>,
}

/// An order's payments and balance. Call [`Account::review`] after every change.
#[derive(Debug, Clone, PartialEq)]
pub struct Account {
    pub stage: Stage,
    /// The order's total, with the lines that edits have added.
    pub billed: Money,
    /// Sum of the refunds that reduced the balance.
    pub offset: Money,
    /// The latest `RefundRequested` that has had its reply.
    pub replied_to: Option<EventId>,
    /// The checkout payment, and then the others, oldest first.
    pub payments: Vec<Payment>,
    /// The refunds of all payments. New ones are appended.
    pub refunds: Vec<Refund>,
    pub effects: Vec<Effect>,
}

impl Account {
    /// Opens the account of an order that has had only its checkout payment. `None` for a tombstone.
    pub fn open(checkout: Payment, refunds: Vec<Refund>) -> Option<Account> {
        let billed = checkout.bill.as_ref()?.amount;
        let stage = match (checkout.is_settled(), checkout.has_failed()) {
            (false, _) => Stage::Awaiting,
            (true, false) => Stage::Accepted,
            (true, true) => Stage::Failed,
        };
        let (offset, payments) = (Money::zero(billed.currency()), vec![Payment { in_account: true, ..checkout }]);
        Some(Account { stage, billed, offset, replied_to: None, payments, refunds, effects: Vec::new() })
    }

    pub fn checkout(&self) -> &Payment {
        &self.payments[0]
    }

    /// Returns whether this is a test order. Its first money decides that, unless staff have marked it.
    pub fn is_test(&self) -> bool {
        self.checkout().test || self.payments.iter().any(|payment| payment.test && !payment.has_failed())
    }

    /// Returns the sum of all captures.
    pub fn captured(&self) -> Result<Money, MoneyError> {
        Money::sum(self.billed.currency(), self.payments.iter().flat_map(|it| &it.bill).map(|bill| bill.captured))
    }

    /// Negative while an overpayment has no refund.
    fn balance(&self) -> Result<Money, MoneyError> {
        let returned = self.refunds.iter().filter(|refund| refund.overpayment).map(|refund| refund.amount);
        self.billed.minus(self.offset)?.minus(self.captured()?)?.plus(Money::sum(self.billed.currency(), returned)?)
    }

    /// Returns the amount that is not paid yet, including any that is held.
    pub fn due(&self) -> Result<Money, MoneyError> {
        let balance = self.balance()?;
        Ok(if balance.is_negative() || self.ending().is_some() { Money::zero(balance.currency()) } else { balance })
    }

    /// Returns the amount that a card hold is to pay.
    pub fn held(&self) -> Money {
        self.checkout().open_hold().map_or(Money::zero(self.billed.currency()), |hold| hold.amount)
    }

    /// Returns the amount that the customer is asked to pay. The account must be reviewed.
    pub fn payable(&self) -> Result<Money, MoneyError> {
        self.due()?.minus(self.held())
    }

    /// Returns why all money must go back, if the order was cancelled or its checkout payment failed.
    pub fn ending(&self) -> Option<RefundRequest> {
        let checkout = self.checkout();
        // Late money can capture a failed payment again, but the gift cards' refunds have begun by then.
        let is_failing = checkout.has_failed() || self.payments.iter().any(|it| it.refund_request.is_some());
        let has_failed = self.stage == Stage::Failed || self.stage == Stage::Awaiting && is_failing;
        checkout.refund_request.clone().or_else(|| {
            let requested_by = checkout.requested_by.filter(|_| has_failed)?;
            Some(RefundRequest { requested_by, reason: "order_failed".to_owned() })
        })
    }

    /// Takes note of the order's total. It only grows, so a late or repeated report changes nothing.
    pub fn raise(&mut self, total: Money) -> Result<(), MoneyError> {
        if self.billed.minus(total)?.is_negative() {
            self.billed = total;
        }
        Ok(())
    }

    /// Adds a pending payment.
    pub fn add(&mut self, id: PaymentId, method: &str, amount: Money) -> &mut Payment {
        let zero = Money::zero(amount.currency());
        let payment = Payment {
            id,
            status: PaymentStatus::Pending,
            bill: Some(Bill { amount, method: method.to_owned(), captured: zero, promised: zero, refunded: zero }),
            provider_ref: None,
            failure: None,
            refund_request: None,
            attempts: 0,
            version: 0,
            is_overdue: false,
            test: false,
            processing: false,
            hold: None,
            ..*self.checkout()
        };
        let position = self.payments.len();
        self.payments.push(payment);
        &mut self.payments[position]
    }

    /// Returns the amount of the checkout payment, if staff have yet to record it.
    pub fn unrecorded(&self) -> Option<Money> {
        let checkout = self.checkout();
        let is_expected = checkout.is_manual() && (!checkout.is_settled() || self.ending().is_some());
        checkout.bill.as_ref().filter(|bill| is_expected && bill.captured.is_zero()).map(|bill| bill.amount)
    }

    /// Records money that staff received, and returns its payment. A short amount becomes the further payment `id`, so
    /// that the checkout payment stays open for the rest.
    pub fn record(&mut self, id: PaymentId, amount: Money) -> PaymentId {
        let checkout = self.checkout();
        let method = if checkout.is_manual() { checkout.method() } else { BANK_TRANSFER }.to_owned();
        let completes = self.unrecorded().is_some_and(|expected| amount.minor() >= expected.minor());
        let test = self.is_test();
        let payment = if completes { &mut self.payments[0] } else { self.add(id, &method, amount) };
        payment.resize(amount);
        payment.receive(MARKED_PAID.to_owned());
        payment.test = test;
        payment.id
    }

    /// Lets a waiting order be confirmed, whatever is due.
    pub fn accept(&mut self) {
        if self.stage == Stage::Awaiting && self.ending().is_none() {
            self.stage = Stage::Accepted;
            self.effects.push(Effect::Accept);
            // The money of a paid draft does not pass through `record`.
            if self.checkout().is_manual() && self.checkout().is_settled() {
                self.payments[0].test = self.is_test();
            }
        }
    }

    /// Divides a refund of the order: first against the balance, then over the payments.
    pub fn split(&self, amount: Money, destination: Option<RefundDestination>) -> Result<Split, RefundRefusal> {
        let offset = smaller(amount, self.due()?);
        let (parts, missing) = self.spread(amount.minus(offset)?, destination)?;
        if missing.is_zero() {
            Ok(Split { offset, parts })
        } else {
            Err(RefundRefusal::ExceedsCaptured { left: amount.minus(missing)? })
        }
    }

    /// Takes an amount from the payments, newest first and by default gift cards last. Also returns what they lack.
    fn spread(
        &self,
        mut rest: Money,
        to: Option<RefundDestination>,
    ) -> Result<(Vec<(usize, Money)>, Money), MoneyError> {
        let bills = self.payments.iter().enumerate().filter_map(|(position, it)| Some((position, it.bill.as_ref()?)));
        let mut bills: Vec<_> = bills.rev().collect();
        bills.sort_by_key(|(_, bill)| (bill.method == GIFT_CARD) != to.is_some());
        let mut parts = Vec::new();
        for (position, bill) in bills {
            // An overpayment whose refund was refused is still here, but belongs to the customer.
            let refused = (self.payments[position].id, RefundStatus::Failed);
            let kept = self.refunds.iter().filter(|it| it.overpayment && (it.payment_id, it.status) == refused);
            let kept = Money::sum(rest.currency(), kept.map(|it| it.amount))?;
            let part = smaller(rest, bill.captured.minus(bill.promised)?.minus(kept)?);
            if part.minor() > 0 {
                rest = rest.minus(part)?;
                parts.push((position, part));
            }
        }
        Ok((parts, rest))
    }

    /// Makes the refund that [`Account::split`] has divided.
    pub fn credit(&mut self, request: &ItemRefundRequested, split: &Split) -> Result<(), MoneyError> {
        self.offset = self.offset.plus(split.offset)?;
        self.effects.push(Effect::Credit { id: request.refund_id, amount: request.amount, offset: split.offset });
        for &(position, amount) in &split.parts {
            let payment = &mut self.payments[position];
            let mut refund = Refund {
                id: part_id(request.refund_id, payment.id),
                part_of: Some(request.refund_id),
                asked_by: Some(request.asked_by),
                ..promise(payment, amount, &request.reason)?
            };
            let made = match request.destination {
                Some(RefundDestination::StoreCredit) => Some(STORE_CREDIT),
                _ => (payment.is_manual() && !request.record_later).then_some(RETURNED_ELSEWHERE),
            };
            if let Some(reference) = made.map(str::to_owned) {
                settle_refund(payment, &mut refund, &Ok(ReversalOutcome::Reversed { reference }))?;
                self.effects.push(Effect::Refunded(refund.id));
            }
            self.refunds.push(refund);
        }
        Ok(())
    }

    /// Returns the payment on whose page the customer can pay the balance.
    pub fn open_page(&self) -> Option<&Payment> {
        self.payments[1..].iter().find(|payment| is_open_page(payment))
    }

    /// Closes the balance's page. If the customer has just paid there, the money still counts.
    pub fn close_page(&mut self) {
        for payment in self.payments[1..].iter_mut().filter(|payment| is_open_page(payment)) {
            payment.is_overdue = true;
            self.effects.push(Effect::ClosePage(payment.id));
        }
    }

    /// Draws the consequences of the account's state. Calling it again changes nothing.
    pub fn review(&mut self) -> Result<(), MoneyError> {
        let unpaid = self.due()?;
        self.payments[0].fit_hold(unpaid);
        let due = self.payable()?;
        if self.open_page().and_then(|page| page.bill.as_ref()).is_some_and(|bill| bill.amount != due) {
            self.close_page();
        }
        if let Some(request) = self.ending() {
            return self.refund_everything(&request);
        }
        self.return_overpayment(None)?;
        let checkout = &mut self.payments[0];
        if checkout.is_manual() && !checkout.is_settled() {
            if due.is_zero() {
                (checkout.status, checkout.failure) = (PaymentStatus::Failed, Some(Failure::nothing_due()));
            } else {
                checkout.resize(due);
            }
        }
        if due.is_zero() && checkout.status != PaymentStatus::Pending || payment_method::is_pay_later(checkout.method())
        {
            self.accept();
        }
        Ok(())
    }

    fn return_overpayment(&mut self, requested_by: Option<EventId>) -> Result<(), MoneyError> {
        let balance = self.balance()?;
        if balance.is_negative() {
            for (position, amount) in self.spread(Money::zero(balance.currency()).minus(balance)?, None)?.0 {
                let refund = promise(&mut self.payments[position], amount, "Overpayment")?;
                self.refunds.push(Refund { overpayment: true, requested_by, ..refund });
            }
        }
        Ok(())
    }

    /// Each request makes one attempt per payment. The saga repeats the request until it has a reply.
    fn refund_everything(&mut self, request: &RefundRequest) -> Result<(), MoneyError> {
        let requested_by = Some(request.requested_by);
        let unpaid = self.balance()?;
        let is_sold = self.stage == Stage::Accepted;
        let offset = if is_sold && unpaid.minor() > 0 { unpaid } else { Money::zero(unpaid.currency()) };
        self.offset = self.offset.plus(offset)?;
        // An overpayment that is still here goes back by itself, to stay out of the books.
        for refund in &mut self.refunds {
            refund.overpayment &= refund.status != RefundStatus::Failed || refund.requested_by == requested_by;
        }
        self.return_overpayment(requested_by)?;
        let (was_requested, known) = (requested_by != self.checkout().requested_by, self.refunds.len());
        for payment in self.payments.iter_mut().filter(|it| !it.has_failed() && (it.is_settled() || it.is_manual())) {
            payment.refund_request = Some(request.clone());
            let attempt = (payment.id, requested_by, RefundStatus::Failed);
            let was_refused = self.refunds.iter().any(|it| (it.payment_id, it.requested_by, it.status) == attempt);
            if !was_refused && let RefundPlan::Begin(amount) = payment.refund_all()? {
                self.refunds.push(Refund { requested_by, ..Refund::new(payment.id, amount, request.reason.clone()) });
            }
        }
        // Orders sees these as one refund, so that one credit note has the cancelled units.
        let parts = &mut self.refunds[known..];
        if !offset.is_zero() || is_sold && parts.len() > 1 {
            let (id, paid_out) = (RefundId::new(), Money::sum(offset.currency(), parts.iter().map(|it| it.amount))?);
            parts.iter_mut().for_each(|part| part.part_of = Some(id));
            self.effects.push(Effect::Credit { id, amount: offset.plus(paid_out)?, offset });
        }
        let is_done = |it: &Payment| if it.is_settled() { it.is_all_back() || it.is_manual() } else { it.processing };
        if !self.payments.iter().all(is_done) {
            return Ok(());
        }
        if was_requested && self.replied_to != requested_by {
            self.replied_to = requested_by;
            self.effects.push(Effect::AllRefunded(request.requested_by));
        }
        if !was_requested && self.stage == Stage::Awaiting {
            self.stage = Stage::Failed;
            self.effects.push(Effect::Fail);
        }
        Ok(())
    }
}

pub(crate) fn smaller(a: Money, b: Money) -> Money {
    std::cmp::min_by_key(a, b, |amount| amount.minor())
}

fn is_open_page(payment: &Payment) -> bool {
    payment.is_hosted() && !payment.is_settled() && !payment.processing && !payment.is_overdue
}

/// Starts a refund of an amount that the payment has left.
fn promise(payment: &mut Payment, amount: Money, reason: &str) -> Result<Refund, MoneyError> {
    if let Some(bill) = &mut payment.bill {
        bill.promised = bill.promised.plus(amount)?;
    }
    Ok(Refund::new(payment.id, amount, reason.to_owned()))
}

/// Derives a part's id, so that the provider's idempotency key stays the same even if this database loses the refund.
/// The id keeps the refund's timestamp.
fn part_id(refund: RefundId, payment: PaymentId) -> RefundId {
    RefundId(Uuid::from_u128(refund.uuid().as_u128() ^ (payment.uuid().as_u128() & 0x00ff_ffff_ffff_ffff)))
}
