//! Implementation of [`AnalyticsApi`]: reads or rebuilds reports.

use analytics_client::{AnalyticsApi, AnalyticsClient, Rebuild, Report, ReportInfo, ReportName, ReportQuery, Rows};
use chrono::{DateTime, Days, Utc};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, async_methods};

use crate::facts::day_of;
use crate::rebuild::{self, Next, Rebuilt};
use crate::{Analytics, reports, repository};

#[async_methods]
impl AnalyticsApi for Analytics {
    async fn reports(&self, _caller: &Caller) -> Result<Page<ReportInfo>, Error> {
        let db = self.database.read().await?;
        let updated = repository::updated(&db).await?;
        let info = |name: ReportName| ReportInfo {
            name,
            description: name.description().to_owned(),
            updated_at: updated.get(name.as_str()).copied(),
        };
        Ok(Page { items: ReportName::ALL.map(info).to_vec(), next_cursor: None, cursors: Vec::new() })
    }

    async fn report(&self, _caller: &Caller, name: ReportName, query: ReportQuery) -> Result<Report, Error> {
        let (now, shop) = (Utc::now(), self.config.shop.get());
        let range = reports::range(&query, day_of(now, shop.time_zone))?;
        let (from, to) = (range.from, range.to);
        let db = self.database.read().await?;
        let rows = match name {
            ReportName::TopProducts => {
                let rows = repository::largest(&db, &shop, name, from, to, range.limit).await?;
                Rows::TopProducts(reports::products(rows)?)
            }
            ReportName::AbandonedCarts => {
                let rows = repository::figures(&db, &shop, name, from, to.min(self.last_abandoned_day(now))).await?;
                Rows::AbandonedCarts(reports::abandoned(rows)?)
            }
            ReportName::SalesPerDay => {
                Rows::SalesPerDay(reports::sales(repository::figures(&db, &shop, name, from, to).await?)?)
            }
            ReportName::CheckoutFunnel => {
                Rows::CheckoutFunnel(reports::funnel(repository::figures(&db, &shop, name, from, to).await?)?)
            }
            ReportName::SagaOutcomes => {
                Rows::SagaOutcomes(reports::outcomes(repository::figures(&db, &shop, name, from, to).await?)?)
            }
        };
        Ok(Report { from, to, rows })
    }

    async fn rebuild_reports(&self, caller: &Caller) -> Result<Rebuild, Error> {
        let actor = caller.actor()?;
        let operation = Operation::new(AnalyticsClient::REBUILD_REPORTS, caller, None, &())?;
        let state = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { Ok(rebuild::shown(&rebuild::begin(tx, &actor, None).await?)) })
        })
        .await?;
        self.build_what_has_begun().await?;
        Ok(state)
    }

    async fn rebuild_status(&self, _caller: &Caller) -> Result<Rebuild, Error> {
        let db = self.database.read().await?;
        Ok(rebuild::shown(&repository::generations(&db).await?))
    }

    async fn stop_rebuild(&self, caller: &Caller) -> Result<Rebuild, Error> {
        if !rebuild::stop(&self.database, None).await? {
            return Err(Error::conflict("nothing_is_rebuilt", "no report rebuild is running"));
        }
        self.rebuild_status(caller).await
    }
}

impl Analytics {
    /// Builds the started generation in a background task. A second task for the same generation is harmless, because
    /// merging is idempotent.
    async fn build_what_has_begun(&self) -> Result<(), Error> {
        let begun = {
            let db = self.database.read().await?;
            repository::generations(&db).await?
        };
        let database = self.database.clone();
        tokio::spawn(async move {
            match rebuild::continue_with(&database, begun, |_| Next::Go).await {
                Ok(Rebuilt::Shown) => tracing::info!("report rebuild completed"),
                Ok(Rebuilt::GivenUp) => tracing::info!("report rebuild cancelled; the reports are unchanged"),
                Err(error) => tracing::error!(%error, "report rebuild failed; the reports are unchanged"),
            }
        });
        Ok(())
    }

    /// Returns the last day that lies entirely before the abandonment threshold.
    fn last_abandoned_day(&self, now: DateTime<Utc>) -> chrono::NaiveDate {
        let threshold = day_of(now - self.config.abandoned_after, self.config.shop.get().time_zone);
        threshold.checked_sub_days(Days::new(1)).unwrap_or(threshold)
    }
}
