//! GraphQL types, queries and mutations for content pages.

use async_graphql::{Context, Enum, ID, InputObject, Object, Result, SimpleObject};
use cart_client::CartClient;
use cart_client::pages::PagesApi;
use cart_client::pages::{self, PreviewPage, SavePage};

use crate::errors::{UserError, fault, found, payload, settle};
use crate::scalars::{DateTime, id_of};
use crate::scope::Scope;

/// The purpose of a page. A shop has at most one page of each kind, except OTHER.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "cart_client::pages::PageKind")]
pub enum PageKind {
    /// Identifies the seller.
    LegalNotice,
    /// The terms that shoppers accept at checkout.
    Terms,
    /// The privacy policy.
    Privacy,
    /// The policy on returns and withdrawals.
    Returns,
    /// Any other page.
    Other,
}

/// A content page without its content.
#[derive(Debug, SimpleObject)]
pub struct PageSummary {
    /// The page's name in its URL, /pages/SLUG.
    slug: String,
    /// The page's title.
    title: String,
    /// The page's purpose.
    kind: PageKind,
    /// Whether shoppers can see the page.
    published: bool,
    /// The id of the current version.
    version: ID,
    /// When the current version was saved.
    updated_at: DateTime,
}

impl From<pages::PageSummary> for PageSummary {
    fn from(page: pages::PageSummary) -> Self {
        PageSummary {
            slug: page.slug,
            title: page.title,
            kind: page.kind.into(),
            published: page.published,
            version: page.version.to_string().into(),
            updated_at: DateTime(page.updated_at),
        }
    }
}

/// One version of a content page. A version never changes.
#[derive(Debug, SimpleObject)]
pub struct Page {
    /// The page's name in its URL, /pages/SLUG.
    slug: String,
    /// The page's title.
    title: String,
    /// The page's purpose.
    kind: PageKind,
    /// Whether shoppers can see the page.
    published: bool,
    /// The content as the merchant wrote it; empty unless the caller has SETTINGS_READ.
    markdown: String,
    /// The content as sanitised HTML. Its headings start at h2.
    html: String,
    /// The id of this version.
    version: ID,
    /// When this version was saved.
    updated_at: DateTime,
}

impl From<pages::Page> for Page {
    fn from(page: pages::Page) -> Self {
        Page {
            slug: page.slug,
            title: page.title,
            kind: page.kind.into(),
            published: page.published,
            markdown: page.markdown,
            html: page.html,
            version: page.version.to_string().into(),
            updated_at: DateTime(page.updated_at),
        }
    }
}

/// Page queries.
#[derive(Default)]
pub struct PageQueries;

#[Object]
impl PageQueries {
    /// The published content pages, sorted by kind and title. With SETTINGS_READ, also the unpublished ones.
    #[graphql(complexity = "100 + 10 * child_complexity")]
    async fn pages(&self, ctx: &Context<'_>) -> Result<Vec<PageSummary>> {
        let scope = Scope::of(ctx);
        let list = scope.clients.cart.list_pages(&scope.caller).await.map_err(fault)?;
        Ok(list.items.into_iter().map(PageSummary::from).collect())
    }

    /// The current version of a content page; null if there is none, or if it is unpublished and the caller lacks
    /// SETTINGS_READ.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn page(&self, ctx: &Context<'_>, #[graphql(desc = "The page's slug.")] slug: String) -> Option<Page> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.cart.get_page(&scope.caller, &slug).await).map(Page::from)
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
        found(ctx, scope.clients.cart.get_terms(&scope.caller, version).await).map(Page::from)
    }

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
    /// The content as CommonMark with tables, 1 to 100,000 characters. Images, scripts and styles are removed.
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
    /// Creates a content page, or saves a new version of one (SETTINGS_WRITE). A shop has at most 50 pages.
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
                kind: input.kind.into(),
                markdown: input.markdown,
                published: input.published,
                expected_version: input.expected_version.map(|id| id_of(&id, "expected_version")).transpose()?,
            };
            scope.clients.cart.save_page(&caller, &input.slug, page).await
        };
        SavePagePayload::new(save.await.map(Page::from))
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
