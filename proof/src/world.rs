//! The state of the checkout model: the tables that affect decisions, the messages in flight, and the work in progress.
//! A crash discards a process's work in progress, and a commit is one atomic step.

use std::collections::{BTreeMap, BTreeSet};

use cart::pricing::discounts::model::Redemption;
use cart_client::CartStatus;
use orders::checkout::saga::State;
use payments_client::{PaymentStatus, RefundStatus};

use crate::message::{Kind, Message, Service};
use crate::setup::{Method, Setup};

/// The state of the whole shop at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct World {
    /// Cart rows, by cart number.
    pub carts: Vec<CartRow>,
    /// The counter of the discount code.
    pub used: i16,
    /// Redemptions of the discount code, by order number. Empty if there is no code.
    pub redemptions: Vec<Option<Redemption>>,
    /// Available stock, by product number.
    pub shelf: Vec<i16>,
    /// Stock reservations, by order number.
    pub holds: Vec<Option<ReservationRow>>,
    /// Saga states, by order number.
    pub sagas: Vec<Option<State>>,
    /// Payment rows, by order number.
    pub payments: Vec<Option<PaymentRow>>,
    /// The payment provider's or the bank's ledger, by order number: the outcome of each charge's idempotency key.
    pub charges: Vec<Vec<ChargeEntry>>,
    /// The amounts that the provider refunded, by order number and idempotency key.
    pub reversals: BTreeMap<(u8, u8), u8>,
    /// Outbox and idempotency records, by service.
    pub tables: [Tables; 4],
    /// The number of queued copies of each message, by service.
    pub queues: [BTreeMap<Message, u8>; 4],
    /// Dead letters.
    pub parked: BTreeSet<(Service, Message)>,
    /// The messages that relays have claimed, by service and relay.
    pub relays: [Vec<Option<Carried>>; 4],
    /// The tasks that payment workers have claimed, by worker.
    pub workers: Vec<Option<Task>>,
    /// The orders that were acknowledged to their shoppers.
    pub acknowledged: BTreeSet<u8>,
    /// All events that were ever committed.
    pub recorded: BTreeSet<Message>,
    /// How often each consumer committed the effect of each event, capped at 2.
    pub applied: BTreeMap<(Service, Message), u8>,
    /// The remaining budget of faults, deadlines and user commands.
    pub left: Budget,
}

/// How many more times each kind of disruption can occur.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Budget {
    /// Crashes, lost and duplicated messages, and leases that expire early.
    pub faults: u8,
    /// Deadlines that pass without a fault.
    pub deadlines: u8,
    /// User commands: cancellations, shipments and refunds. Late payments count too.
    pub commands: u8,
}

/// A row of `cart.carts`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CartRow {
    /// The cart's status.
    pub status: CartStatus,
    /// The order that the cart is being, or was, checked out as.
    pub order: Option<u8>,
}

/// A row of `catalog.order_holds`: an order's stock reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ReservationRow {
    /// The order's lines are reserved.
    Held,
    /// The order's lines are sold.
    Committed,
    /// The reservation was refused.
    Refused,
    /// The reservation was released.
    Released {
        /// False for a tombstone: nothing had been reserved.
        was_held: bool,
    },
}

/// A row of `payments.payments`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct PaymentRow {
    /// The payment's status.
    pub status: PaymentStatus,
    /// How the shopper pays. `Card` for a tombstone.
    pub method: Method,
    /// The state of the hosted page, if there is one.
    pub page: Page,
    /// Whether the deadline of a hosted payment has passed.
    pub overdue: bool,
    /// Whether the provider has reported that the payment is delayed.
    pub processing: bool,
    /// Whether the money arrived after the payment had failed.
    pub late: bool,
    /// False for a tombstone: the order was cancelled before its payment was requested.
    pub billed: bool,
    /// Whether the order has requested a refund.
    pub called_off: bool,
    /// The captured amount.
    pub captured: u8,
    /// The sum of the pending and succeeded refunds.
    pub promised: u8,
    /// The sum of the succeeded refunds.
    pub refunded: u8,
    /// The payment's rows in `payments.refunds`.
    pub refunds: Vec<RefundRow>,
    /// The worker that holds the lease for calling the provider.
    pub lease: Option<u8>,
}

/// The payments service's record of a hosted page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Page {
    /// No page is stored, so the shopper cannot pay.
    Unknown,
    /// The page was open at the last read, and no call is due.
    Waiting,
    /// Another read is due.
    Prompted,
}

/// A row of `payments.refunds`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct RefundRow {
    /// The refund's amount.
    pub amount: u8,
    /// The refund's status.
    pub status: RefundStatus,
    /// The worker that holds the lease for calling the provider.
    pub lease: Option<u8>,
}

/// The provider's record for one idempotency key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ChargeEntry {
    /// The charge was captured.
    Captured,
    /// The result of a delayed payment is open. It cannot be voided.
    Processing,
    /// The charge was declined.
    Declined,
    /// The charge was voided before any capture.
    Voided,
}

/// The tables that every service's schema has.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Tables {
    /// Unsent events, and the relay that holds the lease of each.
    pub outbox: BTreeMap<Message, Option<u8>>,
    /// Idempotency records.
    pub handled: BTreeSet<Message>,
    /// Events whose effect is committed but that are not in the outbox yet. Empty unless a `Mistake` is enabled.
    pub unrecorded: BTreeSet<Message>,
}

/// A message that a relay has claimed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Carried {
    /// The claimed message.
    pub message: Message,
    /// Whether the broker confirmed the message; `None` until it is published.
    pub confirmed: Option<bool>,
}

/// A provider call that a payment worker has claimed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Task {
    /// The order's number.
    pub order: u8,
    /// The call to make.
    pub call: Call,
    /// The provider's response; `None` until the call is made.
    pub response: Option<ProviderResponse>,
}

/// A call to the provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Call {
    /// Charges the customer.
    Charge,
    /// Looks up the charge's outcome, and voids the charge if it has none.
    Void,
    /// Carries out the refund with this index.
    Reverse(u8),
}

/// The result of a provider call.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ProviderResponse {
    /// The provider's record of the charge.
    Charge(ChargeEntry),
    /// The hosted page is open and unpaid.
    Open,
    /// The refund succeeded.
    Reversed,
    /// No response arrived.
    UnknownOutcome,
}

/// Every order costs this much, in minor units.
pub const PRICE: u8 = 10;

impl World {
    /// Returns the initial state.
    pub fn new(setup: &Setup, replicas: Replicas, left: Budget) -> World {
        let orders = setup.orders.len();
        World {
            carts: vec![CartRow { status: CartStatus::Active, order: None }; setup.carts()],
            used: 0,
            redemptions: vec![None; if setup.code_limit.is_some() { orders } else { 0 }],
            shelf: setup.stock.iter().map(|units| i16::from(*units)).collect(),
            holds: vec![None; orders],
            sagas: vec![None; orders],
            payments: vec![None; orders],
            charges: vec![Vec::new(); orders],
            reversals: BTreeMap::new(),
            tables: Default::default(),
            queues: Default::default(),
            parked: BTreeSet::new(),
            relays: std::array::from_fn(|_| vec![None; replicas.relays]),
            workers: vec![None; replicas.workers],
            acknowledged: BTreeSet::new(),
            recorded: BTreeSet::new(),
            applied: BTreeMap::new(),
            left,
        }
    }

    /// Returns a service's tables.
    pub fn tables_of(&mut self, service: Service) -> &mut Tables {
        &mut self.tables[service as usize]
    }

    /// Creates new events for an order, each with the next sequence number of its kind.
    pub fn name(&self, order: u8, kinds: &[Kind]) -> Vec<Message> {
        let mut named: Vec<Message> = Vec::with_capacity(kinds.len());
        for kind in kinds {
            let same = |message: &&Message| message.order == order && message.kind == *kind;
            let known = self.recorded.iter().filter(same).count() + named.iter().filter(same).count();
            named.push(Message { order, kind: *kind, nth: u8::try_from(known).unwrap_or(u8::MAX) });
        }
        named
    }

    /// Writes events to the outbox, in the transaction that caused them.
    pub fn record(&mut self, service: Service, events: &[Message]) {
        for event in events {
            self.recorded.insert(*event);
            self.tables_of(service).outbox.insert(*event, None);
        }
    }

    /// Adds a copy of the message to each consumer's queue.
    pub fn publish(&mut self, message: Message) {
        for service in message.kind.consumers() {
            let copies = self.queues[*service as usize].entry(message).or_default();
            *copies = copies.saturating_add(1);
        }
    }

    /// Removes one copy of a message from a queue.
    pub fn acknowledge(&mut self, service: Service, message: Message) {
        let queue = &mut self.queues[service as usize];
        match queue.get_mut(&message) {
            Some(copies) if *copies > 1 => *copies -= 1,
            _ => {
                queue.remove(&message);
            }
        }
    }

    /// Returns the net amount that the provider holds for an order: captured minus refunded.
    pub fn kept(&self, order: usize) -> i16 {
        let taken = self.charges[order].iter().filter(|entry| **entry == ChargeEntry::Captured).count();
        let back: i16 = self
            .reversals
            .iter()
            .filter(|((of, _), _)| usize::from(*of) == order)
            .map(|(_, amount)| i16::from(*amount))
            .sum();
        i16::from(PRICE) * i16::try_from(taken).unwrap_or(i16::MAX) - back
    }

    /// Whether all work has finished: no messages, claims, payments or refunds are pending.
    pub fn is_quiet(&self) -> bool {
        self.tables.iter().all(|tables| tables.outbox.is_empty() && tables.unrecorded.is_empty())
            && self.queues.iter().all(BTreeMap::is_empty)
            && self.relays.iter().flatten().all(Option::is_none)
            && self.workers.iter().all(Option::is_none)
            && self.payments.iter().flatten().all(|payment| {
                let decided = !matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Authorized);
                decided && payment.refunds.iter().all(|refund| refund.status != RefundStatus::Pending)
            })
    }
}

/// The number of concurrent replicas.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Replicas {
    /// Outbox relays per service.
    pub relays: usize,
    /// Payment workers.
    pub workers: usize,
}
