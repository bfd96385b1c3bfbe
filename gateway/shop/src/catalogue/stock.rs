//! GraphQL type for the entries of a product's stock history.

use graphql::{DateTime, ID, SimpleObject};
use products_client::StockEntry;

/// A manual stock adjustment. Reservations and sales are not included.
#[derive(Debug, Clone, SimpleObject)]
pub struct StockChange {
    /// The adjustment's id.
    id: ID,
    /// The number of units added; negative if units were removed.
    change: i32,
    /// The number of units available for sale after the adjustment.
    stock_quantity: i32,
    /// The reason for the adjustment.
    reason: String,
    /// The actor: a user's id, `key:` followed by the id of an API key, `seed`, or `orders` after a refund or return.
    actor: Option<String>,
    /// When the adjustment was made.
    at: DateTime,
}

impl From<StockEntry> for StockChange {
    fn from(entry: StockEntry) -> Self {
        Self {
            id: entry.id.to_string().into(),
            change: entry.change,
            stock_quantity: entry.stock_quantity,
            reason: entry.reason,
            actor: Some(entry.actor),
            at: entry.created_at,
        }
    }
}
