//! Sales reports. Other tests compare them with the books through [`assert_adds_up`].

use std::sync::Arc;

use domain::Money;
use orders::accounting::breakdown::Breakdowns;
use orders_client::books::BooksApi;
use orders_client::breakdown::SalesDimension::{self, *};
use orders_client::breakdown::{BreakdownApi, BreakdownQuery, SalesBreakdown, SalesRow};
use orders_client::tax_report::TaxPeriod;
use products_client::headings::{HeadingLookup, HeadingsApi, VariantHeadings};
use service::{Caller, Error, async_methods};

use crate::orders::support::Shop;

/// A catalogue from which every product has been deleted.
struct NoProducts;

#[async_methods]
impl HeadingsApi for NoProducts {
    async fn variant_headings(&self, _caller: &Caller, _lookup: HeadingLookup) -> Result<Vec<VariantHeadings>, Error> {
        Ok(Vec::new())
    }
}

async fn reports(shop: &Shop, by: SalesDimension, TaxPeriod { from, to }: TaxPeriod) -> Vec<SalesBreakdown> {
    let service = Breakdowns { orders: shop.orders.clone(), headings: Arc::new(NoProducts) };
    service.sales_breakdown(&shop.admin, BreakdownQuery { by, from, to, until: None, first: Some(2) }).await.unwrap()
}

fn amounts(row: &SalesRow) -> [Money; 4] {
    [row.gross_sales, row.discounts, row.refunds, row.net_sales]
}

/// Returns each row's name or key, its orders or units, and its amounts.
pub async fn rows(shop: &Shop, by: SalesDimension, period: TaxPeriod) -> Vec<String> {
    let text = |row: &SalesRow| {
        let label = row.name.as_deref().or(row.key.as_deref()).unwrap_or("-");
        format!("{label} {} {}", row.orders.or(row.units).unwrap(), amounts(row).map(Money::amount).join(" "))
    };
    reports(shop, by, period).await[0].rows.iter().map(text).collect()
}

/// Asserts that every report adds up to the summary. Returns those with unassigned amounts.
pub async fn assert_adds_up(shop: &Shop, period: TaxPeriod) -> Vec<SalesDimension> {
    let summaries = shop.orders.sales_summary(&shop.admin, period.into()).await.unwrap();
    let mut incomplete = Vec::new();
    for by in [Product, Variant, Category, Country, Discount, PaymentMethod, CustomerType, Day, Hour] {
        let reports = reports(shop, by, period).await;
        assert_eq!(reports.len(), summaries.len(), "{by:?}");
        for (report, books) in reports.iter().zip(&summaries) {
            let rows = || report.rows.iter().chain(&report.others).chain(&report.unassigned);
            let sums =
                [0, 1, 2, 3].map(|at| Money::sum(books.tax.currency(), rows().map(|row| amounts(row)[at])).unwrap());
            let expected = [books.gross_sales, books.discounts, books.refunds, books.net_sales];
            assert_eq!((sums, amounts(&report.total)), (expected, expected), "{by:?}");
            let orders: i64 = rows().filter_map(|row| row.orders).sum();
            assert!(matches!(by, Product | Variant | Category) || orders == books.orders, "{by:?}: {report:?}");
            incomplete.extend(report.unassigned.is_some().then_some(by));
        }
    }
    incomplete
}
