//! The read model of orders that are disputed or refunded at the provider, which lets the others ship while the payments
//! service is down.
//!
//! It is one list, which is replaced whenever its revision differs from that in payments. So no change can be missed,
//! whichever release made it.

use std::sync::Arc;
use std::time::Duration;

use database::BoxFuture;
use domain::OrderId;
use payments_client::protection::{DisputedOrders, KnownDisputes, ProtectionApi};
use payments_client::{PaymentFlag, PaymentsApi};
use service::jobs::Jobs;
use service::{Caller, Error, Found, TokenKeys};

use crate::{Orders, SERVICE};

/// A dispute that arrives within this time before payments goes down is unknown until it is back.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How long a shipment waits for the latest list, before it goes by the stored one.
const REFRESH_TIMEOUT: Duration = Duration::from_secs(1);

database::statements! {
    DISPUTE_REVISION = "SELECT revision FROM disputed_orders";
    DISPUTED_AMONG = "SELECT ARRAY(SELECT unnest($1::uuid[]) INTERSECT SELECT unnest(order_ids)) FROM disputed_orders";
    STORE_DISPUTED = crate::lifecycle::STORE_DISPUTED_ORDERS;
    FORGET_DISPUTED = "DELETE FROM disputed_orders";
}

/// Keeps the read model up to date until shutdown.
pub fn follow(orders: Arc<Orders>, keys: TokenKeys, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let poll = || async { orders.poll_disputes(&Caller::of_service(SERVICE, &keys)?).await };
        jobs.every(POLL_INTERVAL, "update disputed orders").interruptible().run(poll).await;
    })
}

impl Orders {
    /// Updates the read model once.
    pub async fn poll_disputes(&self, caller: &Caller) -> Result<(), Error> {
        let Some(payments) = &self.payments else { return Ok(()) };
        let known = self.database.read().await?.query_opt(DISPUTE_REVISION, &[]).await?.map(|row| row.get(0));
        match payments.disputed_orders(caller, KnownDisputes { revision: known }).await.found()? {
            Some(DisputedOrders { revision, order_ids: Some(ids) }) => {
                self.database.write_autocommit().await?.execute(STORE_DISPUTED, &[&revision, &ids]).await?;
            }
            // Payments 0.5.0 lacks the route, so the list would miss its new disputes.
            None if known.is_some() => {
                self.database.write_autocommit().await?.execute(FORGET_DISPUTED, &[]).await?;
            }
            Some(_) | None => {}
        }
        Ok(())
    }

    /// Returns those of these orders that are disputed or refunded at the provider. It needs payments only if no list is stored.
    pub(crate) async fn disputed(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderId>, Error> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        // A dispute that the console already shows must stop the parcel, without waiting for the next poll.
        let reader = caller.with_idempotency_key(None);
        let refreshed = tokio::time::timeout(REFRESH_TIMEOUT, self.poll_disputes(&reader)).await;
        if let Err(error) = refreshed.map_err(Error::unavailable).flatten() {
            tracing::debug!(?error, "going by the stored list of disputed orders");
        }
        let stored = self.database.read().await?.query_opt(DISPUTED_AMONG, &[&ids]).await?;
        match stored {
            Some(row) => Ok(row.get(0)),
            None => {
                self.flagged(caller, ids, |flag| {
                    matches!(flag, PaymentFlag::Disputed | PaymentFlag::RefundedAtProvider)
                })
                .await
            }
        }
    }

    /// Returns those of these orders whose payments have such a flag. Fails while the payments service is unreachable.
    pub(super) async fn flagged(
        &self,
        caller: &Caller,
        ids: &[OrderId],
        counts: fn(&PaymentFlag) -> bool,
    ) -> Result<Vec<OrderId>, Error> {
        let (caller, mut flagged) = (caller.with_idempotency_key(None), Vec::new());
        let Some(payments) = &self.payments else { return Ok(flagged) };
        for some in ids.chunks(payments_client::MAX_ORDERS) {
            let found = payments.payments_of_orders(&caller, some).await?;
            flagged.extend(found.iter().filter(|it| it.flags().iter().any(counts)).map(|it| it.order_id));
        }
        Ok(flagged)
    }
}
