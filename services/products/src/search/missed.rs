//! Searches that found nothing. They are counted in memory and stored periodically, so that a search never writes.

use std::sync::PoisonError;

use products_client::ProductFilter;
use products_client::missed_searches::{MissedSearches, MissedSearchesApi};
use service::{Caller, Error, async_methods};

use super::repository;
use crate::Products;

/// Maximum number of texts between two writes.
const MAX_PENDING: usize = 200;
/// With more digits, a text may be a phone or card number.
const MAX_DIGITS: usize = 6;

#[async_methods]
impl MissedSearchesApi for Products {
    async fn missed_searches(&self, _caller: &Caller) -> Result<MissedSearches, Error> {
        self.store_missed_searches().await?;
        let shop = self.config.shop.get();
        Ok(MissedSearches {
            items: repository::list_missed(&self.database.read().await?, &shop.search_synonyms).await?,
        })
    }
}

impl Products {
    /// Counts the text of a filter without results, unless its other conditions may be the cause.
    pub(crate) fn count_missed_search(&self, filter: &ProductFilter) {
        let Some(text) = &filter.q else { return };
        let text = text.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        let conditions = ProductFilter { q: None, sort: None, grouped: None, currency: None, ..filter.clone() };
        let is_personal = text.contains('@') || text.matches(char::is_numeric).count() > MAX_DIGITS;
        if conditions != ProductFilter::default() || is_personal || !(2..=60).contains(&text.chars().count()) {
            return;
        }
        let mut pending = self.missed.lock().unwrap_or_else(PoisonError::into_inner);
        // A storefront may search after each key.
        pending.retain(|earlier, _| {
            text.strip_prefix(earlier.as_str()).is_none_or(|added| added.trim().chars().count() != 1)
        });
        if pending.len() < MAX_PENDING || pending.contains_key(&text) {
            *pending.entry(text).or_default() += 1;
        }
    }

    pub(crate) async fn store_missed_searches(&self) -> Result<(), Error> {
        let is_idle = self.missed.lock().unwrap_or_else(PoisonError::into_inner).is_empty();
        if is_idle { Ok(()) } else { self.prune_missed_searches().await }
    }

    /// Also stores the pending counts.
    pub(crate) async fn prune_missed_searches(&self) -> Result<(), Error> {
        let counts = std::mem::take(&mut *self.missed.lock().unwrap_or_else(PoisonError::into_inner));
        self.database.write(move |tx| Box::pin(repository::add_missed(tx, counts))).await
    }
}
