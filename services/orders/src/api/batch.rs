//! Batch reads of orders, customers and drafts.

use domain::OrderId;
use orders_client::Order;
use orders_client::batch::OrderBatchApi;
use orders_client::customers::{CustomerEvent, CustomerEventQuery};
use orders_client::drafts::{DraftOrderEvent, DraftOrderEventQuery};
use service::{Caller, Error, async_methods};

use crate::customers::repository::feed;
use crate::record::model::check_batch;
use crate::record::repository;
use crate::{Orders, drafts};

#[async_methods]
impl OrderBatchApi for Orders {
    async fn orders_by_ids(&self, _caller: &Caller, ids: &[OrderId]) -> Result<Vec<Order>, Error> {
        check_batch(ids)?;
        let db = self.database.read().await?;
        let mut orders: Vec<Order> = repository::by_id(&db, ids).await?.into_values().collect();
        orders.sort_by_key(|order| order.id);
        Ok(orders)
    }

    async fn customer_events(&self, _: &Caller, query: CustomerEventQuery) -> Result<Vec<CustomerEvent>, Error> {
        Ok(feed::since(&self.database.read().await?, query.since).await?)
    }

    async fn draft_order_events(&self, _: &Caller, query: DraftOrderEventQuery) -> Result<Vec<DraftOrderEvent>, Error> {
        Ok(drafts::feed::since(&self.database.read().await?, query.since).await?)
    }
}
