//! Deterministic simulation: runs a shop with many shoppers and random actions, all derived from a seed.

use orders::checkout::saga::{Input, State};
use products_client::StockPolicy;
use rand::rngs::SmallRng;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};

use crate::action::{Action, Fault, Scope, Waiting};
use crate::message::{Kind, Message, Service};
use crate::oracle::{Violation, violation, violation_at_the_end};
use crate::setup::{Method, Mistake, OrderPlan, Setup};
use crate::world::{Budget, ChargeEntry, Replicas, World};

/// Step limit; higher than any correct run needs.
const MOST_STEPS: usize = 20_000;
/// Maximum number of deadlines or retries used to finish the orders that are still waiting at the end of a run.
const MOST_DEADLINES: usize = 40;

/// Statistics of a run that violated no invariant.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Report {
    /// The number of sagas started.
    pub sagas: usize,
    /// The number of sagas that ended confirmed, shipped or delivered.
    pub sold: usize,
    /// The number of actions taken.
    pub steps: usize,
    /// The number of actions that were faults.
    pub faults: usize,
}

/// A run that violated an invariant.
#[derive(Debug, Clone)]
pub struct Broken {
    /// The seed that reproduces the run.
    pub seed: u64,
    /// The violated invariant.
    pub violation: Violation,
    /// All actions up to the violation.
    pub history: Vec<Action>,
}

struct Run {
    setup: Setup,
    scope: Scope,
    world: World,
    random: SmallRng,
    history: Vec<Action>,
    report: Report,
}

/// Runs the simulation for a seed to its end. A seed gives the same run with or without a mistake, until the mistake
/// takes effect.
///
/// Errors: an invariant was violated.
pub fn simulate(seed: u64, mistake: Option<Mistake>) -> Result<Report, Box<Broken>> {
    let mut run = Run::new(seed, mistake);
    let played = run.play().and_then(|()| run.finish());
    run.report.sagas = run.world.sagas.iter().flatten().count();
    let sold = |state: &&State| matches!(state, State::Confirmed | State::Shipped | State::Delivered);
    run.report.sold = run.world.sagas.iter().flatten().filter(sold).count();
    played.map(|()| run.report).map_err(|violation| Box::new(Broken { seed, violation, history: run.history }))
}

impl Run {
    fn new(seed: u64, mistake: Option<Mistake>) -> Run {
        let mut random = SmallRng::seed_from_u64(seed);
        let setup = shop(&mut random, code_limit(seed), mistake);
        let outcomes: &[ChargeEntry] = &[ChargeEntry::Captured, ChargeEntry::Captured, ChargeEntry::Declined];
        let scope = Scope { relays_in_steps: random.random_bool(0.5), outcomes };
        let replicas = Replicas { relays: random.random_range(1..=3), workers: random.random_range(1..=3) };
        let budget = Budget {
            faults: random.random_range(0..=30),
            deadlines: random.random_range(0..=3),
            commands: random.random_range(0..=3),
        };
        let world = World::new(&setup, replicas, budget);
        Run { setup, scope, world, random, history: Vec::new(), report: Report::default() }
    }

    /// Takes random actions until none is enabled.
    fn play(&mut self) -> Result<(), Violation> {
        let mut poison = self.random.random_range(0..=2_u8);
        while let Some(action) = self.choose() {
            self.take(action)?;
            if poison > 0 && self.random.random_bool(0.02) {
                poison -= 1;
                let service = *Service::ALL.choose(&mut self.random).expect("four services");
                let message = Message { order: 0, kind: Kind::Poison, nth: poison };
                self.world.queues[service as usize].insert(message, 1);
            }
        }
        Ok(())
    }

    /// Finishes the run without further faults. The remaining orders must end through deadlines, or an admin's retry if
    /// they are stuck.
    fn finish(&mut self) -> Result<(), Violation> {
        self.world.left = Budget { faults: 0, deadlines: 0, commands: 0 };
        for _ in 0..MOST_DEADLINES {
            while let Some(action) = self.choose() {
                self.take(action)?;
            }
            let waiting = (0..).zip(&self.world.sagas).find_map(|(order, saga)| {
                let saga = saga.as_ref().filter(|state| !state.is_at_rest())?;
                Some((order, if matches!(saga, State::Stuck(..)) { Input::Retry } else { Input::Deadline }))
            });
            let Some((order, input)) = waiting else { break };
            self.take(Action::UserCommand(order, input))?;
        }
        violation_at_the_end(&self.world, &self.setup).map_or(Ok(()), Err)
    }

    fn take(&mut self, action: Action) -> Result<(), Violation> {
        self.report.steps += 1;
        self.report.faults += usize::from(matches!(action, Action::Fault(_)));
        self.world.take(&self.setup, &action);
        self.history.push(action);
        if self.history.len() > MOST_STEPS {
            return Err("the run exceeded the step limit");
        }
        violation(&self.world, &self.setup).map_or(Ok(()), Err)
    }

    /// Picks an enabled action at random. Progress is more likely than a fault.
    fn choose(&mut self) -> Option<Action> {
        let mut actions = Vec::new();
        self.world.actions(&self.setup, self.scope, &mut actions);
        self.add_batches(&mut actions);
        let weights: Vec<u32> = actions.iter().map(|action| self.weight(action)).collect();
        let total: u32 = weights.iter().sum();
        if total == 0 {
            return None;
        }
        let mut at = self.random.random_range(0..total);
        let chosen = weights.iter().position(|weight| {
            let here = at < *weight;
            at = at.saturating_sub(*weight);
            here
        });
        chosen.map(|number| actions.swap_remove(number))
    }

    fn weight(&self, action: &Action) -> u32 {
        match action {
            Action::Fault(Fault::RelayPauses(..) | Fault::WorkerPauses(..)) if self.world.left.faults == 0 => 1,
            Action::Fault(_) => 2,
            Action::Deadline(_) | Action::UserCommand(..) | Action::RefundPart(_) => 1,
            Action::Waiting(_, Waiting::Lapse | Waiting::PayLate) => 1,
            Action::CheckOut(_) => 4,
            Action::DeliverBatch(..) => 12,
            _ => 10,
        }
    }

    fn add_batches(&mut self, actions: &mut Vec<Action>) {
        for service in Service::ALL {
            let mut waiting: Vec<Message> = self.world.queues[service as usize].keys().copied().collect();
            if waiting.len() > 1 {
                waiting.shuffle(&mut self.random);
                waiting.truncate(self.random.random_range(2..=waiting.len()));
                actions.push(Action::DeliverBatch(service, waiting));
            }
        }
    }
}

/// Gives every fourth shop a code with one to three uses.
fn code_limit(seed: u64) -> Option<u8> {
    seed.is_multiple_of(4).then_some(1 + (seed % 3) as u8)
}

/// Generates a shop with little stock and many competing orders, whose lines are in random order.
fn shop(random: &mut SmallRng, code_limit: Option<u8>, mistake: Option<Mistake>) -> Setup {
    let products = random.random_range(1..=3_u8);
    let stock = (0..products).map(|_| random.random_range(0..=8)).collect();
    let carts = random.random_range(1..=5_u8);
    let orders = (0..random.random_range(carts..=carts + 4))
        .map(|number| {
            let mut lines: Vec<(u8, u8)> = (0..products).map(|product| (product, random.random_range(0..=2))).collect();
            lines.retain(|(_, quantity)| *quantity > 0);
            if lines.is_empty() {
                lines.push((0, 1));
            }
            lines.shuffle(random);
            let method = match random.random_range(0..8) {
                0 => Method::Hosted,
                1 => Method::Transfer,
                2 => Method::Delayed,
                _ => Method::Card,
            };
            OrderPlan { cart: number % carts, lines, method }
        })
        .collect();
    let policy = |_| match random.random_range(0..8) {
        0 => StockPolicy::Untracked,
        1 => StockPolicy::Backorder,
        _ => StockPolicy::Tracked,
    };
    Setup { stock, policies: (0..products).map(policy).collect(), orders, code_limit, mistake }
}
