//! Previews and mutations of content pages.

use cart_client::CartClient;
use cart_client::pages::{Page, PageKind, PagesApi, PreviewPage, SavePage};
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};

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

/// Input for `savePage`.
#[derive(Debug, InputObject)]
pub struct SavePageInput {
    /// The page's name in its URL: 1 to 60 lowercase letters, digits or hyphens.
    slug: String,
    /// The title, 1 to 100 characters.
    title: String,
    /// The page's purpose.
    kind: PageKind,
    /// The content as CommonMark with tables, 1 to 100,000 characters. Scripts, styles and images that are neither
    /// uploaded nor https are removed. The frame of a video becomes a link with the title "Video".
    markdown: String,
    /// Whether shoppers can see the page.
    published: bool,
    /// The version that this one replaces; omit it to create a page. If it is not the current version, nothing is saved
    /// and the userError is PAGE_CHANGED.
    expected_version: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deletePage`.
#[derive(Debug, InputObject)]
pub struct DeletePageInput {
    /// The page's slug.
    slug: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `savePage`.
    SavePagePayload {
        /// The saved page; null if there are userErrors.
        page: Page
    }
}

/// The result of `deletePage`.
#[derive(Debug, SimpleObject)]
pub struct DeletePagePayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Page mutations.
#[derive(Default)]
pub struct PageMutations;

#[Object]
impl PageMutations {
    /// Creates a content page, or saves a new version of one (SETTINGS_WRITE). A shop has at most 250 pages.
    async fn save_page(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The whole page.")] input: SavePageInput,
    ) -> Result<SavePagePayload> {
        let scope = Scope::of_mutation(ctx);
        let save = async {
            let caller = scope.caller_for(CartClient::SAVE_PAGE, input.idempotency_key.as_deref())?;
            let page = SavePage {
                title: input.title,
                kind: input.kind,
                markdown: input.markdown,
                published: input.published,
                expected_version: input.expected_version.map(|id| id_of(&id, "expected_version")).transpose()?,
            };
            scope.clients.cart.save_page(&caller, &input.slug, page).await
        };
        SavePagePayload::new(save.await)
    }

    /// Deletes a content page (SETTINGS_WRITE). Published versions of the terms stay readable with `terms`.
    async fn delete_page(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The page to delete.")] input: DeletePageInput,
    ) -> Result<DeletePagePayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(CartClient::DELETE_PAGE, input.idempotency_key.as_deref())?;
            scope.clients.cart.delete_page(&caller, &input.slug).await
        };
        let (_, user_errors) = settle(delete.await)?;
        Ok(DeletePagePayload { user_errors })
    }
}
