//! Rules for saving a page.

use cart_client::pages::{MAX_PAGES, Page, PageKind, PageSummary, SavePage, invalid_slug, is_slug};
use service::Error;

/// Checks the slug, and that title and content are not blank. Errors: 422.
pub fn check_input(slug: &str, input: &SavePage) -> Result<(), Error> {
    if !is_slug(slug) {
        return Err(invalid_slug());
    }
    if input.title.trim().is_empty() || input.title.contains(char::is_control) {
        return Err(Error::invalid("title", "invalid", "must be one line of text"));
    }
    if input.markdown.trim().is_empty() {
        return Err(Error::invalid("markdown", "invalid", "must not be blank"));
    }
    Ok(())
}

/// Checks that a page may be saved, given all of the shop's `pages`. Errors: 409.
pub fn check_save(pages: &[PageSummary], slug: &str, input: &SavePage) -> Result<(), Error> {
    let current = pages.iter().find(|page| page.slug == slug).map(|page| page.version);
    if current.is_some() && input.expected_version.is_none() {
        return Err(Error::conflict("page_exists", "another page has this slug"));
    }
    if current != input.expected_version {
        return Err(Error::conflict("page_changed", "the page was changed or deleted since it was read"));
    }
    if input.kind != PageKind::Other && pages.iter().any(|page| page.kind == input.kind && page.slug != slug) {
        return Err(Error::conflict("page_kind_taken", "the shop already has a page of this kind"));
    }
    if current.is_none() && pages.len() >= MAX_PAGES {
        return Err(Error::conflict("too_many_pages", "a shop has at most 250 pages"));
    }
    Ok(())
}

/// Returns whether saving `input` would leave the page as it is.
pub fn is_unchanged(page: &Page, input: &SavePage) -> bool {
    (page.title.as_str(), page.kind, page.published, &page.markdown)
        == (input.title.trim(), input.kind, input.published, &input.markdown)
}
