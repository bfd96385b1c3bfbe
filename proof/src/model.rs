//! Exhaustive model checking with `stateright`: explores every interleaving of actions in small shops.

use products_client::StockPolicy;
use stateright::{Model, Property};

use crate::action::{Action, Scope};
use crate::oracle::{violation, violation_at_the_end};
use crate::setup::{Method, Mistake, OrderPlan, Setup};
use crate::world::{Budget, ChargeEntry, Replicas, World};

/// A model-checking scenario: a small shop and its fault budget.
#[derive(Debug, Clone)]
pub struct SmallShop {
    /// The scenario's name in reports.
    pub name: &'static str,
    /// The initial stock and the planned orders.
    pub setup: Setup,
    /// The actions that the model allows.
    pub scope: Scope,
    /// The number of relays and workers.
    pub replicas: Replicas,
    /// The maximum number of faults, deadlines and user commands.
    pub budget: Budget,
}

const DECIDES: &[ChargeEntry] = &[ChargeEntry::Captured, ChargeEntry::Declined];

/// Returns the scenarios to explore, optionally with an injected bug.
pub fn small_shops(mistake: Option<Mistake>) -> Vec<SmallShop> {
    let one_each = |cart| OrderPlan { cart, lines: vec![(0, 1)], method: Method::Card };
    let coarse = Scope { relays_in_steps: false, outcomes: DECIDES };
    let single = Replicas { relays: 1, workers: 1 };
    let waiting = |name, method| SmallShop {
        name,
        setup: Setup {
            stock: vec![1],
            policies: vec![StockPolicy::Tracked],
            orders: vec![OrderPlan { method, ..one_each(0) }],
            code_limit: None,
            mistake,
        },
        scope: Scope { outcomes: &[ChargeEntry::Captured], ..coarse },
        replicas: single,
        budget: Budget { faults: 1, deadlines: 0, commands: 2 },
    };
    vec![
        SmallShop {
            name: "one order, two faults, a deadline and a user command",
            setup: Setup {
                stock: vec![1],
                policies: vec![StockPolicy::Tracked],
                orders: vec![one_each(0)],
                code_limit: None,
                mistake,
            },
            scope: coarse,
            replicas: Replicas { relays: 1, workers: 2 },
            budget: Budget { faults: 2, deadlines: 1, commands: 1 },
        },
        SmallShop {
            name: "one order, two relays that take one step at a time, a fault",
            setup: Setup {
                stock: vec![1],
                policies: vec![StockPolicy::Tracked],
                orders: vec![one_each(0)],
                code_limit: None,
                mistake,
            },
            scope: Scope { relays_in_steps: true, ..coarse },
            replicas: Replicas { relays: 2, workers: 1 },
            budget: Budget { faults: 1, deadlines: 0, commands: 0 },
        },
        SmallShop {
            name: "two orders for one unit, a fault or a user command",
            setup: Setup {
                stock: vec![1],
                policies: vec![StockPolicy::Tracked],
                orders: vec![one_each(0), one_each(1)],
                code_limit: None,
                mistake,
            },
            scope: coarse,
            replicas: single,
            budget: Budget { faults: 1, deadlines: 0, commands: 1 },
        },
        SmallShop {
            name: "a cart that is reopened and checked out again",
            setup: Setup {
                stock: vec![1],
                policies: vec![StockPolicy::Tracked],
                orders: vec![one_each(0), one_each(0)],
                code_limit: None,
                mistake,
            },
            scope: coarse,
            replicas: single,
            budget: Budget { faults: 1, deadlines: 1, commands: 1 },
        },
        SmallShop {
            name: "a backorder and an untracked product, neither in stock, a fault and a user command",
            setup: Setup {
                stock: vec![0, 0],
                policies: vec![StockPolicy::Backorder, StockPolicy::Untracked],
                orders: vec![OrderPlan { cart: 0, lines: vec![(0, 1), (1, 1)], method: Method::Card }],
                code_limit: None,
                mistake,
            },
            scope: coarse,
            replicas: single,
            budget: Budget { faults: 1, deadlines: 0, commands: 1 },
        },
        waiting("a hosted payment, a fault, and two user commands or late payments", Method::Hosted),
        waiting("a bank transfer, a fault, and two user commands or late payments", Method::Transfer),
        SmallShop {
            name: "two shoppers for one use of a code, a fault and a user command",
            setup: Setup {
                stock: vec![2],
                policies: vec![StockPolicy::Tracked],
                orders: vec![one_each(0), one_each(1)],
                code_limit: Some(1),
                mistake,
            },
            scope: coarse,
            replicas: single,
            budget: Budget { faults: 1, deadlines: 0, commands: 1 },
        },
        SmallShop {
            budget: Budget { faults: 1, deadlines: 0, commands: 1 },
            ..waiting("a delayed payment, a fault and a user command", Method::Delayed)
        },
    ]
}

impl Model for SmallShop {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        vec![World::new(&self.setup, self.replicas, self.budget)]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        world.actions(&self.setup, self.scope, actions);
    }

    fn next_state(&self, world: &World, action: Action) -> Option<World> {
        world.after(&self.setup, &action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("all invariants hold", |shop: &SmallShop, world: &World| {
                violation(world, &shop.setup).is_none()
            }),
            Property::always("final states satisfy the final invariants", |shop: &SmallShop, world: &World| {
                !world.is_quiet() || violation_at_the_end(world, &shop.setup).is_none()
            }),
        ]
    }
}
