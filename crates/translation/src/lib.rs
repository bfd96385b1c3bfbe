//! Translations of the merchant's texts. A service describes its objects as [`Translation`]s and has a table
//! `translations`; this crate checks, stores and rates the translated texts. See ADR 58 in `docs/adr`.

mod model;
pub mod repository;
mod types;

use database::{Connection, Transaction};
use domain::Language;
pub use model::{Entry, Markup, Render, Texts, fingerprint, target_language, wording_key};
use service::Error;
pub use types::{
    MAX_CHANGES, SaveTranslations, SavedTranslations, TextChange, TextFormat, TranslatableKind, TranslatedLanguages,
    Translation, TranslationField, TranslationFilter, TranslationStatus,
};

/// Adds the stored texts to `originals`, and keeps those that pass the filter.
pub async fn matching(
    db: &Connection,
    language: Language,
    filter: &TranslationFilter,
    originals: Vec<Translation>,
) -> Result<Vec<Translation>, Error> {
    let ids: Vec<String> = originals.iter().map(|original| original.id.clone()).collect();
    let mut stored = repository::read(db, language, &ids).await?;
    let translated = originals.into_iter().map(|original| {
        let texts = stored.remove(&original.id).unwrap_or_default();
        original.with_texts(&texts)
    });
    Ok(translated.filter(|translation| translation.passes(filter)).collect())
}

/// Applies all changes, or none. `originals` must include each existing object that they name.
///
/// Errors: 404 `translatable_not_found` if their only object is unknown; otherwise 422 for each invalid change.
pub async fn save(
    tx: &Transaction,
    language: Language,
    originals: Vec<Translation>,
    input: SaveTranslations,
    render: Render,
) -> Result<SavedTranslations, Error> {
    repository::lock(tx).await?;
    let stored = repository::read(tx, language, &input.ids()).await?;
    let apply = move || model::apply(&originals, stored, &input, render);
    let (texts, saved) = tokio::task::spawn_blocking(apply).await.map_err(Error::internal)??;
    repository::write(tx, language, &texts).await?;
    Ok(saved)
}
