//! The URL patterns of Shopify and WooCommerce: the lookups that can find a URL's target, best first.

use catalogue_values::slug;
use url::Url;
use url::form_urlencoded::byte_serialize;

use super::model::{self, lookup_key};

// WooCommerce translates the bases of its paths.
const PRODUCT: &str = "product produkt produit producto prodotto produto tuote termek";
const CATEGORY: &str = "product-category produkt-kategorie produktkategorie categorie-produit categoria-producto \
    categoria-prodotto product-categorie categoria-produto kategoria-produktu produkt-kategori";
const TAG: &str = "product-tag produkt-schlagwort etiquette-produit etiqueta-producto tag-prodotto produto-tag";
const BRAND: &str = "brand product-brand product_brand marke marque marca merk";
const SHOP: &str = "shop store boutique tienda negozio winkel loja sklep butik";
const CART: &str = "cart basket warenkorb panier carrito carrello winkelwagen winkelmand carrinho koszyk \
    checkout checkouts kasse commander commande finalizar-compra pagamento afrekenen";
const ACCOUNT: &str = "account my-account mein-konto mon-compte mi-cuenta mio-account il-mio-account mijn-account";

/// Parameters of a query that are each tried alone.
const MAX_PARAMETERS: usize = 8;

/// A way to find a target.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Lookup {
    /// The stored redirect from a path.
    Redirect(String),
    /// The product or category that was imported with a path.
    Imported(String),
    /// The product with a slug.
    Product(String),
    /// The product with a WooCommerce id.
    ProductId(String),
    /// The variant with a Shopify id.
    VariantId(String),
    /// The category with a slug.
    Category(String),
    /// The products with the tag that has a slug.
    Tag(String),
    /// A page that every shop has.
    Page(String),
}

impl Lookup {
    /// Turns the result of this lookup into the value of a `Location` header.
    pub fn location(&self, found: &str) -> Option<String> {
        if matches!(self, Lookup::Tag(_)) { Some(list_of("tag", found)) } else { model::location(found) }
    }
}

/// The variant that a URL names, and the stored redirects that can apply: with its whole query, with one parameter, and with none.
pub fn stored(address: &str) -> Vec<Lookup> {
    let Some((url, path)) = model::parse(address).zip(lookup_key(address)) else { return Vec::new() };
    let pairs = model::parameters(&url);
    let whole = (pairs.len() > 1).then(|| pairs.join("&"));
    let queries = whole.iter().chain(pairs.iter().take(MAX_PARAMETERS));
    let variant =
        pairs.iter().find_map(|pair| pair.strip_prefix("variant=")).filter(|_| path.starts_with("/products/"));
    let redirects = queries.map(|query| format!("{path}?{query}")).chain([path.clone()]).map(Lookup::Redirect);
    variant.map(|id| Lookup::VariantId(id.to_owned())).into_iter().chain(redirects).collect()
}

/// The stored redirects of a URL, with and without its language, and then the patterns that it fits.
pub fn all(address: &str) -> Vec<Lookup> {
    let mut lookups = stored(address);
    let local = products_client::redirects::split_locale(address).map(|(_, local)| local);
    lookups.extend(local.iter().flat_map(|local| stored(local)));
    lookups.extend(lookup_key(address).map(Lookup::Imported));
    let address = local.as_deref().unwrap_or(address);
    let Some((url, path)) = model::parse(address).zip(lookup_key(address)) else { return lookups };
    let mut segments: Vec<&str> = path.split('/').filter(|segment| !["", "index.php"].contains(segment)).collect();
    if let [_, .., "page", number] = segments[..]
        && number.parse::<u32>().is_ok()
    {
        segments.truncate(segments.len() - 2);
    }
    lookups.extend(match segments[..] {
        [] => of_query(&url),
        ["discount", _] => {
            let next = url.query_pairs().find(|(name, next)| name == "redirect" && next.starts_with('/'));
            page(&next.and_then(|(_, next)| model::location(&next)).unwrap_or_else(|| "/".to_owned()))
        }
        _ => of_path(&segments),
    });
    if local.is_some() && model::is_fixed(&path) && !model::is_wordpress_link(&url) {
        lookups.push(Lookup::Page(path));
    }
    lookups
}

fn of_path(segments: &[&str]) -> Vec<Lookup> {
    let is = |words: &str, segment: &str| words.split(' ').any(|word| word == segment);
    match *segments {
        // `tea™` and `tea` can be two products.
        ["products", handle] if !slug::is_valid(handle) => {
            [vec![Lookup::Imported(format!("/products/{handle}"))], product(handle)].concat()
        }
        ["products", handle] => product(handle),
        ["search"] | ["collections", "all" | "vendors" | "types"] => page("/products"),
        ["collections", "all", tag] => vec![Lookup::Tag(tag.to_owned())],
        ["blogs", blog, "tagged", ..] => page(&format!("/blogs/{blog}")),
        ["collections", "frontpage"] => page("/"),
        ["collections", handle] | ["collections", handle, _] => category(&[], handle),
        [base] if is(SHOP, base) => page("/products"),
        [base, ref parents @ .., last] if is(SHOP, base) => [product(last), category(parents, last)].concat(),
        [base, .., last] if is(PRODUCT, base) => product(last),
        [base, ref parents @ .., last] if is(CATEGORY, base) => category(parents, last),
        [base, slug] if is(TAG, base) => tag(slug),
        [base, .., last] if is(BRAND, base) => brand(last),
        [base, "order-received" | "orders" | "view-order", ..] if is(CART, base) || is(ACCOUNT, base) => {
            page("/orders")
        }
        [shop, "orders", ..] if shop.parse::<u64>().is_ok() => page("/orders"),
        ["customer_authentication", ..] => page("/login"),
        ["cart" | "checkouts", _, ..] => page("/cart"),
        [base] if is(CART, base) => page("/cart"),
        [base, "login"] if is(ACCOUNT, base) => page("/login"),
        [base, "register"] if is(ACCOUNT, base) => page("/register"),
        [base, "lost-password" | "recover" | "reset" | "activate", ..] if is(ACCOUNT, base) => {
            page("/forgotten-password")
        }
        [base, ..] if is(ACCOUNT, base) => page("/account"),
        // A custom base, or a site in a folder.
        [base, .., last] if !is("blogs pages policies products", base) => ["product-category", "product-tag", "brand"]
            .map(|usual| Lookup::Imported(format!("/{usual}/{last}")))
            .to_vec(),
        _ => Vec::new(),
    }
}

/// WordPress's URLs without permalinks.
fn of_query(url: &Url) -> Vec<Lookup> {
    let value = |wanted: &str| {
        let found = url.query_pairs().find(|(name, value)| name == wanted && !value.contains(char::is_control));
        found.map(|(_, value)| value.to_lowercase())
    };
    (value("p").map(|id| vec![Lookup::ProductId(id.clone()), Lookup::Imported(format!("/?p={id}"))]))
        .or_else(|| value("post_type").and(value("s")).map(|text| page(&list_of("q", &text))))
        .or_else(|| value("product").map(|slug| product(&slug)))
        .or_else(|| value("product_cat").map(|slug| category(&[], &slug)))
        .or_else(|| value("product_tag").map(|slug| tag(&slug)))
        .or_else(|| value("product_brand").map(|slug| brand(&slug)))
        .or_else(|| value("post_type").filter(|kind| kind == "product").map(|_| page("/products")))
        .unwrap_or_default()
}

fn product(written: &str) -> Vec<Lookup> {
    let slug = valid_slug(written);
    let renamed = Lookup::Redirect(format!("/products/{slug}"));
    vec![Lookup::Imported(format!("/product/{slug}")), Lookup::Product(slug), renamed]
}

fn tag(slug: &str) -> Vec<Lookup> {
    vec![Lookup::Imported(format!("/product-tag/{slug}")), Lookup::Tag(slug.to_owned())]
}

fn brand(slug: &str) -> Vec<Lookup> {
    vec![Lookup::Imported(format!("/brand/{slug}"))]
}

/// For duplicate names, WordPress appends the parent's slug and Prost prepends it. German shops write `ae` for `ä`.
fn category(parents: &[&str], written: &str) -> Vec<Lookup> {
    let mut slugs = vec![valid_slug(written)];
    if let Some(parent) = parents.last() {
        let own = valid_slug(written.strip_suffix(&format!("-{parent}")).unwrap_or(written));
        slugs = vec![format!("{parent}-{own}"), valid_slug(written), own];
    }
    let plain = slugs.iter().map(|slug| slug.replace("ae", "a").replace("oe", "o").replace("ue", "u"));
    let slugs = crate::catalogue::model::entry::distinct(slugs.iter().cloned().chain(plain));
    let by_slug = |slug: String| [Lookup::Category(slug.clone()), Lookup::Redirect(format!("/collections/{slug}"))];
    let imported = Lookup::Imported(format!("/product-category/{written}"));
    std::iter::once(imported).chain(slugs.into_iter().flat_map(by_slug)).collect()
}

/// The slug that the importer makes of a handle.
fn valid_slug(written: &str) -> String {
    if slug::is_valid(written) { written.to_owned() } else { slug::from_name(written) }
}

fn page(path: &str) -> Vec<Lookup> {
    vec![Lookup::Page(path.to_owned())]
}

fn list_of(parameter: &str, value: &str) -> String {
    format!("/products?{parameter}={}", byte_serialize(value.as_bytes()).collect::<String>())
}
