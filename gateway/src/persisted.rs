//! Apollo's automatic persisted queries: a client sends a document's SHA-256 hash in place of its text, and adds the
//! text only if the gateway does not know the hash.
//!
//! Each process has its own store in memory. async-graphql's extension is not used, because it bypasses the document
//! limits and bounds its store by entries, not by bytes.

use std::sync::Arc;

use async_graphql::ServerError;
use gateway_core::errors::coded;
use moka::future::Cache;
use moka::policy::EvictionPolicy;
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::http::Refused;

/// Maximum total size of the stored documents.
const MAX_BYTES: u64 = 8 * 1024 * 1024;
/// A longer document is executed but not stored.
const MAX_DOCUMENT_BYTES: usize = 64 * 1024;
/// Overhead of an entry, in addition to its document.
const ENTRY_BYTES: usize = 300;

/// A request's `extensions.persistedQuery`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PersistedQuery {
    version: u32,
    sha256_hash: String,
}

/// The store of documents by hash. When it is full, the least recently used are evicted.
pub struct PersistedQueries(Cache<String, Arc<str>>);

impl Default for PersistedQueries {
    fn default() -> Self {
        let weight = |_: &String, text: &Arc<str>| (text.len() + ENTRY_BYTES).try_into().unwrap_or(u32::MAX);
        Self(Cache::builder().max_capacity(MAX_BYTES).weigher(weight).eviction_policy(EvictionPolicy::lru()).build())
    }
}

impl PersistedQueries {
    /// Returns a request's document: `text`, which is then stored, or else the one stored under the hash.
    ///
    /// Errors: the hash is unknown or not that of `text`, or the version is not 1.
    pub async fn resolve(&self, query: &PersistedQuery, text: Option<String>) -> Result<String, Refused> {
        // Clients recognise these two errors by their exact messages.
        let not_persisted = |message: &str, code| Refused::NotPersisted(coded(ServerError::new(message, None), code));
        if query.version != 1 {
            return text.ok_or_else(|| not_persisted("PersistedQueryNotSupported", "PERSISTED_QUERY_NOT_SUPPORTED"));
        }
        let hash = query.sha256_hash.to_ascii_lowercase();
        let Some(text) = text else {
            let stored = self.0.get(&hash).await.map(|text| text.to_string());
            return stored.ok_or_else(|| not_persisted("PersistedQueryNotFound", "PERSISTED_QUERY_NOT_FOUND"));
        };
        if hex::encode(Sha256::digest(&text)) != hash {
            let error = ServerError::new("extensions.persistedQuery.sha256Hash is not the SHA-256 of `query`", None);
            return Err(Refused::Malformed(coded(error, "BAD_REQUEST")));
        }
        if text.len() <= MAX_DOCUMENT_BYTES {
            self.0.insert(hash, text.as_str().into()).await;
        }
        Ok(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends a document with its hash, and returns whether the hash alone then finds it.
    async fn is_stored(store: &PersistedQueries, text: String) -> bool {
        let query = PersistedQuery { version: 1, sha256_hash: hex::encode(Sha256::digest(&text)) };
        assert!(store.resolve(&query, Some(text)).await.is_ok());
        store.0.run_pending_tasks().await;
        store.resolve(&query, None).await.is_ok()
    }

    #[tokio::test]
    async fn the_store_is_bounded_and_takes_new_documents_when_full() {
        let store = PersistedQueries::default();
        for number in 0..200 {
            assert!(is_stored(&store, number.to_string() + &" ".repeat(60_000)).await, "{number}");
        }
        store.0.run_pending_tasks().await;
        assert!(store.0.weighted_size() <= MAX_BYTES && store.0.entry_count() < 200);
        assert!(!is_stored(&store, " ".repeat(MAX_DOCUMENT_BYTES + 1)).await);
    }
}
