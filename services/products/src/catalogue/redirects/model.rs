//! Paths and targets of redirects.

use percent_encoding::percent_decode_str;
use products_client::redirects::WORDPRESS_PARAMETERS;
use service::Error;
use url::{Position, Url};

/// Keeps a path or target within the size of an index entry.
const MAX_BYTES: usize = 2048;

/// Paths at which the shop always has a page.
const FIXED_PATHS: &[&str] = &[
    "/",
    "/account",
    "/cart",
    "/checkout",
    "/checkout/address",
    "/checkout/payment",
    "/checkout/review",
    "/collections",
    "/collections/all",
    "/favicon.ico",
    "/feeds/google.xml",
    "/forgotten-password",
    "/graphql",
    "/invitation",
    "/login",
    "/mcp",
    "/newsletter",
    "/preview",
    "/products",
    "/register",
    "/reminders/cart",
    "/reminders/stock",
    "/reset-password",
    "/robots.txt",
    "/setup",
    "/sitemap.xml",
    "/verify-email",
    "/withdrawal",
];
/// First segments of paths that the shop keeps for itself.
const FIXED_FOLDERS: &[&str] = &["console", "graphiql", "orders", "pictures"];

/// A validated redirect.
#[derive(Debug, Clone)]
pub struct NewRedirect {
    /// The [`lookup_key`] of the old path, with its sorted query if it has one.
    pub from_path: String,
    /// The target as it was typed.
    pub target: String,
    /// The [`lookup_key`] of a target in this shop.
    pub target_path: Option<String>,
}

impl NewRedirect {
    /// Errors: 422 on `from` or `to`.
    pub fn parse(from: &str, to: &str) -> Result<NewRedirect, Error> {
        let (from, to) = (from.trim(), to.trim());
        let invalid = || Error::invalid("from", "invalid", "must be a path such as /old-page, or a URL with that path");
        let source = parse(from).ok_or_else(invalid)?;
        if source.fragment().is_some() {
            return Err(Error::invalid(
                "from",
                "invalid",
                "must not contain #, because browsers do not send that part",
            ));
        }
        let (path, from_path) = key(&source).zip(key_with_query(&source)).ok_or_else(invalid)?;
        if is_fixed(&path) && !is_wordpress_link(&source) {
            return Err(Error::invalid(
                "from",
                "invalid",
                "is one of the shop's own pages, which cannot be redirected",
            ));
        }
        let Some(target) = parse(to).filter(|url| to.len().max(url[Position::BeforePath..].len()) <= MAX_BYTES) else {
            let message = "must be a path such as /products/tea, or an http or https URL, of at most 2048 bytes";
            return Err(Error::invalid("to", "invalid", message));
        };
        let is_local = to.starts_with('/') || target.origin() == source.origin();
        let target_path = if is_wordpress_link(&target) { key_with_query(&target) } else { key(&target) };
        Ok(NewRedirect { from_path, target: to.to_owned(), target_path: target_path.filter(|_| is_local) })
    }
}

/// The form in which paths are compared: percent-decoded, in lower case, and without empty segments.
pub fn lookup_key(path: &str) -> Option<String> {
    key(&parse(path)?)
}

/// A target as the value of a `Location` header, which is ASCII.
pub fn location(target: &str) -> Option<String> {
    let url = parse(target)?;
    Some(if target.starts_with('/') { url[Position::BeforePath..].to_owned() } else { url.into() })
}

/// Whether the shop always has a page at a [`lookup_key`].
pub fn is_fixed(path: &str) -> bool {
    FIXED_PATHS.contains(&path) || path.split('/').nth(1).is_some_and(|first| FIXED_FOLDERS.contains(&first))
}

/// Whether a URL is one such as `/?p=12`, which is not the home page.
pub fn is_wordpress_link(url: &Url) -> bool {
    url.path() == "/" && url.query_pairs().any(|(name, _)| name != "s" && WORDPRESS_PARAMETERS.contains(&&*name))
}

/// The parameters of a query as `name=value`: decoded, in lower case, sorted, and without those that track campaigns.
pub fn parameters(url: &Url) -> Vec<String> {
    let kept =
        url.query_pairs().filter(|(name, _)| !name.starts_with("utm_") && !name.ends_with("clid") && name != "srsltid");
    let mut pairs: Vec<String> = kept.map(|(name, value)| format!("{name}={value}").to_lowercase()).collect();
    pairs.retain(|pair| !pair.contains(char::is_control));
    pairs.sort();
    pairs
}

fn key_with_query(url: &Url) -> Option<String> {
    let (path, query) = (key(url)?, parameters(url).join("&"));
    Some(if query.is_empty() { path } else { format!("{path}?{query}") }).filter(|key| key.len() <= MAX_BYTES)
}

fn key(url: &Url) -> Option<String> {
    let decoded = percent_decode_str(url.path()).decode_utf8().ok()?.to_lowercase();
    let mut segments: Vec<&str> = decoded.split('/').filter(|segment| !segment.is_empty()).collect();
    // The gateway sends this form on to the product's own path.
    if let ["collections", _, "products", _] = segments[..] {
        segments.drain(..2);
    }
    Some(format!("/{}", segments.join("/"))).filter(|key| key.len() <= MAX_BYTES && !key.contains(char::is_control))
}

/// Parses a path or an http(s) URL as a browser does. Refuses a path that a browser would read as another host.
pub fn parse(address: &str) -> Option<Url> {
    if address.starts_with("//") || address.contains(|c: char| c.is_control() || c == '\\') {
        return None;
    }
    if address.starts_with('/') {
        return Url::parse(&format!("http://shop.invalid{address}")).ok().filter(|url| !url.path().starts_with("//"));
    }
    let url = Url::parse(address).ok().filter(|_| address.contains("://"))?;
    (matches!(url.scheme(), "http" | "https") && url.username().is_empty() && url.password().is_none()).then_some(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_path_have_one_key() {
        for from in ["/käse/alt", " /K%C3%84SE//Alt/ ", "https://old.example/Käse/x/../alt"] {
            assert_eq!(NewRedirect::parse(from, "/").unwrap().from_path, "/käse/alt");
        }
        for from in [
            "",
            "old",
            "/",
            "/Cart/",
            "/console/x",
            "/a#b",
            "/?a=1",
            "/cart?p=1",
            "/%00",
            "/%ff",
            "https://old.example",
        ] {
            assert_eq!(NewRedirect::parse(from, "/b").unwrap_err().fields[0].field, "from", "{from}");
        }
    }

    #[test]
    fn a_target_is_safe_as_a_header() {
        assert_eq!(location("/käse?q=a b#ü").unwrap(), "/k%C3%A4se?q=a%20b#%C3%BC");
        assert_eq!(location("https://käse.example").unwrap(), "https://xn--kse-qla.example/");
        for to in [
            "",
            "b",
            "//a.example",
            "/.//a.example",
            "/\\a.example",
            "/a\r\nb",
            "javascript://a",
            "https://a@b.example",
        ] {
            assert_eq!(NewRedirect::parse("/a", to).unwrap_err().fields[0].field, "to", "{to}");
        }
    }
}
