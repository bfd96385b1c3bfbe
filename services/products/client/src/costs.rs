//! The costs of variants. They are no part of a product, so that they reach no cache, event or public response.

use chrono::{DateTime, Utc};
use domain::{Money, ProductId};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{MAX_IDS, ProductsClient};

/// Request for the costs of variants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct CostLookup {
    /// Up to 1,000 variants.
    #[garde(length(max = MAX_IDS))]
    pub items: Vec<CostKey>,
}

/// A variant at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CostKey {
    /// The variant, which may have been deleted.
    pub product_id: ProductId,
    /// Default: now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<DateTime<Utc>>,
}

/// The cost of a variant.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductCost {
    /// The variant.
    pub product_id: ProductId,
    /// The cost of one unit without tax; null if it had none.
    pub cost: Option<Money>,
}

/// Reads costs. Creating or updating a product sets them.
#[service::api(client = ProductsClient, tag = "products")]
pub trait CostsApi: Send + Sync {
    /// Returns one cost for each item, in the same order ({access}).
    #[post("/products/costs", staff(CatalogueRead), ignores_key, idempotent)]
    async fn product_costs(&self, caller: &Caller, lookup: CostLookup) -> Result<Vec<ProductCost>, Error>;
}
