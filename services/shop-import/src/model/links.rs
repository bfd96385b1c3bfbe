//! The old shop's URLs: those of its products, and the links to it in descriptions.

use std::collections::{BTreeSet, HashSet};

use catalogue_files::{self as file, Field, Format};
use products::importing::lookup_key;
use url::Url;

/// The paths that a product had in the old shop.
pub fn old_paths(product: &file::Product, format: Format) -> BTreeSet<String> {
    let usual = match format {
        Format::Shopify => product.handle.as_ref().map(|handle| format!("/products/{handle}")),
        Format::WooCommerce => {
            let slug = product.handle.clone().or_else(|| product.name.as_deref().map(wordpress_slug));
            slug.map(|slug| format!("/product/{slug}"))
        }
        Format::Vendure | Format::Medusa | Format::Prost => None,
    };
    usual.iter().chain(&product.permalink).filter_map(|url| lookup_key(url)).filter(|path| path != "/").collect()
}

/// The slug that WordPress derives from a name in a German shop. Other languages drop accents, as Prost does.
fn wordpress_slug(name: &str) -> String {
    let name = name.to_lowercase().replace('ä', "ae").replace('ö', "oe").replace('ü', "ue").replace('ß', "ss");
    catalogue_values::slug::from_name(&name.replace(|c: char| c.is_ascii_punctuation() && !"-_./".contains(c), ""))
}

/// The old shop's hosts: those of permalinks, and those at myshopify.com under which the file's own products are linked.
pub fn old_hosts(products: &[file::Product], handles: &HashSet<String>) -> BTreeSet<String> {
    let texts = products.iter().filter_map(|product| product.description_html.value());
    let links = texts.flat_map(|html| html.split(" href=\"").skip(1)).filter_map(|rest| rest.split('"').next());
    let is_own = |link: &&str| {
        link.contains(".myshopify.com/")
            && lookup_key(link).is_some_and(|key| key.strip_prefix("/products/").is_some_and(|to| handles.contains(to)))
    };
    let urls = links.filter(is_own).chain(products.iter().filter_map(|product| product.permalink.as_deref()));
    urls.filter_map(|url| Some(Url::parse(url).ok()?.authority().to_owned())).collect()
}

/// Turns links to the old shop's pages into paths, which this shop redirects. Its files stay where they are.
pub fn make_relative(product: &mut file::Product, hosts: &BTreeSet<String>) {
    let Field::Value(html) = &mut product.description_html else { return };
    let relative = |rest: &str| {
        let (host, path) = rest.strip_prefix("https://").or(rest.strip_prefix("http://"))?.split_once('/')?;
        let link = path.split('"').next()?;
        let is_file = link.contains("wp-content/") || link.starts_with("cdn/");
        (hosts.contains(host) && !is_file && !path.starts_with(['/', '\\'])).then(|| format!("/{path}"))
    };
    let mut parts = html.split(" href=\"");
    let start = parts.next().unwrap_or_default().to_owned();
    *html = parts.fold(start, |text, rest| text + " href=\"" + relative(rest).as_deref().unwrap_or(rest));
}
