//! Content pages, such as the legal notice and the terms: Markdown that the merchant edits in the console.

use chrono::{DateTime, Utc};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::CartClient;

/// Maximum number of pages.
pub const MAX_PAGES: usize = 250;
/// Maximum length of a slug, in characters.
pub const MAX_SLUG_CHARS: usize = 60;
/// Maximum length of a title, in characters.
pub const MAX_TITLE_CHARS: usize = 100;
/// Maximum length of a page's Markdown, in characters.
pub const MAX_MARKDOWN_CHARS: usize = 100_000;

/// The purpose of a page. A shop has at most one page of each kind, and any number of other pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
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
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PageSummary {
    /// The page's name in its URL, /pages/SLUG.
    pub slug: String,
    /// The page's title.
    pub title: String,
    /// The page's purpose.
    pub kind: PageKind,
    /// Whether shoppers can see the page.
    pub published: bool,
    /// The id of the current version.
    pub version: Uuid,
    /// When the current version was saved.
    pub updated_at: DateTime<Utc>,
}

/// A shop's pages, sorted by kind and then by title.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PageList {
    /// The pages.
    pub items: Vec<PageSummary>,
}

/// The names that Shopify, WordPress and their German plugins give to legal pages.
const OLD_SLUGS: [(PageKind, &[&str]); 4] = [
    (PageKind::LegalNotice, &["legal-notice", "contact-information", "imprint", "impressum", "mentions-legales"]),
    (PageKind::Terms, &["terms-of-service", "terms-of-sale", "terms-and-conditions", "terms", "agb", "cgv"]),
    (PageKind::Privacy, &["privacy-policy", "privacy", "datenschutz", "datenschutzerklaerung"]),
    (
        PageKind::Returns,
        &[
            "refund-policy",
            "refund-returns",
            "rueckerstattung-rueckgaben",
            "widerrufsbelehrung",
            "widerrufsrecht",
            "widerruf",
            "return-policy",
            "returns",
        ],
    ),
];

impl PageKind {
    /// Returns the purpose of the page that has this slug in another shop, if it is a legal text.
    pub fn of_old_slug(slug: &str) -> Option<PageKind> {
        OLD_SLUGS.iter().find(|(_, slugs)| slugs.contains(&slug)).map(|(kind, _)| *kind)
    }
}

impl PageList {
    /// Finds the published page for `/SLUG/`, `/pages/SLUG` or `/policies/SLUG`: by its slug, or else by its purpose.
    pub fn at_old_path(&self, path: &str) -> Option<&PageSummary> {
        let path = path.trim_matches('/').to_lowercase().replace('_', "-");
        let slug = path.strip_prefix("pages/").or(path.strip_prefix("policies/")).unwrap_or(&path);
        let kind = PageKind::of_old_slug(slug);
        let published = || self.items.iter().filter(|page| page.published);
        (published().find(|page| page.slug == slug))
            .or_else(|| published().find(|page| Some(page.kind) == kind))
            .or_else(|| published().find(|page| Some(page.slug.as_str()) == slug.strip_suffix("-policy")))
    }
}

/// One version of a content page. A version never changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Page {
    /// The page's name in its URL, /pages/SLUG.
    pub slug: String,
    /// The page's title.
    pub title: String,
    /// The page's purpose.
    pub kind: PageKind,
    /// Whether shoppers can see the page.
    pub published: bool,
    /// The content as the merchant wrote it; empty unless the caller has SETTINGS_READ.
    pub markdown: String,
    /// The content as sanitised HTML. Its headings start at h2.
    pub html: String,
    /// The content as plain text.
    #[graphql(skip)]
    pub text: String,
    /// The id of this version.
    pub version: Uuid,
    /// When this version was saved.
    pub updated_at: DateTime<Utc>,
}

/// Request to create or replace a page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SavePage {
    /// The title, 1 to 100 characters.
    #[garde(length(chars, min = 1, max = MAX_TITLE_CHARS))]
    pub title: String,
    /// The page's purpose.
    #[garde(skip)]
    pub kind: PageKind,
    /// The content as CommonMark with tables, 1 to 100,000 characters. Scripts, styles and images that are neither
    /// uploaded nor https are removed. The frame of a video becomes a link with the title "Video".
    #[garde(length(chars, min = 1, max = MAX_MARKDOWN_CHARS))]
    pub markdown: String,
    /// Whether shoppers can see the page.
    #[garde(skip)]
    pub published: bool,
    /// The version that this one replaces; omit it to create a page. If it is not the current version, the request
    /// fails with `page_changed`.
    #[garde(skip)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<Uuid>,
}

/// Request to render Markdown without saving it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PreviewPage {
    /// The content, as CommonMark with tables.
    #[garde(length(chars, max = MAX_MARKDOWN_CHARS))]
    pub markdown: String,
}

/// Rendered Markdown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PagePreview {
    /// The content as sanitised HTML.
    pub html: String,
}

/// Returns whether `text` is a valid slug: lowercase ASCII letters, digits and hyphens.
pub fn is_slug(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    (1..=MAX_SLUG_CHARS).contains(&text.len()) && text.bytes().all(is_allowed)
}

/// The error for a page that does not exist, or that the caller may not see.
pub fn page_not_found() -> Error {
    Error::not_found("page_not_found", "page not found")
}

/// The error for a slug that [`is_slug`] rejects.
pub fn invalid_slug() -> Error {
    Error::invalid("slug", "invalid", format!("must be 1 to {MAX_SLUG_CHARS} lowercase letters, digits or hyphens"))
}

/// Reads and edits content pages. Unpublished pages need SETTINGS_READ.
#[service::api(client = CartClient, tag = "pages")]
pub trait PagesApi: Send + Sync {
    /// Lists the published pages. With SETTINGS_READ, also the unpublished ones.
    #[get("/pages", public)]
    async fn list_pages(&self, caller: &Caller) -> Result<PageList, Error>;

    /// Reads the current version of a page.
    #[get("/pages/{slug}", public)]
    async fn get_page(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^[a-z0-9-]+$", max_length = 60)]
        #[check(known_slug)]
        slug: &str,
    ) -> Result<Page, Error>;

    /// Reads a version of the terms that was once published, such as an order's `terms_version`.
    #[get("/terms/{version}", public)]
    async fn get_terms(&self, caller: &Caller, version: Uuid) -> Result<Page, Error>;

    /// Creates a page, or replaces the version named by `expected_version` ({access}).
    // Saving a page unchanged keeps its version. Errors (409): `page_exists` if `expected_version` is absent,
    // `page_changed` if it is not the current version, `page_kind_taken`, `too_many_pages`.
    #[put("/pages/{slug}", staff(SettingsWrite),
        errors(409 = "`page_exists`, `page_changed`, `page_kind_taken`, `too_many_pages`"))]
    async fn save_page(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^[a-z0-9-]+$", max_length = 60)]
        #[check(valid_slug)]
        slug: &str,
        input: SavePage,
    ) -> Result<Page, Error>;

    /// Deletes a page ({access}). Published versions of the terms stay readable.
    #[delete("/pages/{slug}", staff(SettingsWrite))]
    async fn delete_page(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^[a-z0-9-]+$", max_length = 60)]
        #[check(known_slug)]
        slug: &str,
    ) -> Result<(), Error>;

    /// Renders Markdown as saving it would ({access}). Changes nothing.
    #[post("/page-previews", staff(SettingsRead), ignores_key, idempotent)]
    async fn preview_page(&self, caller: &Caller, input: PreviewPage) -> Result<PagePreview, Error>;
}

fn known_slug(slug: &str) -> Result<(), Error> {
    is_slug(slug).then_some(()).ok_or_else(page_not_found)
}

fn valid_slug(slug: &str) -> Result<(), Error> {
    is_slug(slug).then_some(()).ok_or_else(invalid_slug)
}
