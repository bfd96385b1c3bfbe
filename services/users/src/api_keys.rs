//! API keys: their management, and their exchange for tokens. See `docs/developers/integrating.md`.
//!
//! A key's token carries the key's id in place of a user's, so the feed of revocations (ADR 34) also revokes it.

mod handlers;
mod model;
pub(crate) mod repository;

use std::sync::Arc;

use database::Database;
pub(crate) use handlers::revoke_created_by;
use service::TokenKeys;

/// Implements [`users_client::api_keys::ApiKeysApi`].
pub struct ApiKeys {
    database: Database,
    keys: TokenKeys,
}

impl ApiKeys {
    /// Creates the feature on the database of the users service.
    pub fn new(database: Database, keys: TokenKeys) -> Arc<ApiKeys> {
        Arc::new(ApiKeys { database, keys })
    }
}
