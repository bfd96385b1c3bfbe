//! The app's page with a route's content filled in, and the cache of such pages.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::StatusCode;
use cache::Dependencies;
use moka::future::Cache;
use products_client::ProductsApi;
use serde_json::{Value, json};
use service::Error;
use sha2::{Digest, Sha256};
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout_at};

use crate::Site;
use crate::address::{Origin, Route};
use crate::catalogue::shortened;
use crate::content::{Content, Describer};
use crate::first_data::FirstData;
use crate::templates::render;

/// Maximum wait for a page's content. After it the app is served without, and asks for the content itself.
pub const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum number of pages whose content is being read.
const MAX_READS: usize = 16;
/// Maximum total size of the cached pages.
const CACHE_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum length of the description in search results and link previews, in characters.
const DESCRIPTION_CHARS: usize = 160;

// The parts of `web/shop/index.html` that are replaced.
const LANGUAGE: &str = "<html lang=\"en\"";
const TITLE: &str = "<title>Shop</title>";
const APP: &str = "<div id=\"app\" class=\"isolate\">";

/// A page, ready to be sent.
#[derive(Clone)]
pub struct Rendered {
    /// 200 or 404.
    pub status: StatusCode,
    /// The document.
    pub html: Bytes,
    /// A weak entity tag, because the response may be compressed.
    pub etag: String,
}

/// All that a page depends on, except stock. With the origin in it, one client's `Host` never reaches another client.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Key {
    route: Route,
    origin: Origin,
    shop_revision: i64,
    generation: u64,
    catalogue_version: Option<u128>,
}

/// A page or its error, and the stock that it depends on.
type Entry = (Result<Rendered, String>, Arc<Dependencies>);

/// Cache of rendered pages. Concurrent requests for a page share one read.
pub struct PageCache {
    pages: Cache<Key, Entry>,
    reads: Semaphore,
    generation: AtomicU64,
}

impl PageCache {
    /// Creates a cache whose entries expire after `max_age`.
    pub fn new(max_age: Duration) -> PageCache {
        let weight = |_: &Key, (page, dependencies): &Entry| {
            u32::try_from(page.as_ref().map_or(1024, |page| page.html.len()) + dependencies.bytes()).unwrap_or(u32::MAX)
        };
        let pages = Cache::builder().max_capacity(CACHE_BYTES).weigher(weight).time_to_live(max_age).build();
        PageCache { pages, reads: Semaphore::new(MAX_READS), generation: AtomicU64::new(0) }
    }

    /// Outdates all pages, also those that are being read, so that staff see their change at once.
    pub fn clear(&self) {
        self.generation.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns the page of a route. `shell` is the app's `index.html`.
    pub(crate) async fn get(&self, site: &Site, shell: &str, route: Route, origin: Origin) -> Result<Rendered, Error> {
        let (shop, generation) = (site.gate.shop.get(), self.generation.load(Ordering::Relaxed));
        let catalogue_version = site.clients.products.version().map(|version| version.0);
        let key = Key {
            route: route.clone(),
            origin: origin.clone(),
            shop_revision: shop.revision,
            generation,
            catalogue_version,
        };
        let describer = Describer { shop: &shop, origin: &origin };
        let page = || async {
            let ((outcome, first), dependencies) =
                Dependencies::track(Box::pin(self.read(site, &describer, &route))).await;
            (fill(shell, &describer, outcome, &first).map_err(|error| format!("{error:?}")), Arc::new(dependencies))
        };
        let entry = self.pages.entry(key.clone()).or_insert_with(Box::pin(page())).await;
        if entry.is_fresh() || catalogue_version.is_none() || entry.value().1.are_current() {
            return entry.into_value().0.map_err(Error::internal);
        }
        self.pages.invalidate(&key).await;
        self.pages.get_with(key, Box::pin(page())).await.0.map_err(Error::internal)
    }

    async fn read(&self, site: &Site, describer: &Describer<'_>, route: &Route) -> (Outcome, FirstData) {
        let (deadline, fonts) = (Instant::now() + READ_TIMEOUT, name_of(describer.shop.theme.fonts));
        let first_data = FirstData::read(site, route, &fonts, deadline);
        if route.page().is_none() {
            return (if *route == Route::Unlisted { Outcome::Unlisted } else { Outcome::NotFound }, first_data.await);
        }
        let Ok(_permit) = timeout_at(deadline, self.reads.acquire()).await else {
            return (Outcome::Unavailable, FirstData::default());
        };
        let read = timeout_at(deadline, describer.read(&site.clients, route)).await;
        match read.unwrap_or_else(|late| Err(Error::unavailable(late))) {
            Ok(content) => (Outcome::Found(Box::new(content)), first_data.await),
            Err(error) if error.is_not_found() => (Outcome::NotFound, FirstData::default()),
            Err(error) => {
                tracing::debug!(%error, "page served without its content");
                (Outcome::Unavailable, FirstData::default())
            }
        }
    }
}

/// The result of reading a route's content.
pub enum Outcome {
    /// A public page.
    Found(Box<Content>),
    /// The product, category or page does not exist, or is not published.
    NotFound,
    /// The page is not meant for search engines.
    Unlisted,
    /// A service is down or slow. The page gets neither 404 nor `noindex`, which would remove it from search engines.
    Unavailable,
}

/// Fills the app's page.
pub fn fill(shell: &str, describer: &Describer<'_>, outcome: Outcome, first: &FirstData) -> Result<Rendered, Error> {
    let noindex = matches!(outcome, Outcome::NotFound | Outcome::Unlisted);
    let (status, mut content) = match outcome {
        Outcome::Found(content) => (StatusCode::OK, *content),
        Outcome::NotFound => (StatusCode::NOT_FOUND, describer.not_found()),
        Outcome::Unlisted | Outcome::Unavailable => (StatusCode::OK, Content::default()),
    };
    let shop = describer.shop;
    let hero = &first.navigation["sections"][0];
    if content.html.is_none() && hero["kind"] == "HERO" {
        content.title = hero["heading"].as_str().map(str::to_owned);
    }
    let texts =
        [Some(content.text.as_str()), hero["text"].as_str(), content.title.as_deref(), shop.home.text.as_deref()];
    let description = texts.into_iter().flatten().find(|text| !text.trim().is_empty()).unwrap_or(shop.name.as_str());
    let paragraphs: Vec<&str> = content.text.split("\n\n").filter(|text| !text.trim().is_empty()).collect();
    let json_ld = content.json_ld.as_ref().map(script_text);
    let data = json!({
        "shop": shop.name,
        "page": content,
        "noindex": noindex,
        "description": content.seo_description.clone().unwrap_or_else(|| shortened(description, DESCRIPTION_CHARS)),
        "paragraphs": paragraphs,
        "products": describer.products_title(),
        "json_ld": json_ld,
        "theme": shop.theme,
        "email": shop.seller.email,
        "first": first,
        "results": (!first.results.is_empty()).then(|| script_text(&json!(first.results))),
    });
    let (language, fonts, corners) =
        (shop.language(None).as_str(), name_of(shop.theme.fonts), name_of(shop.theme.corners));
    // From the end to the start, so that no search passes over inserted text.
    let html = shell
        .replacen(APP, &format!("{APP}{}", render("body.html", &data)?), 1)
        .replacen(TITLE, &render("head.html", &data)?, 1)
        .replacen(LANGUAGE, &format!("<html lang=\"{language}\" data-fonts=\"{fonts}\" data-corners=\"{corners}\""), 1);
    let etag = format!("W/\"{}\"", hex::encode(&Sha256::digest(html.as_bytes())[..16]));
    Ok(Rendered { status, html: html.into(), etag })
}

/// Returns the GraphQL name of a theme's choice.
fn name_of(choice: impl serde::Serialize) -> String {
    json!(choice).as_str().unwrap_or_default().to_uppercase()
}

/// Serialises JSON for a `script` element, in which entities are not decoded and `</script>` would end the text.
fn script_text(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}
