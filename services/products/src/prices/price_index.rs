//! Price indexes: the result of a set of price lists for every product, so that SQL can sort and filter by it.
//!
//! The first read that needs an index fills it, and later reads add the products that have changed. When a list changes,
//! starts or ends, reads ask for another key. The prices that shoppers see and pay never come from here.

pub mod repository;

use database::Transaction;
use domain::{CorrelationId, ProductId};
use products_client::prices::PricesApi;
use service::{Caller, Error};

use crate::Products;
use crate::prices::price_lists::{Selection, resolve_many};
use crate::search::model::list::PriceIndex;

/// Number of products that are priced at once.
const BATCH: u16 = 5000;

impl Products {
    /// Returns a current index of these lists; `None` if the stored prices apply. Call it without holding a connection.
    pub(crate) async fn price_index(&self, selection: &Selection) -> Result<Option<PriceIndex>, Error> {
        let Some(mut key) = selection.key() else { return Ok(None) };
        // A sale can apply in all currencies. Requests must not fill an index for each that the shop does not offer.
        if selection.currency != self.config.shop.get().currency {
            let markets = self.price_markets(&Caller::anonymous(CorrelationId::new())).await?;
            if markets.lists.iter().all(|list| list.currency != selection.currency) {
                return Ok(None);
            }
        }
        let db = self.database.read().await?;
        let categories = selection.category_ids();
        if !categories.is_empty() {
            key += &repository::category_fingerprint(&db, &categories).await?;
        }
        let mut index = repository::find_ready(&db, &key).await?;
        drop(db);
        // Each step commits, so a request that times out leaves its progress to the next.
        while index.is_none() {
            // Waiting for the index's row lock instead would take the connections that orders need.
            let _turn = self.indexing.lock().await;
            let (key, selection) = (key.clone(), selection.clone());
            index = self.database.write(move |tx| Box::pin(step(tx, key, selection))).await?;
        }
        Ok(index)
    }

    /// Deletes the indexes that are no longer used.
    pub(crate) async fn prune_price_indexes(&self) -> Result<(), Error> {
        while self.database.write(|tx| Box::pin(repository::prune_one(tx))).await? {}
        Ok(())
    }
}

/// Indexes the next batch of products. After the last, adds the changed ones and returns the index.
async fn step(tx: &Transaction, key: String, selection: Selection) -> Result<Option<PriceIndex>, Error> {
    let (index, fill_after) = repository::lock(tx, &key).await?;
    if let Some(after) = fill_after {
        let ids = repository::products_after(tx, after, BATCH.into()).await?;
        add(tx, index, &selection, &ids).await?;
        let last = ids.get(usize::from(BATCH) - 1).copied();
        repository::advance(tx, index, last).await?;
        if last.is_some() {
            return Ok(None);
        }
    }
    let changed = repository::take_changes(tx, index).await?;
    add(tx, index, &selection, &changed).await?;
    if fill_after.is_some() || changed.len() > usize::from(BATCH) {
        repository::analyze(tx).await?;
    }
    Ok(Some(index))
}

async fn add(tx: &Transaction, index: PriceIndex, selection: &Selection, ids: &[ProductId]) -> Result<(), Error> {
    for batch in ids.chunks(BATCH.into()) {
        repository::store(tx, index, &resolve_many(tx, selection, batch).await?).await?;
    }
    Ok(())
}
