//! The part of the shop that a batch of a file concerns.

use std::collections::{HashMap, HashSet};

use catalogue_files::{Source, StockLevel};
use domain::{Metadata, Money, ProductGroupId, ProductId};
use products::catalogue::model::variants::Group;
use products_client::Product;
use products_client::locations::Location;
use products_client::stockroom::Stock;

use super::baseline::Baseline;
use super::categories::Tree;
use super::images::Stored;
use super::locations::Shares;
use super::sales::Sales;

/// The input of the planner, besides the file.
#[derive(Debug, Default)]
pub struct Snapshot {
    /// Categories that the batch names or that its products are in, with their ancestors.
    pub categories: Tree,
    /// The memberships of `products` in Shopify's collections, which no product file has.
    pub memberships: HashSet<(ProductGroupId, domain::CategoryId)>,
    /// Products that the batch may change.
    pub products: HashMap<ProductGroupId, ShopProduct>,
    /// Products by the batch's handles.
    pub slugs: HashMap<String, ProductGroupId>,
    /// The related products that the batch names, by slug.
    pub related: HashMap<String, ProductGroupId>,
    /// Products by the batch's source ids, each with the source that it was last imported from.
    pub sources: HashMap<String, Vec<(Source, ProductGroupId)>>,
    /// Variants by the batch's SKUs.
    pub skus: HashMap<String, SkuOwner>,
    /// An existing SKU for each [`similarity_key`] of the batch.
    pub similar_skus: HashMap<String, String>,
    /// Variants by the batch's ids. An id of another shop is absent.
    pub ids: HashMap<ProductId, KnownId>,
    /// The last import of each variant in `products`.
    pub last_imports: HashMap<ProductId, LastImport>,
    /// The slug of each name that has no handle.
    pub derived_slugs: HashMap<String, String>,
    /// Derived slugs that are in use.
    pub taken_slugs: HashSet<String>,
    /// Paths of uploaded images that the batch names and this shop lacks.
    pub missing_uploads: HashSet<String>,
    /// The batch's image URLs that have been downloaded.
    pub stored_images: Stored,
    pub sales: Sales,
    /// The baselines of the variants in `products` and `former_variants`.
    pub baselines: HashMap<ProductId, Baseline>,
    /// The variants that were imported under each product key of the batch, deleted ones first.
    pub former_variants: HashMap<String, Vec<FormerVariant>>,
    /// Rows of inventory files that wait for the batch's handles or SKUs.
    pub waiting_stock: Vec<(StockLevel, Shares)>,
    /// The figures of the variants in `products`, if the batch has quantities.
    pub stock: HashMap<ProductId, Stock>,
    /// The shop's locations, if the batch has quantities.
    pub locations: Vec<Location>,
    /// For inventory files: the variants in `products` that have no inventory history.
    pub never_stocked: HashSet<ProductId>,
}

/// An imported variant, which may have been deleted.
#[derive(Debug, Clone, Copy)]
pub struct FormerVariant {
    pub id: ProductId,
    pub group_id: ProductGroupId,
}

impl Snapshot {
    /// The source that a variant's product was last imported from.
    pub fn source_of(&self, id: ProductId) -> Option<&Source> {
        self.last_imports.get(&id)?.source_product.as_ref()
    }
}

/// A product of the shop.
#[derive(Debug, Clone)]
pub struct ShopProduct {
    pub group: Group,
    pub safety: Safety,
    /// The private metadata of those `variants` that have any.
    pub private_metadata: HashMap<ProductId, Metadata>,
    pub costs: HashMap<ProductId, Money>,
    /// The slugs of its related products.
    pub related: Vec<String>,
    /// All its variants in creation order, or only those that [single rows](super::matching::is_single_row) name.
    pub variants: Vec<Product>,
}

/// A product's safety fields, which [`Group`] does not have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Safety {
    pub manufacturer: Option<String>,
    pub information: Option<String>,
}

impl ShopProduct {
    /// The name without option values.
    pub fn title(&self) -> &str {
        self.variants.first().map_or(&self.group.name, |first| self.group.title(first))
    }

    /// The images that its variants share.
    pub fn gallery(&self) -> &[String] {
        self.variants.first().map_or(&self.group.images, |first| self.group.gallery(first))
    }

    /// A variant's image, unless it only shows the gallery's first.
    pub fn own_image<'a>(&self, variant: &'a Product) -> Option<&'a String> {
        variant.image_url.as_ref().filter(|image| Some(*image) != self.gallery().first())
    }
}

/// The variant that has a SKU.
#[derive(Debug, Clone, Copy)]
pub struct SkuOwner {
    pub id: ProductId,
    pub group_id: ProductGroupId,
}

/// A variant that an exported id belongs to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KnownId {
    /// It has this SKU.
    Existing(String),
    Deleted,
}

/// The values with which a variant was last imported.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LastImport {
    pub stock: Option<i32>,
    /// The units by location in the last inventory file.
    pub shares: Shares,
    /// Whether it is tracked only because a file said "not in stock" without a quantity. "In stock" reverses that.
    pub marked_out_of_stock: bool,
    pub handle: Option<String>,
    /// Its id in the Prost shop that exported it.
    pub source_id: Option<String>,
    /// Its product in the WooCommerce shop that exported it.
    pub source_product: Option<Source>,
    /// Its id in that shop.
    pub source_variant_id: Option<String>,
}

/// Equal for SKUs that differ only in case or leading zeros. The index `products_by_similar_sku` has the same key.
pub fn similarity_key(sku: &str) -> String {
    sku.trim_start_matches('0').to_ascii_lowercase()
}
