//! Imports, and the export of products (ADR 64).
//! This crate is a part of the products service, whose migrations create its tables. It uses [`products::importing`]
//! and [`products::catalogue::model`], and its SQL also reads and writes the catalogue's tables.
//!
//! The console and `prost import` store a job and its file. A leased worker ([`work`]) reads the file with
//! `catalogue_files` and goes through it in batches, first as a preview and then for real. Both passes use the same
//! pure planner; only the second locks and writes. On request, a second worker then downloads the images.
//! Customers, passwords, orders and discounts go to the services that own them ([`Owners`]).

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod batch;
mod catalogue;
mod content;
mod counts;
mod downloads;
mod handlers;
mod inventory;
pub mod lifecycle;
mod model;
mod owners;
mod proof;
mod reader;
mod records;
mod redirects;
mod remembered;
mod repository;
mod reviews;
mod settings;
mod shopify;
mod woocommerce;
mod worker;

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use database::Database;
pub use owners::Owners;
use products::Products;
use products_client::imports::ImportsApi;
use products_client::woocommerce::WooCommerceApi;
pub use repository::statements;
use service::Api;
use service::guarded_client::{GuardedClient, Hosts, Policy};
use shop_settings::{CurrentShop, FieldDefinition, FieldOwner};
use tokio::sync::Notify;
pub use worker::work;

/// Downloads and WooCommerce pages also have shorter deadlines of their own, which include their redirects.
const HTTP: Policy = Policy {
    allow_private_setting: "PRODUCTS_IMAGE_HOSTS=any",
    timeout: Duration::from_secs(90),
    connect_timeout: Some(Duration::from_secs(10)),
};

/// The importer and exporter; as `Arc<dyn ImportsApi>` it is the client inside one process.
pub struct Imports {
    database: Database,
    shop: CurrentShop,
    products: Arc<Products>,
    hosts: Hosts,
    crawl_pause: Duration,
    public_client: GuardedClient,
    unrestricted_client: GuardedClient,
    owners: OnceLock<Owners>,
    /// Wakes this process's worker. Other processes find the job by polling.
    queued: Notify,
}

impl Imports {
    /// Creates an importer for this catalogue. The jobs that it starts may download from `hosts`.
    pub fn new(products: Arc<Products>, hosts: Hosts) -> Arc<Imports> {
        Imports::with_crawl_pause(products, hosts, shopify::PAUSE)
    }

    /// As [`Imports::new`], with this pause before each request to a Shopify storefront.
    pub fn with_crawl_pause(products: Arc<Products>, hosts: Hosts, crawl_pause: Duration) -> Arc<Imports> {
        Arc::new(Imports {
            database: products.database().clone(),
            shop: products.config().shop.clone(),
            products,
            hosts,
            crawl_pause,
            public_client: GuardedClient::new(Hosts::Public, HTTP),
            unrestricted_client: GuardedClient::new(Hosts::Any, HTTP),
            owners: OnceLock::new(),
            queued: Notify::new(),
        })
    }

    /// Connects the importer to the other services, once. They are built after this service, because they call it.
    pub fn connect(&self, owners: Owners) {
        self.owners.get_or_init(|| owners);
    }

    /// Adds the importer's operations to an API.
    pub fn add_to(self: &Arc<Self>, api: Api) -> Api {
        api.with::<dyn ImportsApi>(self.clone()).with::<dyn WooCommerceApi>(self.clone())
    }

    fn product_fields(&self) -> Vec<FieldDefinition> {
        self.shop.get().fields_of(FieldOwner::Product).cloned().collect()
    }

    /// A job keeps the hosts of the process that started it, so every worker needs both clients.
    fn client(&self, hosts: Hosts) -> &GuardedClient {
        match hosts {
            Hosts::Public => &self.public_client,
            Hosts::Any => &self.unrestricted_client,
        }
    }
}
