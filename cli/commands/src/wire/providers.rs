//! The payment providers that the environment configures.

use std::sync::Arc;
use std::time::Duration;

use database::Database;
use payments::Providers;

use super::error::Error;
use super::settings::Settings;

/// How long the test provider takes for `pm_test_slow`.
const SLOW_PAYMENT: Duration = Duration::from_secs(3);

/// Returns the providers of card payments, and PayPal if it is configured.
pub fn providers(settings: &Settings, database: &Database) -> Result<Providers, Error> {
    let providers = card_providers(settings, database)?;
    let Some(config) = settings.paypal()? else { return Ok(providers) };
    tracing::info!("PayPal is offered in {}", config.mode());
    if config.webhook_id.is_none() {
        tracing::info!("PAYPAL_WEBHOOK_ID is not set: payments, refunds and disputes are found by polling");
    }
    Ok(providers.and(Arc::new(payments::PayPal::new(&config, database.clone())?)))
}

/// Uses Stripe if it is configured. The test provider then only completes the payments it started earlier.
fn card_providers(settings: &Settings, database: &Database) -> Result<Providers, Error> {
    let test = Arc::new(payments::TestProvider::new(database.clone(), SLOW_PAYMENT));
    let Some(config) = settings.stripe()? else { return Ok(Providers::new(test)) };
    tracing::info!("payments go to Stripe in {}", config.mode);
    if config.webhook_secret.is_none() {
        tracing::info!("STRIPE_WEBHOOK_SECRET is not set: payments, refunds and disputes are found by polling");
    }
    let stripe = Arc::new(payments::Stripe::new(&config, database.clone())?);
    Ok(Providers::new(stripe).and(test))
}
