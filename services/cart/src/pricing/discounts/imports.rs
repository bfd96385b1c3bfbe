//! Discounts from another shop: the implementation of [`DiscountImportsApi`].

mod model;
pub(crate) mod repository;

use cart_client::imports::{DiscountImportsApi, ImportCodeUses, ImportDiscounts};
use database::Transaction;
use domain::DiscountId;
use service::imports::{Batch, Outcome, Outcomes, check_size};
use service::{Caller, Error, async_methods};

use self::model::{Change, Incoming, Plan, Version};
use super::Discounts;
use super::repository::{self as discounts, Stored};
use crate::pricing::repository::revision;

#[async_methods]
impl DiscountImportsApi for Discounts {
    async fn import_discounts(&self, _caller: &Caller, input: ImportDiscounts) -> Result<Outcomes, Error> {
        check_size(&input.records)?;
        let (batch, zone) = (input.batch, self.shop.get().time_zone);
        let records: Vec<_> = input.records.into_iter().map(|record| Incoming::checked(record, &zone)).collect();
        let applied = self.database.write_batch(move |tx| Box::pin(apply(tx, batch, records))).await;
        applied.map_err(|error| match &*error.code {
            "discount_code_taken" => Error::unavailable("a code was created during the import; send the batch again"),
            _ => error,
        })
    }

    async fn import_code_uses(&self, _caller: &Caller, input: ImportCodeUses) -> Result<(), Error> {
        check_size(&input.records)?;
        let uses: Vec<_> = input.records.into_iter().filter_map(model::countable).collect();
        self.database.write(move |tx| Box::pin(async move { repository::add_uses(tx, &uses).await })).await
    }
}

async fn apply(tx: &Transaction, batch: Batch, records: Vec<Result<Incoming, Outcome>>) -> Result<Outcomes, Error> {
    let keys: Vec<&str> = records.iter().flatten().map(|record| record.key.as_str()).collect();
    repository::lock(tx).await?;
    let mut plan = Plan::new(&records, repository::read(tx, &keys).await?, batch.import_id);
    if batch.dry_run {
        return Ok(Outcomes { items: plan.outcomes });
    }
    // Only a change to an existing discount has to wait for checkouts and edits.
    if plan.changes.iter().any(|change| change.id.is_some()) {
        discounts::lock_all(tx).await?;
        plan = Plan::new(&records, repository::read(tx, &keys).await?, batch.import_id);
    }
    for change in &plan.changes {
        let id = store_terms(tx, change).await?;
        repository::record(tx, id, change, batch.import_id).await?;
    }
    if plan.changes.iter().any(|change| change.result.terms.is_automatic()) {
        revision::revise(tx).await?;
    }
    Ok(Outcomes { items: plan.outcomes })
}

async fn store_terms(tx: &Transaction, change: &Change) -> Result<DiscountId, Error> {
    let Version { terms, disabled } = change.result.clone();
    let Some(id) = change.id else {
        let id = DiscountId::new();
        discounts::create(tx, id, &terms).await?;
        return Ok(id);
    };
    let old = discounts::lock(tx, id).await?;
    if old.terms != terms {
        discounts::save(tx, id, &old, &Stored { terms, disabled, ..old }).await?;
    }
    Ok(id)
}
