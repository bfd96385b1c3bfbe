//! Saves and imports translations.

use cart_client::translations::ContentTranslationsApi;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{ID, InputObject};
use products_client::translations::TranslationsApi;
use service::{Caller, Error, FieldError, Permission};
use translation::{SaveTranslations, SavedTranslations, TextChange};
use uuid::Uuid;

use super::file;
use super::types::Translation;

const TRANSLATORS: &[Permission] = &[Permission::CatalogueWrite, Permission::SettingsWrite];

#[derive(InputObject)]
struct TranslationTexts {
    /// The id of a product group, category or shipping method, or a `Translation.objectId`, e.g. page:terms.
    id: ID,
    /// A language other than the shop's first, e.g. fr. The shop need not offer it yet.
    language: String,
    /// The translated name, or a page's title.
    name: Option<Option<String>>,
    /// The translated description, or a page's content, in the format of the original.
    description: Option<Option<String>>,
    /// The translations of any fields, by key.
    fields: Option<Vec<TranslationFieldInput>>,
}

/// The translation of one field.
#[derive(InputObject)]
struct TranslationFieldInput {
    /// The field's key, from `Translation.fields`.
    key: String,
    /// The translation. Without it, the stored one is removed.
    text: Option<String>,
}

/// Mutations of translations.
#[derive(Default)]
pub struct TranslationMutations;

#[mutations]
impl TranslationMutations {
    /// Translates texts of one object. Saving an outdated text again confirms it. Products, categories and options need
    /// CATALOGUE_WRITE, and other objects SETTINGS_WRITE. An omitted field keeps its translation; null or a blank text
    /// removes it.
    #[mutation(require = require_any(TRANSLATORS), returns(translation = "The object with its translations"))]
    async fn set_translation(scope: &Scope, caller: &Caller, input: TranslationTexts) -> Result<Translation, Error> {
        set(scope, caller, input).await
    }

    /// Imports all translations of a file, or none. A row without a translation changes nothing. A file has either
    /// products, categories and options (CATALOGUE_WRITE), or other objects (SETTINGS_WRITE).
    #[mutation(require = require_any(TRANSLATORS), returns(imported = "The number of translations that changed"))]
    async fn import_translations(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The language of the translations, e.g. fr.")] language: String,
        #[graphql(desc = "The text of a CSV file with the columns ID, Field and Translation, and up to 2,000 \
                             translations.")]
        file: String,
    ) -> Result<usize, Error> {
        import(scope, caller, language, &file).await
    }
}

async fn set(scope: &Scope, caller: &Caller, input: TranslationTexts) -> Result<Translation, Error> {
    let (mut paths, mut changes) = (Vec::new(), Vec::new());
    for (key, text) in [("name", input.name), ("description", input.description)] {
        if let Some(text) = text {
            paths.push(key.to_owned());
            changes.push(TextChange::new(&input.id, key, &text.unwrap_or_default()));
        }
    }
    for (index, field) in input.fields.into_iter().flatten().enumerate() {
        paths.push(format!("fields[{index}]"));
        changes.push(TextChange::new(&input.id, &field.key, &field.text.unwrap_or_default()));
    }
    if !(1..=translation::MAX_CHANGES).contains(&changes.len()) {
        return Err(Error::invalid("fields", "invalid", "give a name, a description or up to 2,000 fields"));
    }
    let at_input = |index: usize, part: &str, message: &str| {
        Some(FieldError::new(
            if part == "id" { part } else { paths.get(index)?.as_str() },
            "invalid",
            message.to_owned(),
        ))
    };
    let saved = save(scope, caller, SaveTranslations { language: input.language.clone(), changes }).await;
    Ok(Translation::new(saved.map_err(|error| relocated(error, at_input))?.first, &input.language))
}

async fn import(scope: &Scope, caller: &Caller, language: String, text: &str) -> Result<usize, Error> {
    translation::target_language(&language, scope.shop()?.language(None))?;
    let (lines, changes): (Vec<u32>, Vec<TextChange>) = file::read(text, &language)?.into_iter().unzip();
    if changes.is_empty() {
        return Ok(0);
    }
    if changes.iter().any(|change| may_be_in_catalogue(&change.id))
        && let Some(index) = changes.iter().position(|change| !may_be_in_catalogue(&change.id))
    {
        let message = "ID: not a product, category or option; other objects need a file of their own";
        return Err(Error::validation(vec![file::at_line(lines[index], message)]));
    }
    let at_line = |index: usize, part: &str, message: &str| {
        let column = match part {
            "id" => "ID",
            "key" => "Field",
            "text" => "Translation",
            _ => "Fingerprint",
        };
        Some(file::at_line(*lines.get(index)?, &format!("{column}: {message}")))
    };
    let saved = save(scope, caller, SaveTranslations { language, changes }).await;
    Ok(saved.map_err(|error| relocated(error, at_line))?.changed)
}

/// Sends changes to the service that has their objects. A UUID that the catalogue lacks may be a shipping method's.
async fn save(scope: &Scope, caller: &Caller, input: SaveTranslations) -> Result<SavedTranslations, Error> {
    if input.changes.iter().any(|change| may_be_in_catalogue(&change.id)) {
        match scope.clients.products.save_translations(caller, input.clone()).await {
            Err(error) if error.is_not_found() && caller.can(Permission::SettingsWrite) => {}
            saved => return saved,
        }
    }
    scope.clients.cart.save_content_translations(caller, input).await
}

fn may_be_in_catalogue(id: &str) -> bool {
    id.starts_with("option:") || id.parse::<Uuid>().is_ok()
}

/// Rewrites the errors of `changes[INDEX].PART` for the mutation's own input. `place` also takes the message.
fn relocated(mut error: Error, place: impl Fn(usize, &str, &str) -> Option<FieldError>) -> Error {
    for field in error.fields.iter_mut() {
        let path = field.field.strip_prefix("changes[").and_then(|rest| rest.split_once("]."));
        if let Some(moved) = path.and_then(|(index, part)| place(index.parse().ok()?, part, &field.message)) {
            *field = moved;
        }
    }
    error
}
