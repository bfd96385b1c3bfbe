//! SQL for order notes.

use database::{Connection, Error, Row, Transaction};
use domain::OrderId;
use orders_client::notes::OrderNote;
use uuid::Uuid;

database::statements! {
    NOTES_OF_ORDERS = "SELECT id, order_id, text, author, created_at FROM order_notes
        WHERE order_id = ANY ($1) ORDER BY order_id, id";
    COUNT_NOTES = "SELECT count(*) FROM order_notes WHERE order_id = $1";
    INSERT_NOTE = "INSERT INTO order_notes (id, order_id, text, author) VALUES ($1, $2, $3, $4)
        RETURNING id, order_id, text, author, created_at";
    DELETE_NOTE = "DELETE FROM order_notes WHERE id = $1 RETURNING order_id";
}

/// Lists the notes of these orders, each order's oldest first.
pub async fn of_orders(db: &Connection, orders: &[OrderId]) -> Result<Vec<OrderNote>, Error> {
    Ok(db.query(NOTES_OF_ORDERS, &[&orders]).await?.iter().map(note).collect())
}

/// Counts an order's notes.
pub async fn count(db: &Connection, order: OrderId) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_NOTES, &[&order]).await?.get(0))
}

/// Stores a note.
pub async fn insert(tx: &Transaction, order: OrderId, text: &str, author: &str) -> Result<OrderNote, Error> {
    let id = Uuid::now_v7();
    Ok(note(&tx.query_one(INSERT_NOTE, &[&id, &order, &text, &author]).await?))
}

/// Deletes a note. Returns its order, or `None` if there is no such note.
pub async fn delete(tx: &Transaction, id: Uuid) -> Result<Option<OrderId>, Error> {
    Ok(tx.query(DELETE_NOTE, &[&id]).await?.pop().map(|row| row.get("order_id")))
}

fn note(row: &Row) -> OrderNote {
    OrderNote {
        id: row.get("id"),
        order_id: row.get("order_id"),
        text: row.get("text"),
        author: row.get("author"),
        created_at: row.get("created_at"),
    }
}
