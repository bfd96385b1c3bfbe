//! Adapter for the orders service's logic: `orders::checkout::saga::next`.

use orders::checkout::saga::{self, Command, Compensating, Compensation, Ending, Illegal, Input, State, Transition};

use super::Refusal;
use crate::message::{Kind, Message};
use crate::setup::{Mistake, Setup};
use crate::world::World;

/// Handles an event from another service, and returns the events to publish.
pub(crate) fn handle(world: &mut World, setup: &Setup, message: Message) -> Result<Vec<Kind>, Refusal> {
    let input = match message.kind {
        Kind::CheckoutInitiated => Input::CheckoutInitiated,
        Kind::StockReserved => Input::StockReserved,
        Kind::StockRefused => Input::StockRefused,
        Kind::StockReleased => Input::StockReleased,
        Kind::PaymentProcessed => Input::PaymentProcessed,
        Kind::PaymentFailed => Input::PaymentFailed,
        Kind::PaymentDelayed => Input::PaymentDelayed,
        Kind::Refunded => Input::Refunded,
        Kind::PartlyRefunded => Input::PartlyRefunded,
        Kind::CartReopened => Input::CartReopened,
        Kind::OrderPlaced
        | Kind::PaymentRequested
        | Kind::OrderConfirmed
        | Kind::RefundRequested
        | Kind::ReleaseRequested
        | Kind::ReopenRequested
        | Kind::DiscountReleaseRequested
        | Kind::ExtensionRequested
        | Kind::Poison => return Err(Refusal::Reject),
    };
    // `POST /orders` usually created the order already. If the service crashed before that, the event creates it.
    if input == Input::CheckoutInitiated {
        world.sagas[usize::from(message.order)].get_or_insert(State::Pending);
    }
    // Messages are never illegal, only late.
    feed(world, setup, message.order, input).map_or(Err(Refusal::Retry), |kinds| Ok(kinds.unwrap_or_default()))
}

/// Feeds an input to an order's saga and returns the events to publish; `None` if the order does not exist.
pub(crate) fn feed(world: &mut World, setup: &Setup, order: u8, input: Input) -> Option<Result<Vec<Kind>, Illegal>> {
    let state = world.sagas[usize::from(order)].as_mut()?;
    Some(next(setup, state, input).map(|transition| {
        *state = transition.to;
        transition.commands.iter().filter_map(|command| said_by(setup, *command)).collect()
    }))
}

fn said_by(setup: &Setup, command: Command) -> Option<Kind> {
    let releases_use = setup.code_limit.is_some() && !setup.has(Mistake::CancelledKeepsUse);
    match command {
        Command::Place => Some(Kind::OrderPlaced),
        Command::RequestPayment => Some(Kind::PaymentRequested),
        Command::ExtendReservation => Some(Kind::ExtensionRequested),
        Command::Confirm => Some(Kind::OrderConfirmed),
        Command::Ask(Compensation::Refund) => Some(Kind::RefundRequested),
        Command::Ask(Compensation::Release) => Some(Kind::ReleaseRequested),
        Command::Ask(Compensation::Reopen) => Some(Kind::ReopenRequested),
        Command::EndCancelled => releases_use.then_some(Kind::DiscountReleaseRequested),
        Command::Fail | Command::RollBack | Command::Ship | Command::Deliver => None,
    }
}

/// Calls the production transition function, and applies the injected bug, if any.
fn next(setup: &Setup, state: &State, input: Input) -> Result<Transition, Illegal> {
    let is_compensating =
        matches!(state, State::Compensating(..) | State::Stuck(..) | State::Compensated | State::Cancelled);
    let transition = saga::next(state, input)?;
    let begins = !is_compensating && matches!(transition.to, State::Compensating(..));
    match setup.mistake {
        Some(Mistake::CompensatedInForwardOrder) if begins => Ok(with_pending(transition, |pending| pending.reverse())),
        Some(Mistake::CancelledWithoutRefund) if begins && input == Input::Cancel => {
            Ok(with_pending(transition, |pending| pending.retain(|compensation| *compensation != Compensation::Refund)))
        }
        _ => Ok(transition),
    }
}

/// Changes the list of compensations in a transition that starts compensating.
fn with_pending(transition: Transition, change: fn(&mut Vec<Compensation>)) -> Transition {
    let State::Compensating(ending, Compensating { mut pending, asked }) = transition.to else { return transition };
    change(&mut pending);
    let commands = match ending {
        Ending::Failure => vec![Command::Fail, Command::Ask(pending[0])],
        Ending::Cancellation => vec![Command::Ask(pending[0])],
    };
    Transition { to: State::Compensating(ending, Compensating { pending, asked }), commands }
}
