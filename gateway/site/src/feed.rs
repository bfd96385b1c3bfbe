//! The product feed for Google Merchant Center: RSS 2.0 with one item per published variant.
//!
//! Specification: <https://support.google.com/merchants/answer/7052112>.

use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::http::{HeaderMap, Uri};
use axum::response::{IntoResponse, Response};
use cart_client::markets::MarketsApi;
use domain::{Market, Money};
use futures_util::{StreamExt, TryStreamExt, stream};
use gateway_core::clients::Clients;
use gateway_core::paths::variant_path;
use products_client::{Availability, ContentUnit, NetContent, ProductFilter};
use serde_json::json;
use service::pagination::MAX_LIMIT;
use service::{Error, PageQuery};
use shop_settings::Shop;
use tokio::sync::OwnedSemaphorePermit;

use crate::assets::path_not_found;
use crate::catalogue::{Listed, add_tax, available_at, feed_id, gtin, listed, properties, shortened, visitor};
use crate::edition::{Edition, market_of, split_language};
use crate::templates::render;
use crate::{Site, XML};

/// Maximum number of concurrent downloads.
pub const MAX_DOWNLOADS: usize = 4;
/// Maximum duration of a download.
const MAX_DURATION: Duration = Duration::from_secs(15 * 60);
/// The end of the document.
pub const END: &str = "\n</channel>\n</rss>\n";

// Limits of the specification.
const MAX_TITLE_CHARS: usize = 150;
const MAX_DESCRIPTION_CHARS: usize = 5_000;
const MAX_BRAND_CHARS: usize = 70;
const MAX_OPTION_CHARS: usize = 100;
const MAX_ADDITIONAL_IMAGES: usize = 10;

/// `GET /feeds/google.xml`, or for example `/fr/feeds/google.xml?country=CH`. Streams the catalogue, so only one page
/// of it is in memory.
///
/// A failure after the first page breaks the connection: Google would remove the products that a shortened feed lacks.
pub async fn google(State(site): State<Arc<Site>>, uri: Uri, headers: HeaderMap) -> Result<Response, Error> {
    let busy = |_| Error::too_many_requests("too many feed downloads are in progress", Duration::from_secs(60));
    let permit = site.state.feed_downloads.clone().try_acquire_owned().map_err(busy)?;
    let (mut edition, local) = Edition::of(&site, &uri, &headers).await;
    if split_language(&local).is_some() {
        return Err(path_not_found());
    }
    edition.market = with_currency(&site, market_of(&uri)?).await?;
    let shop = edition.shop(&site)?;
    let opening = start(&shop, &edition)?;
    let mut download = Download {
        clients: site.clients.clone(),
        shop,
        edition,
        next: Some(PageQuery::first(MAX_LIMIT)),
        started: Instant::now(),
        _permit: permit,
    };
    let first = download.chunk().await?.unwrap_or_default();
    let rest = stream::try_unfold(download, |mut download| async move {
        let chunk = download.chunk().await?;
        Ok::<_, Error>(chunk.map(|chunk| (chunk, download)))
    });
    let chunks = stream::iter([Ok::<String, Error>(opening), Ok(first)]).chain(rest).map_err(|error| {
        tracing::warn!(%error, "product feed aborted");
        std::io::Error::other(error.to_string())
    });
    Ok(([(CONTENT_TYPE, XML), (CACHE_CONTROL, "no-cache")], Body::from_stream(chunks)).into_response())
}

/// Completes a market with its country's currency. Errors: 422 if the shop does not sell there in the named one.
async fn with_currency(site: &Site, wanted: Market) -> Result<Market, Error> {
    if wanted.is_default() {
        return Ok(wanted);
    }
    let markets = site.clients.cart.markets(&visitor()).await?;
    let market = markets.iter().find(|market| market.country_code == wanted.country_code).or(markets.first());
    let usual = market.map_or(site.gate.shop.get()?.currency, |market| market.currency);
    let currency = wanted.currency.unwrap_or(usual);
    if currency != usual && market.is_none_or(|market| !market.currencies.contains(&currency)) {
        return Err(Error::invalid("currency", "invalid", "the shop has no prices in this currency for this country"));
    }
    Ok(Market { currency: Some(currency), ..wanted })
}

struct Download {
    clients: Arc<Clients>,
    shop: Shop,
    edition: Edition,
    /// `None` after the last page.
    next: Option<PageQuery>,
    started: Instant,
    _permit: OwnedSemaphorePermit,
}

impl Download {
    /// Renders the next page of variants; `None` after the last.
    async fn chunk(&mut self) -> Result<Option<String>, Error> {
        let Some(query) = self.next.take() else { return Ok(None) };
        if self.started.elapsed() > MAX_DURATION {
            return Err(Error::unavailable("the download took too long"));
        }
        let caller = self.edition.caller();
        let mut page = listed(&self.clients, &caller, &ProductFilter::default(), &query).await?;
        let variants = page.items.iter_mut().map(|item| &mut item.variant).collect();
        add_tax(&self.clients, &caller, variants).await?;
        let mut xml = items(&page.items, &self.shop, &self.edition)?;
        match page.next_cursor {
            Some(cursor) => self.next = Some(PageQuery { cursor: Some(cursor), ..query }),
            None => xml.push_str(END),
        }
        Ok(Some(xml))
    }
}

/// Renders the document up to its first item.
pub fn start(shop: &Shop, edition: &Edition) -> Result<String, Error> {
    let description = shop.home.text.as_ref().unwrap_or(&shop.name);
    render("feed_start.xml", &json!({"title": shop.name, "link": edition.url("/"), "description": description}))
}

/// Renders an item for each variant that has a price in the market's currency.
pub fn items(variants: &[Listed], shop: &Shop, edition: &Edition) -> Result<String, Error> {
    let is_sold =
        |item: &&Listed| edition.market.currency.is_none_or(|currency| item.variant.price.currency() == currency);
    let variants: Vec<_> = variants.iter().filter(is_sold).map(|item| attributes(item, shop, edition)).collect();
    render("feed_items.xml", &json!({"variants": variants}))
}

fn attributes(Listed { variant, group }: &Listed, shop: &Shop, edition: &Edition) -> Vec<(&'static str, String)> {
    let price = |money: Money| format!("{} {}", money.amount(), money.currency().code());
    let description = variant.description.as_ref().filter(|text| !text.trim().is_empty()).unwrap_or(&variant.name);
    let availability = match variant.availability() {
        Availability::InStock => "in_stock",
        Availability::Backorder => "backorder",
        Availability::SoldOut => "out_of_stock",
    };
    let gtin = gtin(variant);
    let unit_price = variant.net_content.and_then(|content| content.unit_price(variant.price));
    let image = variant.image_url.as_ref().or(group.images.first());
    // To Google, several units of one product are a multipack, and only different products are a bundle.
    let multipack = match variant.components.as_slice() {
        [only] if only.quantity > 1 => Some(only.quantity.to_string()),
        _ => None,
    };
    let single = [
        ("id", Some(feed_id(variant))),
        ("title", Some(shortened(&variant.name, MAX_TITLE_CHARS))),
        ("description", Some(shortened(description, MAX_DESCRIPTION_CHARS))),
        ("link", Some(edition.offer_url(&variant_path(group, variant)))),
        ("image_link", image.map(|url| edition.origin.url(url))),
        ("availability", Some(availability.to_owned())),
        ("availability_date", available_at(variant, shop)),
        ("condition", Some("new".to_owned())),
        ("price", Some(price(variant.compare_at_price.unwrap_or(variant.price)))),
        ("sale_price", variant.compare_at_price.map(|_| price(variant.price))),
        ("brand", variant.brand.as_deref().map(|brand| shortened(brand, MAX_BRAND_CHARS))),
        // A brand identifies a product only together with a GTIN or a part number, which Prost does not have.
        ("identifier_exists", gtin.is_none().then(|| "no".to_owned())),
        ("gtin", gtin),
        ("is_bundle", (variant.components.len() > 1).then(|| "yes".to_owned())),
        ("multipack", multipack),
        ("unit_pricing_measure", variant.net_content.map(measure)),
        ("unit_pricing_base_measure", unit_price.map(|(_, base)| format!("1 {}", unit(base)))),
        ("item_group_id", (!group.options.is_empty()).then(|| group.id.to_string())),
        ("shipping_weight", variant.shipping_grams().filter(|grams| *grams > 0).map(|grams| format!("{grams} g"))),
        ("shipping_label", variant.shipping_class.clone()),
    ];
    let mut all: Vec<_> = single.into_iter().filter_map(|(name, value)| Some((name, value?))).collect();
    all.extend(properties(variant).map(|(name, value)| (name, shortened(value, MAX_OPTION_CHARS))));
    let others = group.images.iter().filter(|url| Some(*url) != image).take(MAX_ADDITIONAL_IMAGES);
    all.extend(others.map(|url| ("additional_image_link", edition.origin.url(url))));
    all
}

/// A third decimal place moves to the smaller unit, so that Google has nothing to round.
fn measure(content: NetContent) -> String {
    let amount = content.amount.normalize();
    match (content.unit, amount.scale()) {
        (ContentUnit::Kg, 3) => format!("{} g", amount.mantissa()),
        (ContentUnit::L, 3) => format!("{} ml", amount.mantissa()),
        _ => format!("{amount} {}", unit(content.unit)),
    }
}

fn unit(unit: ContentUnit) -> &'static str {
    match unit {
        ContentUnit::G => "g",
        ContentUnit::Kg => "kg",
        ContentUnit::Ml => "ml",
        ContentUnit::L => "l",
        ContentUnit::M => "m",
        ContentUnit::M2 => "sqm",
        ContentUnit::Item => "ct",
    }
}
