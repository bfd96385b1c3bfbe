//! Invariants of the checkout model: those that hold in every state, and those that hold once all work has finished.

use cart::pricing::discounts::model::Redemption;
use cart_client::CartStatus;
use orders::checkout::saga::State;
use products_client::StockPolicy;

use crate::message::{Kind, Message};
use crate::rules::products::{product_number, stock_lines};
use crate::setup::Setup;
use crate::world::{ChargeEntry, PaymentRow, ReservationRow, World};

/// The description of a violated invariant.
pub type Violation = &'static str;

/// Returns the first invariant that this state violates, if any.
pub fn violation(world: &World, setup: &Setup) -> Option<Violation> {
    if world.shelf.iter().zip(&setup.policies).any(|(units, policy)| *units < 0 && *policy != StockPolicy::Backorder) {
        return Some("available stock is negative");
    }
    if !stock_adds_up(world, setup) {
        return Some("available + reserved + sold differs from the initial stock");
    }
    if (0..).zip(&world.holds).any(|(order, hold)| *hold == Some(ReservationRow::Refused) && !needs_stock(setup, order))
    {
        return Some("an order was refused although stock limits none of its products");
    }
    if world.applied.values().any(|times| *times > 1) {
        return Some("an event took effect twice in one service");
    }
    if world.applied.keys().any(|(_, event)| !world.recorded.contains(event)) {
        return Some("an uncommitted event took effect");
    }
    if !carts_are_bought_once(world, setup) {
        return Some("a cart was bought twice");
    }
    wrong_with_code(world, setup).or_else(|| (0..world.sagas.len()).find_map(|order| wrong_with(world, order)))
}

fn wrong_with_code(world: &World, setup: &Setup) -> Option<Violation> {
    let limit = setup.code_limit?;
    let live = world.redemptions.iter().filter(|redemption| is_live(**redemption)).count();
    if usize::try_from(world.used) != Ok(live) {
        return Some("a code's counter differs from its live redemptions");
    }
    if live > usize::from(limit) {
        return Some("a code was used more often than its limit");
    }
    let lacks_use = |(saga, redemption): (&Option<State>, &Option<Redemption>)| {
        saga.as_ref().is_some_and(is_sold) && !is_live(*redemption)
    };
    world.sagas.iter().zip(&world.redemptions).any(lacks_use).then_some("an order was sold without a use of its code")
}

fn is_live(redemption: Option<Redemption>) -> bool {
    matches!(redemption, Some(Redemption::Held | Redemption::Confirmed))
}

fn needs_stock(setup: &Setup, order: usize) -> bool {
    setup.orders[order].lines.iter().any(|(product, _)| setup.policies[usize::from(*product)] == StockPolicy::Tracked)
}

fn stock_adds_up(world: &World, setup: &Setup) -> bool {
    let mut bound = vec![0_i16; setup.stock.len()];
    for (order, hold) in (0..).zip(&world.holds) {
        if matches!(hold, Some(ReservationRow::Held | ReservationRow::Committed)) {
            for line in stock_lines(setup, order) {
                bound[product_number(line.product_id)] += i16::try_from(line.quantity).unwrap_or(i16::MAX);
            }
        }
    }
    let received = setup.stock.iter().map(|units| i16::from(*units));
    world.shelf.iter().zip(bound).zip(received).all(|((shelf, bound), received)| shelf + bound == received)
}

fn carts_are_bought_once(world: &World, setup: &Setup) -> bool {
    let bought = |cart: usize| {
        let own = setup.orders.iter().zip(&world.sagas).filter(|(plan, _)| usize::from(plan.cart) == cart);
        own.filter(|(_, saga)| saga.as_ref().is_some_and(is_sold)).count()
    };
    (0..world.carts.len()).all(|cart| bought(cart) <= 1)
}

fn is_sold(state: &State) -> bool {
    matches!(state, State::Confirmed | State::PartlyShipped | State::Shipped | State::Delivered)
}

fn wrong_with(world: &World, order: usize) -> Option<Violation> {
    let captures = world.charges[order].iter().filter(|entry| **entry == ChargeEntry::Captured).count();
    let kept = world.kept(order);
    let bound = matches!(world.holds[order], Some(ReservationRow::Held | ReservationRow::Committed));
    if captures > 1 {
        return Some("an order was charged twice");
    }
    if kept < 0 {
        return Some("more was refunded than was captured");
    }
    if world.holds[order] == Some(ReservationRow::Committed) && captures == 0 {
        return Some("stock was sold without payment");
    }
    // An order does not wait for late or delayed money. The final check covers it.
    let is_late = world.payments[order].as_ref().is_some_and(|row| row.late || row.processing);
    let kept = if is_late { 0 } else { unflagged(world, order) };
    let asked =
        |kind| world.recorded.contains(&Message { order: u8::try_from(order).unwrap_or(u8::MAX), kind, nth: 0 });
    if asked(Kind::ReleaseRequested) && kept > 0 {
        return Some("the stock release was requested before the refund completed");
    }
    if asked(Kind::ReopenRequested) && bound {
        return Some("the cart reopening was requested before the stock was released");
    }
    match world.sagas[order].as_ref()? {
        state if is_sold(state) && (captures != 1 || !bound) => Some("an order was sold without payment or stock"),
        State::Compensated | State::Cancelled if kept > 0 => Some("a compensated or cancelled order was not refunded"),
        State::Compensated | State::Cancelled if bound => {
            Some("a compensated or cancelled order did not release its stock")
        }
        State::Compensated if is_checking_out(world, order) => Some("a compensated order did not reopen its cart"),
        _ => None,
    }
}

/// Returns the money that the shop has for an order and that staff are not asked to send back.
fn unflagged(world: &World, order: usize) -> i16 {
    world.kept(order) - world.payments[order].as_ref().map_or(0, PaymentRow::refund_due)
}

fn is_checking_out(world: &World, order: usize) -> bool {
    let own = |order_of_cart: Option<u8>| order_of_cart.is_some_and(|number| usize::from(number) == order);
    world.carts.iter().any(|cart| cart.status == CartStatus::CheckingOut && own(cart.order))
}

/// Returns the first invariant that a final state violates, if any. In a final state, all work must have finished.
pub fn violation_at_the_end(world: &World, setup: &Setup) -> Option<Violation> {
    violation(world, setup).or_else(|| unfinished(world))
}

fn unfinished(world: &World) -> Option<Violation> {
    if !world.is_quiet() {
        return Some("work is pending but cannot progress");
    }
    if world.parked.iter().any(|(_, message)| message.kind != Kind::Poison) {
        return Some("a valid message was dead-lettered");
    }
    let consumers = world.recorded.iter().flat_map(|event| event.kind.consumers().iter().map(move |of| (*of, *event)));
    if consumers.into_iter().any(|heard| !world.applied.contains_key(&heard)) {
        return Some("an event never took effect");
    }
    if world
        .recorded
        .iter()
        .any(|event| event.kind == Kind::CheckoutInitiated && world.sagas[usize::from(event.order)].is_none())
    {
        return Some("a checkout never became an order");
    }
    if world.acknowledged.iter().any(|order| world.sagas[usize::from(*order)].is_none()) {
        return Some("an acknowledged order was lost");
    }
    (0..world.sagas.len()).find_map(|order| unfinished_order(world, order))
}

fn unfinished_order(world: &World, order: usize) -> Option<Violation> {
    let state = world.sagas[order].as_ref()?;
    let committed = world.holds[order] == Some(ReservationRow::Committed);
    if !state.is_at_rest() {
        return Some("an order never ended");
    }
    if is_sold(state) != committed {
        return Some("an order's status and its stock reservation disagree on whether it is sold");
    }
    let expected = if is_sold(state) { Redemption::Confirmed } else { Redemption::Released };
    if world.redemptions.get(order).is_some_and(|redemption| *redemption != Some(expected)) {
        return Some("a sold order did not confirm its use of a code, or an unsold one did not release it");
    }
    if !is_sold(state) && unflagged(world, order) > 0 {
        return Some("the money of an unsold order was neither refunded nor flagged");
    }
    if let Some(row) = &world.payments[order]
        && world.kept(order) != i16::from(row.captured) - i16::from(row.refunded)
    {
        return Some("the payment records differ from the provider's");
    }
    if is_checking_out(world, order) {
        return Some("a cart is checking out for a finished order");
    }
    None
}
