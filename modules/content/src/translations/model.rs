//! The translatable texts of pages, menus, sections and the settings.

use std::collections::BTreeMap;

use cart_client::pages::{MAX_MARKDOWN_CHARS, MAX_TITLE_CHARS, Page, PageKind};
use cart_client::storefront::{Menu, MenuHandle, RenderedSection, Section, SectionKind, layout_path};
use cart_client::translations::ShopTexts;
use service::Error;
use shop_settings::{FieldOwner, Shop};
use translation::TextFormat::{self, Line, Markdown, Text};
use translation::{Markup, TextChange, Texts, TranslatableKind, Translation, wording_key};

use super::names;
use crate::pages::markdown;
use crate::storefront::model::upload_path;

/// The id of the texts in the settings.
pub const SHOP_ID: &str = "shop";

/// Returns whether an object's translations are part of [`Shop::translations`].
pub fn is_shop_text(id: &str) -> bool {
    id == SHOP_ID || names::original(id).is_some()
}

/// Returns the id of a content page.
pub fn page_id(slug: &str) -> String {
    format!("page:{slug}")
}

/// Reverses [`page_id`].
pub fn page_slug(id: &str) -> Option<&str> {
    id.strip_prefix("page:")
}

/// Returns the id of a blog post.
pub fn post_id(id: uuid::Uuid) -> String {
    format!("post:{id}")
}

/// Returns the id of a menu.
pub fn menu_id(handle: MenuHandle) -> String {
    format!("menu:{handle}")
}

/// Returns the id of a page's sections.
pub fn sections_id(page: Option<&str>) -> String {
    page.map_or_else(|| "sections".to_owned(), |slug| format!("sections:{slug}"))
}

/// Renders translated Markdown like the original.
pub fn render(kind: TranslatableKind, source: &str) -> Result<Markup, Error> {
    if kind == TranslatableKind::Sections {
        return Ok(Markup { html: Some(markdown::render_with_images(source)?), plain: None });
    }
    markdown::render(source).map(|rendered| Markup { html: Some(rendered.html), plain: Some(rendered.text) })
}

/// Describes a content page.
pub fn page(slug: &str, title: &str, markdown: &str) -> Translation {
    let mut page = Translation::new(TranslatableKind::Page, page_id(slug), title);
    page.field("name", Line, MAX_TITLE_CHARS, Some(title));
    page.field("description", Markdown, MAX_MARKDOWN_CHARS, Some(markdown));
    page
}

/// Describes a blog post.
pub fn post(id: uuid::Uuid, title: &str, excerpt: Option<&str>, markdown: &str) -> Translation {
    let mut post = Translation::new(TranslatableKind::Page, post_id(id), title);
    post.field("name", Line, 255, Some(title));
    post.field("excerpt", Text, 1000, excerpt);
    post.field("description", Markdown, MAX_MARKDOWN_CHARS, Some(markdown));
    post
}

/// Translates a page. An outdated legal text is left out, so that nobody accepts terms that no longer apply.
pub fn translated_page(mut page: Page, texts: &Texts) -> Page {
    texts.replace("name", &mut page.title);
    if let Some(content) = texts.get("description")
        && (page.kind == PageKind::Other || content.translates(&page.markdown))
    {
        (page.markdown, page.text) = (content.text.clone(), content.plain());
        page.html = content.markup.html.clone().unwrap_or_default();
    }
    page
}

/// Describes a menu.
pub fn menu(handle: MenuHandle, mut menu: Menu) -> Translation {
    let mut described = Translation::new(TranslatableKind::Menu, menu_id(handle), handle.as_str());
    own_titles(&mut menu).for_each(|title| described.wording("link", Line, 100, title));
    described
}

/// Translates a menu.
pub fn translated_menu(mut menu: Menu, texts: &Texts) -> Menu {
    own_titles(&mut menu).for_each(|title| texts.reword("link", title));
    menu
}

/// The other links show the translated name of their target.
fn own_titles(menu: &mut Menu) -> impl Iterator<Item = &mut String> {
    let links = menu.items.iter_mut().flat_map(|item| std::iter::once(&mut item.link).chain(&mut item.items));
    links.filter(|link| !link.follows_name).map(|link| &mut link.title)
}

/// Describes a page's sections.
pub fn sections(page: Option<&str>, sections: Vec<RenderedSection>) -> Translation {
    let mut described = Translation::new(TranslatableKind::Sections, sections_id(page), &layout_path(page));
    for mut rendered in sections {
        for (label, format, max_length, text) in section_texts(&mut rendered.section) {
            described.wording(label, format, max_length, text);
        }
    }
    described
}

/// Rejects a translated section with an upload that its page's originals lack, because that would be deleted as unused.
pub fn check_images(originals: &[Translation], changes: &[TextChange]) -> Result<(), Error> {
    for (index, change) in changes.iter().enumerate().filter(|(_, change)| change.key.starts_with("richText.")) {
        // Saving reports an unknown object and invalid Markdown.
        let Some(page) = originals.iter().find(|original| original.id == change.id) else { continue };
        let Ok(html) = markdown::render_with_images(&change.text) else { continue };
        let is_new = |path: &&str| page.fields.iter().all(|field| !field.original.contains(*path));
        if let Some(path) = markdown::image_urls(&html).filter_map(upload_path).find(is_new) {
            let message = format!("the original does not show the uploaded image {path}");
            return Err(Error::invalid(format!("changes[{index}].text"), "invalid", message));
        }
    }
    Ok(())
}

/// Translates sections.
pub fn translated_sections(mut sections: Vec<RenderedSection>, texts: &Texts) -> Vec<RenderedSection> {
    for RenderedSection { section, html } in &mut sections {
        for (label, format, _, text) in section_texts(section) {
            let Some(entry) = texts.get(&wording_key(label, text)) else { continue };
            text.clone_from(&entry.text);
            if format == Markdown {
                html.clone_from(&entry.markup.html);
            }
        }
    }
    sections
}

/// Returns each text with its label, format and maximum length.
fn section_texts(section: &mut Section) -> Vec<(&'static str, TextFormat, usize, &mut String)> {
    let Section { kind, heading, text, image_alt, link, questions, images, .. } = section;
    let mut texts = Vec::new();
    texts.extend(heading.as_mut().map(|heading| ("heading", Line, 120, heading)));
    texts.extend(text.as_mut().map(|text| match kind {
        SectionKind::RichText => ("richText", Markdown, 20_000, text),
        _ => ("text", Text, 2000, text),
    }));
    texts.extend(image_alt.as_mut().map(|alt| ("imageAlt", Line, 512, alt)));
    texts.extend(link.as_mut().filter(|link| !link.follows_name).map(|link| ("link", Line, 100, &mut link.title)));
    for image in images {
        texts.push(("imageAlt", Line, 512, &mut image.alt));
        texts.extend(image.caption.as_mut().map(|caption| ("caption", Line, 200, caption)));
    }
    for entry in questions {
        texts.extend([("question", Line, 200, &mut entry.question), ("answer", Text, 2000, &mut entry.answer)]);
    }
    texts
}

/// Describes the texts in the settings.
pub fn shop(shop: &Shop) -> Translation {
    let mut described = Translation::new(TranslatableKind::Shop, SHOP_ID.to_owned(), &shop.name);
    for (label, format, max_length, text) in settings_texts(shop) {
        described.wording(label, format, max_length, text.unwrap_or_default());
    }
    for field in shop.fields.iter().filter(|field| field.owner != FieldOwner::Customer) {
        described.wording("fieldLabel", Line, 100, &field.label);
        field.limits.choices.iter().for_each(|choice| described.wording("fieldChoice", Line, 100, choice));
    }
    described
}

/// Returns the translations of the texts in the settings.
pub fn shop_texts(shop: &Shop, texts: &Texts) -> ShopTexts {
    let [announcement, headline, text, password_message, ..] =
        settings_texts(shop).map(|(label, _, _, text)| Some(texts.get(&wording_key(label, text?))?.text.clone()));
    ShopTexts { headline, text, announcement, password_message }
}

/// Builds [`Shop::translations`] from the stored texts, each with its language and id.
pub fn by_original(shop: &Shop, stored: &[(String, String, Texts)]) -> BTreeMap<String, BTreeMap<String, String>> {
    let settings = self::shop(shop);
    let mut languages: BTreeMap<String, BTreeMap<String, String>> = BTreeMap::new();
    for (language, id, texts) in stored {
        for field in names::original(id).map_or_else(|| settings.clone(), names::describe).fields {
            if let Some(entry) = texts.get(&field.key) {
                languages.entry(language.clone()).or_default().insert(field.original, entry.text.clone());
            }
        }
    }
    languages
}

fn settings_texts(shop: &Shop) -> [(&'static str, TextFormat, usize, Option<&str>); 7] {
    [
        ("announcement", Line, 200, shop.theme.announcement.as_deref()),
        ("heading", Line, 120, shop.home.headline.as_deref()),
        ("text", Text, 500, shop.home.text.as_deref()),
        ("passwordMessage", Text, 500, shop.password_page.message.as_deref()),
        ("bankTransferInstructions", Text, 2000, Some(shop.bank_transfer.instructions.as_str())),
        ("returnInstructions", Text, 2000, Some(shop.returns.instructions.as_str())),
        ("invoiceFooter", Text, 1000, shop.invoices.footer.as_deref()),
    ]
}
