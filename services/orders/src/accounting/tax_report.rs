//! The tax report: the implementation of [`TaxReportApi`].

pub(crate) mod model;
pub(crate) mod repository;

use orders_client::tax_report::{TaxPeriod, TaxReport, TaxReportApi};
use service::{Caller, Error, async_methods};

use super::books::model::Period;
use crate::Orders;

/// Maximum number of rows in a report.
const MAX_ROWS: u16 = 10_000;

#[async_methods]
impl TaxReportApi for Orders {
    async fn tax_report(&self, _caller: &Caller, period: TaxPeriod) -> Result<TaxReport, Error> {
        let period = Period::new(period, &self.config.shop)?;
        let db = self.database.read().await?;
        let rows = repository::rows(&db, &period, i64::from(MAX_ROWS) + 1).await?;
        if rows.len() > usize::from(MAX_ROWS) {
            let rule = format!("the report has more than {MAX_ROWS} rows; choose a shorter period");
            return Err(Error::invalid("to", "invalid", rule));
        }
        Ok(TaxReport { csv: model::to_csv(&rows), rows })
    }
}
