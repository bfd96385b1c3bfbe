//! The change feed of orders.

use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::changes::ChangeQuery;
use service::{Caller, Error};

use crate::{Order, OrdersClient};

/// One page of the order change feed.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderChangePage {
    /// The current state of the orders that were placed or changed.
    pub orders: Vec<Order>,
    /// The cursor for the next request, also if this page is empty.
    pub cursor: String,
    /// Whether more changes are waiting.
    pub has_more: bool,
}

/// Lists changed orders.
#[service::api(client = OrdersClient)]
pub trait OrderChangesApi: Send + Sync {
    /// List the orders that were placed or changed after a cursor ({access}).
    // Errors: `invalid_cursor`.
    #[get("/orders/changes", staff(OrdersRead))]
    async fn order_changes(&self, caller: &Caller, query: &ChangeQuery) -> Result<OrderChangePage, Error>;
}
