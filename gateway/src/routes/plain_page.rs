//! The frame of the pages that work without scripts and without the storefront.

use axum::http::StatusCode;
use axum::http::header::CONTENT_SECURITY_POLICY;
use axum::response::{Html, IntoResponse, Response};
use domain::Language;
use shop_settings::Shop;

/// The only inline content is this module's stylesheet. A `form-action` would block the storefront's redirects.
const POLICY: &str =
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' https:; base-uri 'none'; frame-ancestors 'none'";

const STYLE: &str = "\
    :root{color-scheme:light dark;font:1rem/1.5 system-ui,sans-serif}\
    main{max-width:26rem;margin:2rem auto;padding:0 1rem;overflow-wrap:anywhere}\
    h1{font-size:1.5rem;margin-bottom:0}\
    .test,[role=alert]{padding:.75rem 1rem;border-radius:.5rem;background:#fef3c7;color:#713f12}\
    [role=alert]{background:#fee2e2;color:#7f1d1d}\
    .amount{font-size:2rem;font-weight:700;margin:.5rem 0 1.5rem}\
    button{display:block;width:100%;min-height:3rem;margin:.75rem 0;border:1px solid #6b7280;border-radius:.5rem;\
    font:inherit;font-weight:600;background:Canvas;color:CanvasText;cursor:pointer}\
    button[value=pay]{background:#1d4ed8;border-color:#1d4ed8;color:#fff}\
    a{display:inline-block;padding:.75rem 0}";

/// Returns a page. `title` and `content` are HTML.
pub fn page(status: StatusCode, shop: &Shop, language: Language, title: &str, content: &str) -> Response {
    let (tag, name) = (language.as_str(), escape(&shop.name));
    let html = format!(
        r#"<!doctype html>
<html lang="{tag}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>{title} · {name}</title>
<style>{STYLE}</style>
</head>
<body><main><h1>{title}</h1><p>{name}</p>{content}</main></body>
</html>
"#
    );
    (status, [(CONTENT_SECURITY_POLICY, POLICY)], Html(html)).into_response()
}

/// Escapes text for an element's content, or for an attribute in double quotes.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
