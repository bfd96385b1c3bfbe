//! SQL for edits. A row in `pending_edits` is either deleted with the edit's transaction or marked abandoned, never both.

use database::{Command, Connection, Error, Transaction};
use domain::{Money, MoneyError, OrderEditId, OrderId, UserId};
use json::Json;
use orders_client::edits::OrderEdit;
use orders_client::{Order, OrderItem};

use super::price::Stored;
use crate::after_sale::sale::{Addition, Sale};
use crate::after_sale::stockroom;
use crate::checkout::metadata;
use crate::checkout::placement::repository::with_priced_lines;
use crate::record::prices::OrderDetails;

database::statements! {
    EDITS_OF_ORDERS = "SELECT edit FROM order_edits e WHERE order_id = ANY ($1)
        AND ($2::uuid[] IS NULL OR (SELECT user_id FROM orders WHERE id = e.order_id) = ANY ($2)) ORDER BY order_id, id";
    INSERT_EDIT = "WITH marked AS (UPDATE orders SET edited = true WHERE id = $2)
        INSERT INTO order_edits (id, order_id, edit) VALUES ($1, $2, $3)";
    PRICE_DETAILS = "SELECT coalesce(price_details, '{}') FROM orders WHERE id = $1 AND priced_subtotal = subtotal";
    DRAFT_TERMS = "SELECT content -> 'terms' FROM draft_orders WHERE order_id = $1";
    /// Stores the allocated tax of an order that has no breakdown, so that new lines do not change it.
    STORE_ALLOCATED = "UPDATE order_items i SET discount = 0, gross = line.gross, tax = line.tax, tax_percent = NULL,
            tax_category = NULL
        FROM unnest($2::uuid[], $3::numeric[], $4::numeric[]) AS line (product_id, gross, tax)
        WHERE i.order_id = $1 AND i.product_id = line.product_id
            AND (SELECT priced_subtotal IS DISTINCT FROM subtotal FROM orders WHERE id = $1)";
    ADD_LINES: NamedSql = "WITH totals AS (
            UPDATE orders SET subtotal = $subtotal, priced_subtotal = $subtotal, tax_total = $tax_total,
                shipping_total = $shipping_total, included_tax = $included_tax, total = $total, price_details = $price_details
            WHERE id = $order_id RETURNING id, currency)
        INSERT INTO order_items (order_id, currency, edit_id, line_key, product_id, name, sku, quantity, price,
            discount, gross, tax, tax_percent, tax_category, price_details, compare_at_price, metadata, private_metadata, download)
        SELECT id, currency, $edit_id::uuid, line_key, product_id, name, sku, quantity, price, discount, gross, tax,
            tax_percent, tax_category, details::jsonb, compare_at_price, metadata, private_metadata, download
        FROM totals, unnest($line_key::uuid[], $product_id::uuid[], $name::text[], $sku::text[], $quantity::int[],
            $price::numeric[], $discount::numeric[], $gross::numeric[], $tax::numeric[], $tax_percent::numeric[],
            $tax_category::text[], $line_details::text[], $compare_at_price::numeric[], $metadata::jsonb[],
            $private_metadata::jsonb[], $download::boolean[])
            WITH ORDINALITY AS line (line_key, product_id, name, sku, quantity, price,
                discount, gross, tax, tax_percent, tax_category, details, compare_at_price, metadata, private_metadata, download, nth)
        ORDER BY nth";
    MOVE_SHIPPING_PARTS = "UPDATE order_refund_parts SET position = position + $2
        WHERE product_id IS NULL AND refund_id = ANY (ARRAY(SELECT id FROM order_refunds WHERE order_id = $1))";
    BEGIN_EDIT = "INSERT INTO pending_edits (id, order_id, due_at) VALUES ($1, $2, now() + interval '15 seconds')";
    KEEP_EDIT_STOCK = "DELETE FROM pending_edits WHERE id = $1 AND NOT abandoned";
    OVERDUE_EDITS = "SELECT id FROM pending_edits WHERE due_at <= now() ORDER BY due_at LIMIT 50";
    ABANDON_EDIT = "UPDATE pending_edits SET abandoned = true, due_at = now() + interval '5 seconds'
        WHERE id = $1 RETURNING order_id";
    FORGET_EDIT = "DELETE FROM pending_edits WHERE id = $1";
    RECORD_ADDITION = "INSERT INTO sale_additions (edit_id, order_id, currency, tax, total, tax_lines, discounts,
            shipping, shipping_tax, shipping_parts)
        SELECT $2::uuid, $1::uuid, (SELECT currency FROM orders WHERE id = $1), coalesce(sum(tax), 0) + $6::numeric,
               coalesce(sum(gross), 0) + $5::numeric, nullif($3::jsonb, '[]'), $4::numeric, $5, $6, $7::int[]
        FROM order_items WHERE order_id = $1 AND edit_id = $2";
}

/// Lists the edits of these orders, each order's oldest first. With an `owner`, omits other users' orders.
pub async fn of_orders(db: &Connection, ids: &[OrderId], owner: Option<&[UserId]>) -> Result<Vec<OrderEdit>, Error> {
    let rows = db.query(EDITS_OF_ORDERS, &[&ids, &owner]).await?;
    rows.iter().map(|row| Ok(row.try_get::<_, Json<OrderEdit>>("edit")?.0)).collect()
}

pub(super) async fn insert(tx: &Transaction, edit: &OrderEdit) -> Result<(), Error> {
    tx.execute(INSERT_EDIT, &[&edit.id, &edit.order_id, &Json(edit)]).await?;
    Ok(())
}

pub(super) async fn stored(db: &Connection, sale: &Sale) -> Result<Stored, Error> {
    let id = sale.order.id;
    let details = match db.query_opt(PRICE_DETAILS, &[&id]).await? {
        Some(row) => row.try_get::<_, Json<OrderDetails>>(0)?.0,
        None => OrderDetails::allocated(&sale.order, sale.shipping.clone()),
    };
    let private_metadata = metadata::repository::private(db, &[id]).await?.remove(&id).unwrap_or_default();
    let draft = db.query_opt(DRAFT_TERMS, &[&id]).await?.map(|row| row.try_get::<_, Json<_>>(0)).transpose()?;
    Ok(Stored::new(&sale.order, details, private_metadata, draft.map(|terms| terms.0)))
}

/// Stores the lines and totals that an addition has given to a locked order.
pub(super) async fn add_lines(
    tx: &Transaction,
    order: &Order,
    mut details: OrderDetails,
    id: OrderEditId,
    addition: &Addition,
) -> Result<(), service::Error> {
    /// Shipping parts follow the lines. They move by way of unused positions, because their key is checked row by row.
    const DETOUR: i32 = 1_000_000;
    let (earlier, items) = order.items.split_at(order.items.len() - addition.lines.len());
    addition
        .tax_lines()
        .and_then(|taxes| details.extend(&order.discounts, &taxes))
        .map_err(service::Error::internal)?;
    details.shipping_parts.extend_from_slice(&addition.shipping);
    for (position, line) in (earlier.len()..).zip(&addition.lines) {
        details.priced_by_staff.extend(line.priced_by_staff.then_some(position));
        details.percents_off.insert(position, line.percent_off);
        details.shortfalls.extend((line.shortfall.amount > 0).then_some((position, line.shortfall)));
    }
    let allocated = Command::new(STORE_ALLOCATED)
        .with(order.id)
        .column(earlier, |item| item.product_id)
        .column(earlier, |item| item.total.map(Money::decimal))
        .column(earlier, |item| item.tax.map(Money::decimal));
    let add = Command::named(ADD_LINES)
        .set("order_id", order.id)
        .set("edit_id", id)
        .set("subtotal", order.subtotal.decimal())
        .set("shipping_total", order.shipping_total.decimal())
        .set("tax_total", order.tax_total.decimal())
        .set("included_tax", order.included_tax.map(Money::decimal))
        .set("total", order.total.decimal())
        .set("price_details", Json(details))
        .set_column("line_key", items, OrderItem::line_key)
        .set_column("product_id", items, |item| item.product_id)
        .set_column("name", items, |item| item.name.as_str())
        .set_column("sku", items, |item| item.sku.as_deref())
        .set_column("quantity", items, |item| item.quantity.cast_signed())
        .set_column("price", items, |item| item.unit_price.decimal());
    let add =
        with_priced_lines(add, &Vec::from_iter(addition.lines.iter().map(|line| (&line.line, Some(&line.price)))))
            .set_column("compare_at_price", items, |item| item.compare_at_price.map(Money::decimal))
            .set_column("metadata", &addition.lines, |line| line.metadata.non_empty())
            .set_column("private_metadata", &addition.lines, |line| line.private_metadata.non_empty())
            .set_column("download", items, |item| item.download);
    let count = i32::try_from(items.len()).map_err(service::Error::internal)?;
    let [away, back] = [DETOUR, count - DETOUR].map(|by| Command::new(MOVE_SHIPPING_PARTS).with(order.id).with(by));
    tx.all(&[allocated, add, away, back]).await?;
    Ok(())
}

pub(super) async fn begin(tx: &Transaction, id: OrderEditId, order_id: OrderId) -> Result<(), Error> {
    tx.execute(BEGIN_EDIT, &[&id, &order_id]).await?;
    Ok(())
}

/// Ends a pending edit as applied. Returns `false` if it was abandoned.
pub(super) async fn keep_stock(tx: &Transaction, id: OrderEditId) -> Result<bool, Error> {
    Ok(tx.execute(KEEP_EDIT_STOCK, &[&id]).await? == 1)
}

pub(super) async fn overdue(db: &Connection) -> Result<Vec<OrderEditId>, Error> {
    Ok(db.query(OVERDUE_EDITS, &[]).await?.iter().map(|row| row.get("id")).collect())
}

/// Marks an edit as abandoned, and returns its order. `None` if it is not pending.
pub(super) async fn abandon(tx: &Transaction, id: OrderEditId) -> Result<Option<OrderId>, Error> {
    Ok(tx.query_opt(ABANDON_EDIT, &[&id]).await?.map(|row| row.get("order_id")))
}

/// Deletes an abandoned edit whose stock is back. That changed the order's reservation, so its units are reported again.
pub(super) async fn forget(tx: &Transaction, id: OrderEditId, order_id: OrderId) -> Result<(), Error> {
    tx.all(&[Command::new(FORGET_EDIT).with(id), stockroom::repository::queue(order_id)]).await?;
    Ok(())
}

/// Builds the command that enters the stored lines and the shipping of an edit in the books.
pub fn record_addition(sale: &Sale, edit_id: OrderEditId, addition: &Addition) -> Result<Command<'static>, MoneyError> {
    let (discounts, parts) = (sale.discounts_added_by(edit_id).round_dp(4), &addition.shipping);
    let positions: Vec<i32> = (0..).skip(sale.shipping.len() - parts.len()).take(parts.len()).collect();
    let gross = Money::sum(sale.order.total.currency(), parts.iter().map(|part| part.gross))?;
    let tax = Money::sum(gross.currency(), parts.iter().map(|part| part.tax))?;
    let lines = Command::new(RECORD_ADDITION).with(sale.order.id).with(edit_id).with(Json(addition.tax_lines()?));
    Ok(lines.with(discounts).with(gross.decimal()).with(tax.decimal()).with(positions))
}
