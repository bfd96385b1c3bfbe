//! Adapter for the cart service's discount logic: `check_limits` and `Redemption::next`.

use cart::pricing::discounts::model::{Limits, Redemption, Settlement, Uses, check_limits};

use crate::message::{Kind, Message};
use crate::setup::{Mistake, Setup};
use crate::world::World;

/// Returns whether the carts' code, if they have one, has a use left.
pub(crate) fn allows_checkout(world: &World, setup: &Setup) -> bool {
    let limits = Limits { total: setup.code_limit.map(u32::from), per_customer: None };
    let total = if setup.has(Mistake::NoUsageLimit) { 0 } else { u32::try_from(world.used).unwrap_or(0) };
    check_limits(limits, Uses { total, ..Uses::default() }).is_ok()
}

/// Takes a use of the code in the checkout's transaction. Returns `None` if the checkout is refused.
pub(crate) fn redeem(world: &mut World, setup: &Setup, order: u8) -> Option<()> {
    if !allows_checkout(world, setup) {
        return None;
    }
    if let Some(redemption) = world.redemptions.get_mut(usize::from(order)) {
        *redemption = Some(Redemption::Held);
        world.used += 1;
    }
    Some(())
}

/// Confirms or releases the redemption of a message's order.
pub(crate) fn handle(world: &mut World, setup: &Setup, message: Message) {
    let Some(Some(redemption)) = world.redemptions.get_mut(usize::from(message.order)) else { return };
    let event = if message.kind == Kind::OrderConfirmed { Settlement::Confirm } else { Settlement::Release };
    let before = *redemption;
    *redemption = before.next(event);
    let repeats = setup.has(Mistake::UseReleasedTwice) && event == Settlement::Release;
    if (*redemption != before || repeats) && !redemption.is_live() {
        world.used -= 1;
    }
}
