//! Translations of the shop's content: the implementation of [`ContentTranslationsApi`]. See ADR 58 in `docs/adr`.

pub(super) mod model;
mod names;
pub(crate) mod repository;
pub(crate) mod shipping;

use cart_client::CartClient;
use cart_client::shipping::ShippingMethod;
use cart_client::storefront::MenuHandle;
use cart_client::translations::{ContentTranslationsApi, ShopTexts};
use database::audit::{Action, Subject};
use database::{BoxFuture, Connection, Transaction};
use domain::Language;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, validate};
use shop_settings::Shop;
use translation::{
    SaveTranslations, SavedTranslations, Texts, TranslatableKind, TranslatedLanguages, Translation, TranslationFilter,
    target_language,
};
use uuid::Uuid;

use crate::{Content, pages, settings, storefront};

const SAVE: Action = Action::named("translations.save");

type Query<'a, T> = BoxFuture<'a, Result<T, Error>>;

/// Access to the texts of the pricing rules, which the cart service owns.
#[derive(Clone, Copy)]
pub struct PricingTexts {
    /// Reads the shipping methods of all zones.
    pub methods: fn(&Connection) -> Query<'_, Vec<ShippingMethod>>,
    /// Reads the distinct names of discounts and taxes, and the exemption reasons.
    pub names: fn(&Connection) -> Query<'_, Vec<String>>,
    /// Invalidates every cached [`MethodTexts`](crate::MethodTexts), in the transaction that changes them.
    pub revise: fn(&Transaction) -> Query<'_, ()>,
}

#[async_methods]
impl ContentTranslationsApi for Content {
    async fn list_content_translations(
        &self,
        _caller: &Caller,
        filter: &TranslationFilter,
        page: &PageQuery,
    ) -> Result<Page<Translation>, Error> {
        validate(filter)?;
        let (shop, after) = (self.shop.get(), page.after::<String>()?.unwrap_or_default());
        let language = target_language(&filter.language, shop.language(None))?;
        let db = self.database.read().await?;
        let mut originals = originals(&db, &shop, self.pricing, filter.kind).await?;
        originals.retain(|original| original.id > after);
        originals.sort_by(|one, other| one.id.cmp(&other.id));
        Page::new(page, translation::matching(&db, language, filter, originals).await?, |found| found.id.clone())
    }

    async fn save_content_translations(
        &self,
        caller: &Caller,
        input: SaveTranslations,
    ) -> Result<SavedTranslations, Error> {
        validate(&input)?;
        let (shop, host) = (self.shop.get(), self.pricing);
        let language = target_language(&input.language, shop.language(None))?;
        let operation = Operation::new(CartClient::SAVE_CONTENT_TRANSLATIONS, caller, None, &input)?;
        let reason: String = format!("{language}: {}", input.ids().join(", ")).chars().take(200).collect();
        let operator = caller.operator()?.because(reason);
        let changes_settings = input.changes.iter().any(|change| model::is_shop_text(&change.id));
        let saved = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let saved = save(tx, &shop, host, language, input).await?;
                operator.record(tx, SAVE, Subject::new(Uuid::nil())).await?;
                Ok(saved)
            })
        })
        .await?;
        if changes_settings {
            settings::refresh_translations(&self.database, &self.shop).await?;
        }
        Ok(saved)
    }

    async fn content_languages(&self, _caller: &Caller) -> Result<TranslatedLanguages, Error> {
        let db = self.database.read().await?;
        Ok(TranslatedLanguages { languages: translation::repository::languages(&db).await? })
    }

    async fn shop_texts(&self, caller: &Caller) -> Result<ShopTexts, Error> {
        let db = self.database.read().await?;
        let texts = texts(&db, self.language(caller), model::SHOP_ID.to_owned()).await?;
        Ok(model::shop_texts(&self.shop.get(), &texts))
    }
}

/// Reads an object's translations; without a language there are none.
pub(super) async fn texts(db: &Connection, language: Option<Language>, id: String) -> Result<Texts, Error> {
    let Some(language) = language else { return Ok(Texts::default()) };
    Ok(translation::repository::read(db, language, &[id]).await?.into_values().next().unwrap_or_default())
}

/// Stores a version of the page for each language in which it now reads differently. The pages must be locked.
pub(super) async fn publish_page(tx: &Transaction, slug: &str) -> Result<(), Error> {
    let Some(original) = pages::repository::current(tx, slug, None).await? else { return Ok(()) };
    for language in Language::ALL {
        let Some(shown) = pages::repository::current(tx, slug, Some(language)).await? else { continue };
        let wanted = model::translated_page(original.clone(), &texts(tx, Some(language), model::page_id(slug)).await?);
        if (&wanted.title, &wanted.markdown) != (&shown.title, &shown.markdown) {
            repository::save_page(tx, language, &wanted).await?;
            let images = pages::markdown::image_urls(&wanted.html).collect();
            storefront::repository::keep_page_uploads(tx, images).await?;
        }
    }
    Ok(())
}

async fn save(
    tx: &Transaction,
    shop: &Shop,
    host: PricingTexts,
    language: Language,
    mut input: SaveTranslations,
) -> Result<SavedTranslations, Error> {
    pages::repository::lock(tx).await?;
    let methods = (host.methods)(tx).await?;
    input.changes.iter_mut().for_each(|change| shipping::resolve_method_id(&methods, change));
    let (ids, mut named) = (input.ids(), shipping::originals(&methods));
    for kind in [TranslatableKind::Page, TranslatableKind::Menu, TranslatableKind::Sections] {
        named.extend(originals(tx, shop, host, kind).await?);
    }
    if ids.iter().any(|id| model::is_shop_text(id)) {
        named.extend(originals(tx, shop, host, TranslatableKind::Shop).await?);
        settings::repository::revise(tx).await?;
    }
    named.retain(|original| ids.contains(&original.id));
    model::check_images(&named, &input.changes)?;
    let changes_rules = named.iter().any(|original| original.kind == TranslatableKind::ShippingMethod);
    let saved = translation::save(tx, language, named, input, model::render).await?;
    for id in &ids {
        if let Some(slug) = model::page_slug(id) {
            publish_page(tx, slug).await?;
        } else if let Some(post) = texts(tx, Some(language), id.clone()).await?.get("description") {
            let images = pages::markdown::image_urls(post.markup.html.as_deref().unwrap_or_default()).collect();
            storefront::repository::keep_page_uploads(tx, images).await?;
        }
    }
    if changes_rules {
        (host.revise)(tx).await?;
    }
    Ok(saved)
}

/// Reads all objects of a kind.
async fn originals(
    db: &Connection,
    shop: &Shop,
    host: PricingTexts,
    kind: TranslatableKind,
) -> Result<Vec<Translation>, Error> {
    match kind {
        TranslatableKind::Page => repository::pages(db).await,
        TranslatableKind::Sections => repository::layouts(db).await,
        TranslatableKind::Menu => {
            let mut menus = Vec::new();
            for handle in [MenuHandle::Main, MenuHandle::Footer] {
                menus.push(model::menu(handle, storefront::repository::menu(db, handle).await?));
            }
            Ok(menus)
        }
        TranslatableKind::ShippingMethod => Ok(shipping::originals(&(host.methods)(db).await?)),
        TranslatableKind::Shop => {
            Ok((host.names)(db).await?.iter().map(|name| names::describe(name)).chain([model::shop(shop)]).collect())
        }
        TranslatableKind::Product | TranslatableKind::Category | TranslatableKind::Option => {
            Err(Error::invalid("kind", "invalid", "must be page, menu, sections, shipping_method or shop"))
        }
    }
}
