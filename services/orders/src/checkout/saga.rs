//! The checkout saga: one pure function from a state and an input to the next state and its commands.
//!
//! Production code, the simulation and the model check all call [`next`]. Payment is the pivot: a failure before it is
//! compensated, and everything after it is retried until it succeeds. Compensations run one at a time, in reverse step
//! order. Each is an idempotent request, and the other service replies to every attempt.

use domain::OrderStatus;

/// A compensation: the action that reverses one step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, domain::Named)]
#[named(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Compensation {
    /// The payments service refunds what it captured, and captures nothing more.
    Refund,
    /// The products service releases the reserved or sold stock, and reserves nothing more.
    Release,
    /// The cart service reactivates the cart.
    Reopen,
}

/// Progress of a saga's compensations.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Compensating {
    /// Pending compensations, in execution order. Never empty.
    pub pending: Vec<Compensation>,
    /// Number of attempts at `pending[0]`; at least 1.
    pub asked: u8,
}

/// Why an order is being compensated, which determines its final status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Ending {
    /// It failed: `FAILED`, then `COMPENSATED`.
    Failure,
    /// It was cancelled: `CANCELLING`, then `CANCELLED`.
    Cancellation,
}

/// Saga state. There is no `PAYMENT_PROCESSED` state, because an order passes through that status to `CONFIRMED` in one
/// transaction.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum State {
    /// The order is stored; waiting for the cart's checkout event.
    Pending,
    /// `OrderPlaced` is published; waiting for the stock reservation.
    CartValidated,
    /// `PaymentRequested` is published; waiting for the payment result.
    InventoryReserved,
    /// Paid, or to be paid later.
    Confirmed,
    /// Paid, and some units are shipped while others are not. The order's status is still `CONFIRMED`.
    PartlyShipped,
    /// Shipped to the customer: no unit is left to ship.
    Shipped,
    /// Delivered. Final, except for an exchange.
    Delivered,
    /// A compensation is requested; waiting for its result.
    Compensating(Ending, Compensating),
    /// A compensation got no reply after [`MAX_ASKED`] attempts. Logged as an error; an admin can retry it.
    Stuck(Ending, Compensating),
    /// Failed and fully compensated. Final.
    Compensated,
    /// Cancelled and fully compensated. Final.
    Cancelled,
}

impl State {
    /// Returns the status that the shopper sees. A stuck saga's order appears as failed or cancelling.
    pub fn order_status(&self) -> OrderStatus {
        match self {
            State::Pending => OrderStatus::Pending,
            State::CartValidated => OrderStatus::CartValidated,
            State::InventoryReserved => OrderStatus::InventoryReserved,
            State::Confirmed | State::PartlyShipped => OrderStatus::Confirmed,
            State::Shipped => OrderStatus::Shipped,
            State::Delivered => OrderStatus::Delivered,
            State::Compensating(Ending::Failure, _) | State::Stuck(Ending::Failure, _) => OrderStatus::Failed,
            State::Compensating(Ending::Cancellation, _) | State::Stuck(Ending::Cancellation, _) => {
                OrderStatus::Cancelling
            }
            State::Compensated => OrderStatus::Compensated,
            State::Cancelled => OrderStatus::Cancelled,
        }
    }

    /// Returns the name stored in `saga_states.status`: the order status, or `STUCK`.
    pub fn name(&self) -> &'static str {
        if matches!(self, State::Stuck(..)) { "STUCK" } else { self.order_status().as_str() }
    }

    /// Returns the pending compensations, in execution order.
    pub fn pending(&self) -> &[Compensation] {
        match self {
            State::Compensating(_, progress) | State::Stuck(_, progress) => &progress.pending,
            State::Pending
            | State::CartValidated
            | State::InventoryReserved
            | State::Confirmed
            | State::PartlyShipped
            | State::Shipped
            | State::Delivered
            | State::Compensated
            | State::Cancelled => &[],
        }
    }

    /// Returns whether the order is paid, and is not being cancelled.
    pub fn is_sold(&self) -> bool {
        matches!(self, State::Confirmed | State::PartlyShipped | State::Shipped | State::Delivered)
    }

    /// Returns whether the saga is waiting for nothing and has no pending compensation.
    pub fn is_at_rest(&self) -> bool {
        match self {
            State::Confirmed
            | State::PartlyShipped
            | State::Shipped
            | State::Delivered
            | State::Compensated
            | State::Cancelled => true,
            State::Pending
            | State::CartValidated
            | State::InventoryReserved
            | State::Compensating(..)
            | State::Stuck(..) => false,
        }
    }
}

/// Saga input: an event from another service, a user command or a deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Input {
    /// The cart checked out.
    CheckoutInitiated,
    /// Stock is reserved for all lines.
    StockReserved,
    /// The stock reservation was rejected permanently.
    StockRefused,
    /// The payment is captured.
    PaymentProcessed,
    /// The payment failed permanently; nothing is captured.
    PaymentFailed,
    /// The payment is fully refunded.
    Refunded,
    /// The payment is partially refunded, or a refund was returned to the shop.
    PartlyRefunded,
    /// The payment's result will take days.
    PaymentDelayed,
    /// The balance has changed, or a gift card was issued.
    PaymentUpdated,
    /// The order's reserved or sold stock is released.
    StockReleased,
    /// Some of the order's units are back in stock.
    Restocked,
    /// The cart is active again.
    CartReopened,
    /// The shopper or an admin cancels the order.
    Cancel,
    /// An admin ships a parcel, and units are left to ship.
    ShipPart,
    /// An admin ships the last units, or cancels them after a parcel has left.
    Ship,
    /// An admin cancels a parcel, and another one remains.
    CancelParcel,
    /// An admin cancels the only parcel.
    CancelOnlyParcel,
    /// An exchange adds units to a delivered order.
    AddUnits,
    /// An admin marks the order as delivered.
    Deliver,
    /// The current state's deadline has passed.
    Deadline,
    /// An admin retries a stuck saga.
    Retry,
}

impl Input {
    /// Every input.
    pub const ALL: [Input; 21] = [
        Input::CheckoutInitiated,
        Input::StockReserved,
        Input::StockRefused,
        Input::PaymentProcessed,
        Input::PaymentFailed,
        Input::Refunded,
        Input::PartlyRefunded,
        Input::PaymentDelayed,
        Input::PaymentUpdated,
        Input::StockReleased,
        Input::Restocked,
        Input::CartReopened,
        Input::Cancel,
        Input::ShipPart,
        Input::Ship,
        Input::CancelParcel,
        Input::CancelOnlyParcel,
        Input::AddUnits,
        Input::Deliver,
        Input::Deadline,
        Input::Retry,
    ];
}

/// Output of a transition. Each command becomes one event in the outbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// `OrderPlaced`: reserve the stock.
    Place,
    /// `PaymentRequested`: capture the payment.
    RequestPayment,
    /// `ReservationExtensionRequested`: keep the stock for a delayed payment.
    ExtendReservation,
    /// `OrderConfirmed`: commit the stock reservation and mark the cart as ordered.
    Confirm,
    /// OrderFailed.
    Fail,
    /// RefundRequested, ReleaseRequested or ReopenRequested.
    Ask(Compensation),
    /// OrderRolledBack.
    RollBack,
    /// OrderCancelled.
    EndCancelled,
    /// OrderShipped.
    Ship,
    /// OrderDelivered.
    Deliver,
}

/// Result of applying an input to a state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transition {
    /// The new state.
    pub to: State,
    /// Commands to publish, in order.
    pub commands: Vec<Command>,
}

/// Error for a user command that the current state does not allow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Illegal;

/// Maximum attempts at a compensation before the saga is stuck.
pub const MAX_ASKED: u8 = 10;

/// Computes the transition for an input. Events never fail: late, duplicate and out-of-order ones mostly leave the
/// state unchanged. User commands can be [`Illegal`].
pub fn next(state: &State, input: Input) -> Result<Transition, Illegal> {
    use Input::*;
    use State::*;
    match (state, input) {
        // ---- happy path ----
        (Pending, CheckoutInitiated) => go(CartValidated, &[Command::Place]),
        (CartValidated, StockReserved) => go(InventoryReserved, &[Command::RequestPayment]),
        (InventoryReserved, PaymentDelayed) => go(InventoryReserved, &[Command::ExtendReservation]),
        (InventoryReserved, PaymentProcessed) => go(Confirmed, &[Command::Confirm]),
        (Confirmed | PartlyShipped, Input::Ship) => go(Shipped, &[Command::Ship]),
        (Shipped, Input::Deliver) => go(Delivered, &[Command::Deliver]),

        // ---- parcels: while one is on its way, only single units can be cancelled, which needs no saga step ----
        (Confirmed | PartlyShipped, ShipPart) | (PartlyShipped | Shipped, CancelParcel) => go(PartlyShipped, &[]),
        (PartlyShipped | Shipped, CancelOnlyParcel) => go(Confirmed, &[]),
        (Delivered, AddUnits) => go(PartlyShipped, &[]),
        (PartlyShipped, Cancel) | (_, AddUnits) => Err(Illegal),

        // ---- failures: compensate every step that ran or may have run ----
        (CartValidated, StockRefused) => fail(&[Compensation::Reopen]),
        (InventoryReserved, PaymentFailed) => fail(&[Compensation::Release, Compensation::Reopen]),
        (Pending, Deadline) => fail(&[Compensation::Reopen]),
        (CartValidated, Deadline) => fail(&[Compensation::Release, Compensation::Reopen]),
        // The payment's outcome is unknown, so request a refund: payments returns anything it captured.
        (InventoryReserved, Deadline) => fail(&[Compensation::Refund, Compensation::Release, Compensation::Reopen]),

        // ---- cancellation: likewise; after the sale the cart stays ordered ----
        (Pending, Cancel) => cancel(&[Compensation::Reopen]),
        (CartValidated, Cancel) => cancel(&[Compensation::Release, Compensation::Reopen]),
        (InventoryReserved, Cancel) => cancel(&[Compensation::Refund, Compensation::Release, Compensation::Reopen]),
        // Stock is released only by a compensation. If a confirmed order sees a release, its cancellation was lost when
        // the database reverted to an older state. Its stock is gone, so cancel it again.
        (Confirmed, Cancel | StockReleased) => cancel(&[Compensation::Refund, Compensation::Release]),
        (Compensating(Ending::Cancellation, _) | Stuck(Ending::Cancellation, _) | Cancelled, Cancel) => stay(state),
        (Compensating(Ending::Failure, _) | Stuck(Ending::Failure, _) | Compensated | Shipped | Delivered, Cancel) => {
            Err(Illegal)
        }

        // ---- compensation: each reply starts the next one or ends the saga ----
        (Compensating(ending, progress) | Stuck(ending, progress), Refunded) => {
            complete(state, *ending, progress, Compensation::Refund)
        }
        (Compensating(ending, progress) | Stuck(ending, progress), StockReleased) => {
            complete(state, *ending, progress, Compensation::Release)
        }
        (Compensating(ending, progress) | Stuck(ending, progress), CartReopened) => {
            complete(state, *ending, progress, Compensation::Reopen)
        }
        (Compensating(ending, progress), Deadline) => ask_again(*ending, progress),
        (Stuck(ending, progress), Retry) => {
            let progress = self::Compensating { pending: progress.pending.clone(), asked: 1 };
            let ask = Command::Ask(progress.pending[0]);
            go(State::Compensating(*ending, progress), &[ask])
        }

        // ---- a late capture is refunded; payments accepts repeated requests ----
        (Compensating(_, progress) | Stuck(_, progress), PaymentProcessed)
            if progress.pending.contains(&Compensation::Refund) =>
        {
            stay(state)
        }
        (Compensating(..) | Stuck(..) | Compensated | Cancelled, PaymentProcessed) => {
            go(state.clone(), &[Command::Ask(Compensation::Refund)])
        }

        // ---- user commands that come too early or too late ----
        (
            Pending | CartValidated | InventoryReserved | Compensating(..) | Stuck(..) | Compensated | Cancelled,
            ShipPart | Input::Ship | CancelParcel | CancelOnlyParcel | Input::Deliver,
        )
        | (Confirmed, CancelParcel | CancelOnlyParcel | Input::Deliver)
        | (PartlyShipped, Input::Deliver)
        | (Shipped, ShipPart | Input::Ship)
        | (Delivered, ShipPart | Input::Ship | CancelParcel | CancelOnlyParcel | Input::Deliver)
        | (
            Pending | CartValidated | InventoryReserved | Confirmed | PartlyShipped | Shipped | Delivered
            | Compensating(..) | Compensated | Cancelled,
            Retry,
        ) => Err(Illegal),

        // ---- duplicate, late or out-of-order events that change nothing ----
        (
            Pending,
            StockReserved | StockRefused | PaymentProcessed | PaymentFailed | Refunded | PartlyRefunded | StockReleased
            | CartReopened,
        )
        | (
            CartValidated,
            CheckoutInitiated | PaymentProcessed | PaymentFailed | Refunded | PartlyRefunded | StockReleased
            | CartReopened,
        )
        | (
            InventoryReserved,
            CheckoutInitiated | StockReserved | StockRefused | Refunded | PartlyRefunded | StockReleased | CartReopened,
        )
        | (
            Confirmed | PartlyShipped | Shipped | Delivered,
            CheckoutInitiated | StockReserved | StockRefused | PaymentProcessed | PaymentFailed | Refunded
            | PartlyRefunded | CartReopened | Deadline,
        )
        | (PartlyShipped | Shipped | Delivered, StockReleased)
        | (_, Restocked | PaymentDelayed | PaymentUpdated)
        | (Compensating(..), CheckoutInitiated | StockReserved | StockRefused | PaymentFailed | PartlyRefunded)
        | (Stuck(..), CheckoutInitiated | StockReserved | StockRefused | PaymentFailed | PartlyRefunded | Deadline)
        | (
            Compensated | Cancelled,
            CheckoutInitiated | StockReserved | StockRefused | PaymentFailed | Refunded | PartlyRefunded
            | StockReleased | CartReopened | Deadline,
        ) => stay(state),
    }
}

fn go(to: State, commands: &[Command]) -> Result<Transition, Illegal> {
    Ok(Transition { to, commands: commands.to_vec() })
}

fn stay(state: &State) -> Result<Transition, Illegal> {
    go(state.clone(), &[])
}

fn fail(pending: &[Compensation]) -> Result<Transition, Illegal> {
    let progress = Compensating { pending: pending.to_vec(), asked: 1 };
    go(State::Compensating(Ending::Failure, progress), &[Command::Fail, Command::Ask(pending[0])])
}

fn cancel(pending: &[Compensation]) -> Result<Transition, Illegal> {
    let progress = Compensating { pending: pending.to_vec(), asked: 1 };
    go(State::Compensating(Ending::Cancellation, progress), &[Command::Ask(pending[0])])
}

/// Handles a compensation's reply. Only the first pending one counts; later ones are requested in turn.
fn complete(
    state: &State,
    ending: Ending,
    progress: &Compensating,
    compensation: Compensation,
) -> Result<Transition, Illegal> {
    if progress.pending[0] != compensation {
        return stay(state);
    }
    match (&progress.pending[1..], ending) {
        ([], Ending::Failure) => go(State::Compensated, &[Command::RollBack]),
        ([], Ending::Cancellation) => go(State::Cancelled, &[Command::EndCancelled]),
        (pending, ending) => {
            let progress = Compensating { pending: pending.to_vec(), asked: 1 };
            go(State::Compensating(ending, progress), &[Command::Ask(pending[0])])
        }
    }
}

fn ask_again(ending: Ending, progress: &Compensating) -> Result<Transition, Illegal> {
    if progress.asked >= MAX_ASKED {
        return go(State::Stuck(ending, progress.clone()), &[]);
    }
    let again = Compensating { pending: progress.pending.clone(), asked: progress.asked + 1 };
    let ask = Command::Ask(again.pending[0]);
    go(State::Compensating(ending, again), &[ask])
}

#[cfg(test)]
mod tests;
