//! The interface for `shop-import`, which writes the catalogue in its jobs' transactions. Besides this module, it uses
//! only the rules in [`crate::catalogue::model`] and [`crate::media::images::model`].
//!
//! A transaction locks categories, groups, variants, price lists, redirects and uploads in this order. Before it writes, it calls
//! [`Products::invalidate`].

use database::{Database, Transaction};
use domain::{ProductId, UserId};
use product_images::Format;
use products_client::Product;
use products_client::bundles::NewComponent;
use service::Error;
use uuid::Uuid;

use crate::cached::{CATALOGUE, CATEGORIES, STOCK, product_tag};
use crate::catalogue::editor::Editor;
pub use crate::catalogue::editor::{operator_of, use_categories, writing_actor};
pub use crate::catalogue::redirects::broken_urls;
pub use crate::catalogue::redirects::model::{NewRedirect, lookup_key};
pub use crate::catalogue::redirects::repository::lock as lock_redirects;
pub use crate::catalogue::repository::batch::{insert as insert_variants, update as update_variants};
pub use crate::catalogue::repository::categories::lock_tree as lock_category_tree;
pub use crate::catalogue::repository::groups::{
    group as group_from_row, insert as insert_groups, lock as lock_groups, lock_variants, update as update_groups,
};
pub use crate::catalogue::repository::metadata::variants_with_private_metadata;
pub use crate::catalogue::repository::products::find_many as find_variants;
pub use crate::catalogue::sync::repository::list_variants_again;
use crate::media::images::model::{Content, Upload};
use crate::media::images::repository as pictures;
pub use crate::media::images::repository::touch as touch_images;
pub use crate::prices::costs::repository as costs;
pub use crate::prices::price_lists::imported as price_lists;
use crate::stock::bundles;
use crate::{Products, ProductsConfig};

/// The stock on hand.
pub mod stockroom {
    pub use crate::stock::counts::Stockroom;
    pub use crate::stock::counts::repository::{lock, read};
    pub use crate::stock::locations::create as create_location;
    pub use crate::stock::locations::repository::save as save_location;
}

/// Stands in for the uploader of a downloaded image, so that it is pruned like an upload.
const DOWNLOADER: UserId = UserId(Uuid::nil());

/// A part of the catalogue that a transaction writes.
pub enum Change {
    /// One variant, or its stock.
    Variant(ProductId),
    /// Any product or stock level, and so the lists.
    Lists,
    /// The category tree.
    Categories,
}

/// An image from [`Products::prepare_image`].
pub struct PreparedImage(Upload, Content);

impl PreparedImage {
    /// Stores the image, and returns its file name.
    pub async fn store(self, tx: &Transaction) -> Result<String, Error> {
        pictures::store(tx, &self.0, &self.1, DOWNLOADER).await?;
        Ok(self.0.file)
    }
}

impl Products {
    /// The service's connection pool.
    pub fn database(&self) -> &Database {
        &self.database
    }

    /// The service's settings.
    pub fn config(&self) -> &ProductsConfig {
        &self.config
    }

    /// Invalidates the cache entries that a transaction is about to outdate.
    pub async fn invalidate(&self, tx: &Transaction, changes: &[Change]) {
        let mut tags = Vec::new();
        for change in changes {
            match change {
                Change::Variant(id) => tags.push(product_tag(id)),
                Change::Lists => tags.extend([CATALOGUE, STOCK]),
                Change::Categories => tags.push(CATEGORIES),
            }
        }
        if !tags.is_empty() {
            tx.keep_until_end(self.cached.backend.changing(tags).await);
        }
    }

    /// Invalidates and queues the bundles of variants that the transaction has written. Errors: `product_in_bundle`.
    pub async fn invalidate_bundles(&self, tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
        bundles::follow(tx, &self.cached.backend, ids).await.map(drop)
    }

    /// Sets the components of a variant, as the API does.
    pub async fn write_bundle(&self, tx: &Transaction, id: ProductId, parts: &[NewComponent]) -> Result<(), Error> {
        bundles::set(tx, &Editor::of_service(self.cached.backend.clone()), id, parts).await.map(drop)
    }

    /// Writes the changes of a locked stockroom, with their history, events and cache invalidation.
    pub async fn save_stock(&self, tx: &Transaction, room: stockroom::Stockroom, actor: &str) -> Result<(), Error> {
        Editor::of_actor(self.cached.backend.clone(), actor).save_stock(tx, &room).await
    }

    /// Writes locked variants as an edit by the service, with its events and cache invalidation.
    pub async fn edit_variants(&self, tx: &Transaction, variants: &[Product]) -> Result<(), Error> {
        Editor::of_service(self.cached.backend.clone()).write(tx, variants).await
    }

    /// Deletes variants of a locked group, with their events, audit entries and cache invalidation.
    pub async fn delete_variants(
        &self,
        tx: &Transaction,
        group: domain::ProductGroupId,
        ids: &[ProductId],
        actor: &str,
    ) -> Result<(), Error> {
        let editor = Editor::of_service(self.cached.backend.clone()).audited_as(operator_of(actor));
        editor.delete_variants(tx, group, ids).await.map(drop)
    }

    /// Changes a category. Errors: 409 if a sibling has the name, 422 if the tree does not allow the move.
    pub async fn edit_category(
        &self,
        tx: &Transaction,
        id: domain::CategoryId,
        change: products_client::UpdateCategory,
    ) -> Result<(), Error> {
        crate::catalogue::categories::edits::update(tx, self.cached.backend.clone(), id, change).await.map(drop)
    }

    /// Normalises a downloaded file, and saves it in the bucket if there is one. Errors: why the file is unusable.
    pub async fn prepare_image(&self, bytes: Vec<u8>) -> Result<PreparedImage, String> {
        let process = move || {
            let format = Format::of_file(&bytes).ok_or("it is not a JPEG, PNG, WebP, GIF or AVIF image")?;
            Upload::new(format, bytes.into()).normalized().map_err(|error| error.to_string())
        };
        let upload = self.incoming_images.run(process).await.unwrap_or_else(|error| {
            tracing::error!(?error, "the image decoder panicked");
            Err("the image cannot be read".to_owned())
        })?;
        let content = self.save_upload(&upload.bytes).await;
        Ok(PreparedImage(upload, content))
    }
}
