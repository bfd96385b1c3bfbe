//! Redirects from paths that have no page.

use axum::http::header::LOCATION;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use products_client::redirects::{RedirectsApi, ResolveRedirects};
use service::Error;

use crate::Site;
use crate::catalogue::visitor;
use crate::edition::Edition;
use crate::page::READ_TIMEOUT;

/// Extensions of files that need no redirect.
const FILES: &str = "css gif ico jpeg jpg js json map png svg txt webp woff2 xml";

/// Returns the stored redirect of a path without a page, or else that of `local`, the path without its language. If
/// there is none, counts the path as missing.
pub async fn find(site: &Site, edition: &Edition, uri: &Uri, local: &Uri) -> Option<Response> {
    let (caller, mut paths) = (visitor(), vec![uri.path().to_owned(), local.path().to_owned()]);
    paths.dedup();
    let found = tokio::time::timeout(
        READ_TIMEOUT,
        site.clients.products.resolve_redirects(&caller, ResolveRedirects { paths }),
    )
    .await;
    let found = found.unwrap_or_else(|late| Err(Error::unavailable(late)));
    let target = found
        .inspect_err(|error| tracing::debug!(%error, "redirects are unavailable"))
        .ok()?
        .targets
        .into_iter()
        .flatten()
        .next();
    if target.is_none() && could_be_page(uri.path()) {
        site.visitors.path_missed(uri.path());
    }
    target.map(|target| moved(&edition.path(&target), uri))
}

/// Responds with 301. The request's query is kept, because it can name a variant or a campaign.
pub fn moved(target: &str, uri: &Uri) -> Response {
    let (url, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
    let separator = if url.contains('?') { '&' } else { '?' };
    let location = uri.query().map_or_else(|| target.to_owned(), |query| format!("{url}{separator}{query}{fragment}"));
    (StatusCode::MOVED_PERMANENTLY, [(LOCATION, location)]).into_response()
}

/// Leaves out images, scripts and hidden files.
fn could_be_page(path: &str) -> bool {
    let extension = path.rsplit('/').next().and_then(|name| name.rsplit_once('.')).map(|(_, extension)| extension);
    !path.contains("/.")
        && !path.starts_with("/console/")
        && extension.is_none_or(|name| !FILES.split(' ').any(|file| file == name))
}
