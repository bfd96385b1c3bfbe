//! Product lookup for the cart: tries an in-memory cache, then the local read model, then the products service.

mod model;
pub(crate) mod repository;

use std::collections::HashMap;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use database::{Connection, Database, Lookup};
use domain::{CorrelationId, Language, Market, ProductId};
use moka::sync::Cache;
use products_client::{Category, MAX_IDS, Product, ProductsApi};
use service::{Caller, Error};
use uuid::Uuid;

pub use self::model::{CatalogueProduct, ProductDetails};

/// Maximum number of products in the in-memory cache.
const CACHED: u64 = 10_000;
/// Time to live of a cache entry. Another process may have consumed a change, so writes that use a cached product check
/// its version.
const CACHED_FOR: Duration = Duration::from_secs(60);
/// Number of products that the backfill refreshes at once.
const BACKFILL_BATCH: i64 = 100;
/// Timeout of a call to the products service whose result a request can do without.
const OPTIONAL_TIMEOUT: Duration = Duration::from_secs(2);

/// Limits the wait for a call whose result a request can do without.
pub async fn promptly<T>(call: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    tokio::time::timeout(OPTIONAL_TIMEOUT, call).await.map_err(Error::unavailable)?
}

/// The cart's read model of the catalogue, with an in-memory cache. Cheap to clone.
#[derive(Clone)]
pub struct Catalogue {
    database: Database,
    pub(crate) api: Arc<dyn ProductsApi>,
    table: Lookup<ProductId, CatalogueProduct, Error>,
    cache: Cache<ProductId, Arc<CatalogueProduct>>,
}

impl Catalogue {
    /// Creates the lookup on `database`. Products missing from the read model are fetched from `api`.
    pub fn new(database: Database, api: Arc<dyn ProductsApi>) -> Catalogue {
        let cache = Cache::builder().max_capacity(CACHED).time_to_live(CACHED_FOR).build();
        let table = Lookup::new(database.clone(), |db, ids| Box::pin(repository::find_each(db, ids)));
        Catalogue { database, api, table, cache }
    }

    /// Finds a product, possibly in a stale version. `None` if it is deleted or never existed. Do not call this inside
    /// a transaction: it may call the products service.
    pub async fn find(&self, caller: &Caller, id: ProductId) -> Result<Option<Arc<CatalogueProduct>>, Error> {
        if let Some(copy) = self.cache.get(&id) {
            return Ok(Some(copy).filter(|copy| !copy.deleted));
        }
        match self.table.find(id).await? {
            Some(copy) => Ok(Some(self.cache(copy)).filter(|copy| !copy.deleted)),
            None => self.fetch(caller, id).await,
        }
    }

    /// Reads a product from the read model, even a deleted one, and refreshes its cache entry.
    pub async fn reread(&self, db: &Connection, id: ProductId) -> Result<Option<Arc<CatalogueProduct>>, Error> {
        Ok(repository::find(db, id).await?.map(|copy| self.cache(copy)))
    }

    fn cache(&self, copy: CatalogueProduct) -> Arc<CatalogueProduct> {
        let copy = Arc::new(copy);
        self.cache.insert(copy.id, Arc::clone(&copy));
        copy
    }

    /// Fetches all categories from the products service. Do not call this inside a transaction.
    pub async fn categories(&self, caller: &Caller) -> Result<Vec<Category>, Error> {
        self.api.all_categories(caller).await
    }

    /// Asks the products service for those of these products that are on sale now, at their base prices and in the
    /// caller's language.
    pub async fn on_sale(
        &self,
        caller: &Caller,
        ids: &[ProductId],
    ) -> Result<HashMap<ProductId, (CatalogueProduct, ProductDetails)>, Error> {
        let found = if ids.is_empty() { Vec::new() } else { self.api.products_by_ids(caller, ids).await? };
        Ok(found.into_iter().filter(|product| !product.draft).map(|product| (product.id, copy_of(product))).collect())
    }

    /// Asks the products service for the details of these products. An admin `caller` also gets those of drafts.
    pub async fn details(
        &self,
        caller: &Caller,
        ids: &[ProductId],
    ) -> Result<HashMap<ProductId, ProductDetails>, Error> {
        let found = if ids.is_empty() { Vec::new() } else { self.api.products_by_ids(caller, ids).await? };
        Ok(found.into_iter().map(|product| (product.id, copy_of(product).1)).collect())
    }

    /// Fetches products in a language. A failure returns none, because it must not stop a checkout.
    pub async fn translated(
        &self,
        caller: &Caller,
        language: Language,
        ids: &[ProductId],
    ) -> HashMap<ProductId, CatalogueProduct> {
        let visitor = Caller::anonymous(caller.correlation_id).in_market(Market::default(), Some(language));
        let found = promptly(self.on_sale(&visitor, ids)).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "could not fetch translated names; the order keeps the stored ones");
            HashMap::new()
        });
        found.into_iter().map(|(id, (product, _))| (id, product)).collect()
    }

    /// Evicts these products from the in-memory cache.
    pub fn forget(&self, ids: impl IntoIterator<Item = ProductId>) {
        for id in ids {
            self.cache.invalidate(&id);
        }
    }

    /// Fetches and stores the details of these products. Deleted products and drafts cannot be bought, so their stored
    /// details are accepted. Do not call this inside a transaction: it calls the products service.
    pub async fn refresh(&self, caller: &Caller, ids: &[ProductId]) -> Result<(), Error> {
        for ids in ids.chunks(MAX_IDS) {
            // Read first: a product that is missing from the response may be published again a moment later.
            let mut missing = {
                let db = self.database.read().await?;
                repository::find_each(&db, ids).await?
            };
            let mut found = self.api.products_by_ids(&untranslated(caller), ids).await?;
            found.sort_by_key(|product| product.id);
            found.dedup_by_key(|product| product.id);
            for product in &found {
                missing.remove(&product.id);
            }
            if !found.is_empty() {
                let rows: Vec<_> = found.into_iter().map(copy_of).collect();
                self.database
                    .write_statement(move |db| {
                        Box::pin(async move { Ok::<_, Error>(repository::put(db, &rows).await?) })
                    })
                    .await?;
                self.forget(ids.iter().copied());
            }
            if !missing.is_empty() {
                let seen: Vec<_> = missing.values().map(|copy| (copy.id, copy.version)).collect();
                self.database
                    .write_statement(move |db| {
                        Box::pin(async move { Ok::<_, Error>(repository::settle(db, &seen).await?) })
                    })
                    .await?;
            }
        }
        Ok(())
    }

    /// Refreshes every product whose details are stale, and returns their number.
    pub async fn backfill(&self) -> Result<usize, Error> {
        let caller = Caller::anonymous(CorrelationId::new());
        let (mut after, mut refreshed) = (ProductId(Uuid::nil()), 0);
        loop {
            let ids = {
                let db = self.database.read().await?;
                repository::stale(&db, after, BACKFILL_BATCH).await?
            };
            let Some(&last) = ids.last() else { return Ok(refreshed) };
            self.refresh(&caller, &ids).await?;
            after = last;
            refreshed += ids.len();
        }
    }

    async fn fetch(&self, caller: &Caller, id: ProductId) -> Result<Option<Arc<CatalogueProduct>>, Error> {
        let Some(product) =
            self.api.products_by_ids(&untranslated(caller), &[id]).await?.into_iter().find(|found| found.id == id)
        else {
            return Ok(None);
        };
        let row = copy_of(product);
        let copy = row.0.clone();
        self.database
            .write_statement(move |db| Box::pin(async move { Ok::<_, Error>(repository::put(db, &[row]).await?) }))
            .await?;
        Ok(Some(self.cache(copy)).filter(|copy| !copy.deleted))
    }
}

/// The read model serves all shoppers, so it holds the stored texts.
fn untranslated(caller: &Caller) -> Caller {
    caller.in_market(Market::default(), None)
}

fn copy_of(product: Product) -> (CatalogueProduct, ProductDetails) {
    let (price, weight_grams) = (product.base_prices().price, product.shipping_grams());
    let details = ProductDetails {
        group_id: Some(product.group_id),
        category_ids: product.category_ids,
        tax_class: product.tax_class,
        shipping_class: product.shipping_class,
        weight_grams,
        needs_no_shipping: !product.requires_shipping,
        on_sale: false,
        rules: product.rules.clone(),
    };
    let copy = CatalogueProduct {
        id: product.id,
        name: product.name,
        sku: product.sku,
        price,
        image_url: product.image_url,
        version: product.version,
        deleted: product.draft,
        rules: product.rules,
    };
    (copy, details)
}
