//! Blog posts: dated pages at `/blogs/BLOG/SLUG`. A blog exists while it has posts.

use chrono::{DateTime, Datelike, Utc};
use domain::rules::{filled, line, lines};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use shop_settings::rules;
use uuid::Uuid;

use crate::CartClient;

/// A blog post, at /blogs/BLOG/SLUG.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Post {
    /// The post's id.
    pub id: Uuid,
    /// The blog's name in the URL.
    pub blog: String,
    /// The post's name in the URL.
    pub slug: String,
    /// The post's title.
    pub title: String,
    /// The author's public name.
    pub author: Option<String>,
    /// The excerpt as the merchant wrote it. Storefronts show `summary`.
    pub excerpt: Option<String>,
    /// The excerpt, or else the start of the content, as plain text in the request's language.
    pub summary: String,
    /// The URL of the main image.
    pub image_url: Option<String>,
    /// The content as the merchant wrote it; empty without SETTINGS_READ, and in REST without `with_content`.
    pub markdown: String,
    /// The content as sanitised HTML, whose headings start at h2. In REST it is empty without `with_content`.
    #[graphql(complexity = 200)]
    pub html: String,
    /// Whether shoppers can see the post from its date on.
    pub published: bool,
    /// The post's date.
    pub published_at: DateTime<Utc>,
    /// The number of saves so far. Pass it as the expected revision of the next save.
    pub revision: i32,
    /// When it was last saved.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
}

/// The sort key of a post: its date and id.
pub type PostKey = (DateTime<Utc>, Uuid);

/// Selects posts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct PostFilter {
    /// Only the posts of this blog.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blog: Option<String>,
    /// Only posts with this slug.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// Whether to return `html` and `markdown`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with_content: Option<bool>,
}

/// Request to create or replace a post.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SavePost {
    /// The blog's name in the URL: up to 100 lowercase letters, digits or hyphens. A new name starts a blog.
    #[garde(length(chars, min = 1, max = 100), custom(handle))]
    pub blog: String,
    /// The post's name in the URL: up to 255 lowercase letters, digits or hyphens.
    #[garde(length(chars, min = 1, max = 255), custom(handle))]
    pub slug: String,
    /// The title, up to 255 characters.
    #[garde(length(chars, max = 255), custom(filled), custom(line))]
    pub title: String,
    /// The author's public name, up to 100 characters.
    #[garde(inner(length(chars, max = 100), custom(line)))]
    pub author: Option<String>,
    /// A summary for lists: plain text, up to 1,000 characters.
    #[garde(inner(custom(lines(1000))))]
    pub excerpt: Option<String>,
    /// The main image: the URL of an upload, or an https URL.
    #[garde(inner(length(chars, max = 2048), custom(rules::image_url)))]
    pub image_url: Option<String>,
    /// The content as CommonMark with tables, up to 100,000 characters.
    #[garde(length(chars, max = 100_000), custom(filled))]
    pub markdown: String,
    /// Whether shoppers can see the post from its date on.
    #[garde(skip)]
    pub published: bool,
    /// The post's date. By default a published post keeps its date, and any other gets the present time.
    #[garde(inner(custom(date)))]
    pub published_at: Option<DateTime<Utc>>,
    /// The revision that this one replaces. Omit it to create a post.
    #[garde(skip)]
    pub expected_revision: Option<i32>,
}

/// Reads and edits blog posts.
#[service::api(client = CartClient, tag = "pages")]
pub trait PostsApi: Send + Sync {
    /// Lists the visible posts, newest first. With SETTINGS_READ, also drafts and future posts.
    #[get("/posts", public)]
    async fn list_posts(&self, caller: &Caller, filter: &PostFilter, page: &PageQuery) -> Result<Page<Post>, Error>;

    /// Creates a post, or replaces the revision named by `expected_revision` ({access}).
    #[post("/posts", staff(SettingsWrite), errors(409 = "`page_exists`, `page_changed`"))]
    async fn save_post(&self, caller: &Caller, input: SavePost) -> Result<Post, Error>;

    /// Deletes a post ({access}).
    #[delete("/posts/{id}", staff(SettingsWrite))]
    async fn delete_post(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;
}

/// Returns whether a blog or post can have this name in its URL.
pub fn is_handle(text: &str) -> bool {
    text.chars().all(|c| (c.is_alphanumeric() && !c.is_uppercase()) || c == '-' || c == '_')
}

fn handle(text: &str, (): &()) -> garde::Result {
    is_handle(text).then_some(()).ok_or_else(|| garde::Error::new("must be lowercase letters, digits or hyphens"))
}

fn date(at: &DateTime<Utc>, (): &()) -> garde::Result {
    (1900..3000)
        .contains(&at.year())
        .then_some(())
        .ok_or_else(|| garde::Error::new("must be in the years 1900 to 2999"))
}
