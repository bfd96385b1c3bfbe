//! The books: the GraphQL queries of the sales summary and its breakdowns.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, DateTime, Object, Result};
use orders_client::OrdersClient;
use orders_client::books::{BooksApi, SalesPeriod, SalesSummary};
use orders_client::breakdown::{BreakdownApi, BreakdownQuery, SalesBreakdown, SalesDimension};

/// Queries of the books.
#[derive(Default)]
pub struct BookQueries;

#[Object]
impl BookQueries {
    /// The sales of a period, with one entry per currency (REPORTS_READ). Orders count on the day they were confirmed, and
    /// refunds on the day they succeeded. An edit or exchange counts by its difference. Sold gift cards do not count.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn sales_summary(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day, inclusive. The period can have up to 366 days.")] to: Date,
        #[graphql(desc = "Counts only sales and refunds before this time, to compare with a period in progress.")]
        until: Option<DateTime>,
    ) -> Result<Vec<SalesSummary>> {
        let scope = Scope::of(ctx);
        OrdersClient::SALES_SUMMARY.authorise(&scope.caller).map_err(fault)?;
        let period = SalesPeriod { from, to, until };
        scope.clients.orders.sales_summary(&scope.caller, period).await.map_err(fault)
    }

    /// The sales of a period by product, country or another dimension, with one entry per currency (REPORTS_READ). Each
    /// adds up to `salesSummary`, to the cent.
    #[graphql(complexity = "1000 + child_complexity")]
    async fn sales_breakdown(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "What the rows stand for.")] by: SalesDimension,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day, inclusive. The period can have up to 366 days.")] to: Date,
        #[graphql(desc = "Counts only sales and refunds before this time, to compare with a period in progress.")]
        until: Option<DateTime>,
        #[graphql(default = 50, desc = "The number of rows per currency, 0 to 1,000.")] first: Option<i32>,
    ) -> Result<Vec<SalesBreakdown>> {
        let scope = Scope::of(ctx);
        OrdersClient::SALES_BREAKDOWN.authorise(&scope.caller).map_err(fault)?;
        let query = BreakdownQuery { by, from, to, until, first };
        scope.clients.orders.sales_breakdown(&scope.caller, query).await.map_err(fault)
    }
}
