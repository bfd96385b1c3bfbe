//! Tests of API keys as bearer tokens, against a fake exchange. Managing keys is tested against the real service.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::body::Body;
use axum::http::header::AUTHORIZATION;
use axum::http::{Request, StatusCode};
use chrono::{DateTime, Utc};
use domain::{ApiKeyId, UserId};
use products_client::CatalogueVersion;
use serde_json::{Value, json};
use service::{Caller, Claims, Error, Page, PageQuery, Permission, Revocation, Revocations, Role, async_methods};
use users_client::Secret;
use users_client::api_keys::{ApiKey, ApiKeyToken, ApiKeysApi, CreateApiKey, CreatedApiKey};

use crate::gateway::support::{Running, keys, post};

/// The only key that the fake knows. It has SYSTEM_READ, ORDERS_READ and REPORTS_READ.
pub const KEY: &str = "prost_sk_known";
const KEY_ID: UserId = UserId(uuid::Uuid::from_u128(7));
const LIST: &str = "{ apiKeys { edges { node { id } } } }";

#[derive(Default)]
pub struct FakeKeys {
    pub expires_at: Mutex<Option<DateTime<Utc>>>,
    /// The error of every exchange from now on.
    pub failure: Mutex<Option<Error>>,
    exchanges: AtomicUsize,
    /// The claims of the last caller who listed the keys.
    listed_by: Mutex<Option<Claims>>,
}

impl FakeKeys {
    pub fn revoke(&self, revocations: &Revocations) {
        *self.failure.lock().unwrap() = Some(Error::unauthenticated("invalid_api_key", "the API key was revoked"));
        revocations.update(&[Revocation { user_id: KEY_ID, revoked_at_us: Utc::now().timestamp_micros() }]);
    }
}

#[async_methods]
impl ApiKeysApi for FakeKeys {
    async fn create_api_key(&self, _: &Caller, _: CreateApiKey) -> Result<CreatedApiKey, Error> {
        Err(Error::internal("not part of the fake"))
    }

    async fn revoke_api_key(&self, _: &Caller, _: ApiKeyId) -> Result<ApiKey, Error> {
        Err(Error::internal("not part of the fake"))
    }

    async fn api_keys(&self, caller: &Caller, page: PageQuery) -> Result<Page<ApiKey>, Error> {
        *self.listed_by.lock().unwrap() = Some(keys().verify(caller.token.as_ref().unwrap().reveal())?);
        Page::new(&page, Vec::new(), |key: &ApiKey| key.id)
    }

    async fn api_keys_by_ids(&self, _: &Caller, _: &[ApiKeyId]) -> Result<Vec<ApiKey>, Error> {
        Ok(Vec::new())
    }

    async fn exchange_api_key(&self, _: &Caller, key: Secret) -> Result<ApiKeyToken, Error> {
        self.exchanges.fetch_add(1, Ordering::Relaxed);
        if let Some(error) = self.failure.lock().unwrap().clone() {
            return Err(error);
        }
        if key.reveal() != KEY {
            return Err(Error::unauthenticated("invalid_api_key", "the API key is missing or not valid"));
        }
        let claims = Claims::new(KEY_ID, "", "Warehouse", Role::User);
        let scopes = [Permission::SystemRead, Permission::OrdersRead, Permission::ReportsRead].into_iter().collect();
        let token = keys().sign(&Claims { exp: claims.iat + 60, ver: Some(0), scopes, api_key: true, ..claims })?;
        let key_expires_at = *self.expires_at.lock().unwrap();
        Ok(ApiKeyToken { token: Secret::new(token.reveal()), expires_in: 60, key_expires_at })
    }
}

async fn list(running: &Running, key: &str) -> (StatusCode, Value) {
    let (status, _, body) = running.send(post(json!({"query": LIST}), "application/json", Some(key))).await;
    (status, serde_json::from_str(&body).unwrap())
}

#[tokio::test]
async fn a_key_is_exchanged_once_and_its_cached_token_ends_with_the_key() {
    let revocations = Revocations::default();
    let running = Running::with(|config| config.keys = keys().with_revocations(revocations.clone()));
    for _ in 0..3 {
        assert_eq!(list(&running, KEY).await, (StatusCode::OK, json!({"data": {"apiKeys": {"edges": []}}})));
    }
    assert_eq!(running.api_keys.exchanges.load(Ordering::Relaxed), 1);

    running.api_keys.revoke(&revocations);
    let (status, body) = list(&running, KEY).await;
    assert_eq!((status, &body["errors"][0]["message"]), (StatusCode::UNAUTHORIZED, &json!("the API key was revoked")));
}

#[tokio::test]
async fn the_forwarded_token_outlasts_a_download_but_not_the_key() {
    let soon = Utc::now() + Duration::from_secs(600);
    for (expires_at, lifetimes_s) in [(None, 86_400..86_401), (Some(soon), 500..600)] {
        let running = Running::new();
        *running.api_keys.expires_at.lock().unwrap() = expires_at;
        list(&running, KEY).await;
        let claims = running.api_keys.listed_by.lock().unwrap().clone().unwrap();
        assert!(claims.api_key && claims.ver == Some(0), "{claims:?}");
        assert!(lifetimes_s.contains(&(claims.exp - claims.iat)), "{claims:?}");
    }
}

#[tokio::test]
async fn a_key_that_cannot_be_exchanged_is_refused_in_the_format_of_the_route() {
    let running = Running::new();
    let (status, body) = list(&running, "prost_sk_unknown").await;
    assert_eq!((status.as_u16(), &body["errors"][0]["extensions"]["code"]), (401, &json!("UNAUTHENTICATED")));

    let download = Request::get("/downloads/books/orders.csv").header(AUTHORIZATION, "Bearer prost_sk_unknown");
    let (status, _, body) = running.send(download.body(Body::empty()).unwrap()).await;
    assert!(status == StatusCode::UNAUTHORIZED && body.contains("invalid_api_key"), "{status} {body}");

    *running.api_keys.failure.lock().unwrap() = Some(Error::unavailable("users is down"));
    assert_eq!(list(&running, KEY).await.0, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test]
async fn a_key_neither_reads_nor_fills_the_response_cache() {
    let running = Running::with(|config| config.response_cache_max_age = Duration::from_secs(3600));
    *running.shop.version.lock().unwrap() = Some(CatalogueVersion(1));
    for (key, is_cached) in [(Some(KEY), false), (None, false), (None, true), (Some(KEY), false)] {
        running.post("{ products(first: 2) { edges { node { id } } } }", key).await;
        assert_eq!(running.shop.take_calls().is_empty(), is_cached, "{key:?}");
    }
}
