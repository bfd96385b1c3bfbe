//! The cart service: shopping carts, shipping zones and the first step of every checkout.
//!
//! Adding to a cart never checks stock; only the stock reservation does. A line keeps the price that the shopper saw
//! when it was last added. If the catalogue price is higher at checkout, the order is rejected (`PRICE_CHANGED`) and
//! the reopened cart shows the current prices. If it is lower, the order is charged the lower price. A shopper
//! therefore never pays more than was shown, and a cart's total never changes unnoticed.
//!
//! Names and prices come from a read model of the catalogue, projected from product events. A product missing from the
//! read model is fetched from the products service, outside any transaction. So are the prices of price lists: a cart
//! that has one takes the current prices whenever its shopper reads it.

// Public so that the `proof` crate and the tests can call their rules.
#[doc(hidden)]
pub mod carts;
#[doc(hidden)]
pub mod catalogue;
#[doc(hidden)]
pub mod pricing;

use std::sync::Arc;
use std::time::Duration;

use cart_client::CartApi;
use cart_client::demo_samples::DemoSamplesApi;
use cart_client::discounts::DiscountsApi;
use cart_client::imports::DiscountImportsApi;
use cart_client::markets::MarketsApi;
use cart_client::metadata::CartMetadataApi;
use cart_client::pages::PagesApi;
use cart_client::quotes::QuotesApi;
use cart_client::shipping::ShippingApi;
use cart_client::staff_orders::StaffOrdersApi;
use cart_client::storefront::StorefrontApi;
use cart_client::taxes::TaxesApi;
use cart_client::translations::ContentTranslationsApi;
use cart_client::vat_ids::VatIdsApi;
use cart_client::zones::ZonesApi;
use content::{Content, ShippingMethods};
use database::migrate::{MigrateError, Migrations};
use database::{BoxFuture, Database, Lookup, OldRows};
use events::CartId;
use include_dir::{Dir, include_dir};
use products_client::ProductsClient;
use service::{Api, TokenKeys};
use shop_settings::CurrentShop;
use tokio_util::sync::CancellationToken;

use crate::carts::checkout::Checkouts;
use crate::carts::editing::additions::Additions;
use crate::carts::editing::new_carts::NewCarts;
use crate::carts::quotes::inputs::QuoteInputs;
use crate::catalogue::Catalogue;
use crate::pricing::markets::price_lists::PriceLists;
use crate::pricing::rules::RulesCache;

pub use crate::carts::consumers::consumers;
pub use crate::carts::repository::statements;
pub use crate::pricing::discounts::imports::DiscountImports;

/// Name of the service: its role, queues and URL.
pub const SERVICE: &str = "cart";

/// Database schema that the service owns.
pub const SCHEMA: &str = "cart";

/// The service's tables, excluding [`content::TABLES`] and those that every schema has.
pub const TABLES: &[&str] = &[
    "products",
    "carts",
    "cart_items",
    "destinations",
    "destination_revisions",
    "shipping_methods",
    "discounts",
    "discount_codes",
    "imported_discounts",
    "imported_code_uses",
    "redemptions",
    "redemption_keys",
    "wrong_codes",
    "saga_states",
    "inventory_locks",
    "tax_rates",
];

static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Number of idle carts marked as abandoned per statement.
const ABANDON_BATCH: i64 = 500;

/// Returns the service's operations, except those of the shop settings.
pub fn api(carts: Arc<Carts>) -> Api {
    let shipping_methods = ShippingMethods {
        read: |db| Box::pin(crate::pricing::shipping::zones::repository::methods(db)),
        revise: |tx| Box::pin(crate::pricing::rules::revise(tx)),
    };
    let content =
        Arc::new(Content { database: carts.database.clone(), shop: carts.config.shop.clone(), shipping_methods });
    Api::default()
        .with::<dyn CartApi>(carts.clone())
        .with::<dyn CartMetadataApi>(carts.clone())
        .with::<dyn DemoSamplesApi>(carts.clone())
        .with::<dyn DiscountsApi>(carts.clone())
        .with::<dyn DiscountImportsApi>(DiscountImports::new(carts.database.clone(), carts.config.shop.clone()))
        .with::<dyn PagesApi>(content.clone())
        .with::<dyn StorefrontApi>(content.clone())
        .with::<dyn QuotesApi>(carts.clone())
        .with::<dyn ShippingApi>(carts.clone())
        .with::<dyn StaffOrdersApi>(carts.clone())
        .with::<dyn MarketsApi>(carts.clone())
        .with::<dyn ContentTranslationsApi>(content)
        .with::<dyn VatIdsApi>(carts.clone())
        .with::<dyn ZonesApi>(carts.clone())
        .with::<dyn TaxesApi>(carts)
}

/// Returns the schema's migrations.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Settings of the cart service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CartConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// Idle time after which a cart is abandoned. A signed-in user then starts with an empty cart; a guest whose
    /// browser still knows the id can continue with it.
    pub abandoned_after: Duration,
    /// Interval between sweeps for abandoned carts.
    pub sweep_every: Duration,
    /// Time after which a pending checkout counts as overdue. Only reported here; the orders service decides the
    /// outcome.
    pub checkout_overdue_after: Duration,
    /// Days to keep finished checkouts and abandoned carts.
    pub kept_days: i32,
    /// Number of unknown discount codes that one client address may enter per `wrong_codes_window`.
    pub wrong_codes: u32,
    /// Length of that window, which starts with the first unknown code.
    pub wrong_codes_window: Duration,
    /// URL of the VIES service, which checks VAT IDs. Without it, no VAT ID is confirmed.
    pub vies_url: Option<String>,
}

impl Default for CartConfig {
    fn default() -> Self {
        CartConfig {
            shop: CurrentShop::default(),
            abandoned_after: Duration::from_secs(30 * 24 * 60 * 60),
            sweep_every: Duration::from_secs(60),
            checkout_overdue_after: Duration::from_secs(60 * 60),
            kept_days: 30,
            wrong_codes: 10,
            wrong_codes_window: Duration::from_secs(60),
            vies_url: None,
        }
    }
}

/// The cart service; implements [`cart_client::CartApi`].
pub struct Carts {
    database: Database,
    by_id: Lookup<CartId, crate::carts::model::StoredCart, service::Error>,
    quote_inputs: QuoteInputs,
    catalogue: Catalogue,
    price_lists: PriceLists,
    vies: crate::pricing::vat_ids::Vies,
    old_checkouts: OldRows,
    checkouts: Checkouts,
    new_carts: NewCarts,
    additions: Additions,
    rules: Arc<RulesCache>,
    config: CartConfig,
}

impl Carts {
    /// Builds the service on its database. List prices, and products missing from the read model, are fetched from
    /// `products`.
    pub fn new(database: Database, products: Arc<ProductsClient>, keys: TokenKeys, config: CartConfig) -> Arc<Carts> {
        let price_lists = PriceLists::new(products.clone(), keys);
        let catalogue = Catalogue::new(database.clone(), products);
        let old_checkouts = crate::carts::jobs::pruning::checkouts(config.kept_days);
        let rules = Arc::new(RulesCache::default());
        let checkouts = crate::carts::checkout::batcher(
            database.clone(),
            Arc::clone(&rules),
            config.checkout_overdue_after,
            config.shop.clone(),
        );
        let additions =
            crate::carts::editing::additions::batcher(database.clone(), Arc::clone(&rules), config.shop.clone());
        let new_carts = crate::carts::editing::new_carts::batcher(database.clone(), catalogue.clone());
        let quote_inputs = crate::carts::quotes::inputs::lookup(database.clone(), Arc::clone(&rules));
        let by_id = Lookup::new(database.clone(), |db, ids| {
            Box::pin(async move {
                let found = crate::carts::repository::carts::read(db, ids).await?;
                Ok(found.into_iter().map(|stored| (stored.cart.id, stored)).collect())
            })
        });
        Arc::new(Carts {
            database,
            by_id,
            quote_inputs,
            catalogue,
            price_lists,
            vies: crate::pricing::vat_ids::Vies::new(config.vies_url.clone()),
            checkouts,
            new_carts,
            additions,
            rules,
            old_checkouts,
            config,
        })
    }

    /// Marks idle carts as abandoned and returns their number.
    pub async fn abandon_idle_carts(&self) -> Result<u64, service::Error> {
        let mut abandoned = 0;
        loop {
            let idle = self.config.abandoned_after;
            let marked = self
                .database
                .write_statement(move |db| Box::pin(crate::carts::repository::carts::abandon(db, idle, ABANDON_BATCH)))
                .await?;
            abandoned += marked;
            if marked < ABANDON_BATCH.unsigned_abs() {
                return Ok(abandoned);
            }
        }
    }

    /// Fetches the product details that an older release did not store, and returns the number of products.
    pub async fn backfill_product_details(&self) -> Result<usize, service::Error> {
        self.catalogue.backfill().await
    }

    /// Counts the checkouts that have been pending for too long.
    pub async fn overdue_checkouts(&self) -> Result<i64, service::Error> {
        let db = self.database.read().await?;
        Ok(crate::carts::repository::checkouts::overdue(&db).await?)
    }

    async fn sweep(&self) -> Result<(), service::Error> {
        let abandoned = self.abandon_idle_carts().await?;
        if abandoned > 0 {
            tracing::info!(abandoned, "marked idle carts as abandoned");
            metrics::counter!("carts_abandoned_total").increment(abandoned);
        }
        self.prune_abandoned().await?;
        crate::pricing::discounts::wrong_codes::prune(&self.database).await?;
        let overdue = self.overdue_checkouts().await?;
        if overdue > 0 {
            tracing::warn!(overdue, "checkouts have been pending for too long; see `prost saga list`");
        }
        metrics::gauge!("cart_checkouts_overdue").set(f64::from(i32::try_from(overdue).unwrap_or(i32::MAX)));
        Ok(())
    }
}

/// Runs the background jobs until `shutdown`: marks abandoned carts, reports overdue checkouts and deletes old data.
pub fn background(service: Arc<Carts>, shutdown: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let prune = service.old_checkouts.scan_daily(&service.database, "delete finished checkouts", &shutdown);
        let categories = crate::pricing::discounts::follow_categories(&service, &shutdown);
        let price_lists = service.price_lists.follow(&shutdown);
        tokio::join!(sweep(&service, &shutdown), categories, price_lists, backfill(&service, &shutdown), prune);
    })
}

async fn backfill(service: &Carts, shutdown: &CancellationToken) {
    let repeat = async {
        loop {
            match service.backfill_product_details().await {
                Ok(0) => {}
                Ok(products) => tracing::info!(products, "fetched missing product details"),
                Err(error) => tracing::warn!(%error, "could not fetch product details; retrying at the next interval"),
            }
            tokio::time::sleep(service.config.sweep_every).await;
        }
    };
    tokio::select! {
        () = repeat => {}
        () = shutdown.cancelled() => {}
    }
}

async fn sweep(service: &Carts, shutdown: &CancellationToken) {
    loop {
        if let Err(error) = service.sweep().await {
            tracing::warn!(%error, "cart sweep failed; retrying at the next interval");
        }
        tokio::select! {
            () = tokio::time::sleep(service.config.sweep_every) => {}
            () = shutdown.cancelled() => return,
        }
    }
}
