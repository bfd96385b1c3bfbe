//! Compares the times of the moves in late reports with those of the counts. See ADR 84.

use database::{Command, Row, Transaction};
use domain::{OrderId, OrderUnits, UnitsMove};
use products_client::stockroom::MAX_UNITS;
use products_client::stockroom::StockMovementKind::{Restocked, Shipped, WrittenOff};
use service::Error;

use super::failure;
use crate::catalogue::editor::Editor;
use crate::stock::counts::late_moves::{CountTimes, LateMove};
use crate::stock::counts::repository as stockroom;
use crate::stock::reservations::model::Reservation;
use crate::stock::reservations::model::bundles::parts;
use crate::stock::reservations::repository as reservations;

database::statements! {
    /// Returns each move once in its life. A release applies all moves of its order. After a day, staff may have corrected
    /// the figure by hand.
    DATE_MOVES = "WITH move AS (
            SELECT * FROM unnest($1::uuid[], $2::bigint[], $3::bigint[]) WITH ORDINALITY AS move (order_id, version, age_ms, nth)),
        dated AS (
            UPDATE order_holds o SET dated_version = greatest(o.dated_version, least(newest.version, o.units_version))
            FROM (SELECT order_id, max(version) AS version FROM move GROUP BY order_id) newest
            WHERE o.order_id = newest.order_id AND o.order_id = ANY($1))
        SELECT nth::int - 1 AS position, now() - age_ms * interval '1 millisecond' AS made_at,
            least(reported_at, (SELECT min(released_at) FROM inventory_reservations WHERE order_id = o.order_id)) AS applied_at
        FROM move JOIN order_holds o USING (order_id),
        LATERAL (SELECT min(value::timestamptz) AS reported_at FROM jsonb_each_text(o.report_times)
                 WHERE key::bigint >= move.version) report
        WHERE o.order_id = ANY($1) AND move.version > o.dated_version AND reported_at > now() - interval '1 day'
        ORDER BY age_ms DESC, nth";
    COUNT_TIMES = "SELECT product_id, location_id, counted_at FROM stock_counts WHERE product_id = ANY($1)";
    /// Also returns the units that a write-off of these orders gave back, because they were on backorder.
    MOVEMENTS_SINCE = "SELECT product_id, location_id, change, kind, order_id, named_location_id, is_hidden, created_at
        FROM stock_movements WHERE product_id = ANY($1) AND created_at >= $3 AND NOT is_hidden
            AND (order_id IS NULL OR order_id = ANY($2) OR kind = 'counted')
        UNION ALL
        SELECT product_id, (SELECT id FROM locations WHERE is_default), change, 'written_off', cause, NULL, false, created_at
        FROM inventory_history JOIN (SELECT DISTINCT unnest($2::uuid[]) AS cause) causes
            ON reason = 'backorder cancelled, order ' || cause
        WHERE product_id = ANY($1) AND created_at >= $3 AND actor = 'orders'";
}

/// Corrects the counts that included the moves of these reports. The reports must have been applied, and their orders
/// and goods must still be locked.
pub async fn compare_with_counts(tx: &Transaction, editor: &Editor, reports: &[OrderUnits]) -> Result<(), Error> {
    let mut moves = new_moves(tx, reports).await?;
    if moves.is_empty() {
        return Ok(());
    }
    let rows = tx.query(COUNT_TIMES, &[&Vec::from_iter(moves.iter().map(|it| it.product_id))]).await?;
    let count = |row: &Row| ((row.get("product_id"), row.get("location_id")), row.get("counted_at"));
    let counts: CountTimes = rows.iter().map(count).collect();
    moves.retain(|it| it.was_overtaken(&counts));
    let Some(first) = moves.first() else { return Ok(()) };
    let (ids, orders): (Vec<_>, Vec<_>) = moves.iter().map(|it| (it.product_id, it.order_id)).unzip();
    let mut room = stockroom::lock(tx, &ids).await?;
    let rows = tx.query(MOVEMENTS_SINCE, &[&ids, &orders, &first.made_at]).await?;
    let entry = |row: &Row| Ok((row.get("created_at"), stockroom::movement(row)?));
    room.correct_counts(moves, &counts, &rows.iter().map(entry).collect::<Result<Vec<_>, Error>>()?);
    editor.save_stock(tx, &room).await
}

/// Returns the moves that no earlier report had, by the goods that left the shelves, oldest first.
async fn new_moves(tx: &Transaction, reports: &[OrderUnits]) -> Result<Vec<LateMove>, Error> {
    let all = Vec::from_iter(reports.iter().flat_map(|order| order.moves.iter().map(|it| (order.order_id, *it))));
    if all.is_empty() {
        return Ok(Vec::new());
    }
    let date = Command::new(DATE_MOVES)
        .column(&all, |(order_id, _)| *order_id)
        .column(&all, |(_, it)| it.version)
        .column(&all, |(_, it)| i64::from(it.age_ms));
    let rows = tx.run(&date).await?;
    let orders =
        reservations::lock_orders(tx, &Vec::from_iter(all.iter().map(|(id, _)| *id))).await.map_err(failure)?;
    let mut moves = Vec::new();
    for row in &rows {
        let (order_id, units) = all[row.get::<_, i32>("position").unsigned_abs() as usize];
        if let Some(hold) = orders.get(&order_id).and_then(|order| order.standing.hold()) {
            moves.extend(of_goods(order_id, hold, units, row));
        }
    }
    Ok(moves)
}

fn of_goods(order_id: OrderId, hold: &Reservation, units: UnitsMove, times: &Row) -> Vec<LateMove> {
    let mut moves = Vec::new();
    for (product_id, each) in parts(&hold.bundles, units.product_id) {
        let kinds =
            [(Shipped, units.shipped, -1), (Restocked, units.restocked, 1), (WrittenOff, units.written_off, -1)];
        moves.extend(kinds.into_iter().filter(|(_, units, _)| *units != 0).map(|(kind, quantity, sign)| LateMove {
            order_id,
            product_id,
            kind,
            named_location_id: units.location_id,
            change: sign * quantity.saturating_mul(each.cast_signed()).clamp(-MAX_UNITS, MAX_UNITS),
            is_reserved: hold.reserved(product_id).is_some(),
            made_at: times.get("made_at"),
            applied_at: times.get("applied_at"),
        }));
    }
    moves
}
