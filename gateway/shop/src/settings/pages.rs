//! Content pages.

use cart_client::pages;
use cart_client::pages::{PageKind, PagesApi};
use gateway_core::errors::{fault, found};
use gateway_core::scalars::id_of;
use graphql::{Context, DateTime, ID, Object, Result, SimpleObject};

use crate::scope::Scope;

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
            kind: page.kind,
            published: page.published,
            version: page.version.to_string().into(),
            updated_at: page.updated_at,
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
            kind: page.kind,
            published: page.published,
            markdown: page.markdown,
            html: page.html,
            version: page.version.to_string().into(),
            updated_at: page.updated_at,
        }
    }
}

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
}
