//! Summary statistics of benchmark runs.

use std::time::Duration;

use serde::Serialize;

use super::resources::Parts;

/// Summary of one run.
#[derive(Debug, Clone, Serialize)]
pub struct Measured {
    /// Operations completed per second.
    pub rate: f64,
    /// Baseline rate per second, measured in the same run.
    pub reference_rate: Option<f64>,
    /// Median latency in milliseconds.
    pub p50_ms: f64,
    /// 99th percentile latency in milliseconds.
    pub p99_ms: f64,
    /// Number of operations completed in the measured period.
    pub completed: usize,
    /// Number of successful operations, including those before and after the measured period.
    pub turns: usize,
    /// Number of failed operations and wrong results.
    pub errors: usize,
    /// CPU time per completed operation, in milliseconds.
    pub cpu_ms: Parts,
    /// Resident memory under load, in MB.
    pub memory_mb: Parts,
}

/// Returns the latency at quantile `share` (0 to 1) in milliseconds, or zero if `sorted` is empty.
pub fn percentile(sorted: &[Duration], share: f64) -> f64 {
    let Some(last) = sorted.len().checked_sub(1) else { return 0.0 };
    let place = (share * last as f64).round() as usize;
    sorted[place.min(last)].as_secs_f64() * 1e3
}

/// Returns the median, minimum and maximum.
pub fn spread(figures: impl Iterator<Item = f64>) -> (f64, f64, f64) {
    let mut sorted: Vec<f64> = figures.collect();
    sorted.sort_by(f64::total_cmp);
    let Some(last) = sorted.len().checked_sub(1) else { return (0.0, 0.0, 0.0) };
    (sorted[last / 2].midpoint(sorted[last.div_ceil(2)]), sorted[0], sorted[last])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_in_milliseconds_and_zero_without_samples() {
        let sorted: Vec<Duration> = (1..=100).map(Duration::from_millis).collect();
        assert_eq!(percentile(&sorted, 0.99), 99.0);
        assert_eq!(percentile(&sorted, 0.0), 1.0);
        assert_eq!(percentile(&[], 0.5), 0.0);
    }

    #[test]
    fn spread_returns_the_median_minimum_and_maximum() {
        assert_eq!(spread([3.0, 1.0, 2.0].into_iter()), (2.0, 1.0, 3.0));
        assert_eq!(spread([4.0, 1.0].into_iter()), (2.5, 1.0, 4.0));
    }
}
