//! Content pages.

use cart_client::pages::{Page, PageSummary, PagesApi};
use gateway_core::errors::{fault, found};
use gateway_core::scalars::id_of;
use graphql::{Context, ID, Object, Result};

use crate::scope::Scope;

/// Queries about content pages.
#[derive(Default)]
pub struct PageQueries;

#[Object]
impl PageQueries {
    /// The published content pages, sorted by kind and title. With SETTINGS_READ, also the unpublished ones.
    #[graphql(complexity = "100 + 10 * child_complexity")]
    async fn pages(&self, ctx: &Context<'_>) -> Result<Vec<PageSummary>> {
        let scope = Scope::of(ctx);
        let list = scope.clients.cart.list_pages(&scope.caller).await.map_err(fault)?;
        Ok(list.items)
    }

    /// The current version of a content page; null if there is none, or if it is unpublished and the caller lacks
    /// SETTINGS_READ.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn page(&self, ctx: &Context<'_>, #[graphql(desc = "The page's slug.")] slug: String) -> Option<Page> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.cart.get_page(&scope.caller, &slug).await)
    }

    /// A version of the terms that was once published, even if the page has since been changed or deleted.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn terms(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The version, e.g. `Order.termsVersion`.")] version: ID,
    ) -> Option<Page> {
        let scope = Scope::of(ctx);
        let version = id_of(&version, "version").ok()?;
        found(ctx, scope.clients.cart.get_terms(&scope.caller, version).await)
    }
}
