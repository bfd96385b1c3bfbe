//! The meter, which counts a response's cost and size while it is built, and the memory budget that all meters share.
//!
//! One unit of cost stands for about 256 bytes of memory.

use std::collections::HashMap;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::Poll;
use std::time::Duration;

use graphql::{PathSegment, Pos, ServerError};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::errors::coded;

/// The default complexity limit of an operation.
pub const MAX_COMPLEXITY: usize = 20_000;

const UNIT_BYTES: usize = 256;
/// Units that a response may use without a reservation, so that large responses never delay ordinary ones.
const FREE_UNITS: usize = 10_000;
/// Units that are reserved at a time.
const STEP_UNITS: usize = 4_096;
/// Cost of a loaded product or an error, without its text.
const OBJECT_COST: usize = 4;
/// How long a query waits for the memory budget.
const MAX_WAIT: Duration = Duration::from_secs(20);

/// Limits on one response.
#[derive(Debug, Clone, Copy)]
pub struct ResponseLimits {
    /// Maximum cost, counted during execution; 500,000 by default. Each field and list item costs 1, and more while it
    /// is being resolved.
    pub max_cost: usize,
    /// Maximum size of the response's keys and values; 16 MiB by default.
    pub max_bytes: usize,
}

impl Default for ResponseLimits {
    fn default() -> Self {
        Self { max_cost: 500_000, max_bytes: 16 * 1024 * 1024 }
    }
}

/// Text is held twice: in the result, and in its JSON.
fn units(cost: usize, bytes: usize) -> usize {
    cost.saturating_add(bytes / (UNIT_BYTES / 2))
}

/// The memory that a gateway's large responses share: one and a half times the largest response.
#[derive(Clone)]
pub struct MemoryBudget {
    limits: ResponseLimits,
    /// The units of the largest response.
    largest: u32,
    free: Arc<Semaphore>,
}

impl MemoryBudget {
    /// Creates a budget of which nothing is reserved.
    pub fn new(limits: ResponseLimits) -> Self {
        let largest = units(limits.max_cost, limits.max_bytes).min(u32::MAX as usize);
        Self { limits, largest: largest as u32, free: Arc::new(Semaphore::new(largest + largest / 2)) }
    }
}

/// A share of the memory budget, which is returned on drop.
#[derive(Default)]
pub struct Reservation(Option<OwnedSemaphorePermit>);

impl Reservation {
    /// Returns all of the share to the budget, except what covers `bytes` of memory.
    pub fn shrunk_to(self, bytes: usize) -> Reservation {
        Reservation(self.0.and_then(|mut permit| permit.split(permit.num_permits().min(bytes / UNIT_BYTES))))
    }

    fn units(&self) -> usize {
        self.0.as_ref().map_or(0, OwnedSemaphorePermit::num_permits)
    }

    /// Returns false if the budget has no room, or a query is waiting for it.
    fn grow(&mut self, budget: &MemoryBudget, units: usize) -> bool {
        let units = u32::try_from(units).unwrap_or(u32::MAX);
        let Ok(more) = budget.free.clone().try_acquire_many_owned(units) else { return false };
        match &mut self.0 {
            Some(permit) => permit.merge(more),
            None => self.0 = Some(more),
        }
        true
    }
}

/// Why an execution was stopped.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stop {
    Cost,
    Bytes,
    CrowdedOut,
}

/// The meter of one operation.
pub struct Meter {
    budget: MemoryBudget,
    item_costs: ItemCosts,
    /// Whether `state` has a stop. Read at every poll of every field.
    is_stopped: AtomicBool,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    cost: usize,
    bytes: usize,
    /// For each list in `item_costs`, the requested cost of its items so far.
    requested: HashMap<Pos, usize>,
    reservation: Reservation,
    stop: Option<Stop>,
    /// The number of results being built. A subscription with several root fields can build several at once.
    running: usize,
    /// The response key of the last mutation that was started.
    mutation: Option<String>,
    has_failed_mutation: bool,
}

impl Meter {
    /// Creates a meter at zero.
    pub fn new(budget: MemoryBudget, item_costs: ItemCosts) -> Self {
        Self { budget, item_costs, is_stopped: AtomicBool::new(false), state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether a limit was exceeded. The execution then ends with the current poll.
    pub fn is_stopped(&self) -> bool {
        self.is_stopped.load(Ordering::Relaxed)
    }

    /// Counts an object that is held in memory beside the result, with `bytes` of text.
    pub fn hold(&self, bytes: usize) {
        self.charge(OBJECT_COST + bytes / UNIT_BYTES, 0, 0);
    }

    /// Counts an item of the list at `list`, and stops if the items together ask for more than the limit.
    pub fn start_item(&self, list: Pos) {
        let Some(item_cost) = self.item_costs.get(&list) else { return };
        let mut state = self.state();
        let requested = state.requested.get(&list).map_or(*item_cost, |sum| sum.saturating_add(*item_cost));
        state.requested.insert(list, requested);
        if state.stop.is_none() && requested > self.budget.limits.max_cost {
            state.cost = requested;
            state.stop = Some(Stop::Cost);
            self.is_stopped.store(true, Ordering::Relaxed);
        }
    }

    /// Adds `cost` and `bytes`, and takes back `refund` of an earlier cost.
    pub fn charge(&self, cost: usize, bytes: usize, refund: usize) {
        let mut state = self.state();
        if state.stop.is_some() {
            return;
        }
        state.cost = (state.cost + cost).saturating_sub(refund);
        state.bytes += bytes;
        let missing = units(state.cost, state.bytes).saturating_sub(FREE_UNITS + state.reservation.units());
        let stop = if state.cost > self.budget.limits.max_cost {
            Stop::Cost
        } else if state.bytes > self.budget.limits.max_bytes {
            Stop::Bytes
        } else if missing > 0 && !state.reservation.grow(&self.budget, missing.max(STEP_UNITS)) {
            Stop::CrowdedOut
        } else {
            return;
        };
        state.stop = Some(stop);
        self.is_stopped.store(true, Ordering::Relaxed);
    }

    /// Builds one result. Errors: a limit was exceeded, and `building` is left unfinished.
    pub async fn run<F: Future>(&self, mut building: Pin<&mut F>) -> Result<F::Output, ServerError> {
        self.state().running += 1;
        let result = poll_fn(|context| {
            let poll = building.as_mut().poll(context);
            self.refusal().map_or(poll.map(Ok), |refusal| Poll::Ready(Err(refusal)))
        });
        let result = result.await;
        self.state().running -= 1;
        result
    }

    fn refusal(&self) -> Option<ServerError> {
        let ResponseLimits { max_cost, max_bytes } = self.budget.limits;
        let state = self.state();
        let (cost, bytes) = (state.cost, state.bytes);
        let (code, cause) = match state.stop? {
            Stop::Cost => ("COMPLEXITY_LIMIT_EXCEEDED", "the operation is too expensive"),
            Stop::Bytes => ("COMPLEXITY_LIMIT_EXCEEDED", "the response is too large"),
            Stop::CrowdedOut => ("UNAVAILABLE", "other large responses are using the gateway's memory, so try again"),
        };
        let mut message = format!(
            "{cause}: it was stopped at a cost of {cost} and {bytes} bytes; the limit is a cost of {max_cost} \
             (GRAPHQL_MAX_COST) and {max_bytes} bytes (GRAPHQL_MAX_RESPONSE_BYTES). Ask for fewer fields, smaller \
             pages or fewer nested lists"
        );
        if let Some(key) = &state.mutation {
            message +=
                &format!(". The mutations up to and including {key} were executed; only their result is missing");
        }
        let mut error = coded(ServerError::new(message, None), code);
        error.path.extend(state.mutation.clone().map(PathSegment::Field));
        let (cost, limit) = if state.stop == Some(Stop::Bytes) { (bytes, max_bytes) } else { (cost, max_cost) };
        Some(with_cost(error, cost, limit))
    }

    /// Records the start of a mutation. Returns false if an earlier one has failed, so that this one must not run.
    pub fn start_mutation(&self, key: &str) -> bool {
        let mut state = self.state();
        if !state.has_failed_mutation {
            state.mutation = Some(key.to_owned());
        }
        !state.has_failed_mutation
    }

    /// Notes that a mutation has failed, so that the later ones do not run.
    pub fn fail_mutation(&self) {
        self.state().has_failed_mutation = true;
    }

    /// If the execution was stopped for lack of memory, waits for enough for any response. Returns whether it got that.
    pub async fn wait_if_crowded_out(&self) -> bool {
        if self.state().stop != Some(Stop::CrowdedOut) {
            return false;
        }
        drop(self.finish());
        let reserving = self.budget.free.clone().acquire_many_owned(self.budget.largest);
        let Ok(Ok(permit)) = tokio::time::timeout(MAX_WAIT, reserving).await else { return false };
        self.state().reservation = Reservation(Some(permit));
        true
    }

    /// Resets the meter after a result, and returns that result's reservation.
    pub fn finish(&self) -> Reservation {
        let mut state = self.state();
        if state.running > 0 {
            return Reservation::default();
        }
        self.is_stopped.store(false, Ordering::Relaxed);
        std::mem::take(&mut *state).reservation
    }
}

/// Sets `extensions.cost` and `extensions.limit`.
pub fn with_cost(mut error: ServerError, cost: usize, limit: usize) -> ServerError {
    let extensions = error.extensions.get_or_insert_default();
    extensions.set("cost", cost as u64);
    extensions.set("limit", limit as u64);
    error
}

/// The requested cost of one item, by the position of the list field's name.
pub type ItemCosts = HashMap<Pos, usize>;

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    #[tokio::test]
    async fn large_responses_take_turns_and_small_ones_never_wait() {
        let budget = MemoryBudget::new(ResponseLimits { max_cost: 100_000, max_bytes: 0 });
        let [first, second, small] = [(); 3].map(|()| Meter::new(budget.clone(), ItemCosts::new()));
        first.charge(100_000, 0, 0);
        second.charge(100_000, 0, 0);
        assert_eq!((first.is_stopped(), second.is_stopped()), (false, true));

        let mut waiting = Box::pin(second.wait_if_crowded_out());
        assert_eq!(waiting.as_mut().now_or_never(), None);
        small.charge(FREE_UNITS, 0, 0);
        assert!(!small.is_stopped());
        // A response that is still being sent keeps its share.
        let sending = first.finish().shrunk_to(60_000 * UNIT_BYTES);
        assert_eq!(waiting.as_mut().now_or_never(), None);
        drop(sending);
        assert!(waiting.await);

        second.charge(100_000, 0, 0);
        assert!(!second.is_stopped());
        second.charge(1, 0, 0);
        assert!(second.is_stopped() && !second.wait_if_crowded_out().await);
    }
}
