//! Finds the old URLs that lead to no page.

use std::collections::BTreeMap;

use database::Connection;
use products_client::imports::BrokenUrl;
use products_client::redirects::split_locale;
use service::Error;

use super::model::{self, lookup_key};
use super::old_urls::{self, Lookup};
use super::repository;
use crate::catalogue::model::variants::Visibility;

const LISTED: usize = 100;
const URLS_PER_QUERY: usize = 500;
/// The responses with status 301 that an old URL may take.
const MAX_STEPS: usize = 4;

/// Checks imported redirects, the URLs of imported products and categories, and the links in product descriptions.
/// Returns the number of those without a target, and the first 100.
pub async fn broken_urls(
    db: &Connection,
    is_content_page: impl Fn(&str) -> bool,
) -> Result<(u32, Vec<BrokenUrl>), Error> {
    let mut broken = BTreeMap::new();
    for paths in repository::doubtful_urls(db).await?.chunks(URLS_PER_QUERY) {
        let mut open: Vec<(String, String)> = paths.iter().map(|path| (path.clone(), path.clone())).collect();
        for _ in 0..MAX_STEPS {
            open.retain(|(_, reached)| !is_other_page(reached, &is_content_page));
            let lookups: Vec<_> = open.iter().map(|(_, reached)| lookups(reached)).collect();
            let targets = repository::resolve(db, &lookups, Visibility::All).await?;
            for ((path, reached), target) in std::mem::take(&mut open).into_iter().zip(targets) {
                match target {
                    Some(target) if target == reached => {}
                    Some(target) => open.push((path, target)),
                    None => broken.extend([(path, reached)]),
                }
            }
        }
    }
    let count = u32::try_from(broken.len()).unwrap_or(u32::MAX);
    let listed = broken.into_iter().take(LISTED);
    Ok((
        count,
        listed.map(|(path, reached)| BrokenUrl { target: (reached != path).then_some(reached), path }).collect(),
    ))
}

/// Whether an address is another site's, a content page or a page that every shop has.
fn is_other_page(address: &str, is_content_page: impl Fn(&str) -> bool) -> bool {
    let local = split_locale(address).map_or_else(|| address.to_owned(), |(_, local)| local);
    !address.starts_with('/')
        || (model::parse(&local).is_some_and(|url| !model::is_wordpress_link(&url))
            && lookup_key(&local).is_some_and(|path| model::is_fixed(&path) || is_content_page(&path)))
}

/// A product or category that exists is its own target.
fn lookups(address: &str) -> Vec<Lookup> {
    let path = lookup_key(address).unwrap_or_default();
    let product = path.strip_prefix("/products/").map(|slug| Lookup::Product(slug.to_owned()));
    let category = path.strip_prefix("/collections/").map(|slug| Lookup::Category(slug.to_owned()));
    product.into_iter().chain(category).chain(old_urls::all(address)).collect()
}
