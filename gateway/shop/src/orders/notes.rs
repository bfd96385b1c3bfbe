//! The type of a staff note on an order.

use graphql::{DateTime, ID, SimpleObject};
use orders_client::notes;

/// A staff note on an order, which the shopper never sees.
#[derive(Debug, SimpleObject)]
pub struct OrderNote {
    /// The note's id.
    id: ID,
    /// The note, as plain text.
    text: String,
    /// The username of its author, or the name of the API key.
    author: String,
    /// When it was written.
    created_at: DateTime,
}

impl From<notes::OrderNote> for OrderNote {
    fn from(note: notes::OrderNote) -> Self {
        let notes::OrderNote { id, text, author, created_at, .. } = note;
        OrderNote { id: id.to_string().into(), text, author, created_at }
    }
}
