//! Model check of every interleaving of one saga with the other services, using the production transition function.
//!
//! A sent message may arrive at any later time, repeatedly or never, which covers duplicates, reordering, loss and
//! unbounded delay. Products, payments and cart follow their contracts: they reply again to a repeated request, and
//! remember what was cancelled. User commands and deadlines can occur at any time. The shopper may pay at once, much later,
//! never, or after the payment has failed.

use std::collections::{BTreeSet, HashMap, VecDeque};

use orders::checkout::saga::{self, Command, Compensating, Compensation, Ending, Illegal, Input, State, Transition};
use stateright::{Checker, Expectation, HasDiscoveries, Model, Property};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Message {
    CheckoutInitiated,
    OrderPlaced,
    PaymentRequested,
    OrderConfirmed,
    RefundRequested,
    ReleaseRequested,
    ReopenRequested,
    StockReserved,
    StockRefused,
    StockReleased,
    PaymentProcessed,
    PaymentFailed,
    Refunded,
    PartlyRefunded,
    CartReopened,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Stock {
    Unknown,
    Reserved,
    Refused,
    Committed,
    /// Released or never reserved. No later reservation is possible.
    Released,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Money {
    Unknown,
    /// The intent is stored; the provider's result is unknown, or the shopper has yet to pay.
    Pending,
    /// Pending, and the order has requested a refund of anything that is captured.
    PendingCancelled,
    Captured,
    /// Staff refunded part of it.
    PartlyReturned,
    /// Staff refunded all of it, although the order stays confirmed.
    RefundedByStaff,
    /// The refund is under way.
    CapturedCancelled,
    Declined,
    /// Nothing was captured, and nothing ever will be.
    Cancelled,
    /// The money arrived after the payment had failed, and its refund is under way.
    Late,
    /// Refunded, or flagged for staff to send back.
    Returned,
}

impl Money {
    fn is_kept(self) -> bool {
        matches!(self, Money::Captured | Money::PartlyReturned | Money::CapturedCancelled)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Cart {
    CheckingOut,
    Ordered,
    Active,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct World {
    saga: State,
    stock: Stock,
    money: Money,
    cart: Cart,
    captures: u8,
    has_parcel: bool,
    sent: BTreeSet<Message>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Action {
    /// A message arrives, for the first time or again.
    Arrive(Message),
    /// OrderPlaced arrives and the stock cannot be reserved.
    RefuseStock,
    /// The provider captures, the shopper pays on its page, or staff mark a transfer as paid.
    Capture,
    /// Money arrives for a page that has expired, or by transfer for an order that has ended.
    PayLate,
    /// The provider declines, or its page expires.
    Decline,
    /// The provider completes the refund.
    CompleteRefund,
    /// Staff refund part of the payment.
    RefundPart,
    /// Staff refund all of it.
    RefundAll,
    /// A deadline passes, or a user sends a command.
    External(Input),
}

impl Action {
    /// Whether the action eventually happens without a user.
    fn is_automatic(self) -> bool {
        use Input::{Cancel, CancelOnlyParcel, CancelParcel, Deliver, Retry, Ship, ShipPart};
        !matches!(
            self,
            Action::Capture
                | Action::PayLate
                | Action::RefundPart
                | Action::RefundAll
                | Action::External(Cancel | ShipPart | Ship | CancelParcel | CancelOnlyParcel | Deliver | Retry)
        )
    }
}

/// Whether products and payments remember cancelled orders.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Memory {
    Kept,
    /// A release or refund that finds nothing leaves no tombstone.
    NoTombstones,
}

type Next = fn(&State, Input) -> Result<Transition, Illegal>;

struct Shop {
    next: Next,
    memory: Memory,
}

const SHOP: Shop = Shop { next: saga::next, memory: Memory::Kept };

impl Shop {
    /// Applies a message or user command to the saga.
    fn feed(&self, world: &mut World, input: Input) {
        let Ok(transition) = (self.next)(&world.saga, input) else { return };
        world.saga = transition.to;
        world.has_parcel |= matches!(input, Input::ShipPart | Input::Ship);
        world.has_parcel &= input != Input::CancelOnlyParcel;
        world.sent.extend(transition.commands.iter().filter_map(|command| match command {
            Command::Place => Some(Message::OrderPlaced),
            Command::RequestPayment => Some(Message::PaymentRequested),
            Command::Confirm => Some(Message::OrderConfirmed),
            Command::Ask(Compensation::Refund) => Some(Message::RefundRequested),
            Command::Ask(Compensation::Release) => Some(Message::ReleaseRequested),
            Command::Ask(Compensation::Reopen) => Some(Message::ReopenRequested),
            Command::ExtendReservation
            | Command::Fail
            | Command::RollBack
            | Command::EndCancelled
            | Command::Ship
            | Command::Deliver => None,
        }));
    }

    fn arrive(&self, world: &mut World, message: Message) {
        match message {
            Message::CheckoutInitiated => self.feed(world, Input::CheckoutInitiated),
            Message::StockReserved => self.feed(world, Input::StockReserved),
            Message::StockRefused => self.feed(world, Input::StockRefused),
            Message::StockReleased => self.feed(world, Input::StockReleased),
            Message::PaymentProcessed => self.feed(world, Input::PaymentProcessed),
            Message::PaymentFailed => self.feed(world, Input::PaymentFailed),
            Message::Refunded => self.feed(world, Input::Refunded),
            Message::PartlyRefunded => self.feed(world, Input::PartlyRefunded),
            Message::CartReopened => self.feed(world, Input::CartReopened),
            Message::OrderPlaced => world.reserve(),
            Message::ReleaseRequested => world.release(self.memory),
            Message::PaymentRequested => world.request_payment(),
            Message::RefundRequested => world.request_refund(self.memory),
            Message::OrderConfirmed => {
                if world.stock == Stock::Reserved {
                    world.stock = Stock::Committed;
                }
                if world.cart == Cart::CheckingOut {
                    world.cart = Cart::Ordered;
                }
            }
            Message::ReopenRequested => {
                if world.cart == Cart::CheckingOut {
                    world.cart = Cart::Active;
                }
                world.sent.insert(Message::CartReopened);
            }
        }
    }
}

/// The other services.
impl World {
    fn reserve(&mut self) {
        let reply = match self.stock {
            Stock::Unknown => {
                self.stock = Stock::Reserved;
                Message::StockReserved
            }
            Stock::Reserved | Stock::Committed => Message::StockReserved,
            Stock::Refused => Message::StockRefused,
            Stock::Released => return,
        };
        self.sent.insert(reply);
    }

    fn release(&mut self, memory: Memory) {
        if !(memory == Memory::NoTombstones && self.stock == Stock::Unknown) {
            self.stock = Stock::Released;
        }
        self.sent.insert(Message::StockReleased);
    }

    fn request_payment(&mut self) {
        match self.money {
            Money::Unknown => self.money = Money::Pending,
            Money::Captured | Money::PartlyReturned => {
                self.sent.insert(Message::PaymentProcessed);
            }
            Money::Declined => {
                self.sent.insert(Message::PaymentFailed);
            }
            Money::RefundedByStaff | Money::Returned => {
                self.sent.insert(Message::Refunded);
            }
            Money::Pending | Money::PendingCancelled | Money::CapturedCancelled | Money::Cancelled | Money::Late => {}
        }
    }

    fn request_refund(&mut self, memory: Memory) {
        match self.money {
            Money::Late => {}
            Money::Pending | Money::PendingCancelled => self.money = Money::PendingCancelled,
            Money::Captured | Money::PartlyReturned | Money::CapturedCancelled => {
                self.money = Money::CapturedCancelled;
            }
            Money::Unknown | Money::Declined | Money::Cancelled => {
                if !(memory == Memory::NoTombstones && self.money == Money::Unknown) {
                    self.money = Money::Cancelled;
                }
                self.sent.insert(Message::Refunded);
            }
            Money::RefundedByStaff | Money::Returned => {
                self.sent.insert(Message::Refunded);
            }
        }
    }

    fn capture(&mut self) {
        self.captures += 1;
        if self.money == Money::Pending {
            self.money = Money::Captured;
            self.sent.insert(Message::PaymentProcessed);
        } else {
            self.money = Money::CapturedCancelled;
        }
    }

    fn decline(&mut self) {
        if self.money == Money::Pending {
            self.reply(Money::Declined, Message::PaymentFailed);
        } else {
            self.reply(Money::Cancelled, Message::Refunded);
        }
    }

    /// Sets the payment's state and sends its reply.
    fn reply(&mut self, money: Money, reply: Message) {
        self.money = money;
        self.sent.insert(reply);
    }

    fn is_sold(&self) -> bool {
        self.saga.is_sold()
    }

    /// Whether all money is returned and all stock released.
    fn is_compensated(&self) -> bool {
        !self.money.is_kept() && !matches!(self.stock, Stock::Reserved | Stock::Committed)
    }

    /// Whether no service has pending work for the order.
    fn is_settled(&self) -> bool {
        let money_is_decided = !matches!(self.money, Money::Pending | Money::PendingCancelled | Money::Late);
        let sold = self.is_sold() && self.stock == Stock::Committed && self.cart == Cart::Ordered;
        let compensated = matches!(self.saga, State::Compensated | State::Cancelled)
            && self.is_compensated()
            && self.cart != Cart::CheckingOut;
        money_is_decided && (sold || compensated)
    }
}

impl Model for Shop {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        vec![World {
            saga: State::Pending,
            stock: Stock::Unknown,
            money: Money::Unknown,
            cart: Cart::CheckingOut,
            captures: 0,
            has_parcel: false,
            sent: BTreeSet::from([Message::CheckoutInitiated]),
        }]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        actions.extend(world.sent.iter().copied().map(Action::Arrive));
        if world.stock == Stock::Unknown && world.sent.contains(&Message::OrderPlaced) {
            actions.push(Action::RefuseStock);
        }
        match world.money {
            Money::Pending | Money::PendingCancelled => actions.extend([Action::Capture, Action::Decline]),
            Money::CapturedCancelled | Money::Late => actions.push(Action::CompleteRefund),
            Money::Declined | Money::Cancelled if world.sent.contains(&Message::PaymentRequested) => {
                actions.push(Action::PayLate);
            }
            Money::Captured => actions.extend([Action::RefundPart, Action::RefundAll]),
            Money::PartlyReturned => actions.push(Action::RefundAll),
            Money::Unknown | Money::RefundedByStaff | Money::Declined | Money::Cancelled | Money::Returned => {}
        }
        let inputs = [Input::Deadline, Input::Cancel, Input::Ship, Input::Deliver, Input::Retry];
        let parcels = [Input::ShipPart, Input::CancelParcel, Input::CancelOnlyParcel];
        actions.extend(inputs.into_iter().chain(parcels).map(Action::External));
    }

    fn next_state(&self, before: &World, action: Action) -> Option<World> {
        let mut world = before.clone();
        match action {
            Action::Arrive(message) => self.arrive(&mut world, message),
            Action::RefuseStock => {
                world.stock = Stock::Refused;
                world.sent.insert(Message::StockRefused);
            }
            Action::Capture => world.capture(),
            Action::PayLate => {
                world.captures += 1;
                world.money = Money::Late;
            }
            Action::Decline => world.decline(),
            Action::CompleteRefund => world.reply(Money::Returned, Message::Refunded),
            Action::RefundPart => world.reply(Money::PartlyReturned, Message::PartlyRefunded),
            Action::RefundAll => world.reply(Money::RefundedByStaff, Message::Refunded),
            Action::External(input) => self.feed(&mut world, input),
        }
        (world != *before).then_some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("at most one capture", |_, world: &World| world.captures <= 1),
            Property::always("a sold order is paid and reserved", |_, world: &World| {
                let paid = matches!(world.money, Money::Captured | Money::PartlyReturned | Money::RefundedByStaff);
                let reserved = matches!(world.stock, Stock::Reserved | Stock::Committed);
                !world.is_sold() || paid && reserved
            }),
            Property::always("a compensated order keeps nothing", |_, world: &World| {
                world.saga != State::Compensated || world.is_compensated() && world.cart == Cart::Active
            }),
            // Only OrderConfirmed may still be in flight: the cart of a cancelled sale stays ordered.
            Property::always("a cancelled order keeps nothing", |_, world: &World| {
                let released = world.cart != Cart::CheckingOut || world.sent.contains(&Message::OrderConfirmed);
                world.saga != State::Cancelled || world.is_compensated() && released
            }),
            Property::always("no sale without a capture", |_, world: &World| {
                world.stock != Stock::Committed || world.captures == 1
            }),
            Property::always("only reserved stock is confirmed", |_, world: &World| {
                !world.sent.contains(&Message::OrderConfirmed)
                    || !matches!(world.stock, Stock::Unknown | Stock::Refused)
            }),
            Property::always("a sold order's cart is never reopened", |_, world: &World| {
                !world.is_sold() || world.cart != Cart::Active
            }),
            Property::always("an order with a parcel stays sold", |_, world: &World| {
                !world.has_parcel || world.is_sold()
            }),
            Property::sometimes("delivered", |_, world: &World| world.saga == State::Delivered),
            Property::sometimes("compensated", |_, world: &World| world.saga == State::Compensated),
            Property::sometimes("cancelled after the capture", |_, world: &World| {
                world.saga == State::Cancelled && world.captures == 1
            }),
            Property::sometimes("paid after the end", |_, world: &World| {
                world.saga == State::Compensated && world.money == Money::Late
            }),
            Property::sometimes("stuck", |_, world: &World| matches!(world.saga, State::Stuck(..))),
        ]
    }
}

/// Returns the number of states, and a state that cannot settle without a user, if there is one.
fn explore(shop: &Shop) -> (usize, Option<World>) {
    let mut known: HashMap<World, usize> = HashMap::new();
    let mut worlds: Vec<World> = Vec::new();
    let mut before: Vec<Vec<usize>> = Vec::new();
    let mut todo: VecDeque<usize> = VecDeque::new();
    let mut settling: VecDeque<usize> = VecDeque::new();
    let mut enter = |world: World, worlds: &mut Vec<World>, before: &mut Vec<Vec<usize>>| {
        *known.entry(world.clone()).or_insert_with(|| {
            worlds.push(world);
            before.push(Vec::new());
            worlds.len() - 1
        })
    };
    for world in shop.init_states() {
        todo.push_back(enter(world, &mut worlds, &mut before));
    }
    while let Some(at) = todo.pop_front() {
        if worlds[at].is_settled() {
            settling.push_back(at);
        }
        for (action, world) in shop.next_steps(&worlds[at].clone()) {
            let seen = worlds.len();
            let to = enter(world, &mut worlds, &mut before);
            if to == seen {
                todo.push_back(to);
            }
            if action.is_automatic() {
                before[to].push(at);
            }
        }
    }
    let mut settles = vec![false; worlds.len()];
    while let Some(at) = settling.pop_front() {
        if !std::mem::replace(&mut settles[at], true) {
            settling.extend(before[at].iter().filter(|from| !settles[**from]));
        }
    }
    let lost = settles.iter().position(|settles| !settles).map(|at| worlds[at].clone());
    (worlds.len(), lost)
}

#[test]
fn no_interleaving_loses_money_stock_or_cart() {
    let checker = SHOP.checker().threads(2).spawn_bfs().join();
    println!("{} states, {} steps deep", checker.unique_state_count(), checker.max_depth());
    checker.assert_properties();
}

#[test]
fn every_state_can_settle_without_manual_action() {
    let (states, lost) = explore(&SHOP);
    println!("{states} states");
    assert_eq!(lost, None);
}

/// Builds a transition function with one injected bug.
macro_rules! mutant {
    ($state:pat, $input:pat => $transition:expr) => {
        |state, input| match (state, input) {
            ($state, $input) => $transition,
            _ => saga::next(state, input),
        }
    };
}

fn compensate(ending: Ending, pending: &[Compensation]) -> Result<Transition, Illegal> {
    let progress = Compensating { pending: pending.to_vec(), asked: 1 };
    Ok(Transition { to: State::Compensating(ending, progress), commands: vec![Command::Ask(pending[0])] })
}

fn transition_to(to: State, command: Command) -> Result<Transition, Illegal> {
    Ok(Transition { to, commands: vec![command] })
}

/// Shows that the properties can fail: each of these bugs violates one.
#[test]
fn the_model_check_detects_injected_bugs() {
    let mistakes: [(&str, Next); 9] = [
        (
            "a partly shipped order is cancelled",
            mutant!(State::PartlyShipped, Input::Cancel =>
                compensate(Ending::Cancellation, &[Compensation::Refund, Compensation::Release])),
        ),
        (
            "an unknown payment is taken for a failed one",
            mutant!(State::InventoryReserved, Input::Deadline =>
                compensate(Ending::Failure, &[Compensation::Release, Compensation::Reopen])),
        ),
        (
            "a cancelled sale keeps its stock",
            mutant!(State::Confirmed, Input::Cancel => compensate(Ending::Cancellation, &[Compensation::Refund])),
        ),
        (
            "a cancelled sale keeps its money",
            mutant!(State::Confirmed, Input::Cancel => compensate(Ending::Cancellation, &[Compensation::Release])),
        ),
        (
            "stock that may be reserved is not released",
            mutant!(State::CartValidated, Input::Deadline => compensate(Ending::Failure, &[Compensation::Reopen])),
        ),
        (
            "the cart is forgotten",
            mutant!(State::CartValidated, Input::Cancel => compensate(Ending::Cancellation, &[Compensation::Release])),
        ),
        (
            "a late payment revives the order",
            mutant!(State::Compensating(..), Input::PaymentProcessed =>
                transition_to(State::Confirmed, Command::Confirm)),
        ),
        (
            "a late reservation revives the order",
            mutant!(State::Compensating(..), Input::StockReserved =>
                transition_to(State::InventoryReserved, Command::RequestPayment)),
        ),
        (
            "the deadline ends a compensation",
            mutant!(State::Compensating(..), Input::Deadline => transition_to(State::Compensated, Command::RollBack)),
        ),
    ];
    for (mistake, next) in mistakes {
        assert!(is_caught(Shop { next, ..SHOP }), "not found: {mistake}");
    }
    assert!(is_caught(Shop { memory: Memory::NoTombstones, ..SHOP }), "not found: peers without tombstones");
}

fn is_caught(shop: Shop) -> bool {
    let properties = shop.properties();
    let checker = shop.checker().finish_when(HasDiscoveries::AnyFailures).spawn_bfs().join();
    let mut invariants = properties.iter().filter(|property| property.expectation == Expectation::Always);
    invariants.any(|invariant| checker.discovery(invariant.name).is_some())
}

#[test]
fn the_exploration_finds_dead_ends() {
    let next: Next = |state, input| match (state, input) {
        (State::Compensating(..) | State::Stuck(..), Input::Refunded) => {
            Ok(Transition { to: state.clone(), commands: Vec::new() })
        }
        _ => saga::next(state, input),
    };
    assert!(explore(&Shop { next, ..SHOP }).1.is_some(), "a saga that ignores refunds never ends");
}
