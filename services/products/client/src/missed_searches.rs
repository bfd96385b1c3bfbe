//! Searches that found no product.

use chrono::{DateTime, Utc};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;

/// Searches that found no product.
#[service::api(client = ProductsClient, tag = "products")]
pub trait MissedSearchesApi: Send + Sync {
    /// Lists the 100 most frequent searches that found no product, except those that have a synonym ({access}).
    #[get("/missed-searches", staff(CatalogueRead))]
    async fn missed_searches(&self, caller: &Caller) -> Result<MissedSearches, Error>;
}

/// A list of searches that found no product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MissedSearches {
    /// The searches, most frequent first.
    pub items: Vec<MissedSearch>,
}

/// A search that found no product. It is kept for 30 days after its last use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MissedSearch {
    /// The search text, in lower case.
    pub text: String,
    /// The number of searches. Repeats within a few seconds may count once.
    pub count: i32,
    /// When the text was last searched for.
    pub last_searched_at: DateTime<Utc>,
}
