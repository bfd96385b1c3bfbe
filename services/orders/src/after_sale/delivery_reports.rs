//! Reports the address and parcels of the orders in `delivery_reports` to the payments service, for seller protection.
//!
//! Triggers fill that table. A report holds the whole current state, so it is safe to repeat.

pub(crate) mod repository;

use std::sync::Arc;

use database::{BoxFuture, Database};
use domain::OrderId;
use payments_client::protection::{DeliveryReport, ProtectionApi};
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys};

use super::fulfillments;
use crate::{Orders, SERVICE, record};

/// Sends due reports until shutdown. Several instances can run at once.
pub fn send(
    orders: Arc<Orders>,
    payments: Arc<dyn ProtectionApi>,
    keys: TokenKeys,
    jobs: Jobs,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(orders.config.watch_interval, "report deliveries").slower_when_idle().delayed();
        job.interruptible().run(|| send_due(&orders.database, &*payments, &keys)).await;
    })
}

async fn send_due(database: &Database, payments: &dyn ProtectionApi, keys: &TokenKeys) -> Result<(), Error> {
    while let Some((order_id, token)) = repository::lease(database).await? {
        let sent = match report_of(database, order_id).await? {
            Some(report) => payments.report_delivery(&Caller::of_service(SERVICE, keys)?, order_id, report).await,
            None => Ok(()),
        };
        match sent {
            Ok(()) => repository::finish(database, order_id, token).await?,
            Err(error) => tracing::warn!(%order_id, ?error, "failed to report a delivery; retrying later"),
        }
        repository::release(database, order_id).await?;
    }
    Ok(())
}

async fn report_of(database: &Database, id: OrderId) -> Result<Option<DeliveryReport>, Error> {
    let db = database.read().await?;
    // Read first: an erasure in between must not look as if the parcels were cancelled.
    let parcels = fulfillments::repository::of_orders(&db, &[id], None).await?;
    let parcels = parcels.into_iter().filter(|it| it.cancelled_at.is_none()).filter_map(|it| it.tracking).collect();
    let order = record::repository::by_id(&db, &[id]).await?.remove(&id);
    Ok(order.and_then(|order| order.delivery_address().cloned()).map(|address| DeliveryReport { address, parcels }))
}
