//! Adapter for the payments service's logic (`Payment`, `settle` and `settle_refund`), and a model of the provider.

use domain::payment_method::{BANK_TRANSFER, HOSTED};
use domain::{CorrelationId, EventId, Money, OrderId, PaymentId, RefundId, UserId};
use payments::model::{
    Bill, Payment, Refund, RefundPlan, RefundRequest, RefundVerdict, SagaReply, Verdict, settle_refund,
};
use payments::{ChargeOutcome, ReversalOutcome, UnknownOutcome};
use payments_client::{PaymentStatus, RefundStatus};

use super::{EUR, id};
use crate::message::{Kind, Message};
use crate::setup::{Method, Mistake, Setup};
use crate::world::{Call, ChargeEntry, PRICE, Page, PaymentRow, ProviderResponse, RefundRow, Task, World};

/// Handles an event from the orders service, and returns the events to publish.
pub(crate) fn handle(world: &mut World, setup: &Setup, message: Message) -> Vec<Kind> {
    let row = &mut world.payments[usize::from(message.order)];
    if message.kind == Kind::PaymentRequested {
        return match row {
            Some(row) => payment(row, message.order).repeated_reply().map(kind_of).into_iter().collect(),
            None => {
                let method = setup.orders[usize::from(message.order)].method;
                *row = Some(PaymentRow { method, ..PaymentRow::new(PaymentStatus::Pending) });
                Vec::new()
            }
        };
    }
    match row {
        Some(row) => {
            row.called_off = true;
            begin_refund(row, message.order)
        }
        None => {
            if !setup.has(Mistake::NoPaymentTombstone) {
                *row = Some(PaymentRow { billed: false, called_off: true, ..PaymentRow::new(PaymentStatus::Failed) });
            }
            vec![Kind::Refunded]
        }
    }
}

impl PaymentRow {
    fn new(status: PaymentStatus) -> PaymentRow {
        PaymentRow {
            status,
            method: Method::Card,
            page: Page::Unknown,
            overdue: false,
            processing: false,
            late: false,
            billed: true,
            called_off: false,
            captured: 0,
            promised: 0,
            refunded: 0,
            refunds: Vec::new(),
            lease: None,
        }
    }

    /// Returns the next provider call that is needed and not leased, if any.
    pub(crate) fn due(&self) -> Option<Call> {
        let open = matches!(self.status, PaymentStatus::Pending | PaymentStatus::Authorized);
        let rests = self.method == Method::Transfer
            || (self.page == Page::Waiting && (self.processing || self.charge_call() == Call::Charge));
        if open && !rests && self.lease.is_none() {
            return Some(self.charge_call());
        }
        let pending = |refund: &RefundRow| refund.status == RefundStatus::Pending && refund.lease.is_none();
        self.refunds.iter().position(pending).map(|number| Call::Reverse(u8::try_from(number).unwrap_or(u8::MAX)))
    }

    /// Returns the call that settles an open payment.
    pub(crate) fn charge_call(&self) -> Call {
        if self.called_off || self.overdue { Call::Void } else { Call::Charge }
    }

    /// Returns the amount that staff are asked to send back by hand.
    pub(crate) fn refund_due(&self) -> i16 {
        payment(self, 0).refund_due().map_or(0, |due| i16::try_from(due.minor()).unwrap_or(i16::MAX))
    }

    /// Returns the lease that a call runs under.
    pub(crate) fn lease_of(&mut self, call: Call) -> &mut Option<u8> {
        match call {
            Call::Charge | Call::Void => &mut self.lease,
            Call::Reverse(number) => &mut self.refunds[usize::from(number)].lease,
        }
    }
}

/// Starts an admin's partial refund. Returns false if the amount cannot be refunded.
pub(crate) fn refund_part(row: &mut PaymentRow, order: u8, amount: u8) -> bool {
    let mut payment = payment(row, order);
    let granted = payment.refund_some(Some(money(amount))).is_ok();
    if granted {
        store(row, &payment);
        row.refunds.push(RefundRow { amount, status: RefundStatus::Pending, lease: None });
    }
    granted
}

/// Records money that arrived without a charge, and returns the events to publish.
pub(crate) fn receive(row: &mut PaymentRow, order: u8) -> Vec<Kind> {
    let mut payment = payment(row, order);
    let verdict = payment.receive(String::new());
    store(row, &payment);
    row.called_off = payment.refund_request.is_some();
    carry_out(row, order, verdict)
}

fn carry_out(row: &mut PaymentRow, order: u8, verdict: Verdict) -> Vec<Kind> {
    match verdict {
        Verdict::Settle(_, reply) => vec![kind_of(reply)],
        Verdict::CaptureAndRefund => begin_refund(row, order),
        Verdict::Wait => {
            row.page = Page::Waiting;
            Vec::new()
        }
        Verdict::AskAgain | Verdict::Hold | Verdict::Keep | Verdict::Contradiction => Vec::new(),
    }
}

fn begin_refund(row: &mut PaymentRow, order: u8) -> Vec<Kind> {
    let mut payment = payment(row, order);
    let plan = payment.refund_all().expect("small amounts");
    store(row, &payment);
    match plan {
        RefundPlan::Wait => Vec::new(),
        RefundPlan::Begin(amount) => {
            let amount = u8::try_from(amount.minor()).unwrap_or(u8::MAX);
            row.refunds.push(RefundRow { amount, status: RefundStatus::Pending, lease: None });
            Vec::new()
        }
        RefundPlan::Reply(reply) => vec![kind_of(reply)],
    }
}

/// Models an idempotent provider call: a repeated call returns the earlier result. `outcome` decides a new charge.
pub(crate) fn ask_provider(world: &mut World, setup: &Setup, task: Task, outcome: ChargeEntry) -> ProviderResponse {
    let order = usize::from(task.order);
    let books = &mut world.charges[order];
    match task.call {
        Call::Charge if setup.orders[order].method != Method::Card => {
            books.first().copied().map_or(ProviderResponse::Open, ProviderResponse::Charge)
        }
        Call::Charge if setup.has(Mistake::ChargeWithoutKey) => {
            books.push(outcome);
            ProviderResponse::Charge(outcome)
        }
        Call::Charge | Call::Void => {
            let new = if task.call == Call::Void { ChargeEntry::Voided } else { outcome };
            if books.is_empty() {
                books.push(new);
            }
            ProviderResponse::Charge(books[0])
        }
        Call::Reverse(number) => {
            let Some(row) = &world.payments[order] else { return ProviderResponse::UnknownOutcome };
            let amount = row.refunds[usize::from(number)].amount;
            let given = world.reversals.entry((task.order, number)).or_default();
            *given = if setup.has(Mistake::RefundWithoutKey) { *given + amount } else { amount };
            ProviderResponse::Reversed
        }
    }
}

/// Records the provider's response, and returns the events to publish.
pub(crate) fn settle(row: &mut PaymentRow, setup: &Setup, task: Task, response: ProviderResponse) -> Vec<Kind> {
    let mut payment = payment(row, task.order);
    match task.call {
        Call::Charge | Call::Void => {
            let verdict = payment.settle(&charge_outcome(setup, response));
            let is_newly_delayed = payment.processing && !row.processing;
            store(row, &payment);
            let kinds = carry_out(row, task.order, verdict);
            match (is_newly_delayed, row.called_off) {
                (true, true) => begin_refund(row, task.order),
                (true, false) => vec![Kind::PaymentDelayed],
                (false, _) => kinds,
            }
        }
        Call::Reverse(number) => {
            let mut refund = refund(row, task.order, number);
            let said = match response {
                ProviderResponse::Reversed => Ok(ReversalOutcome::Reversed { reference: String::new() }),
                ProviderResponse::Charge(_) | ProviderResponse::Open | ProviderResponse::UnknownOutcome => {
                    Err(UnknownOutcome(String::new()))
                }
            };
            let verdict = settle_refund(&mut payment, &mut refund, &said).expect("small amounts");
            store(row, &payment);
            row.refunds[usize::from(number)].status = refund.status;
            match verdict {
                RefundVerdict::Succeeded if payment.is_all_back() => vec![Kind::Refunded],
                RefundVerdict::Succeeded => vec![Kind::PartlyRefunded],
                RefundVerdict::Failed
                | RefundVerdict::AskAgain
                | RefundVerdict::Keep
                | RefundVerdict::Contradiction => Vec::new(),
            }
        }
    }
}

/// Returns the response that the provider gives for its record.
pub(crate) fn outcome_of(entry: ChargeEntry) -> ChargeOutcome {
    match entry {
        ChargeEntry::Captured => ChargeOutcome::Captured { reference: String::new() },
        ChargeEntry::Processing => ChargeOutcome::Processing,
        ChargeEntry::Declined => ChargeOutcome::Declined { code: String::new(), reason: String::new() },
        ChargeEntry::Voided => ChargeOutcome::Voided,
    }
}

fn charge_outcome(setup: &Setup, response: ProviderResponse) -> Result<ChargeOutcome, UnknownOutcome> {
    match response {
        ProviderResponse::Charge(entry) => Ok(outcome_of(entry)),
        ProviderResponse::Open => Ok(ChargeOutcome::Open { url: String::new() }),
        ProviderResponse::UnknownOutcome if setup.has(Mistake::SilenceIsADecline) => {
            Ok(ChargeOutcome::Declined { code: String::new(), reason: String::new() })
        }
        ProviderResponse::UnknownOutcome | ProviderResponse::Reversed => Err(UnknownOutcome(String::new())),
    }
}

fn kind_of(reply: SagaReply) -> Kind {
    match reply {
        SagaReply::Processed => Kind::PaymentProcessed,
        SagaReply::Failed => Kind::PaymentFailed,
        SagaReply::NothingCaptured | SagaReply::AllRefunded | SagaReply::RefundDue => Kind::Refunded,
    }
}

/// Returns a checkout payment that was just requested.
pub(crate) fn requested(method: &str, amount: u8) -> Payment {
    let new = payment(&PaymentRow::new(PaymentStatus::Pending), 0);
    Payment { bill: new.bill.map(|bill| Bill { amount: money(amount), method: method.to_owned(), ..bill }), ..new }
}

fn payment(row: &PaymentRow, order: u8) -> Payment {
    let method = match row.method {
        Method::Card => "",
        Method::Hosted | Method::Delayed => HOSTED,
        Method::Transfer => BANK_TRANSFER,
    };
    let bill = row.billed.then(|| Bill {
        amount: money(PRICE),
        method: method.to_owned(),
        captured: money(row.captured),
        promised: money(row.promised),
        refunded: money(row.refunded),
    });
    let refund_request =
        row.called_off.then(|| RefundRequest { requested_by: EventId(id(order)), reason: String::new() });
    Payment {
        id: PaymentId(id(order)),
        order_id: OrderId(id(order)),
        user_id: UserId(id(order)),
        status: row.status,
        bill,
        provider_ref: None,
        failure: None,
        hold: None,
        correlation_id: CorrelationId(id(order)),
        requested_by: row.billed.then(|| EventId(id(order))),
        refund_request,
        attempts: 0,
        version: 0,
        is_overdue: row.overdue,
        test: false,
        processing: row.processing,
        in_account: false,
    }
}

fn refund(row: &PaymentRow, order: u8, number: u8) -> Refund {
    let RefundRow { amount, status, .. } = row.refunds[usize::from(number)];
    Refund {
        id: RefundId(id(number)),
        payment_id: PaymentId(id(order)),
        amount: money(amount),
        reason: String::new(),
        status,
        provider_ref: None,
        failure_reason: None,
        asked_by: None,
        requested_by: None,
        attempts: 0,
        origin: payments_client::RefundOrigin::Shop,
        resends: 0,
        part_of: None,
        overpayment: false,
    }
}

fn store(row: &mut PaymentRow, payment: &Payment) {
    let minor = |money: Money| u8::try_from(money.minor()).unwrap_or(u8::MAX);
    row.status = payment.status;
    row.processing = payment.processing;
    if let Some(bill) = &payment.bill {
        row.captured = minor(bill.captured);
        row.promised = minor(bill.promised);
        row.refunded = minor(bill.refunded);
    }
}

pub(crate) fn money(minor: u8) -> Money {
    Money::from_minor(i64::from(minor), EUR).expect("small amounts")
}
