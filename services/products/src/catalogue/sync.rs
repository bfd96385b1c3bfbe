//! Synchronisation with other systems: the implementation of [`ProductSyncApi`].

mod model;
pub mod repository;

use std::collections::HashMap;

use database::Transaction;
use domain::ProductId;
use products_client::sync::{
    ProductChangePage, ProductPrivateMetadata, ProductSyncApi, SkuLookup, SkuResult, SkuUpdates,
};
use products_client::{MAX_LISTS, Product, ProductsClient};
use service::changes::ChangeQuery;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::catalogue::editor::Editor;
use crate::catalogue::handlers::check_count;
use crate::catalogue::repository::metadata;
use crate::prices::costs::repository as costs;
use crate::stock::counts;

const DEFAULT_REASON: &str = "set by SKU";

#[async_methods]
impl ProductSyncApi for Products {
    async fn products_by_sku(&self, caller: &Caller, lookup: SkuLookup) -> Result<Vec<Product>, Error> {
        validate(&lookup)?;
        let found = repository::find(&self.database.read().await?, &lookup.skus).await?;
        self.shown_to(caller, found).await
    }

    async fn update_by_sku(&self, caller: &Caller, updates: SkuUpdates) -> Result<Vec<SkuResult>, Error> {
        let editor = Editor::new(self, caller)?;
        validate(&updates)?;
        let operation = Operation::new(ProductsClient::UPDATE_BY_SKU, caller, None, &updates)?;
        if updates.items.iter().any(|item| item.on_hand.is_some()) {
            self.wait_for_backfill().await?;
        }
        idempotency::write(&self.database, operation, move |tx| Box::pin(update(tx, editor, updates))).await
    }

    async fn product_changes(&self, _caller: &Caller, query: &ChangeQuery) -> Result<ProductChangePage, Error> {
        let changed = repository::FEED.read(&self.database, query).await?;
        let db = self.database.read().await?;
        let changes = repository::changes(&db, &changed.ids).await?;
        Ok(ProductChangePage { changes, cursor: changed.cursor, has_more: changed.has_more })
    }

    async fn private_metadata(
        &self,
        _caller: &Caller,
        ids: &[ProductId],
    ) -> Result<Vec<ProductPrivateMetadata>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let db = self.database.read().await?;
        let found = metadata::private(&db, ids).await?.into_iter();
        Ok(found
            .map(|(product_id, private_metadata)| ProductPrivateMetadata { product_id, private_metadata })
            .collect())
    }
}

async fn update(tx: &Transaction, editor: Editor, updates: SkuUpdates) -> Result<Vec<SkuResult>, Error> {
    let skus: Vec<String> = updates.items.iter().map(|item| item.sku.clone()).collect();
    let products = repository::lock(tx, &skus).await?;
    let counted = updates.items.iter().any(|item| item.on_hand.is_some());
    let ids = Vec::from_iter(products.iter().filter(|_| counted).map(|product| product.id));
    let mut room = counts::repository::lock(tx, &ids).await?;
    let reason = updates.reason.as_deref().map_or(DEFAULT_REASON, str::trim);
    let stored_costs = if updates.items.iter().any(|item| item.cost.is_some()) {
        costs::current(tx, &Vec::from_iter(products.iter().map(|product| product.id))).await?
    } else {
        HashMap::new()
    };
    let plan = model::plan(&products, stored_costs, updates.items, &mut room, reason);
    costs::set(tx, &plan.costs).await?;
    repository::set_stock(tx, &plan.restocked, reason, editor.actor()).await?;
    let recounted = counts::repository::save(tx, &room, editor.actor()).await?;
    let restocked = plan.restocked.into_iter().chain(products.into_iter().filter(|it| recounted.contains(&it.id)));
    editor.write_with_stock(tx, &plan.edited, &Vec::from_iter(restocked)).await?;
    Ok(plan.results)
}
