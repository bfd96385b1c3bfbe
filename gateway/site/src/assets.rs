//! Static file serving for the web bundles embedded in the binary, each with its own content security policy.

use std::borrow::Cow;

use axum::http::header::{
    ACCEPT, ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, HeaderName,
    HeaderValue, IF_NONE_MATCH, VARY,
};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{Html, IntoResponse, Response};
use service::Error;

/// A file of a bundle.
pub struct WebFile {
    /// The content.
    pub bytes: Cow<'static, [u8]>,
    /// SHA-256 of the content.
    pub hash: [u8; 32],
}

/// Finds a file by its path in `web/dist`. Finds nothing in a bundle that has not been built.
#[derive(Clone, Copy)]
pub struct WebFiles(pub fn(&str) -> Option<WebFile>);

/// A web bundle: a built folder with an `index.html`.
pub(crate) struct WebBundle {
    /// Its folder in `web/dist`.
    pub folder: &'static str,
    /// The content security policy of the bundle's pages.
    pub policy: HeaderValue,
    /// The HTML page with build instructions that is served if the bundle has not been built.
    pub not_built: &'static str,
}

/// Encodings and file extensions of precompressed files, in order of preference.
const COMPRESSED: [(&str, &str); 2] = [("br", "br"), ("gzip", "gz")];

impl WebBundle {
    /// Finds a file by its path in the bundle.
    pub fn find(&self, web: WebFiles, path: &str) -> Option<WebFile> {
        // A debug build reads from disk, where `..` would lead to the other bundle.
        let stays_inside = !path.split(['/', '\\']).any(|segment| segment == "..");
        stays_inside.then(|| web.0(&format!("{}/{path}", self.folder)))?
    }

    /// Serves `index.html`, or build instructions if the bundle has not been built.
    pub fn page(&self, web: WebFiles, headers: &HeaderMap) -> Response {
        let missing = || (StatusCode::NOT_FOUND, self.own_headers("index.html"), Html(self.not_built)).into_response();
        self.file(web, "index.html", headers).unwrap_or_else(missing)
    }

    /// Serves a file, or 404 if it does not exist.
    pub fn asset(&self, web: WebFiles, path: &str, headers: &HeaderMap) -> Response {
        self.file(web, path, headers).unwrap_or_else(|| path_not_found().into_response())
    }

    /// Serves a file in the smallest encoding that the client accepts; `None` if it does not exist.
    pub fn file(&self, web: WebFiles, path: &str, headers: &HeaderMap) -> Option<Response> {
        let plain = self.find(web, path)?;
        let compressed = |(encoding, extension): (&'static str, &str)| {
            let file = accepts_encoding(headers, encoding).then(|| self.find(web, &format!("{path}.{extension}")))?;
            Some((file?, Some(encoding)))
        };
        let (file, encoding) = COMPRESSED.into_iter().find_map(compressed).unwrap_or((plain, None));
        // Asset names contain a content hash; the page's name does not.
        let cache = if path.starts_with("assets/") { "public, max-age=31536000, immutable" } else { "no-cache" };
        let etag = etag(&file.hash);
        let common = [(VARY, "accept-encoding"), (CACHE_CONTROL, cache), (ETAG, etag.as_str())];
        if is_known(headers, &etag) {
            return Some((StatusCode::NOT_MODIFIED, common).into_response());
        }
        let encoding = encoding.map(|encoding| [(CONTENT_ENCODING, encoding)]);
        Some((common, encoding, self.own_headers(path), file.bytes).into_response())
    }

    fn own_headers(&self, path: &str) -> [(HeaderName, HeaderValue); 2] {
        let content_type = HeaderValue::from_static(content_type(path));
        [(CONTENT_TYPE, content_type), (CONTENT_SECURITY_POLICY, self.policy.clone())]
    }
}

/// Returns the 404 error for an unknown path.
pub fn path_not_found() -> Error {
    Error::not_found("not_found", "no endpoint matches this path")
}

/// Whether `If-None-Match` matches this ETag. Uses weak comparison, as caches do.
pub fn is_known(headers: &HeaderMap, etag: &str) -> bool {
    fn opaque(tag: &str) -> &str {
        tag.strip_prefix("W/").unwrap_or(tag)
    }
    let known = headers.get_all(IF_NONE_MATCH).iter().filter_map(|value| value.to_str().ok());
    let mut tags = known.flat_map(|value| value.split(',')).map(str::trim);
    tags.any(|tag| tag == "*" || opaque(tag) == opaque(etag))
}

fn etag(hash: &[u8; 32]) -> String {
    hash[..16].iter().fold(String::from("\""), |text, byte| format!("{text}{byte:02x}")) + "\""
}

fn accepts_encoding(headers: &HeaderMap, wanted: &str) -> bool {
    let accepted = headers.get_all(ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    accepted.flat_map(|value| value.split(',')).any(|coding| {
        let (name, quality) = coding.split_once(';').unwrap_or((coding, ""));
        let refused = quality.trim().strip_prefix("q=").is_some_and(|q| q.trim_matches(['0', '.']).is_empty());
        name.trim().eq_ignore_ascii_case(wanted) && !refused
    })
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit_once('.').map(|(_, extension)| extension) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("webp") => "image/webp",
        Some("avif") => "image/avif",
        Some("jpg" | "jpeg") => "image/jpeg",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("woff") => "font/woff",
        Some("ttf") => "font/ttf",
        Some("json" | "map") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("txt") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

/// Whether the request accepts HTML, as a browser navigation does.
pub fn accepts_html(headers: &HeaderMap) -> bool {
    headers.get(ACCEPT).is_some_and(|accept| accept.as_bytes().windows(9).any(|text| text == b"text/html"))
}

#[cfg(test)]
mod tests {
    use super::*;

    static PART: WebBundle = WebBundle { folder: "part", policy: POLICY, not_built: "run the build" };
    static NOTHING: WebBundle = WebBundle { folder: "missing", policy: POLICY, not_built: "run the build" };
    const POLICY: HeaderValue = HeaderValue::from_static("default-src 'none'");

    fn find(path: &str) -> Option<WebFile> {
        let text = match path.strip_prefix("part/")? {
            "index.html" => "page",
            "assets/app-x1.js" => "script",
            "assets/app-x1.js.br" => "brotli",
            "assets/app-x1.js.gz" => "gzip",
            _ => return None,
        };
        let hash = std::array::from_fn(|index| text.as_bytes()[index % text.len()]);
        Some(WebFile { bytes: text.as_bytes().into(), hash })
    }

    fn headers(of: &[(HeaderName, &'static str)]) -> HeaderMap {
        of.iter().map(|(name, value)| (name.clone(), HeaderValue::from_static(value))).collect()
    }

    #[test]
    fn the_page_is_asked_for_again_and_the_files_never() {
        let page = PART.page(WebFiles(find), &HeaderMap::new());
        assert_eq!(
            (page.status(), &page.headers()[CACHE_CONTROL]),
            (StatusCode::OK, &HeaderValue::from_static("no-cache"))
        );
        assert_eq!(page.headers()[CONTENT_SECURITY_POLICY], "default-src 'none'");
        let asset = PART.asset(WebFiles(find), "assets/app-x1.js", &HeaderMap::new());
        assert_eq!(asset.headers()[CACHE_CONTROL], "public, max-age=31536000, immutable");
        assert_eq!(asset.headers()[CONTENT_TYPE], "text/javascript; charset=utf-8");
        assert_eq!(PART.asset(WebFiles(find), "assets/other.js", &HeaderMap::new()).status(), StatusCode::NOT_FOUND);
    }

    #[test]
    fn a_client_gets_the_best_form_it_takes() {
        let encoding = |accepted: &'static str| {
            let response = PART.asset(WebFiles(find), "assets/app-x1.js", &headers(&[(ACCEPT_ENCODING, accepted)]));
            assert_eq!(response.headers()[VARY], "accept-encoding");
            response.headers().get(CONTENT_ENCODING).map(|value| value.to_str().unwrap().to_owned())
        };
        assert_eq!(encoding("gzip, deflate, BR").as_deref(), Some("br"));
        assert_eq!(encoding("gzip;q=0.5, br;q=0.0").as_deref(), Some("gzip"));
        assert_eq!(encoding("identity, gzip;q=0"), None);
        let page = PART.page(WebFiles(find), &headers(&[(ACCEPT_ENCODING, "br")]));
        assert_eq!(page.headers().get(CONTENT_ENCODING), None, "there is no compressed form of it");
    }

    #[test]
    fn what_a_client_has_already_is_not_sent_again() {
        let br = PART.asset(WebFiles(find), "assets/app-x1.js", &headers(&[(ACCEPT_ENCODING, "br")]));
        let mut again = headers(&[(ACCEPT_ENCODING, "br")]);
        again.insert(IF_NONE_MATCH, br.headers()[ETAG].clone());
        assert_eq!(PART.asset(WebFiles(find), "assets/app-x1.js", &again).status(), StatusCode::NOT_MODIFIED);
        again.remove(ACCEPT_ENCODING);
        assert_eq!(
            PART.asset(WebFiles(find), "assets/app-x1.js", &again).status(),
            StatusCode::OK,
            "another form of it"
        );
    }

    #[test]
    fn a_part_that_is_not_built_says_so() {
        let page = NOTHING.page(WebFiles(find), &HeaderMap::new());
        assert_eq!(
            (page.status(), &page.headers()[CONTENT_TYPE]),
            (StatusCode::NOT_FOUND, &HeaderValue::from_static("text/html; charset=utf-8"))
        );
    }
}
