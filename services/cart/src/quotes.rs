//! Quotes: the prices of carts before checkout.

use std::future::Future;

use events::{CartId, ProductId};
use service::{Caller, Error};

use crate::Carts;
use crate::model::{StaleDetails, StoredCart};
use crate::repository::carts;

impl Carts {
    /// Runs `attempt`, which prices these carts. If it meets stale product details, refreshes them and runs it once
    /// more. Do not call this inside a transaction: it may call the products service.
    pub(crate) async fn with_fresh_details<T, F>(
        &self,
        caller: &Caller,
        cart_ids: &[CartId],
        attempt: impl Fn() -> F,
    ) -> Result<T, Error>
    where
        F: Future<Output = Result<T, Error>>,
    {
        match attempt().await {
            Err(error) if StaleDetails::caused(&error) => {}
            result => return result,
        }
        let found = {
            let db = self.database.read().await?;
            carts::read(&db, cart_ids).await?
        };
        self.catalogue.refresh(caller, &stale_products(&found)).await?;
        attempt().await
    }
}

fn stale_products(carts: &[StoredCart]) -> Vec<ProductId> {
    let mut ids = Vec::new();
    for stored in carts {
        ids.extend(stored.cart.items.iter().map(|item| item.product_id).filter(|id| !stored.details.contains_key(id)));
    }
    ids.sort_unstable();
    ids.dedup();
    ids
}
