//! The books: the GraphQL query of the sales summary, and the downloads.

use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, DateTime, Object, Result};
use orders_client::OrdersClient;
use orders_client::books::{BooksApi, SalesPeriod, SalesSummary};

/// Queries of the books.
#[derive(Default)]
pub struct BookQueries;

#[Object]
impl BookQueries {
    /// The sales of a period, with one entry per currency (ORDERS_READ). Orders count on the day they were confirmed, and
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
}
