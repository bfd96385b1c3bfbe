//! Searches that found no product.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use products_client::ProductsClient;
use products_client::missed_searches::{MissedSearch, MissedSearchesApi};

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
        Ok(scope.clients.products.missed_searches(&scope.caller).await.map_err(fault)?.items)
    }
}
