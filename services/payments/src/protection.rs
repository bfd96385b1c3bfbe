//! Implementation of [`ProtectionApi`].

use database::Transaction;
use domain::{Address, OrderId, PaymentId, payment_method};
use json::Json;
use payments_client::protection::{
    DeliveryReport, DisputedOrders, KnownDisputes, MAX_PARCELS, MAX_UNSHIPPED_ORDERS, ProtectionApi, UnshippedOrders,
};
use payments_client::{Payment, PaymentStatus};
use service::{Caller, Error, async_methods};

use crate::repository::shown;
use crate::{Payments, polls};

database::statements! {
    /// An address that was erased stays erased.
    STORE_ADDRESS = "UPDATE payments SET ship_to = $2 WHERE id = $1 AND (ship_to IS NOT NULL OR status = 'pending')";
    DISPUTED_ORDERS = crate::lifecycle::DISPUTED_ORDERS;
}

#[async_methods]
impl ProtectionApi for Payments {
    async fn report_delivery(&self, _: &Caller, order_id: OrderId, report: DeliveryReport) -> Result<(), Error> {
        service::validate(&report.address)?;
        if report.parcels.len() > MAX_PARCELS {
            return Err(Error::invalid("parcels", "too_long", "parcels must have at most 100 entries"));
        }
        let (payments, providers) = (self.by_order.find(order_id).await?.unwrap_or_default(), self.worker.providers());
        for payment in payments {
            if !payment_method::protects_sellers(&payment.payment_method) {
                continue;
            }
            store_address(&self.database.write_autocommit().await?, payment.id, &report.address).await?;
            let has_ended = matches!(payment.status, PaymentStatus::Declined | PaymentStatus::Failed);
            if !has_ended && let Some(provider) = providers.named(&payment.provider) {
                self.worker.in_time(provider.report_delivery(payment.id, &report)).await.map_err(Error::unavailable)?;
            }
        }
        Ok(())
    }

    async fn report_unshipped_orders(&self, _: &Caller, orders: UnshippedOrders) -> Result<(), Error> {
        if orders.order_ids.len() > usize::from(MAX_UNSHIPPED_ORDERS) {
            return Err(Error::invalid("order_ids", "too_long", "order_ids must have at most 1,000 entries"));
        }
        Ok(polls::store_unshipped(&self.database, &orders.order_ids).await?)
    }

    async fn payments_to_review(&self, _: &Caller) -> Result<Vec<Payment>, Error> {
        let db = self.database.read().await?;
        Ok(shown::to_review(&db).await?)
    }

    async fn disputed_orders(&self, _: &Caller, query: KnownDisputes) -> Result<DisputedOrders, Error> {
        let row = self.database.read().await?.query_one(DISPUTED_ORDERS, &[&query.revision]).await?;
        Ok(DisputedOrders { revision: row.get("revision"), order_ids: row.get("order_ids") })
    }
}

/// Stores the address for a payment's page. That of a checkout payment also serves the order's later pages.
pub(crate) async fn store_address(tx: &Transaction, id: PaymentId, address: &Address) -> Result<(), database::Error> {
    tx.execute(STORE_ADDRESS, &[&id, &Json(address)]).await.map(drop)
}
