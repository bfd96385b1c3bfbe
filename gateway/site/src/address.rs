//! Addresses of the storefront: its origin, and the routes that have public content.

use axum::extract::Query;
use axum::http::header::HOST;
use axum::http::{HeaderMap, Uri};
use domain::{CategoryId, ProductId};
use gateway_core::paths::decoded;

/// Maximum length of a host name with its port, in bytes.
const MAX_HOST_BYTES: usize = 259;

/// The paths that the app's router has, with `*` for any one segment. The app's `router.test.ts` compares the two.
pub const APP_PATHS: &str = include_str!("app_paths.txt");

/// The start of absolute URLs, without a trailing slash: `https://shop.example.org`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Origin {
    shop: String,
    backend: Option<String>,
}

impl Origin {
    /// Returns `shop_url`, or else the origin that the request names. A malformed `Host` counts as `localhost`.
    pub fn of(shop_url: Option<&str>, headers: &HeaderMap) -> Origin {
        if let Some(url) = shop_url {
            return Origin { shop: url.trim_end_matches('/').to_owned(), backend: None };
        }
        let host = headers.get(HOST).and_then(|host| host.to_str().ok()).filter(|host| is_host(host));
        let is_https = headers.get("x-forwarded-proto").is_some_and(|scheme| scheme == "https");
        let scheme = if is_https { "https" } else { "http" };
        Origin { shop: format!("{scheme}://{}", host.unwrap_or("localhost").to_ascii_lowercase()), backend: None }
    }

    /// Gives images another origin.
    #[must_use]
    pub fn with_backend(self, backend: Option<String>) -> Origin {
        Origin { backend, ..self }
    }

    /// Makes a path absolute. An absolute URL, as an image may have, is returned unchanged.
    pub fn url(&self, path: &str) -> String {
        let is_image = path.starts_with("/pictures/") || path.starts_with("/images/");
        let origin = self.backend.as_ref().filter(|_| is_image).unwrap_or(&self.shop);
        if path.starts_with('/') { format!("{origin}{path}") } else { path.to_owned() }
    }
}

/// Whether the text is a host name or IP address, with an optional port.
fn is_host(text: &str) -> bool {
    let without_port = text.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let name = without_port.map_or(text, |(name, _)| name);
    let is_valid = match name.strip_prefix('[').and_then(|name| name.strip_suffix(']')) {
        Some(address) => address.parse::<std::net::Ipv6Addr>().is_ok(),
        None => !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte)),
    };
    is_valid && text.len() <= MAX_HOST_BYTES
}

/// The page that a URL of the app refers to.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Route {
    /// The home page.
    Home,
    /// The list of all products.
    Products,
    /// The list of categories.
    Categories,
    /// The products of a category, by its slug.
    Collection(String),
    /// The products of a category, by its id.
    Category(CategoryId),
    /// A path of Shopify's, with the path that it leads to.
    Moved(String),
    /// A product, by its slug or by the id of a variant, with the chosen variant.
    Product(String, Option<ProductId>),
    /// A content page, by its slug.
    Page(String),
    /// A blog's list, or its post with this slug.
    Blog(String, Option<String>),
    /// A blog's Atom feed.
    Feed(String),
    /// A product, category or page with a name that none can have.
    Missing,
    /// Search results, and every page that is personal or that only the app knows. Not to be indexed.
    Unlisted,
    /// A path that the app has no page for. It can be a file of the bundle.
    Unknown,
}

impl Route {
    /// Returns a public page's name in the bundle's `first-data.json`, and its slug.
    pub fn page(&self) -> Option<(&'static str, &str)> {
        match self {
            Route::Home => Some(("home", "")),
            Route::Products => Some(("products", "")),
            Route::Categories | Route::Category(_) => Some(("categories", "")),
            Route::Collection(slug) => Some(("category", slug)),
            Route::Product(slug, _) => Some(("product", slug)),
            Route::Page(slug) => Some(("page", slug)),
            Route::Blog(blog, _) => Some(("blog", blog)),
            Route::Feed(_) | Route::Moved(_) | Route::Missing | Route::Unlisted | Route::Unknown => None,
        }
    }

    /// Returns the route of a request's URL.
    pub fn of(uri: &Uri) -> Route {
        let parameter = |name: &str| parameter(uri, name);
        let path = uri.path().strip_suffix('/').unwrap_or(uri.path());
        let segments: Vec<&str> = path.split('/').skip(1).collect();
        match segments.as_slice() {
            [] | ["index.html"] => Route::Home,
            ["products"] if parameter("q").is_some() => Route::Unlisted,
            ["products"] => {
                parameter("category").map_or(Route::Products, |id| id.parse().map_or(Route::Missing, Route::Category))
            }
            ["products", slug] => {
                let variant = parameter("variant").and_then(|id| id.parse().ok());
                decoded(slug).map_or(Route::Missing, |slug| Route::Product(slug, variant))
            }
            ["collections"] => Route::Categories,
            ["collections", "all"] => Route::Moved("/products".to_owned()),
            ["collections", slug] => decoded(slug).map_or(Route::Missing, Route::Collection),
            ["collections", _, "products", slug] => Route::Moved(format!("/products/{slug}")),
            ["pages", slug] if cart_client::pages::is_slug(slug) => Route::Page((*slug).to_owned()),
            ["blogs", blog] => match blog.strip_suffix(".atom") {
                Some(blog) => decoded(blog).map_or(Route::Missing, Route::Feed),
                None => decoded(blog).map_or(Route::Missing, |blog| Route::Blog(blog, None)),
            },
            ["blogs", blog, slug] => {
                decoded(blog).zip(decoded(slug)).map_or(Route::Missing, |(blog, slug)| Route::Blog(blog, Some(slug)))
            }
            ["products" | "collections" | "pages", ..] => Route::Missing,
            _ if APP_PATHS.lines().any(|pattern| matches(pattern, &segments)) => Route::Unlisted,
            _ => Route::Unknown,
        }
    }
}

/// Ignores case, as the app's router does.
fn matches(pattern: &str, segments: &[&str]) -> bool {
    let parts = || pattern.split('/').skip(1);
    let fits =
        |(part, segment): (&str, &&str)| !segment.is_empty() && (part == "*" || part.eq_ignore_ascii_case(segment));
    parts().count() == segments.len() && parts().zip(segments).all(fits)
}

/// Returns the first value of a query parameter, unless it is blank.
pub fn parameter(uri: &Uri, wanted: &str) -> Option<String> {
    let Query(query) = Query::<Vec<(String, String)>>::try_from_uri(uri).ok()?;
    let (_, value) = query.iter().find(|(name, _)| name == wanted)?;
    Some(value.trim().to_owned()).filter(|value| !value.is_empty())
}
