//! The books: the GraphQL query of the sales summary, and the downloads.

use events::Money;
use gateway_core::errors::fault;
use gateway_shop::orders::order::or_zero;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, DateTime, Object, Result, SimpleObject};
use orders_client::books::{BooksApi, SalesPeriod};
use orders_client::{OrdersClient, books};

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
        let summaries = scope.clients.orders.sales_summary(&scope.caller, period).await.map_err(fault)?;
        Ok(summaries.into_iter().map(Into::into).collect())
    }
}

/// The sales of a period in one currency.
#[derive(Debug, SimpleObject)]
pub struct SalesSummary {
    /// The number of confirmed orders, including those that were cancelled later.
    orders: i64,
    /// Products before discounts, without tax.
    gross_sales: Money,
    /// Product and order discounts, without tax.
    discounts: Money,
    /// Refunds for products, without tax.
    refunds: Money,
    /// Products that were exchanged for others, without tax. They count in neither gross sales nor refunds.
    exchanges: Money,
    /// Gross sales minus discounts and refunds.
    net_sales: Money,
    /// Shipping after its discounts and refunds, without tax.
    shipping: Money,
    /// Tax charged minus tax refunded.
    tax: Money,
    /// The sum of net sales, shipping and tax.
    total: Money,
}

impl From<books::SalesSummary> for SalesSummary {
    fn from(summary: books::SalesSummary) -> Self {
        SalesSummary {
            orders: summary.orders,
            gross_sales: summary.gross_sales,
            discounts: summary.discounts,
            refunds: summary.refunds,
            exchanges: or_zero(summary.exchanges, summary.total.currency()),
            net_sales: summary.net_sales,
            shipping: summary.shipping,
            tax: summary.tax,
            total: summary.total,
        }
    }
}
