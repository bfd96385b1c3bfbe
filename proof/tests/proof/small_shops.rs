//! Model checking of small shops, limited to fit in the test suite. `prost-sim explore` explores all states.

use std::collections::HashMap;
use std::hash::BuildHasherDefault;
use std::rc::Rc;

use ahash::AHasher;
use proof::action::{Action, Fault, Waiting};
use proof::model::{SmallShop, small_shops};
use proof::oracle::violation_at_the_end;
use proof::setup::Mistake;
use proof::world::{Budget, World};
use stateright::{Checker, HasDiscoveries, Model};

/// Number of states to generate per shop, including repeats.
const STATES: usize = 400_000;

#[test]
fn every_invariant_holds_in_every_interleaving() {
    for shop in small_shops(None) {
        let name = shop.name;
        let checked = shop.checker().threads(2).target_state_count(STATES * 5 / 8).spawn_bfs().join();
        println!("{} states: {name}", checked.unique_state_count());
        checked.assert_properties();
    }
}

#[test]
fn a_mistake_is_found_by_exploring() {
    for mistake in [Mistake::NoIdempotencyRecord, Mistake::DeleteBeforeConfirm, Mistake::NoStockCondition] {
        let found = small_shops(Some(mistake)).into_iter().any(|shop| {
            let checked = shop
                .checker()
                .threads(2)
                .target_state_count(STATES)
                .finish_when(HasDiscoveries::Any)
                .spawn_bfs()
                .join();
            !checked.discoveries().is_empty()
        });
        assert!(found, "{mistake:?} is not found");
    }
}

/// Without faults, this shop is small enough to explore completely.
#[test]
fn a_limited_code_is_correct_in_all_states_and_each_of_its_mistakes_is_found() {
    let is_violated = |mistake: Option<Mistake>| {
        let shop = small_shops(mistake).into_iter().find(|shop| shop.setup.code_limit.is_some()).expect("a shop");
        let shop = SmallShop { budget: Budget { faults: 0, deadlines: 0, commands: 1 }, ..shop };
        !shop.checker().finish_when(HasDiscoveries::Any).spawn_bfs().join().discoveries().is_empty()
    };
    assert!(!is_violated(None));
    for mistake in [Mistake::NoUsageLimit, Mistake::UseReleasedTwice, Mistake::CancelledKeepsUse] {
        assert!(is_violated(Some(mistake)), "{mistake:?} is not found");
    }
}

/// This keeps every state and transition in memory, so shops with two orders get one disruption at a time.
#[test]
fn a_valid_final_state_is_reachable_from_every_state() {
    let budgets = [
        Budget { faults: 1, deadlines: 0, commands: 0 },
        Budget { faults: 0, deadlines: 1, commands: 0 },
        Budget { faults: 0, deadlines: 0, commands: 1 },
    ];
    let with = |number: usize, budget| SmallShop { budget, ..small_shops(None).swap_remove(number) };
    let one_order = with(0, Budget { faults: 1, deadlines: 1, commands: 0 });
    let two_orders = [2, 3].into_iter().flat_map(|number| budgets.map(|budget| with(number, budget)));
    let waiting = [5, 6, 8].into_iter().flat_map(|number| [budgets[0], budgets[2]].map(|budget| with(number, budget)));
    // The sample has every shop, and every kind of disruption.
    let step = if testkit::is_exhaustive() { 1 } else { 2 };
    for shop in two_orders.step_by(step).chain([one_order]).chain(waiting.step_by(step)) {
        let (states, dead_end) = dead_end_of(&shop);
        println!("{states} states, each can reach a valid final state: {}, with {:?}", shop.name, shop.budget);
        assert!(dead_end.is_none(), "no valid final state is reachable from:\n{dead_end:#?}");
    }
}

#[test]
fn a_dead_end_is_found() {
    let lost = small_shops(Some(Mistake::DeleteBeforeConfirm)).swap_remove(0);
    let shop = SmallShop { budget: Budget { faults: 1, deadlines: 0, commands: 0 }, ..lost };
    assert!(dead_end_of(&shop).1.is_some());
}

/// Whether an action eventually happens without a user command or a fault.
fn is_automatic(action: &Action, before: &World, after: &World) -> bool {
    match action {
        Action::Fault(Fault::RelayPauses(..) | Fault::WorkerPauses(..)) => before.left == after.left,
        Action::Fault(_) | Action::UserCommand(..) | Action::RefundPart(_) => false,
        Action::Waiting(_, step) => matches!(step, Waiting::Lapse | Waiting::Decide(_) | Waiting::Poll),
        _ => true,
    }
}

/// Returns the number of states, and one from which automatic actions reach no valid final state.
fn dead_end_of(shop: &SmallShop) -> (usize, Option<World>) {
    let mut worlds: Vec<Rc<World>> = shop.init_states().into_iter().map(Rc::new).collect();
    let mut numbers: HashMap<_, usize, BuildHasherDefault<AHasher>> = worlds.iter().cloned().zip(0..).collect();
    let mut came_from: Vec<Vec<usize>> = vec![Vec::new(); worlds.len()];
    let mut from = 0;
    while let Some(world) = worlds.get(from).cloned() {
        for (action, next) in shop.next_steps(&world) {
            let happens = is_automatic(&action, &world, &next);
            let to = *numbers.entry(Rc::new(next)).or_insert_with_key(|next| {
                worlds.push(Rc::clone(next));
                came_from.push(Vec::new());
                worlds.len() - 1
            });
            if happens {
                came_from[to].push(from);
            }
        }
        from += 1;
    }
    let ends_well = |world: &World| world.is_quiet() && violation_at_the_end(world, &shop.setup).is_none();
    let mut good: Vec<bool> = worlds.iter().map(Rc::as_ref).map(ends_well).collect();
    let mut spreading: Vec<usize> = (0..worlds.len()).filter(|number| good[*number]).collect();
    while let Some(number) = spreading.pop() {
        for from in &came_from[number] {
            if !good[*from] {
                good[*from] = true;
                spreading.push(*from);
            }
        }
    }
    let dead_end = good.iter().position(|good| !good).map(|number| World::clone(&worlds[number]));
    (good.len(), dead_end)
}
