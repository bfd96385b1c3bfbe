//! Incoming stock: its transactions and their SQL. A variant's row is locked before its entries.

use std::collections::BTreeSet;

use chrono::{Datelike, NaiveDate};
use database::{Command, Connection, Row, Transaction};
use domain::{IncomingStockId, ProductId};
use products_client::stockroom::{
    CreateIncomingStock, IncomingStock, ProductQuantity, ReceiveStock, StockMovementKind, UpdateIncomingStock,
};
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use super::counts::{Stockroom, repository};
use crate::catalogue::editor::Editor;

database::statements! {
    LIST_INCOMING = "SELECT id, product_id, location_id, quantity, expected_on FROM incoming_stock
        WHERE ($1::uuid IS NULL OR product_id = $1) AND (expected_on, id) > ($2, $3) ORDER BY expected_on, id LIMIT $4";
    FIND_INCOMING = "SELECT id, product_id, location_id, quantity, expected_on FROM incoming_stock WHERE id = ANY($1)";
    SAVE_INCOMING = "WITH entry AS (
            SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::int[], $5::date[])
                AS entry (id, product_id, location_id, quantity, expected_on)),
        ended AS (DELETE FROM incoming_stock WHERE id = ANY(ARRAY(SELECT id FROM entry WHERE quantity = 0))),
        listed AS (UPDATE products SET change_position = NULL WHERE id = ANY($2) AND stock_policy = 'backorder')
        INSERT INTO incoming_stock SELECT * FROM entry WHERE quantity > 0
        ON CONFLICT (id) DO UPDATE SET quantity = excluded.quantity, expected_on = excluded.expected_on";
    CANCEL_INCOMING = "DELETE FROM incoming_stock WHERE product_id = ANY($1)";
}

pub async fn list(db: &Connection, of: Option<ProductId>, query: &PageQuery) -> Result<Page<IncomingStock>, Error> {
    let (date, id): (NaiveDate, Uuid) = query.after()?.unwrap_or_default();
    if !(1970..=2100).contains(&date.year()) {
        return Err(Error::invalid("cursor", "invalid", "is not a cursor of this list"));
    }
    let rows = db.query(LIST_INCOMING, &[&of, &date, &id, &query.rows()?]).await?;
    Page::new(query, rows.iter().map(entry).collect(), |entry| (entry.expected_on, entry.id))
}

pub async fn create(tx: &Transaction, editor: Editor, input: CreateIncomingStock) -> Result<Vec<IncomingStock>, Error> {
    let room = repository::lock(tx, &Vec::from_iter(input.items.iter().map(|item| item.product_id))).await?;
    let (location_id, expected_on) = (room.location(input.location_id)?.id, checked(input.expected_on)?);
    let mut entries = Vec::new();
    for ProductQuantity { product_id, quantity } in input.items {
        room.on_hand(product_id, Some(location_id))?;
        entries.push(IncomingStock { id: IncomingStockId::new(), product_id, location_id, quantity, expected_on });
    }
    save(tx, &editor, &entries).await?;
    Ok(entries)
}

pub async fn update(
    tx: &Transaction,
    editor: Editor,
    id: IncomingStockId,
    change: UpdateIncomingStock,
) -> Result<IncomingStock, Error> {
    let (_, mut entries) = lock(tx, &[id]).await?;
    entries[0].quantity = change.quantity.unwrap_or(entries[0].quantity);
    entries[0].expected_on = checked(change.expected_on.unwrap_or(entries[0].expected_on))?;
    save(tx, &editor, &entries).await?;
    Ok(entries[0])
}

pub async fn receive(tx: &Transaction, editor: Editor, input: ReceiveStock) -> Result<Vec<IncomingStock>, Error> {
    let ids = Vec::from_iter(input.items.iter().map(|item| item.id));
    if BTreeSet::from_iter(&ids).len() < ids.len() {
        return Err(Error::invalid("items", "duplicate", "list each entry only once"));
    }
    let (mut room, mut entries) = lock(tx, &ids).await?;
    for (item, entry) in input.items.iter().zip(&mut entries) {
        let units = item.quantity.unwrap_or(entry.quantity);
        room.change(entry.product_id, Some(entry.location_id), units, StockMovementKind::Received, "")?;
        entry.quantity = (entry.quantity - units).max(0);
    }
    editor.save_stock(tx, &room).await?;
    save(tx, &editor, &entries).await?;
    Ok(entries)
}

/// Cancels all that is expected of these locked variants.
pub async fn cancel_all(tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
    Ok(tx.execute(CANCEL_INCOMING, &[&ids]).await.map(drop)?)
}

/// Returns the entries in the order of `ids`, as they are once their variants are locked.
async fn lock(tx: &Transaction, ids: &[IncomingStockId]) -> Result<(Stockroom, Vec<IncomingStock>), Error> {
    let products = Vec::from_iter(tx.query(FIND_INCOMING, &[&ids]).await?.iter().map(|row| row.get("product_id")));
    let room = repository::lock(tx, &products).await?;
    let found = Vec::from_iter(tx.query(FIND_INCOMING, &[&ids]).await?.iter().map(entry));
    let missing = || Error::not_found("incoming_stock_not_found", "this delivery was already received or cancelled");
    let entries = ids.iter().map(|id| found.iter().find(|entry| entry.id == *id).copied().ok_or_else(missing));
    Ok((room, entries.collect::<Result<_, _>>()?))
}

async fn save(tx: &Transaction, editor: &Editor, entries: &[IncomingStock]) -> Result<(), Error> {
    let command = Command::new(SAVE_INCOMING)
        .column(entries, |it| it.id)
        .column(entries, |it| it.product_id)
        .column(entries, |it| it.location_id)
        .column(entries, |it| it.quantity)
        .column(entries, |it| it.expected_on);
    tx.run(&command).await?;
    // A backorder shows the date.
    editor.invalidate_with_bundles(tx, &Vec::from_iter(entries.iter().map(|it| it.product_id))).await
}

fn checked(date: NaiveDate) -> Result<NaiveDate, Error> {
    let invalid = || Error::invalid("expected_on", "out_of_range", "must be in the years 2000 to 2100");
    Some(date).filter(|date| (2000..=2100).contains(&date.year())).ok_or_else(invalid)
}

fn entry(row: &Row) -> IncomingStock {
    IncomingStock {
        id: row.get("id"),
        product_id: row.get("product_id"),
        location_id: row.get("location_id"),
        quantity: row.get("quantity"),
        expected_on: row.get("expected_on"),
    }
}
