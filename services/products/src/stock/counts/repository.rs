//! SQL that loads and saves a [`Stockroom`], and reads its history.

use std::collections::{BTreeMap, BTreeSet};

use database::{Command, Connection, Row, Transaction};
use domain::{OrderId, ProductId};
use json::Json;
use products_client::stockroom::{ShippedStock, Shortage, StockMovement, StockMovementKind};
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use super::model::{Movement, Stockroom, Variant};
use crate::catalogue::repository::stock_policy;
use crate::stock::locations;

database::statements! {
    LOCK_STOCK = "SELECT FROM products WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE";
    BACKFILL_PENDING = "SELECT FROM stock_backfill";
    END_BACKFILL = "DELETE FROM stock_backfill";
    /// One statement, so that the figures agree. Deliveries serve the oldest order first.
    FIGURES = "SELECT id, name, stock_policy, is_bundle, deleted_at IS NOT NULL AS is_deleted,
            coalesce(counted_stock(id, is_bundle, stock_quantity, stock_policy), stock_quantity) AS available,
            CASE WHEN is_bundle THEN 0 ELSE committed_units(id) END AS committed,
            EXISTS (SELECT FROM stock_backfill) AS is_incomplete,
            (SELECT jsonb_object_agg(location_id, on_hand) FROM stock_levels WHERE product_id = p.id) AS levels,
            (SELECT jsonb_object_agg(location_id, units) FROM (
                SELECT location_id, least(sum(quantity), 2147483647) AS units FROM incoming_stock
                WHERE product_id = p.id GROUP BY location_id) due) AS incoming,
            CASE WHEN stock_quantity < 0 THEN (
                SELECT jsonb_agg(jsonb_build_object('order_id', order_id, 'quantity', least(units, missing)) ORDER BY order_id)
                FROM (SELECT order_id, quantity - settled AS units,
                          -p.stock_quantity - sum(quantity - settled) OVER (ORDER BY order_id DESC) + quantity - settled AS missing
                      FROM inventory_reservations WHERE product_id = p.id AND quantity > settled AND released_at IS NULL
                      ORDER BY order_id DESC LIMIT 20) newest
                WHERE missing > 0) END AS short_orders
        FROM products p WHERE id = ANY($1)";
    /// Newer orders lack their units first, as in `FIGURES`.
    SHORTAGES = "SELECT order_id, p.id, p.name, least(units, missing)::int AS quantity
        FROM (SELECT order_id, product_id, quantity - settled AS units, released_at FROM inventory_reservations
              WHERE order_id = ANY($1) OFFSET 0) AS own,
            LATERAL (SELECT id, name, stock_quantity FROM products
                     WHERE id = own.product_id AND stock_quantity < 0 AND stock_policy <> 'untracked' OFFSET 0) AS p,
            LATERAL (SELECT -p.stock_quantity - coalesce(sum(quantity - settled), 0) AS missing FROM inventory_reservations
                     WHERE product_id = p.id AND quantity > settled AND released_at IS NULL AND order_id > own.order_id) AS newer
        WHERE units > 0 AND released_at IS NULL AND missing > 0 ORDER BY order_id, p.name";
    SHIPPED_STOCK = "SELECT order_id, product_id, location_id, -sum(change)::int AS quantity FROM stock_movements
        WHERE order_id = ANY($1) AND kind = 'shipped' AND named_location_id IS NULL
        GROUP BY 1, 2, 3 HAVING sum(change) < 0 ORDER BY max(created_at) DESC, location_id";
    SAVE_STOCK: NamedSql = "WITH offered AS (
            UPDATE products p
            SET stock_quantity = p.stock_quantity + line.change, updated_at = now(), change_position = NULL,
                shortage = CASE p.stock_policy WHEN 'backorder' THEN 0 ELSE greatest(-p.stock_quantity - line.change, 0) END
            FROM unnest($entry_id::uuid[], $offered_id::uuid[], $offered::int[], $offered_reason::text[])
                AS line (id, product_id, change, reason)
            WHERE p.id = line.product_id AND p.id = ANY($offered_id) RETURNING line.*, p.stock_quantity),
        noted AS (
            INSERT INTO inventory_history (id, product_id, change, reason, stock_quantity, actor, has_movements)
            SELECT *, $actor::text, true FROM offered),
        moved AS (
            INSERT INTO stock_movements
                (id, product_id, location_id, change, kind, reason, order_id, named_location_id, is_hidden, actor)
            SELECT *, $actor::text FROM unnest($id::uuid[], $product_id::uuid[], $location_id::uuid[], $change::int[],
                $kind::text[], $reason::text[], $order_id::uuid[], $named_location_id::uuid[], $is_hidden::boolean[])
            RETURNING product_id, location_id, change)
        INSERT INTO stock_levels AS level (product_id, location_id, on_hand)
        SELECT product_id, location_id, sum(change) FROM moved WHERE location_id <> $default_location_id GROUP BY 1, 2
        ON CONFLICT (product_id, location_id) DO UPDATE SET on_hand = level.on_hand + excluded.on_hand";
    /// Products are locked already, so it must not wait for an order. One that it skips stays committed as it is.
    LOCK_UNTRACKED_SALES = "SELECT u.order_id, u.product_id FROM untracked_sales u JOIN order_holds o USING (order_id)
        WHERE u.product_id = ANY($1)
          AND NOT EXISTS (SELECT FROM inventory_reservations WHERE order_id = u.order_id AND product_id = u.product_id)
        FOR NO KEY UPDATE OF o SKIP LOCKED";
    /// A count has taken these units off the available stock, so their cancellation must give them back.
    RESERVE_UNTRACKED_SALES = "WITH sold AS (
            DELETE FROM untracked_sales u
            USING unnest($1::uuid[], $2::uuid[], $3::uuid[]) AS line (id, order_id, product_id), order_holds o
            WHERE (u.order_id, u.product_id) = (line.order_id, line.product_id) AND o.order_id = u.order_id
            RETURNING line.*, u.ordered, u.unshipped, o.reservation_id, o.status, o.expires_at,
                least(coalesce((o.untracked_restocks ->> u.product_id::text)::int, 0), u.ordered) AS restocked),
        forgotten AS (
            UPDATE order_holds o SET untracked_restocks = untracked_restocks - ARRAY(
                SELECT product_id::text FROM sold WHERE order_id = o.order_id)
            WHERE order_id = ANY($2)),
        received AS (
            INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
            SELECT id, product_id, ordered - restocked, (SELECT stock_quantity FROM products p WHERE p.id = product_id),
                'sold before stock was tracked, order ' || order_id, 'orders' FROM sold)
        INSERT INTO inventory_reservations
            (id, product_id, quantity, restocked, settled, order_id, reservation_id, status, expires_at)
        SELECT id, product_id, ordered, restocked, ordered - unshipped, order_id, reservation_id, status, expires_at FROM sold";
    MOVEMENTS_OF_ORDERS = "SELECT product_id, location_id, change, kind, order_id, named_location_id, is_hidden
        FROM stock_movements WHERE order_id = ANY($1)";
    MOVEMENTS = "SELECT m.*, l.name AS location_name FROM (
            (SELECT id, location_id, change, kind, reason, actor, order_id, created_at FROM stock_movements
             WHERE product_id = $1 AND id < $2 AND NOT is_hidden ORDER BY id DESC LIMIT $3)
            UNION ALL
            (SELECT id, (SELECT id FROM locations WHERE is_default) AS location_id, change, 'adjusted',
                 CASE WHEN order_id IS NULL THEN reason ELSE left(reason, -44) END, actor, order_id, created_at
             FROM inventory_history, LATERAL (SELECT CASE actor WHEN 'orders'
                 THEN substring(reason FROM ', order ([0-9a-f-]{36})$')::uuid END AS order_id) cause
             WHERE product_id = $1 AND id < $2 AND NOT has_movements AND change <> 0 ORDER BY id DESC LIMIT $3)) m
        JOIN locations l ON l.id = m.location_id ORDER BY m.id DESC LIMIT $3";
}

/// Reads the stock of these variants, including deleted ones.
pub async fn read(db: &Connection, ids: &[ProductId]) -> Result<Stockroom, Error> {
    let commands = [locations::repository::reading(), Command::read(FIGURES).with(ids)];
    let rows = db.all(&commands).await?;
    stockroom(&rows[0], &rows[1])
}

/// Like [`read`], and locks the variants and then the locations until the transaction ends.
pub async fn lock(tx: &Transaction, ids: &[ProductId]) -> Result<Stockroom, Error> {
    let commands =
        [Command::new(LOCK_STOCK).with(ids), locations::repository::holding(), Command::new(FIGURES).with(ids)];
    let rows = tx.all(&commands).await?;
    stockroom(&rows[1], &rows[2])
}

fn stockroom(locations: &[Row], figures: &[Row]) -> Result<Stockroom, Error> {
    let mut variants = BTreeMap::new();
    for row in figures {
        let by_location = |column| row.get::<_, Option<Json<_>>>(column).map(|Json(units)| units).unwrap_or_default();
        let variant = Variant {
            name: row.get("name"),
            policy: stock_policy(row)?,
            is_bundle: row.get("is_bundle"),
            is_deleted: row.get("is_deleted"),
            available: row.get("available"),
            committed: row.get("committed"),
            levels: by_location("levels"),
            incoming: by_location("incoming"),
            short_orders: row.get::<_, Option<Json<_>>>("short_orders").map(|Json(orders)| orders).unwrap_or_default(),
        };
        variants.insert(row.get("id"), variant);
    }
    let room = Stockroom::new(locations.iter().map(locations::repository::location).collect(), variants);
    Ok(Stockroom { is_complete: !figures.iter().any(|row| row.get("is_incomplete")), ..room })
}

/// Writes the changes of a locked stockroom, and returns the variants whose available stock changed.
pub async fn save(tx: &Transaction, room: &Stockroom, actor: &str) -> Result<Vec<ProductId>, Error> {
    reserve_untracked_sales(tx, &room.counted).await?;
    let offered = Vec::from_iter(room.offered.iter().filter(|(_, (change, _))| *change != 0));
    let moved = &room.movements;
    if !offered.is_empty() || !moved.is_empty() {
        let command = Command::named(SAVE_STOCK)
            .set_column("entry_id", &offered, |_| Uuid::now_v7())
            .set_column("offered_id", &offered, |(id, _)| **id)
            .set_column("offered", &offered, |(_, (change, _))| *change)
            .set_column("offered_reason", &offered, |(_, (_, reason))| reason.chars().take(500).collect::<String>())
            .set("actor", actor)
            .set_column("id", moved, |_| Uuid::now_v7())
            .set_column("product_id", moved, |it| it.product_id)
            .set_column("location_id", moved, |it| it.location_id)
            .set_column("change", moved, |it| it.change)
            .set_column("kind", moved, |it| it.kind.as_str())
            .set_column("reason", moved, |it| it.reason.as_deref())
            .set_column("order_id", moved, |it| it.order_id)
            .set_column("named_location_id", moved, |it| it.named_location_id)
            .set_column("is_hidden", moved, |it| it.is_hidden)
            .set("default_location_id", room.locations[0].id);
        tx.run(&command).await?;
    }
    Ok(offered.iter().map(|(id, _)| **id).collect())
}

async fn reserve_untracked_sales(tx: &Transaction, counted: &BTreeSet<ProductId>) -> Result<(), Error> {
    if counted.is_empty() {
        return Ok(());
    }
    let sales = tx.query(LOCK_UNTRACKED_SALES, &[&Vec::from_iter(counted)]).await?;
    if !sales.is_empty() {
        let column = |name| Vec::from_iter(sales.iter().map(|row| row.get::<_, Uuid>(name)));
        let ids = Vec::from_iter(sales.iter().map(|_| Uuid::now_v7()));
        tx.execute(RESERVE_UNTRACKED_SALES, &[&ids, &column("order_id"), &column("product_id")]).await?;
    }
    Ok(())
}

/// Returns whether the open orders of an earlier release have yet to be reported.
pub async fn is_backfill_pending(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_opt(BACKFILL_PENDING, &[]).await?.is_some())
}

/// Records that all open orders have been reported.
pub async fn end_backfill(tx: &Transaction) -> Result<(), Error> {
    Ok(tx.execute(END_BACKFILL, &[]).await.map(drop)?)
}

/// Reads the movements that these orders have caused.
pub async fn movements_of_orders(db: &Connection, ids: &[OrderId]) -> Result<Vec<Movement>, Error> {
    db.query(MOVEMENTS_OF_ORDERS, &[&ids]).await?.iter().map(movement).collect()
}

/// Reads a movement, without its reason.
pub fn movement(row: &Row) -> Result<Movement, Error> {
    Ok(Movement {
        product_id: row.get("product_id"),
        location_id: row.get("location_id"),
        change: row.get("change"),
        kind: kind(row)?,
        reason: None,
        order_id: row.get("order_id"),
        named_location_id: row.get("named_location_id"),
        is_hidden: row.get("is_hidden"),
    })
}

/// Reads a page of the changes of a variant's stock on hand, newest first.
pub async fn movements(db: &Connection, id: ProductId, query: &PageQuery) -> Result<Page<StockMovement>, Error> {
    let after = query.after()?.unwrap_or(Uuid::max());
    let movement = |row: &Row| {
        Ok(StockMovement {
            id: row.get("id"),
            location_name: row.get("location_name"),
            change: row.get("change"),
            kind: kind(row)?,
            reason: row.get("reason"),
            actor: row.get("actor"),
            order_id: row.get("order_id"),
            at: row.get("created_at"),
        })
    };
    let rows = db.query(MOVEMENTS, &[&id, &after, &query.rows()?]).await?;
    Page::new(query, rows.iter().map(movement).collect::<Result<_, Error>>()?, |movement| movement.id)
}

fn kind(row: &Row) -> Result<StockMovementKind, Error> {
    let name = row.get("kind");
    StockMovementKind::from_name(name).ok_or_else(|| Error::internal(format!("unknown stock movement {name}")))
}

/// Reads the units that these orders lack.
pub async fn shortages(db: &Connection, orders: &[OrderId]) -> Result<Vec<Shortage>, Error> {
    let shortage = |row: &Row| Shortage {
        order_id: row.get("order_id"),
        product_id: row.get("id"),
        name: row.get("name"),
        quantity: row.get("quantity"),
    };
    Ok(db.query(SHORTAGES, &[&orders]).await?.iter().map(shortage).collect())
}

/// Lists the units that these orders' parcels took without naming a location, newest first.
pub async fn shipped_stock(db: &Connection, orders: &[OrderId]) -> Result<Vec<ShippedStock>, Error> {
    let units = |row: &Row| ShippedStock {
        order_id: row.get("order_id"),
        product_id: row.get("product_id"),
        location_id: row.get("location_id"),
        quantity: row.get("quantity"),
    };
    Ok(db.query(SHIPPED_STOCK, &[&orders]).await?.iter().map(units).collect())
}
