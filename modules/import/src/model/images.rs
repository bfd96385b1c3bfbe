//! Image URLs of an import: the form in which products show them, and their replacement by stored images.
//!
//! Until an image is downloaded, a product shows the https form of its URL, because a page cannot load http.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::time::Duration;

use catalogue_files::{self as file, Field};
use catalogue_values::html::{self, ImageUrl};
use catalogue_values::limits;
use domain::ProductGroupId;
use products::catalogue::model::entry;
use products::catalogue::model::variants::Group;
use products_client::Product;

/// The waits before the second, third and fourth attempt of a download.
const RETRY_DELAYS: [Duration; 3] = [Duration::from_secs(1), Duration::from_secs(4), Duration::from_secs(15)];
const MAX_RETRY_AFTER: Duration = Duration::from_secs(120);
/// Attempts of a download, including those that a crash ended.
pub const MAX_ATTEMPTS: usize = RETRY_DELAYS.len() + 1;

/// An image to download for one product.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Download {
    pub group_id: ProductGroupId,
    /// The first line of the file whose variant shows it.
    pub line: u32,
    /// The URL as the file has it.
    pub url: String,
}

/// Paths of stored images, by the https form of the URL that they came from.
#[derive(Debug, Clone, Default)]
pub struct Stored(pub HashMap<String, String>);

impl Stored {
    /// Whether a URL has been downloaded.
    pub fn has(&self, url: &str) -> bool {
        self.0.contains_key(&https_form(url))
    }

    /// The address that a product shows for an address in a file or in the shop.
    pub fn shown(&self, address: &str) -> String {
        let address = https_form(address);
        self.0.get(&address).cloned().unwrap_or(address)
    }

    /// A gallery as it is shown. Two URLs may have had the same image.
    pub fn gallery(&self, addresses: &[String]) -> Vec<String> {
        entry::distinct(addresses.iter().map(|address| self.shown(address)))
    }

    /// Sanitised HTML as it is shown. A link stays as it is until its image is stored.
    pub fn in_html(&self, clean: &str) -> String {
        html::replace_images(clean, |url| match url {
            ImageUrl::Shown(url) => Some(self.shown(&url)),
            ImageUrl::Linked(url) => self.0.get(&https_form(&url)).cloned(),
        })
    }

    /// A variant of the shop with its downloaded images.
    pub fn in_variant(&self, variant: &Product) -> Product {
        let image_url = variant.image_url.as_deref().map(|address| self.shown(address));
        Product { image_url, images: self.gallery(&variant.images), ..variant.clone() }
    }

    /// A group of the shop with its downloaded images, which keep their alt texts.
    pub fn in_group(&self, mut group: Group) -> Group {
        group.images = self.gallery(&group.images);
        group.description_html = group.description_html.map(|html| self.in_html(&html));
        let mut seen = HashSet::new();
        group.presentation.image_alts.retain_mut(|image| {
            image.url = self.shown(&image.url);
            seen.insert(image.url.clone())
        });
        group
    }

    /// A product of a file with the addresses that the shop shows.
    pub fn in_file(&self, product: &file::Product) -> file::Product {
        let mut product = product.clone();
        product.images = product.images.map(|images| self.gallery(&images));
        product.description_html = product.description_html.map(|html| self.in_html(&html));
        // Reversed, so that the first text wins for two URLs of one image, as in `in_group`.
        let shown = |(url, alt): (String, String)| (self.shown(&url), alt);
        product.image_alts = product.image_alts.map(|alts| alts.into_iter().rev().map(shown).collect());
        for row in &mut product.variants {
            if let Field::Value(address) = &mut row.image {
                *address = self.shown(address);
            }
        }
        product
    }
}

/// Replaces the scheme http with https.
pub fn https_form(address: &str) -> String {
    address.strip_prefix("http://").map_or_else(|| address.to_owned(), |rest| format!("https://{rest}"))
}

/// All image addresses of these products.
pub fn addresses(products: &[file::Product]) -> impl Iterator<Item = &String> {
    let galleries = products.iter().flat_map(|product| &product.images).flatten();
    galleries.chain(products.iter().flat_map(|product| &product.variants).filter_map(|row| row.image.value()))
}

/// The addresses of the images that sanitised HTML shows or links to.
pub fn embedded(clean: &str) -> Vec<String> {
    let mut urls = Vec::new();
    html::replace_images(clean, |(ImageUrl::Shown(url) | ImageUrl::Linked(url))| {
        urls.extend((url.len() < limits::IMAGE_CHARS).then_some(url));
        None
    });
    urls
}

/// The addresses of the images in these products' descriptions.
pub fn in_descriptions(products: &[file::Product]) -> Vec<String> {
    products.iter().filter_map(|product| product.description_html.value()).flat_map(|html| embedded(html)).collect()
}

/// A category's image, and those in its description.
pub fn of_category(category: &file::Category) -> BTreeSet<String> {
    category.description_html.iter().flat_map(|html| embedded(html)).chain(category.image.clone()).collect()
}

/// Collects the downloads of a batch.
#[derive(Debug, Default)]
pub struct Wanted {
    /// The https forms of the batch's http URLs.
    http_only: HashSet<String>,
    seen: BTreeSet<(ProductGroupId, String)>,
    /// The first imported line of each product.
    lines: BTreeMap<ProductGroupId, u32>,
    pub downloads: Vec<Download>,
}

impl Wanted {
    /// For a batch as the file has it.
    pub fn new(products: &[file::Product]) -> Wanted {
        let embedded = in_descriptions(products);
        let http = addresses(products).chain(&embedded).filter(|address| address.starts_with("http://"));
        Wanted { http_only: http.map(|address| https_form(address)).collect(), ..Wanted::default() }
    }

    /// Adds the images of an imported variant that are not stored in the shop.
    pub fn add(&mut self, line: u32, variant: &Product) {
        self.lines.entry(variant.group_id).or_insert(line);
        variant.images.iter().for_each(|shown| self.add_url(variant.group_id, line, shown));
    }

    /// Adds the images in the descriptions of the imported products. Of two states of a group, the later counts.
    pub fn add_descriptions<'a>(&mut self, groups: impl Iterator<Item = &'a Group>) {
        let texts: HashMap<_, _> = groups.map(|group| (group.id, group.description_html.as_deref())).collect();
        for (group_id, line) in std::mem::take(&mut self.lines) {
            for url in embedded(texts.get(&group_id).copied().flatten().unwrap_or_default()) {
                self.add_url(group_id, line, &https_form(&url));
            }
        }
    }

    fn add_url(&mut self, group_id: ProductGroupId, line: u32, shown: &str) {
        if shown.starts_with("https://") && self.seen.insert((group_id, shown.to_owned())) {
            let url =
                if self.http_only.contains(shown) { shown.replacen("https", "http", 1) } else { shown.to_owned() };
            self.downloads.push(Download { group_id, line, url });
        }
    }
}

/// The wait after a temporary failure of attempt number `attempt`, counted from 1; `None` after the last one.
pub fn retry_delay(attempt: usize, retry_after: Option<Duration>) -> Option<Duration> {
    let delay = *RETRY_DELAYS.get(attempt.saturating_sub(1))?;
    Some(delay.max(retry_after.unwrap_or_default().min(MAX_RETRY_AFTER)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retries_end_and_honour_a_bounded_retry_after() {
        let seconds = |attempt, after: Option<u64>| {
            retry_delay(attempt, after.map(Duration::from_secs)).map(|delay| delay.as_secs())
        };
        assert_eq!([1, 2, 3, 4].map(|attempt| seconds(attempt, None)), [Some(1), Some(4), Some(15), None]);
        assert_eq!([0, 30, 86_400].map(|after| seconds(2, Some(after))), [Some(4), Some(30), Some(120)]);
    }
}
