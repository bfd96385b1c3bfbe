//! GraphQL types of translations.

use graphql::{ID, SimpleObject};
use translation::{TranslatableKind, TranslationField, TranslationStatus};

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

impl Translation {
    /// Converts a service's response.
    pub fn new(found: translation::Translation, language: &str) -> Translation {
        let text = |key: &str| found.fields.iter().find(|field| field.key.starts_with(key))?.text.clone();
        Translation {
            status: found.status(),
            name: text("name"),
            description: text("description"),
            object_id: found.id.into(),
            language: language.to_lowercase(),
            kind: found.kind,
            title: found.title,
            fields: found.fields,
        }
    }
}
