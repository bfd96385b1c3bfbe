//! The app's page with a route's content filled in, and the cache of such pages.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::StatusCode;
use cache::Dependencies;
use gateway_core::gate::open_settings;
use moka::future::Cache;
use products_client::ProductsApi;
use serde_json::{Value, json};
use service::Error;
use sha2::{Digest, Sha256};
use shop_settings::{Color, Palette, rules};
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout, timeout_at};

use crate::Site;
use crate::address::Route;
use crate::catalogue::shortened;
use crate::content::{Content, Describer};
use crate::edition::{Edition, indexed, translated_in_time};
use crate::first_data::FirstData;
use crate::templates::render;
use crate::variation::Variation;

/// Maximum wait for a page's content. After it the app is served without, and asks for the content itself.
pub const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum number of pages whose content is being read.
const MAX_READS: usize = 16;
/// Maximum total size of the pages in each cache.
const CACHE_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum length of the description in search results and link previews, in characters.
const DESCRIPTION_CHARS: usize = 160;

// The parts of `web/shop/index.html` that are replaced.
const LANGUAGE: &str = "<html lang=\"en\"";
const TITLE: &str = "<title>Shop</title>";
const APP: &str = "<div id=\"app\" class=\"isolate\">";
const END: &str = "</body>";

/// A page, ready to be sent.
#[derive(Clone)]
pub struct Rendered {
    /// 200 or 404.
    pub status: StatusCode,
    /// The document.
    pub html: Bytes,
    /// A weak entity tag, because the response may be compressed.
    pub etag: String,
    /// The hash of its inline script, if it has one.
    pub script_hash: Option<String>,
}

/// All that a page depends on, except stock. With the origin in it, one client's `Host` never reaches another client.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Key {
    route: Route,
    edition: Edition,
    shop_revision: i64,
    generation: u64,
    catalogue_version: Option<u128>,
}

/// A page or its error, and the stock that it depends on.
type Entry = (Result<Rendered, String>, Arc<Dependencies>);

/// Cache of rendered pages. Concurrent requests for a page share one read.
pub struct PageCache {
    plain: Cache<Key, Entry>,
    /// The pages that a query selects. One product can have thousands, which must not evict the others.
    variations: Cache<Key, Entry>,
    reads: Semaphore,
    generation: AtomicU64,
}

impl PageCache {
    /// Creates a cache whose entries expire after `max_age`.
    pub fn new(max_age: Duration) -> PageCache {
        let weight = |_: &Key, (page, dependencies): &Entry| {
            (page.as_ref().map_or(1024, |page| page.html.len()) + dependencies.bytes()).try_into().unwrap_or(u32::MAX)
        };
        let cache = || Cache::builder().max_capacity(CACHE_BYTES).time_to_live(max_age).weigher(weight).build();
        PageCache {
            plain: cache(),
            variations: cache(),
            reads: Semaphore::new(MAX_READS),
            generation: AtomicU64::new(0),
        }
    }

    /// Outdates all pages, also those that are being read, so that staff see their change at once.
    pub fn clear(&self) {
        self.generation.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns a page. `shell` is the app's `index.html`.
    pub(crate) async fn get(&self, site: &Site, shell: &str, variation: &Variation) -> Result<Rendered, Error> {
        let (route, edition) = (&variation.route, &variation.edition);
        let pages = if variation.is_plain() { &self.plain } else { &self.variations };
        let (shop, generation) = (site.gate.shop.get()?, self.generation.load(Ordering::Relaxed));
        let catalogue_version = site.clients.products.version().map(|version| version.0);
        let key = Key {
            route: route.clone(),
            edition: edition.clone(),
            shop_revision: shop.revision,
            generation,
            catalogue_version,
        };
        let page = || async {
            let (shop, translated) = (shop.in_language(edition.prefix), translated_in_time(&site.clients).await);
            // The login is among these pages, and needs no password.
            let shop =
                if *route == Route::Unlisted && shop.password_page.enabled { open_settings(&shop) } else { shop };
            // During an outage, a translated page keeps its own canonical URL.
            let translated = translated.unwrap_or_else(|| edition.prefix.into_iter().collect());
            let describer = Describer { shop: &shop, edition, translated: &translated };
            let ((outcome, first), dependencies) =
                Dependencies::track(Box::pin(self.read(site, &describer, route))).await;
            (
                fill(shell, &describer, route, outcome, &first).map_err(|error| format!("{error:?}")),
                Arc::new(dependencies),
            )
        };
        let mut is_fresh = false;
        let load = async {
            is_fresh = true;
            Box::pin(page()).await
        };
        let (rendered, dependencies) = pages.get_with(key.clone(), load).await;
        if is_fresh || catalogue_version.is_none() || dependencies.are_current() {
            return rendered.map_err(Error::internal);
        }
        pages.invalidate(&key).await;
        pages.get_with(key, Box::pin(page())).await.0.map_err(Error::internal)
    }

    async fn read(&self, site: &Site, describer: &Describer<'_>, route: &Route) -> (Outcome, FirstData) {
        let deadline = Instant::now() + READ_TIMEOUT;
        let first_data = FirstData::read(site, describer.edition, route, &describer.shop.theme, deadline);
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

/// Limits the time of a read for which a page waits. Errors: also 503 if it is late.
pub async fn within<T>(limit: Duration, read: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    let result = timeout(limit, read).await.unwrap_or_else(|late| Err(Error::unavailable(late)));
    result.inspect_err(|error| tracing::debug!(%error, "a read for a page failed"))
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
pub fn fill(
    shell: &str,
    describer: &Describer<'_>,
    route: &Route,
    outcome: Outcome,
    first: &FirstData,
) -> Result<Rendered, Error> {
    let (shop, edition, language) = (describer.shop, describer.edition, describer.language());
    let is_preview = !shop.languages.contains(&language);
    let mut editions = indexed(shop, describer.translated, &edition.origin);
    editions.extend(is_preview.then(|| edition.clone()));
    let noindex = is_preview || matches!(outcome, Outcome::NotFound | Outcome::Unlisted);
    let (status, mut content) = match outcome {
        Outcome::Found(content) => (StatusCode::OK, *content),
        Outcome::NotFound => (StatusCode::NOT_FOUND, describer.not_found()),
        Outcome::Unlisted | Outcome::Unavailable => (StatusCode::OK, Content::default()),
    };
    content.links.iter_mut().for_each(|link| link.path = edition.path(&link.path));
    let url_in = |edition: &Edition| content.path.as_deref().map(|path| edition.url(path));
    let canonical = editions.iter().find(|other| other.prefix == edition.prefix).or(editions.first()).and_then(url_in);
    let alternates: Vec<_> = editions.iter().map(|other| (other.language(shop), url_in(other))).collect();
    let results = first.by_name();
    let hero = &results[if *route == Route::Home { "Home" } else { "ContentPage" }]["sections"][0];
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
        "revision": shop.revision,
        "page": content,
        "url": canonical,
        "alternates": alternates,
        "home": edition.path("/"),
        "noindex": noindex || content.noindex,
        "description": content.seo_description.clone().unwrap_or_else(|| shortened(description, DESCRIPTION_CHARS)),
        "paragraphs": paragraphs,
        "products": describer.products_title(),
        "json_ld": json_ld,
        "first": first,
    });
    let plain = render("body.html", &data)?;
    let drawn = first.screen.as_deref().zip(route.page()).and_then(|(screen, (name, _))| {
        let variant = if let Route::Product(_, variant) = route { *variant } else { None };
        let served = json!({
            "route": name, "path": content.path, "variant": variant, "results": results,
            "plain": plain, "paragraphs": paragraphs, "links": content.links,
        });
        Some((screen, screen.draw(describer, &served)?))
    });
    let body = match &drawn {
        Some((_, html)) => format!("{html}{APP}"),
        None => format!("{APP}<main class=\"without-script rich-text\">{plain}</main>"),
    };
    let embedded =
        format!("<script type=\"application/json\" id=\"first-data\">{}</script>", script_text(&json!(first.results)));
    let screen = drawn.map(|(screen, _)| screen);
    // The console shares the page of the unlisted routes, so there the app decides.
    let css = format!(
        "<link id=\"custom-css\" rel=\"stylesheet\" href=\"/custom.css\"{}>",
        if noindex { " disabled" } else { "" }
    );
    let css = if shop.theme.custom_css.is_some() { css.as_str() } else { "" };
    // From the end to the start, so that no search passes over inserted text.
    let html = screen
        .map_or(shell, |screen| &screen.shell)
        .replacen(END, &format!("{embedded}{END}"), 1)
        .replacen(APP, &format!("{css}{body}"), 1)
        .replacen(TITLE, &render("head.html", &data)?, 1)
        .replacen(LANGUAGE, &root_tag(describer, &editions), 1);
    let etag = format!("W/\"{}\"", hex::encode(&Sha256::digest(html.as_bytes())[..16]));
    Ok(Rendered { status, html: html.into(), etag, script_hash: screen.map(|screen| screen.script_hash.clone()) })
}

/// Returns the start of the `html` tag, with the settings that the app needs before its first request.
fn root_tag(describer: &Describer<'_>, editions: &[Edition]) -> String {
    let Describer { shop, edition, .. } = describer;
    let offered: Vec<&str> = shop.languages.iter().map(|language| language.as_str()).collect();
    let translated: Vec<&str> = editions.iter().filter_map(|other| Some(other.prefix?.as_str())).collect();
    let theme = &shop.theme;
    let mut palettes =
        theme.palettes().map(Palette::parsed).map(|[page, text, accent]| format!("{page} {text} {accent}"));
    let [heading_font, text_font, bold_font] =
        theme.font_urls().map(|url| url.filter(|url| rules::font_file(url).is_some()).unwrap_or_default().to_owned());
    let attributes = [
        ("fonts", name_of(shop.theme.fonts)),
        ("corners", name_of(shop.theme.corners)),
        ("spacing", unless_default(theme.spacing)),
        ("header", unless_default(theme.header)),
        ("buttons", unless_default(theme.buttons)),
        ("cards", unless_default(theme.cards)),
        ("hero", unless_default(theme.hero)),
        ("list-layout", unless_default(theme.list_layout)),
        ("product-layout", unless_default(theme.product_layout)),
        ("heading-font", heading_font),
        ("text-font", text_font),
        ("bold-font", bold_font),
        ("accent-color", shop.accent_color.as_deref().map(|color| Color::of(color).to_string()).unwrap_or_default()),
        ("colors", palettes.next().unwrap_or_default()),
        ("dark-colors", palettes.next().unwrap_or_default()),
        ("dark-mode", if theme.dark_mode { "" } else { "off" }.to_owned()),
        ("languages", offered.join(" ")),
        ("translated", translated.join(" ")),
        ("tag-analytics", shop.tracking.google_analytics_id.clone().unwrap_or_default()),
        ("tag-ads", shop.tracking.google_ads_id.clone().unwrap_or_default()),
        ("tag-meta", shop.tracking.meta_pixel_id.clone().unwrap_or_default()),
        ("tag-plausible", shop.tracking.plausible_domain.clone().unwrap_or_default()),
        ("country", edition.market.country_code.clone().unwrap_or_default()),
        ("currency", edition.market.currency.map(|currency| currency.code().to_owned()).unwrap_or_default()),
    ];
    let start = format!("<html lang=\"{}\"", describer.language());
    attributes
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .fold(start, |tag, (name, value)| format!("{tag} data-{name}=\"{value}\""))
}

/// Returns the GraphQL name of a theme's choice.
pub(crate) fn name_of(choice: impl serde::Serialize) -> String {
    json!(choice).as_str().unwrap_or_default().to_uppercase()
}

fn unless_default<T: serde::Serialize + Default + PartialEq>(choice: T) -> String {
    if choice == T::default() { String::new() } else { name_of(choice) }
}

/// Serialises JSON for a `script` element, in which entities are not decoded and `</script>` would end the text.
fn script_text(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}
