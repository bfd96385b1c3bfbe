//! The change feed of orders: the implementation of [`OrderChangesApi`].

pub(crate) mod repository;

use domain::OrderId;
use orders_client::changes::{OrderChangePage, OrderChangesApi};
use service::changes::ChangeQuery;
use service::{Caller, Error, async_methods};

use crate::{Orders, record};

#[async_methods]
impl OrderChangesApi for Orders {
    async fn order_changes(&self, _caller: &Caller, query: &ChangeQuery) -> Result<OrderChangePage, Error> {
        let changed = repository::FEED.read(&self.database, query).await?;
        let ids: Vec<OrderId> = changed.ids.into_iter().map(OrderId).collect();
        let db = self.database.read().await?;
        let mut found = record::repository::by_id(&db, &ids).await?;
        let orders = ids.iter().filter_map(|id| found.remove(id)).map(|order| self.with_instructions(order)).collect();
        Ok(OrderChangePage { orders, cursor: changed.cursor, has_more: changed.has_more })
    }
}
