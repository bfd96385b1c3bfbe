//! `prost-sim`: the command line for model checking, simulation, replaying a seed, and mutation testing.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::hash::Hash;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Instant;

use clap::{Parser, Subcommand};
use indicatif::{ProgressBar, ProgressStyle};
use proof::model::small_shops;
use proof::mutants::{Copy, Mutant, MutantResult};
use proof::setup::Mistake;
use proof::simulation::{Broken, Report, simulate};
use stateright::{Checker, Model};

/// Verifies that no order is lost, duplicated or oversold, in a model that runs Prost's production decision logic.
#[derive(Parser)]
#[command(name = "prost-sim")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Explore every interleaving of events in small shops
    Explore {
        /// Maximum number of states to explore per shop; unlimited by default
        #[arg(long)]
        states: Option<usize>,
    },
    /// Simulate large shops with random events
    Simulate {
        /// Number of seeds to run
        #[arg(long, default_value_t = 100_000)]
        seeds: u64,
        /// First seed to run
        #[arg(long, default_value_t = 0)]
        from: u64,
    },
    /// Replay one seed, and print every action if it violates an invariant
    Seed {
        /// Seed to replay
        seed: u64,
    },
    /// Inject each known bug into the model, and report whether the simulation detects it
    Mistakes,
    /// Apply mutation patches to the production code, and report whether their tests fail
    Mutants {
        /// Names of the mutants to run; all by default
        names: Vec<String>,
        /// Directory for the repository copy and its build output
        #[arg(long, default_value = concat!(env!("CARGO_MANIFEST_DIR"), "/../target/mutants"))]
        folder: PathBuf,
    },
}

fn main() -> ExitCode {
    let ended_well = match Arguments::parse().command {
        Command::Explore { states } => explore(states),
        Command::Simulate { seeds, from } => simulate_all(from, seeds),
        Command::Seed { seed } => play(seed),
        Command::Mistakes => mistakes(),
        Command::Mutants { names, folder } => mutants(&names, &folder).unwrap_or_else(|error| {
            eprintln!("error: {error}");
            false
        }),
    };
    if ended_well { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn explore(states: Option<usize>) -> bool {
    let accounts = proof::accounts::scenarios(3).into_iter().map(|scenario| check(scenario.name, scenario, states));
    let results: Vec<_> =
        accounts.chain(small_shops(None).into_iter().map(|shop| check(shop.name, shop, states))).collect();
    println!("{:>12} states in total", results.iter().map(|(unique, _)| unique).sum::<usize>());
    results.iter().all(|(_, holds)| *holds)
}

/// Explores a model. Returns its number of states, and whether all invariants hold.
fn check<M>(name: &str, model: M, states: Option<usize>) -> (usize, bool)
where
    M: Model<State: Clone + Debug + Hash + PartialEq + Send + Sync, Action: Clone + Debug + PartialEq>
        + Send
        + Sync
        + 'static,
{
    let begun = Instant::now();
    eprintln!("exploring: {name}");
    let mut checker = model.checker().threads(std::thread::available_parallelism().map_or(1, Into::into));
    if let Some(states) = states {
        checker = checker.target_state_count(states);
    }
    let checked = checker.spawn_bfs().join();
    let (unique, seconds) = (checked.unique_state_count(), begun.elapsed().as_secs_f32());
    println!("{unique:>12} states, depth {:>3}, {seconds:>6.0} s: {name}", checked.max_depth());
    let violations = checked.discoveries();
    for (promise, path) in &violations {
        println!("VIOLATED: {promise}\n{path}");
    }
    (unique, violations.is_empty())
}

fn simulate_all(from: u64, seeds: u64) -> bool {
    let bar = ProgressBar::new(seeds);
    if let Ok(style) = ProgressStyle::with_template("{bar:40} {pos}/{len} seeds, {eta} left") {
        bar.set_style(style);
    }
    let mut sum = Report::default();
    let mut broken = 0_u32;
    for seed in from..from.saturating_add(seeds) {
        match simulate(seed, None) {
            Ok(report) => {
                sum.sagas += report.sagas;
                sum.sold += report.sold;
                sum.steps += report.steps;
                sum.faults += report.faults;
            }
            Err(failure) => {
                broken += 1;
                bar.suspend(|| println!("VIOLATED: seed {}: {}", failure.seed, failure.violation));
            }
        }
        bar.inc(1);
    }
    bar.finish_and_clear();
    println!(
        "{seeds} seeds: {} sagas, {} of them sold, {} steps, {} faults, {broken} invariant violations",
        sum.sagas, sum.sold, sum.steps, sum.faults
    );
    broken == 0
}

fn play(seed: u64) -> bool {
    match simulate(seed, None) {
        Ok(report) => {
            println!("seed {seed} passed: {report:?}");
            true
        }
        Err(broken) => {
            print_history(&broken);
            false
        }
    }
}

fn print_history(broken: &Broken) {
    for (number, action) in broken.history.iter().enumerate() {
        println!("{number:>5}  {action:?}");
    }
    println!("seed {}: {}", broken.seed, broken.violation);
}

/// A mistake counts as undetected if this many seeds pass with it.
const MOST_SEEDS: u64 = 20_000;

fn mistakes() -> bool {
    let mut caught = 0;
    for mistake in Mistake::ALL {
        let found = (0..MOST_SEEDS).find_map(|seed| simulate(seed, Some(mistake)).err());
        match found {
            Some(broken) => {
                caught += 1;
                println!("caught     {mistake:?}: seed {}: {}", broken.seed, broken.violation);
            }
            None => println!("MISSED     {mistake:?}"),
        }
    }
    println!("{caught} of {} mistakes caught", Mistake::ALL.len());
    caught == Mistake::ALL.len()
}

fn mutants(names: &[String], folder: &Path) -> io::Result<bool> {
    let all = Mutant::all()?;
    if let Some(unknown) = names.iter().find(|name| all.iter().all(|mutant| mutant.name != **name)) {
        return Err(io::Error::other(format!("unknown mutant {unknown}: see {}", proof::mutants::FOLDER)));
    }
    let copy = Copy::make(folder)?;
    let mut chosen: Vec<&Mutant> =
        all.iter().filter(|mutant| names.is_empty() || names.contains(&mutant.name)).collect();
    // Mutants of one binary in a row rebuild less.
    chosen.sort_by_key(|mutant| &mutant.killer);
    eprintln!("{} mutants; first checking that their tests pass on unmodified code", chosen.len());
    let killers: BTreeSet<_> = chosen.iter().map(|mutant| &mutant.killer).collect();
    for killer in killers {
        if !copy.passes(killer)? {
            return Err(io::Error::other(format!("{} {} fails without any mutant", killer.binary, killer.test)));
        }
    }
    let mut caught = 0;
    for mutant in &chosen {
        let begun = Instant::now();
        let fate = copy.try_out(mutant)?;
        caught += usize::from(fate == MutantResult::Caught);
        let (Mutant { name, breaks, .. }, test) = (mutant, &mutant.killer.test);
        let seconds = begun.elapsed().as_secs();
        match fate {
            MutantResult::Caught => println!("caught    {seconds:>4} s  {name}: by {test}"),
            MutantResult::Survived => println!("SURVIVED  {seconds:>4} s  {name}: {test} passes. {breaks}"),
            MutantResult::Invalid(reason) => println!("INVALID   {seconds:>4} s  {name}: {reason}"),
        }
    }
    println!("{caught} of {} mutants caught", chosen.len());
    Ok(caught == chosen.len())
}
