//! The products service: products, categories, images, price lists, stock and stock reservations.
//!
//! Stock changes in three ways: an admin sets or adjusts it (`stock::counts`), an order reserves it, and the
//! reservation is committed or released ([`stock::reservations`]). The invariant is available + reserved + sold =
//! received:
//!
//! - Received stock is the sum of `inventory_history.change`, which includes the corrections that orders cause.
//! - Reserved and sold stock are the open lines of `inventory_reservations` less their restocked units, plus
//!   `past_sales` for deleted orders.
//! - Available stock is `stock_quantity`.
//!
//! The stock on hand is the available stock plus the reserved and sold units that have not shipped. See `stock::counts`.
//!
//! An expired reservation is released by its saga, never by this service. See [`background`].

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod cached;
pub mod catalogue;
mod closed_accounts;
pub mod importing;
pub mod lifecycle;
pub mod media;
mod presence;
mod prices;
mod reviews;
mod search;
mod start;
mod statements;
pub mod stock;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use cache::Backend;
use cached::Cached;
pub use catalogue::model::entry::EventVersion;
pub use catalogue::seed::{SeedReport, seed};
use database::migrate::{MigrateError, Migrations};
use database::{BoxFuture, Database, Lookup};
use domain::ProductId;
use include_dir::{Dir, include_dir};
use media::image_store::ImageStore;
use media::images::ImageThread;
use media::images::model::Content;
pub use media::upload_budget::UploadBudget;
use presence::Presence;
use prices::price_lists::Prices;
use products_client::bundles::BundlesApi;
use products_client::costs::CostsApi;
use products_client::customer_groups::CustomerGroupsApi;
use products_client::demo_data::DemoDataApi;
use products_client::files::FilesApi;
use products_client::headings::HeadingsApi;
use products_client::locations::LocationsApi;
use products_client::missed_searches::MissedSearchesApi;
use products_client::order_stock::OrderStockApi;
use products_client::price_lists::PriceListsApi;
use products_client::prices::PricesApi;
use products_client::redirects::RedirectsApi;
use products_client::reviews::ReviewsApi;
use products_client::stockroom::StockroomApi;
use products_client::sync::ProductSyncApi;
use products_client::translations::TranslationsApi;
use products_client::{GroupsApi, Product, ProductsApi};
use service::Api;
use service::jobs::Jobs;
use shop_settings::CurrentShop;
pub use start::start;
pub use statements::statements;
pub use stock::reservations::consumers::consumers;

/// Name of the service. Its database role is `prost_products`, and its queue names start with it.
pub const SERVICE: &str = "products";

/// Database schema that the service owns.
pub const SCHEMA: &str = "catalog";

static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Returns the service's operations, except those of `shop-import`.
pub fn api(products: Arc<Products>) -> Api {
    Api::default()
        .with::<dyn ProductsApi>(products.clone())
        .with::<dyn GroupsApi>(products.clone())
        .with::<dyn FilesApi>(products.clone())
        .with::<dyn ReviewsApi>(products.clone())
        .with::<dyn CostsApi>(products.clone())
        .with::<dyn HeadingsApi>(products.clone())
        .with::<dyn MissedSearchesApi>(products.clone())
        .with::<dyn RedirectsApi>(products.clone())
        .with::<dyn PriceListsApi>(products.clone())
        .with::<dyn PricesApi>(products.clone())
        .with::<dyn CustomerGroupsApi>(products.clone())
        .with::<dyn TranslationsApi>(products.clone())
        .with::<dyn DemoDataApi>(products.clone())
        .with::<dyn OrderStockApi>(products.clone())
        .with::<dyn StockroomApi>(products.clone())
        .with::<dyn LocationsApi>(products.clone())
        .with::<dyn BundlesApi>(products.clone())
        .with::<dyn ProductSyncApi>(products)
}

/// Returns the schema's migrations.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Unused uploads deleted per run, and runs per grace period. Runs are rare because each scans all products.
const PRUNED_AT_ONCE: i64 = 1000;
const PRUNES_PER_GRACE: u32 = 24;
/// Interval between checks for bundles whose stock has changed.
const BUNDLE_INTERVAL: Duration = Duration::from_secs(2);

/// Settings of the products service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProductsConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// Lifetime of a stock reservation. Longer than the saga's own deadline.
    pub hold_for: Duration,
    /// How long a reservation may be expired before it is reported as overdue.
    pub overdue_grace: Duration,
    /// Interval between checks for overdue reservations, and of the image bucket.
    pub sweep_interval: Duration,
    /// How long an uploaded image or file is kept while no product uses it.
    pub picture_grace: Duration,
    /// The bucket for new images. Without one, they are stored in PostgreSQL.
    pub image_bucket: Option<storage::Bucket>,
    /// Continuous backup sets it, so that uploads do not delay the backup of orders.
    pub upload_budget: UploadBudget,
    /// The version of `ProductCreated` that this process publishes.
    pub event_version: EventVersion,
}

impl ProductsConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> ProductsConfig {
        ProductsConfig {
            shop,
            hold_for: Duration::from_secs(60 * 60),
            overdue_grace: Duration::from_secs(10 * 60),
            sweep_interval: Duration::from_secs(60),
            picture_grace: Duration::from_secs(24 * 60 * 60),
            image_bucket: None,
            upload_budget: UploadBudget::default(),
            event_version: EventVersion::V1,
        }
    }
}

/// The products service. As `Arc<dyn ProductsApi>` it is also the in-process client.
pub struct Products {
    database: Database,
    config: ProductsConfig,
    cached: Cached,
    prices: Arc<Prices>,
    /// Held while a price index is filled.
    indexing: tokio::sync::Mutex<()>,
    by_id: Lookup<ProductId, Product, service::Error>,
    /// Processes uploads and downloads.
    incoming_images: ImageThread,
    /// Computes sizes. Separate, so that shoppers do not wait for an import.
    served_images: ImageThread,
    image_store: ImageStore,
    /// Counts of searches without results that are not yet stored.
    missed: Mutex<BTreeMap<String, i32>>,
    presence: Mutex<Option<Presence>>,
}

impl Products {
    /// Builds the service with an in-process cache. The cache is used once [`background`] has established that no other
    /// process writes to the same catalogue.
    pub fn new(database: Database, config: ProductsConfig) -> Arc<Products> {
        Products::with_cache(database, config, Backend::in_process())
    }

    /// Builds the service with the given cache backend, such as [`redis_cache`].
    pub fn with_cache(database: Database, config: ProductsConfig, cache: Backend) -> Arc<Products> {
        let by_id = Lookup::new(database.clone(), |db, ids| {
            Box::pin(async move {
                let found = catalogue::repository::products::find_many(db, ids).await?;
                Ok(found.into_iter().map(|product| (product.id, product)).collect())
            })
        });
        Arc::new(Products {
            by_id,
            image_store: ImageStore::new(database.clone(), config.image_bucket.clone()),
            database,
            config,
            prices: Arc::new(Prices::new(&cache)),
            cached: Cached::new(cache),
            incoming_images: ImageThread::default(),
            served_images: ImageThread::default(),
            presence: Mutex::default(),
            missed: Mutex::default(),
            indexing: tokio::sync::Mutex::default(),
        })
    }

    /// Registers this process with the others on this database. Call it before writing, so that a process that was the
    /// only writer disables its cache first. [`background`] maintains the registration.
    pub async fn join(&self) -> Result<(), service::Error> {
        let presence = Presence::join(&self.database).await?;
        *self.presence.lock().unwrap_or_else(PoisonError::into_inner) = Some(presence);
        Ok(())
    }
}

/// Creates a Redis cache shared by all processes on this database. Its keys are prefixed, so Redis may hold other data.
///
/// Errors: the URL is invalid, or the database's identity cannot be read.
pub async fn redis_cache(database: &Database, url: &str) -> Result<Backend, service::Error> {
    let identity = presence::repository::identity(&database.read().await?).await?;
    Backend::redis(url, &format!("prost:{SERVICE}:{identity}")).map_err(service::Error::internal)
}

/// Runs the background jobs until shutdown: keeps this process registered ([`Products::join`]), deletes unused
/// uploads and old prices, and reports overdue stock reservations.
///
/// It never releases a reservation. Only the saga knows whether an order still needs it, and a second timer here could
/// release stock while its payment succeeds. The saga's own deadline is shorter than a reservation. The saga requests
/// the release and retries until it gets a reply; a release after expiry is recorded as `expired`. The orders service
/// stores an order before it places it, so every reservation has a known order. An overdue reservation therefore means
/// that a saga is stuck or that the orders service is down. `products_overdue_hold_lines` and a warning report this;
/// investigate with `prost saga`.
pub fn background(service: Arc<Products>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let held = service.presence.lock().unwrap_or_else(PoisonError::into_inner).take();
        let ProductsConfig { sweep_interval, picture_grace, .. } = service.config;
        let prune_interval = (picture_grace / PRUNES_PER_GRACE).max(Duration::from_secs(1));
        tokio::join!(
            presence::keep(&service.database, &service.cached.backend, held, jobs.shutdown()),
            jobs.every(sweep_interval, "report overdue reservations").run(|| service.report_overdue()),
            jobs.every(BUNDLE_INTERVAL, "announce bundles").slower_when_idle().run(|| service.announce_bundles()),
            jobs.every(prune_interval, "weigh bundles").run(|| service.queue_unweighed_bundles()),
            jobs.every(prune_interval, "prune images").run(|| service.prune_pictures()),
            jobs.every(prune_interval, "prune the price history").run(|| service.prune_price_history()),
            jobs.every(prune_interval, "prune the audit of prices").run(|| service.prune_price_audit()),
            jobs.every(sweep_interval, "prune price indexes").run(|| service.prune_price_indexes()),
            jobs.every(prune_interval, "prune file uploads").interruptible().run(|| service.prune_file_uploads()),
            jobs.every(sweep_interval, "store missed searches").run(|| service.store_missed_searches()),
            jobs.every(prune_interval, "prune missed searches").run(|| service.prune_missed_searches()),
            // These stop at once, since the bucket may not respond.
            jobs.every(sweep_interval, "check the image bucket").interruptible().run(|| service.image_store.check()),
            jobs.every(prune_interval, "prune the image bucket").interruptible().run(|| service.image_store.prune()),
        );
    })
}

impl Products {
    /// Returns the content for an upload's row. Bytes for PostgreSQL first wait for the [`UploadBudget`].
    async fn save_upload(&self, bytes: &axum::body::Bytes) -> Content {
        let content = self.image_store.save(bytes).await;
        if matches!(content, Content::Bytes(_)) {
            self.config.upload_budget.spend(bytes.len()).await;
        }
        content
    }

    /// Deletes one batch of unused uploads. The next run continues.
    async fn prune_pictures(&self) -> Result<(), service::Error> {
        // With old settings, a new logo would count as unused.
        let Some(shop) = self.config.shop.confirmed() else { return Ok(()) };
        let uploads = shop.image_urls().filter_map(|url| url.strip_prefix(products_client::UPLOADS));
        let (grace, in_use) = (self.config.picture_grace, uploads.map(str::to_owned).collect::<Vec<_>>());
        let prune = self.database.write(move |tx| {
            Box::pin(async move {
                media::images::repository::touch(tx, &in_use).await?;
                media::images::repository::prune(tx, grace, PRUNED_AT_ONCE).await
            })
        });
        let pruned = prune.await?;
        if pruned > 0 {
            tracing::info!(pruned, "deleted unused uploaded images");
        }
        Ok(())
    }

    async fn report_overdue(&self) -> Result<(), service::Error> {
        let db = self.database.read().await?;
        let (lines, oldest) = stock::reservations::repository::overdue(&db, self.config.overdue_grace).await?;
        metrics::gauge!("products_overdue_hold_lines").set(lines as f64);
        if let Some(order_id) = oldest {
            tracing::warn!(lines, %order_id, "stock reservations are overdue; check the saga of the oldest order");
        }
        Ok(())
    }
}
