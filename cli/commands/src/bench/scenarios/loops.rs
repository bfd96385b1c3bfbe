//! Load models. In a closed loop each client waits for its response before it continues; in an open loop requests start
//! at a fixed rate.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Mutex;
use tokio::task::JoinSet;

use super::outcome::Outcome;
use crate::bench::connection::Failure;
use crate::bench::resources::Parts;
use crate::bench::shop::Shop;

/// A client of a closed loop.
pub trait ClosedLoopClient: Send + 'static {
    /// Performs one iteration.
    fn turn(&mut self) -> impl Future<Output = Result<(), Failure>> + Send;
}

/// Results of one closed-loop client or one open-loop request.
#[derive(Default)]
struct Part {
    latencies: Vec<Duration>,
    failures: Vec<Failure>,
    turns: usize,
}

/// Runs a closed loop for `length`. Iterations that end during the warm-up, a quarter of `length`, are not measured.
pub async fn closed<C: ClosedLoopClient>(shop: &Shop, customers: Vec<C>, length: Duration) -> Outcome {
    let begin = Instant::now() + length / 4;
    let end = begin + length;
    let mut running = JoinSet::new();
    for mut customer in customers {
        running.spawn(async move {
            let mut part = Part::default();
            while Instant::now() < end {
                let started = Instant::now();
                if let Err(failure) = customer.turn().await {
                    part.failures.push(failure);
                    break;
                }
                let done = Instant::now();
                part.turns += 1;
                if (begin..end).contains(&done) {
                    part.latencies.push(done - started);
                }
            }
            part
        });
    }
    tokio::time::sleep_until(begin.into()).await;
    let before = shop.cpu_seconds();
    tokio::time::sleep_until(end.into()).await;
    let used = Used::since(shop, before);
    used.outcome(join_parts(running).await, length)
}

/// A client of an open loop. Each tick takes an idle client from the pool and returns it afterwards.
pub trait OpenLoopClient: Send + 'static {
    /// Performs one operation, and returns the time since `due`.
    fn serve(&mut self, due: Instant) -> impl Future<Output = Result<Duration, Failure>> + Send;
}

/// Runs an open loop: starts `rate` operations per second for `length`, after a warm-up of a quarter of that. Latency
/// counts from when an operation was due, which avoids coordinated omission.
pub async fn open<P: OpenLoopClient>(shop: &Shop, patrons: Vec<P>, rate: u32, length: Duration) -> Outcome {
    let total = turns(rate, length);
    let warm_up = total / 5;
    let idle = Arc::new(Mutex::new(VecDeque::from(patrons)));
    let start = Instant::now() + Duration::from_millis(50);
    let mut running = JoinSet::new();
    let mut before = shop.cpu_seconds();
    for number in 0..total {
        let due = start + Duration::from_secs(1) * number / rate;
        tokio::time::sleep_until(due.into()).await;
        if number == warm_up {
            before = shop.cpu_seconds();
        }
        let idle = Arc::clone(&idle);
        running.spawn(async move {
            let mut part = Part::default();
            let Some(mut patron) = idle.lock().await.pop_front() else {
                part.failures.push("no idle client: the shop cannot keep up with the rate".to_owned());
                return part;
            };
            match patron.serve(due).await {
                Ok(latency) => {
                    part.turns += 1;
                    part.latencies.extend((number >= warm_up).then_some(latency));
                }
                Err(failure) => part.failures.push(failure),
            }
            idle.lock().await.push_back(patron);
            part
        });
    }
    let part = join_parts(running).await;
    Used::since(shop, before).outcome(part, length)
}

/// Returns the number of operations in an open loop, including the warm-up.
pub fn turns(rate: u32, length: Duration) -> u32 {
    (length.as_secs_f64() * 1.25 * f64::from(rate)).ceil() as u32
}

/// CPU and memory used during a run.
pub struct Used {
    cpu_s: Parts,
    memory_mb: Parts,
}

impl Used {
    /// Measures the CPU used since `before`, and the current memory.
    pub fn since(shop: &Shop, before: Parts) -> Used {
        Used { cpu_s: shop.cpu_seconds().with(before, |now, then| now - then), memory_mb: shop.memory_mb() }
    }

    /// Combines the usage with a run's latencies and failures.
    pub fn with(self, latencies: Vec<Duration>, failures: Vec<Failure>, elapsed: Duration) -> Outcome {
        let turns = latencies.len();
        self.outcome(Part { latencies, failures, turns }, elapsed)
    }

    fn outcome(self, part: Part, elapsed: Duration) -> Outcome {
        let Part { latencies, failures, turns } = part;
        let Used { cpu_s, memory_mb } = self;
        Outcome { latencies, failures, turns, elapsed, cpu_s, memory_mb, reference_rate: None }
    }
}

async fn join_parts(mut running: JoinSet<Part>) -> Part {
    let mut all = Part::default();
    while let Some(ended) = running.join_next().await {
        match ended {
            Ok(part) => {
                all.latencies.extend(part.latencies);
                all.failures.extend(part.failures);
                all.turns += part.turns;
            }
            Err(error) => all.failures.push(error.to_string()),
        }
    }
    all
}
