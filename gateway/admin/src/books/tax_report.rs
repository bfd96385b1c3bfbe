//! The query of the tax report.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, Object, Result};
use orders_client::OrdersClient;
use orders_client::tax_report::{TaxPeriod, TaxReport, TaxReportApi};

/// Tax report queries.
#[derive(Default)]
pub struct TaxReportQueries;

#[Object]
impl TaxReportQueries {
    /// The tax on the orders that were confirmed in a period, minus the refunds that succeeded in it, by country,
    /// region and rate (REPORTS_READ).
    #[graphql(complexity = "1000 + child_complexity")]
    async fn tax_report(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day, inclusive. The period can have up to 366 days.")] to: Date,
    ) -> Result<TaxReport> {
        let scope = Scope::of(ctx);
        OrdersClient::TAX_REPORT.authorise(&scope.caller).map_err(fault)?;
        let period = TaxPeriod { from, to };
        scope.clients.orders.tax_report(&scope.caller, period).await.map_err(fault)
    }
}
