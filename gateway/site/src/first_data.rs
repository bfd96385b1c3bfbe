//! The results of the app's first queries, which a public page is sent with. The app lists its queries in the bundle, so
//! that the gateway need not know them.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use service::Error;
use shop_settings::{Theme, rules};
use tokio::time::{Instant, timeout_at};

use crate::address::Route;
use crate::edition::Edition;
use crate::first_screen::{self, FirstScreen};
use crate::page::name_of;
use crate::{SHOP, Site};

/// The bundle's `first-data.json`.
#[derive(Default, Deserialize)]
struct Manifest {
    routes: HashMap<String, Preloads>,
    /// Tags that preload each font pair: first the font of headings, and last that of text.
    fonts: HashMap<String, String>,
    screen: Option<first_screen::Source>,
}

/// The manifest, and its compiled first screen.
type Loaded = (Arc<Manifest>, Option<Arc<FirstScreen>>);

/// The last manifest with its file's hash. A debug build reads the bundle from disk, where it can change.
#[derive(Default)]
pub struct ManifestCache(Mutex<([u8; 32], Loaded)>);

#[derive(Default, Deserialize)]
#[serde(default)]
struct Preloads {
    head: String,
    queries: Vec<Query>,
}

#[derive(Clone, Deserialize)]
struct Query {
    image: Option<Image>,
    #[serde(flatten)]
    request: Value,
}

/// The possible places of the page's largest image in a result.
#[derive(Clone, Deserialize)]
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
    /// The template of the first screen.
    #[serde(skip)]
    pub screen: Option<Arc<FirstScreen>>,
    /// The app's requests, each with its `data`.
    #[serde(skip)]
    pub results: Vec<Value>,
}

impl FirstData {
    /// Runs a page's queries. One that fails or misses the deadline is left to the app.
    pub async fn read(site: &Site, edition: &Edition, route: &Route, theme: &Theme, deadline: Instant) -> FirstData {
        let (manifest, screen) = manifest(site);
        let pair = manifest.fonts.get(&name_of(theme.fonts)).map_or("", String::as_str);
        let mut first = FirstData { head: font_tags(theme, pair), screen, ..FirstData::default() };
        let Some((name, slug)) = route.page() else { return first };
        let mut queries = Vec::new();
        for preloads in ["all", name].into_iter().filter_map(|name| manifest.routes.get(name)) {
            first.head.push_str(&preloads.head);
            queries.extend_from_slice(&preloads.queries);
        }
        queries.iter_mut().for_each(|query| insert_slug(&mut query.request, slug));
        let run = |query: &Query| timeout_at(deadline, (site.query)(query.request.clone(), edition.caller()));
        let results = join_all(queries.iter().map(run)).await;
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

    /// Returns each result by the name of its query.
    pub fn by_name(&self) -> Value {
        self.results.iter().filter_map(|it| Some((it["operationName"].as_str()?, it["data"].clone()))).collect()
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

fn manifest(site: &Site) -> Loaded {
    let Some(file) = SHOP.find(site.web, "first-data.json") else { return Loaded::default() };
    let mut cached = site.state.manifest.0.lock().unwrap_or_else(PoisonError::into_inner);
    if cached.0 != file.hash {
        let loaded = load(&file.bytes).inspect_err(|error| tracing::warn!(?error, "first-data.json is invalid"));
        *cached = (file.hash, loaded.unwrap_or_default());
    }
    cached.1.clone()
}

fn load(bytes: &[u8]) -> Result<Loaded, Error> {
    let mut manifest: Manifest = json::from_slice(bytes).map_err(Error::internal)?;
    let screen = manifest.screen.take().map(FirstScreen::new).transpose()?;
    Ok((Arc::new(manifest), screen.map(Arc::new)))
}

fn insert_slug(value: &mut Value, slug: &str) {
    match value {
        Value::String(text) if text == "$slug" => slug.clone_into(text),
        Value::Object(fields) => fields.values_mut().for_each(|field| insert_slug(field, slug)),
        _ => {}
    }
}
