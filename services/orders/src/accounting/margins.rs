//! The margin report: the implementation of [`MarginsApi`]. Products keeps the history of costs, so no order or event
//! carries one.

mod model;
pub(crate) mod repository;

use std::sync::Arc;

use orders_client::margins::{MarginReport, MarginsApi};
use orders_client::tax_report::TaxPeriod;
use products_client::MAX_IDS;
use products_client::costs::{CostLookup, CostsApi};
use service::{Caller, Error, async_methods};
use uuid::Uuid;

use super::books::model::Period;
use crate::Orders;

/// Compares sales with costs.
pub struct Margins {
    /// The source of the sales.
    pub orders: Arc<Orders>,
    /// The source of the costs. It checks the caller's permission to read them.
    pub costs: Arc<dyn CostsApi>,
}

#[async_methods]
impl MarginsApi for Margins {
    async fn margin_report(&self, caller: &Caller, period: TaxPeriod) -> Result<Vec<MarginReport>, Error> {
        let period = Period::new(period, &self.orders.config.shop)?;
        let (mut tally, mut next) = (model::Tally::default(), Some((period.start, Uuid::nil())));
        while let Some(after) = next {
            let (lines, last) = repository::page(&self.orders.database.read().await?, &period, after).await?;
            let mut costs = Vec::new();
            for items in Vec::from_iter(lines.iter().flat_map(model::SoldLine::keys)).chunks(MAX_IDS) {
                costs.extend(self.costs.product_costs(caller, CostLookup { items: items.to_vec() }).await?);
            }
            let mut costs = costs.into_iter().map(|found| found.cost);
            lines.iter().for_each(|line| tally.add(line, line.unit_cost(&mut costs)));
            next = last;
        }
        tally.reports().map_err(Error::internal)
    }
}
