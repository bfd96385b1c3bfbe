//! The storefront and the admin console: one single-page app, served from the bundle that `web/shop` builds. Its
//! client-side router handles `/`, `/products/…` and `/console/…`.

use axum::http::header::HeaderValue;
use axum::http::{HeaderMap, Method, Uri};
use axum::response::{IntoResponse, Response};
use rust_embed::RustEmbed;

use crate::assets::{WebBundle, embedded, path_not_found};
use crate::http::accepts_html;

/// The embedded bundle; empty if it has not been built.
#[derive(RustEmbed)]
#[folder = "../web/dist/shop"]
#[allow_missing = true]
struct Bundle;

static SHOP: WebBundle = WebBundle { find: embedded::<Bundle>, policy: POLICY, not_built: NOT_BUILT };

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

/// Fallback handler. Serves a file of the bundle if the path names one, the app's page for a browser navigation, and
/// 404 otherwise.
pub async fn page_or_file(method: Method, uri: Uri, headers: HeaderMap) -> Response {
    if method != Method::GET && method != Method::HEAD {
        return path_not_found().into_response();
    }
    let path = uri.path().trim_start_matches('/');
    let file = (!path.is_empty()).then(|| SHOP.file(path, &headers)).flatten();
    // A missing asset must be a 404: the browser would try to run the page as a script.
    let is_page = !path.starts_with("assets/") && accepts_html(&headers);
    match file {
        Some(file) => file,
        None if is_page => SHOP.page(&headers),
        None => path_not_found().into_response(),
    }
}
