//! Fetches the public content of a Shopify storefront, one paced request at a time (ADR 64). The steps, the job's
//! file and the retries are those of [`crate::woocommerce`].

#![expect(clippy::disallowed_methods, reason = "reads another company's responses")]

mod read;

use std::time::Duration;

use reqwest::header::RETRY_AFTER;
use reqwest::{StatusCode, Url};
use roxmltree::Node;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use service::Error;
use service::guarded_client::{GuardedClient, read_body};

pub use self::read::read;
use crate::woocommerce::{Failure, Setback, in_time, json};

/// The pause before a request. Shopify throttles a crawl without one after about 20 requests.
pub const PAUSE: Duration = Duration::from_millis(500);
/// For 250 products with their descriptions.
const MAX_PAGE_BYTES: usize = 32 << 20;
const MAX_PAGES: u32 = 1000;
/// The handles of policies, which no list names. Of two that are the same legal text, the first counts.
const POLICIES: [&str; 8] = [
    "terms-of-sale",
    "terms-of-service",
    "privacy-policy",
    "refund-policy",
    "shipping-policy",
    "subscription-policy",
    "legal-notice",
    "contact-information",
];

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
enum Route {
    Collections,
    /// The products of the collection with this handle.
    Members(String),
    Products,
    Pages,
    /// The policy with this handle: a list of one record, or of none.
    Policy(String),
    Sitemap,
    /// The sitemap of blogs at this path.
    Articles(String),
    /// The feed of the blog with this handle.
    Feed(String),
}

/// A response, as the job's file has it.
#[derive(Serialize, Deserialize)]
pub struct Response {
    route: Route,
    /// The address that the merchant entered, and the one that responded.
    origins: [String; 2],
    /// `None` if the rest of the list cannot be read.
    records: Option<Vec<Value>>,
}

/// The state of a fetch between its requests.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Crawl {
    /// The address to which the entered one leads.
    origin: Option<String>,
    /// The unfinished lists, each with its next page. The last is read first.
    pending: Vec<(Route, u32)>,
    /// The first record of the previous page, which a server that ignores `page` sends again.
    previous: Option<Value>,
    /// The number of times that Shopify has asked to slow down.
    throttled: u32,
}

impl Crawl {
    pub fn new() -> Crawl {
        let policies = POLICIES.map(|handle| Route::Policy(handle.to_owned()));
        let routes = [&[Route::Sitemap][..], &policies, &[Route::Pages, Route::Products, Route::Collections]].concat();
        Crawl {
            origin: None,
            pending: routes.into_iter().map(|route| (route, 1)).collect(),
            previous: None,
            throttled: 0,
        }
    }

    pub fn is_complete(&self) -> bool {
        self.pending.is_empty()
    }

    /// Requests the next page after a pause, which grows with throttling. Returns it with the number of its records.
    pub async fn next(
        &mut self,
        client: &GuardedClient,
        site: &str,
        pause: Duration,
    ) -> Result<(Response, usize), Failure> {
        let (route, page) =
            self.pending.last().cloned().ok_or_else(|| Failure::Permanent(Error::internal("the fetch has ended")))?;
        let path = match &route {
            Route::Collections => format!("/collections.json?limit=250&page={page}"),
            Route::Members(handle) => format!("/collections/{handle}/products.json?limit=250&page={page}"),
            Route::Products => format!("/products.json?limit=250&page={page}"),
            Route::Pages => format!("/pages.json?limit=250&page={page}"),
            Route::Policy(handle) => format!("/policies/{handle}.json"),
            Route::Sitemap => "/sitemap.xml".to_owned(),
            Route::Articles(path) => path.clone(),
            Route::Feed(blog) => format!("/blogs/{blog}.atom?page={page}"),
        };
        tokio::time::sleep(pause * (1 + self.throttled.min(3))).await;
        let (origin, body) =
            in_time(self.get(client, format!("{}{path}", self.origin.as_deref().unwrap_or(site)))).await?;
        let mut records = match body.as_deref().map(|body| parse(&route, body)) {
            None | Some(None) if self.origin.is_none() => {
                return Err(Failure::Permanent(not_found("it has no /collections.json")));
            }
            parsed if matches!(route, Route::Policy(_)) => parsed.unwrap_or(Some(Vec::new())),
            Some(None) if path.contains(".json") => {
                return Err(Failure::Temporary(Setback::new("the response is not JSON")));
            }
            records => records.flatten(),
        };
        let first = records.as_ref().and_then(|records| records.first().cloned());
        if page > MAX_PAGES || (page > 1 && first == self.previous) {
            records = None;
        }
        self.pending.pop();
        for record in records.iter().flatten() {
            let next = following(&route, record).map(|route| (route, 1)).filter(|next| !self.pending.contains(next));
            self.pending.extend(next);
        }
        // Every shop starts with this blog.
        if route == Route::Sitemap && self.pending.is_empty() {
            self.pending.push((Route::Feed("news".to_owned()), 1));
        }
        let count = records.as_ref().map_or(0, Vec::len);
        if count > 0 && !matches!(route, Route::Policy(_) | Route::Sitemap | Route::Articles(_)) {
            self.pending.push((route.clone(), page + 1));
        }
        self.previous = first;
        let origins = [site.to_owned(), self.origin.get_or_insert(origin).clone()];
        Ok((Response { route, origins, records }, count))
    }

    /// Returns the origin that responded, and its response unless it has no such page.
    async fn get(&mut self, client: &GuardedClient, url: String) -> Result<(String, Option<String>), Failure> {
        let url = Url::parse(&url).map_err(|error| Failure::Permanent(Error::internal(error)))?;
        // A myshopify.com address leads to the shop's own domain.
        let approve = |from: &Url, to: Url| match to.path() {
            path if path.trim_end_matches('/').ends_with("/password") => Err(Failure::Permanent(password_page())),
            _ if to.scheme() == "http" && from.scheme() == "https" => {
                Err(Failure::Permanent(not_found("it leads to http")))
            }
            _ => Ok(to),
        };
        let response = client.follow(url, |request, _| request, approve).await?;
        let response = response.ok_or_else(|| Failure::Permanent(not_found("it redirects without end")))?;
        let (status, origin) = (response.status(), response.url().origin().ascii_serialization());
        match status {
            StatusCode::UNAUTHORIZED => Err(Failure::Permanent(password_page())),
            StatusCode::PAYMENT_REQUIRED | StatusCode::LOCKED => {
                Err(Failure::Permanent(not_found("Shopify has closed the shop")))
            }
            StatusCode::BAD_REQUEST | StatusCode::NOT_FOUND | StatusCode::GONE => Ok((origin, None)),
            _ if status.is_success() => {
                let body = read_body(response, MAX_PAGE_BYTES).await?;
                Ok((origin, body.map(|bytes| String::from_utf8_lossy(&bytes).into_owned())))
            }
            _ => {
                self.throttled += u32::from(status.is_client_error());
                let retry_after_s = response
                    .headers()
                    .get(RETRY_AFTER)
                    .and_then(|value| value.to_str().ok()?.split('.').next()?.parse().ok());
                Err(Failure::Temporary(Setback {
                    retry_after_s,
                    ..Setback::new(format!("the server responded with {status}"))
                }))
            }
        }
    }
}

/// The list that a record leads to.
fn following(route: &Route, record: &Value) -> Option<Route> {
    let path = json::raw(&record["path"]);
    match route {
        Route::Collections => Some(json::raw(&record["handle"])).filter(|handle| handle != "all").map(Route::Members),
        // Those of other languages are in a folder.
        Route::Sitemap => path.starts_with("/sitemap_blogs").then_some(Route::Articles(path)),
        Route::Articles(_) => Some(Route::Feed(path.strip_prefix("/blogs/")?.split('/').next()?.to_owned())),
        _ => None,
    }
}

/// The records of a response, with the fields that are imported.
fn parse(route: &Route, body: &str) -> Option<Vec<Value>> {
    let (name, fields): (_, &[&str]) = match route {
        Route::Collections => ("collections", &["handle", "title", "description", "image"]),
        Route::Members(_) => ("products", &["handle"]),
        Route::Products => ("products", &["handle", "variants"]),
        Route::Pages => ("pages", &["id", "handle", "title", "body_html"]),
        Route::Policy(_) => return Some(vec![serde_json::from_str::<Value>(body).ok()?.get("policy")?.clone()]),
        Route::Sitemap | Route::Articles(_) | Route::Feed(_) => return parse_xml(body),
    };
    let pick =
        |record: &Value, fields: &[&str]| Value::from_iter(fields.iter().map(|&field| (field, record[field].clone())));
    let mut records = Vec::from_iter(
        serde_json::from_str::<Value>(body).ok()?[name].as_array()?.iter().map(|record| pick(record, fields)),
    );
    for variant in records.iter_mut().filter_map(|record| record.get_mut("variants")?.as_array_mut()).flatten() {
        *variant = pick(variant, &["id", "sku", "option1", "option2", "option3"]);
    }
    Some(records)
}

/// The entries of a sitemap or an Atom feed.
fn parse_xml(body: &str) -> Option<Vec<Value>> {
    let document = roxmltree::Document::parse(body.trim_start_matches(['\u{feff}', '\n', ' '])).ok()?;
    let is = |node: &Node<'_, '_>, names: &[&str]| names.contains(&node.tag_name().name());
    let root = Some(document.root_element()).filter(|root| is(root, &["sitemapindex", "urlset", "feed"]))?;
    let entry = |entry: Node<'_, '_>| {
        let text = |name: &str, nth| {
            entry.descendants().filter(|node| is(node, &[name])).nth(nth).and_then(|node| node.text())
        };
        let link = text("loc", 0).or_else(|| entry.children().find_map(|node| node.attribute("href")));
        let url = Url::parse(link?.trim()).ok()?;
        let mut record = Value::from_iter(
            ["id", "published", "title", "name", "summary", "content"].map(|name| (name, json!(text(name, 0)))),
        );
        (record["path"], record["image"]) =
            (json!(url[url::Position::BeforePath..url::Position::AfterQuery]), json!(text("loc", 1)));
        Some(record)
    };
    Some(root.children().filter(|node| is(node, &["sitemap", "url", "entry"])).filter_map(entry).collect())
}

pub fn not_found(cause: &str) -> Error {
    Error::conflict("shopify_not_found", format!("no Shopify storefront was found at this URL: {cause}"))
}

fn password_page() -> Error {
    Error::conflict(
        "shopify_password_protected",
        "the storefront shows a password page; turn it off in Shopify under Online Store > Preferences while you fetch",
    )
}
