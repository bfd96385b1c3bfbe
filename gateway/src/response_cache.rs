//! Response cache for catalogue queries: stores complete serialised responses.
//!
//! A response is cached only if it depends on the catalogue alone, is the same for all anonymous callers, and has no
//! errors. The key is the market, the language and the exact request body. An entry is valid while the catalogue's
//! version equals the one read before the query ran, and the stock that the query read is unchanged: see ADR 15.

use std::borrow::Cow;
use std::sync::Arc;
use std::time::Duration;

use async_graphql::parser::types::{OperationDefinition, OperationType};
use axum::body::Bytes;
use cache::Dependencies;
use moka::future::Cache;
use products_client::CatalogueVersion;
use service::Caller;

use crate::document::asks_only_for;

/// The fields of `Query` that depend only on the catalogue. A test lists all types that are reachable from them.
const CATALOGUE_FIELDS: [&str; 7] =
    ["products", "product", "productGroup", "suggestions", "categories", "category", "categoryBySlug"];
/// Maximum total size of all cached requests and responses.
const MAX_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum size of one request with its response; larger ones are not cached. The cache enforces its capacity at least
/// every 64 inserts, so it can temporarily use up to twice `MAX_BYTES`.
const MAX_ENTRY_BYTES: usize = 128 * 1024;
/// Overhead of an entry, in addition to its request and response.
const ENTRY_BYTES: usize = 200;
/// Maximum age of an entry. It matters only for changes that bypass the services, such as manual edits in psql.
pub const MAX_AGE: Duration = Duration::from_secs(1);

/// The response cache.
pub struct ResponseCache(Cache<Box<str>, CachedResponse>);

#[derive(Clone)]
struct CachedResponse {
    version: CatalogueVersion,
    dependencies: Arc<Dependencies>,
    json: Bytes,
}

/// Identifies the cache entry of a cacheable request.
#[derive(Debug)]
pub struct CacheKey<'a> {
    request: Cow<'a, str>,
    version: CatalogueVersion,
}

impl<'a> CacheKey<'a> {
    /// Creates the key of a JSON request body, given the catalogue's version before the query runs.
    pub fn new(body: &'a str, caller: &Caller, version: CatalogueVersion) -> Self {
        let mut request = Cow::Borrowed(body);
        // A body is one JSON value, so it cannot end in these lines itself.
        for (name, value) in service::market::to_headers(&caller.market, caller.language) {
            request.to_mut().extend(["\n", name.as_str(), ":", value]);
        }
        CacheKey { request, version }
    }
}

impl ResponseCache {
    /// Creates an empty cache whose entries expire after `max_age`.
    pub fn new(max_age: Duration) -> Self {
        let builder = Cache::<Box<str>, CachedResponse>::builder().weigher(|body, response| {
            weight(body, &response.json, &response.dependencies).try_into().unwrap_or(u32::MAX)
        });
        Self(builder.max_capacity(MAX_BYTES).time_to_live(max_age).build())
    }

    /// Returns the cached JSON response, if there is one for this request and catalogue version.
    pub async fn get(&self, key: &CacheKey<'_>) -> Option<Bytes> {
        let response = self
            .0
            .get(&*key.request)
            .await
            .filter(|response| response.version == key.version && response.dependencies.are_current())?;
        metrics::counter!("cache_reads_total", "cache" => "answer", "outcome" => "hit").increment(1);
        Some(response.json)
    }

    /// Caches a response for this request and catalogue version.
    pub async fn insert(&self, key: CacheKey<'_>, json: &str, dependencies: Dependencies) {
        metrics::counter!("cache_reads_total", "cache" => "answer", "outcome" => "miss").increment(1);
        if weight(&key.request, json.as_bytes(), &dependencies) <= MAX_ENTRY_BYTES {
            // Copied, because a string that has grown has more capacity than length.
            let response = CachedResponse {
                version: key.version,
                dependencies: Arc::new(dependencies),
                json: Bytes::copy_from_slice(json.as_bytes()),
            };
            self.0.insert(key.request.into(), response).await;
        }
    }
}

fn weight(body: &str, json: &[u8], dependencies: &Dependencies) -> usize {
    body.len() + json.len() + dependencies.bytes() + ENTRY_BYTES
}

/// Whether an operation's response depends only on the catalogue.
pub fn is_catalogue_query(operation: &OperationDefinition) -> bool {
    operation.ty == OperationType::Query && asks_only_for(operation, &CATALOGUE_FIELDS)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LONG: Duration = Duration::from_secs(3600);

    fn key(body: &str, version: u128) -> CacheKey<'_> {
        CacheKey { request: body.into(), version: CatalogueVersion(version) }
    }

    #[tokio::test]
    async fn an_answer_is_found_only_under_the_version_before_it() {
        let response_cache = ResponseCache::new(LONG);
        response_cache.insert(key("a", 2), "new", Dependencies::default()).await;
        assert_eq!(response_cache.get(&key("a", 2)).await.as_deref(), Some(&b"new"[..]));
        assert_eq!(response_cache.get(&key("a", 1)).await, None);
        assert_eq!(response_cache.get(&key("b", 2)).await, None);
        // A read that began before a change and ended after it.
        response_cache.insert(key("a", 1), "old", Dependencies::default()).await;
        assert_eq!(response_cache.get(&key("a", 2)).await, None);
    }

    #[tokio::test]
    async fn memory_is_bounded_by_bytes() {
        // Long requests count towards the limit like long responses.
        for (question_bytes, answer_bytes) in [(10, 100_000), (100_000, 10)] {
            let response_cache = ResponseCache::new(LONG);
            for number in 0..200 {
                let body = number.to_string() + &" ".repeat(question_bytes);
                response_cache.insert(key(&body, 1), &" ".repeat(answer_bytes), Dependencies::default()).await;
            }
            response_cache.0.run_pending_tasks().await;
            let (count, bytes) = (response_cache.0.entry_count(), response_cache.0.weighted_size());
            assert!(bytes <= MAX_BYTES && (50..100).contains(&count), "{count} with {bytes} bytes");
        }
    }

    #[tokio::test]
    async fn what_is_too_large_is_not_kept() {
        let response_cache = ResponseCache::new(LONG);
        let fitting = " ".repeat(MAX_ENTRY_BYTES - ENTRY_BYTES - 1);
        response_cache.insert(key("a", 1), &fitting, Dependencies::default()).await;
        assert!(response_cache.get(&key("a", 1)).await.is_some());
        response_cache.insert(key("ab", 1), &fitting, Dependencies::default()).await;
        assert_eq!(response_cache.get(&key("ab", 1)).await, None);
    }
}
