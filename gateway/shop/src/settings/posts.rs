//! Blog posts.

use cart_client::posts::{self, PostFilter, PostsApi};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use graphql::{Context, DateTime, ID, Object, Result, SimpleObject};
use service::PageQuery;

use crate::scope::Scope;

/// A blog post, at /blogs/BLOG/SLUG.
#[derive(SimpleObject)]
pub struct Post {
    /// The post's id.
    id: ID,
    /// The blog's name in the URL.
    blog: String,
    /// The post's name in the URL.
    slug: String,
    /// The post's title.
    title: String,
    /// The author's public name.
    author: Option<String>,
    /// The excerpt as the merchant wrote it. Storefronts show `summary`.
    excerpt: Option<String>,
    /// The excerpt, or else the start of the content, as plain text in the request's language.
    summary: String,
    /// The URL of the main image.
    image_url: Option<String>,
    /// The content as the merchant wrote it; empty unless the caller has SETTINGS_READ.
    markdown: String,
    /// The content as sanitised HTML. Its headings start at h2.
    #[graphql(complexity = 200)]
    html: String,
    /// Whether shoppers can see the post from its date on.
    published: bool,
    /// The post's date.
    published_at: DateTime,
    /// The number of saves so far. Pass it to `savePost` as `expectedRevision`.
    revision: i32,
}

impl From<posts::Post> for Post {
    fn from(post: posts::Post) -> Post {
        let (id, published_at, revision) = (post.id.to_string().into(), post.published_at, post.revision);
        let posts::Post { blog, slug, title, author, excerpt, summary, image_url, markdown, html, published, .. } =
            post;
        Post {
            id,
            blog,
            slug,
            title,
            author,
            excerpt,
            summary,
            image_url,
            markdown,
            html,
            published,
            published_at,
            revision,
        }
    }
}

/// Queries about blog posts.
#[derive(Default)]
pub struct PostQueries;

#[Object]
impl PostQueries {
    /// The visible blog posts, newest first. With SETTINGS_READ, also drafts and those with a future date.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn posts(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The blog's name in the URL; all blogs by default.")] blog: Option<String>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the last post of the previous page.")] after: Option<String>,
    ) -> Result<Connection<Post>> {
        let (scope, arguments) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let selects = |name: &str| ctx.look_ahead().field("edges").field("node").field(name).exists();
        let filter = PostFilter { blog, slug: None, with_content: Some(selects("html") || selects("markdown")) };
        let page = scope.clients.cart.list_posts(&scope.caller, &filter, &arguments.query()).await.map_err(fault)?;
        Ok(arguments.connection(page, Post::from))
    }

    /// A blog post; null unless `posts` lists it for the caller.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn post(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The blog's name in the URL.")] blog: String,
        #[graphql(desc = "The post's name in the URL.")] slug: String,
    ) -> Option<Post> {
        let (scope, first) = (Scope::of(ctx), PageQuery::first(1));
        let filter = PostFilter { blog: Some(blog), slug: Some(slug), with_content: Some(true) };
        found(ctx, scope.clients.cart.list_posts(&scope.caller, &filter, &first).await)?.items.pop().map(Post::from)
    }
}
