//! GraphQL types, queries and mutations for API keys.

use std::convert::identity;

use domain::ApiKeyId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, or_null};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::api_keys::{ApiKey, ApiKeysApi, CreateApiKey};

/// Loads the key that an actor of the form `key:<id>` names; `None` for other actors.
pub async fn key_of_actor(ctx: &Context<'_>, actor: &str) -> Option<ApiKey> {
    let id = actor.strip_prefix("key:")?.parse().ok()?;
    let scope = Scope::of(ctx);
    or_null(ctx, scope.loaders.api_key(&scope.caller, id).await).flatten()
}

/// API key queries.
#[derive(Default)]
pub struct ApiKeyQueries;

#[Object]
impl ApiKeyQueries {
    /// The API keys, newest first, including revoked and expired ones (SYSTEM_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn api_keys(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
    ) -> Result<Connection<ApiKey>> {
        let scope = Scope::of(ctx);
        UsersClient::API_KEYS.authorise(&scope.caller).map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let keys = scope.clients.users.api_keys(&scope.caller, page.query()).await.map_err(fault)?;
        Ok(page.connection(keys, identity))
    }
}

/// API key mutations.
#[derive(Default)]
pub struct ApiKeyMutations;

#[mutations]
impl ApiKeyMutations {
    /// Creates an API key (SYSTEM_WRITE). Needs a user's login. A shop can have 100 keys that are neither revoked nor
    /// expired.
    #[mutation(
        require = user(),
        UsersClient::CREATE_API_KEY,
        returns(api_key = "The new key", secret = "The key's secret, which cannot be read again")
    )]
    async fn create_api_key(
        scope: &Scope,
        caller: &Caller,
        input: CreateApiKey,
    ) -> Result<(ApiKey, Option<String>), Error> {
        let created = scope.clients.users.create_api_key(caller, input).await?;
        scope.session.mark_secret();
        Ok((created.api_key, created.secret.map(|secret| secret.reveal().to_owned())))
    }

    /// Revokes an API key (SYSTEM_WRITE). It and its tokens stop working within 5 seconds. Needs a user's login.
    #[mutation(require = user(), UsersClient::REVOKE_API_KEY, returns(api_key = "The revoked key"))]
    async fn revoke_api_key(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The key's id.")] id: ApiKeyId,
    ) -> Result<ApiKey, Error> {
        scope.clients.users.revoke_api_key(caller, id).await
    }
}
