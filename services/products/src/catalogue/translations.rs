//! Handlers for translations of products, categories and options. See ADR 58 in `docs/adr`.

mod model;
mod reads;
pub mod repository;

use database::Connection;
use products_client::ProductsClient;
use products_client::translations::TranslationsApi;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, validate};
use shop_settings::Shop;
use translation::{
    SaveTranslations, SavedTranslations, TranslatableKind, TranslatedLanguages, Translation, TranslationFilter,
    target_language,
};
use uuid::Uuid;

pub use self::reads::TranslationCaches;
use crate::Products;
use crate::cached::{CATALOGUE, CATEGORIES};

#[async_methods]
impl TranslationsApi for Products {
    async fn list_translations(
        &self,
        _caller: &Caller,
        filter: &TranslationFilter,
        page: &PageQuery,
    ) -> Result<Page<Translation>, Error> {
        validate(filter)?;
        let language = target_language(&filter.language, self.config.shop.get().language(None))?;
        let (mut after, mut found) = (page.after::<String>()?, Vec::new());
        let db = self.database.read().await?;
        while found.len() <= usize::from(page.limit()?) {
            let batch = originals_after(&db, &self.config.shop.get(), filter, after.as_deref()).await?;
            let Some(last) = batch.last() else { break };
            after = Some(last.id.clone());
            found.extend(translation::matching(&db, language, filter, batch).await?);
        }
        Page::new(page, found, |translation| translation.id.clone())
    }

    async fn save_translations(&self, caller: &Caller, input: SaveTranslations) -> Result<SavedTranslations, Error> {
        validate(&input)?;
        let language = target_language(&input.language, self.config.shop.get().language(None))?;
        let operation = Operation::new(ProductsClient::SAVE_TRANSLATIONS, caller, None, &input)?;
        let (cache, shop) = (self.cached.backend.clone(), self.config.shop.get());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let originals = repository::by_ids(tx, &shop, &input.ids()).await?;
                let saved = translation::save(tx, language, originals, input, model::render).await?;
                tx.keep_until_end(cache.changing(vec![CATEGORIES, CATALOGUE]).await);
                Ok(saved)
            })
        })
        .await
    }

    async fn translated_languages(&self, _caller: &Caller) -> Result<TranslatedLanguages, Error> {
        Ok(TranslatedLanguages { languages: self.languages_in_use().await?.to_vec() })
    }
}

/// Reads the next batch of objects, in the order of their ids.
async fn originals_after(
    db: &Connection,
    shop: &Shop,
    filter: &TranslationFilter,
    after: Option<&str>,
) -> Result<Vec<Translation>, Error> {
    let invalid = || Error::bad_request("invalid_cursor", "the cursor is invalid; use a cursor returned by this list");
    let id = || after.map_or(Ok(Uuid::nil()), str::parse).map_err(|_| invalid());
    let wanted = filter.q.as_deref().and_then(|text| text.parse::<Uuid>().ok());
    match filter.kind {
        TranslatableKind::Product if wanted.is_some() => {
            let ids: Vec<String> = wanted.filter(|_| after.is_none()).iter().map(Uuid::to_string).collect();
            Ok(repository::by_ids(db, shop, &ids)
                .await?
                .into_iter()
                .filter(|found| found.kind == filter.kind)
                .collect())
        }
        TranslatableKind::Product => repository::products_after(db, shop, id()?).await,
        TranslatableKind::Category => repository::categories_after(db, id()?).await,
        TranslatableKind::Option => {
            let text = after.map_or(Some(""), model::option_text).filter(|text| !text.contains('\0'));
            repository::options(db, shop, text.ok_or_else(invalid)?, None).await
        }
        _ => Err(Error::invalid("kind", "invalid", "must be product, category or option")),
    }
}
