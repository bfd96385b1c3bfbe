//! The content of the old shop, whatever its source.

use cart_client::pages::{MAX_SLUG_CHARS, PageKind};
use cart_client::posts::is_handle;
use cart_client::storefront::{MenuHandle, MenuItem};
use catalogue_files::TranslatedText;
use catalogue_values::{html, slug};
use chrono::{DateTime, Utc};
use domain::rules::is_blank;
use percent_encoding::percent_decode_str;
use service::imports::Outcome;
use unicode_normalization::UnicodeNormalization;

use super::html::Site;

pub const PAGES: &str = "/pages/";
pub const BLOGS: &str = "/blogs/";

/// The usual slugs and titles of a page to which a theme or plugin adds a contact form.
const CONTACT_PAGES: &str = "contact contact-us contactus contact-me contact-form get-in-touch kontakt kontaktformular \
    kontaktiere-uns kontaktieren-sie-uns contactez-nous nous-contacter contacto contactanos contactenos contatti \
    contattaci contato contacteer-ons neem-contact-op";

/// Everything that one job imports.
#[derive(Default)]
pub struct Listing {
    pub site: Site,
    pub items: Vec<Item>,
    pub notices: Vec<String>,
    /// [`PAGES`] and [`BLOGS`], if they were read completely.
    pub complete: Vec<&'static str>,
    /// The paths of documents that the source has, and did not send.
    pub unread: Vec<String>,
}

/// An entry of the preview and the report.
pub struct Item {
    pub line: u32,
    pub label: String,
    pub notices: Vec<String>,
    pub content: Content,
}

pub enum Content {
    LeftOut(Outcome),
    Document(Box<Document>),
    /// An imported document that the source no longer has at this path.
    Removed {
        path: String,
        successor: Option<String>,
    },
    /// A page such as the cart, for which Prost has its own.
    Replaced {
        old_paths: Vec<String>,
        target: &'static str,
    },
    Menu(MenuHandle, Vec<MenuItem>),
    Collection(Collection),
    /// Products' handles, each with its variants.
    Variants(Vec<(String, Vec<Variant>)>),
    Texts(Subject, Vec<TranslatedText>),
}

/// A page or a post.
#[derive(Default)]
pub struct Document {
    /// Its id in the source.
    pub id: String,
    /// Its path in Prost.
    pub path: String,
    pub old_paths: Vec<String>,
    pub title: String,
    pub html: String,
    /// `None` for an ordinary page, and for a post.
    pub kind: Option<PageKind>,
    pub author: Option<String>,
    pub excerpt: Option<String>,
    pub image: Option<String>,
    pub published_at: Option<DateTime<Utc>>,
}

impl Document {
    /// Whether it is the contact page. Shopify numbers a handle that is taken, as in `contact-1`.
    pub fn has_contact_form(&self) -> bool {
        let is_usual = |name: &str| {
            let slug = page_slug(name);
            CONTACT_PAGES
                .split(' ')
                .any(|usual| usual == slug.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-'))
        };
        self.path.strip_prefix(PAGES).is_some_and(|slug| is_usual(slug) || is_usual(&self.title))
    }
}

pub struct Collection {
    pub handle: String,
    pub title: String,
    pub html: String,
    pub image: Option<String>,
    /// The handles of its products, in order. `None` if they could not all be read.
    pub members: Option<Vec<String>>,
}

pub struct Variant {
    pub id: String,
    pub sku: String,
    pub options: Vec<String>,
}

/// The object of translations.
pub enum Subject {
    /// With its handle.
    Product(String),
    Collection(String),
    Page(String),
    Article(String),
    /// Every text that reads like the original, among those of this type in Shopify.
    Wording(&'static str),
}

impl Listing {
    pub fn add(&mut self, line: u32, label: impl Into<String>, content: Content) {
        self.items.push(Item { line, label: label.into(), notices: Vec::new(), content });
    }

    pub fn skip(&mut self, line: u32, label: impl Into<String>, reason: &str) {
        self.add(line, label, Content::LeftOut(Outcome::skipped(reason)));
    }

    pub fn documents(&self) -> impl Iterator<Item = &Document> {
        self.items.iter().filter_map(|item| match &item.content {
            Content::Document(document) => Some(&**document),
            _ => None,
        })
    }

    /// Adds a document under its first old path. If its path is taken, it gets its id as a suffix.
    pub fn add_document(&mut self, line: u32, mut document: Document) {
        let label = document.old_paths.first().unwrap_or(&document.path).clone();
        if is_empty(&document.html) && !document.has_contact_form() {
            let reason =
                "It has no text of its own, because a theme or an app fills it. Write it again, or redirect its URL.";
            return self.skip(line, label, reason);
        }
        if self.documents().any(|other| other.path == document.path) {
            let room = if document.path.starts_with(PAGES) { PAGES.len() + MAX_SLUG_CHARS - 21 } else { 200 };
            document.path = format!("{}-{}", cut(&document.path, room), cut(&slug::from_name(&document.id), 20));
        }
        self.add(line, label, Content::Document(Box::new(document)));
    }
}

/// Whether HTML has neither text nor media.
pub fn is_empty(source: &str) -> bool {
    !["<img", "<iframe"].iter().any(|tag| source.contains(tag))
        && html::to_text(source).is_ok_and(|text| text.is_empty())
}

/// Identifies a policy by its wording, which is all that Shopify's storefront and its translations both have.
pub fn policy_id(source: &str) -> String {
    html::to_text(source).unwrap_or_default().nfc().filter(|c| c.is_alphanumeric()).collect()
}

pub fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().to_lowercase()
}

/// The slug of a page, which has only ASCII characters. One in another script is replaced by its hash.
pub fn page_slug(handle: &str) -> String {
    let handle = decoded(handle);
    let spelled = handle.replace('ä', "ae").replace('ö', "oe").replace('ü', "ue").replace('ß', "ss");
    let ascii: String = spelled.nfd().filter(char::is_ascii).collect();
    if !ascii.contains(|c: char| c.is_ascii_alphanumeric()) {
        return format!("page-{}", translation::fingerprint(&handle));
    }
    cut(&slug::from_name(&ascii), MAX_SLUG_CHARS)
}

/// The name of a blog or post in its URL.
pub fn post_slug(handle: &str) -> String {
    Some(decoded(handle))
        .filter(|slug| is_handle(slug) && !slug.is_empty())
        .unwrap_or_else(|| slug::from_name(&decoded(handle)))
}

/// The start of a text, on one line.
pub fn cut(text: &str, chars: usize) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !is_blank(word));
    String::from_iter(Vec::from_iter(words).join(" ").chars().take(chars)).trim_end().to_owned()
}

/// The text of a summary, unless it only repeats the start of the content.
pub fn excerpt(summary: &str, content: &str) -> Option<String> {
    let (summary, content) = (cut(&html::to_text(summary).ok()?, 1000), cut(&html::to_text(content).ok()?, 1000));
    (!content.starts_with(&cut(&summary, 40))).then_some(summary)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_summary_that_shows_nothing_is_left_out() {
        for summary in ["", "\u{feff}", "<p>&#xFEFF;</p>", "<p>&nbsp;\u{200b}</p>\n<p>&shy;\u{2060}</p>"] {
            assert_eq!(excerpt(summary, "<p>We are open.</p>"), None, "{summary:?}");
            assert!(is_empty(summary), "{summary:?}");
        }
        assert_eq!(excerpt("<p>\u{feff} News</p>", "<p>We are open.</p>").as_deref(), Some("News"));
    }

    #[test]
    fn a_contact_page_is_known_by_its_slug_or_title() {
        for (path, title, expected) in [
            ("/pages/contact", "Say hello", true),
            ("/pages/contact-us-1", "", true),
            ("/pages/hello", "Contáctanos", true),
            ("/pages/contact-lenses", "Contact lenses", false),
            ("/pages/contact-information", "Contact information", false),
            ("/blogs/news/contact", "Contact", false),
        ] {
            let document = Document { path: path.to_owned(), title: title.to_owned(), ..Document::default() };
            assert_eq!(document.has_contact_form(), expected, "{path}");
        }
    }
}
