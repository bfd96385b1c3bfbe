//! The catalogue as one caller sees it: in their market, customer group and language.
//!
//! Products are cached with their stored values, and get the caller's prices and texts afterwards. Lists, facets and price
//! ranges depend on those, so they are cached under a [`ViewKey`].

use std::collections::HashMap;

use domain::{Language, Money, ProductGroupId, ProductId};
use products_client::{Product, ProductGroup};
use serde::Serialize;
use service::{Caller, Error};

use crate::Products;
use crate::cached::{CATALOGUE, RangeKey};
use crate::catalogue::handlers::resolved;
use crate::catalogue::model::variants::Visibility;
use crate::catalogue::repository::groups;
use crate::prices::price_lists::{Selection, resolve_many};
use crate::search::model::list::Search;

/// A caller's price lists and language.
pub struct View {
    /// The price lists that apply now.
    pub prices: Selection,
    /// `None` for the stored texts.
    pub language: Option<Language>,
    /// The revision of the settings, which define the custom fields.
    revision: i64,
}

/// The part of a cache key that separates views. Callers with the same lists and language share entries.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
pub struct ViewKey(Option<String>, &'static str, Option<Language>, i64);

impl View {
    /// Returns the view's part of a cache key.
    pub fn key(&self) -> ViewKey {
        ViewKey(self.prices.key(), self.prices.currency.code(), self.language, self.revision)
    }
}

// These methods take connections, so their callers must hold none.
impl Products {
    pub(crate) async fn view(&self, caller: &Caller) -> Result<View, Error> {
        let revision = self.config.shop.get().revision;
        Ok(View {
            revision,
            prices: self.price_selection(caller).await?,
            language: self.if_in_use(caller.language).await?,
        })
    }

    /// Completes a search for a view. It gets a price index only if its rows depend on prices.
    pub(crate) async fn search_in(&self, view: &View, search: Search) -> Result<Search, Error> {
        let search = Search { language: view.language, ..search };
        let mut search = resolved(&self.database.read().await?, search).await?;
        if let Some(words) = &mut search.words {
            self.interpret(&self.database.read().await?, words, view.language, search.visibility).await?;
        }
        if search.depends_on_prices() {
            search.prices = self.price_index(&view.prices).await?;
        }
        Ok(search)
    }

    /// Gives products the view's prices and texts.
    pub(crate) async fn show(&self, view: &View, mut products: Vec<&mut Product>) -> Result<(), Error> {
        let ids: Vec<ProductId> = products.iter().map(|product| product.id).collect();
        let prices = self.shown_prices(&view.prices, &ids).await?;
        for product in &mut products {
            let Some(shown) = prices.get(&product.id) else { continue };
            let base = product.base_prices();
            product.price = shown.price;
            product.compare_at_price = shown.compare_at_price;
            product.lowest_prior_price = shown.lowest_prior_price;
            product.price_tiers.clone_from(&shown.tiers);
            product.base = (product.base_prices() != base).then_some(base);
        }
        self.translate_products(view.language, products).await
    }

    /// Returns products with the caller's prices and texts, without the drafts that the caller may not see.
    pub(crate) async fn shown_to(&self, caller: &Caller, mut products: Vec<Product>) -> Result<Vec<Product>, Error> {
        let visibility = Visibility::of(caller);
        products.retain(|product| visibility.shows(product));
        let view = self.view(caller).await?;
        self.show(&view, products.iter_mut().collect()).await?;
        Ok(products)
    }

    /// Gives groups the caller's price ranges and texts.
    pub(crate) async fn show_groups(&self, caller: &Caller, groups: &mut [ProductGroup]) -> Result<(), Error> {
        let (view, visibility) = (self.view(caller).await?, Visibility::of(caller));
        if let Some(lists) = view.prices.key() {
            let key = |id| RangeKey(id, visibility, lists.clone());
            let keys: Vec<RangeKey> = groups.iter().map(|group| key(group.id)).collect();
            let load = |missing: Vec<RangeKey>| async {
                let ids: Vec<ProductGroupId> = missing.into_iter().map(|key| key.0).collect();
                let ranges = self.price_ranges(&view.prices, &ids, visibility).await?;
                Ok::<_, Error>(ranges.into_iter().map(|(id, range)| (key(id), range)).collect())
            };
            let ranges = self.cached.price_ranges.get_many(&keys, |_| CATALOGUE, load).await?;
            let rates =
                self.prices.rates(view.prices.country.as_deref(), self.config.shop.get().currency, view.prices.now);
            for (group, key) in groups.iter_mut().zip(&keys) {
                group.inputs.iter_mut().for_each(|input| *input = input.converted(&rates, view.prices.currency));
                if let Some(range) = ranges.get(key) {
                    (group.min_price, group.max_price) = **range;
                }
            }
        }
        self.translate_groups(view.language, groups).await
    }

    /// The lowest and highest price of each group that has a price in the selection's currency.
    async fn price_ranges(
        &self,
        selection: &Selection,
        ids: &[ProductGroupId],
        visibility: Visibility,
    ) -> Result<HashMap<ProductGroupId, (Money, Money)>, Error> {
        let db = self.database.read().await?;
        let group_of = groups::variant_ids(&db, ids, visibility).await?;
        let variants: Vec<ProductId> = group_of.keys().copied().collect();
        let mut ranges: HashMap<ProductGroupId, (Money, Money)> = HashMap::new();
        for (id, resolved) in resolve_many(&db, selection, &variants).await? {
            let price = resolved.price;
            let Some(group) = group_of.get(&id).filter(|_| price.currency() == selection.currency) else { continue };
            let (min, max) = ranges.entry(*group).or_insert((price, price));
            *min = std::cmp::min_by_key(*min, price, |price| price.minor());
            *max = std::cmp::max_by_key(*max, price, |price| price.minor());
        }
        Ok(ranges)
    }
}
