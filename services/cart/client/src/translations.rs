//! Translations of pages, menus, sections, shipping methods and the texts in the settings.

use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use translation::{SaveTranslations, SavedTranslations, TranslatedLanguages, Translation, TranslationFilter};

use crate::CartClient;

/// Edits the content's translations. Shoppers get them from the usual reads, with the header `Prost-Language`.
#[service::api(client = CartClient, tag = "translations")]
pub trait ContentTranslationsApi: Send + Sync {
    /// Lists pages, menus, sections, shipping methods or the shop's texts with their translations ({access}).
    #[get("/content-translations", staff(SettingsRead))]
    async fn list_content_translations(
        &self,
        caller: &Caller,
        filter: &TranslationFilter,
        page: &PageQuery,
    ) -> Result<Page<Translation>, Error>;

    /// Changes translations of content in one transaction ({access}).
    #[patch("/content-translations", staff(SettingsWrite), errors(404 = "`translatable_not_found`"))]
    async fn save_content_translations(
        &self,
        caller: &Caller,
        input: SaveTranslations,
    ) -> Result<SavedTranslations, Error>;

    /// Lists the languages in which the content has a translation.
    #[get("/content-translations/languages", public)]
    async fn content_languages(&self, caller: &Caller) -> Result<TranslatedLanguages, Error>;

    /// Reads the translations of the texts in the settings, in the language of `Prost-Language`.
    #[get("/shop-texts", public)]
    async fn shop_texts(&self, caller: &Caller) -> Result<ShopTexts, Error>;
}

/// Translations of the texts in the settings. A text without one is null.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShopTexts {
    /// The home page's headline.
    pub headline: Option<String>,
    /// The text below the headline.
    pub text: Option<String>,
    /// The text of the bar above the header.
    pub announcement: Option<String>,
    /// The text of the password page.
    pub password_message: Option<String>,
}
