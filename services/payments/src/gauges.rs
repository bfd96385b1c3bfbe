//! Metrics of open payments and refunds, and a startup check for open ones whose provider is not configured.

mod repository;

use std::time::Duration;

use database::Database;
use service::jobs::Jobs;

pub(crate) use repository::ALL;

use crate::repository::shown;

/// Matches the usual scrape interval.
const INTERVAL: Duration = Duration::from_secs(15);

/// Updates the gauges until shutdown. `providers` names the configured providers.
pub(crate) async fn run(database: &Database, providers: &[&str], jobs: &Jobs) {
    if let Err(error) = log_unconfigured_providers(database, providers).await {
        tracing::warn!(%error, "failed to check for open payments of unconfigured providers");
    }
    // Export the counter from the start, or the first failure would not register as an increase.
    refunds_failed().increment(0);
    misconfigurations().increment(0);
    jobs.every(INTERVAL, "count open payments").slower_when_idle().run(|| count(database)).await;
}

/// Counter of refunds that were rejected or returned to the shop. Each needs manual attention.
pub(crate) fn refunds_failed() -> metrics::Counter {
    metrics::counter!("refunds_failed_total")
}

/// Counter of requests that the provider rejected because of the shop's account or settings.
pub(crate) fn misconfigurations() -> metrics::Counter {
    metrics::counter!("payments_configuration_errors_total")
}

async fn log_unconfigured_providers(database: &Database, providers: &[&str]) -> Result<(), database::Error> {
    for (provider, open) in repository::out_of_reach(&database.read().await?, providers).await? {
        tracing::error!(provider, open, "charges or refunds are waiting for a provider that is not configured");
    }
    Ok(())
}

async fn count(database: &Database) -> Result<(), database::Error> {
    let db = database.read().await?;
    let open = repository::open(&db).await?;
    metrics::gauge!("refunds_oldest_open_age_seconds").set(repository::oldest_refund(&db).await?);
    metrics::gauge!("refunds_stalled").set(repository::stalled_refunds(&db).await? as f64);
    metrics::gauge!("disputes_open").set(repository::open_disputes(&db).await? as f64);
    metrics::gauge!("payments_open", "state" => "pending").set(open.pending as f64);
    metrics::gauge!("payments_open", "state" => "unknown").set(open.unknown as f64);
    metrics::gauge!("payments_awaited").set(open.awaited as f64);
    metrics::gauge!("refunds_due").set(shown::count_refunds_due(&db).await? as f64);
    metrics::gauge!("payments_oldest_open_age_seconds").set(open.oldest_age_s);
    Ok(())
}
