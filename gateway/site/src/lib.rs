//! The storefront and the admin console: one single-page app, served from the bundle that `web/shop` builds. Its
//! client-side router handles `/`, `/products/…` and `/console/…`.
//!
//! The app's page is served with the content of its URL, for search engines and link previews. See ADR 44.

mod address;
pub mod assets;
mod catalogue;
mod content;
mod feed;
mod graphiql;
mod page;
mod sitemap;
mod templates;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

pub use assets::{WebFile, WebFiles};
use axum::Router;
use axum::extract::State;
use axum::http::header::{ACCEPT, CACHE_CONTROL, CONTENT_SECURITY_POLICY, ETAG, HeaderValue, VARY};
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use gateway_core::clients::Clients;
use shop_settings::CurrentShop;
use tokio::sync::Semaphore;

use crate::address::{Origin, Route};
use crate::assets::{WebBundle, accepts_html, is_known, path_not_found};
use crate::page::{PageCache, Rendered};
use crate::sitemap::SitemapCache;

static SHOP: WebBundle = WebBundle { folder: "shop", policy: POLICY, not_built: NOT_BUILT };

/// Content security policy: nothing inline, and only images from other origins, because a product image can have any
/// `https` URL. `'self'` covers WebSockets to the same host.
const POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' https: data: blob:; font-src 'self'; \
     connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
);

const NOT_BUILT: &str = "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>The shop's pages are not built</title>\n\
    <h1>The shop runs, but its pages are not part of this build</h1>\n\
    <p>The GraphQL API is at <code>POST /graphql</code>; to try it, there is <a href=\"/graphiql\">GraphiQL</a>.</p>\n\
    <p>To enable the storefront and the console, start the shop with <code>./prost up</code>, which builds them if \
    Node.js is installed, or build them yourself, then rebuild the shop:</p>\n\
    <pre>cd web/shop\nnpm ci\nnpm run build\ncd ../..\ncargo build</pre>\n</html>\n";

const XML: &str = "application/xml; charset=utf-8";

/// The caches and limits of the storefront's pages, sitemap and feed.
pub struct Site {
    clients: Arc<Clients>,
    shop: CurrentShop,
    shop_url: Option<String>,
    web: WebFiles,
    pages: PageCache,
    sitemap: SitemapCache,
    feed_downloads: Arc<Semaphore>,
}

impl Site {
    /// Creates the state. Without `shop_url`, absolute URLs use the request's `Host`. A rendered page is reused
    /// for at most `max_age`.
    pub fn new(
        clients: Arc<Clients>,
        shop: CurrentShop,
        shop_url: Option<String>,
        web: WebFiles,
        max_age: Duration,
    ) -> Site {
        let feed_downloads = Arc::new(Semaphore::new(feed::MAX_DOWNLOADS));
        Site {
            clients,
            shop,
            shop_url,
            web,
            pages: PageCache::new(max_age),
            sitemap: SitemapCache::default(),
            feed_downloads,
        }
    }

    fn origin(&self, headers: &HeaderMap) -> Origin {
        Origin::of(self.shop_url.as_deref(), headers)
    }
}

/// Returns the routes, with a fallback for every other path.
pub fn router(site: Site) -> Router {
    Router::new()
        .route("/graphiql", get(graphiql::page))
        .route("/graphiql/", get(graphiql::page))
        .route("/graphiql/{*file}", get(graphiql::asset))
        .route("/robots.txt", get(sitemap::robots))
        .route("/sitemap.xml", get(sitemap::sitemap))
        .route("/feeds/google.xml", get(feed::google))
        .fallback(page_or_file)
        .with_state(Arc::new(site))
}

/// Fallback handler. Serves a file of the bundle if the path names one, and the app's page for a browser navigation or
/// a public page, with status 404 if the app has no such page. Everything else is a 404 in JSON.
async fn page_or_file(State(site): State<Arc<Site>>, method: Method, uri: Uri, headers: HeaderMap) -> Response {
    if method != Method::GET && method != Method::HEAD {
        return path_not_found().into_response();
    }
    let path = uri.path().trim_start_matches('/');
    let route = Route::of(&uri);
    if route == Route::Unknown
        && let Some(file) = SHOP.file(site.web, path, &headers)
    {
        return file;
    }
    let is_public = !matches!(route, Route::Unlisted | Route::Unknown);
    let is_page = accepts_html(&headers) || (is_public && accepts_any(&headers));
    // A missing asset must be a 404: the browser would try to run the page as a script.
    if !is_page || path.starts_with("assets/") {
        return path_not_found().into_response();
    }
    let Some(shell) = SHOP.find(site.web, "index.html") else { return SHOP.page(site.web, &headers) };
    let shell = String::from_utf8_lossy(&shell.bytes);
    match site.pages.get(&site, &shell, route, site.origin(&headers)).await {
        Ok(page) => respond(page, &headers),
        Err(error) => error.into_response(),
    }
}

/// Whether the request accepts any type, as link preview bots and `curl` do.
fn accepts_any(headers: &HeaderMap) -> bool {
    let is_any = |accept: &str| accept.contains("*/*") || accept.contains("text/*");
    headers.get(ACCEPT).is_none_or(|accept| accept.to_str().is_ok_and(is_any))
}

fn respond(page: Rendered, headers: &HeaderMap) -> Response {
    let common = [(VARY, "accept, accept-encoding"), (CACHE_CONTROL, "no-cache"), (ETAG, page.etag.as_str())];
    if page.status == StatusCode::OK && is_known(headers, &page.etag) {
        return (StatusCode::NOT_MODIFIED, common).into_response();
    }
    (page.status, common, [(CONTENT_SECURITY_POLICY, POLICY)], Html(page.html)).into_response()
}
