//! GraphQL types of translations.

use graphql::{Enum, ID, InputObject, SimpleObject};

/// The kind of an object with translatable texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "translation::TranslatableKind")]
pub enum TranslatableKind {
    /// A product with all its variants. Its id is that of the product group.
    Product,
    /// A category.
    Category,
    /// An option's name or value, or a tag, in all products. Its id is option:TEXT.
    Option,
    /// A content page or blog post. Its id is page:SLUG or post:ID.
    Page,
    /// A menu. Its id is menu:main or menu:footer.
    Menu,
    /// The sections of one page. Their id is sections:SLUG, or sections for the home page.
    Sections,
    /// The shipping methods with one name. Their id is shipping:NAME.
    ShippingMethod,
    /// The texts in the shop's settings, whose id is shop. Also each name of a discount or tax and each exemption reason,
    /// with an id such as shop:VAT.
    Shop,
}

/// The state of a translation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "translation::TranslationStatus")]
pub enum TranslationStatus {
    /// There is no translation, so shoppers see the original.
    Missing,
    /// The original has changed since it was translated.
    Outdated,
    /// The translation was saved for the current original.
    Translated,
}

/// The format of a translatable text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "translation::TextFormat")]
pub enum TextFormat {
    /// One line of plain text.
    Line,
    /// Plain text with line breaks.
    Text,
    /// HTML, which is sanitised when it is saved.
    Html,
    /// CommonMark with tables.
    Markdown,
}

/// An object's texts with their translations into one language.
#[derive(SimpleObject)]
pub struct Translation {
    /// The object's id, for `setTranslation`.
    object_id: ID,
    /// The language of the translations, e.g. fr.
    language: String,
    /// The object's kind.
    kind: TranslatableKind,
    /// The object's name in the shop's first language.
    title: String,
    /// OUTDATED if any field is outdated, or else MISSING if any is missing.
    status: TranslationStatus,
    /// The translation of the field `name`.
    name: Option<String>,
    /// The translation of the field `description`.
    description: Option<String>,
    /// The fields that have an original or a translation.
    fields: Vec<TranslationField>,
}

/// One text with its translation.
#[derive(SimpleObject)]
struct TranslationField {
    /// The field's name within its object, for `setTranslation`.
    key: String,
    /// The format of the original and the translation.
    format: TextFormat,
    /// The maximum length of the translation, in characters.
    max_length: usize,
    /// The text in the shop's first language.
    original: String,
    /// The translation; null if it is missing.
    text: Option<String>,
    /// The translation's state.
    status: TranslationStatus,
}

impl Translation {
    /// Converts a service's response.
    pub fn new(found: translation::Translation, language: &str) -> Translation {
        let text = |key: &str| found.fields.iter().find(|field| field.key.starts_with(key))?.text.clone();
        let field = |translation::TranslationField { key, format, max_length, original, text, status }| {
            TranslationField { key, format: format.into(), max_length, original, text, status: status.into() }
        };
        Translation {
            status: found.status().into(),
            name: text("name"),
            description: text("description"),
            object_id: found.id.into(),
            language: language.to_lowercase(),
            kind: found.kind.into(),
            title: found.title,
            fields: found.fields.into_iter().map(field).collect(),
        }
    }
}

/// Selects translations.
#[derive(InputObject)]
pub struct TranslationFilter {
    /// A language other than the shop's first, e.g. fr.
    language: String,
    /// The objects' kind.
    kind: TranslatableKind,
    /// Only objects with a missing text, with an outdated text, or with neither.
    status: Option<TranslationStatus>,
    /// Only objects with this id, or whose original or translation contains this text, ignoring case.
    q: Option<String>,
}

impl From<TranslationFilter> for translation::TranslationFilter {
    fn from(TranslationFilter { language, kind, status, q }: TranslationFilter) -> Self {
        Self { language, kind: kind.into(), status: status.map(Into::into), q }
    }
}
