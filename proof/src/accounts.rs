//! Model of one order's account: gift cards, payment on delivery, short transfers, card holds, edits and late
//! money. Decisions are made by `payments::accounts::model`. Requests arrive in any order, and a review can lag
//! behind its payments.

mod holds;
mod invariants;

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use domain::payment_method::{BANK_TRANSFER, CASH_ON_DELIVERY, GIFT_CARD, HOSTED};
use domain::{EventId, MoneyError, PaymentId, RefundDestination, RefundId};
use events::ItemRefundRequested;
use payments::accounts::model::{Account, Effect, Stage};
use payments::model::{Payment, RefundRequest, settle_refund};
use payments::{ChargeOutcome, ReversalOutcome};
use payments_client::{PaymentStatus, RefundStatus};
use stateright::{Model, Property};

use self::holds::{Card, HoldStep};
use crate::oracle::Violation;
use crate::rules::id;
use crate::rules::payments::{money, outcome_of, requested};
use crate::world::{Budget, ChargeEntry, PRICE};

/// A model-checking scenario: how the order is paid at checkout.
#[derive(Debug, Clone, Copy)]
pub struct Scenario {
    /// The scenario's name in reports.
    pub name: &'static str,
    method: &'static str,
    gift_card: u8,
    /// Whether the checkout's page only authorises a card.
    holds: bool,
    /// Its faults are duplicate requests, refused refunds, late money, and holds that end at the provider.
    budget: Budget,
}

/// Returns the scenarios to explore, each with one fault and this many user commands.
pub fn scenarios(commands: u8) -> [Scenario; 5] {
    let budget = Budget { faults: 1, deadlines: 0, commands };
    [
        ("an account with a gift card and a payment page", HOSTED, 8, false),
        ("an account with a gift card and a card hold", HOSTED, 8, true),
        ("an account with only a gift card", GIFT_CARD, PRICE, false),
        ("an account with a gift card and cash on delivery", CASH_ON_DELIVERY, 8, false),
        ("an account with a bank transfer", BANK_TRANSFER, 0, false),
    ]
    .map(|(name, method, gift_card, holds)| Scenario { name, method, gift_card, holds, budget })
}

/// A request from the orders service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[expect(missing_docs, reason = "named as in the events")]
pub enum Request {
    /// `ItemRefundRequested`, or `OrderEdited` if `amount` is 0.
    Adjust { refund_id: u8, order_total: u8, amount: u8, store_credit: bool },
    /// The saga's nth `RefundRequested`.
    RefundAll(u8),
}

/// One atomic step. Payments and refunds are named by their position in the account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants describe their fields")]
pub enum Step {
    /// A worker records the provider's response to a charge.
    Charge(usize, ChargeEntry),
    /// Money arrives on a page that was closed.
    PayLate(usize),
    /// A refund succeeds.
    Reverse(usize),
    /// The provider refuses a refund.
    Refuse(usize),
    /// The worker reviews the account.
    Review,
    /// The consumer applies and acknowledges a request.
    Deliver(Request),
    /// The consumer applies a request, which will arrive again.
    Duplicate(Request),
    /// Staff add and remove units of these values.
    Edit { add: u8, remove: u8, store_credit: bool },
    /// Staff record money, and may confirm the order in spite of a balance.
    Record { amount: u8, confirm: bool },
    /// The customer opens a new page for the balance.
    PayBalance,
    /// The order is cancelled, or its saga repeats the request for the refund.
    Cancel,
    /// Something happens to the card hold.
    Hold(HoldStep),
}

/// The account and its surroundings at one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct State {
    account: Account,
    needs_review: bool,
    order: Order,
    /// `None` in a scenario without a hold.
    card: Option<Card>,
    requests: BTreeSet<Request>,
    /// The refunds that the account has made or refused.
    handled: BTreeSet<u8>,
    /// Money received minus money sent back, counted apart from the account.
    cash: i64,
    left: Budget,
    /// An invariant that a step has violated.
    broken: Option<Violation>,
}

/// The orders service's view.
#[derive(Debug, Clone, Default, PartialEq, Hash)]
struct Order {
    total: u8,
    refunded: u8,
    may_ship_unpaid: bool,
    accepted: bool,
    failed: bool,
    refund_requests: u8,
    cancelled: bool,
}

/// Leaves out what no decision reads, such as the ids and order of refunds, so that equivalent states count once.
impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let State { account, needs_review, order, card, requests, handled, cash, left, broken } = self;
        (needs_review, order, card, requests, handled, cash, left, broken).hash(hasher);
        (account.stage, account.billed.minor(), account.offset.minor(), account.replied_to).hash(hasher);
        for it in &account.payments {
            let amounts =
                it.bill.as_ref().map(|it| [it.amount, it.captured, it.promised, it.refunded].map(domain::Money::minor));
            let request = it.refund_request.as_ref().map(|request| request.requested_by);
            let wait = (!it.is_settled()).then_some((it.is_overdue && !it.processing, it.processing));
            (it.status, it.method(), amounts, request, wait, it.hold).hash(hasher);
        }
        let mut open = Vec::new();
        for it in account.refunds.iter().filter(|it| it.status != RefundStatus::Succeeded) {
            open.push((
                it.payment_id,
                it.amount.minor(),
                it.status == RefundStatus::Failed,
                it.requested_by,
                it.overpayment,
            ));
        }
        open.sort_unstable();
        let overpaid: i64 = account.refunds.iter().filter(|it| it.overpayment).map(|it| it.amount.minor()).sum();
        (open, overpaid).hash(hasher);
    }
}

impl Model for Scenario {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let mut account =
            Account::open(requested(self.method, PRICE - self.gift_card), Vec::new()).expect("it has a bill");
        account.billed = money(PRICE);
        if self.gift_card > 0 {
            account.add(PaymentId(id(1)), GIFT_CARD, money(self.gift_card)).receive(String::new());
        }
        vec![State {
            account,
            needs_review: true,
            order: Order { total: PRICE, may_ship_unpaid: self.method == CASH_ON_DELIVERY, ..Order::default() },
            card: self.holds.then(Card::default),
            requests: BTreeSet::new(),
            handled: BTreeSet::new(),
            cash: self.gift_card.into(),
            left: self.budget,
            broken: None,
        }]
    }

    fn actions(&self, state: &State, steps: &mut Vec<Step>) {
        state.work(steps);
        steps.extend(state.hold_steps().into_iter().map(Step::Hold));
        if state.left.faults > 0 {
            state.faults(steps);
        }
        if state.left.commands > 0 {
            state.commands(steps);
        }
    }

    fn next_state(&self, state: &State, step: Step) -> Option<State> {
        let mut next = state.clone();
        next.take(step).expect("small amounts");
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("all invariants hold", |_, state: &State| state.violation().is_none())]
    }
}

impl State {
    fn due(&self) -> u8 {
        u8::try_from(self.account.due().expect("small amounts").minor()).expect("small and not negative")
    }

    fn payable(&self) -> u8 {
        self.due().saturating_sub(u8::try_from(self.account.held().minor()).expect("small and not negative"))
    }

    fn payment_of(&self, refund: usize) -> usize {
        let id = self.account.refunds[refund].payment_id;
        self.account.payments.iter().position(|payment| payment.id == id).expect("a refund has a payment")
    }

    fn pending_refunds(&self) -> impl Iterator<Item = usize> {
        (0..self.account.refunds.len()).filter(|refund| self.account.refunds[*refund].status == RefundStatus::Pending)
    }

    /// Whether only a customer, a bank or staff can change anything.
    fn is_quiet(&self) -> bool {
        let is_closing =
            |it: &Payment| !it.is_settled() && !it.processing && (it.is_overdue || it.refund_request.is_some());
        !self.needs_review
            && self.requests.is_empty()
            && self.is_hold_quiet()
            && self.pending_refunds().next().is_none()
            && !self.account.payments.iter().any(is_closing)
    }

    fn work(&self, steps: &mut Vec<Step>) {
        use ChargeEntry::{Captured, Declined, Processing, Voided};
        for (position, payment) in self.account.payments.iter().enumerate() {
            let outcomes: &[ChargeEntry] = match payment {
                it if it.is_settled() || it.is_manual() || it.hold.is_some() => &[],
                _ if position == 0 && self.card.is_some() => &[Voided],
                it if it.processing => &[Captured, Declined],
                it if it.is_hosted() => &[Captured, Processing, Voided],
                _ => &[Captured, Voided],
            };
            steps.extend(outcomes.iter().map(|outcome| Step::Charge(position, *outcome)));
        }
        steps.extend(self.pending_refunds().map(Step::Reverse));
        steps.extend(self.requests.iter().copied().map(Step::Deliver));
        steps.extend(self.needs_review.then_some(Step::Review));
        // There is one fault, so one repetition must be enough.
        steps.extend(
            (self.order.refund_requests == 1 && !self.order.cancelled && self.is_quiet()).then_some(Step::Cancel),
        );
    }

    fn faults(&self, steps: &mut Vec<Step>) {
        let payments = &self.account.payments;
        let is_closed = |it: &Payment| it.is_hosted() && it.status == PaymentStatus::Failed && it.hold.is_none();
        steps.extend((0..payments.len()).filter(|it| is_closed(&payments[*it])).map(Step::PayLate));
        steps.extend(self.pending_refunds().filter(|it| payments[self.payment_of(*it)].is_hosted()).map(Step::Refuse));
        steps.extend(self.requests.iter().copied().map(Step::Duplicate));
    }

    fn commands(&self, steps: &mut Vec<Step>) {
        let State { order, account, .. } = self;
        if !order.failed && order.refund_requests == 0 {
            steps.push(Step::Cancel);
            for (add, remove, store_credit) in [(3, 0, false), (3, 1, false), (1, 4, false), (0, 3, true)] {
                let is_possible = order.accepted && order.refunded + remove <= order.total;
                steps.extend(is_possible.then_some(Step::Edit { add, remove, store_credit }));
            }
        }
        let has_balance = account.stage == Stage::Accepted && self.payable() > 0;
        steps.extend(has_balance.then_some(Step::PayBalance));
        if has_balance || account.unrecorded().is_some() {
            let amounts = [1, self.payable(), PRICE + 1].into_iter().filter(|amount| *amount > 0);
            steps.extend(amounts.map(|amount| Step::Record { amount, confirm: false }));
            steps.extend((!order.accepted).then_some(Step::Record { amount: 1, confirm: true }));
        }
    }

    fn take(&mut self, step: Step) -> Result<(), MoneyError> {
        match step {
            Step::PayLate(_) | Step::Refuse(_) | Step::Duplicate(_) => self.left.faults -= 1,
            Step::Edit { .. } | Step::Record { .. } | Step::PayBalance => self.left.commands -= 1,
            Step::Cancel if self.order.refund_requests == 0 => self.left.commands -= 1,
            Step::Cancel | Step::Charge(..) | Step::Reverse(_) | Step::Review | Step::Deliver(_) | Step::Hold(_) => {}
        }
        match step {
            Step::Charge(payment, outcome) => self.settle(payment, outcome_of(outcome)),
            Step::PayLate(payment) => self.settle(payment, outcome_of(ChargeEntry::Captured)),
            Step::Reverse(refund) => {
                self.cash -= self.account.refunds[refund].amount.minor();
                self.settle_refund(refund, ReversalOutcome::Reversed { reference: String::new() })?;
            }
            Step::Refuse(refund) => self.settle_refund(refund, ReversalOutcome::Refused { reason: String::new() })?,
            Step::Review => self.review()?,
            Step::Hold(step) => self.take_hold_step(step)?,
            Step::Deliver(request) => {
                self.requests.remove(&request);
                self.apply(request)?;
            }
            Step::Duplicate(request) => self.apply(request)?,
            Step::Edit { add, remove, store_credit } => {
                self.order.total += add;
                self.order.refunded += remove;
                let (refund_id, order_total) = (self.order.refunded, self.order.total);
                self.requests.insert(Request::Adjust { refund_id, order_total, amount: remove, store_credit });
            }
            Step::Record { amount, confirm } => {
                self.review()?;
                self.cash += i64::from(amount);
                self.account.record(self.next_payment(), money(amount));
                if confirm {
                    self.order.may_ship_unpaid = true;
                    self.account.accept();
                }
                self.review()?;
            }
            Step::PayBalance => {
                self.review()?;
                self.open_page()?;
            }
            Step::Cancel => {
                self.order.refund_requests += 1;
                self.requests.insert(Request::RefundAll(self.order.refund_requests));
            }
        }
        Ok(())
    }

    fn next_payment(&self) -> PaymentId {
        PaymentId(id(u8::try_from(self.account.payments.len()).expect("few payments")))
    }

    fn settle(&mut self, payment: usize, outcome: ChargeOutcome) {
        let payment = &mut self.account.payments[payment];
        if let ChargeOutcome::Captured { reference } = outcome {
            self.cash += payment.bill.as_ref().map_or(0, |bill| bill.amount.minor());
            payment.receive(reference);
        } else {
            payment.settle(&Ok(outcome));
        }
        self.needs_review = true;
    }

    fn settle_refund(&mut self, refund: usize, outcome: ReversalOutcome) -> Result<(), MoneyError> {
        let payment = self.payment_of(refund);
        self.needs_review = true;
        settle_refund(&mut self.account.payments[payment], &mut self.account.refunds[refund], &Ok(outcome)).map(drop)
    }

    fn open_page(&mut self) -> Result<(), MoneyError> {
        if self.payable() > 0 && !self.account.payments.iter().any(|it| it.processing && !it.is_settled()) {
            self.account.close_page();
            self.account.add(self.next_payment(), HOSTED, money(self.payable()));
        }
        self.review()
    }

    fn apply(&mut self, request: Request) -> Result<(), MoneyError> {
        match request {
            Request::RefundAll(nth) => {
                let request = RefundRequest { requested_by: EventId(id(nth)), reason: String::new() };
                (self.account.payments[0].refund_request, self.needs_review) = (Some(request), true);
            }
            Request::Adjust { refund_id, order_total, amount, store_credit } => {
                let (had_page, billed) = (self.account.open_page().is_some(), self.account.billed);
                self.review()?;
                self.account.raise(money(order_total))?;
                if amount > 0 && self.handled.insert(refund_id) {
                    self.credit(refund_id, amount, store_credit.then_some(RefundDestination::StoreCredit))?;
                }
                self.review()?;
                let account = &self.account;
                if (had_page || account.billed != billed)
                    && !account.checkout().is_manual()
                    && account.open_page().is_none()
                {
                    self.open_page()?;
                }
            }
        }
        Ok(())
    }

    fn credit(&mut self, refund_id: u8, amount: u8, destination: Option<RefundDestination>) -> Result<(), MoneyError> {
        // If the order is still sold, a refusal shows as money that does not add up.
        let Ok(split) = self.account.split(money(amount), destination) else { return Ok(()) };
        let request = ItemRefundRequested {
            order_id: self.account.checkout().order_id,
            refund_id: RefundId(id(refund_id)),
            amount: money(amount),
            reason: String::new(),
            asked_by: self.account.checkout().user_id,
            record_later: false,
            order_total: None,
            destination,
            gift_cards_sold: Vec::new(),
        };
        let known = self.account.refunds.len();
        self.account.credit(&request, &split)?;
        let made = self.account.refunds[known..].iter().filter(|refund| refund.status == RefundStatus::Succeeded);
        self.cash -= made.map(|refund| refund.amount.minor()).sum::<i64>();
        self.broken = self.broken.or(self.wrong_with_split(&split, destination));
        Ok(())
    }

    fn review(&mut self) -> Result<(), MoneyError> {
        self.account.review()?;
        self.needs_review = false;
        for effect in std::mem::take(&mut self.account.effects) {
            self.broken = self.broken.or(self.wrong_with_effect(effect));
            match effect {
                Effect::Accept => self.order.accepted = true,
                Effect::Fail => self.order.failed = true,
                Effect::AllRefunded(_) => self.order.cancelled = true,
                Effect::ClosePage(_) | Effect::Refunded(_) | Effect::Credit { .. } => {}
            }
        }
        Ok(())
    }
}
