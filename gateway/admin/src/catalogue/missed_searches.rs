//! Searches that found no product.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::missed_searches::MissedSearchesApi;

/// A search that found no product. It is kept for 30 days after its last use.
#[derive(Debug, SimpleObject)]
pub struct MissedSearch {
    /// The search text, in lower case.
    text: String,
    /// The number of searches. Repeats within a few seconds may count once.
    count: i32,
    /// When the text was last searched for.
    last_searched_at: DateTime,
}

/// Queries about searches.
#[derive(Default)]
pub struct MissedSearchQueries;

#[Object]
impl MissedSearchQueries {
    /// The 100 most frequent searches that found no product, except those that have a synonym (CATALOGUE_READ).
    #[graphql(complexity = "1 + 100 * child_complexity")]
    async fn missed_searches(&self, ctx: &Context<'_>) -> Result<Vec<MissedSearch>> {
        let scope = Scope::of(ctx);
        ProductsClient::MISSED_SEARCHES.authorise(&scope.caller).map_err(fault)?;
        let found = scope.clients.products.missed_searches(&scope.caller).await.map_err(fault)?.items.into_iter();
        Ok(found.map(|s| MissedSearch { text: s.text, count: s.count, last_searched_at: s.last_searched_at }).collect())
    }
}
