//! Order notes: text that staff attach to an order, and that shoppers never see.

use chrono::{DateTime, Utc};
use domain::OrderId;
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::{ListTimelines, OrdersClient};

/// Maximum number of notes on one order.
pub const MAX_NOTES: i64 = 200;

/// A staff note on an order, which the shopper never sees.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderNote {
    /// The note's id.
    pub id: Uuid,
    /// Order id.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The note, as plain text.
    pub text: String,
    /// The username of its author, or the name of the API key.
    pub author: String,
    /// When it was written.
    pub created_at: DateTime<Utc>,
}

/// Request to add a note to an order.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct AddOrderNote {
    /// The note: 1 to 2,000 characters of plain text.
    #[garde(custom(is_note))]
    #[schema(min_length = 1, max_length = 2000)]
    pub text: String,
}

fn is_note(text: &str, (): &()) -> garde::Result {
    if text.trim().is_empty() || text.contains('\0') {
        return Err(garde::Error::new("must not be blank or contain NUL characters"));
    }
    domain::rules::require(domain::rules::length(text) <= 2000, "must be at most 2,000 characters")
}

/// Keeps staff notes on orders.
#[service::api(client = OrdersClient)]
pub trait OrderNotesApi: Send + Sync {
    /// List the staff notes of several orders ({access}).
    // Errors: 422 for more than 100 ids.
    #[get("/order-notes/by-orders", staff(OrdersRead), id = "list_order_notes")]
    async fn notes(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] orders: &[OrderId],
    ) -> Result<Vec<OrderNote>, Error>;

    /// Add a staff note to an order ({access}).
    #[post("/orders/{id}/notes", staff(OrdersWrite), status = 201, id = "add_order_note",
        errors(409 = "`too_many_notes`, `order_address_erased`"))]
    async fn add_note(&self, caller: &Caller, id: OrderId, input: AddOrderNote) -> Result<OrderNote, Error>;

    /// Delete a staff note ({access}).
    #[delete("/order-notes/{id}", staff(OrdersWrite), id = "delete_order_note")]
    async fn delete_note(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;
}
