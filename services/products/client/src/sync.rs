//! Synchronisation with other systems: lookup by SKU, bulk stock and prices, the change feed and private metadata.

use domain::rules::filled;
use domain::{LocationId, Metadata, Money, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::changes::ChangeQuery;
use service::{Caller, Error, ErrorBody};

use crate::{Product, ProductsClient};

/// Maximum number of SKUs in one lookup or update.
pub const MAX_SKUS: usize = 1000;

/// Request to find products by SKU.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SkuLookup {
    /// Up to 1,000 SKUs, which are compared as written.
    #[garde(length(max = MAX_SKUS), inner(length(chars, max = 255)))]
    #[schema(max_length = 255)]
    pub skus: Vec<String>,
}

/// Request to set the stock and prices of several products.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SkuUpdates {
    /// Up to 1,000 products. An invalid item is reported in its result and skipped.
    #[garde(length(max = MAX_SKUS))]
    pub items: Vec<SkuUpdate>,
    /// Reason, recorded in the stock history. Default: "set by SKU".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 500), inner(custom(is_reason)))]
    #[schema(min_length = 1)]
    pub reason: Option<String>,
}

fn is_reason(text: &str, (): &()) -> garde::Result {
    if text.contains('\0') { Err(garde::Error::new("must not contain a NUL character")) } else { filled(text, &()) }
}

/// New stock, prices, cost and shipping data of one product. Absent fields keep their value.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "SkuUpdateInput")]
pub struct SkuUpdate {
    /// The product's SKU.
    #[schema(min_length = 1, max_length = 255)]
    pub sku: String,
    /// The new number of units available for sale. It excludes the units of all orders placed so far, shipped or not.
    /// For the units on the shelf, give `on_hand` instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1000000000)]
    pub stock_quantity: Option<i32>,
    /// The stock quantity that the client last read. If it has changed since, the item fails with `stock_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0)]
    pub expected_stock_quantity: Option<i32>,
    /// The units on the shelf, including those that are sold and not yet shipped. Give it in place of `stock_quantity`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1000000000)]
    pub on_hand: Option<i32>,
    /// The location's units on hand that the client last read. If they have changed since, the item fails with
    /// `stock_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_on_hand: Option<i32>,
    /// The location of `on_hand`. Default: the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// The product's version that the client last read. If it has changed since, the item fails with `product_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1)]
    pub expected_version: Option<i64>,
    /// The price per unit; must not be negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// The struck-out price: higher than the price, in the same currency. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Money>)]
    pub compare_at_price: Option<Option<Money>>,
    /// The cost of one unit without tax, in the currency of the price. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Money>)]
    pub cost: Option<Option<Money>>,
    /// Shipping weight in grams. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<i32>, minimum = 0)]
    pub weight_grams: Option<Option<i32>>,
    /// GTIN, ISBN or another barcode, up to 255 characters. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub barcode: Option<Option<String>>,
    /// Customs tariff (HS) code of 6 to 12 digits; dots and spaces are removed. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<String>, max_length = 30)]
    pub tariff_code: Option<Option<String>>,
    /// ISO 3166-1 alpha-2 code of the country of origin. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<String>, max_length = 2)]
    pub origin_country: Option<Option<String>>,
}

/// The result of one item of a bulk update.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SkuResult {
    /// The item's SKU.
    pub sku: String,
    /// Id of the product; null if the SKU is unknown.
    pub product_id: Option<ProductId>,
    /// False if the item failed, or if the product already had these values.
    pub changed: bool,
    /// Why the item was skipped; null on success.
    pub error: Option<ErrorBody>,
}

/// A product that was created, changed or deleted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductChange {
    /// Product id.
    pub id: ProductId,
    /// Its SKU. A new product may reuse the SKU of a deleted one.
    pub sku: String,
    /// Whether the product was deleted.
    pub deleted: bool,
    /// Its current state; null if it was deleted.
    pub product: Option<Product>,
}

/// One page of the product change feed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductChangePage {
    /// The changed products.
    pub changes: Vec<ProductChange>,
    /// The cursor for the next request, also if this page is empty.
    pub cursor: String,
    /// Whether more changes are waiting.
    pub has_more: bool,
}

/// The private metadata of one product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProductPrivateMetadata {
    /// Product id.
    pub product_id: ProductId,
    /// Its private metadata.
    pub private_metadata: Metadata,
}

/// Keeps another system in step with the catalogue.
#[service::api(client = ProductsClient, tag = "products")]
pub trait ProductSyncApi: Send + Sync {
    /// Returns the products with these SKUs, omitting those that do not exist. Drafts need CATALOGUE_READ.
    #[post("/products/sku-lookup", public, ignores_key, idempotent)]
    async fn products_by_sku(&self, caller: &Caller, lookup: SkuLookup) -> Result<Vec<Product>, Error>;

    /// Sets the stock, prices, cost and shipping data of up to 1,000 products, with one result each ({access}).
    // Returns one result for each item, in their order.
    #[post("/products/sku-updates", staff(CatalogueWrite), id = "update_products_by_sku")]
    async fn update_by_sku(&self, caller: &Caller, updates: SkuUpdates) -> Result<Vec<SkuResult>, Error>;

    /// Lists the products that were created, changed or deleted after a cursor ({access}).
    // Errors: `invalid_cursor`.
    #[get("/products/changes", staff(CatalogueRead))]
    async fn product_changes(&self, caller: &Caller, query: &ChangeQuery) -> Result<ProductChangePage, Error>;

    /// Returns the private metadata of several products ({access}). To change it, update the product.
    // Omits unknown ids.
    #[get("/products/private-metadata", staff(CatalogueRead), id = "private_product_metadata")]
    async fn private_metadata(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated ids, at most 100")] ids: &[ProductId],
    ) -> Result<Vec<ProductPrivateMetadata>, Error>;
}
