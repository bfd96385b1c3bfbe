//! SQL for the stock of order edits. The order's reservation and the products must be locked.

use database::{Command, Error, Transaction};
use events::{OrderEditId, OrderId, StockLine};
use json::Json;
use uuid::Uuid;

use super::model::Taken;

database::statements! {
    EDIT_HOLD = "SELECT lines FROM edit_holds WHERE order_id = $1 AND edit_id = $2";
    TAKE_FOR_EDIT = "WITH line AS (
            SELECT * FROM unnest($4::uuid[], $5::uuid[], $6::int[], $7::int[], $8::int[])
                AS line (id, product_id, units, untracked, restocked)),
        noted AS (INSERT INTO edit_holds (order_id, edit_id, lines) VALUES ($1::uuid, $2, $3)),
        moved AS (
            UPDATE products p SET stock_quantity = p.stock_quantity - line.units, change_position = NULL
            FROM line WHERE p.id = line.product_id RETURNING line.*, p.stock_quantity),
        received AS (
            INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
            SELECT id, product_id, untracked - restocked, stock_quantity,
                   'sold before stock was tracked, order ' || $1::uuid, 'orders'
            FROM moved WHERE untracked > restocked),
        hold AS (
            UPDATE order_holds SET untracked_restocks = untracked_restocks - $5::uuid[]::text[], updated_at = now()
            WHERE order_id = $1::uuid RETURNING order_id, reservation_id, status, expires_at)
        INSERT INTO inventory_reservations AS r
            (id, product_id, quantity, restocked, order_id, reservation_id, status, expires_at)
        SELECT id, product_id, units + untracked, restocked, hold.* FROM line, hold
        ON CONFLICT (order_id, product_id) DO UPDATE SET quantity = r.quantity + excluded.quantity";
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
    Taken(Vec<StockLine>),
    /// Final, even if the edit never took anything.
    Abandoned,
}

pub(super) async fn find(tx: &Transaction, order: OrderId, edit: OrderEditId) -> Result<Option<EditHold>, Error> {
    let Some(row) = tx.query_opt(EDIT_HOLD, &[&order, &edit]).await? else { return Ok(None) };
    let lines: Option<Json<Vec<StockLine>>> = row.try_get("lines")?;
    Ok(Some(lines.map_or(EditHold::Abandoned, |Json(lines)| EditHold::Taken(lines))))
}

pub(super) async fn take(tx: &Transaction, order: OrderId, edit: OrderEditId, taken: &[Taken]) -> Result<(), Error> {
    let command = Command::new(TAKE_FOR_EDIT)
        .with(order)
        .with(edit)
        .with(Json(Vec::from_iter(taken.iter().map(|it| &it.line))))
        .column(taken, |_| Uuid::now_v7())
        .column(taken, |it| it.line.product_id)
        .column(taken, |it| it.line.quantity.cast_signed())
        .column(taken, |it| it.untracked.cast_signed())
        .column(taken, |it| it.restocked.cast_signed());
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
