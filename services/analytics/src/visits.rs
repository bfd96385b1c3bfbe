//! Visits and missing paths: the implementation of [`VisitsApi`]. See ADR 58 in `docs/adr`.

pub(crate) mod repository;

use std::collections::HashSet;

use analytics_client::visits::{
    CountedVisits, MAX_ENTRIES, MissingPathList, VisitBatch, VisitSource, VisitorReport, VisitsApi,
};
use analytics_client::{AnalyticsClient, ReportQuery};
use chrono::Utc;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};

use crate::facts::day_of;
use crate::{Analytics, reports};

#[async_methods]
impl VisitsApi for Analytics {
    async fn count_visits(&self, caller: &Caller, mut batch: VisitBatch) -> Result<(), Error> {
        validate(&batch)?;
        let operation = Operation::new(AnalyticsClient::COUNT_VISITS, caller, None, &batch)?;
        let today = day_of(Utc::now(), self.config.shop.get().time_zone);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                limit_sources(repository::lock_sources(tx, today).await?, &mut batch.sources);
                repository::add(tx, today, &batch).await
            })
        })
        .await
    }

    async fn visitor_report(&self, _caller: &Caller, query: ReportQuery) -> Result<VisitorReport, Error> {
        let shop = self.config.shop.get();
        let range = reports::range(&query, day_of(Utc::now(), shop.time_zone))?;
        let db = self.database.read().await?;
        repository::report(&db, &shop, range).await
    }

    async fn missing_paths(&self, _caller: &Caller) -> Result<MissingPathList, Error> {
        let db = self.database.read().await?;
        Ok(MissingPathList { items: repository::missing_paths(&db).await? })
    }
}

/// Merges the sources that exceed a day's limit, because any visitor can invent one.
fn limit_sources(mut known: HashSet<VisitSource>, counted: &mut [CountedVisits]) {
    known.insert(VisitSource::default());
    for CountedVisits { source, .. } in counted {
        if known.len() < MAX_ENTRIES {
            known.insert(source.clone());
        } else if !known.contains(source) {
            *source = VisitSource::other();
        }
    }
}
