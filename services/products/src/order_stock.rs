//! Stock for order edits: the implementation of [`OrderStockApi`]. See ADR 60.
//!
//! Added units join the order's reservation, so they are committed, restocked and released with it.

mod model;
pub mod repository;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cache::Backend;
use database::Transaction;
use events::{OrderId, ProductGroupId, ProductId};
use messaging::HandlerError;
use products_client::order_stock::{GiveBackStock, OrderStockApi, TakeStock};
use repository::EditHold;
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::cached::{AVAILABILITY, STOCK, stock_tags};
use crate::model::stock::ReservationState::{self, Committed, Held};
use crate::repository::stock;

#[async_methods]
impl OrderStockApi for Products {
    async fn take_stock(&self, _: &Caller, input: TakeStock) -> Result<(), Error> {
        validate(&input)?;
        if BTreeSet::from_iter(input.lines.iter().map(|line| line.product_id)).len() < input.lines.len() {
            return Err(Error::invalid("lines", "duplicate", "list each product only once"));
        }
        let cache = self.cached.backend.clone();
        self.database.write(move |tx| Box::pin(take(tx, cache, input))).await
    }

    async fn give_back_stock(&self, _: &Caller, input: GiveBackStock) -> Result<(), Error> {
        let cache = self.cached.backend.clone();
        self.database.write(move |tx| Box::pin(give_back(tx, cache, input))).await
    }
}

async fn take(tx: &Transaction, cache: Backend, input: TakeStock) -> Result<(), Error> {
    let TakeStock { order_id, edit_id, lines } = input;
    // An edit can overtake the order's confirmation, so a reservation that is still held counts too.
    let Some(Held(hold) | Committed(hold)) = lock(tx, order_id).await? else {
        return Err(Error::conflict("order_not_editable", "this order holds no stock; it may have been cancelled"));
    };
    match repository::find(tx, order_id, edit_id).await? {
        Some(EditHold::Taken(_)) => return Ok(()),
        Some(EditHold::Abandoned) => {
            return Err(Error::conflict("order_not_editable", "the edit took too long; try again"));
        }
        None => {}
    }
    let ids: Vec<ProductId> = lines.iter().map(|line| line.product_id).collect();
    let stock::Locked { shelf, groups, .. } = stock::lock_products(tx, &ids, Duration::ZERO).await.map_err(failure)?;
    let taken = model::take(&shelf, &hold, &lines)?;
    invalidate(tx, &cache, groups).await;
    Ok(repository::take(tx, order_id, edit_id, &taken).await?)
}

async fn give_back(tx: &Transaction, cache: Backend, input: GiveBackStock) -> Result<(), Error> {
    let GiveBackStock { order_id, edit_id } = input;
    // A release has returned the edit's units with all others.
    let Some(Held(hold) | Committed(hold)) = lock(tx, order_id).await? else { return Ok(()) };
    let mut lines = Vec::new();
    if let Some(EditHold::Taken(taken)) = repository::find(tx, order_id, edit_id).await? {
        lines = model::give_back(&hold, &taken);
        let ids: Vec<ProductId> = lines.iter().map(|line| line.product_id).collect();
        let stock::Locked { groups, .. } = stock::lock_products(tx, &ids, Duration::ZERO).await.map_err(failure)?;
        invalidate(tx, &cache, groups).await;
    }
    Ok(repository::give_back(tx, order_id, edit_id, &lines).await?)
}

/// Locks an order's reservation. Only the second read starts under the lock, and has the current lines for certain.
async fn lock(tx: &Transaction, id: OrderId) -> Result<Option<ReservationState>, Error> {
    stock::lock_orders(tx, &[id]).await.map_err(failure)?;
    Ok(stock::lock_orders(tx, &[id]).await.map_err(failure)?.remove(&id).map(|order| order.standing))
}

async fn invalidate(tx: &Transaction, cache: &Backend, groups: BTreeMap<ProductId, ProductGroupId>) {
    let tags = groups.into_iter().flat_map(|(id, group)| stock_tags(id, group)).chain([STOCK, AVAILABILITY]).collect();
    tx.keep_until_end(cache.changing(tags).await);
}

fn failure(error: HandlerError) -> Error {
    match error {
        HandlerError::Database(error) => error.into(),
        HandlerError::Retry(message) | HandlerError::Reject(message) => Error::internal(message),
    }
}
