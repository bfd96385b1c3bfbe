//! Payments service: charges each order once and issues refunds. An unknown outcome is never treated as a failure.
//!
//! On `PaymentRequested`, the service stores the payment, calls the provider outside any transaction with the payment
//! id as idempotency key, and stores the result together with its event. If the response is lost, it retries with the
//! same key until the outcome is known.

/// Public for the `proof` crate.
#[doc(hidden)]
pub mod accounts;
mod announce;
mod app_payments;
mod checks;
mod connections;
mod consumers;
mod gauges;
mod gift_cards;
mod handlers;
/// Public for the `proof` crate.
#[doc(hidden)]
pub mod holds;
mod hosted;
mod item_refunds;
pub mod lifecycle;
/// Public for the `proof` crate, which calls these functions.
#[doc(hidden)]
pub mod model;
mod page;
mod paypal;
mod polls;
mod problems;
mod protection;
mod provider;
mod recorder;
mod repository;
mod rounding;
mod stalled;
mod start;
mod stripe;
mod test_provider;
mod webhooks;
mod worker;

use std::sync::Arc;

use connections::Connections;
use database::migrate::{MigrateError, Migrations};
use database::{BoxFuture, Database, Lookup};
use domain::OrderId;
use include_dir::{Dir, include_dir};
use payments_client::accounts::AccountsApi;
use payments_client::connections::ProviderConnectionsApi;
use payments_client::erasure::PaymentErasureApi;
use payments_client::gift_cards::{GiftCardImportsApi, GiftCardsApi};
use payments_client::holds::HoldsApi;
use payments_client::hosted::HostedPaymentsApi;
use payments_client::paypal::PayPalApi;
use payments_client::protection::ProtectionApi;
use payments_client::{PaymentsApi, StalledRefundsApi};
use service::Api;
use service::jobs::Jobs;
use tokio::sync::{Mutex, mpsc};
use tokio_util::sync::CancellationToken;
use users_client::connections::ConfirmationApi;
use worker::{ProviderResponse, Worker};

pub use connections::{Console, SECRETS};
pub use consumers::consumers;
pub use gift_cards::imports::GiftCardImports;
pub use holds::holds_at_risk;
pub use paypal::{PayPal, PayPalConfig};
pub use polls::failing_polls;
pub use problems::{action_needed, missing_method, refused_key, stalled_charges};
pub use provider::{
    Activity, Changes, Charge, ChargeOutcome, HoldAction, HoldOutcome, PageRequest, PaymentProvider, Poll, Polling,
    ProviderRefund, Providers, Reversal, ReversalOutcome, UnknownOutcome, WebhookSubject,
};
pub use start::{Clients, start};
pub use stripe::{Movement, MovementKind, Stripe, StripeConfig, StripeMode, Untrusted, verify_stripe_signature};
pub use test_provider::TestProvider;
pub use worker::PaymentsConfig;

/// Service name. Its database role is `prost_payments`.
pub const SERVICE: &str = "payments";
/// Database schema name.
pub const SCHEMA: &str = "payments";
static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Returns the service's operations.
pub fn api(payments: Arc<Payments>) -> Api {
    Api::default()
        .with::<dyn PaymentsApi>(payments.clone())
        .with::<dyn HostedPaymentsApi>(payments.clone())
        .with::<dyn AccountsApi>(payments.clone())
        .with::<dyn HoldsApi>(payments.clone())
        .with::<dyn PaymentErasureApi>(payments.clone())
        .with::<dyn GiftCardsApi>(payments.clone())
        .with::<dyn GiftCardImportsApi>(GiftCardImports::new(payments.database.clone()))
        .with::<dyn PayPalApi>(payments.clone())
        .with::<dyn ProtectionApi>(payments.clone())
        .with::<dyn ProviderConnectionsApi>(payments.clone())
        .with::<dyn StalledRefundsApi>(payments)
}

/// Returns the migrations of the service's schema, including the shared foundation.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Returns every SQL statement with its name, for the test that prepares them.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        repository::ALL,
        repository::shown::ALL,
        accounts::ALL,
        app_payments::ALL,
        app_registry::STATEMENTS,
        apps::call_log::ALL,
        apps::repository::ALL,
        checks::ALL,
        connections::ALL,
        problems::ALL,
        gift_cards::ALL,
        gift_cards::cover::ALL,
        gift_cards::imports::repository::ALL,
        paypal::ALL,
        polls::ALL,
        repository::notices::ALL,
        protection::ALL,
        rounding::ALL,
        webhooks::ALL,
        gauges::ALL,
        holds::ALL,
        hosted::ALL,
        lifecycle::erasure::ALL,
        lifecycle::live::ALL,
        stripe::ALL,
        test_provider::ALL,
    ]
    .concat()
}

/// The payments service.
pub struct Payments {
    database: Database,
    by_order: Lookup<OrderId, Vec<payments_client::Payment>, service::Error>,
    worker: Arc<Worker>,
    /// Checks the password of an admin who changes a connection.
    users: Option<Arc<dyn ConfirmationApi>>,
    responses: Mutex<mpsc::Receiver<ProviderResponse>>,
}

impl Payments {
    /// Creates the service. `providers` are called only while [`background`] runs.
    pub fn new(database: Database, providers: Providers, config: PaymentsConfig) -> Arc<Payments> {
        Payments::build(database, providers, config, Console::default(), None)
    }

    /// Like [`Payments::new`], and also uses the providers that admins connect in the console.
    pub async fn with_console(
        database: Database,
        providers: Providers,
        config: PaymentsConfig,
        console: Console,
        users: Arc<dyn ConfirmationApi>,
    ) -> Result<Arc<Payments>, service::Error> {
        let payments = Payments::build(database, providers, config, console, Some(users));
        payments.worker.connections.refresh(&payments.database.read().await?).await?;
        Ok(payments)
    }

    fn build(
        database: Database,
        providers: Providers,
        config: PaymentsConfig,
        console: Console,
        users: Option<Arc<dyn ConfirmationApi>>,
    ) -> Arc<Payments> {
        let (sender, responses) = mpsc::channel(config.concurrency.max(1));
        let providers = providers.and(Arc::new(gift_cards::GiftCardProvider::new(database.clone())));
        let apps = app_payments::PaymentApps::new(database.clone(), config.apps.clone(), config.backend_url.clone());
        let connections = Connections::new(database.clone(), providers, console, apps);
        let worker = Arc::new(Worker::new(database.clone(), connections, config, sender));
        let by_order = Lookup::new(database.clone(), |db, ids| {
            Box::pin(async { Ok(repository::shown::payments_of_orders(db, ids).await?) })
        });
        Arc::new(Payments { database, by_order, worker, users, responses: Mutex::new(responses) })
    }
}

/// Calls the providers and records their results until shutdown. Returns once every call in progress is recorded.
pub fn background(service: Arc<Payments>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut responses = service.responses.lock().await;
        let finished = CancellationToken::new();
        let work = async {
            service.worker.run(&jobs).await;
            finished.cancel();
        };
        let providers = service.worker.providers();
        let names = providers.names();
        let count = gauges::run(&service.database, &names, &jobs);
        tokio::join!(
            work,
            recorder::run(&service.worker, &mut responses, &finished),
            accounts::run(&service.worker, &jobs),
            checks::run(&service.worker, &jobs),
            polls::run(&service.worker, &jobs),
            lifecycle::live::run(&service.worker, &jobs),
            connections::run(&service.worker, &jobs),
            problems::watch_keys(&service.worker, &jobs),
            count
        );
    })
}
