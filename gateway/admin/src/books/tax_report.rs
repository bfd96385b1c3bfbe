//! GraphQL types and query of the tax report.

use events::{Money, TaxCategory};
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, Decimal, Object, Result, SimpleObject};
use orders_client::tax_report::{TaxPeriod, TaxReportApi};
use orders_client::{OrdersClient, tax_report};

/// Tax report queries.
#[derive(Default)]
pub struct TaxReportQueries;

#[Object]
impl TaxReportQueries {
    /// The tax on the orders that were confirmed in a period, minus the refunds that succeeded in it, by country,
    /// region and rate (ORDERS_READ).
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
        let report = scope.clients.orders.tax_report(&scope.caller, period).await.map_err(fault)?;
        Ok(TaxReport { rows: report.rows.into_iter().map(Into::into).collect(), csv: report.csv })
    }
}

/// The tax on the orders of a period.
#[derive(Debug, SimpleObject)]
pub struct TaxReport {
    /// The rows, by currency, country, region and falling rate. At most 10,000.
    rows: Vec<TaxReportRow>,
    /// The same rows as a CSV file.
    csv: String,
}

/// The sales with one currency, country, region, tax rate and VAT category.
#[derive(Debug, SimpleObject)]
pub struct TaxReportRow {
    /// The country of the shipping address or pickup place; null if it was erased before it could be recorded.
    country_code: Option<String>,
    /// The state or province of the shipping address or pickup place, if it has one.
    region_code: Option<String>,
    /// The tax rate in percent, e.g. "19"; null for orders without a recorded rate.
    percent: Option<Decimal>,
    /// The VAT category; null for orders without a recorded rate.
    category: Option<TaxCategory>,
    /// The category's code in EN 16931: S, Z, E or G, and with reverse charge K for goods or AE for services.
    category_code: Option<String>,
    /// The name of the tax, e.g. GST, where several taxes add up; otherwise null. The same sale counts in the `net` of
    /// each of its taxes.
    name: Option<String>,
    /// Goods and shipping after discounts and refunds, without tax.
    net: Money,
    /// The tax.
    tax: Money,
    /// Goods and shipping after discounts and refunds, with tax.
    gross: Money,
    /// The number of orders. An order with several rates counts in each of their rows.
    orders: i64,
}

impl From<tax_report::TaxReportRow> for TaxReportRow {
    fn from(row: tax_report::TaxReportRow) -> Self {
        TaxReportRow {
            category_code: row.category_code().map(str::to_owned),
            country_code: row.country_code,
            region_code: row.region_code,
            percent: row.percent.map(|percent| Decimal(percent.to_string())),
            category: row.category,
            name: row.name,
            net: row.net,
            tax: row.tax,
            gross: row.gross,
            orders: row.orders,
        }
    }
}
