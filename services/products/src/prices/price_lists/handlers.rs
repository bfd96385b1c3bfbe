//! Handlers that manage price lists.

use axum::body::Bytes;
use chrono::Utc;
use database::audit::{Action, Operator, Subject};
use database::{BoxFuture, Transaction};
use domain::{Currency, PriceListId};
use products_client::ProductsClient;
use products_client::price_lists::{
    ListPrice, MAX_PRICE_LISTS, PriceExport, PriceExportQuery, PriceImport, PriceList, PriceListFields, PriceListTerms,
    PriceListsApi,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, pagination, validate};
use uuid::Uuid;

use super::file::{self, PriceFile};
use super::repository::lists::{self, Revision};
use super::repository::prices;
use super::{history, terms};
use crate::Products;
use crate::cached::CATALOGUE;
use crate::catalogue::repository::categories;
use crate::prices::audit;

pub(super) const CREATE: Action = Action::named("price_list.create");
pub(super) const UPDATE: Action = Action::named("price_list.update");
pub(super) const DELETE: Action = Action::named("price_list.delete");

/// Rows in one part of an export.
const EXPORT_ROWS: u16 = 2000;

#[async_methods]
impl PriceListsApi for Products {
    async fn price_lists(&self, _: &Caller) -> Result<Vec<PriceList>, Error> {
        lists::all(&self.database.read().await?).await
    }

    async fn create_price_list(&self, caller: &Caller, input: PriceListFields) -> Result<PriceList, Error> {
        validate(&input)?;
        if let Some(nth) = input.prices.iter().position(|price| price.amount.is_none()) {
            return Err(Error::invalid(format!("prices[{nth}].amount"), "required", "is required"));
        }
        let (id, shop, operator) = (PriceListId::new(), self.config.shop.get().currency, caller.operator()?);
        let operation = Operation::new(ProductsClient::CREATE_PRICE_LIST, caller, None, &input)?;
        self.change_prices(caller, operation, CREATE, id.0, move |tx| {
            Box::pin(async move {
                let revision = lists::next_revision(tx).await?;
                if lists::count(tx).await? >= MAX_PRICE_LISTS as i64 {
                    let message =
                        format!("a shop has at most {MAX_PRICE_LISTS} price lists; delete one that has ended");
                    return Err(Error::invalid("name", "too_many", message));
                }
                save(tx, &operator, id, None, &input, shop, revision).await
            })
        })
        .await
    }

    async fn update_price_list(
        &self,
        caller: &Caller,
        id: PriceListId,
        input: PriceListFields,
    ) -> Result<PriceList, Error> {
        validate(&input)?;
        let (shop, operator) = (self.config.shop.get().currency, caller.operator()?);
        let operation = Operation::new(ProductsClient::UPDATE_PRICE_LIST, caller, None, &(id, &input))?;
        self.change_prices(caller, operation, UPDATE, id.0, move |tx| {
            Box::pin(async move {
                let revision = lists::next_revision(tx).await?;
                let old = lists::terms(tx, id).await?;
                save(tx, &operator, id, Some(&old), &input, shop, revision).await
            })
        })
        .await
    }

    async fn delete_price_list(&self, caller: &Caller, id: PriceListId) -> Result<(), Error> {
        let operation = Operation::new(ProductsClient::DELETE_PRICE_LIST, caller, None, &id)?;
        self.change_prices(caller, operation, DELETE, id.0, move |tx| {
            Box::pin(async move {
                let revision = lists::next_revision(tx).await?;
                let old = lists::terms(tx, id).await?;
                lists::delete(tx, id, revision).await?;
                Ok(((), describe(&old.name, Some(&old), None)))
            })
        })
        .await
    }

    async fn list_prices(&self, _: &Caller, id: PriceListId, page: &PageQuery) -> Result<Page<ListPrice>, Error> {
        let db = self.database.read().await?;
        let currency = lists::terms(&db, id).await?.currency_code;
        prices::page(&db, id, currency, page).await
    }

    async fn import_prices(&self, caller: &Caller, id: PriceListId, file: Bytes) -> Result<PriceImport, Error> {
        let operation = Operation::new(ProductsClient::IMPORT_PRICES, caller, None, &(id, &file[..]))?;
        let file = tokio::task::spawn_blocking(move || PriceFile::read(&file)).await.map_err(Error::internal)??;
        let operator = caller.operator()?;
        self.change_prices(caller, operation, UPDATE, id.0, move |tx| Box::pin(import(tx, operator, id, file))).await
    }

    async fn export_prices(&self, _: &Caller, id: PriceListId, query: &PriceExportQuery) -> Result<PriceExport, Error> {
        let after = query.cursor.as_deref().map(pagination::decode::<Uuid>).transpose()?;
        let db = self.database.read().await?;
        let currency = lists::terms(&db, id).await?.currency_code;
        let rows = prices::export(&db, id, currency, after, EXPORT_ROWS).await?;
        let last = rows.get(usize::from(EXPORT_ROWS) - 1);
        let headings = if after.is_none() { file::HEADINGS } else { "" };
        Ok(PriceExport {
            csv: format!("{headings}{}", file::write(&rows, currency)),
            next_cursor: last.map(|row| pagination::encode(&row.product_id)).transpose()?,
        })
    }
}

impl Products {
    /// Runs a change that can affect prices, audits it, and invalidates the caches. `change` returns the response and
    /// the text of the audit entry.
    pub(crate) async fn change_prices<T, F>(
        &self,
        caller: &Caller,
        operation: Operation,
        action: Action,
        subject: Uuid,
        change: F,
    ) -> Result<T, Error>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<(T, String), Error>> + Send + 'static,
        T: Serialize + DeserializeOwned + Send + 'static,
    {
        let (actor, cache) = (caller.actor()?, self.cached.backend.clone());
        let write = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let (response, reason) = change(tx).await?;
                let operator = Operator { actor, reason: Some(reason) };
                operator.record(tx, action, Subject::new(subject)).await?;
                tx.keep_until_end(cache.changing(vec![CATALOGUE]).await);
                Ok(response)
            })
        });
        let response = write.await?;
        // Carts in this process learn of the change from `known_price_revision`.
        if let Err(error) = self.price_book().await {
            tracing::warn!(?error, "cannot reload the price lists; the next read retries");
        }
        Ok(response)
    }

    /// Deletes one batch of the list prices and terms that no lowest prior price needs.
    pub(crate) async fn prune_price_history(&self) -> Result<(), Error> {
        let book = self.price_book().await?;
        if book.revision == 0 {
            return Ok(());
        }
        let before = history::horizon(&book, Utc::now());
        self.database.write(move |tx| Box::pin(lists::prune(tx, before))).await
    }
}

async fn save(
    tx: &Transaction,
    operator: &Operator,
    id: PriceListId,
    old: Option<&PriceListTerms>,
    input: &PriceListFields,
    shop: Currency,
    revision: Revision,
) -> Result<(PriceList, String), Error> {
    let terms = terms::merge(old, input, shop)?;
    terms::check_prices(&input.prices, terms.currency_code)?;
    // A category that was deleted since it was chosen does not block other changes.
    let mut added = terms.category_ids.clone();
    added.retain(|id| old.is_none_or(|old| !old.category_ids.contains(id)));
    if categories::find_many(tx, &added).await?.len() < added.len() {
        return Err(Error::invalid("category_ids", "not_found", "category not found"));
    }
    if let Some(nth) = prices::first_unknown(tx, &input.prices).await? {
        return Err(Error::invalid(format!("prices[{nth}].product_id"), "not_found", "product not found"));
    }
    lists::save(tx, id, &terms, revision).await?;
    prices::set(tx, operator, id, &terms, &input.prices, revision).await?;
    Ok((lists::get(tx, id).await?, describe(&terms.name, old, Some(&terms))))
}

/// Returns the text of a list's audit entry: its name, and a line for each changed term that decides a price.
fn describe(name: &str, old: Option<&PriceListTerms>, new: Option<&PriceListTerms>) -> String {
    let line = |label: &str, term: fn(&PriceListTerms) -> Option<String>| {
        audit::change(old.and_then(term), new.and_then(term)).map(|change| format!("\n{label}: {change}"))
    };
    let lines = [
        line("Percentage off", |terms| terms.percent_off.map(|percent| format!("{percent} %"))),
        line("Exchange rate", |terms| terms.exchange_rate.map(|rate| rate.to_string())),
        line("Rounding", |terms| terms.round_to.map(|step| step.to_string())),
        line("Price ending", |terms| terms.price_ending.map(|ending| ending.to_string())),
        line("Start", |terms| terms.starts_at.map(|at| at.to_string())),
        line("End", |terms| terms.ends_at.map(|at| at.to_string())),
    ];
    std::iter::once(name.to_owned()).chain(lines.into_iter().flatten()).collect()
}

async fn import(
    tx: &Transaction,
    operator: Operator,
    id: PriceListId,
    file: PriceFile,
) -> Result<(PriceImport, String), Error> {
    let revision = lists::next_revision(tx).await?;
    let terms = lists::terms(tx, id).await?;
    let variants = prices::find_skus(tx, &file.skus()).await?;
    let changes = file.changes(&variants, terms.currency_code)?;
    lists::save(tx, id, &terms, revision).await?;
    let (changed, removed) = prices::set(tx, &operator, id, &terms, &changes, revision).await?;
    let unchanged = changes.len() as i64 - changed - removed;
    let reason = format!("{}: imported {changed} prices and removed {removed}", terms.name);
    Ok((PriceImport { changed, removed, unchanged, warnings: file.warnings }, reason))
}
