//! The cart service: shopping carts, their pricing and the first step of every checkout. It also hosts [`content`].
//!
//! Adding to a cart never checks stock; only the stock reservation does. A line keeps the price that the shopper saw
//! when it was last added. If the catalogue price is higher at checkout, the order is rejected (`PRICE_CHANGED`) and
//! the reopened cart shows the current prices. If it is lower, the order is charged the lower price. A shopper
//! therefore never pays more than was shown, and a cart's total never changes unnoticed.
//!
//! Names and prices come from a read model of the catalogue, projected from product events. A product missing from the
//! read model is fetched from the products service, outside any transaction. So are the prices of price lists: a cart
//! that has one takes the current prices whenever its shopper reads it.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

// Public so that the `proof` crate and the tests can call their rules.
#[doc(hidden)]
pub mod carts;
#[doc(hidden)]
pub mod catalogue;
pub mod lifecycle;
#[doc(hidden)]
pub mod pricing;
mod start;

use std::sync::Arc;
use std::time::Duration;

use apps::api::AppReplicaApi;
use cart_client::CartApi;
use cart_client::customer_tags::CustomerTagsApi;
use cart_client::demo_samples::DemoSamplesApi;
use cart_client::discounts::{CartCodesApi, DiscountsApi};
use cart_client::imports::DiscountImportsApi;
use cart_client::markets::MarketsApi;
use cart_client::metadata::CartMetadataApi;
use cart_client::order_checks::OrderChecksApi;
use cart_client::order_edits::EditPricesApi;
use cart_client::pages::PagesApi;
use cart_client::posts::PostsApi;
use cart_client::quotes::QuotesApi;
use cart_client::shipping::ShippingApi;
use cart_client::staff_orders::StaffOrdersApi;
use cart_client::storefront::StorefrontApi;
use cart_client::taxes::TaxesApi;
use cart_client::translations::ContentTranslationsApi;
use cart_client::trials::TrialsApi;
use cart_client::vat_ids::VatIdsApi;
use cart_client::zones::ZonesApi;
use content::{Content, PricingTexts};
use database::migrate::{MigrateError, Migrations};
use include_dir::{Dir, include_dir};
use service::Api;
use shop_settings::CurrentShop;

pub use crate::carts::Carts;
pub use crate::carts::consumers::consumers;
pub use crate::carts::jobs::background;
pub use crate::start::start;

/// Name of the service: its role, queues and URL.
pub const SERVICE: &str = "cart";

/// Database schema that the service owns.
pub const SCHEMA: &str = "cart";

static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Returns the service's operations, except those of the shop settings.
pub fn api(carts: Arc<Carts>) -> Api {
    let pricing = PricingTexts {
        names: |db| Box::pin(pricing::repository::names::read(db)),
        methods: |db| Box::pin(pricing::shipping::zones::repository::methods(db)),
        revise: |tx| Box::pin(pricing::repository::revision::revise(tx)),
    };
    let (shop, products) = (carts.config.shop.clone(), carts.catalogue.api.clone());
    let content = Arc::new(Content { database: carts.database.clone(), shop, products, pricing });
    let replica = apps::Replica {
        database: carts.database.clone(),
        keyring: carts.config.apps.keyring.clone(),
        revise: |tx| Box::pin(pricing::repository::revision::revise(tx)),
    };
    Api::default()
        .with::<dyn AppReplicaApi>(Arc::new(replica))
        .with::<dyn CartApi>(carts.clone())
        .with::<dyn CartMetadataApi>(carts.clone())
        .with::<dyn CustomerTagsApi>(carts.pricing.apps.directory.clone())
        .with::<dyn DemoSamplesApi>(carts.pricing.clone())
        .with::<dyn DiscountsApi>(carts.pricing.discounts.clone())
        .with::<dyn CartCodesApi>(carts.clone())
        .with::<dyn DiscountImportsApi>(carts.pricing.discounts.clone())
        .with::<dyn PagesApi>(content.clone())
        .with::<dyn PostsApi>(content.clone())
        .with::<dyn StorefrontApi>(content.clone())
        .with::<dyn QuotesApi>(carts.clone())
        .with::<dyn ShippingApi>(carts.pricing.clone())
        .with::<dyn EditPricesApi>(carts.clone())
        .with::<dyn OrderChecksApi>(carts.clone())
        .with::<dyn StaffOrdersApi>(carts.clone())
        .with::<dyn TrialsApi>(carts.clone())
        .with::<dyn MarketsApi>(carts.clone())
        .with::<dyn ContentTranslationsApi>(content)
        .with::<dyn VatIdsApi>(carts.clone())
        .with::<dyn ZonesApi>(carts.pricing.clone())
        .with::<dyn TaxesApi>(carts.pricing.clone())
}

/// Returns every SQL statement of the service with its name, apart from [`content::statements`].
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        apps::call_log::ALL,
        apps::repository::ALL,
        carts::editing::vat_ids::repository::ALL,
        carts::jobs::pruning::ALL,
        carts::repository::carts::ALL,
        carts::repository::checkouts::ALL,
        catalogue::repository::ALL,
        pricing::apps::customer_tags::ALL,
        pricing::discounts::imports::repository::ALL,
        pricing::discounts::repository::redemptions::ALL,
        pricing::discounts::repository::ALL,
        pricing::discounts::wrong_codes::ALL,
        pricing::markets::repository::ALL,
        pricing::repository::names::ALL,
        pricing::repository::revision::ALL,
        pricing::shipping::methods::repository::ALL,
        pricing::shipping::zones::repository::ALL,
        pricing::taxes::repository::ALL,
    ]
    .concat()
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
    /// The hosts that apps may have, and the keys of their secrets.
    pub apps: apps::AppsConfig,
}

impl CartConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> CartConfig {
        CartConfig {
            shop,
            abandoned_after: Duration::from_secs(30 * 24 * 60 * 60),
            sweep_every: Duration::from_secs(60),
            checkout_overdue_after: Duration::from_secs(60 * 60),
            kept_days: 30,
            wrong_codes: 10,
            wrong_codes_window: Duration::from_secs(60),
            vies_url: None,
            apps: apps::AppsConfig::default(),
        }
    }
}
