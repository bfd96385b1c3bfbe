//! Cart's read model of the customers' tags, which the orders service feeds.

use domain::CustomerId;
use domain::rules::line;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::CartClient;

/// A page of the feed of changed tags.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct TagChanges {
    /// The position before this page.
    #[garde(range(min = 0, max = 1_000_000_000_000))]
    pub after: i64,
    /// The position after this page.
    #[garde(range(min = 0, max = 1_000_000_000_000))]
    pub until: i64,
    /// Whether the feed has no later change.
    pub is_last: bool,
    /// The changed customers, as they are now.
    #[garde(length(max = 100), dive)]
    pub customers: Vec<TaggedCustomer>,
}

/// A customer's tags.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct TaggedCustomer {
    /// Id of the customer record.
    pub id: CustomerId,
    /// The email address in lower case, and the ids of the account and of buyers without an address.
    #[garde(length(max = 1000), inner(length(chars, max = 254), custom(line)))]
    #[schema(max_length = 254)]
    pub keys: Vec<String>,
    /// The tags; empty if the record has none left, or is deleted. Merged records can have more than 20.
    #[garde(length(max = 1000), inner(length(chars, max = 40), custom(line)))]
    #[schema(max_length = 40)]
    pub tags: Vec<String>,
}

/// How far cart has followed the feed of changed tags.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TagFeedState {
    /// The next page must start after this position.
    pub position: i64,
    /// Whether cart has ever stored a last page.
    pub is_complete: bool,
}

/// Stores the customers' tags.
#[service::api(client = CartClient)]
pub trait CustomerTagsApi: Send + Sync {
    /// Stores a page of changed tags, if it starts at cart's position ({access}). For the orders service.
    #[post("/customer-tags", admin, ignores_key, idempotent)]
    async fn store_customer_tags(&self, caller: &Caller, changes: TagChanges) -> Result<TagFeedState, Error>;
}
