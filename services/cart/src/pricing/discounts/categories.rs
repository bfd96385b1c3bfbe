//! Background job that keeps the subcategories of discounts current. Categories publish no events, so it polls.

use std::time::Duration;

use events::CorrelationId;
use service::jobs::Jobs;
use service::{Caller, Error};

use super::Discounts;
use super::repository::{self, Coverage};
use super::terms::with_subcategories;
use crate::pricing::revision;

const POLL_EVERY: Duration = Duration::from_secs(5);

impl Discounts {
    /// Updates the discounts whose subcategories have changed. Calls the products service only if a current discount
    /// has categories.
    pub async fn refresh_categories(&self) -> Result<(), Error> {
        let stored = {
            let db = self.database.read().await?;
            repository::coverages(&db).await?
        };
        if stored.is_empty() {
            return Ok(());
        }
        let all = self.catalogue.categories(&Caller::anonymous(CorrelationId::new())).await?;
        let mut changed = Vec::new();
        for Coverage { chosen, covered: before } in stored {
            let covered = with_subcategories(&chosen, &all);
            if covered != before {
                changed.push(Coverage { chosen, covered });
            }
        }
        if changed.is_empty() {
            return Ok(());
        }
        self.database
            .write(move |tx| {
                Box::pin(async move {
                    // The rows are not updated in id order, so row locks could deadlock with a checkout.
                    repository::lock_all(tx).await?;
                    repository::cover(tx, &changed).await?;
                    revision::revise(tx).await
                })
            })
            .await
    }
}

/// Refreshes the subcategories of discounts until shutdown.
pub async fn follow_categories(service: &Discounts, jobs: &Jobs) {
    let job = jobs.every(POLL_EVERY, "refresh discount categories").delayed().interruptible();
    job.run(|| service.refresh_categories()).await;
}
