//! Model checking of an order's account. `prost-sim explore` allows more user commands.

use proof::accounts::scenarios;
use stateright::{Checker, Model};

#[test]
fn an_account_adds_up_in_every_interleaving() {
    for scenario in scenarios(2) {
        let checked = scenario.checker().spawn_bfs().join();
        println!("{} states: {}", checked.unique_state_count(), scenario.name);
        if let Some(path) = checked.discoveries().into_values().next() {
            panic!("{:?}: {path}", path.last_state().violation());
        }
    }
}
