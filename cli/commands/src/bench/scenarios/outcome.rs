//! Result of one run of a scenario.

use std::time::Duration;

use crate::bench::connection::Failure;
use crate::bench::resources::Parts;
use crate::bench::statistics::{Measured, percentile};
use crate::error::Error;

/// Raw results of one run.
pub struct Outcome {
    /// Latencies of successful operations, excluding the warm-up.
    pub latencies: Vec<Duration>,
    /// Failures, including those in the warm-up.
    pub failures: Vec<Failure>,
    /// Number of successful operations, including those before and after the measured period.
    pub turns: usize,
    /// Length of the measured period.
    pub elapsed: Duration,
    /// CPU seconds used in the measured period.
    pub cpu_s: Parts,
    /// Resident memory at the end, in MB.
    pub memory_mb: Parts,
    /// Baseline rate per second, if the scenario has one.
    pub reference_rate: Option<f64>,
}

impl Outcome {
    /// Takes the rate of `reference` as the baseline, and adds its failures.
    pub fn compared_with(mut self, reference: Outcome) -> Outcome {
        self.reference_rate = Some(reference.latencies.len() as f64 / reference.elapsed.as_secs_f64());
        self.failures.extend(reference.failures);
        self
    }

    /// Computes the summary figures. Prints the first failure to stderr.
    pub fn measured(mut self) -> Measured {
        self.latencies.sort_unstable();
        if let Some(first) = self.failures.first() {
            eprintln!("{} failed; first failure: {first}", self.failures.len());
        }
        let completed = self.latencies.len();
        let each = |seconds: f64| if completed == 0 { 0.0 } else { seconds * 1e3 / completed as f64 };
        Measured {
            rate: completed as f64 / self.elapsed.as_secs_f64(),
            reference_rate: self.reference_rate,
            p50_ms: percentile(&self.latencies, 0.50),
            p99_ms: percentile(&self.latencies, 0.99),
            completed,
            turns: self.turns,
            errors: self.failures.len(),
            cpu_ms: self.cpu_s.with(Parts::default(), |seconds, _| each(seconds)),
            memory_mb: self.memory_mb,
        }
    }
}

/// Builds the error for a scenario whose setup failed.
pub fn setup_failed(failure: Failure) -> Error {
    Error::failed(
        format!("the scenario could not start: {failure}"),
        "The benchmark shop returned an unexpected response. Please report this bug",
    )
}
