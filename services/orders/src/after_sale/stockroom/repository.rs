//! SQL for the units of orders, and for the queue of their reports.

use database::{Command, Connection, Database, Error};
use domain::{LocationId, OrderId, OrderUnits, ProductId};
use json::Json;
use uuid::Uuid;

database::statements! {
    /// One snapshot, so that the version and the token belong to the counts. Earlier releases ship an order without
    /// counting its units. Units that need no shipping leave no location, even if a parcel lists them.
    ORDER_UNITS = "SELECT o.id, o.version, (SELECT token FROM stock_reports WHERE order_id = o.id) AS token,
            (SELECT coalesce(jsonb_agg(totals ORDER BY product_id), '[]') FROM (
                SELECT i.product_id, sum(i.quantity) AS ordered, sum(i.cancelled) AS cancelled,
                    sum(CASE WHEN o.status IN ('SHIPPED', 'DELIVERED') THEN i.quantity - i.cancelled ELSE i.shipped END) AS shipped,
                    sum(i.restocked) AS restocked, sum(i.written_off) AS written_off,
                    (SELECT coalesce(jsonb_agg(located ORDER BY location_id), '[]') FROM (
                        SELECT location_id, sum(shipped) AS shipped, sum(restocked) AS restocked
                        FROM (SELECT f.location_id, p.quantity AS shipped, 0 AS restocked
                              FROM fulfillments f JOIN fulfillment_items p ON p.fulfillment_id = f.id
                                  JOIN order_items l ON l.order_id = o.id AND coalesce(l.line_key, l.product_id) = p.product_id
                              WHERE f.order_id = o.id AND f.location_id IS NOT NULL AND f.cancelled_at IS NULL
                                  AND l.product_id = i.product_id
                                  AND (l.price_details @> '{\"needs_no_shipping\": true}') IS NOT TRUE
                              UNION ALL SELECT location_id, 0, quantity FROM restock_locations
                              WHERE order_id = o.id AND product_id = i.product_id) AS moves
                        GROUP BY location_id) AS located) AS locations
                FROM order_items i WHERE i.order_id = o.id GROUP BY i.product_id) AS totals) AS lines,
            (SELECT coalesce(jsonb_agg(moved ORDER BY version, product_id, location_id), '[]') FROM (
                SELECT version, product_id, location_id, sum(shipped) AS shipped, sum(restocked) AS restocked,
                    sum(written_off) AS written_off,
                    least(floor(extract(epoch FROM now() - max(made_at)) * 1000), 4294967295)::bigint AS age_ms
                FROM stock_moves WHERE order_id = o.id GROUP BY version, product_id, location_id
                HAVING max(made_at) <= now() AND (sum(shipped), sum(restocked), sum(written_off)) <> (0, 0, 0)) AS moved) AS moves
        FROM orders o WHERE o.id = ANY ($1) ORDER BY o.id";
    UNFINISHED_ORDERS = "SELECT o.id
        FROM unnest(ARRAY['PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED', 'PAYMENT_PROCESSED', 'CONFIRMED', 'FAILED',
                          'CANCELLING']) AS s (name)
            CROSS JOIN LATERAL (SELECT id FROM orders WHERE status = s.name AND id > $1 ORDER BY id LIMIT $2) AS o
        ORDER BY o.id LIMIT $2";
    QUEUED_ORDERS = "SELECT order_id FROM stock_reports WHERE order_id = ANY ($1)";
    /// The lease is also the delay until the next attempt: 2 s, doubling up to 30 s.
    LEASE_STOCK_REPORTS = "WITH due AS (
            SELECT order_id FROM stock_reports WHERE due_at <= now() ORDER BY due_at LIMIT $1 FOR UPDATE SKIP LOCKED)
        UPDATE stock_reports r
        SET attempts = r.attempts + 1, due_at = now() + least(2 << least(r.attempts, 8), 30) * interval '1 second'
        FROM due WHERE r.order_id = due.order_id
        RETURNING r.order_id";
    /// Skips locked rows, because waiting could deadlock with a bulk shipment.
    FINISH_STOCK_REPORTS = "WITH moves AS (
            DELETE FROM stock_moves WHERE id = ANY (ARRAY(
                SELECT id FROM stock_moves m JOIN unnest($1::uuid[], $3::bigint[]) AS sent (order_id, version) USING (order_id)
                WHERE m.order_id = ANY ($1) AND m.version <= sent.version FOR UPDATE OF m SKIP LOCKED)))
        DELETE FROM stock_reports WHERE order_id = ANY (ARRAY(
            SELECT order_id FROM stock_reports WHERE order_id = ANY ($1) AND token = ANY ($2) FOR UPDATE SKIP LOCKED))";
    MARK_MOVES_LATE = "UPDATE stock_moves SET made_at = now() WHERE id = ANY (ARRAY(
        SELECT id FROM stock_moves WHERE order_id = ANY ($1) AND made_at > now() FOR UPDATE SKIP LOCKED))";
    QUEUE_LEFT_MOVES = "INSERT INTO stock_reports (order_id)
        SELECT DISTINCT order_id FROM stock_moves m WHERE NOT EXISTS (SELECT FROM stock_reports WHERE order_id = m.order_id)
        ORDER BY order_id ON CONFLICT DO NOTHING";
    QUEUE_STOCK_REPORT = "INSERT INTO stock_reports (order_id) SELECT id FROM orders WHERE id = $1
        ON CONFLICT (order_id) DO UPDATE SET token = excluded.token, due_at = now(), attempts = 0";
    LOCATE_RESTOCKS = "INSERT INTO restock_locations AS r (order_id, location_id, product_id, quantity)
        SELECT $1::uuid, location_id, product_id, sum(quantity)
        FROM unnest($2::uuid[], $3::uuid[], $4::int[]) AS u (location_id, product_id, quantity) GROUP BY 2, 3
        ON CONFLICT (order_id, product_id, location_id) DO UPDATE SET quantity = r.quantity + excluded.quantity";
}

/// Reads the units of these orders, and the tokens of those that are queued. Unknown ids are omitted.
pub async fn units(db: &Connection, ids: &[OrderId]) -> Result<(Vec<OrderUnits>, Vec<Uuid>), Error> {
    let (mut orders, mut tokens) = (Vec::new(), Vec::new());
    for row in db.query(ORDER_UNITS, &[&ids]).await? {
        let (Json(lines), Json(moves)) = (row.try_get("lines")?, row.try_get("moves")?);
        orders.push(OrderUnits { order_id: row.get("id"), version: row.get("version"), lines, moves });
        tokens.extend(row.get::<_, Option<Uuid>>("token"));
    }
    Ok((orders, tokens))
}

/// Lists the orders that may have unshipped units in stock, by id.
pub(super) async fn unfinished(db: &Connection, after: OrderId, limit: i64) -> Result<Vec<OrderId>, Error> {
    Ok(db.query(UNFINISHED_ORDERS, &[&after, &limit]).await?.iter().map(|row| row.get("id")).collect())
}

/// Returns those of these orders that wait for a report.
pub(super) async fn queued(database: &Database, ids: &[OrderId]) -> Result<Vec<OrderId>, Error> {
    Ok(database.read().await?.query(QUEUED_ORDERS, &[&ids]).await?.iter().map(|row| row.get("order_id")).collect())
}

pub(super) async fn lease(database: &Database, limit: i64) -> Result<Vec<OrderId>, Error> {
    let rows = database.write_autocommit().await?.query(LEASE_STOCK_REPORTS, &[&limit]).await?;
    Ok(rows.iter().map(|row| row.get("order_id")).collect())
}

/// Deletes the moves of these orders up to these versions, and their reports that still have one of these tokens.
pub(super) async fn finish(database: &Database, sent: &[(OrderId, i64)], tokens: &[Uuid]) -> Result<(), Error> {
    if !tokens.is_empty() {
        let (ids, versions): (Vec<OrderId>, Vec<i64>) = sent.iter().copied().unzip();
        database.write_autocommit().await?.execute(FINISH_STOCK_REPORTS, &[&ids, &tokens, &versions]).await?;
    }
    Ok(())
}

/// Records that the responses to these orders' changes no longer wait for their reports.
pub(super) async fn mark_late(database: &Database, ids: &[OrderId]) -> Result<(), Error> {
    database.write_autocommit().await?.execute(MARK_MOVES_LATE, &[&ids]).await.map(drop)
}

/// Queues the orders that a process of release 0.5.0 has reported without their moves.
pub(super) async fn queue_left_moves(database: &Database) -> Result<(), Error> {
    database.write_autocommit().await?.execute(QUEUE_LEFT_MOVES, &[]).await.map(drop)
}

/// Builds the command that queues an order whose rows have not changed.
pub fn queue(id: OrderId) -> Command<'static> {
    Command::new(QUEUE_STOCK_REPORT).with(id)
}

/// Builds the command that records where shipped units of an order were restocked.
pub fn locate_restocks(id: OrderId, units: &[(LocationId, ProductId, u32)]) -> Option<Command<'_>> {
    (!units.is_empty()).then(|| {
        let command = Command::new(LOCATE_RESTOCKS).with(id);
        command.column(units, |it| it.0).column(units, |it| it.1).column(units, |it| it.2.cast_signed())
    })
}
