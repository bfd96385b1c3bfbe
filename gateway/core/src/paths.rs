//! Canonical paths of the storefront's pages.

use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use products_client::{Category, Product, ProductGroup};

/// Characters that are escaped in a path segment.
const SEGMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-');

/// Returns a URL as the value of a `Location` header, which must be ASCII. Browsers decode a host too.
pub fn location(url: &str) -> String {
    utf8_percent_encode(url, CONTROLS).to_string()
}
/// Maximum length of a slug, in characters.
const MAX_SLUG_CHARS: usize = 255;

/// Decodes a path segment; `None` if nothing can have it as its slug.
pub fn decoded(slug: &str) -> Option<String> {
    let slug = percent_decode_str(slug).decode_utf8().ok()?;
    let is_possible = (1..=MAX_SLUG_CHARS).contains(&slug.chars().count()) && !slug.contains(char::is_control);
    is_possible.then(|| slug.into_owned())
}

/// Returns the canonical path of a product.
pub fn product_path(group: &ProductGroup) -> String {
    format!("/products/{}", utf8_percent_encode(&group.slug, SEGMENT))
}

/// Returns the path of a product with this variant chosen.
pub fn variant_path(group: &ProductGroup, variant: &Product) -> String {
    let path = product_path(group);
    if group.options.is_empty() { path } else { format!("{path}?variant={}", variant.id) }
}

/// Returns the canonical path of a category. One from a products service of 0.2.0 has no slug.
pub fn category_path(category: &Category) -> String {
    match category.slug.as_str() {
        "" => format!("/products?category={}", category.id),
        slug => format!("/collections/{}", utf8_percent_encode(slug, SEGMENT)),
    }
}

/// Returns the canonical path of a blog.
pub fn blog_path(blog: &str) -> String {
    format!("/blogs/{}", utf8_percent_encode(blog, SEGMENT))
}

/// Returns the canonical path of a blog post.
pub fn post_path(blog: &str, slug: &str) -> String {
    format!("{}/{}", blog_path(blog), utf8_percent_encode(slug, SEGMENT))
}

/// Returns the canonical path of a content page, whose slug needs no escaping.
pub fn page_path(slug: &str) -> String {
    format!("/pages/{slug}")
}
