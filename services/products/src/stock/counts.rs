//! The stock on hand: the implementation of [`StockroomApi`]. See ADR 84.

mod export;
pub mod late_moves;
pub mod model;
pub mod parcels;
pub mod repository;
#[cfg(test)]
mod tests;

use std::collections::HashSet;
use std::time::Duration;

use database::Transaction;
use domain::OrderId;
use domain::{IncomingStockId, ProductId};
pub use model::Stockroom;
use products_client::stockroom::{
    AdjustOnHand, CountResult, CountStock, CreateIncomingStock, IncomingStock, OfProduct, ReceiveStock, ShippedStock,
    Shortage, Stock, StockExport, StockExportQuery, StockMovement, StockMovementKind, StockroomApi, TransferStock,
    UpdateIncomingStock,
};
use products_client::{MAX_LISTS, ProductsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, pagination, validate};

use super::incoming;
use crate::Products;
use crate::catalogue::editor::{Editor, no_product};
use crate::catalogue::handlers::check_count;
use crate::catalogue::repository::products;

/// A request polls this often and this many times for the end of the backfill after an upgrade.
const BACKFILL_POLLS: (Duration, u32) = (Duration::from_millis(100), 30);

/// Returns the feature's statements.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [export::ALL, incoming::ALL, repository::ALL].concat()
}

#[async_methods]
impl StockroomApi for Products {
    async fn shortages(&self, _: &Caller, ids: &[OrderId]) -> Result<Vec<Shortage>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        repository::shortages(&self.database.read().await?, ids).await
    }

    async fn shipped_stock(&self, _: &Caller, ids: &[OrderId]) -> Result<Vec<ShippedStock>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        repository::shipped_stock(&self.database.read().await?, ids).await
    }

    async fn stock_of_products(&self, _: &Caller, ids: &[ProductId]) -> Result<Vec<Stock>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let mut room = repository::read(&self.database.read().await?, ids).await?;
        if !room.is_complete() && self.wait_for_backfill().await? {
            room = repository::read(&self.database.read().await?, ids).await?;
        }
        Ok(ids.iter().filter_map(|id| room.stock(*id)).collect())
    }

    async fn count_stock(&self, caller: &Caller, input: CountStock) -> Result<Vec<CountResult>, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::COUNT_STOCK, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        if !self.wait_for_backfill().await? {
            return Err(model::not_ready());
        }
        idempotency::write(&self.database, operation, move |tx| Box::pin(count(tx, editor, input))).await
    }

    async fn adjust_on_hand(&self, caller: &Caller, input: AdjustOnHand) -> Result<Stock, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::ADJUST_ON_HAND, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(adjust(tx, editor, input))).await
    }

    async fn transfer_stock(&self, caller: &Caller, input: TransferStock) -> Result<(), Error> {
        validate(&input)?;
        if input.from_location_id == input.to_location_id {
            return Err(Error::invalid(
                "to_location_id",
                "invalid",
                "must differ from the location that the units leave",
            ));
        }
        let operation = Operation::new(ProductsClient::TRANSFER_STOCK, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(transfer(tx, editor, input))).await
    }

    async fn incoming_stock(
        &self,
        _: &Caller,
        filter: &OfProduct,
        page: &PageQuery,
    ) -> Result<Page<IncomingStock>, Error> {
        incoming::list(&self.database.read().await?, filter.product_id, page).await
    }

    async fn create_incoming_stock(
        &self,
        caller: &Caller,
        input: CreateIncomingStock,
    ) -> Result<Vec<IncomingStock>, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::CREATE_INCOMING_STOCK, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(incoming::create(tx, editor, input))).await
    }

    async fn update_incoming_stock(
        &self,
        caller: &Caller,
        id: IncomingStockId,
        input: UpdateIncomingStock,
    ) -> Result<IncomingStock, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::UPDATE_INCOMING_STOCK, caller, None, &(id, &input))?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(incoming::update(tx, editor, id, input))).await
    }

    async fn receive_stock(&self, caller: &Caller, input: ReceiveStock) -> Result<Vec<IncomingStock>, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::RECEIVE_STOCK, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(incoming::receive(tx, editor, input))).await
    }

    async fn stock_movements(&self, _: &Caller, id: ProductId, page: &PageQuery) -> Result<Page<StockMovement>, Error> {
        let db = self.database.read().await?;
        products::find(&db, id).await?.ok_or_else(no_product)?;
        repository::movements(&db, id, page).await
    }

    async fn export_stock(&self, _: &Caller, query: &StockExportQuery) -> Result<StockExport, Error> {
        let after = query.cursor.as_deref().map(pagination::decode).transpose()?;
        if !self.wait_for_backfill().await? {
            return Err(model::not_ready());
        }
        export::part(&self.database.read().await?, after).await
    }
}

impl Products {
    /// Waits briefly until the committed units of all orders are known, and returns whether they are.
    pub(crate) async fn wait_for_backfill(&self) -> Result<bool, Error> {
        let (interval, polls) = BACKFILL_POLLS;
        for _ in 0..polls {
            if !repository::is_backfill_pending(&self.database.read().await?).await? {
                return Ok(true);
            }
            tokio::time::sleep(interval).await;
        }
        Ok(false)
    }
}

async fn count(tx: &Transaction, editor: Editor, input: CountStock) -> Result<Vec<CountResult>, Error> {
    let ids = Vec::from_iter(input.items.iter().map(|item| item.product_id));
    let (mut room, mut seen, mut changes) = (repository::lock(tx, &ids).await?, HashSet::new(), Vec::new());
    for item in &input.items {
        let location = item.location_id.unwrap_or(room.locations()[0].id);
        if !seen.insert((item.product_id, location)) {
            return Err(Error::invalid("items", "duplicate", "list each variant only once per location"));
        }
        changes.push(room.count(item, input.reason.as_deref().unwrap_or_default()));
    }
    editor.save_stock(tx, &room).await?;
    let room = repository::read(tx, &ids).await?;
    let result = |(product_id, change): (ProductId, Result<i32, Error>)| CountResult {
        product_id,
        change: *change.as_ref().unwrap_or(&0),
        stock: room.stock(product_id),
        error: change.err().map(|error| error.body()),
    };
    Ok(ids.into_iter().zip(changes).map(result).collect())
}

async fn adjust(tx: &Transaction, editor: Editor, input: AdjustOnHand) -> Result<Stock, Error> {
    let AdjustOnHand { product_id, location_id, change, reason } = input;
    let mut room = repository::lock(tx, &[product_id]).await?;
    room.change(product_id, location_id, change, StockMovementKind::Adjusted, &reason)?;
    editor.save_stock(tx, &room).await?;
    repository::read(tx, &[product_id]).await?.stock(product_id).ok_or_else(no_product)
}

async fn transfer(tx: &Transaction, editor: Editor, input: TransferStock) -> Result<(), Error> {
    let mut room = repository::lock(tx, &Vec::from_iter(input.items.iter().map(|item| item.product_id))).await?;
    for item in input.items {
        room.transfer(item.product_id, input.from_location_id, input.to_location_id, item.quantity)?;
    }
    editor.save_stock(tx, &room).await
}
