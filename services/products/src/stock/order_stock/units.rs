//! Applies the reported units of orders to the committed stock and the locations. See ADR 84.

use std::collections::{BTreeMap, BTreeSet};

use database::{Command, Transaction};
use domain::{OrderId, OrderUnits, ProductId, ProductUnits};
use service::Error;

use super::failure;
use crate::catalogue::editor::Editor;
use crate::stock::counts::parcels::ReportedLine;
use crate::stock::counts::repository as stockroom;
use crate::stock::reservations::model::bundles::goods_of_units;
use crate::stock::reservations::model::{Reservation, ReservationState};
use crate::stock::reservations::repository as reservations;

/// The actor of the changes that orders cause.
pub const ACTOR: &str = "orders";

database::statements! {
    /// An equal version counts again, because an abandoned edit changes the reservation and not the order.
    ACCEPT_REPORTS = "UPDATE order_holds o SET units_version = report.version
        FROM unnest($1::uuid[], $2::bigint[]) AS report (order_id, version)
        WHERE o.order_id = report.order_id AND o.order_id = ANY($1) AND coalesce(o.units_version, 0) <= report.version
        RETURNING o.order_id";
    /// Returns the lines that an earlier release reserved. All parts see the rows from before the statement.
    SETTLE = "WITH line AS (
            SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::int[], $5::int[])
                AS line (order_id, product_id, settled, ordered, untracked)),
        settled AS (
            UPDATE inventory_reservations r SET settled = least(line.settled, r.quantity) FROM line
            WHERE (r.order_id, r.product_id) = (line.order_id, line.product_id) AND r.order_id = ANY($1)
              AND r.settled IS DISTINCT FROM least(line.settled, r.quantity)),
        shipped AS (
            DELETE FROM untracked_sales u USING line
            WHERE (u.order_id, u.product_id) = (line.order_id, line.product_id) AND u.order_id = ANY($1) AND untracked = 0),
        unshipped AS (
            INSERT INTO untracked_sales (order_id, product_id, ordered, unshipped)
            SELECT order_id, product_id, ordered, untracked FROM line WHERE untracked > 0
            ON CONFLICT (order_id, product_id) DO UPDATE SET ordered = excluded.ordered, unshipped = excluded.unshipped)
        SELECT order_id, product_id FROM inventory_reservations WHERE order_id = ANY($1) AND settled IS NULL";
}

struct Line {
    order_id: OrderId,
    units: ProductUnits,
    is_reserved: bool,
    /// Unshipped units beyond the reservation.
    untracked: u32,
}

/// Applies reports whose orders and goods are locked, and whose restocks have been written.
pub async fn follow(tx: &Transaction, editor: &Editor, reports: &[OrderUnits]) -> Result<(), Error> {
    let mut sorted = Vec::from_iter(reports);
    sorted.sort_by_key(|report| report.version);
    let newest: BTreeMap<OrderId, &OrderUnits> = sorted.into_iter().map(|it| (it.order_id, it)).collect();
    let accept = Command::new(ACCEPT_REPORTS).column(&newest, |(id, _)| *id).column(&newest, |(_, it)| it.version);
    let ids: Vec<OrderId> = tx.run(&accept).await?.iter().map(|row| row.get("order_id")).collect();
    let mut lines = Vec::new();
    for (id, order) in reservations::lock_orders(tx, &ids).await.map_err(failure)? {
        lines.extend(order.standing.hold().into_iter().flat_map(|hold| lines_of(newest[&id], hold, &order.standing)));
    }
    let settle = Command::new(SETTLE)
        .column(&lines, |line| line.order_id)
        .column(&lines, |line| line.units.product_id)
        .column(&lines, |line| (line.units.shipped + line.units.cancelled).cast_signed())
        .column(&lines, |line| line.units.ordered.cast_signed())
        .column(&lines, |line| line.untracked.cast_signed());
    let inherited: BTreeSet<(OrderId, ProductId)> =
        tx.run(&settle).await?.iter().map(|row| (row.get("order_id"), row.get("product_id"))).collect();
    drop(settle);
    let reported = |Line { order_id, units, is_reserved, .. }| {
        let is_inherited = inherited.contains(&(order_id, units.product_id));
        ReportedLine { order_id, units, is_inherited, is_reserved }
    };
    let lines = Vec::from_iter(
        lines.into_iter().filter(|line| line.is_reserved || !line.units.locations.is_empty()).map(reported),
    );
    if lines.is_empty() {
        return Ok(());
    }
    let mut room = stockroom::lock(tx, &Vec::from_iter(lines.iter().map(|line| line.units.product_id))).await?;
    room.follow_orders(&lines, &stockroom::movements_of_orders(tx, &ids).await?);
    editor.save_stock(tx, &room).await
}

fn lines_of(report: &OrderUnits, hold: &Reservation, standing: &ReservationState) -> Vec<Line> {
    let line = |units: ProductUnits| {
        let reserved = hold.reserved(units.product_id);
        let untracked = match standing {
            ReservationState::Released(_) => 0,
            _ => units.ordered.saturating_sub(reserved.unwrap_or(0).max(units.shipped + units.cancelled)),
        };
        Line { order_id: report.order_id, units, is_reserved: reserved.is_some(), untracked }
    };
    goods_of_units(&hold.bundles, &report.lines).into_iter().map(line).collect()
}
