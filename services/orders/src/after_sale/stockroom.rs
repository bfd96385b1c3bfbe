//! Reports the units of orders to the products service, which derives the stock on hand from them. See ADR 84.
//!
//! Triggers fill `stock_reports`. A report holds an order's whole state and its version, so it is safe to repeat.
//! A late one also has the times of its changes, from `stock_moves`, so that products can tell which a count included.

mod locations;
pub(crate) mod repository;

use std::slice;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::time::Duration;

use axum::http::StatusCode;
use cart_client::shipping::ShippingApi;
use database::{BoxFuture, Database};
use domain::OrderId;
pub(crate) use locations::Origins;
use products_client::order_stock::{OrderStockApi, UnitsReport};
use service::jobs::{HOUR, Jobs, Next};
use service::{Caller, Error, TokenKeys};
use tokio::sync::Notify;

use crate::{Orders, SERVICE};

/// Maximum number of orders in a report.
const BATCH: u8 = 100;
/// How long the response to a shipment or restock waits for its report. The default of `stock_moves.made_at` repeats it.
const PROMPT_TIMEOUT: Duration = Duration::from_secs(2);

/// The link to the stock that the products service keeps.
pub struct Stockroom {
    database: Database,
    products: Arc<dyn OrderStockApi>,
    cart: Arc<dyn ShippingApi>,
    keys: TokenKeys,
    /// Whether the products service may need a report of every unfinished order.
    needs_all: AtomicBool,
    wake: Notify,
}

/// Sends reports until shutdown. Several instances can run at once.
pub fn send_reports(orders: Arc<Orders>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let (Some(stockroom), delay) = (&orders.stockroom, orders.config.watch_interval) else { return };
        // The poll for refunds wakes this job, so it needs none of its own.
        let job = jobs.every(HOUR, "report stock").woken_by(&stockroom.wake).retry_after(delay);
        let work = || async move {
            match stockroom.send_due().await {
                Err(error) if is_absent(&error) => Ok(Next::After(delay)),
                result => result.map(Next::from),
            }
        };
        job.interruptible().run(work).await;
    })
}

/// Returns whether an error comes from a process of a release that lacks the operation.
pub(crate) fn is_unknown_route(error: &Error) -> bool {
    error.code == "not_found" || error.status == StatusCode::METHOD_NOT_ALLOWED
}

/// Returns whether the products service can take no report now, whatever it holds.
fn is_absent(error: &Error) -> bool {
    is_unknown_route(error) || error.status == StatusCode::SERVICE_UNAVAILABLE
}

impl Orders {
    /// Reports orders that have just changed, so that a count right afterwards is exact. After a failure they stay queued.
    pub(crate) async fn report_units(&self, ids: &[OrderId]) {
        let Some(stockroom) = self.stockroom.as_ref().filter(|_| !ids.is_empty()) else { return };
        // A replayed request has changed nothing, and must write nothing.
        let send = async { stockroom.send(&repository::queued(&self.database, ids).await?).await };
        let sent = tokio::time::timeout(PROMPT_TIMEOUT, Box::pin(send)).await;
        if let Err(error) = sent.unwrap_or_else(|elapsed| Err(Error::unavailable(elapsed))) {
            tracing::debug!(?error, "the units of an order are reported later");
            if let Err(error) = repository::mark_late(&self.database, ids).await {
                tracing::warn!(?error, "failed to date the units of an order; they keep the time of the timeout");
            }
        }
    }
}

impl Stockroom {
    /// Creates the link. `cart` knows the locations of pickup methods. A task must run [`send_reports`].
    pub fn new(
        database: Database,
        products: Arc<dyn OrderStockApi>,
        cart: Arc<dyn ShippingApi>,
        keys: TokenKeys,
    ) -> Stockroom {
        Stockroom { database, products, cart, keys, needs_all: true.into(), wake: Notify::new() }
    }

    /// Makes [`send_reports`] read the queue.
    pub(crate) fn wake(&self) {
        self.wake.notify_one();
    }

    fn caller(&self) -> Result<Caller, Error> {
        Caller::of_service(SERVICE, &self.keys)
    }

    /// Sends the queued reports that are due, and then those of all unfinished orders if they are needed.
    pub async fn send_due(&self) -> Result<(), Error> {
        repository::queue_left_moves(&self.database).await?;
        let mut has_more = true;
        while has_more {
            let ids = repository::lease(&self.database, BATCH.into()).await?;
            has_more = ids.len() == usize::from(BATCH);
            match self.send(&ids).await {
                Ok(()) => {}
                Err(error) if is_absent(&error) => return Err(error),
                Err(_) => self.send_each(&ids).await,
            }
        }
        if self.needs_all.load(Relaxed) { self.send_all().await } else { Ok(()) }
    }

    async fn send_each(&self, ids: &[OrderId]) {
        for order_id in ids {
            if let Err(error) = self.send(slice::from_ref(order_id)).await {
                tracing::warn!(%order_id, ?error, "failed to report an order's units; retrying later");
            }
        }
    }

    /// Fails if any order does, because a count would offer its units for sale again.
    async fn send_all(&self) -> Result<(), Error> {
        if !self.products.report_units(&self.caller()?, UnitsReport::default()).await?.needs_all {
            self.needs_all.store(false, Relaxed);
            return Ok(());
        }
        let mut after = OrderId(uuid::Uuid::nil());
        loop {
            let ids = repository::unfinished(&self.database.read().await?, after, BATCH.into()).await?;
            let Some(last) = ids.last() else { break };
            after = *last;
            self.send(&ids).await?;
        }
        self.products.report_units(&self.caller()?, UnitsReport { orders: Vec::new(), is_last_of_all: true }).await?;
        self.needs_all.store(false, Relaxed);
        Ok(())
    }

    /// Reports up to [`BATCH`] orders, and takes those that have not changed meanwhile off the queue.
    async fn send(&self, ids: &[OrderId]) -> Result<(), Error> {
        if ids.is_empty() {
            return Ok(());
        }
        let (orders, tokens) = repository::units(&self.database.read().await?, ids).await?;
        let mut sent = Vec::from_iter(orders.iter().map(|order| (order.order_id, order.version)));
        let with_moves = Vec::from_iter(orders.iter().filter(|it| !it.moves.is_empty()).map(|it| it.order_id));
        let receipt =
            self.products.report_units(&self.caller()?, UnitsReport { orders, is_last_of_all: false }).await?;
        if receipt.needs_all && !self.needs_all.swap(true, Relaxed) {
            self.wake();
        }
        // Their moves wait for a process that reads them.
        sent.retain(|(id, _)| receipt.has_read_moves || !with_moves.contains(id));
        Ok(repository::finish(&self.database, &sent, &tokens).await?)
    }
}
