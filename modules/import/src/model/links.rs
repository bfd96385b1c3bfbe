//! The old shop's URLs: those of its products, and the links to it in descriptions.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use catalogue_files::{self as file, Catalogue, Field, Format, Issue, IssueCode, Severity};
use catalogue_values::slug;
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

/// The target of an old URL that has no page of its own in this shop.
#[derive(Debug, Clone)]
pub enum Substitute {
    Category(file::CategoryPath),
    Page(String),
}

/// WooCommerce's URLs of tags and brands, and of products that are not imported. Each of those products leads to its
/// nearest category that has something to buy.
pub fn substitutes(file::Catalogue { format, products, origin, .. }: &file::Catalogue) -> BTreeMap<String, Substitute> {
    let is_on_sale = |product: &&file::Product| product.variants.iter().any(|row| row.draft != Some(true));
    let on_sale = || products.iter().filter(|_| *format == Format::WooCommerce).filter(is_on_sale);
    let filled: HashSet<&[String]> = on_sale().flat_map(enclosing).collect();
    let (mut urls, all) = (BTreeMap::new(), || Substitute::Page("/products".to_owned()));
    for product in &origin.left_out {
        let target = enclosing(product)
            .find(|path| filled.contains(path))
            .map_or_else(all, |path| Substitute::Category(path.to_vec()));
        let by_id =
            product.source.as_ref().and_then(|source| source.id.parse::<u64>().ok()).map(|id| format!("/?p={id}"));
        urls.extend(old_paths(product, *format).into_iter().chain(by_id).map(|path| (path, target.clone())));
    }
    let mut seen = HashSet::new();
    for product in on_sale().chain(&origin.left_out) {
        let tags = product.tags.iter().flatten().map(|tag| (("tags", "product-tag", "tag"), tag.as_str(), tag));
        // Several brands of one product are joined.
        let brands = product.brand.value().into_iter().flat_map(|brand| {
            std::iter::once(brand.as_str())
                .chain(brand.split(", "))
                .map(move |name| (("brands", "brand", "brand"), name, brand))
        });
        for ((field, base, parameter), name, value) in
            tags.chain(brands).filter(|(kind, name, _)| seen.insert((kind.0, *name)))
        {
            let value: String = url::form_urlencoded::byte_serialize(value.as_bytes()).collect();
            let target = if product.variants.is_empty() {
                all()
            } else {
                Substitute::Page(format!("/products?{parameter}={value}"))
            };
            let stated = origin.slugs.get(&(field, name.to_owned())).map(|slug| vec![slug.clone()]);
            let slugs = stated.unwrap_or_else(|| vec![wordpress_slug(name), catalogue_values::slug::from_name(name)]);
            for path in slugs.iter().filter_map(|slug| lookup_key(&format!("/{base}/{slug}"))) {
                urls.entry(path).or_insert_with(|| target.clone());
            }
        }
    }
    urls
}

/// Each category of a product, followed by its ancestors.
fn enclosing(product: &file::Product) -> impl Iterator<Item = &[String]> {
    product.categories.iter().flatten().flat_map(|path| (1..=path.len()).rev().map(move |depth| &path[..depth]))
}

/// The slug that WordPress derives from a name in a German shop. Other languages drop accents, as Prost does.
fn wordpress_slug(name: &str) -> String {
    let name = name.to_lowercase().replace('ä', "ae").replace('ö', "oe").replace('ü', "ue").replace('ß', "ss");
    slug::from_name(&name.replace(|c: char| c.is_ascii_punctuation() && !"-_./".contains(c), ""))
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

/// The slugs of a Shopify file's top-level categories, which include its product types.
pub fn type_slugs(catalogue: &Catalogue) -> HashSet<String> {
    let paths = catalogue.products.iter().flat_map(|product| &product.categories).flatten();
    let types = paths.filter(|path| catalogue.format == Format::Shopify && path.len() == 1);
    types.map(|path| slug::from_name(&path[0])).collect()
}

/// `… > Jewelry > Rings` leaves `/collections/rings` to the type `Rings`, even if that is created later.
pub fn slug_stem(path: &[String], type_slugs: &HashSet<String>) -> Option<String> {
    let [.., parent, name] = path else { return None };
    type_slugs.contains(&slug::from_name(name)).then(|| format!("{parent} {name}"))
}

/// A variant that was imported under a slug.
#[derive(Debug)]
pub struct Holder {
    pub permalink: Option<String>,
    pub name: Option<String>,
    pub sku: String,
}

/// By slug.
pub type Holders = HashMap<String, Vec<Holder>>;

/// The usual slug of a Shopify handle, and the one that it gets if another handle has that.
fn slugs_of(product: &file::Product) -> Option<[String; 2]> {
    let handle = product.handle.as_ref()?;
    Some(match product.permalink.as_ref().and_then(|path| path.strip_prefix("/products/")) {
        Some(written) => [slug::from_name(written), file::distinct_slug(written)],
        None => [handle.clone(), file::distinct_slug(handle)],
    })
}

/// The slugs under which the products of a Shopify file can have been imported.
pub fn possible_slugs(products: &[file::Product]) -> Vec<String> {
    products.iter().filter_map(slugs_of).flatten().collect()
}

/// Keeps `tea™` and `tea` from updating each other if they come in different files.
pub fn keep_handles_apart(catalogue: &mut Catalogue, holders: &Holders) {
    for product in &mut catalogue.products {
        let Some([usual, distinct]) = slugs_of(product) else { continue };
        let of = |slug: &String| holders.get(slug).map_or(&[][..], Vec::as_slice);
        let is_own = |slug: &&String| of(slug).iter().any(|holder| holder.permalink == product.permalink);
        // The handle may have been changed in Shopify.
        let is_other = |one: &Holder| one.name != product.name && product.variants.iter().all(|row| row.sku != one.sku);
        let held = product.handle.as_ref().map(of).unwrap_or_default();
        if let Some(own) = [&usual, &distinct].into_iter().find(is_own) {
            product.handle = Some(own.clone());
        } else if product.name.is_some() && !held.is_empty() && held.iter().all(is_other) {
            let message = format!("Another handle was imported as \"{usual}\", so this one gets \"{distinct}\".");
            let (line, code, name) = (product.line, IssueCode::SlugChanged, product.name.clone());
            catalogue.issues.push(Issue { line, severity: Severity::Notice, code, message, product: name });
            product.handle = Some(distinct);
        }
    }
}
