//! Analytics service: archives every event and derives reports that are exact despite duplicates and reordering.

mod changes;
mod consumers;
mod facts;
mod handlers;
pub mod lifecycle;
mod rebuild;
mod reports;
mod repository;
mod time_zone;
mod visits;

use std::sync::Arc;
use std::time::Duration;

use admin_api::{Host, Started};
use analytics_client::AnalyticsApi;
use analytics_client::visits::VisitsApi;
use consumers::Recorder;
use database::Database;
use database::migrate::{MigrateError, Migrations};
use events::topology::QUEUES;
use include_dir::{Dir, include_dir};
use messaging::{Consumer, Handler};
pub use rebuild::{Next, RebuildError, Rebuilt};
use service::Api;
use shop_settings::CurrentShop;
pub use time_zone::follow_time_zone;

/// Service name, used in its database role and queue names.
pub const SERVICE: &str = "analytics";
/// Database schema name. The service has its own database.
pub const SCHEMA: &str = "public";
static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Builds the service, and starts its workers. `others` also handle its events, as in [`consumers()`].
pub fn start(host: &Host, config: AnalyticsConfig, others: Vec<Arc<dyn Handler>>) -> Started {
    let analytics = Analytics::new(host.database.clone(), config);
    host.tasks.spawn("time zone of reports", follow_time_zone(analytics.clone(), host.jobs.clone()));
    Started { api: api(analytics.clone()), consumers: consumers(&analytics, others), problems: Vec::new() }
}

/// Returns the service's operations.
pub fn api(analytics: Arc<Analytics>) -> Api {
    Api::default().with::<dyn AnalyticsApi>(analytics.clone()).with::<dyn VisitsApi>(analytics)
}

/// Returns the migrations of the service's schema.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Returns every SQL statement with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [repository::ALL, visits::repository::ALL].concat()
}

/// Returns one consumer per exchange, covering all events. `others` handle each batch in the same transaction.
pub fn consumers(service: &Arc<Analytics>, others: Vec<Arc<dyn Handler>>) -> Vec<Consumer> {
    let recorder = Arc::new(Recorder { others });
    QUEUES
        .iter()
        .filter(|queue| queue.service == SERVICE)
        .map(|queue| Consumer { queue, database: service.database.clone(), handler: recorder.clone() })
        .collect()
}

/// Settings of the analytics service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnalyticsConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// How long a cart must be unchanged to count as abandoned.
    pub abandoned_after: Duration,
}

impl AnalyticsConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> AnalyticsConfig {
        AnalyticsConfig { shop, abandoned_after: Duration::from_secs(24 * 60 * 60) }
    }
}

/// The analytics service.
pub struct Analytics {
    database: Database,
    config: AnalyticsConfig,
}

impl Analytics {
    /// Creates the service.
    pub fn new(database: Database, config: AnalyticsConfig) -> Arc<Analytics> {
        Arc::new(Analytics { database, config })
    }
}
