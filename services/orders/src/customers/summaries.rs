//! The implementation of [`OrderSummariesApi`].

pub(crate) mod repository;

use std::collections::BTreeSet;

use database::audit::{self, Action, Outcome};
use domain::OrderId;
use orders_client::OrdersClient;
use orders_client::summaries::{OrderSummariesApi, OrderSummary, TagOrders};
use service::idempotency::{self, Operation};
use service::{Caller, Error, OnConstraint, Permission, async_methods, validate};

use super::Customers;
use crate::record::model::{check_batch, not_found};

const TAG: Action = Action::named("order.tag");

#[async_methods]
impl OrderSummariesApi for Customers {
    async fn order_summaries(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderSummary>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        check_batch(ids)?;
        let db = if owner.is_none() { self.read_fresh().await? } else { self.database().read().await? };
        let mut summaries = repository::of_orders(&db, ids, owner.as_deref()).await?;
        for summary in &mut summaries {
            summary.customer.take_if(|_| !caller.can(Permission::CustomersRead));
            summary.tags.retain(|_| owner.is_none());
        }
        Ok(summaries)
    }

    async fn tag_orders(&self, caller: &Caller, input: TagOrders) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::TAG_ORDERS, caller, None, &input)?;
        let operator = caller.operator()?;
        let too_many = || Error::conflict("too_many_tags", "an order can have at most 20 tags; remove one first");
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                let tagged = repository::tag(tx, &input).await.on_constraint("order_tags_limit", too_many)?;
                if tagged.len() < BTreeSet::from_iter(&input.order_ids).len() {
                    return Err(not_found());
                }
                audit::record(tx, &operator, TAG, &tagged, Outcome::Done).await?;
                Ok(())
            })
        })
        .await
    }
}
