//! The GraphQL query of the margin report.

use events::Money;
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, ID, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::margins::{self, MarginsApi};
use orders_client::tax_report::TaxPeriod;

/// Queries of margins.
#[derive(Default)]
pub struct MarginQueries;

#[Object]
impl MarginQueries {
    /// The margin of the orders that were confirmed in a period, with their later edits and refunds (ORDERS_READ). It also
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
        let reports = scope.clients.orders.margin_report(&scope.caller, period).await.map_err(fault)?;
        let product = |it: margins::ProductMargin| ProductMargin {
            product_id: it.product_id.to_string().into(),
            name: it.name,
            margin: it.margin.into(),
        };
        let report = |it: margins::MarginReport| MarginReport {
            total: it.total.into(),
            products: it.products.into_iter().map(product).collect(),
        };
        Ok(reports.into_iter().map(report).collect())
    }
}

/// The margin of a period's orders in one currency.
#[derive(Debug, SimpleObject)]
pub struct MarginReport {
    /// The sum of all variants.
    total: Margin,
    /// The 100 variants with the highest net sales, highest first.
    products: Vec<ProductMargin>,
}

/// The margin of one variant.
#[derive(Debug, SimpleObject)]
pub struct ProductMargin {
    /// The variant's id.
    product_id: ID,
    /// The variant's name in its latest order.
    name: String,
    /// The variant's figures.
    margin: Margin,
}

/// Sales after discounts and refunds, without tax and shipping, and their cost.
#[derive(Debug, SimpleObject)]
pub struct Margin {
    /// Sales of variants that had a cost when they were sold.
    net_sales: Money,
    /// The cost of the sold units at that time, except restocked and cancelled ones.
    cost: Money,
    /// Net sales minus cost.
    profit: Money,
    /// Sales of variants that had no cost. They count in no other figure.
    sales_without_cost: Money,
}

impl From<margins::Margin> for Margin {
    fn from(it: margins::Margin) -> Self {
        let [net_sales, cost, profit, sales_without_cost] = [it.net_sales, it.cost, it.profit, it.sales_without_cost];
        Margin { net_sales, cost, profit, sales_without_cost }
    }
}
