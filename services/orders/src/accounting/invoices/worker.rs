//! The invoice worker: takes orders from `invoices_due`, and numbers and stores their documents in the same transaction.

use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, NaiveDate, Utc};
use database::{BoxFuture, Transaction};
use domain::OrderId;
use service::Error;
use service::jobs::{Jobs, Next};
use shop_settings::Shop;

use super::{LogoCopier, emails, model, repository};
use crate::{Orders, OrdersConfig};

/// Maximum number of orders in one transaction.
const BATCH: i64 = 200;
/// The pause after a batch, if confirmation emails wait for their invoices.
const BUSY_PAUSE: Duration = Duration::from_millis(200);

/// Issues invoices and credit notes until shutdown. Several instances can run at once.
pub fn issue_invoices(orders: Arc<Orders>, mut logos: LogoCopier, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        // Polling lets orders accumulate, so that a busy shop pays for one commit per batch.
        let mut job = jobs.every(orders.config.watch_interval, "issue invoices").slower_when_idle().delayed();
        while job.is_due().await {
            jobs.shutdown().run_until_cancelled(logos.refresh(&orders)).await;
            let next = |taken| match i64::try_from(taken) {
                Ok(BATCH) => Next::Now,
                Ok(1..) if orders.config.sends_email.get() => Next::After(BUSY_PAUSE.min(orders.config.watch_interval)),
                _ => Next::Interval,
            };
            job.attempt(async { orders.issue_due_invoices(Utc::now()).await.map(next) }).await;
        }
    })
}

impl Orders {
    /// Issues the documents of one batch of queued orders, dated `now`. Returns the number of orders that left the
    /// queue. Does nothing until the shop settings are loaded.
    pub async fn issue_due_invoices(&self, now: DateTime<Utc>) -> Result<usize, database::Error> {
        let (due, oldest_age_s) = repository::due(&self.database, BATCH).await?;
        metrics::gauge!("invoices_oldest_due_seconds").set(oldest_age_s);
        if due.is_empty() {
            return Ok(0);
        }
        let shop = self.config.shop.get();
        let today = now.with_timezone(&shop.time_zone).date_naive();
        let attempt = |orders: Vec<OrderId>| {
            let (config, shop) = (self.config.clone(), Arc::clone(&shop));
            self.database
                .write_batch(move |tx| Box::pin(async move { issue(tx, &config, &shop, &orders, today).await }))
        };
        match attempt(due.clone()).await {
            Ok(taken) => return Ok(taken),
            Err(error) => tracing::warn!(?error, "a batch of invoices failed; retrying its orders one by one"),
        }
        let mut taken = 0;
        for order_id in due {
            match attempt(vec![order_id]).await {
                Ok(count) => taken += count,
                Err(error) => {
                    tracing::error!(%order_id, ?error, "cannot issue an order's invoice or credit note; will retry");
                    repository::postpone(&self.database, order_id).await?;
                }
            }
        }
        Ok(taken)
    }
}

async fn issue(
    tx: &Transaction,
    config: &OrdersConfig,
    shop: &Shop,
    orders: &[OrderId],
    today: NaiveDate,
) -> Result<usize, Error> {
    let taken = repository::take(tx, orders).await?;
    let ids: Vec<OrderId> = taken.keys().copied().collect();
    let books = Box::pin(repository::books(tx, &ids)).await?;
    let mut drafts = Vec::with_capacity(ids.len());
    for (id, reasons) in &taken {
        // The previous release deletes old orders without looking at the queue.
        if let Some(books) = books.get(id) {
            drafts.extend(model::missing(books, reasons, shop, today)?);
        }
    }
    if !drafts.is_empty() {
        let logo = repository::copied_logo(tx, shop.logo_url.as_deref()).await?;
        drafts.iter_mut().for_each(|draft| draft.document.logo.clone_from(&logo));
        let reserved = repository::reserve(tx, &drafts, today).await?;
        model::number(&mut drafts, reserved);
        let emails = if config.sends_email.get() { emails::of(&drafts) } else { Vec::new() };
        repository::insert(tx, &drafts, &emails).await?;
    }
    Ok(ids.len())
}
