//! The GraphQL results that a public page is sent with: the app's first queries, and the menus and sections for clients
//! without JavaScript. The app lists its queries in the bundle, so that the gateway need not know them.

use std::collections::HashMap;

use cart_client::storefront::{CATEGORY_PAGES, PRODUCT_PAGES};
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use shop_settings::{Theme, rules};
use tokio::time::{Instant, timeout_at};

use crate::address::Route;
use crate::edition::Edition;
use crate::page::name_of;
use crate::{SHOP, Site};

const NAVIGATION: &str =
    "query Navigation($page: String, $product: String, $hasSections: Boolean!, $hasAround: Boolean!) {
    main: menu(handle: \"main\") { items { title url items { title url } } }
    footer: menu(handle: \"footer\") { items { title url items { title url } } }
    sections(page: $page) @include(if: $hasSections) { ...section }
    around: sections(page: $page, product: $product) @include(if: $hasAround) { ...section } }
    fragment section on Section {
        kind heading text html imageUrl imageAlt link { title url } questions { question answer }
        images { src: url alt caption url: linkUrl } posts { blog slug title }
        categories { name slug } products { group { name slug } price { amount currencyCode } } }";

/// The bundle's `first-data.json`.
#[derive(Default, Deserialize)]
struct Manifest {
    routes: HashMap<String, Preloads>,
    /// Tags that preload each font pair: first the font of headings, and last that of text.
    fonts: HashMap<String, String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Preloads {
    head: String,
    queries: Vec<Query>,
}

#[derive(Deserialize)]
struct Query {
    image: Option<Image>,
    #[serde(flatten)]
    request: Value,
}

/// The possible places of the page's largest image in a result.
#[derive(Deserialize)]
struct Image {
    pointers: Vec<String>,
    sizes: String,
}

/// The additions to a page.
#[derive(Default, Serialize)]
pub struct FirstData {
    /// Tags from the bundle.
    head: String,
    /// The largest image's URL and `sizes`.
    image: Option<(String, String)>,
    /// The menus and sections.
    pub navigation: Value,
    /// The app's requests, each with its `data`.
    #[serde(skip)]
    pub results: Vec<Value>,
}

impl FirstData {
    /// Runs a page's queries. One that fails or misses the deadline is left to the app.
    pub async fn read(site: &Site, edition: &Edition, route: &Route, theme: &Theme, deadline: Instant) -> FirstData {
        let Manifest { mut routes, fonts } = manifest(site);
        let pair = fonts.get(&name_of(theme.fonts)).map_or("", String::as_str);
        let mut first = FirstData { head: font_tags(theme, pair), ..FirstData::default() };
        let Some((name, slug)) = route.page() else { return first };
        let mut queries = Vec::new();
        for preloads in [routes.remove("all"), routes.remove(name)].into_iter().flatten() {
            first.head.push_str(&preloads.head);
            queries.extend(preloads.queries);
        }
        queries.iter_mut().for_each(|query| insert_slug(&mut query.request, slug));
        let (page, product) = match route {
            Route::Page(_) => (Some(slug), None),
            Route::Product(..) => (Some(PRODUCT_PAGES), Some(slug)),
            Route::Collection(_) => (Some(CATEGORY_PAGES), None),
            _ => (None, None),
        };
        let navigation = json!({"query": NAVIGATION, "variables": {
            "page": page,
            "product": product,
            "hasSections": matches!(route, Route::Home | Route::Page(_)),
            "hasAround": matches!(route, Route::Product(..) | Route::Collection(_)),
        }});
        let requests: Vec<Value> = queries.iter().map(|query| query.request.clone()).chain([navigation]).collect();
        let mut results =
            join_all(requests.into_iter().map(|request| timeout_at(deadline, (site.query)(request, edition.caller()))))
                .await;
        first.navigation = results.pop().and_then(Result::ok).flatten().unwrap_or_default();
        localise_links(&mut first.navigation, edition);
        for (Query { image, mut request }, result) in queries.into_iter().zip(results) {
            let Ok(Some(data)) = result else { continue };
            if let Some(Image { pointers, sizes }) = image.filter(|_| first.image.is_none()) {
                let url = pointers.iter().find_map(|pointer| data.pointer(pointer)?.as_str());
                first.image = url.map(|url| (url.to_owned(), sizes));
            }
            request["data"] = data;
            first.results.push(request);
        }
        first
    }
}

/// Returns the tags that preload the theme's own fonts, and those of the `pair` that they do not replace.
pub fn font_tags(theme: &Theme, pair: &str) -> String {
    let of_pair = [pair.split_inclusive('>').next(), pair.split_inclusive('>').next_back(), None];
    let [heading, text, bold] = theme.font_urls();
    // The bold font is used only with a text font.
    let tags = [heading, text, text.and(bold)].into_iter().zip(of_pair).map(|(own, of_pair)| {
        match own.and_then(rules::font_file) {
            Some(file) => format!("<link rel=\"preload\" as=\"font\" crossorigin href=\"/fonts/{file}\">"),
            None => of_pair.unwrap_or_default().to_owned(),
        }
    });
    tags.fold(String::new(), |all, tag| if all.contains(&tag) { all } else { all + &tag })
}

fn manifest(site: &Site) -> Manifest {
    let Some(file) = SHOP.find(site.web, "first-data.json") else { return Manifest::default() };
    let parsed = json::from_slice(&file.bytes);
    parsed.inspect_err(|error| tracing::warn!(%error, "the bundle's first-data.json is invalid")).unwrap_or_default()
}

fn insert_slug(value: &mut Value, slug: &str) {
    match value {
        Value::String(text) if text == "$slug" => slug.clone_into(text),
        Value::Object(fields) => fields.values_mut().for_each(|field| insert_slug(field, slug)),
        _ => {}
    }
}

fn localise_links(value: &mut Value, edition: &Edition) {
    if let Some(Value::String(url)) = value.get_mut("url") {
        *url = edition.path(url);
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| localise_links(item, edition)),
        Value::Object(fields) => fields.values_mut().for_each(|field| localise_links(field, edition)),
        _ => {}
    }
}
