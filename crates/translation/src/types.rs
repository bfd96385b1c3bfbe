//! Requests and responses of the services that store translations.

use std::collections::BTreeSet;

use domain::Language;
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};

/// Maximum number of changes in one request.
pub const MAX_CHANGES: usize = 2000;

/// The kind of an object with translatable texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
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
    /// The texts in the shop's settings, whose id is shop. Also each name of a discount or tax and each exemption
    /// reason, with an id such as shop:VAT.
    Shop,
}

/// The state of a translation. The most urgent one sorts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum TranslationStatus {
    /// The original has changed since it was translated.
    Outdated,
    /// There is no translation, so shoppers see the original.
    Missing,
    /// The translation was saved for the current original.
    Translated,
}

/// The format of a translatable text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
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
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Translation {
    /// The id of a product group or category, or a name such as `page:terms`.
    pub id: String,
    /// The object's kind.
    pub kind: TranslatableKind,
    /// The object's name in the shop's first language.
    pub title: String,
    /// The texts.
    pub fields: Vec<TranslationField>,
}

/// One text with its translation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct TranslationField {
    /// The field's name within its object. Pass it to save a translation.
    pub key: String,
    /// The format of the original and the translation.
    pub format: TextFormat,
    /// The maximum length of the translation, in characters.
    pub max_length: usize,
    /// The text in the shop's first language.
    pub original: String,
    /// The translation; null if it is missing.
    pub text: Option<String>,
    /// The translation's state.
    pub status: TranslationStatus,
}

/// Filter of a list of translations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams, Validate, InputObject)]
#[into_params(parameter_in = Query)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "TranslationFilter")]
pub struct TranslationFilter {
    /// A language other than the shop's first, such as `fr`.
    #[garde(length(max = 35))]
    #[param(max_length = 35)]
    pub language: String,
    /// The objects' kind.
    #[param(inline)]
    pub kind: TranslatableKind,
    /// Only objects with a missing text, with an outdated text, or with neither.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub status: Option<TranslationStatus>,
    /// Only objects with this id, or whose original or translation contains this text, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200))]
    #[param(max_length = 200)]
    pub q: Option<String>,
}

/// Request to change translations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SaveTranslations {
    /// A language other than the shop's first, such as `fr`.
    #[garde(length(max = 35))]
    pub language: String,
    /// The changes. Other fields keep their translation.
    #[garde(length(min = 1, max = MAX_CHANGES), dive)]
    pub changes: Vec<TextChange>,
}

impl SaveTranslations {
    /// Returns the distinct ids of the objects.
    pub fn ids(&self) -> Vec<String> {
        self.changes.iter().map(|change| change.id.clone()).collect::<BTreeSet<_>>().into_iter().collect()
    }
}

/// A change to one translated text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct TextChange {
    /// The object's id.
    #[garde(length(chars, max = 300), custom(has_no_nul))]
    pub id: String,
    /// The field's key.
    #[garde(length(chars, max = 50), custom(has_no_nul))]
    pub key: String,
    /// The translation. A blank text removes it.
    #[garde(length(chars, max = 100_000))]
    pub text: String,
    /// The fingerprint of the original that was translated, from an export. With it, an unchanged text keeps its status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 50), custom(has_no_nul)))]
    pub fingerprint: Option<String>,
}

impl TextChange {
    /// A translation of the current original.
    pub fn new(id: &str, key: &str, text: &str) -> TextChange {
        TextChange { id: id.to_owned(), key: key.to_owned(), text: text.to_owned(), fingerprint: None }
    }
}

fn has_no_nul(text: &str, (): &()) -> garde::Result {
    if text.contains('\0') { Err(garde::Error::new("must not contain NUL characters")) } else { Ok(()) }
}

/// The result of changing translations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SavedTranslations {
    /// Number of texts that changed.
    pub changed: usize,
    /// The object of the first change.
    pub first: Translation,
}

/// The languages in which a service has a translation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TranslatedLanguages {
    /// The languages, whether or not the shop offers them.
    pub languages: Vec<Language>,
}
