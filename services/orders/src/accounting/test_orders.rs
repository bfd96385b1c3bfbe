//! Orders that become test orders after their checkout. Their payments are marked first, and the order follows.

pub(crate) mod repository;

use std::collections::HashMap;
use std::sync::Arc;

use database::audit::Action;
use domain::OrderId;
use orders_client::test_orders::TestOrdersApi;
use orders_client::{Order, OrdersClient};
use payments_client::Payment;
use products_client::MAX_IDS;
use products_client::reviews::{EraseReviews, ReviewsApi};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, TokenKeys, async_methods};

use crate::record::invoicing::Reason;
use crate::record::model::not_found;
use crate::record::repository::invoice_queue;
use crate::record::updates::{publish_update, record_audit_entry};
use crate::{Orders, SERVICE, checkout, record};

const MARK_AS_TEST: Action = Action::named("order.mark_as_test");

/// Marks orders as tests, and deletes their reviews.
pub struct TestOrders {
    pub(crate) orders: Arc<Orders>,
    pub(crate) reviews: Arc<dyn ReviewsApi>,
    pub(crate) keys: TokenKeys,
}

#[async_methods]
impl TestOrdersApi for TestOrders {
    async fn mark_order_as_test(&self, caller: &Caller, id: OrderId) -> Result<Order, Error> {
        let order = self.orders.mark_as_test(caller, id).await?;
        // Also for a repeated request, which finishes an interrupted one.
        self.erase_reviews(&[id]).await?;
        Ok(order)
    }
}

impl TestOrders {
    pub(super) async fn erase_reviews(&self, orders: &[OrderId]) -> Result<(), Error> {
        for some in orders.chunks(MAX_IDS) {
            let reviews = EraseReviews { user_ids: Vec::new(), order_ids: some.to_vec() };
            self.reviews.erase_reviews(&Caller::of_service(SERVICE, &self.keys)?, reviews).await.found()?;
        }
        Ok(())
    }
}

impl Orders {
    async fn mark_as_test(&self, caller: &Caller, id: OrderId) -> Result<Order, Error> {
        let operation = Operation::new(OrdersClient::MARK_ORDER_AS_TEST, caller, None, &id)?;
        if let Some(response) = self.stored_responses.to(&operation).await? {
            return response.map(|order| self.with_instructions(order));
        }
        self.by_id.find(id).await?.ok_or_else(not_found)?;
        let provider = self.card_provider.as_ref().ok_or_else(|| Error::internal("orders has no payments client"))?;
        provider.payments.mark_payments_as_test(&caller.with_idempotency_key(None), id).await?;
        let (caller, config) = (caller.clone(), self.config.clone());
        let mark = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                checkout::repository::lock(tx, &[id]).await?;
                if let Some(annul) = invoice_queue::queue(&config, &[id], Reason::Test) {
                    tx.run(&annul).await?;
                }
                if repository::mark(tx, &[id]).await?.is_empty() {
                    return record::repository::order(tx, id).await;
                }
                let order = publish_update(tx, id).await?;
                record_audit_entry(tx, &caller, MARK_AS_TEST, &order, None).await?;
                Ok(order)
            })
        });
        Box::pin(mark).await.map(|order| self.with_instructions(order))
    }
}

/// Marks the orders whose test payment an older release did not report, or whose marking by staff was interrupted.
/// Returns those that were not marked yet.
pub(super) async fn follow_payments(
    service: &Orders,
    of_order: &HashMap<OrderId, Vec<Payment>>,
) -> Result<Vec<OrderId>, database::Error> {
    let select = |wanted: fn(&[Payment]) -> bool| -> Vec<OrderId> {
        of_order.iter().filter(|(_, payments)| wanted(payments)).map(|(id, _)| *id).collect()
    };
    let tests = select(|all| all[0].test || all.iter().any(|it| it.test && !it.captured.is_zero()));
    if tests.is_empty() {
        return Ok(Vec::new());
    }
    let (mut by_staff, config) = (select(|all| all.iter().any(|it| it.test && it.is_manual())), service.config.clone());
    let mark = service.database.write(move |tx| {
        Box::pin(async move {
            let marked = repository::mark(tx, &tests).await?;
            by_staff.retain(|id| marked.contains(id));
            if let Some(annul) = invoice_queue::queue(&config, &by_staff, Reason::Test) {
                tx.run(&annul).await?;
            }
            Ok(marked)
        })
    });
    mark.await
}
