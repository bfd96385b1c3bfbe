//! Sales reports: the implementation of [`BreakdownApi`]. They only read. See ADR 87 in `docs/adr`.

mod model;
mod repository;

use std::collections::HashMap;
use std::sync::Arc;

use orders_client::books::BookPage;
use orders_client::breakdown::{BreakdownApi, BreakdownFileQuery, BreakdownQuery, SalesBreakdown, SalesDimension};
use orders_client::tax_report::TaxPeriod;
use products_client::MAX_IDS;
use products_client::headings::{HeadingLookup, HeadingsApi};
use service::{Caller, Error, async_methods};

use super::books::model::Period;
use crate::Orders;

/// Splits the books by a dimension.
pub struct Breakdowns {
    /// The source of the sales.
    pub orders: Arc<Orders>,
    /// The source of the variants' products and categories.
    pub headings: Arc<dyn HeadingsApi>,
}

impl Breakdowns {
    async fn reports(
        &self,
        caller: &Caller,
        period: &Period,
        by: SalesDimension,
        first: usize,
    ) -> Result<Vec<SalesBreakdown>, Error> {
        let mut groups = repository::groups(&self.orders.database.read().await?, period, by).await?;
        if model::is_by_line(by) {
            for groups in groups.chunks_mut(MAX_IDS) {
                let ids = groups.iter().filter_map(|group| group.key.as_ref()?.parse().ok()).collect();
                // A products process of release 0.4.0 lacks the route.
                let found =
                    self.headings.variant_headings(caller, HeadingLookup { ids }).await.map_err(Error::unavailable)?;
                let found: HashMap<_, _> = found.into_iter().map(|it| (it.product_id.to_string(), it)).collect();
                groups.iter_mut().for_each(|group| group.list_under(by, &found));
            }
        }
        model::reports(groups, by, first).map_err(Error::internal)
    }
}

#[async_methods]
impl BreakdownApi for Breakdowns {
    async fn sales_breakdown(&self, caller: &Caller, query: BreakdownQuery) -> Result<Vec<SalesBreakdown>, Error> {
        let first = usize::try_from(query.first.unwrap_or(50)).ok().filter(|first| *first <= 1000);
        let first = first.ok_or_else(|| Error::invalid("first", "invalid", "must be from 0 to 1000"))?;
        let period = Period::new(TaxPeriod { from: query.from, to: query.to }, &self.orders.config.shop)?;
        self.reports(caller, &period.until(query.until), query.by, first).await
    }

    async fn export_sales(&self, caller: &Caller, query: BreakdownFileQuery) -> Result<BookPage, Error> {
        let period = Period::new(TaxPeriod { from: query.from, to: query.to }, &self.orders.config.shop)?;
        let reports = self.reports(caller, &period, query.by, usize::MAX).await?;
        Ok(BookPage { csv: model::to_csv(&reports, query.by, query.decimal.unwrap_or_default()), next: None })
    }
}
