//! SQL for fulfilments.
//!
//! An order that the previous release shipped has no row here. It reads as one implicit fulfilment with the order's id.

use database::{Command, Connection, Error, Row, Transaction};
use domain::{FulfillmentId, Money, OrderId, OrderItemId, Tracking, UserId};
use json::Json;
use orders_client::fulfillments::{Fulfillment, FulfillmentItem};
use orders_client::labels::DeliveryStatus;
use orders_client::{Order, OrderItem};
use rust_decimal::Decimal;

use crate::record::repository::money;

database::statements! {
    /// One row per item of each fulfilment.
    FULFILLMENTS = "SELECT f.id, f.order_id, f.number, f.tracking, f.created_at, f.cancelled_at, i.id AS line, p.product_id,
               i.name, i.sku, p.quantity, o.currency, CASE WHEN f.cancelled_at IS NULL THEN f.amount_to_collect END AS amount_to_collect,
               CASE WHEN $2::uuid[] IS NULL THEN f.location_id END AS location_id, l.delivery_status, l.delivery_status_at
        FROM orders o JOIN fulfillments f ON f.order_id = o.id
            LEFT JOIN labels l ON l.fulfillment_id = f.id
            JOIN fulfillment_items p ON p.fulfillment_id = f.id
            JOIN order_items i ON i.order_id = o.id AND coalesce(i.line_key, i.product_id) = p.product_id
        WHERE o.id = ANY ($1) AND ($2::uuid[] IS NULL OR o.user_id = ANY ($2))
        UNION ALL
        SELECT o.id, o.id, (SELECT count(*)::int + 1 FROM fulfillments WHERE order_id = o.id),
               (SELECT tracking FROM parcels WHERE order_id = o.id), coalesce(o.shipped_at, o.updated_at), NULL, i.id, coalesce(i.line_key, i.product_id), i.name, i.sku, i.quantity - i.cancelled,
               o.currency, NULL, NULL, NULL, NULL
        FROM orders o JOIN order_items i ON i.order_id = o.id
        WHERE o.id = ANY ($1) AND ($2::uuid[] IS NULL OR o.user_id = ANY ($2)) AND o.status IN ('SHIPPED', 'DELIVERED')
          AND NOT o.has_parcels AND i.quantity > i.cancelled
          AND NOT EXISTS (SELECT FROM fulfillments WHERE id = o.id)
        ORDER BY order_id, number, line";
    ORDER_OF_FULFILLMENT = "SELECT order_id FROM fulfillments WHERE id = $1
        UNION ALL SELECT id FROM orders WHERE id = $1 LIMIT 1";
    INSERT_FULFILLMENT = "WITH fulfillment AS (
            INSERT INTO fulfillments (id, order_id, number, tracking, created_at, amount_to_collect, paid_before, location_id)
            VALUES ($1::uuid, $2, $3, $4, $5, $8, $9, $10))
        INSERT INTO fulfillment_items (fulfillment_id, product_id, quantity)
        SELECT $1::uuid, item.* FROM unnest($6::uuid[], $7::int[]) AS item";
    /// Voids the parcel's label, unless the carrier has seen it.
    CANCEL_FULFILLMENT = "WITH label AS (
            UPDATE labels SET needs_attention = false, message = NULL, attempts = 0, due_at = now(), changed_at = now(),
                status = CASE WHEN delivery_status IS NULL THEN 'VOIDING' ELSE status END
            WHERE fulfillment_id = $1 AND status = 'BOUGHT')
        UPDATE fulfillments SET cancelled_at = now() WHERE id = $1";
    /// With another number, the parcel no longer has its label.
    TRACK_FULFILLMENT = "WITH label AS (
            UPDATE labels SET fulfillment_id = NULL, is_restored = false, changed_at = now(),
                needs_attention = status = 'BOUGHT' AND delivery_status IS NULL
            WHERE fulfillment_id = $1 AND tracking -> 'number' <> $2::jsonb -> 'number')
        UPDATE fulfillments SET tracking = $2 WHERE id = $1";
    TRACK_ORDER = "WITH stored AS (
            INSERT INTO parcels (order_id, tracking) SELECT $1::uuid, $2::jsonb WHERE $2::jsonb IS NOT NULL
            ON CONFLICT (order_id) DO UPDATE SET tracking = excluded.tracking),
        removed AS (DELETE FROM parcels WHERE order_id = $1::uuid AND $2::jsonb IS NULL)
        UPDATE orders SET version = version + 1, updated_at = now() WHERE id = $1::uuid";
}

/// Lists the fulfilments of these orders, each order's oldest first. If `user` is given, only of those users' orders.
pub async fn of_orders(db: &Connection, ids: &[OrderId], user: Option<&[UserId]>) -> Result<Vec<Fulfillment>, Error> {
    let rows = db.query(FULFILLMENTS, &[&ids, &user]).await?;
    let id = |row: &Row| row.get::<_, FulfillmentId>("id");
    rows.chunk_by(|a, b| id(a) == id(b)).map(fulfillment).collect()
}

fn fulfillment(items: &[Row]) -> Result<Fulfillment, Error> {
    let row = &items[0];
    let order_id: OrderId = row.get("order_id");
    let item = |item: &Row| FulfillmentItem {
        item_id: OrderItemId::of(order_id, item.get("product_id")),
        name: item.get("name"),
        sku: item.get("sku"),
        quantity: item.get::<_, i32>("quantity").cast_unsigned(),
    };
    let amount: Option<Decimal> = row.get("amount_to_collect");
    Ok(Fulfillment {
        id: row.get("id"),
        order_id,
        number: row.get::<_, i32>("number").cast_unsigned(),
        items: items.iter().map(item).collect(),
        tracking: row.get::<_, Option<Json<Tracking>>>("tracking").map(|Json(tracking)| tracking),
        location_id: row.get("location_id"),
        delivery_status: row.get::<_, Option<&str>>("delivery_status").and_then(DeliveryStatus::from_name),
        delivery_status_at: row.get("delivery_status_at"),
        created_at: row.get("created_at"),
        cancelled_at: row.get("cancelled_at"),
        amount_to_collect: amount.map(|_| money(row, "amount_to_collect")).transpose()?,
    })
}

/// Returns the order that a stored or implicit fulfilment with this id would belong to.
pub async fn order_of(db: &Connection, id: FulfillmentId) -> Result<Option<OrderId>, Error> {
    Ok(db.query_opt(ORDER_OF_FULFILLMENT, &[&id]).await?.map(|row| row.get("order_id")))
}

/// Stores a fulfilment of `order` with its items.
pub async fn insert(tx: &Transaction, order: &Order, parcel: &Fulfillment) -> Result<(), Error> {
    let product =
        |item: &FulfillmentItem| order.items.iter().find(|line| line.id == Some(item.item_id)).map(OrderItem::line_key);
    let command = Command::new(INSERT_FULFILLMENT)
        .with(parcel.id)
        .with(order.id)
        .with(parcel.number.cast_signed())
        .with(parcel.tracking.as_ref().map(Json))
        .with(parcel.created_at)
        .column(&parcel.items, product)
        .column(&parcel.items, |item| item.quantity.cast_signed())
        .with(parcel.amount_to_collect.map(Money::decimal))
        .with(order.current().paid.decimal())
        .with(parcel.location_id);
    tx.run(&command).await?;
    Ok(())
}

/// Marks a fulfilment as cancelled.
pub async fn cancel(tx: &Transaction, id: FulfillmentId) -> Result<(), Error> {
    tx.execute(CANCEL_FULFILLMENT, &[&id]).await?;
    Ok(())
}

/// Replaces a stored fulfilment's tracking information.
pub async fn set_tracking(tx: &Transaction, id: FulfillmentId, tracking: &Tracking) -> Result<(), Error> {
    tx.execute(TRACK_FULFILLMENT, &[&id, &Json(tracking)]).await?;
    Ok(())
}

/// Sets or removes the tracking information of the order itself, and increments its version.
pub async fn set_order_tracking(tx: &Transaction, id: OrderId, tracking: Option<&Tracking>) -> Result<(), Error> {
    tx.execute(TRACK_ORDER, &[&id, &tracking.map(Json)]).await?;
    Ok(())
}
