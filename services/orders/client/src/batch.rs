//! Batch lookup of orders, for webhooks and other systems that hold order ids.

use events::OrderId;
use service::{Caller, Error};

use crate::{ListTimelines, Order, OrdersClient};

/// Reads several orders at once.
#[service::api(client = OrdersClient)]
pub trait OrderBatchApi: Send + Sync {
    /// Get several orders by id ({access}). Omits those that do not exist.
    // Errors: 422 for more than 100 ids.
    #[get("/orders/by-ids", staff(OrdersRead))]
    async fn orders_by_ids(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<Order>, Error>;
}
