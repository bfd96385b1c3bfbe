//! Background jobs.

pub(crate) mod pruning;

use std::sync::Arc;

use database::BoxFuture;
use service::Error;
use service::jobs::{HOUR, Jobs};

use super::Carts;
use super::repository::{carts, checkouts};
use crate::pricing::discounts;

/// Number of idle carts marked as abandoned per statement.
const ABANDON_BATCH: i64 = 500;

impl Carts {
    /// Marks idle carts as abandoned and returns their number.
    pub async fn abandon_idle_carts(&self) -> Result<u64, Error> {
        let mut abandoned = 0;
        loop {
            let idle = self.config.abandoned_after;
            let marked =
                self.database.write_statement(move |db| Box::pin(carts::abandon(db, idle, ABANDON_BATCH))).await?;
            abandoned += marked;
            if marked < ABANDON_BATCH.unsigned_abs() {
                return Ok(abandoned);
            }
        }
    }

    /// Fetches the product details that an older release did not store, and returns the number of products.
    pub async fn backfill_product_details(&self) -> Result<usize, Error> {
        self.catalogue.backfill().await
    }

    /// Counts the checkouts that have been pending for too long.
    pub async fn overdue_checkouts(&self) -> Result<i64, Error> {
        let db = self.database.read().await?;
        Ok(checkouts::overdue(&db).await?)
    }

    async fn sweep(&self) -> Result<(), Error> {
        let abandoned = self.abandon_idle_carts().await?;
        if abandoned > 0 {
            tracing::info!(abandoned, "marked idle carts as abandoned");
            metrics::counter!("carts_abandoned_total").increment(abandoned);
        }
        self.prune_abandoned().await?;
        discounts::wrong_codes::prune(&self.database).await?;
        let overdue = self.overdue_checkouts().await?;
        if overdue > 0 {
            tracing::warn!(overdue, "checkouts have been pending for too long; see `prost saga list`");
        }
        metrics::gauge!("cart_checkouts_overdue").set(f64::from(i32::try_from(overdue).unwrap_or(i32::MAX)));
        Ok(())
    }
}

/// Runs the background jobs until shutdown: marks abandoned carts, reports overdue checkouts and deletes old data.
pub fn background(service: Arc<Carts>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let interval = service.config.sweep_every;
        tokio::join!(
            jobs.every(interval, "sweep carts").run(|| service.sweep()),
            jobs.every(interval, "fetch product details").interruptible().run(|| backfill(&service)),
            jobs.every(HOUR, "release unused uploads").run(|| content::release_unused_uploads(&service.database)),
            jobs.scan_daily("delete finished checkouts", &service.old_checkouts, &service.database),
            service.pricing.price_lists.follow(&jobs),
        );
    })
}

async fn backfill(service: &Carts) -> Result<(), Error> {
    let products = service.backfill_product_details().await?;
    if products > 0 {
        tracing::info!(products, "fetched missing product details");
    }
    Ok(())
}
