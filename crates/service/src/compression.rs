//! Response compression, for clients that accept gzip.

use axum::Router;
use axum::http::header::SET_COOKIE;
use axum::http::{Extensions, HeaderMap, StatusCode, Version};
use tower_http::compression::CompressionLayer;
use tower_http::compression::predicate::{NotForContentType, Predicate, SizeAbove};

/// Smaller responses fit in one packet whether compressed or not.
const WORTHWHILE_BYTES: u64 = 1024;

/// Response extension that marks a response as containing a token, which disables compression.
///
/// Such a response also echoes client input, such as the email address. Its compressed length would leak information
/// about the token to an eavesdropper (BREACH). No other response contains a secret: cookies and `Authorization` are
/// never echoed.
#[derive(Clone, Copy, Debug)]
pub struct HoldsToken;

/// Adds compression of text responses (JSON, HTML, SVG), except those that are marked [`HoldsToken`] or set a cookie.
pub fn compressed(router: Router) -> Router {
    let worthwhile = SizeAbove::new(WORTHWHILE_BYTES)
        .and(NotForContentType::IMAGES) // all but SVG are compressed already
        .and(NotForContentType::const_new("font/"))
        .and(NotForContentType::const_new("application/octet-stream")) // a download needs its length and ranges
        .and(NotForContentType::SSE)
        .and(holds_no_token);
    router.layer(CompressionLayer::new().compress_when(worthwhile))
}

fn holds_no_token(_: StatusCode, _: Version, headers: &HeaderMap, extensions: &Extensions) -> bool {
    extensions.get::<HoldsToken>().is_none() && !headers.contains_key(SET_COOKIE)
}
