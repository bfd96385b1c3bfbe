//! The implementation of [`TrackingFilesApi`].

mod file;
pub(crate) mod repository;

use std::collections::HashSet;
use std::sync::Arc;

use axum::body::Bytes;
use events::OrderId;
use orders_client::OrderNumber;
use orders_client::tracking_files::{TrackingFilesApi, TrackingOptions, TrackingRow, TrackingRowStatus};
use payments_client::PaymentsApi;
use service::{Caller, Error, async_methods};

use crate::Orders;

/// Matches the rows of tracking files with orders.
pub struct TrackingFiles {
    orders: Arc<Orders>,
    payments: Arc<dyn PaymentsApi>,
}

impl TrackingFiles {
    /// Creates the feature. `payments` is asked which payments are disputed or refunded.
    pub fn new(orders: Arc<Orders>, payments: Arc<dyn PaymentsApi>) -> Arc<TrackingFiles> {
        Arc::new(TrackingFiles { orders, payments })
    }

    async fn flagged(&self, caller: &Caller, ids: &[OrderId]) -> Result<HashSet<OrderId>, Error> {
        let mut flagged = HashSet::new();
        for some in ids.chunks(payments_client::MAX_ORDERS) {
            let payments = self.payments.payments_of_orders(caller, some).await?;
            flagged
                .extend(payments.iter().filter(|payment| !payment.flags().is_empty()).map(|payment| payment.order_id));
        }
        Ok(flagged)
    }
}

#[async_methods]
impl TrackingFilesApi for TrackingFiles {
    async fn preview_tracking_file(
        &self,
        caller: &Caller,
        file: Bytes,
        options: TrackingOptions,
    ) -> Result<Vec<TrackingRow>, Error> {
        let read = erased::spawn_blocking(move || file::read(&file, &options.carrier.unwrap_or_default()));
        let mut rows = read.await.map_err(Error::internal)??;
        let number = |row: &TrackingRow| row.order_number.parse::<OrderNumber>().ok().map(String::from);
        let numbers: Vec<String> = rows.iter().filter_map(number).collect();
        let orders = repository::by_number(&self.orders.database.read().await?, &numbers).await?;
        let shippable: Vec<OrderId> =
            orders.values().filter(|order| order.is_shippable).map(|order| order.id).collect();
        let flagged = self.flagged(caller, &shippable).await?;
        let (is_live, mut seen) = (self.orders.config.shop.get().live, HashSet::new());
        for row in &mut rows {
            let Some(order) = number(row).and_then(|number| orders.get(&number)) else {
                row.status = TrackingRowStatus::UnknownOrder;
                continue;
            };
            (row.order_id, row.recipient) = (Some(order.id), order.recipient.clone());
            let Some(tracking) = &row.tracking else { continue };
            row.status = if order.tracking_numbers.iter().any(|known| known.eq_ignore_ascii_case(&tracking.number)) {
                TrackingRowStatus::AlreadyShipped
            } else if !order.is_shippable {
                TrackingRowStatus::NotShippable
            } else if order.is_withdrawn || flagged.contains(&order.id) || order.test && is_live {
                TrackingRowStatus::NeedsReview
            } else if seen.insert(order.id) {
                TrackingRowStatus::Ready
            } else {
                TrackingRowStatus::Duplicate
            };
        }
        Ok(rows)
    }
}
