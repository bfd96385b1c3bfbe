//! The GraphQL query of the margin report.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, Object, Result};
use orders_client::OrdersClient;
use orders_client::margins::{MarginReport, MarginsApi};
use orders_client::tax_report::TaxPeriod;

/// Queries of margins.
#[derive(Default)]
pub struct MarginQueries;

#[Object]
impl MarginQueries {
    /// The margin of the orders that were confirmed in a period, with their later edits and refunds (REPORTS_READ). It also
    /// needs the permission to read the catalogue. Orders are converted to the shop's currency at their own exchange rate;
    /// a currency without one has its own entry.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn margin_report(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day, inclusive. The period can have up to 366 days.")] to: Date,
    ) -> Result<Vec<MarginReport>> {
        let scope = Scope::of(ctx);
        OrdersClient::MARGIN_REPORT.authorise(&scope.caller).map_err(fault)?;
        let period = TaxPeriod { from, to };
        scope.clients.orders.margin_report(&scope.caller, period).await.map_err(fault)
    }
}
