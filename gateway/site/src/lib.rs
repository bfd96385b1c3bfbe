//! The storefront and the admin console: one single-page app, served from the bundle that `web/shop` builds. Its
//! client-side router handles `/`, `/products/…` and `/console/…`.
//!
//! The app's page is served with the content of its URL, for search engines and link previews. See ADR 44.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod address;
pub mod assets;
mod blog;
mod catalogue;
mod content;
mod edition;
mod feed;
mod first_data;
mod first_screen;
mod graphiql;
mod icon;
mod page;
mod password;
mod redirects;
mod sitemap;
mod templates;
#[cfg(test)]
mod tests;
mod tracking;
mod variation;
mod visits;

use std::sync::Arc;

pub use assets::{WebFile, WebFiles};
use axum::Router;
use axum::extract::{FromRequestParts, State};
use axum::http::header::{
    ACCEPT, ACCESS_CONTROL_ALLOW_ORIGIN, AUTHORIZATION, CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG,
    HeaderName, HeaderValue, VARY, X_FRAME_OPTIONS,
};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::from_fn_with_state;
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::routing::get;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::Language;
use futures_util::future::BoxFuture;
use gateway_core::clients::Clients;
use gateway_core::gate::Gate;
use gateway_core::session::Session;
use gateway_core::visitors::Visitors;
use serde_json::{Value, json};
use service::{Caller, Error};
use shop_settings::{SettingsApi, rules};
use tokio::sync::Semaphore;

use crate::address::{Origin, Route};
use crate::assets::{WebBundle, accepts_html, is_known, path_not_found};
use crate::edition::Edition;
pub use crate::page::PageCache;
use crate::page::Rendered;
use crate::sitemap::SitemapCache;
use crate::variation::Variation;

static SHOP: WebBundle = WebBundle { folder: "shop", policy: POLICY, not_built: NOT_BUILT };

/// Content security policy: nothing inline without a hash, and only images from other origins, because a product image
/// can have any `https` URL. `'self'` covers WebSockets to the same host. The frames are videos, which load on a click.
const POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' https: data: blob:; font-src 'self'; \
     connect-src 'self'; frame-src 'self' https://www.youtube-nocookie.com https://player.vimeo.com; \
     manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
);

const NOT_BUILT: &str = "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>The shop's pages are not built</title>\n\
    <h1>The shop runs, but its pages are not part of this build</h1>\n\
    <p>The GraphQL API is at <code>POST /graphql</code>; to try it, there is <a href=\"/graphiql\">GraphiQL</a>.</p>\n\
    <p>To enable the storefront and the console, start the shop with <code>./prost up</code>, which builds them if \
    Node.js is installed, or build them yourself, then rebuild the shop:</p>\n\
    <pre>cd web/shop\nnpm ci\nnpm run build\ncd ../..\ncargo build</pre>\n</html>\n";

/// It has one language, because the shop's may be unknown.
const UNAVAILABLE: &str = "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">\
    <meta name=\"viewport\" content=\"width=device-width\"><title>Temporarily unavailable</title>\n\
    <h1>The shop is temporarily unavailable</h1>\n<p>Please try again in a few minutes.</p>\n</html>\n";

const XML: &str = "application/xml; charset=utf-8";
const CSS: [(HeaderName, &str); 2] = [(CONTENT_TYPE, "text/css; charset=utf-8"), (CACHE_CONTROL, "no-cache")];

/// The dependencies of the storefront's pages, sitemap and feed.
pub struct Site {
    /// The service clients.
    pub clients: Arc<Clients>,
    /// The shop settings, and the check of the password page.
    pub gate: Gate,
    /// The visit counter.
    pub visitors: Arc<Visitors>,
    /// The rendered pages.
    pub pages: Arc<PageCache>,
    /// The origin of absolute URLs. Without it, they use the request's `Host`.
    pub shop_url: Option<String>,
    /// The origin of images, if it is another one.
    pub backend_url: Option<String>,
    /// Whether the gateway was started with the demo's features.
    pub offers_demo: bool,
    /// The built web app.
    pub web: WebFiles,
    /// Runs a GraphQL request for an anonymous caller, and returns its data if there are no errors.
    pub query: Box<dyn Fn(Value, Caller) -> BoxFuture<'static, Option<Value>> + Send + Sync>,
    /// The site's own caches and limits.
    pub state: SiteState,
}

/// The caches and limits of the sitemap, the feed, redirects and the password page.
pub struct SiteState {
    sitemap: SitemapCache,
    feed_downloads: Arc<Semaphore>,
    failures: password::Failures,
    overrides: redirects::Overrides,
    manifest: first_data::ManifestCache,
}

impl Default for SiteState {
    fn default() -> SiteState {
        let feed_downloads = Arc::new(Semaphore::new(feed::MAX_DOWNLOADS));
        SiteState {
            sitemap: SitemapCache::default(),
            feed_downloads,
            failures: password::failures(),
            overrides: redirects::overrides(),
            manifest: first_data::ManifestCache::default(),
        }
    }
}

impl Site {
    fn origin(&self, headers: &HeaderMap) -> Origin {
        Origin::of(self.shop_url.as_deref(), headers).with_backend(self.backend_url.clone())
    }
}

/// Returns the routes, with a fallback for every other path.
pub fn router(site: Site) -> Router {
    let site = Arc::new(site);
    let feeds = Language::ALL.iter().map(|language| format!("/{language}/feeds/google.xml"));
    feeds
        .fold(Router::new(), |router, path| router.route(&path, get(feed::google)))
        .route("/sitemap.xml", get(sitemap::sitemap))
        .route("/feeds/google.xml", get(feed::google))
        .route_layer(from_fn_with_state(site.clone(), password::guard))
        .route("/password", get(Redirect::to("/")).post(password::enter))
        .route("/graphiql", get(graphiql::page))
        .route("/graphiql/", get(graphiql::page))
        .route("/graphiql/{*file}", get(graphiql::asset))
        .route("/custom.css", get(custom_css))
        .route("/theme.css", get(theme_css))
        .route("/robots.txt", get(sitemap::robots))
        .route("/favicon.ico", get(icon::icon))
        // Swagger UI's page links to these.
        .route("/docs/favicon-16x16.png", get(icon::icon))
        .route("/docs/favicon-32x32.png", get(icon::icon))
        .fallback(fallback)
        .with_state(site)
}

/// Like [`page_or_file`], and shows an outage to a browser as a page.
async fn fallback(State(site): State<Arc<Site>>, request: Parts) -> Response {
    let is_browser = accepts_html(&request.headers);
    match page_or_file(site, request).await {
        Err(error) if is_browser && error.status == StatusCode::SERVICE_UNAVAILABLE => {
            tracing::warn!(?error, "a page is unavailable");
            (error.status, [(CACHE_CONTROL, "no-store")], Html(UNAVAILABLE)).into_response()
        }
        result => result.into_response(),
    }
}

/// Serves a file of the bundle if the path names one, and the app's page for a browser navigation or
/// a public page, with a redirect or status 404 if the app has no such page. Everything else is a 404 in JSON.
async fn page_or_file(site: Arc<Site>, mut request: Parts) -> Result<Response, Error> {
    // Pages are the same for everyone, and a proxy's basic authentication is no token.
    request.headers.remove(AUTHORIZATION);
    let caller = Caller::from_request_parts(&mut request, &()).await;
    let Parts { method, uri, headers, .. } = request;
    if method != Method::GET && method != Method::HEAD {
        return Err(path_not_found());
    }
    let (edition, local) = Edition::of(&site, &uri, &headers).await;
    // Not a route, so that other paths below `/fonts` can still be redirected.
    if let Some(file) = rules::font_file(uri.path()) {
        return font(&site, &edition.caller(), file).await;
    }
    let (path, route) = (local.path().trim_matches('/'), Route::of(&local));
    if route == Route::Unknown
        && edition.prefix.is_none()
        && let Some(file) = SHOP.file(site.web, path, &headers)
    {
        return Ok(file);
    }
    let is_page = matches!(route, Route::Feed(_))
        || accepts_html(&headers)
        || (route != Route::Unlisted && accepts_any(&headers));
    // A missing asset must be a 404: the browser would try to run the page as a script.
    if !is_page || path.starts_with("assets/") {
        return Err(path_not_found());
    }
    let is_storefront = route != Route::Unlisted || ["products", "cart", "checkout"].contains(&path);
    if is_storefront && let Some(prompt) = password::prompt(&site, &uri, &headers).await? {
        return Ok(prompt);
    }
    // The console needs no settings to start.
    if site.gate.shop.current().is_none() {
        return Ok(SHOP.page(site.web, &headers));
    }
    if let Route::Feed(name) = &route
        && let Some(feed) = blog::feed(&site, &edition, name).await?
    {
        return Ok(feed);
    }
    if let Route::Moved(target) = &route {
        let stored = redirects::overriding(&site, &edition, &uri, &local).await;
        return Ok(stored.unwrap_or_else(|| redirects::moved(&edition.path(target), &uri)));
    }
    let shell = SHOP.find(site.web, "index.html");
    let text = shell.as_ref().map(|shell| String::from_utf8_lossy(&shell.bytes)).unwrap_or_default();
    let variation = Box::pin(Variation::of(&site, &route, &edition)).await;
    let page = variation.complete(site.pages.get(&site, &text, &variation).await?);
    if page.status == StatusCode::NOT_FOUND {
        match redirects::find(&site, &edition, &uri).await {
            Ok(Some(redirect)) => return Ok(redirect),
            // A 404 would remove a moved page from search engines.
            Err(error) if error.status == StatusCode::SERVICE_UNAVAILABLE => return Err(error),
            Ok(None) | Err(_) => {}
        }
        if route == Route::Unknown && !accepts_html(&headers) {
            return Err(path_not_found());
        }
    } else if let Some(redirect) = redirects::overriding(&site, &edition, &uri, &local).await {
        return Ok(redirect);
    }
    if is_storefront
        && page.status == StatusCode::OK
        && method == Method::GET
        && let (Ok(caller), Some(source)) = (caller, visits::source(&uri, &headers, &edition.origin))
    {
        site.visitors.page_loaded(&caller, &Session::of(&headers), source).await;
    }
    Ok(match shell {
        None => SHOP.page(site.web, &headers),
        Some(_) if path == "preview" => framed(page),
        Some(_) => {
            let policy = String::from_utf8_lossy(SHOP.policy.as_bytes());
            let mut policy = tracking::widen(&policy, &*site.gate.shop.get()?, path);
            if let Some(hash) = &page.script_hash {
                policy = policy.replacen("script-src 'self'", &format!("script-src 'self' {hash}"), 1);
            }
            respond(page, &policy, &headers)
        }
    })
}

/// `GET /custom.css`. As a file of its own, it cannot end an element of the page.
async fn custom_css(State(site): State<Arc<Site>>) -> Result<Response, Error> {
    Ok((CSS, site.gate.shop.get()?.theme.custom_css.clone().unwrap_or_default()).into_response())
}

/// `GET /theme.css`: the theme's colours and font files for a browser without JavaScript, which cannot derive them.
async fn theme_css(State(site): State<Arc<Site>>) -> Result<Response, Error> {
    let theme = &site.gate.shop.get()?.theme;
    let data = json!({
        "colors": theme.colors.as_ref().map(|palette| palette.parsed().map(|color| color.to_string())),
        "on_accent": theme.colors.as_ref().map(|palette| palette.on_accent().to_string()),
        "fonts": theme.font_urls().map(|url| url.and_then(rules::font_file)),
    });
    Ok((CSS, templates::render("theme.css", &data)?).into_response())
}

/// Serves an uploaded font. It is named by its contents, so it never changes.
async fn font(site: &Site, caller: &Caller, file: &str) -> Result<Response, Error> {
    let font = site.clients.settings.get_font(caller, file).await?;
    let kind = (CONTENT_TYPE, if file.ends_with('2') { "font/woff2" } else { "font/woff" });
    let headers = [kind, (CACHE_CONTROL, "public, max-age=31536000, immutable"), (ACCESS_CONTROL_ALLOW_ORIGIN, "*")];
    Ok((headers, STANDARD.decode(font.content_base64).map_err(Error::internal)?).into_response())
}

/// Responds with the one page that the console may show in a frame.
fn framed(page: Rendered) -> Response {
    let policy =
        String::from_utf8_lossy(SHOP.policy.as_bytes()).replace("frame-ancestors 'none'", "frame-ancestors 'self'");
    ([(CONTENT_SECURITY_POLICY, policy.as_str()), (X_FRAME_OPTIONS, "sameorigin")], Html(page.html)).into_response()
}

/// Whether the request accepts any type, as link preview bots and `curl` do.
fn accepts_any(headers: &HeaderMap) -> bool {
    let is_any = |accept: &str| accept.contains("*/*") || accept.contains("text/*");
    headers.get(ACCEPT).is_none_or(|accept| accept.to_str().is_ok_and(is_any))
}

fn respond(page: Rendered, policy: &str, headers: &HeaderMap) -> Response {
    let common = [(VARY, "accept, accept-encoding"), (CACHE_CONTROL, "no-cache"), (ETAG, page.etag.as_str())];
    if page.status == StatusCode::OK && is_known(headers, &page.etag) {
        return (StatusCode::NOT_MODIFIED, common).into_response();
    }
    (page.status, common, [(CONTENT_SECURITY_POLICY, policy)], Html(page.html)).into_response()
}
