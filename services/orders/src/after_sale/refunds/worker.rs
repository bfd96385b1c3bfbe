//! Sync worker: compares the orders in `sale_checks` with their payments, and repeats unanswered requests.

use std::sync::Arc;

use database::{BoxFuture, Transaction};
use domain::OrderId;
use orders_client::Order;
use service::jobs::Jobs;
use service::{Caller, Error};

use super::Refunds;
use super::repository::{self, Check};
use crate::after_sale::sale::{PaymentView, Sale};
use crate::{OrdersConfig, SERVICE};

const BATCH: i64 = 50;
/// An unanswered request is repeated from this check on, which is about 15 seconds after it was made.
const REPEAT_FROM_ATTEMPT: i32 = 4;

/// Keeps the refund ledger up to date until shutdown. Several instances can run at once.
pub fn sync_with_payments(refunds: Arc<Refunds>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(refunds.orders.config.watch_interval, "update refunds").slower_when_idle().delayed();
        // Safe to cancel at any point: a write in progress completes independently, and a lease expires.
        job.interruptible().run(|| refunds.sync_due()).await;
    })
}

impl Refunds {
    /// Compares one order with its payment now, whether or not a check is due.
    pub async fn sync(&self, order_id: OrderId) -> Result<(), Error> {
        let view = self.view(&Caller::of_service(SERVICE, &self.keys)?, order_id).await?;
        self.check(Check { order_id, attempts: 0 }, view).await
    }

    /// Runs the checks that are due. An order whose check fails is retried later, and does not delay the others.
    pub async fn sync_due(&self) -> Result<(), Error> {
        let database = &self.orders.database;
        let db = database.read().await?;
        let backlog = repository::backlog(&db).await?;
        drop(db);
        metrics::gauge!("sale_checks_oldest_age_seconds").set(backlog.oldest_age_s);
        if let Some(stockroom) = self.orders.stockroom.as_ref().filter(|_| backlog.has_stock_reports) {
            stockroom.wake();
        }
        let mut has_more = backlog.is_due;
        while has_more {
            let checks = database.write(|tx| Box::pin(repository::lease(tx, BATCH))).await?;
            has_more = i64::try_from(checks.len()) == Ok(BATCH);
            let ids: Vec<OrderId> = checks.iter().map(|check| check.order_id).collect();
            let caller = Caller::of_service(SERVICE, &self.keys)?;
            let mut views = PaymentView::fetch(database, &*self.payments, &caller, &ids).await?;
            for check in checks {
                let order_id = check.order_id;
                let Some(view) = views.remove(&order_id) else { continue };
                if let Err(error) = self.check(check, view).await {
                    tracing::warn!(%order_id, ?error, "failed to update an order's refunds; retrying later");
                }
            }
        }
        Ok(())
    }

    async fn check(&self, check: Check, view: PaymentView) -> Result<(), Error> {
        let config = self.orders.config.clone();
        let applied =
            self.orders.database.write(move |tx| Box::pin(async move { apply(tx, &config, &check, &view).await }));
        match applied.await? {
            Some(order) => Box::pin(self.orders.capture(&Caller::of_service(SERVICE, &self.keys)?, &order)).await,
            None => Ok(()),
        }
    }
}

/// Returns the order if it has shipped without a request to capture its hold.
async fn apply(
    tx: &Transaction,
    config: &OrdersConfig,
    check: &Check,
    view: &PaymentView,
) -> Result<Option<Order>, Error> {
    let mut sale = Box::pin(Sale::lock(tx, check.order_id)).await?;
    if sale.sync(view) && check.attempts >= REPEAT_FROM_ATTEMPT && sale.has_pending_requests() {
        tracing::warn!(order_id = %check.order_id, "an edit, refund or restock request is unanswered; repeating it");
        sale.ask_again();
    }
    let uncaptured = sale.awaits_capture(view).then(|| sale.order.clone());
    Box::pin(sale.save(tx, config)).await.map(|()| uncaptured)
}
