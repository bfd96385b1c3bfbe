//! Blog posts.

use std::convert::identity;

use cart_client::posts::{Post, PostFilter, PostsApi};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use graphql::{Context, Object, Result};
use service::PageQuery;

use crate::scope::Scope;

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
        Ok(arguments.connection(page, identity))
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
        found(ctx, scope.clients.cart.list_posts(&scope.caller, &filter, &first).await)?.items.pop()
    }
}
