//! GraphQL types, queries and mutations for API keys.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, or_null, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, InputObject, Object, Result, SimpleObject};
use service::Permission;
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

/// Input for `createApiKey`.
#[derive(Debug, InputObject)]
pub struct CreateApiKeyInput {
    /// The key's name, 1 to 100 characters, e.g. that of the system that will use it.
    name: String,
    /// At least one permission. The caller must have each of them.
    permissions: Vec<Permission>,
    /// When the key stops working. If omitted, it does not expire.
    expires_at: Option<DateTime>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `createApiKey`.
#[derive(SimpleObject)]
pub struct CreateApiKeyPayload {
    /// The new key; null if there are userErrors.
    api_key: Option<ApiKey>,
    /// The key's secret, which cannot be read again; null if there are userErrors.
    secret: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Input for `revokeApiKey`.
#[derive(Debug, InputObject)]
pub struct RevokeApiKeyInput {
    /// The key's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `revokeApiKey`.
    RevokeApiKeyPayload {
        /// The revoked key; null if there are userErrors.
        api_key: ApiKey
    }
}

/// API key mutations.
#[derive(Default)]
pub struct ApiKeyMutations;

#[Object]
impl ApiKeyMutations {
    /// Creates an API key (SYSTEM_WRITE). Needs a user's login. A shop can have 100 keys that are neither revoked nor
    /// expired.
    async fn create_api_key(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The key's name, permissions and expiry.")] input: CreateApiKeyInput,
    ) -> Result<CreateApiKeyPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            scope.caller.user()?;
            let caller = scope.caller_for(UsersClient::CREATE_API_KEY, input.idempotency_key.as_deref())?;
            let request =
                CreateApiKey { name: input.name, permissions: input.permissions, expires_at: input.expires_at };
            scope.clients.users.create_api_key(&caller, request).await
        };
        let (created, user_errors) = settle(create.await)?;
        let Some(created) = created else {
            return Ok(CreateApiKeyPayload { api_key: None, secret: None, user_errors });
        };
        scope.session.mark_secret();
        let secret = created.secret.map(|secret| secret.reveal().to_owned());
        Ok(CreateApiKeyPayload { api_key: Some(created.api_key), secret, user_errors })
    }

    /// Revokes an API key (SYSTEM_WRITE). It and its tokens stop working within 5 seconds. Needs a user's login.
    async fn revoke_api_key(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The key.")] input: RevokeApiKeyInput,
    ) -> Result<RevokeApiKeyPayload> {
        let scope = Scope::of_mutation(ctx);
        let revoke = async {
            scope.caller.user()?;
            let caller = scope.caller_for(UsersClient::REVOKE_API_KEY, input.idempotency_key.as_deref())?;
            scope.clients.users.revoke_api_key(&caller, id_of(&input.id, "id")?).await
        };
        RevokeApiKeyPayload::new(revoke.await)
    }
}
