//! The books: the sales summary, and CSV files of orders, refunds and invoices.

use chrono::{DateTime, NaiveDate, Utc};
use domain::Money;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::OrdersClient;
use crate::tax_report::TaxPeriod;

/// The time that a sales summary covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct SalesPeriod {
    /// First day in the shop's time zone.
    pub from: NaiveDate,
    /// Last day in the shop's time zone, inclusive. The period can have up to 366 days.
    pub to: NaiveDate,
    /// Counts only sales and refunds before this time, to compare with a period that has not ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<DateTime<Utc>>,
}

impl From<TaxPeriod> for SalesPeriod {
    fn from(TaxPeriod { from, to }: TaxPeriod) -> Self {
        SalesPeriod { from, to, until: None }
    }
}

/// The sales of a period in one currency. Orders count when they were confirmed, and refunds when they succeeded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct SalesSummary {
    /// The number of confirmed orders, including those that were cancelled later.
    pub orders: i64,
    /// Products before discounts, without tax.
    pub gross_sales: Money,
    /// Product and order discounts, without tax.
    pub discounts: Money,
    /// Refunds for products, without tax.
    pub refunds: Money,
    /// Products that were exchanged for others, without tax. They count in neither `gross_sales` nor `refunds`. Absent
    /// if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub exchanges: Option<Money>,
    /// Gross sales minus discounts and refunds.
    pub net_sales: Money,
    /// Shipping after its discounts and refunds, without tax.
    pub shipping: Money,
    /// Tax charged minus tax refunded.
    pub tax: Money,
    /// The sum of net sales, shipping and tax.
    pub total: Money,
}

#[graphql::ComplexObject]
impl SalesSummary {
    /// Products that were exchanged for others, without tax. They count in neither gross sales nor refunds.
    fn exchanges(&self) -> Money {
        self.exchanges.unwrap_or(Money::zero(self.total.currency()))
    }

    /// Gross sales minus discounts, divided by the number of orders; null without orders.
    fn average_order_value(&self) -> Option<Money> {
        let sold = self.gross_sales.minor() - self.discounts.minor();
        Money::from_minor((sold + self.orders / 2).checked_div(self.orders)?, self.total.currency()).ok()
    }
}

/// A CSV file of the books. Each has one row per entry and tax rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum Book {
    /// Confirmed orders, by the day on which they were confirmed.
    Orders,
    /// Refunds, exchanges and their reversals, by the day on which the money moved.
    Refunds,
    /// Invoices and credit notes, by their date of issue.
    Invoices,
}

/// The decimal separator of a CSV file, which also determines its column separator.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DecimalSeparator {
    /// `9.99`, with commas between columns.
    #[default]
    Point,
    /// `9,99`, with semicolons between columns.
    Comma,
}

/// Selects a page of a CSV file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct BookQuery {
    /// First day in the shop's time zone.
    pub from: NaiveDate,
    /// Last day in the shop's time zone, inclusive. The period can have up to 366 days.
    pub to: NaiveDate,
    /// The decimal separator; `point` by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub decimal: Option<DecimalSeparator>,
    /// The previous page's `next`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Uuid>,
}

/// A page of a CSV file, with up to 500 orders or refunds, or 100 invoices. Concatenate the pages to get the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BookPage {
    /// The rows. The first page starts with a byte order mark and the heading.
    pub csv: String,
    /// The `after` of the next page; null on the last page.
    pub next: Option<Uuid>,
}

/// Reports sales for accounting.
#[service::api(client = OrdersClient)]
pub trait BooksApi: Send + Sync {
    /// Summarise the sales of a period, per currency ({access}).
    // Errors: 422 if the period is reversed or is longer than 366 days.
    #[get("/sales-summary", staff(ReportsRead))]
    async fn sales_summary(&self, caller: &Caller, period: SalesPeriod) -> Result<Vec<SalesSummary>, Error>;

    /// Get a page of the CSV file of a period's orders ({access}).
    #[get("/books/orders", staff(ReportsRead))]
    async fn export_orders(&self, caller: &Caller, query: BookQuery) -> Result<BookPage, Error>;

    /// Get a page of the CSV file of a period's refunds ({access}).
    #[get("/books/refunds", staff(ReportsRead))]
    async fn export_refunds(&self, caller: &Caller, query: BookQuery) -> Result<BookPage, Error>;

    /// Get a page of the CSV file of a period's invoices and credit notes ({access}).
    #[get("/books/invoices", staff(ReportsRead))]
    async fn export_invoices(&self, caller: &Caller, query: BookQuery) -> Result<BookPage, Error>;

    /// Returns a page of one of the three CSV files.
    async fn book_page(&self, caller: &Caller, book: Book, query: BookQuery) -> Result<BookPage, Error> {
        match book {
            Book::Orders => self.export_orders(caller, query).await,
            Book::Refunds => self.export_refunds(caller, query).await,
            Book::Invoices => self.export_invoices(caller, query).await,
        }
    }
}
