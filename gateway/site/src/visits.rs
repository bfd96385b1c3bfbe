//! Decides whether a page load is a person's, and where it came from.

use analytics_client::visits::{MAX_SOURCE_CHARS, VisitSource};
use axum::http::{HeaderMap, Uri};

use crate::address::{Origin, parameter};
use crate::assets::accepts_html;

/// Parts of the user agents of crawlers and monitors that otherwise look like a browser.
const BOTS: [&str; 7] = ["bot", "crawl", "spider", "compatible;", "http", "preview", "lighthouse"];

/// Returns the source of a page load; `None` for bots and prefetches.
pub fn source(uri: &Uri, headers: &HeaderMap, origin: &Origin) -> Option<VisitSource> {
    let header =
        |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default().to_lowercase();
    let agent = header("user-agent");
    let is_browser = agent.starts_with("mozilla/") && !BOTS.iter().any(|part| agent.contains(part));
    if !is_browser || !accepts_html(headers) || header("sec-purpose") == "prefetch" {
        return None;
    }
    let host = |url: &str| Some(url.parse::<Uri>().ok()?.host()?.trim_start_matches("www.").to_owned());
    let referrer = host(&header("referer")).filter(|name| Some(name) != host(&origin.url("/")).as_ref());
    let parts =
        [parameter(uri, "utm_source").or(referrer), parameter(uri, "utm_medium"), parameter(uri, "utm_campaign")];
    let [name, medium, campaign] = parts.map(|part| {
        part.unwrap_or_default().to_lowercase().chars().filter(|c| !c.is_control()).take(MAX_SOURCE_CHARS).collect()
    });
    Some(VisitSource { name, medium, campaign })
}
