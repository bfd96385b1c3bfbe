//! The product and the main category under which sales reports list a variant.

use domain::{CategoryId, ProductGroupId, ProductId};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{MAX_IDS, ProductsClient};

/// Request for the headings of variants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct HeadingLookup {
    /// Up to 1,000 variants.
    #[garde(length(max = MAX_IDS))]
    pub ids: Vec<ProductId>,
}

/// A variant's product and main category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VariantHeadings {
    /// The variant.
    pub product_id: ProductId,
    /// Its name, with its option values. Absent only in responses from release 0.5.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Its SKU; absent if the variant is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// Its product group.
    pub group_id: ProductGroupId,
    /// The name of its product group.
    pub group_name: String,
    /// Its main category, if it has one.
    pub category_id: Option<CategoryId>,
    /// The name of that category.
    pub category_name: Option<String>,
}

/// Names variants for reports, without loading whole products into the cache.
#[service::api(client = ProductsClient, tag = "products")]
pub trait HeadingsApi: Send + Sync {
    /// Returns the product and main category of variants, also of drafts ({access}). Omits deleted products.
    #[post("/products/headings", staff(ReportsRead), ignores_key, idempotent)]
    async fn variant_headings(&self, caller: &Caller, lookup: HeadingLookup) -> Result<Vec<VariantHeadings>, Error>;
}
