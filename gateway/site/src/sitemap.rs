//! `/sitemap.xml` (<https://www.sitemaps.org/protocol.html>) and `/robots.txt`.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::extract::State;
use axum::http::HeaderMap;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use cart_client::pages::PagesApi;
use cart_client::posts::{PostFilter, PostsApi};
use gateway_core::clients::Clients;
use gateway_core::paths::{blog_path, category_path, page_path, post_path, product_path};
use products_client::{ProductFilter, ProductsApi};
use serde::Deserialize;
use serde_json::json;
use service::pagination::MAX_LIMIT;
use service::{Error, Found, PageQuery, Query};
use tokio::sync::Mutex;

use crate::address::Origin;
use crate::assets::path_not_found;
use crate::catalogue::{listed, visitor};
use crate::edition::{Edition, indexed, translated};
use crate::templates::render;
use crate::{Site, XML};

/// Number of URLs in one file. The protocol allows 50,000 and 50 MB; this many fit even with the longest slugs.
const URLS_PER_FILE: usize = 10_000;
/// Maximum total length of the paths. Older products beyond it are left out.
const MAX_BYTES: usize = 32 * 1024 * 1024;
/// A list with more paths than this is cached. A shorter one is cheap to read, and so always current.
const CACHED_ABOVE: usize = 1_000;
/// Maximum age of a cached list.
const MAX_AGE: Duration = Duration::from_secs(15 * 60);

type Paths = Arc<Vec<String>>;

/// The cached paths of all public pages. They have no origin, so one list serves every `Host`.
#[derive(Default)]
pub struct SitemapCache(Arc<Mutex<Option<(Instant, Paths)>>>);

impl SitemapCache {
    /// Returns the paths. Only one request at a time reads the catalogue.
    async fn paths(&self, clients: Arc<Clients>) -> Result<Paths, Error> {
        let mut cached = self.0.clone().lock_owned().await;
        if let Some((read_at, paths)) = cached.as_ref()
            && read_at.elapsed() < MAX_AGE
        {
            return Ok(paths.clone());
        }
        // In a task, so that a read that outlasts its request still fills the cache for the next one.
        let read = tokio::spawn(async move {
            let paths = Arc::new(read_paths(&clients).await?);
            *cached = (paths.len() > CACHED_ABOVE).then(|| (Instant::now(), paths.clone()));
            Ok::<Paths, Error>(paths)
        });
        read.await.map_err(Error::internal)?
    }
}

async fn read_paths(clients: &Clients) -> Result<Vec<String>, Error> {
    let caller = visitor();
    let mut paths = vec!["/".to_owned(), "/products".to_owned()];
    let pages = clients.cart.list_pages(&caller).await?;
    paths.extend(pages.items.iter().map(|page| page_path(&page.slug)));
    let (mut query, mut of_blogs) = (PageQuery::first(MAX_LIMIT), BTreeSet::new());
    // The services of 0.3.0 respond with 404.
    while let Some(page) = clients.cart.list_posts(&caller, &PostFilter::default(), &query).await.found()? {
        of_blogs.extend(page.items.iter().flat_map(|post| [blog_path(&post.blog), post_path(&post.blog, &post.slug)]));
        let Some(cursor) = page.next_cursor else { break };
        query.cursor = Some(cursor);
    }
    paths.extend(of_blogs);
    let categories = clients.products.all_categories(&caller).await?;
    paths.extend(categories.iter().map(category_path));
    let filter = ProductFilter { grouped: Some(true), ..ProductFilter::default() };
    let (mut query, mut bytes) = (PageQuery::first(MAX_LIMIT), 0);
    while bytes < MAX_BYTES {
        let page = listed(clients, &caller, &filter, &query).await?;
        for item in &page.items {
            let path = product_path(&item.group);
            bytes += path.len();
            paths.push(path);
        }
        if page.next_cursor.is_none() {
            return Ok(paths);
        }
        query.cursor = page.next_cursor;
    }
    tracing::warn!(urls = paths.len(), "the sitemap is full; the oldest products are left out");
    Ok(paths)
}

/// The query string of `/sitemap.xml`.
#[derive(Deserialize)]
pub struct Part {
    /// The number of a file that the index names, from 1.
    page: Option<usize>,
}

/// `GET /sitemap.xml`: all public pages in each language, or an index of several files if there are too many.
pub async fn sitemap(
    State(site): State<Arc<Site>>,
    Query(part): Query<Part>,
    headers: HeaderMap,
) -> Result<Response, Error> {
    let paths = site.state.sitemap.paths(site.clients.clone()).await?;
    let (origin, translated) = (site.origin(&headers), translated(&site.clients).await?);
    let xml = document(&paths, &indexed(&*site.gate.shop.get()?, &translated, &origin), part.page, &origin)?;
    Ok(([(CONTENT_TYPE, XML), (CACHE_CONTROL, "no-cache")], xml).into_response())
}

/// Renders the sitemap, its index, or one file of the index. Errors: 404 if there is no such file.
pub fn document(paths: &[String], editions: &[Edition], page: Option<usize>, origin: &Origin) -> Result<String, Error> {
    let paths_per_file = URLS_PER_FILE / editions.len();
    let files = paths.len().div_ceil(paths_per_file);
    if page.is_none() && files > 1 {
        let urls: Vec<String> = (1..=files).map(|page| origin.url(&format!("/sitemap.xml?page={page}"))).collect();
        return render("sitemap.xml", &json!({"root": "sitemapindex", "entry": "sitemap", "urls": urls}));
    }
    let file = page.unwrap_or(1).checked_sub(1).and_then(|index| paths.chunks(paths_per_file).nth(index));
    let urls: Vec<String> = file
        .ok_or_else(path_not_found)?
        .iter()
        .flat_map(|path| editions.iter().map(move |edition| edition.url(path)))
        .collect();
    render("sitemap.xml", &json!({"root": "urlset", "entry": "url", "urls": urls}))
}

/// `GET /robots.txt`. It allows `/graphql`, which crawlers that run the app need.
pub async fn robots(State(site): State<Arc<Site>>, headers: HeaderMap) -> Result<Response, Error> {
    let rules = "User-agent: *\nDisallow: /console\nDisallow: /checkout\nDisallow: /account\nDisallow: /orders\n";
    let text = if site.gate.shop.get()?.password_page.enabled {
        "User-agent: *\nDisallow: /\n".to_owned()
    } else {
        format!("{rules}\nSitemap: {}\n", site.origin(&headers).url("/sitemap.xml"))
    };
    Ok(([(CACHE_CONTROL, "no-cache")], text).into_response())
}
