//! SQL for stock reservations (one statement per batch) and the stock history.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Row, Transaction};
use domain::{OrderId, ProductGroupId, ProductId, PurchaseRules, RefusedLine, SoldBundle, StockLine};
use events::{OrderDeleted, ReservationExtensionRequested};
use json::Json;
use messaging::HandlerError;
use products_client::{StockEntry, StockHistory};
use service::{Error, OnConstraint, Page, PageQuery};
use uuid::Uuid;

use crate::catalogue::model::entry::StockChange;
use crate::catalogue::repository::{Bundle, price, stock_policy};
use crate::stock::reservations::model::{
    Changes, CorrectionKind, LaterUnits, OnShelf, OrderStock, Reservation, ReservationState, Shelf, units_of,
};

database::statements! {
    /// The reservations of these orders, locked in id order.
    LOCK_ORDERS = "SELECT o.order_id, o.cart_id, o.reservation_id, o.status, o.refusal, o.expires_at,
            o.untracked_restocks, o.bundles, line.product_ids, line.quantities, line.restocked, line.written_off
        FROM order_holds o
        LEFT JOIN LATERAL (
            SELECT array_agg(r.product_id ORDER BY r.product_id) AS product_ids,
                   array_agg(r.quantity ORDER BY r.product_id) AS quantities,
                   array_agg(r.restocked ORDER BY r.product_id) AS restocked,
                   array_agg(r.written_off ORDER BY r.product_id) AS written_off
            FROM inventory_reservations r WHERE r.order_id = o.order_id) line ON true
        WHERE o.order_id = ANY($1)
        ORDER BY o.order_id
        FOR NO KEY UPDATE OF o";
    /// These products and their components, locked in id order, the expiry time for reservations made now, and the price
    /// lists' revision.
    LOCK_PRODUCTS = "SELECT now() + $2::float8 * interval '1 second' AS hold_until, now(), p.*,
            coalesce((SELECT revision FROM price_book WHERE id), 0) AS price_revision,
            CASE WHEN p.is_bundle THEN bundle_of(p.id) END AS bundle,
            ARRAY(SELECT unnest(ARRAY[bundle_id, (SELECT group_id FROM products WHERE id = bundle_id)])
                  FROM bundle_components WHERE component_id = p.id) AS used_in
        FROM (VALUES (1)) AS clock (tick)
        LEFT JOIN (
            SELECT id, group_id, name, price, currency, stock_quantity, stock_policy, rules, is_bundle,
                deleted_at IS NOT NULL OR is_draft AS is_deleted
            FROM products
            WHERE id = ANY($1::uuid[] || ARRAY(SELECT component_id FROM bundle_components WHERE bundle_id = ANY($1)))
            ORDER BY id FOR NO KEY UPDATE) p ON true";
    /// Writes all changes of a batch. Fails if another replica has inserted one of the new orders meanwhile.
    /// Clearing `change_position` here spares the trigger a second update of the row.
    WRITE: NamedSql = "WITH moved AS (
            UPDATE products p SET stock_quantity = p.stock_quantity + move.units, change_position = NULL
            FROM unnest($moved_product_id::uuid[], $units::int[]) AS move (product_id, units)
            WHERE p.id = move.product_id),
        queued AS (
            INSERT INTO changed_bundles
            SELECT DISTINCT bundle_id FROM bundle_components WHERE component_id = ANY($moved_product_id)),
        untracked AS (
            INSERT INTO untracked_sales (order_id, product_id, ordered, unshipped)
            SELECT *, units FROM unnest($untracked_order_id::uuid[], $untracked_product_id::uuid[], $untracked_units::int[])
                AS sale (order_id, product_id, units)
            ON CONFLICT DO NOTHING),
        opened AS (
            INSERT INTO order_holds (order_id, cart_id, reservation_id, status, refusal, expires_at, bundles)
            SELECT * FROM unnest($order_id::uuid[], $cart_id::uuid[], $reservation_id::uuid[], $status::text[],
                $refusal::jsonb[], $expires_at::timestamptz[], $bundles::jsonb[])
                AS fresh (order_id, cart_id, reservation_id, status, refusal, expires_at, bundles)
            ORDER BY order_id),
        held AS (
            INSERT INTO inventory_reservations
                (id, product_id, quantity, order_id, reservation_id, status, expires_at, released_at)
            SELECT id, product_id, quantity, order_id, reservation_id, status, expires_at,
                   CASE status WHEN 'released' THEN now() END
            FROM unnest($line_id::uuid[], $product_id::uuid[], $quantity::int[], $line_order_id::uuid[],
                $line_reservation_id::uuid[], $line_status::text[], $line_expires_at::timestamptz[])
                AS fresh (id, product_id, quantity, order_id, reservation_id, status, expires_at)),
        decided AS (
            UPDATE order_holds o SET status = later.status, updated_at = now()
            FROM unnest($changed_order_id::uuid[], $changed_status::text[]) AS later (order_id, status)
            WHERE o.order_id = later.order_id)
        UPDATE inventory_reservations r
        SET status = CASE WHEN later.status = 'released' AND r.status = 'held' AND r.expires_at < now()
                          THEN 'expired' ELSE later.status END,
            released_at = CASE later.status WHEN 'released' THEN now() END
        FROM unnest($changed_order_id::uuid[], $changed_status::text[]) AS later (order_id, status)
        WHERE r.order_id = later.order_id AND r.status IN ('held', 'committed')";
    RESTOCK = "WITH untracked AS (
            UPDATE order_holds o SET untracked_restocks = of_order.totals
            FROM (SELECT order_id, jsonb_object_agg(product_id::text, restocked) AS totals
                  FROM unnest($1::uuid[], $2::uuid[], $3::int[], $5::boolean[])
                      AS line (order_id, product_id, restocked, is_untracked)
                  WHERE is_untracked GROUP BY order_id) AS of_order
            WHERE o.order_id = of_order.order_id)
        UPDATE inventory_reservations r
        SET restocked = line.restocked, written_off = line.written_off
        FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::int[])
            AS line (order_id, product_id, restocked, written_off)
        WHERE r.order_id = line.order_id AND r.product_id = line.product_id";
    EXTEND = "WITH holds AS (
            UPDATE order_holds o SET expires_at = later.expires_at, updated_at = now()
            FROM (SELECT order_id, max(due_at) + $3::float8 * interval '1 second' AS expires_at
                  FROM unnest($1::uuid[], $2::timestamptz[]) AS request (order_id, due_at) GROUP BY order_id) AS later
            WHERE o.order_id = later.order_id AND o.status = 'held' AND o.expires_at < later.expires_at
            RETURNING o.order_id, o.expires_at)
        UPDATE inventory_reservations r SET expires_at = holds.expires_at FROM holds WHERE r.order_id = holds.order_id";
    LATER_UNITS = "SELECT wanted.order_id, wanted.product_id, (
            SELECT coalesce(sum(quantity - greatest(restocked + written_off, settled)), 0)::bigint FROM inventory_reservations r
            WHERE r.product_id = wanted.product_id AND r.order_id > wanted.order_id AND r.order_id <> ALL ($3::uuid[])
              AND r.status IN ('held', 'committed')) AS units
        FROM unnest($1::uuid[], $2::uuid[]) AS wanted (order_id, product_id)";
    CORRECT = "INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, has_movements, actor)
        SELECT entry.*, 'orders'
        FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::int[], $5::text[], $6::boolean[]) AS entry";
    /// Stock that a shipped order still has reserved counts as sold, even if its confirmation event was lost.
    FORGET = "WITH holds AS (DELETE FROM order_holds WHERE order_id = ANY($1)),
        lines AS (DELETE FROM inventory_reservations WHERE order_id = ANY($1)
                  RETURNING product_id, quantity - restocked AS quantity, status)
        INSERT INTO past_sales (product_id, quantity)
        SELECT product_id, sum(quantity) FROM lines WHERE status IN ('held', 'committed') AND quantity > 0
        GROUP BY product_id ORDER BY product_id
        ON CONFLICT (product_id) DO UPDATE SET quantity = past_sales.quantity + excluded.quantity";
    /// Sets or adjusts the available stock and records it in the history.
    ADJUST = "WITH before AS (
            SELECT id, stock_quantity FROM products WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE),
        after AS (
            UPDATE products p
            SET stock_quantity = coalesce($2::int, before.stock_quantity + $3::int), updated_at = now(),
                change_position = NULL
            FROM before WHERE p.id = before.id
            RETURNING p.id, p.stock_quantity, p.stock_quantity - before.stock_quantity AS change)
        INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
        SELECT $4, id, change, stock_quantity, $5, $6 FROM after
        RETURNING id, product_id, change, stock_quantity, reason, actor, created_at";
    /// The opening stock of a new product.
    OPEN = "INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
        VALUES ($1, $2, $3, $3, $4, $5)";
    /// A page of the history.
    HISTORY = "SELECT id, product_id, change, stock_quantity, reason, actor, created_at FROM inventory_history
        WHERE product_id = $1 AND ($2::uuid IS NULL OR id < $2)
        ORDER BY id DESC LIMIT $3";
    /// One page of history for each of several products.
    HISTORIES = "SELECT entry.* FROM unnest($1::uuid[]) AS wanted (product_id)
        CROSS JOIN LATERAL (
            SELECT id, product_id, change, stock_quantity, reason, actor, created_at FROM inventory_history
            WHERE product_id = wanted.product_id AND ($2::uuid IS NULL OR id < $2)
            ORDER BY id DESC LIMIT $3) entry
        ORDER BY entry.id DESC";
    /// Counts reservation lines expired for longer than the grace period, and finds the oldest of their orders.
    OVERDUE = "SELECT count(*) AS overdue, (array_agg(order_id ORDER BY expires_at))[1] AS oldest
        FROM inventory_reservations
        WHERE status = 'held' AND expires_at < now() - $1::float8 * interval '1 second'";
}

/// Reads the reservations of these orders and locks them until the transaction ends.
///
/// An order that is not known yet cannot be locked: see [`DECIDED_ONCE`]. If this had to wait for a lock, the restocked
/// units are those from before the wait; a second call returns the current ones.
pub async fn lock_orders(tx: &Transaction, ids: &[OrderId]) -> Result<BTreeMap<OrderId, OrderStock>, HandlerError> {
    let rows = tx.query(LOCK_ORDERS, &[&ids]).await?;
    rows.iter().map(|row| Ok((row.get("order_id"), order_stock(row)?))).collect()
}

fn order_stock(row: &Row) -> Result<OrderStock, HandlerError> {
    let standing = match row.get("status") {
        "held" => ReservationState::Held(hold(row).ok_or_else(|| broken(row))?),
        "committed" => ReservationState::Committed(hold(row).ok_or_else(|| broken(row))?),
        "released" => ReservationState::Released(hold(row)),
        "refused" => {
            let refusal: Option<Json<Vec<RefusedLine>>> = row.get("refusal");
            ReservationState::Refused(refusal.ok_or_else(|| broken(row))?.0)
        }
        _ => return Err(broken(row)),
    };
    Ok(OrderStock { cart_id: row.get("cart_id"), standing })
}

/// Reads a reservation. `None` if the order never had one.
fn hold(row: &Row) -> Option<Reservation> {
    // An order of untracked products has no lines.
    let product_ids: Vec<ProductId> = row.get::<_, Option<_>>("product_ids").unwrap_or_default();
    let quantities: Vec<i32> = row.get::<_, Option<_>>("quantities").unwrap_or_default();
    let [mut restocked, written_off] = ["restocked", "written_off"].map(|column| {
        let counts: Vec<i32> = row.get::<_, Option<_>>(column).unwrap_or_default();
        let counts = product_ids.iter().copied().zip(counts.into_iter().map(i32::cast_unsigned));
        counts.filter(|(_, units)| *units > 0).collect::<BTreeMap<ProductId, u32>>()
    });
    let untracked: Option<Json<BTreeMap<ProductId, u32>>> = row.get("untracked_restocks");
    restocked.extend(untracked.into_iter().flat_map(|Json(totals)| totals));
    let lines = product_ids.into_iter().zip(quantities);
    Some(Reservation {
        restocked,
        written_off,
        bundles: row.get::<_, Option<Json<_>>>("bundles").map(|Json(bundles)| bundles).unwrap_or_default(),
        reservation_id: row.get::<_, Option<_>>("reservation_id")?,
        lines: lines
            .map(|(product_id, quantity)| StockLine { product_id, quantity: quantity.cast_unsigned() })
            .collect(),
        expires_at: row.get::<_, Option<_>>("expires_at")?,
    })
}

fn broken(row: &Row) -> HandlerError {
    let order_id: OrderId = row.get("order_id");
    HandlerError::Reject(format!("order_holds has an inconsistent row for order {order_id}"))
}

/// Reads products and locks them until the transaction ends. Locks in id order, so that concurrent batches cannot
/// deadlock. Also locks the components of bundles, and returns each product's group.
pub async fn lock_products(tx: &Transaction, ids: &[ProductId], hold_for: Duration) -> Result<Locked, HandlerError> {
    let locked = lock_once(tx, ids, hold_for).await?;
    // A variant that became a bundle during the wait for its lock has its components only in a later read.
    if locked.shelf.bundles.iter().any(|bundle| bundle.components.is_empty()) {
        return lock_once(tx, ids, hold_for).await;
    }
    Ok(locked)
}

async fn lock_once(tx: &Transaction, ids: &[ProductId], hold_for: Duration) -> Result<Locked, HandlerError> {
    let rows = tx.query(LOCK_PRODUCTS, &[&ids, &hold_for.as_secs_f64()]).await?;
    let mut locked = Locked::default();
    for row in &rows {
        locked.shelf.hold_until = row.get("hold_until");
        (locked.now, locked.price_revision) = (row.get("now"), row.get("price_revision"));
        let Some(id) = row.get::<_, Option<ProductId>>("id") else { continue };
        let unreadable = |error| HandlerError::Reject(format!("product {id}: {error:?}"));
        let bundle = Bundle::of(row);
        let product = OnShelf {
            name: row.get("name"),
            price: price(row).map_err(unreadable)?,
            available: row.get("stock_quantity"),
            policy: stock_policy(row).map_err(unreadable)?,
            is_deleted: row.get("is_deleted")
                || bundle.as_ref().is_some_and(|it| it.is_broken || it.components.is_empty()),
        };
        locked.shelf.bundles.extend(bundle.map(|it| SoldBundle { product_id: id, components: it.components }));
        locked.used_in.insert(id, row.get("used_in"));
        locked.shelf.products.insert(id, product);
        locked.rules.insert(id, row.get("rules"));
        locked.groups.insert(id, row.get("group_id"));
    }
    Ok(locked)
}

/// The result of [`lock_products`].
#[derive(Default)]
pub struct Locked {
    /// The products.
    pub shelf: Shelf,
    /// The group of each product.
    pub groups: BTreeMap<ProductId, ProductGroupId>,
    /// For each product, the ids of the bundles that contain it and of their groups.
    pub used_in: BTreeMap<ProductId, Vec<Uuid>>,
    /// The purchase rules of each product.
    pub rules: BTreeMap<ProductId, PurchaseRules>,
    /// The database's time.
    pub now: DateTime<Utc>,
    /// The revision of the price lists; 0 if the shop never had one.
    pub price_revision: i64,
}

/// Reads the [`LaterUnits`] of these lines, whose products must be locked. `batch` has the orders to leave out.
pub async fn later_units(
    tx: &Transaction,
    lines: Vec<(OrderId, ProductId)>,
    batch: &[OrderId],
) -> Result<LaterUnits, HandlerError> {
    if lines.is_empty() {
        return Ok(LaterUnits::new());
    }
    let (orders, products): (Vec<OrderId>, Vec<ProductId>) = lines.into_iter().unzip();
    let rows = tx.query(LATER_UNITS, &[&orders, &products, &batch]).await?;
    Ok(rows.iter().map(|row| ((row.get("order_id"), row.get("product_id")), row.get("units"))).collect())
}

/// The constraint that is violated if two replicas insert the same order concurrently. The later one retries.
pub const DECIDED_ONCE: &str = "order_holds_pkey";

/// Builds the single statement that writes a batch's changes.
pub fn write(changes: &Changes) -> Command<'_> {
    let Changes { moves, new_orders: new, changed_orders: changed, .. } = changes;
    let lines: Vec<_> = new
        .iter()
        .filter_map(|(order_id, order)| Some((*order_id, status(&order.standing), order.standing.hold()?)))
        .flat_map(|(order_id, status, hold)| hold.lines.iter().map(move |line| (order_id, status, hold, line)))
        .collect();
    Command::named(WRITE)
        .set_column("moved_product_id", moves, |(product_id, _)| *product_id)
        .set_column("units", moves, |(_, units)| *units)
        .set_column("order_id", new, |(order_id, _)| *order_id)
        .set_column("cart_id", new, |(_, order)| order.cart_id)
        .set_column("reservation_id", new, |(_, order)| order.standing.hold().map(|hold| hold.reservation_id))
        .set_column("status", new, |(_, order)| status(&order.standing))
        .set_column("refusal", new, |(_, order)| refusal(&order.standing))
        .set_column("expires_at", new, |(_, order)| order.standing.hold().map(|hold| hold.expires_at))
        .set_column("bundles", new, |(_, order)| order.standing.hold().and_then(|hold| sold_bundles(&hold.bundles)))
        .set_column("untracked_order_id", &changes.untracked_sales, |(order_id, _)| *order_id)
        .set_column("untracked_product_id", &changes.untracked_sales, |(_, line)| line.product_id)
        .set_column("untracked_units", &changes.untracked_sales, |(_, line)| line.quantity.cast_signed())
        .set_column("line_id", &lines, |_| Uuid::now_v7())
        .set_column("product_id", &lines, |(_, _, _, line)| line.product_id)
        .set_column("quantity", &lines, |(_, _, _, line)| line.quantity.cast_signed())
        .set_column("line_order_id", &lines, |(order_id, _, _, _)| *order_id)
        .set_column("line_reservation_id", &lines, |(_, _, hold, _)| hold.reservation_id)
        .set_column("line_status", &lines, |(_, status, _, _)| *status)
        .set_column("line_expires_at", &lines, |(_, _, hold, _)| hold.expires_at)
        .set_column("changed_order_id", changed, |(order_id, _)| *order_id)
        .set_column("changed_status", changed, |(_, order)| status(&order.standing))
}

/// Builds the statement that stores restocked and written-off units, if the batch has any. It must follow [`write`].
pub fn restock(changes: &Changes) -> Option<Command<'_>> {
    let orders = changes.new_orders.iter().chain(&changes.changed_orders);
    let lines: Vec<_> = orders
        .filter_map(|(order_id, order)| Some((*order_id, order.standing.hold()?)))
        .flat_map(|(order_id, hold)| {
            let products: BTreeSet<ProductId> = hold.restocked.keys().chain(hold.written_off.keys()).copied().collect();
            products.into_iter().map(move |product_id| (order_id, product_id, hold))
        })
        .collect();
    (!lines.is_empty()).then(|| {
        Command::new(RESTOCK)
            .column(&lines, |(order_id, ..)| *order_id)
            .column(&lines, |(_, product_id, _)| *product_id)
            .column(&lines, |(_, product_id, hold)| units_of(&hold.restocked, *product_id).cast_signed())
            .column(&lines, |(_, product_id, hold)| units_of(&hold.written_off, *product_id).cast_signed())
            .column(&lines, |(_, product_id, hold)| hold.reserved(*product_id).is_none())
    })
}

/// Builds the statement that adds the batch's corrections to the stock history, if it has any.
pub fn correct(changes: &Changes) -> Option<Command<'_>> {
    let corrections = &changes.corrections;
    (!corrections.is_empty()).then(|| {
        Command::new(CORRECT)
            .column(corrections, |_| Uuid::now_v7())
            .column(corrections, |it| it.product_id)
            .column(corrections, |it| it.change)
            .column(corrections, |it| it.available)
            .column(corrections, |it| it.reason())
            .column(corrections, |it| it.kind == CorrectionKind::WrittenOff)
    })
}

/// Builds the statement that keeps locked reservations until `margin` after their orders' new deadlines.
pub fn extend(requests: &[ReservationExtensionRequested], margin: Duration) -> Command<'_> {
    Command::new(EXTEND).column(requests, |it| it.order_id).column(requests, |it| it.due_at).with(margin.as_secs_f64())
}

/// Builds the statement that deletes the locked reservations of deleted orders and adds their units to `past_sales`.
pub fn forget(deleted: &[OrderDeleted]) -> Command<'_> {
    Command::new(FORGET).column(deleted, |order| order.order_id)
}

/// Returns the value of the column `bundles`.
pub fn sold_bundles(bundles: &[SoldBundle]) -> Option<Json<&[SoldBundle]>> {
    (!bundles.is_empty()).then_some(Json(bundles))
}

fn refusal(standing: &ReservationState) -> Option<Json<&[RefusedLine]>> {
    match standing {
        ReservationState::Refused(lines) => Some(Json(lines)),
        ReservationState::Held(_) | ReservationState::Committed(_) | ReservationState::Released(_) => None,
    }
}

fn status(standing: &ReservationState) -> &'static str {
    match standing {
        ReservationState::Held(_) => "held",
        ReservationState::Committed(_) => "committed",
        ReservationState::Refused(_) => "refused",
        ReservationState::Released(_) => "released",
    }
}

/// Applies a manual stock change. `None` if the product does not exist or is deleted.
///
/// Errors: 409 `insufficient_stock` if it would fall below zero.
pub async fn adjust(
    tx: &Transaction,
    id: ProductId,
    change: StockChange,
    reason: &str,
    actor: &str,
) -> Result<Option<StockEntry>, Error> {
    let (set, adjust) = match change {
        StockChange::Set(units) => (Some(units), None),
        StockChange::Adjust(units) => (None, Some(units)),
    };
    let too_few = || Error::conflict("insufficient_stock", "not enough units are in stock");
    let row = tx
        .query_opt(ADJUST, &[&id, &set, &adjust, &Uuid::now_v7(), &reason.trim(), &actor])
        .await
        .on_constraint("products_stock_not_negative", too_few)?;
    match row.as_ref().map(entry) {
        // Only orders take stock below zero.
        Some(entry) if entry.change < 0 && entry.stock_quantity < 0 => Err(too_few()),
        entry => Ok(entry),
    }
}

/// Records a product's opening stock in the history.
pub async fn open(tx: &Transaction, id: ProductId, units: i32, reason: &str, actor: &str) -> Result<(), Error> {
    tx.execute(OPEN, &[&Uuid::now_v7(), &id, &units, &reason, &actor]).await?;
    Ok(())
}

/// Reads a page of a product's stock history, newest first.
pub async fn history(db: &Connection, id: ProductId, query: &PageQuery) -> Result<Page<StockEntry>, Error> {
    let after: Option<Uuid> = query.after()?;
    let rows = db.query(HISTORY, &[&id, &after, &query.rows()?]).await?;
    Page::new(query, rows.iter().map(entry).collect(), |entry| entry.id)
}

/// Reads one page of stock history for each product, newest first.
pub async fn histories(db: &Connection, ids: &[ProductId], query: &PageQuery) -> Result<Vec<StockHistory>, Error> {
    let after: Option<Uuid> = query.after()?;
    let rows = db.query(HISTORIES, &[&ids, &after, &query.rows()?]).await?;
    let mut entries: Vec<StockEntry> = rows.iter().map(entry).collect();
    let mut page = |id: &ProductId| {
        let of_product = entries.extract_if(.., |entry| entry.product_id == *id).collect();
        let entries = Page::new(query, of_product, |entry: &StockEntry| entry.id)?;
        Ok(StockHistory { product_id: *id, entries })
    };
    ids.iter().map(&mut page).collect()
}

fn entry(row: &Row) -> StockEntry {
    StockEntry {
        id: row.get("id"),
        product_id: row.get("product_id"),
        change: row.get("change"),
        stock_quantity: row.get("stock_quantity"),
        reason: row.get("reason"),
        actor: row.get("actor"),
        created_at: row.get("created_at"),
    }
}

/// Returns the number of reservation lines that expired more than `grace` ago, and the order that is overdue longest.
pub async fn overdue(db: &Connection, grace: Duration) -> Result<(i64, Option<OrderId>), Error> {
    let row = db.query_one(OVERDUE, &[&grace.as_secs_f64()]).await?;
    Ok((row.get("overdue"), row.get("oldest")))
}
