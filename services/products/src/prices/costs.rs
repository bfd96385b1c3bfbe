//! The costs of variants: the implementation of [`CostsApi`], and their part of an edit.

pub mod repository;

use database::Transaction;
use domain::Money;
use products_client::Product;
use products_client::costs::{CostLookup, CostsApi, ProductCost};
use service::{Caller, Error, async_methods, validate};

use crate::Products;

#[async_methods]
impl CostsApi for Products {
    async fn product_costs(&self, _caller: &Caller, lookup: CostLookup) -> Result<Vec<ProductCost>, Error> {
        validate(&lookup)?;
        repository::at(&self.database.read().await?, &lookup.items).await
    }
}

/// Writes the cost of a locked variant, if the edit names it. Returns whether it changed.
pub async fn write(tx: &Transaction, product: &Product, change: Option<Option<Money>>) -> Result<bool, Error> {
    let Some(cost) = change else { return Ok(false) };
    check_currency(product, cost)?;
    repository::set(tx, &[(product.id, cost)]).await
}

/// Errors: 422 unless the cost is in the currency of the variant's price.
pub fn check_currency(product: &Product, cost: Option<Money>) -> Result<(), Error> {
    if cost.is_some_and(|cost| cost.currency() != product.price.currency()) {
        return Err(Error::invalid("cost", "invalid", "must be in the same currency as the price"));
    }
    Ok(())
}
