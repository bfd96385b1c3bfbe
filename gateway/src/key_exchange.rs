//! Acceptance of API keys as bearer tokens: the gateway replaces a key with a token before it handles the request.
//!
//! The users service's token lasts a minute, which is too short for a download or a subscription. So the gateway signs
//! its claims again, for as long as a user's token lasts but never beyond the key's expiry. That token is sent only to
//! the services, and is revoked with the key.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::{FromRequestParts, Request, State};
use axum::http::header::{AUTHORIZATION, HeaderValue};
use axum::http::request::Parts;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use moka::future::Cache;
use service::{Caller, Claims, Error, TOKEN_LIFETIME, Token, TokenKeys};
use sha2::{Digest, Sha256};
use users_client::api_keys::{ApiKeysApi, token_expiry};
use users_client::{Secret, UsersClient};

use crate::{Gateway, http};

/// Maximum number of cached tokens: ten times the number of keys that a shop can have.
const MAX_TOKENS: u64 = 1_000;
/// Time after which a key is exchanged again. Revocation does not wait for it.
const MAX_AGE: Duration = Duration::from_secs(30);

/// Exchanges API keys for tokens, and caches those by the key's hash.
pub struct KeyExchange {
    api: UsersClient,
    keys: TokenKeys,
    tokens: Cache<[u8; 32], Token>,
}

impl KeyExchange {
    /// Creates an exchange with an empty cache.
    pub fn new(api: UsersClient, keys: TokenKeys) -> Self {
        Self { api, keys, tokens: Cache::builder().max_capacity(MAX_TOKENS).time_to_live(MAX_AGE).build() }
    }

    /// Returns a token for the key. Unknown keys count against the address of `caller`.
    ///
    /// Errors: 401 if the key is unknown, revoked or expired; 429; 503 if the users service is unreachable.
    pub async fn token(&self, caller: &Caller, key: Secret) -> Result<Token, Error> {
        let hash: [u8; 32] = Sha256::digest(key.reveal()).into();
        if let Some(token) = self.tokens.get(&hash).await.filter(|token| self.keys.verify(token.reveal()).is_ok()) {
            return Ok(token);
        }
        let exchanged = self.api.exchange_api_key(caller, key).await?;
        let claims = self.keys.verify(exchanged.token.reveal())?;
        let exp = token_expiry(claims.iat, TOKEN_LIFETIME, exchanged.key_expires_at);
        let token = self.keys.sign(&Claims { exp, ..claims })?;
        self.tokens.insert(hash, token.clone()).await;
        Ok(token)
    }

    async fn replace(&self, parts: &mut Parts, key: Secret) -> Result<(), Error> {
        parts.headers.remove(AUTHORIZATION);
        let caller = Caller::from_request_parts(parts, &()).await?;
        let token = self.token(&caller, key).await?;
        let mut value = HeaderValue::try_from(format!("Bearer {}", token.reveal())).map_err(Error::internal)?;
        value.set_sensitive(true);
        parts.headers.insert(AUTHORIZATION, value);
        Ok(())
    }
}

/// Middleware: replaces an API key in the `Authorization` header with a token, or refuses the request.
pub async fn accept_keys(State(gateway): State<Arc<Gateway>>, request: Request, next: Next) -> Response {
    let key = service::bearer_api_key(request.headers()).map(Secret::new);
    let Some(key) = key else { return next.run(request).await };
    let (mut parts, body) = request.into_parts();
    // Boxed, so that requests without a key do not carry this future.
    match Box::pin(gateway.key_exchange.replace(&mut parts, key)).await {
        Ok(()) => next.run(Request::from_parts(parts, body)).await,
        Err(error) if parts.uri.path() == "/graphql" => http::refuse_credentials(error, &parts.headers),
        Err(error) => error.into_response(),
    }
}
