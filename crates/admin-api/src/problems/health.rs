//! A gateway's cached list of problems, and those that it sees itself: failed purchases and unlisted proxies.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use service::{Error, UnlistedProxy};

use super::{Kind, ProblemReport, SETTLING_CHECKS, ShopProblem};

/// Number of server errors in a row at which a step of the checkout is failing.
const FAILURES_IN_A_ROW: u32 = 3;
/// How long failures count if no shopper tries again.
const FAILURES_KEPT: Duration = Duration::from_secs(3600);
/// How long an unlisted proxy is reported after its last request. A quiet weekend must not resolve the problem.
const PROXIES_KEPT: Duration = Duration::from_hours(72);
/// Number of unlisted proxies that are reported. A CDN has thousands of addresses.
const MAX_PROXIES: usize = 10;

/// A write that a purchase needs. On a full disk, shoppers never reach the last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CheckoutStep {
    /// Creating a cart.
    CreateCart,
    /// Adding a product to a cart.
    AddToCart,
    /// Creating a guest's account.
    ContinueAsGuest,
    /// Placing the order.
    PlaceOrder,
}

impl CheckoutStep {
    fn activity(self) -> &'static str {
        match self {
            CheckoutStep::CreateCart => "Creating a cart",
            CheckoutStep::AddToCart => "Adding to the cart",
            CheckoutStep::ContinueAsGuest => "Continuing as a guest",
            CheckoutStep::PlaceOrder => "Placing an order",
        }
    }
}

/// The shop's problems as of the last check. Clones share the same state.
#[derive(Clone, Default)]
pub struct ShopHealth(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    listed: BTreeMap<Kind, String>,
    /// Number of checks in a row that found each kind.
    streaks: BTreeMap<Kind, u32>,
    /// Number of server errors since each step's last success, and the time of the latest.
    failures: BTreeMap<CheckoutStep, (u32, Instant)>,
    /// The time of each unlisted proxy's latest request.
    proxies: BTreeMap<IpAddr, Instant>,
}

impl ShopHealth {
    /// Returns one problem per kind, the most serious first.
    pub fn problems(&self) -> Vec<ShopProblem> {
        self.state().listed.iter().map(|(kind, detail)| ShopProblem::new(*kind, detail)).collect()
    }

    /// Whether the shop has no urgent problem.
    pub fn is_healthy(&self) -> bool {
        !self.state().listed.keys().any(|kind| kind.is_urgent())
    }

    /// Counts the result of a step, and returns it. A refusal, such as a sold-out product, counts neither way.
    pub fn observe<T>(&self, step: CheckoutStep, result: Result<T, Error>) -> Result<T, Error> {
        match &result {
            Ok(_) => {
                self.state().failures.remove(&step);
            }
            Err(error) if error.status.is_server_error() => {
                let mut state = self.state();
                let count = state.failures.get(&step).map_or(0, |(count, _)| *count);
                state.failures.insert(step, (count.saturating_add(1), Instant::now()));
            }
            Err(_) => {}
        }
        result
    }

    /// Records a request from a proxy that is not in `TRUSTED_PROXIES`.
    pub fn observe_proxy(&self, UnlistedProxy(address): UnlistedProxy) {
        let proxies = &mut self.state().proxies;
        if proxies.len() < MAX_PROXIES || proxies.contains_key(&address) {
            proxies.insert(address, Instant::now());
        }
    }

    /// Updates the list with the findings of one check of all services.
    pub(super) fn update(&self, mut findings: Vec<ShopProblem>, now: Instant) -> ProblemReport {
        let mut state = self.state();
        state.failures.retain(|_, (_, at)| now.duration_since(*at) < FAILURES_KEPT);
        for (step, (count, _)) in state.failures.iter().filter(|(_, (count, _))| *count >= FAILURES_IN_A_ROW) {
            let detail = format!("{} failed {count} times in a row", step.activity());
            findings.push(ShopProblem { kind: Kind::CheckoutsFailing, detail });
        }
        state.proxies.retain(|_, at| now.duration_since(*at) < PROXIES_KEPT);
        for address in state.proxies.keys() {
            let detail = format!("{address} forwards requests, and is not in TRUSTED_PROXIES");
            findings.push(ShopProblem { kind: Kind::ProxyUnlisted, detail });
        }
        let mut found = BTreeMap::<Kind, BTreeSet<String>>::new();
        for ShopProblem { kind, detail } in findings {
            found.entry(kind).or_default().insert(detail);
        }
        // A service that is down hides its problems, so none counts as gone.
        let mut complete = !found.contains_key(&Kind::ServiceDown);
        // An outage also fails jobs, which is no second problem.
        found.retain(|kind, _| complete || *kind != Kind::JobsFailing);
        state.listed.retain(|kind, _| !complete || found.contains_key(kind));
        state.streaks.retain(|kind, _| found.contains_key(kind));
        for (kind, details) in found {
            let streak = state.streaks.entry(kind).or_default();
            *streak = streak.saturating_add(1);
            // An ordinary restart of a service or of the mail server causes these for a moment.
            if *streak >= SETTLING_CHECKS
                || !matches!(kind, Kind::ServiceDown | Kind::CheckoutsFailing | Kind::EmailsFailing | Kind::JobsFailing)
            {
                state.listed.insert(kind, Vec::from_iter(details).join("\n"));
            } else {
                // It may have been announced before this gateway started.
                complete = false;
            }
        }
        drop(state);
        ProblemReport { problems: self.problems(), complete }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after_checks(health: &ShopHealth, checks: u32, found: &[Kind]) -> Vec<Kind> {
        for _ in 0..checks {
            health.update(found.iter().map(|kind| ShopProblem::new(*kind, "")).collect(), Instant::now());
        }
        health.problems().iter().map(|problem| problem.kind).collect()
    }

    #[test]
    fn a_restart_is_no_problem_and_an_outage_clears_none() {
        let health = ShopHealth::default();
        for _ in 0..2 {
            assert_eq!(after_checks(&health, 1, &[Kind::DeadLetters, Kind::DeadLetters]), [Kind::DeadLetters]);
            assert_eq!(after_checks(&health, SETTLING_CHECKS - 1, &[Kind::ServiceDown]), [Kind::DeadLetters]);
        }
        assert_eq!(after_checks(&health, 1, &[Kind::ServiceDown]), [Kind::ServiceDown, Kind::DeadLetters]);
        assert!(!health.is_healthy());
        assert_eq!(after_checks(&health, 1, &[Kind::BackupsOff]), [Kind::BackupsOff]);
        assert!(health.is_healthy());
    }

    #[test]
    fn failing_jobs_are_listed_only_if_they_outlast_an_outage() {
        let health = ShopHealth::default();
        assert_eq!(after_checks(&health, 9, &[Kind::ServiceDown, Kind::JobsFailing]), [Kind::ServiceDown]);
        assert!(after_checks(&health, SETTLING_CHECKS - 1, &[Kind::JobsFailing]).is_empty());
        assert_eq!(after_checks(&health, 1, &[Kind::JobsFailing]), [Kind::JobsFailing]);
    }

    #[test]
    fn unlisted_proxies_are_named_until_they_stop_forwarding() {
        let health = ShopHealth::default();
        for host in 1..=50 {
            health.observe_proxy(UnlistedProxy([10, 0, 0, host].into()));
        }
        let detail = health.update(Vec::new(), Instant::now()).problems.remove(0).detail;
        assert!(detail.starts_with("10.0.0.1 ") && detail.lines().count() == MAX_PROXIES, "{detail}");
        assert!(!health.is_healthy());
        assert!(health.update(Vec::new(), Instant::now() + PROXIES_KEPT).problems.is_empty());
    }

    #[test]
    fn only_server_errors_in_a_row_fail_the_checkout() {
        let health = ShopHealth::default();
        let is_healthy_after = |times: u32, step: CheckoutStep, result: fn() -> Result<(), Error>| {
            for _ in 0..times {
                assert_eq!(health.observe(step, result()).is_ok(), result().is_ok());
            }
            after_checks(&health, SETTLING_CHECKS, &[]).is_empty()
        };
        let (place, fault) = (CheckoutStep::PlaceOrder, || Err(Error::unavailable("the disk is full")));
        assert!(is_healthy_after(9, place, || Err(Error::forbidden("not this shopper's cart"))));
        assert!(is_healthy_after(2, place, fault));
        assert!(!is_healthy_after(1, place, fault));
        assert!(!is_healthy_after(1, CheckoutStep::AddToCart, || Ok(())));
        assert!(is_healthy_after(1, place, || Ok(())));
        assert!(!is_healthy_after(3, place, fault));
        assert!(health.update(Vec::new(), Instant::now() + FAILURES_KEPT).problems.is_empty());
    }
}
