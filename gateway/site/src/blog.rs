//! A blog's posts and title, and its Atom feed (RFC 4287).

use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use cart_client::posts::{Post, PostFilter, PostsApi};
use gateway_core::clients::Clients;
use gateway_core::paths::{blog_path, post_path};
use serde_json::json;
use service::{Error, Found, PageQuery};

use crate::Site;
use crate::assets::path_not_found;
use crate::edition::Edition;
use crate::templates::render;

/// Reads the newest visible posts of a blog, or the one with this slug. Errors: 404 if there are none.
pub async fn posts(clients: &Clients, edition: &Edition, blog: &str, slug: Option<String>) -> Result<Vec<Post>, Error> {
    let filter = PostFilter { blog: Some(blog.to_owned()), slug, with_content: Some(true) };
    let posts = clients.cart.list_posts(&edition.caller(), &filter, &PageQuery::default()).await?.items;
    if posts.is_empty() { Err(path_not_found()) } else { Ok(posts) }
}

/// Returns a blog's title: `Tea notes` for `tea-notes`.
pub fn title(blog: &str) -> String {
    let title: String = blog.chars().take(1).flat_map(char::to_uppercase).chain(blog.chars().skip(1)).collect();
    title.replace(['-', '_'], " ")
}

/// `GET /blogs/NAME.atom`; `None` if there is no such blog.
pub async fn feed(site: &Site, edition: &Edition, blog: &str) -> Result<Option<Response>, Error> {
    let Some(posts) = posts(&site.clients, edition, blog, None).await.found()? else { return Ok(None) };
    let (shop, updated) = (site.gate.shop.get()?, |post: &Post| post.updated_at.max(post.published_at));
    let entries = posts.iter().map(|post| (post, edition.url(&post_path(blog, &post.slug)), updated(post)));
    let data = json!({
        "shop": shop.name, "title": title(blog), "language": edition.language(&shop), "url": edition.url(&blog_path(blog)),
        "updated": posts.iter().map(updated).max(), "entries": Vec::from_iter(entries),
    });
    let headers = [(CONTENT_TYPE, "application/atom+xml; charset=utf-8"), (CACHE_CONTROL, "no-cache")];
    Ok(Some((headers, render("atom.xml", &data)?).into_response()))
}
