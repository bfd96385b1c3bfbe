//! Redirects: stored ones, and those from the URLs of Shopify and WooCommerce.

use std::time::Duration;

use axum::http::header::{CACHE_CONTROL, LOCATION};
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use cart_client::pages::PagesApi;
use gateway_core::paths::{location, page_path};
use moka::future::Cache;
use products_client::ProductsApi;
use products_client::redirects::{RedirectsApi, ResolveRedirects, WORDPRESS_PARAMETERS, split_locale};
use service::{Error, Found};

use crate::address::Route;
use crate::catalogue::visitor;
use crate::content::find_product;
use crate::edition::{Edition, split_language};
use crate::page::{READ_TIMEOUT, within};
use crate::{Site, blog};

/// Extensions of files that need no redirect.
const FILES: &str = "css gif ico jpeg jpg js json map png svg txt webp woff2 xml";

/// Maximum wait for the redirect of a page that exists.
const OVERRIDE_TIMEOUT: Duration = Duration::from_millis(500);

/// Maximum number of targets without a page that a redirect passes.
const MAX_STEPS: usize = 4;

/// The stored redirects of paths with a language, so that a busy page costs one lookup per second.
pub type Overrides = Cache<String, Option<String>>;

/// Creates an empty cache.
pub fn overrides() -> Overrides {
    Cache::builder().max_capacity(1000).time_to_live(Duration::from_secs(1)).build()
}

/// Returns the redirect of a URL without a page. If there is none, counts the URL as missing. Errors: 503.
pub async fn find(site: &Site, edition: &Edition, uri: &Uri) -> Result<Option<Response>, Error> {
    let (language, local) = split_locale(uri.path()).unwrap_or(("", uri.path().to_owned()));
    let mut target = within(READ_TIMEOUT, resolve(site, edition, lookup(uri))).await.found()?.flatten();
    if target.is_none() && could_be_page(uri.path()) {
        let pages = within(READ_TIMEOUT, site.clients.cart.list_pages(&visitor())).await?;
        target = pages.at_old_path(&local).map(|page| page_path(&page.slug));
        if target.is_none() {
            let query = Vec::from_iter(pairs(uri).filter(|pair| local == "/" && names_a_page(pair))).join("&");
            site.visitors.path_missed(format!("{}?{query}", uri.path()).trim_end_matches('?'));
        }
    }
    // `/de-ch/…` leads to the German page.
    let offered = site.gate.shop.get()?.languages.iter().skip(1).copied().find(|one| one.as_str() == language);
    let Some(target) = target else { return Ok(None) };
    let target = Edition { prefix: edition.prefix.or(offered), ..edition.clone() }.path(&target);
    Ok((local == "/" || path_of(&target) != uri.path()).then(|| moved(&target, uri)))
}

/// Returns the redirect of a URL that has a page: one such as `/?p=12`, or one that is stored with its language.
pub async fn overriding(site: &Site, edition: &Edition, uri: &Uri, local: &Uri) -> Option<Response> {
    // Share links also use `s`. A product search has `post_type` beside it.
    if local.path() == "/" && pairs(uri).any(|pair| names_a_page(pair) && !pair.starts_with("s=")) {
        return find(site, edition, uri).await.ok().flatten();
    }
    if local.path().starts_with("/products/") && pairs(uri).any(names_an_old_variant) {
        let stored = ResolveRedirects { stored_only: true, ..lookup(local) };
        let target = within(OVERRIDE_TIMEOUT, resolve(site, edition, stored)).await.ok().flatten();
        // Another redirect of this path applies only while it has no page.
        if let Some(target) =
            target.filter(|target| target.contains("?variant=") && !target.split('?').any(names_an_old_variant))
        {
            return Some(moved(&edition.path(&target), uri));
        }
    }
    edition.prefix?;
    let stored = ResolveRedirects { stored_only: true, ..lookup(uri) };
    let read = async { within(OVERRIDE_TIMEOUT, resolve(site, edition, stored)).await.ok().flatten() };
    let target = site.state.overrides.get_with(uri.to_string(), Box::pin(read)).await?;
    // A redirect that only drops the language would hide the translation.
    (![uri.path(), local.path()].contains(&path_of(&target))).then(|| moved(&target, uri))
}

/// Responds with 301. The request's query is kept, because it can name a variant or a campaign. Browsers must ask
/// again, because the path may get a page.
pub fn moved(target: &str, uri: &Uri) -> Response {
    let (url, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
    let separator = if url.contains('?') { '&' } else { '?' };
    let local = split_locale(uri.path()).map_or_else(|| uri.path().to_owned(), |(_, local)| local);
    let is_home = ["/", "/index.php"].contains(&local.as_str());
    // The app applies the code of a discount link.
    let code = local.strip_prefix("/discount/").map(|code| code.trim_end_matches('/'));
    let discount = code.map(|code| format!("discount={}", code.replace('&', "%26").replace('+', "%2B")));
    let is_used = |pair: &str| (is_home && names_a_page(pair)) || (code.is_some() && pair.starts_with("redirect="));
    let kept = pairs(uri).filter(|pair| !pair.is_empty() && !is_used(pair));
    let kept = kept.filter(|pair| !(pair.starts_with("variant=") && url.contains("?variant=")));
    let query = Vec::from_iter(kept.chain(discount.as_deref())).join("&");
    let url = if query.is_empty() { target.to_owned() } else { format!("{url}{separator}{query}{fragment}") };
    (StatusCode::MOVED_PERMANENTLY, [(LOCATION, location(&url).as_str()), (CACHE_CONTROL, "no-cache")]).into_response()
}

fn lookup(uri: &Uri) -> ResolveRedirects {
    ResolveRedirects { paths: Vec::from_iter(uri.path_and_query().map(ToString::to_string)), stored_only: false }
}

/// Returns the first target that has a page. Any other could reveal the handle of a draft.
async fn resolve(site: &Site, edition: &Edition, mut wanted: ResolveRedirects) -> Result<Option<String>, Error> {
    for _ in 0..MAX_STEPS {
        let found = site.clients.products.resolve_redirects(&visitor(), wanted).await?.targets.pop().flatten();
        let Some(target) = found else { break };
        let Some(uri) = target.parse::<Uri>().ok().filter(|_| target.starts_with('/')) else { return Ok(Some(target)) };
        let local = split_language(&uri).map_or_else(|| uri.clone(), |(_, local)| local);
        if Box::pin(check_page(site, edition, Route::of(&local))).await.found()?.is_some() {
            return Ok(Some(target));
        }
        if let Some(page) = site.clients.cart.list_pages(&visitor()).await?.at_old_path(local.path()) {
            return Ok(Some(page_path(&page.slug)));
        }
        wanted = lookup(&uri);
    }
    Ok(None)
}

/// Errors: 404 if a route names a product, category, page or post that is not published.
async fn check_page(site: &Site, edition: &Edition, route: Route) -> Result<(), Error> {
    let (clients, caller) = (&site.clients, visitor());
    match route {
        Route::Product(slug, _) => find_product(clients, &caller, &slug).await.map(drop),
        Route::Collection(slug) => clients.products.category_by_slug(&caller, &slug).await.map(drop),
        Route::Page(slug) => clients.cart.get_page(&caller, &slug).await.map(drop),
        Route::Blog(name, slug @ Some(_)) => blog::posts(clients, edition, &name, slug).await.map(drop),
        _ => Ok(()),
    }
}

fn pairs(uri: &Uri) -> impl Iterator<Item = &str> {
    uri.query().unwrap_or_default().split('&')
}

fn names_a_page(pair: &str) -> bool {
    pair.split_once('=').is_some_and(|(name, _)| WORDPRESS_PARAMETERS.contains(&name))
}

/// Shopify's ids are numbers.
fn names_an_old_variant(pair: &str) -> bool {
    pair.strip_prefix("variant=").is_some_and(|id| id.parse::<u64>().is_ok())
}

fn path_of(target: &str) -> &str {
    target.split(['?', '#']).next().unwrap_or(target)
}

/// Leaves out images, scripts and hidden files.
fn could_be_page(path: &str) -> bool {
    let extension = path.rsplit('/').next().and_then(|name| name.rsplit_once('.')).map(|(_, extension)| extension);
    !path.contains("/.")
        && !path.starts_with("/console/")
        && extension.is_none_or(|name| !FILES.split(' ').any(|file| file == name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variant_in_the_target_replaces_the_old_one() {
        let response = moved("/products/cap?variant=a-b", &Uri::from_static("/products/cap?variant=41&utm_source=x"));
        assert_eq!(response.headers()[LOCATION], "/products/cap?variant=a-b&utm_source=x");
    }

    #[test]
    fn a_query_outside_ascii_is_escaped() {
        let response = moved("/search", &"/?q=käse".parse().unwrap());
        assert_eq!(response.headers()[LOCATION], "/search?q=k%C3%A4se");
    }

    #[test]
    fn a_discount_link_passes_on_its_code_and_campaign() {
        for (link, target, location) in [
            ("/discount/WELCOME10", "/", "/?discount=WELCOME10"),
            ("/de/discount/A+B/?redirect=/cart&utm_source=x", "/de/cart", "/de/cart?utm_source=x&discount=A%2BB"),
        ] {
            assert_eq!(moved(target, &Uri::from_static(link)).headers()[LOCATION], location);
        }
    }
}
