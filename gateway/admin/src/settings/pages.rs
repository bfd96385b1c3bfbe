//! Previews and mutations of content pages.

use cart_client::CartClient;
use cart_client::pages::{Page, PagesApi, PreviewPage, SavePage};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use service::{Caller, Error};

/// The preview of a content page.
#[derive(Default)]
pub struct PagePreviewQueries;

#[Object]
impl PagePreviewQueries {
    /// Markdown as sanitised HTML, exactly as `savePage` would render it (SETTINGS_READ).
    #[graphql(complexity = 1000)]
    async fn page_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The content, up to 100,000 characters.")] markdown: String,
    ) -> Result<String> {
        let scope = Scope::of(ctx);
        CartClient::PREVIEW_PAGE.authorise(&scope.caller).map_err(fault)?;
        let preview = scope.clients.cart.preview_page(&scope.caller, PreviewPage { markdown }).await;
        Ok(preview.map_err(fault)?.html)
    }
}

/// Page mutations.
#[derive(Default)]
pub struct PageMutations;

#[mutations]
impl PageMutations {
    /// Creates a content page, or saves a new version of one (SETTINGS_WRITE). A shop has at most 250 pages.
    #[mutation(CartClient::SAVE_PAGE, returns(page = "The saved page"))]
    async fn save_page(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The page's name in its URL: 1 to 60 lowercase letters, digits or hyphens.")] slug: String,
        input: SavePage,
    ) -> Result<Page, Error> {
        scope.clients.cart.save_page(caller, &slug, input).await
    }

    /// Deletes a content page (SETTINGS_WRITE). Published versions of the terms stay readable with `terms`.
    #[mutation(CartClient::DELETE_PAGE)]
    async fn delete_page(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The page's slug.")] slug: String,
    ) -> Result<(), Error> {
        scope.clients.cart.delete_page(caller, &slug).await.map(drop)
    }
}
