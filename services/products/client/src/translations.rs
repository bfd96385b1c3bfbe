//! Translations of products, categories and options.

use service::{Caller, Error, Page, PageQuery};
use translation::{SaveTranslations, SavedTranslations, TranslatedLanguages, Translation, TranslationFilter};

use crate::ProductsClient;

/// Edits the catalogue's translations. Shoppers get them from the usual reads, with the header `Prost-Language`.
#[service::api(client = ProductsClient, tag = "translations")]
pub trait TranslationsApi: Send + Sync {
    /// Lists products, categories or options with their translations ({access}).
    #[get("/translations", staff(CatalogueRead))]
    async fn list_translations(
        &self,
        caller: &Caller,
        filter: &TranslationFilter,
        page: &PageQuery,
    ) -> Result<Page<Translation>, Error>;

    /// Changes translations of products, categories and options in one transaction ({access}).
    #[patch("/translations", staff(CatalogueWrite), errors(404 = "`translatable_not_found`"))]
    async fn save_translations(&self, caller: &Caller, input: SaveTranslations) -> Result<SavedTranslations, Error>;

    /// Lists the languages in which the catalogue has a translation.
    #[get("/translations/languages", public)]
    async fn translated_languages(&self, caller: &Caller) -> Result<TranslatedLanguages, Error>;
}
