//! Benchmark scenarios and their raw results.

mod flash_sale;
mod invoiced;
mod journeys;
mod loops;
mod outbox;
mod priced;
mod prices;
mod requests;
mod webhook;

use std::sync::Arc;
use std::time::Duration;

use self::priced::Baseline;
use super::connection::Failure;
use super::fixture::Fixture;
use super::resources::Parts;
use super::shop::Shop;
use super::statistics::{Measured, percentile};
use super::{Load, Scenario};
use crate::error::{Error, Result};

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

/// Runs one load once.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, load: &Load, length: Duration) -> Result<Measured> {
    let outcome = match load.scenario {
        Scenario::Checkout | Scenario::Growth => journeys::checkout(shop, market, load.size, length).await?,
        Scenario::Latency => journeys::latency(shop, market, load.size, length).await?,
        Scenario::Catalog => requests::catalog(shop, None, load.size, length).await?,
        Scenario::CatalogSignedIn => requests::catalog(shop, Some(market.next_buyer()), load.size, length).await?,
        Scenario::Product => requests::product(shop, market, load.size, length).await?,
        Scenario::Cart => requests::cart(shop, market, load.size, length).await?,
        Scenario::FlashSale => Box::pin(flash_sale::run(shop, market, load.size, None)).await?,
        Scenario::FlashSaleCode => Box::pin(flash_sale::with_code(shop, market, load.size)).await?,
        Scenario::CheckoutPriced => Box::pin(priced::run(shop, market, Baseline::OneLine, load.size, length)).await?,
        Scenario::CheckoutRules => Box::pin(priced::run(shop, market, Baseline::ThreeLines, load.size, length)).await?,
        Scenario::CheckoutInvoiced => Box::pin(invoiced::run(shop, market, load.size, length)).await?,
        Scenario::CheckoutWebhook => Box::pin(webhook::run(shop, market, load.size, length)).await?,
        Scenario::Pricing => prices::run(shop, load.size, length).await?,
        Scenario::Login => requests::login(shop, market, load.size, length).await?,
        Scenario::Outbox => outbox::run(shop, market, load.size, length).await?,
    };
    Ok(outcome.measured())
}

impl Outcome {
    /// Takes the rate of `reference` as the baseline, and adds its failures.
    fn compared_with(mut self, reference: Outcome) -> Outcome {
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
