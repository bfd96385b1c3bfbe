//! The stock of orders after their sale: the implementation of [`OrderStockApi`]. See ADR 60 and ADR 84.
//!
//! Added units join the order's reservation, so they are committed, restocked and released with it.

mod model;
pub mod moves;
pub mod repository;
pub mod units;

use std::collections::BTreeSet;
use std::time::Duration;

use database::Transaction;
use domain::{OrderId, OrderUnits, ProductId, SoldBundle, StockLine};
use events::RestockRequested;
use messaging::HandlerError;
use products_client::MAX_IDS;
use products_client::order_stock::{
    GiveBackStock, OrderStockApi, ParcelCheck, ShortParcel, TakeStock, UnitsReceipt, UnitsReport,
};
use products_client::stockroom::ProductQuantity;
use repository::EditHold;
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::catalogue::editor::Editor;
use crate::stock::counts;
use crate::stock::reservations::consumers;
use crate::stock::reservations::model::Request;
use crate::stock::reservations::model::ReservationState::{self, Committed, Held};
use crate::stock::reservations::model::bundles::{goods, parts};
use crate::stock::reservations::repository as reservations;

/// Maximum number of moves in the report of one order.
const MAX_MOVES: usize = 10_000;

#[async_methods]
impl OrderStockApi for Products {
    async fn take_stock(&self, _: &Caller, input: TakeStock) -> Result<(), Error> {
        validate(&input)?;
        if BTreeSet::from_iter(input.lines.iter().map(|line| line.product_id)).len() < input.lines.len() {
            return Err(Error::invalid("lines", "duplicate", "list each product only once"));
        }
        let editor = self.editor_for_orders();
        self.database.write(move |tx| Box::pin(take(tx, editor, input))).await
    }

    async fn give_back_stock(&self, _: &Caller, input: GiveBackStock) -> Result<(), Error> {
        let editor = self.editor_for_orders();
        self.database.write(move |tx| Box::pin(give_back(tx, editor, input))).await
    }

    async fn sold_bundles(&self, _: &Caller, id: OrderId) -> Result<Vec<SoldBundle>, Error> {
        Ok(repository::sold_bundles(&self.database.read().await?, &[id]).await?.remove(&id).unwrap_or_default())
    }

    async fn report_units(&self, _: &Caller, input: UnitsReport) -> Result<UnitsReceipt, Error> {
        validate(&input)?;
        let is_too_long = |it: &OrderUnits| {
            it.lines.len() > MAX_IDS
                || it.lines.iter().any(|it| it.locations.len() > MAX_IDS)
                || it.moves.len() > MAX_MOVES
        };
        if input.orders.iter().any(is_too_long) {
            return Err(Error::invalid(
                "orders",
                "too_many",
                "an order has at most 10,000 moves and 1,000 lines, each with 1,000 locations",
            ));
        }
        if !input.orders.is_empty() || input.is_last_of_all {
            let editor = self.editor_for_orders();
            self.database.write(move |tx| Box::pin(report(tx, editor, input))).await?;
        }
        let needs_all = counts::repository::is_backfill_pending(&self.database.read().await?).await?;
        Ok(UnitsReceipt { needs_all, has_read_moves: true })
    }

    async fn check_parcels(&self, _: &Caller, input: ParcelCheck) -> Result<Vec<ShortParcel>, Error> {
        validate(&input)?;
        let db = self.database.read().await?;
        let sold = repository::sold_bundles(&db, &Vec::from_iter(input.parcels.iter().map(|it| it.order_id))).await?;
        let contents = Vec::from_iter(input.parcels.iter().map(|parcel| {
            goods(sold.get(&parcel.order_id).map_or(&[], Vec::as_slice), parcel.lines.iter().map(quantity))
        }));
        let ids = Vec::from_iter(contents.iter().flatten().map(|line| line.product_id));
        let mut room = counts::repository::read(&db, &ids).await?;
        room.location(Some(input.location_id))?;
        let mut short = Vec::new();
        for (parcel, goods) in input.parcels.iter().zip(&contents) {
            let lacking = room.pack(input.location_id, goods)?;
            short.extend(lacking.map(|message| ShortParcel { order_id: parcel.order_id, message }));
        }
        Ok(short)
    }
}

impl Products {
    fn editor_for_orders(&self) -> Editor {
        Editor::of_actor(self.cached.backend.clone(), units::ACTOR)
    }
}

fn quantity(line: &ProductQuantity) -> (ProductId, u32) {
    (line.product_id, line.quantity.cast_unsigned())
}

/// A report also applies its restocks. If the committed stock fell before them, a count would offer their units twice.
async fn report(tx: &Transaction, editor: Editor, input: UnitsReport) -> Result<(), Error> {
    let ids = Vec::from_iter(input.orders.iter().map(|order| order.order_id));
    reservations::lock_orders(tx, &ids).await.map_err(failure)?;
    let orders = reservations::lock_orders(tx, &ids).await.map_err(failure)?;
    let has_stock = |report: &OrderUnits| orders.get(&report.order_id).is_some_and(|it| it.standing.hold().is_some());
    let reports = Vec::from_iter(input.orders.into_iter().filter(has_stock));
    let requests = Vec::from_iter(reports.iter().map(|units| {
        let lost = units.lines.iter().map(|it| StockLine { product_id: it.product_id, quantity: it.written_off });
        let (order_id, units) = (units.order_id, Some(units.clone()));
        Request::Restock(RestockRequested { order_id, lines: Vec::new(), written_off: lost.collect(), units })
    }));
    let locked = reservations::lock_products(tx, &consumers::products_of(&requests, &orders), Duration::ZERO).await;
    let ledger = consumers::ledger(tx, &requests, orders, locked.map_err(failure)?.shelf, &ids).await;
    let mut ledger = ledger.map_err(failure)?;
    for request in requests {
        ledger.apply(request).map_err(Error::internal)?;
    }
    let mut changes = ledger.changes();
    let restock = changes.clone();
    // A report changes no reservation's status.
    changes.changed_orders.clear();
    let write = (!changes.is_empty()).then(|| reservations::write(&changes));
    let commands =
        Vec::from_iter(write.into_iter().chain(reservations::restock(&restock)).chain(reservations::correct(&changes)));
    tx.all(&commands).await?;
    if !changes.moves.is_empty() {
        // The reply to the order's own request announces a restock, but would not see a correction that is made here.
        editor.invalidate_with_bundles(tx, &Vec::from_iter(changes.moves.iter().map(|(id, _)| *id))).await?;
        editor.announce_stock(tx, &Vec::from_iter(changes.corrections.iter().map(|it| it.product_id))).await?;
    }
    units::follow(tx, &editor, &reports).await?;
    Box::pin(moves::compare_with_counts(tx, &editor, &reports)).await?;
    if input.is_last_of_all {
        counts::repository::end_backfill(tx).await?;
    }
    Ok(())
}

async fn take(tx: &Transaction, editor: Editor, input: TakeStock) -> Result<(), Error> {
    let TakeStock { order_id, edit_id, lines, removed } = input;
    // An edit can overtake the order's confirmation, so a reservation that is still held counts too.
    let Some(Held(mut hold) | Committed(mut hold)) = lock(tx, order_id).await? else {
        return Err(Error::conflict("order_not_editable", "this order holds no stock; it may have been cancelled"));
    };
    match repository::find(tx, order_id, edit_id).await? {
        Some(EditHold::Taken(..)) => return Ok(()),
        Some(EditHold::Abandoned) => {
            return Err(Error::conflict("order_not_editable", "the edit took too long; try again"));
        }
        None => {}
    }
    let as_sold = lines.iter().flat_map(|line| parts(&hold.bundles, line.product_id)).map(|(id, _)| id);
    let ids = Vec::from_iter(lines.iter().map(|line| line.product_id).chain(as_sold));
    let shelf = reservations::lock_products(tx, &ids, Duration::ZERO).await.map_err(failure)?.shelf;
    model::add_bundles(&shelf, &mut hold, &lines);
    let taken = model::take(&shelf, &hold, &lines, &goods(&hold.bundles, removed.iter().map(quantity)))?;
    repository::take(tx, order_id, edit_id, &taken, &hold.bundles).await?;
    // `OrderEdited` stands for the stock of the added products, but does not name components.
    let (named, components): (Vec<_>, Vec<_>) =
        taken.iter().map(|it| it.line.product_id).partition(|id| lines.iter().any(|line| line.product_id == *id));
    editor.announce_stock(tx, &components).await?;
    editor.invalidate_with_bundles(tx, &named).await
}

async fn give_back(tx: &Transaction, editor: Editor, input: GiveBackStock) -> Result<(), Error> {
    let GiveBackStock { order_id, edit_id } = input;
    // A release has returned the edit's units with all others.
    let Some(Held(hold) | Committed(hold)) = lock(tx, order_id).await? else { return Ok(()) };
    let mut lines = Vec::new();
    if let Some(EditHold::Taken(taken, advanced)) = repository::find(tx, order_id, edit_id).await? {
        lines = model::give_back(&hold, &taken);
        let ids = Vec::from_iter(lines.iter().chain(&advanced).map(|line| line.product_id));
        reservations::lock_products(tx, &ids, Duration::ZERO).await.map_err(failure)?;
        repository::undo_advance(tx, order_id, &advanced).await?;
        editor.invalidate_with_bundles(tx, &ids).await?;
    }
    Ok(repository::give_back(tx, order_id, edit_id, &lines).await?)
}

/// Locks an order's reservation. Only the second read starts under the lock, and has the current lines for certain.
async fn lock(tx: &Transaction, id: OrderId) -> Result<Option<ReservationState>, Error> {
    reservations::lock_orders(tx, &[id]).await.map_err(failure)?;
    Ok(reservations::lock_orders(tx, &[id]).await.map_err(failure)?.remove(&id).map(|order| order.standing))
}

fn failure(error: HandlerError) -> Error {
    match error {
        HandlerError::Database(error) => error.into(),
        HandlerError::Retry(message) | HandlerError::Reject(message) => Error::internal(message),
    }
}
