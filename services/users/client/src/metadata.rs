//! Metadata of customers.

use domain::{Metadata, UpdateMetadata, UserId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ByIds, UsersClient};

/// The metadata of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CustomerMetadata {
    /// User id.
    pub user_id: UserId,
    /// The public list.
    pub metadata: Metadata,
    /// The private list. Absent without CUSTOMERS_READ, and in the response to a change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub private_metadata: Option<Metadata>,
}

/// Reads and changes the metadata of accounts.
#[service::api(client = UsersClient, tag = "users")]
pub trait CustomerMetadataApi: Send + Sync {
    /// Returns the metadata of several accounts. Other people's accounts and the private lists need CUSTOMERS_READ.
    // Omits other people's without CUSTOMERS_READ. Errors: 422 for more than `crate::MAX_IDS` ids.
    #[get("/users/metadata", signed_in, id = "list_customer_metadata",
        errors(403 = "The API key lacks CUSTOMERS_READ"))]
    async fn metadata(
        &self,
        caller: &Caller,
        #[query(ByIds.ids)] ids: &[UserId],
    ) -> Result<Vec<CustomerMetadata>, Error>;

    /// Changes an account's metadata. Other people's accounts and the private list need CUSTOMERS_WRITE.
    // The private list and other people's accounts need CUSTOMERS_WRITE. Only an admin can change the account of
    // another admin or staff member. Errors: `user_not_found`, `validation_failed`.
    #[patch("/profile/{id}/metadata", signed_in, id = "update_customer_metadata",
        errors(403 = "The caller may not change this list or this account"))]
    async fn update_metadata(
        &self,
        caller: &Caller,
        id: UserId,
        input: UpdateMetadata,
    ) -> Result<CustomerMetadata, Error>;
}
