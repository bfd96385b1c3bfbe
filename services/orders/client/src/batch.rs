//! Batch reads of orders, customers and drafts, for webhooks and other systems.

use domain::OrderId;
use service::{Caller, Error};

use crate::customers::{CustomerEvent, CustomerEventQuery};
use crate::drafts::{DraftOrderEvent, DraftOrderEventQuery};
use crate::{ListTimelines, Order, OrdersClient};

/// Reads several orders, customers or drafts at once.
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

    /// List up to 100 changes to customers, oldest first ({access}). They are kept for 30 days.
    #[get("/customers/events", staff(CustomersRead))]
    async fn customer_events(&self, caller: &Caller, query: CustomerEventQuery) -> Result<Vec<CustomerEvent>, Error>;

    /// List up to 100 changes to drafts, oldest first ({access}). They are kept for 30 days.
    #[get("/draft-order-events", staff(OrdersWrite))]
    async fn draft_order_events(
        &self,
        caller: &Caller,
        query: DraftOrderEventQuery,
    ) -> Result<Vec<DraftOrderEvent>, Error>;
}
