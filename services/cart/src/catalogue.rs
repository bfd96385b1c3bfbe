//! Product lookup for the cart: tries an in-memory cache, then the local read model, then the products service.

use std::sync::Arc;
use std::time::Duration;

use database::{Connection, Database, Lookup};
use events::ProductId;
use moka::sync::Cache;
use products_client::{Product, ProductsApi};
use service::{Caller, Error};

use crate::model::CatalogueProduct;
use crate::repository::products;

/// Maximum number of products in the in-memory cache.
const CACHED: u64 = 10_000;
/// Time to live of a cache entry. Another process may have consumed a change, so writes that use a cached product check
/// its version.
const CACHED_FOR: Duration = Duration::from_secs(60);

/// The cart's read model of the catalogue, with an in-memory cache. Cheap to clone.
#[derive(Clone)]
pub struct Catalogue {
    database: Database,
    api: Arc<dyn ProductsApi>,
    table: Lookup<ProductId, CatalogueProduct, Error>,
    cache: Cache<ProductId, Arc<CatalogueProduct>>,
}

impl Catalogue {
    /// Creates the lookup on `database`. Products missing from the read model are fetched from `api`.
    pub fn new(database: Database, api: Arc<dyn ProductsApi>) -> Catalogue {
        let cache = Cache::builder().max_capacity(CACHED).time_to_live(CACHED_FOR).build();
        let table = Lookup::new(database.clone(), |db, ids| Box::pin(products::find_each(db, ids)));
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
        Ok(products::find(db, id).await?.map(|copy| self.cache(copy)))
    }

    fn cache(&self, copy: CatalogueProduct) -> Arc<CatalogueProduct> {
        let copy = Arc::new(copy);
        self.cache.insert(copy.id, Arc::clone(&copy));
        copy
    }

    /// Evicts these products from the in-memory cache.
    pub fn forget(&self, ids: impl IntoIterator<Item = ProductId>) {
        for id in ids {
            self.cache.invalidate(&id);
        }
    }

    async fn fetch(&self, caller: &Caller, id: ProductId) -> Result<Option<Arc<CatalogueProduct>>, Error> {
        let Some(product) = self.api.products_by_ids(caller, &[id]).await?.into_iter().find(|found| found.id == id)
        else {
            return Ok(None);
        };
        let copy = copy_of(product);
        let row = copy.clone();
        self.database
            .write_statement(move |db| Box::pin(async move { Ok::<_, Error>(products::put(db, &[row]).await?) }))
            .await?;
        Ok(Some(self.cache(copy)).filter(|copy| !copy.deleted))
    }
}

fn copy_of(product: Product) -> CatalogueProduct {
    CatalogueProduct {
        id: product.id,
        name: product.name,
        sku: product.sku,
        price: product.price,
        image_url: product.image_url,
        version: product.version,
        deleted: product.draft,
    }
}
