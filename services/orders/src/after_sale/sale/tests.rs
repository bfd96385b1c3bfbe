//! Model check and property test of parcels, edits, cancellations, returns and refunds.

mod current;
mod downloads;
mod world;

use std::collections::{HashSet, VecDeque};

use payments_client::RefundStatus;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use world::{Action, CHANGES, Change, Edit, World};

/// Explores every interleaving of the background steps with up to `budget` actions of staff or failures of refunds.
/// Returns the number of states.
fn explore(start: World, budget: u8) -> usize {
    let mut costly = Vec::from(CHANGES.map(|change| Action::Change(change, 0, 1)));
    costly.extend([Action::CancelOrder, Action::RefundAmount(60), Action::PayBalance]);
    costly.extend((0..2).map(|at| Action::Provider(at, RefundStatus::Failed)));
    let mut seen = HashSet::new();
    // Free steps go to the front, so a state is first visited with the largest budget that can reach it.
    let mut todo = VecDeque::from([(start, budget)]);
    while let Some((world, budget)) = todo.pop_front() {
        if !seen.insert(world.fingerprint()) {
            continue;
        }
        world.assert_invariants();
        let after = |action| {
            let mut next = world.clone();
            next.apply(action).map(|_| next)
        };
        for next in world.background_actions().into_iter().filter_map(after) {
            todo.push_front((next, budget));
        }
        if let Some(budget) = budget.checked_sub(1) {
            todo.extend(costly.iter().copied().filter_map(after).map(|next| (next, budget)));
        }
        world.assert_everything_can_be_refunded();
    }
    seen.len()
}

#[test]
fn a_plain_refund_falls_on_a_gift_card_before_unpaid_goods() {
    use Action::{EditArrives, PayBalance, Provider, ReadPayment, RefundAmount, Sync};
    // The balance may be paid before the ledger has the refund.
    for meanwhile in [Vec::new(), vec![PayBalance]] {
        let mut world = World::new(&[(1, 5000, "0"), (1, 1000, "19")], 0, 0, true);
        world.sale.order.items[0].gift_card = true;
        let refund =
            [Action::Edit(Edit::Add, 1, 4000), EditArrives(0), RefundAmount(50), Provider(0, RefundStatus::Succeeded)];
        for action in refund.into_iter().chain(meanwhile).chain([ReadPayment, Sync]) {
            world.apply(action).unwrap();
        }
        assert_eq!(world.sale.balances()[0].rest().gross.amount(), "10.00");
    }
}

/// `STAFF_ACTIONS=3` explores further, which takes minutes.
#[test]
fn no_interleaving_loses_or_doubles_money_or_stock() {
    let budget = std::env::var("STAFF_ACTIONS").map_or(2, |text| text.parse().unwrap());
    let confirmed = World::new(&[(2, 999, "19")], 100, 490, true);
    let mut returning = confirmed.clone();
    for change in [Change::Ship, Change::RequestReturn] {
        returning.apply(Action::Change(change, 0, 1)).unwrap();
    }
    for start in [confirmed, returning] {
        let states = explore(start, budget);
        println!("{states} states");
        assert!(states > 200, "{states}");
    }
}

#[test]
fn no_interleaving_after_a_swap_loses_or_doubles_money_or_stock() {
    for cents in [500, 1500] {
        let mut world = World::new(&[(2, 999, "19")], 100, 490, true);
        world.apply(Action::Edit(Edit::Swap, 0, cents)).unwrap();
        assert!(explore(world, 1) > 50);
    }
}

#[test]
fn repeating_a_partly_failed_refund_pays_only_the_failed_part() {
    let mut world = World::new(&[(2, 5000, "19")], 0, 490, true);
    for action in [
        Action::Edit(Edit::Swap, 0, 3000),
        Action::RefundRequestArrives(0),
        Action::Provider(0, RefundStatus::Failed),
        Action::ReadPayment,
        Action::Sync,
        Action::Change(Change::RefundAndRestock, 0, 1),
        Action::Change(Change::Cancel, 0, 1),
    ] {
        world.apply(action).unwrap();
    }
    assert_eq!(Vec::from_iter(world.sale.refunds[2..].iter().map(|refund| refund.amount.minor())), [2000, 5000]);
}

fn worlds() -> impl Strategy<Value = World> {
    let price = || prop_oneof![1 => 0..5_i64, 4 => 0..20_000_i64];
    let lines = prop::collection::vec((1..6_u32, price(), select(vec!["0", "7", "8.875", "19"])), 1..4);
    (lines, price(), price(), any::<bool>())
        .prop_map(|(lines, discount, shipping, included)| World::new(&lines, discount / 4, shipping / 10, included))
}

fn actions() -> impl Strategy<Value = Action> {
    let change = (select(CHANGES.to_vec()), 0..4_usize, 1..3_u32);
    prop_oneof![
        60 => change.prop_map(|(change, line, quantity)| Action::Change(change, line, quantity)),
        1 => Just(Action::CancelOrder),
        9 => (select(vec![Edit::Add, Edit::Swap, Edit::Exchange]), 0..4_usize, 0..20_000_i64)
            .prop_map(|(edit, line, cents)| Action::Edit(edit, line, cents)),
        4 => select(vec![Action::EditArrives(0), Action::EditArrives(1), Action::PayBalance]),
        3 => (1..=100_i64).prop_map(Action::RefundAmount),
        4 => (0..3_usize, 1..9_000_i64).prop_map(|(line, cents)| Action::RefundOnLine(line, cents)),
        12 => (0..5_usize).prop_map(Action::RefundRequestArrives),
        4 => (0..5_usize).prop_map(Action::RestockRequestArrives),
        8 => (0..5_usize).prop_map(|at| Action::Provider(at, RefundStatus::Succeeded)),
        2 => (0..5_usize).prop_map(|at| Action::Provider(at, RefundStatus::Failed)),
        18 => select(vec![Action::Compensate, Action::ReadPayment, Action::Sync]),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, rng_seed: RngSeed::Fixed(2907), ..ProptestConfig::default() })]

    #[test]
    fn after_any_sequence_returning_everything_refunds_exactly_what_was_paid(
        mut world in worlds(),
        actions in prop::collection::vec(actions(), 0..80),
    ) {
        for action in actions {
            world.apply(action);
            world.assert_invariants();
        }
        world.assert_everything_can_be_refunded();
    }
}
