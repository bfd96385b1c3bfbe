//! Translates the results of catalogue reads, from caches of their own.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use cache::{Backend, Cache, Limits};
use domain::Language;
use products_client::{AttributeFacets, Category, Product, ProductGroup};
use service::Error;
use translation::{Texts, repository};

use super::model::{Dictionary, group_options, option_id, variant_options};
use crate::Products;
use crate::cached::{CATALOGUE, product_tag};
use crate::catalogue::model::fields;

const LIMITS: Limits = Limits { values: 10_000, age: Duration::from_secs(5) };

/// The caches of translations.
pub struct TranslationCaches {
    /// An untranslated object has an empty entry.
    texts: Cache<Key, Texts>,
    languages: Cache<String, Vec<Language>>,
}

impl TranslationCaches {
    /// Creates empty caches.
    pub fn new(backend: &Backend) -> TranslationCaches {
        TranslationCaches {
            texts: Cache::new("translation", backend, LIMITS),
            languages: Cache::new("languages", backend, LIMITS),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct Key(Language, String);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.0, self.1)
    }
}

impl Products {
    /// Returns the language, unless it is that of the originals.
    pub(crate) fn translated_language(&self, language: Option<Language>) -> Option<Language> {
        language.filter(|language| *language != self.config.shop.get().language(None))
    }

    /// Translates variants, and the names of their components, which may be drafts.
    pub(crate) async fn translate_products(
        &self,
        language: Option<Language>,
        products: Vec<&mut Product>,
    ) -> Result<(), Error> {
        let Some(language) = self.if_in_use(language).await? else { return Ok(()) };
        let components = Vec::from_iter(products.iter().flat_map(|one| &one.components).map(|it| it.product_id));
        let components = self.cached.products.get_many(&components, product_tag, |ids| self.find_many(ids)).await?;
        let mut ids: Vec<String> = (products.iter().map(|one| &**one).chain(components.values().map(|one| &**one)))
            .flat_map(|one| variant_options(one).map(option_id).chain([one.group_id.to_string()]))
            .collect();
        let keys = fields::keys(&self.config.shop.get(), fields::has_shared_texts);
        for key in &keys {
            ids.extend(products.iter().filter_map(|one| one.metadata.get(key)).map(option_id));
        }
        let dictionary = self.dictionary(language, ids).await?;
        for product in products {
            dictionary.product(product);
            dictionary.fields(product, &keys);
            for component in &mut product.components {
                let Some(mut variant) = components.get(&component.product_id).map(|it| Product::clone(it)) else {
                    continue;
                };
                dictionary.product(&mut variant);
                component.name = variant.name;
            }
        }
        Ok(())
    }

    /// Translates groups.
    pub(crate) async fn translate_groups(
        &self,
        language: Option<Language>,
        groups: &mut [ProductGroup],
    ) -> Result<(), Error> {
        let Some(language) = self.if_in_use(language).await? else { return Ok(()) };
        let ids =
            groups.iter().flat_map(|group| group_options(group).map(option_id).chain([group.id.to_string()])).collect();
        let dictionary = self.dictionary(language, ids).await?;
        groups.iter_mut().for_each(|group| dictionary.group(group));
        Ok(())
    }

    /// Translates categories.
    pub(crate) async fn translate_categories(
        &self,
        language: Option<Language>,
        categories: &mut [Category],
    ) -> Result<(), Error> {
        let Some(language) = self.if_in_use(language).await? else { return Ok(()) };
        let ids = categories.iter().map(|category| category.id.to_string()).collect();
        let dictionary = self.dictionary(language, ids).await?;
        categories.iter_mut().for_each(|category| dictionary.category(category));
        Ok(())
    }

    /// Labels the options, tags and field values of facets.
    pub(crate) async fn translate_attributes(
        &self,
        language: Option<Language>,
        facets: &mut AttributeFacets,
    ) -> Result<(), Error> {
        let Some(language) = self.if_in_use(language).await? else { return Ok(()) };
        let mut texts: Vec<&str> = facets.tags.iter().map(|tag| tag.value.as_str()).collect();
        for option in facets.options.iter().chain(&facets.fields) {
            texts.extend(option.values.iter().map(|counted| counted.value.as_str()).chain([option.name.as_str()]));
        }
        let ids = texts.iter().copied().map(option_id).collect();
        facets.option_labels = self.dictionary(language, ids).await?.labels(texts.into_iter());
        Ok(())
    }

    /// Returns the languages that have a translation.
    pub(super) async fn languages_in_use(&self) -> Result<Arc<Vec<Language>>, Error> {
        let read = || async { repository::languages(&self.database.read().await?).await };
        self.cached.translations.languages.get_or_load(String::new(), &[CATALOGUE], read).await
    }

    /// Returns the language, unless it is that of the originals or has no translation.
    pub(crate) async fn if_in_use(&self, language: Option<Language>) -> Result<Option<Language>, Error> {
        let Some(language) = self.translated_language(language) else { return Ok(None) };
        Ok(self.languages_in_use().await?.contains(&language).then_some(language))
    }

    async fn dictionary(&self, language: Language, mut ids: Vec<String>) -> Result<Dictionary, Error> {
        ids.sort_unstable();
        ids.dedup();
        let keys: Vec<Key> = ids.into_iter().map(|id| Key(language, id)).collect();
        let found = self
            .cached
            .translations
            .texts
            .get_many(&keys, |_| CATALOGUE, |keys| self.read_texts(language, keys))
            .await?;
        Ok(Dictionary(found.into_iter().map(|(Key(_, id), texts)| (id, texts)).collect()))
    }

    async fn read_texts(&self, language: Language, keys: Vec<Key>) -> Result<Vec<(Key, Texts)>, Error> {
        let ids: Vec<String> = keys.iter().map(|Key(_, id)| id.clone()).collect();
        let mut stored = repository::read(&self.database.read().await?, language, &ids).await?;
        Ok(keys.into_iter().zip(ids).map(|(key, id)| (key, stored.remove(&id).unwrap_or_default())).collect())
    }
}
