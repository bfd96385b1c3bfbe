//! Rules for saving and showing sections.

use cart_client::storefront::SectionKind::{
    CategoryTiles, Faq, Gallery, Hero, ImageWithText, LatestPosts, Logos, PageContent, ProductRow, Reviews, RichText,
};
use cart_client::storefront::{CATEGORY_PAGES, PRODUCT_PAGES, RenderedSection, Section, SectionKind};
use products_client::{UPLOADS, is_upload_name};
use service::Error;

use crate::pages::markdown;

/// Maximum length of a section's plain text, in characters.
const MAX_TEXT_CHARS: usize = 2_000;
/// Maximum number of uploads in all sections. Every process reads their list with the settings.
const MAX_UPLOADS: i32 = 500;

/// Returns the revision of a save. Errors: 409 `content_changed`.
pub fn next_revision(current: i32, expected: Option<i32>) -> Result<i32, Error> {
    if expected.is_some_and(|expected| expected != current) {
        return Err(Error::conflict("content_changed", "the menu or page has changed since it was read"));
    }
    Ok(current + 1)
}

/// Checks that product and category pages place their own content once, and other pages never. Errors: 422.
pub fn check_content(page: Option<&str>, sections: &[Section]) -> Result<(), Error> {
    let wanted = usize::from(matches!(page, Some(PRODUCT_PAGES | CATEGORY_PAGES)));
    if sections.iter().filter(|section| section.kind == PageContent).count() != wanted {
        let message = "@product and @category have exactly one section for the page's content, and other pages none";
        return Err(Error::invalid("sections", "invalid", message));
    }
    Ok(())
}

/// Checks sections, and renders their rich text. Errors: 422.
pub fn render(sections: Vec<Section>) -> Result<Vec<RenderedSection>, Error> {
    let render = |(index, mut section): (usize, Section)| {
        let invalid = |field: &str, message: &str| {
            Error::invalid(format!("sections[{index}].{field}"), "invalid", message.to_owned())
        };
        for text in [&mut section.heading, &mut section.text, &mut section.image_url, &mut section.image_alt] {
            text.take_if(|text| text.trim().is_empty());
        }
        for image in &mut section.images {
            image.caption.take_if(|text| text.trim().is_empty());
        }
        if let Some((field, message)) = problem(&section) {
            return Err(invalid(field, message));
        }
        let html = section.text.as_deref().filter(|_| section.kind == RichText).map(markdown::render_with_images);
        let in_text =
            |error: Error| invalid("text", error.fields.first().map_or(&error.message, |field| &field.message));
        Ok(RenderedSection { html: html.transpose().map_err(in_text)?, section })
    };
    sections.into_iter().enumerate().map(render).collect()
}

/// Returns the first field that does not suit the section's kind, and why.
fn problem(section: &Section) -> Option<(&'static str, &'static str)> {
    let Section { kind, category_ids, product_ids, .. } = section;
    let fields: [(&str, bool, &[SectionKind]); 10] = [
        ("image_url", section.image_url.is_some(), &[Hero, ImageWithText]),
        ("image_alt", section.image_alt.is_some(), &[Hero, ImageWithText]),
        ("mirrored", section.mirrored, &[Hero, ImageWithText, ProductRow]),
        ("link", section.link.is_some(), &[Hero, ImageWithText, ProductRow]),
        ("limit", section.limit.is_some(), &[ProductRow, CategoryTiles, Reviews, LatestPosts]),
        ("category_ids", !category_ids.is_empty(), &[ProductRow, CategoryTiles]),
        ("product_ids", !product_ids.is_empty(), &[Hero, ProductRow]),
        ("questions", !section.questions.is_empty(), &[Faq]),
        ("focal_point", section.focal_point.is_some(), &[Hero, ImageWithText]),
        ("images", !section.images.is_empty(), &[Gallery, Logos]),
    ];
    if let Some((field, ..)) = fields.iter().find(|(_, is_set, kinds)| *is_set && !kinds.contains(kind)) {
        return Some((field, "does not apply to this kind of section"));
    }
    if *kind == PageContent && (section.hidden || section.heading.is_some() || section.text.is_some()) {
        return Some(("kind", "the page's content cannot be hidden, and has no heading or text"));
    }
    if *kind == ProductRow && category_ids.len() > usize::from(product_ids.is_empty()) {
        return Some(("category_ids", "a product row shows either one category or chosen products"));
    }
    let is_long = section.text.as_ref().is_some_and(|text| domain::rules::length(text) > MAX_TEXT_CHARS);
    (is_long && *kind != RichText).then_some(("text", "must have at most 2,000 characters"))
}

/// Returns the URLs of the uploads that sections show.
pub fn uploads(sections: &[RenderedSection]) -> Vec<&str> {
    let images = sections.iter().filter_map(|rendered| rendered.section.image_url.as_deref());
    let in_text = sections.iter().filter_map(|rendered| rendered.html.as_deref()).flat_map(markdown::image_urls);
    let listed = sections.iter().flat_map(|rendered| &rendered.section.images).map(|image| image.url.as_str());
    images.chain(listed).chain(in_text).filter_map(upload_path).collect()
}

/// Returns the path of an upload. Its URL can also have the shop's origin, or a size.
pub fn upload_path(url: &str) -> Option<&str> {
    url[url.find(UPLOADS)?..].split(['?', '#']).next().filter(|path| is_upload_name(&path[UPLOADS.len()..]))
}

/// Checks the number of uploads in all sections. Errors: 422.
pub fn check_uploads(count: i32) -> Result<(), Error> {
    if count > MAX_UPLOADS {
        return Err(Error::invalid(
            "sections",
            "invalid",
            format!("all sections together have at most {MAX_UPLOADS} uploaded images"),
        ));
    }
    Ok(())
}

/// Removes hidden sections, and the Markdown, which may contain comments.
pub fn for_shoppers(mut sections: Vec<RenderedSection>) -> Vec<RenderedSection> {
    sections.retain(|rendered| !rendered.section.hidden);
    for rendered in sections.iter_mut().filter(|rendered| rendered.html.is_some()) {
        rendered.section.text = None;
    }
    sections
}

#[cfg(test)]
mod tests {
    use cart_client::storefront::SectionImage;

    use super::*;

    fn section(kind: SectionKind) -> Section {
        Section { kind, ..Section::default() }
    }

    #[test]
    fn only_product_and_category_pages_place_their_content_and_do_so_once() {
        for (page, allowed) in [(None, 0), (Some("product"), 0), (Some(PRODUCT_PAGES), 1), (Some(CATEGORY_PAGES), 1)] {
            for count in 0..3 {
                assert_eq!(check_content(page, &vec![section(PageContent); count]).is_ok(), count == allowed);
            }
        }
        assert!(render(vec![Section { hidden: true, ..section(PageContent) }]).is_err());
    }

    #[test]
    fn a_gallery_keeps_its_uploads() {
        let url = format!("/pictures/{}.png", "a".repeat(64));
        let images = vec![SectionImage { url: url.clone(), alt: "Tea".to_owned(), ..SectionImage::default() }];
        assert!(render(vec![Section { images: images.clone(), ..section(Faq) }]).is_err());
        assert_eq!(uploads(&render(vec![Section { images, ..section(Gallery) }]).unwrap()), [url.as_str()]);
    }

    #[test]
    fn a_section_without_images_or_focal_point_is_stored_as_in_earlier_releases() {
        let stored = serde_json::json!(section(Hero));
        assert!(stored.get("images").is_none() && stored.get("focal_point").is_none());
    }
}
