//! Product imports and the export (ADR 32).
//!
//! The console and `prost import` store a job and its file. A leased worker ([`work`]) reads the file with
//! `catalogue_files` and goes through it in batches, first as a preview and then for real. Both passes use the same
//! pure planner; only the second locks and writes. On request, a second worker then downloads the images.

mod batch;
mod downloads;
mod handlers;
mod model;
mod reader;
mod repository;
mod worker;

use std::sync::Arc;

use cache::Backend;
use database::Database;
pub use downloads::ImageHosts;
pub use repository::statements;
use shop_settings::CurrentShop;
use tokio::sync::Notify;
pub use worker::work;

use crate::images::ImageThread;
use crate::{EventVersion, Products};

/// The importer and exporter; as `Arc<dyn ImportsApi>` it is the client inside one process.
pub struct Imports {
    database: Database,
    cache: Backend,
    shop: CurrentShop,
    image_hosts: ImageHosts,
    event_version: EventVersion,
    image_thread: ImageThread,
    /// Wakes this process's worker. Other processes find the job by polling.
    queued: Notify,
}

impl Imports {
    /// An importer that shares the service's database and cache.
    pub fn new(products: &Products) -> Arc<Imports> {
        Arc::new(Imports {
            database: products.database.clone(),
            cache: products.cached.backend.clone(),
            shop: products.config.shop.clone(),
            image_hosts: products.config.image_hosts,
            event_version: products.config.event_version,
            image_thread: products.incoming_images.clone(),
            queued: Notify::new(),
        })
    }
}
