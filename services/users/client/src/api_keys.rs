//! API keys: credentials of other systems, which are exchanged for short-lived tokens.

use std::time::Duration;

use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use domain::ApiKeyId;
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::{Caller, Error, Json, Page, PageQuery, Permission, Permissions};

use crate::{Secret, UsersClient};

/// A credential with which another system calls the shop. Send its secret as a bearer token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct ApiKey {
    /// The key's id. The audit log names the key as `key:` followed by this id.
    pub id: ApiKeyId,
    /// Name of the system that uses the key.
    pub name: String,
    /// The first characters of the secret.
    pub prefix: String,
    /// The permissions as granted, without those that they include.
    #[schema(value_type = Vec<Permission>)]
    #[graphql(skip)]
    pub permissions: Permissions,
    /// The permissions that an upgrade added, so that the key can do what it could before; absent if there are none.
    // Apart from `permissions`, where a gateway of 0.6.0 refuses a name that it does not know.
    #[serde(default, skip_serializing_if = "Permissions::is_empty")]
    #[schema(value_type = Vec<Permission>)]
    #[graphql(skip)]
    pub added_permissions: Permissions,
    /// When the key stops working; null if it does not expire.
    pub expires_at: Option<DateTime<Utc>>,
    /// When the key was created.
    pub created_at: DateTime<Utc>,
    /// The username of its creator; null if that account is closed.
    pub created_by: Option<String>,
    /// When the key was last used, to within two minutes; null if it has never been used.
    pub last_used_at: Option<DateTime<Utc>>,
    /// When the key was revoked; null unless it was.
    pub revoked_at: Option<DateTime<Utc>>,
}

impl ApiKey {
    /// Returns the granted and the added permissions.
    pub fn scopes(&self) -> Permissions {
        self.permissions.iter().chain(self.added_permissions.iter()).collect()
    }
}

#[graphql::ComplexObject]
impl ApiKey {
    /// The key's permissions, without those that they include.
    fn permissions(&self) -> Vec<Permission> {
        self.scopes().iter().collect()
    }
}

/// `POST /api-keys`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateApiKey {
    /// The key's name, 1 to 100 characters, e.g. that of the system that will use it.
    #[schema(example = "Warehouse", min_length = 1, max_length = 100)]
    pub name: String,
    /// At least one permission. The caller must have each of them.
    #[schema(min_items = 1, max_items = 15)]
    pub permissions: Vec<Permission>,
    /// When the key stops working. If omitted, it does not expire.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<DateTime<Utc>>,
}

/// A new API key with its secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CreatedApiKey {
    /// The key.
    pub api_key: ApiKey,
    /// The secret, which cannot be read again. `null` only in a retry with the same idempotency key after `JWT_SECRET`
    /// has changed.
    #[schema(value_type = Option<String>, format = Password)]
    pub secret: Option<Secret>,
}

/// `POST /api-keys/token`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExchangeApiKey {
    /// The key's secret. If omitted, it is taken from the `Authorization` header.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Password, max_length = 73)]
    pub key: Option<Secret>,
}

/// The token that an API key was exchanged for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ApiKeyToken {
    /// A bearer token for every service.
    #[schema(value_type = String, format = Password)]
    pub token: Secret,
    /// Seconds until the token expires: 60, or fewer if the key expires sooner.
    pub expires_in: i64,
    /// When the key itself expires; absent if it does not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_expires_at: Option<DateTime<Utc>>,
}

/// `GET /api-keys/by-ids`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ApiKeysByIds {
    /// Comma-separated key ids, at most 200.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo200, inline)]
    pub ids: Vec<ApiKeyId>,
}

/// Returns the `exp` claim of a key's token that is issued at the Unix time `iat`. A token is still accepted during the
/// second that `exp` names, so that second ends before the key expires.
pub fn token_expiry(iat: i64, lifetime: Duration, key_expires_at: Option<DateTime<Utc>>) -> i64 {
    let exp = iat + lifetime.as_secs().cast_signed();
    key_expires_at.map_or(exp, |at| exp.min(at.timestamp() - 1))
}

/// Manages API keys, and exchanges them for tokens.
#[service::api(client = UsersClient, tag = "keys")]
pub trait ApiKeysApi: Send + Sync {
    /// Creates an API key, and returns its secret once. Needs a user's login. A shop can have 100 live keys.
    // A key cannot create keys. Errors: 403 for a permission that the caller lacks; 409 `too_many_api_keys`.
    #[post("/api-keys", staff(SystemWrite), status = 201, errors(409))]
    async fn create_api_key(&self, caller: &Caller, input: CreateApiKey) -> Result<CreatedApiKey, Error>;

    /// Revokes an API key. It and its tokens stop working within 5 seconds. Needs a user's login.
    // A key cannot revoke keys. Can be repeated.
    #[post("/api-keys/{id}/revoke", staff(SystemWrite))]
    async fn revoke_api_key(
        &self,
        caller: &Caller,
        #[param(ApiKeyId, description = "Key id")] id: ApiKeyId,
    ) -> Result<ApiKey, Error>;

    /// Lists API keys, newest first, including revoked and expired ones.
    #[get("/api-keys", staff(SystemRead), id = "list_api_keys")]
    async fn api_keys(&self, caller: &Caller, page: PageQuery) -> Result<Page<ApiKey>, Error>;

    /// Returns the API keys with these ids. Unknown ids are left out.
    #[get("/api-keys/by-ids", staff(SystemRead))]
    async fn api_keys_by_ids(
        &self,
        caller: &Caller,
        #[query(ApiKeysByIds.ids)] ids: &[ApiKeyId],
    ) -> Result<Vec<ApiKey>, Error>;

    /// Exchanges an API key for a token that every service accepts for 60 seconds.
    ///
    /// Send the key as `Authorization: Bearer KEY`, or in the body.
    // Uses only the caller's address. Errors: 401 `invalid_api_key`; 429 instead, after 60 unknown keys from one
    // address in a minute.
    #[post("/api-keys/token", own_credentials, ignores_key, respond = exchange, send = send_key,
        request_body(content = Option<ExchangeApiKey>), errors(429))]
    async fn exchange_api_key(&self, caller: &Caller, key: Secret) -> Result<ApiKeyToken, Error>;
}

/// Returns the error for a key that is missing, unknown, expired or revoked.
pub fn invalid_key() -> Error {
    Error::unauthenticated("invalid_api_key", "the API key is missing or not valid")
}

async fn exchange(keys: &dyn ApiKeysApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let bearer = service::bearer_api_key(request.headers()).map(Secret::new);
    let body: Option<ExchangeApiKey> = request.optional_json().await?;
    let key = body.and_then(|input| input.key).or(bearer).ok_or_else(invalid_key)?;
    Ok(Json(keys.exchange_api_key(&caller, key).await?).into_response())
}

async fn send_key(request: Request<'_>, key: Secret) -> Result<ApiKeyToken, Error> {
    request.json(&ExchangeApiKey { key: Some(key) }).send().await
}
