//! The implementation of [`TrackingFilesApi`].

mod file;
pub(crate) mod repository;

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use orders_client::OrderNumber;
use orders_client::tracking_files::{TrackingFilesApi, TrackingOptions, TrackingRow, TrackingRowStatus};
use service::{Caller, Error, async_methods};

use crate::Orders;

/// How long a preview waits for the payments service.
const FLAGS_TIMEOUT: Duration = Duration::from_secs(5);

/// Matches the rows of tracking files with orders.
pub struct TrackingFiles {
    orders: Arc<Orders>,
}

impl TrackingFiles {
    /// Creates the feature.
    pub fn new(orders: Arc<Orders>) -> Arc<TrackingFiles> {
        Arc::new(TrackingFiles { orders })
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
        let read = tokio::task::spawn_blocking(move || file::read(&file, &options.carrier.unwrap_or_default()));
        let mut rows = read.await.map_err(Error::internal)??;
        let number = |row: &TrackingRow| row.order_number.parse::<OrderNumber>().ok().map(String::from);
        let numbers: Vec<String> = rows.iter().filter_map(number).collect();
        let orders = repository::by_number(&self.orders.database.read().await?, &numbers).await?;
        let shippable = Vec::from_iter(orders.values().filter(|order| order.is_shippable).map(|order| order.id));
        let flagged = match tokio::time::timeout(FLAGS_TIMEOUT, self.orders.flagged(caller, &shippable, |_| true)).await
        {
            Ok(Ok(flagged)) => flagged,
            // The flags other than a dispute are about refunds.
            failure => {
                tracing::warn!(?failure, "failed to read payment flags; every order with a refund needs a review");
                let refunded = orders.values().filter(|order| order.has_refund).map(|order| order.id);
                refunded.chain(self.orders.disputed(caller, &shippable).await?).collect()
            }
        };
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
