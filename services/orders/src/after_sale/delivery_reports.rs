//! Reports the address and parcels of the orders in `delivery_reports` to the payments service, for seller protection.
//!
//! Triggers fill that table. A report holds the whole current state, so it is safe to repeat. Payments also gets the list
//! of unshipped orders, whose refunds at PayPal it must look for one by one.

pub(crate) mod repository;

use std::sync::Arc;
use std::time::Duration;

use database::{BoxFuture, Database};
use domain::OrderId;
use payments_client::protection::{DeliveryReport, ProtectionApi, UnshippedOrders};
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys};

use super::fulfillments;
use crate::{Orders, SERVICE, record};

const UNSHIPPED_INTERVAL: Duration = Duration::from_mins(1);

/// Sends due reports until shutdown. Several instances can run at once.
pub fn send(
    orders: Arc<Orders>,
    payments: Arc<dyn ProtectionApi>,
    keys: TokenKeys,
    jobs: Jobs,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(orders.config.watch_interval, "report deliveries").slower_when_idle().delayed();
        let deliveries = job.interruptible().run(|| send_due(&orders.database, &*payments, &keys));
        let unshipped = async {
            let (mut job, mut sent) =
                (jobs.every(UNSHIPPED_INTERVAL, "report unshipped orders").delayed().interruptible(), None);
            while job.is_due().await {
                job.attempt(async { orders.report_unshipped(&Caller::of_service(SERVICE, &keys)?, &mut sent).await })
                    .await;
            }
        };
        tokio::join!(deliveries, unshipped);
    })
}

impl Orders {
    /// Sends the list of unshipped orders, unless it is the one that was last `sent`.
    pub async fn report_unshipped(&self, caller: &Caller, sent: &mut Option<UnshippedOrders>) -> Result<(), Error> {
        let current = UnshippedOrders { order_ids: repository::unshipped(&self.database).await? };
        if let Some(payments) = self.payments.as_ref().filter(|_| sent.as_ref() != Some(&current)) {
            payments.report_unshipped_orders(caller, current.clone()).await?;
            *sent = Some(current);
        }
        Ok(())
    }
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
