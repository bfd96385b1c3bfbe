//! SQL for the stock of order edits. The order's reservation and the products must be locked.

use std::collections::BTreeMap;

use database::{Command, Connection, Error, Transaction};
use domain::{OrderEditId, OrderId, SoldBundle, StockLine};
use json::Json;
use uuid::Uuid;

use super::model::Taken;
use crate::stock::reservations::repository as reservations;

database::statements! {
    EDIT_HOLD = "SELECT lines, advanced FROM edit_holds WHERE order_id = $1 AND edit_id = $2";
    SOLD_BUNDLES = "SELECT order_id, bundles FROM order_holds WHERE order_id = ANY($1) AND bundles IS NOT NULL";
    /// Earlier untracked units stay in `untracked_sales` until the order's next report, so they count as settled here.
    TAKE_FOR_EDIT = "WITH line AS (
            SELECT * FROM unnest($4::uuid[], $5::uuid[], $6::int[], $7::int[], $8::int[], $9::int[])
                AS line (id, product_id, units, untracked, restocked, advanced)),
        noted AS (INSERT INTO edit_holds (order_id, edit_id, lines, advanced) VALUES ($1::uuid, $2, $3, $10)),
        moved AS (
            UPDATE products p SET stock_quantity = p.stock_quantity - line.units, change_position = NULL
            FROM line WHERE p.id = line.product_id RETURNING line.*, p.stock_quantity),
        received AS (
            INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
            SELECT id, product_id, untracked - restocked, stock_quantity,
                   'sold before stock was tracked, order ' || $1::uuid, 'orders'
            FROM moved WHERE untracked > restocked),
        hold AS (
            UPDATE order_holds SET untracked_restocks = untracked_restocks - $5::uuid[]::text[], bundles = $11,
                updated_at = now()
            WHERE order_id = $1::uuid RETURNING order_id, reservation_id, status, expires_at)
        INSERT INTO inventory_reservations AS r
            (id, product_id, quantity, restocked, settled, order_id, reservation_id, status, expires_at)
        SELECT id, product_id, units + untracked + advanced, restocked + advanced, untracked + advanced, hold.*
        FROM line, hold
        ON CONFLICT (order_id, product_id) DO UPDATE
        SET quantity = r.quantity + excluded.quantity, restocked = r.restocked + excluded.restocked,
            settled = coalesce(r.settled, r.quantity) + excluded.settled";
    /// The order's next report restores a restock that the advance has stood in for.
    UNDO_ADVANCE = "UPDATE inventory_reservations r
        SET quantity = r.quantity - line.units, restocked = r.restocked - line.units,
            settled = greatest(r.settled - line.units, 0)
        FROM unnest($2::uuid[], $3::int[]) AS line (product_id, units)
        WHERE r.order_id = $1 AND r.product_id = line.product_id";
    GIVE_BACK_FOR_EDIT = "WITH line AS (SELECT * FROM unnest($3::uuid[], $4::int[]) AS line (product_id, units)),
        moved AS (
            UPDATE products p SET stock_quantity = p.stock_quantity + line.units, change_position = NULL
            FROM line WHERE p.id = line.product_id),
        reduced AS (
            UPDATE inventory_reservations r SET quantity = r.quantity - line.units
            FROM line WHERE r.order_id = $1 AND r.product_id = line.product_id AND r.quantity > line.units),
        emptied AS (
            DELETE FROM inventory_reservations r USING line
            WHERE r.order_id = $1 AND r.product_id = line.product_id AND r.quantity = line.units)
        INSERT INTO edit_holds (order_id, edit_id) VALUES ($1, $2)
        ON CONFLICT (order_id, edit_id) DO UPDATE SET lines = NULL";
}

/// The state of a known edit.
pub(super) enum EditHold {
    /// The units from the available stock, and the advanced ones.
    Taken(Vec<StockLine>, Vec<StockLine>),
    /// Final, even if the edit never took anything.
    Abandoned,
}

pub(super) async fn find(tx: &Transaction, order: OrderId, edit: OrderEditId) -> Result<Option<EditHold>, Error> {
    let Some(row) = tx.query_opt(EDIT_HOLD, &[&order, &edit]).await? else { return Ok(None) };
    let lines: Option<Json<Vec<StockLine>>> = row.try_get("lines")?;
    let advanced: Option<Json<Vec<StockLine>>> = row.try_get("advanced")?;
    let advanced = advanced.map(|Json(lines)| lines).unwrap_or_default();
    Ok(Some(lines.map_or(EditHold::Abandoned, |Json(lines)| EditHold::Taken(lines, advanced))))
}

pub(super) async fn sold_bundles(
    db: &Connection,
    ids: &[OrderId],
) -> Result<BTreeMap<OrderId, Vec<SoldBundle>>, Error> {
    let rows = db.query(SOLD_BUNDLES, &[&ids]).await?;
    Ok(rows.iter().map(|row| (row.get("order_id"), row.get::<_, Json<_>>("bundles").0)).collect())
}

pub(super) async fn undo_advance(tx: &Transaction, order: OrderId, lines: &[StockLine]) -> Result<(), Error> {
    let command = Command::new(UNDO_ADVANCE).with(order).column(lines, |line| line.product_id);
    tx.run(&command.column(lines, |line| line.quantity.cast_signed())).await.map(drop)
}

pub(super) async fn take(
    tx: &Transaction,
    order: OrderId,
    edit: OrderEditId,
    taken: &[Taken],
    bundles: &[SoldBundle],
) -> Result<(), Error> {
    let advanced = taken.iter().filter(|it| it.advanced > 0).map(|it| StockLine { quantity: it.advanced, ..it.line });
    let command = Command::new(TAKE_FOR_EDIT)
        .with(order)
        .with(edit)
        .with(Json(Vec::from_iter(taken.iter().map(|it| &it.line))))
        .column(taken, |_| Uuid::now_v7())
        .column(taken, |it| it.line.product_id)
        .column(taken, |it| it.line.quantity.cast_signed())
        .column(taken, |it| it.untracked.cast_signed())
        .column(taken, |it| it.restocked.cast_signed())
        .column(taken, |it| it.advanced.cast_signed())
        .with(Json(Vec::from_iter(advanced)))
        .with(reservations::sold_bundles(bundles));
    tx.run(&command).await?;
    Ok(())
}

pub(super) async fn give_back(
    tx: &Transaction,
    order: OrderId,
    edit: OrderEditId,
    lines: &[StockLine],
) -> Result<(), Error> {
    let command = Command::new(GIVE_BACK_FOR_EDIT)
        .with(order)
        .with(edit)
        .column(lines, |line| line.product_id)
        .column(lines, |line| line.quantity.cast_signed());
    tx.run(&command).await?;
    Ok(())
}
