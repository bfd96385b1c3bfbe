//! The tax report: the implementation of [`TaxReportApi`].

pub(crate) mod model;
pub(crate) mod repository;

use std::sync::Arc;

use orders_client::tax_report::{TaxPeriod, TaxReport, TaxReportApi};
use service::{Caller, Error, async_methods};

use crate::Orders;
use crate::accounting::books::model::Period;

/// Maximum number of rows in a report.
const MAX_ROWS: u16 = 10_000;

/// Builds tax reports from the tax lines of the sales, and the refund ledger.
pub struct TaxReports {
    orders: Arc<Orders>,
}

impl TaxReports {
    /// Creates the feature.
    pub fn new(orders: Arc<Orders>) -> Arc<TaxReports> {
        Arc::new(TaxReports { orders })
    }
}

#[async_methods]
impl TaxReportApi for TaxReports {
    async fn tax_report(&self, _caller: &Caller, period: TaxPeriod) -> Result<TaxReport, Error> {
        let period = Period::new(period, &self.orders.config.shop)?;
        let db = self.orders.database.read().await?;
        let rows = repository::rows(&db, &period, i64::from(MAX_ROWS) + 1).await?;
        if rows.len() > usize::from(MAX_ROWS) {
            let rule = format!("the report has more than {MAX_ROWS} rows; choose a shorter period");
            return Err(Error::invalid("to", "invalid", rule));
        }
        Ok(TaxReport { csv: model::to_csv(&rows)?, rows })
    }
}
