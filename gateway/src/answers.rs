//! Response cache for catalogue queries: stores complete serialised responses.
//!
//! A response is cached only if it depends on the catalogue alone, is the same for all anonymous callers, and has no
//! errors. The key is the exact request body. An entry is valid while the catalogue's version equals the one read
//! before the query ran: see [`products_client::ProductsApi::version`] and ADR 24 in `docs/adr`.

use std::time::Duration;

use async_graphql::parser::types::{OperationDefinition, OperationType};
use axum::body::Bytes;
use moka::future::Cache;
use products_client::CatalogueVersion;

use crate::document::asks_only_for;

/// The fields of `Query` that depend only on the catalogue. A test lists all types that are reachable from them.
const OF_THE_CATALOGUE: [&str; 6] = ["products", "product", "productGroup", "suggestions", "categories", "category"];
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
pub struct Answers(Cache<Box<str>, Answer>);

#[derive(Clone)]
struct Answer {
    version: CatalogueVersion,
    json: Bytes,
}

/// Identifies the cache entry of a cacheable request.
#[derive(Debug, Clone, Copy)]
pub struct Place<'a> {
    /// The request body, which alone determines the response.
    pub question: &'a str,
    /// The catalogue's version before the query ran.
    pub version: CatalogueVersion,
}

impl Answers {
    /// Creates an empty cache whose entries expire after `max_age`.
    pub fn new(max_age: Duration) -> Self {
        let kept = Cache::<Box<str>, Answer>::builder()
            .max_capacity(MAX_BYTES)
            .weigher(|question, answer| u32::try_from(weight(question, &answer.json)).unwrap_or(u32::MAX))
            .time_to_live(max_age);
        Self(kept.build())
    }

    /// Returns the cached JSON response, if there is one for this request and catalogue version.
    pub async fn find(&self, place: Place<'_>) -> Option<Bytes> {
        let answer = self.0.get(place.question).await.filter(|answer| answer.version == place.version)?;
        metrics::counter!("cache_reads_total", "cache" => "answer", "outcome" => "hit").increment(1);
        Some(answer.json)
    }

    /// Caches a response for this request and catalogue version.
    pub async fn keep(&self, place: Place<'_>, json: &str) {
        metrics::counter!("cache_reads_total", "cache" => "answer", "outcome" => "miss").increment(1);
        if weight(place.question, json.as_bytes()) <= MAX_ENTRY_BYTES {
            // Copied, because a string that has grown has more capacity than length.
            let answer = Answer { version: place.version, json: Bytes::copy_from_slice(json.as_bytes()) };
            self.0.insert(place.question.into(), answer).await;
        }
    }
}

fn weight(question: &str, json: &[u8]) -> usize {
    question.len() + json.len() + ENTRY_BYTES
}

/// Whether an operation's response depends only on the catalogue.
pub fn is_of_the_catalogue(operation: &OperationDefinition) -> bool {
    operation.ty == OperationType::Query && asks_only_for(operation, &OF_THE_CATALOGUE)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LONG: Duration = Duration::from_secs(3600);

    fn place(question: &str, version: u128) -> Place<'_> {
        Place { question, version: CatalogueVersion(version) }
    }

    #[tokio::test]
    async fn an_answer_is_found_only_under_the_version_before_it() {
        let answers = Answers::new(LONG);
        answers.keep(place("a", 2), "new").await;
        assert_eq!(answers.find(place("a", 2)).await.as_deref(), Some(&b"new"[..]));
        assert_eq!(answers.find(place("a", 1)).await, None);
        assert_eq!(answers.find(place("b", 2)).await, None);
        // A read that began before a change and ended after it.
        answers.keep(place("a", 1), "old").await;
        assert_eq!(answers.find(place("a", 2)).await, None);
    }

    #[tokio::test]
    async fn memory_is_bounded_by_bytes() {
        // Long requests count towards the limit like long responses.
        for (question_bytes, answer_bytes) in [(10, 100_000), (100_000, 10)] {
            let answers = Answers::new(LONG);
            for number in 0..200 {
                let question = number.to_string() + &" ".repeat(question_bytes);
                answers.keep(place(&question, 1), &" ".repeat(answer_bytes)).await;
            }
            answers.0.run_pending_tasks().await;
            let (bytes, count) = (answers.0.weighted_size(), answers.0.entry_count());
            assert!(bytes <= MAX_BYTES && (50..100).contains(&count), "{count} with {bytes} bytes");
        }
    }

    #[tokio::test]
    async fn what_is_too_large_is_not_kept() {
        let answers = Answers::new(LONG);
        let fitting = " ".repeat(MAX_ENTRY_BYTES - ENTRY_BYTES - 1);
        answers.keep(place("a", 1), &fitting).await;
        assert!(answers.find(place("a", 1)).await.is_some());
        answers.keep(place("ab", 1), &fitting).await;
        assert_eq!(answers.find(place("ab", 1)).await, None);
    }
}
