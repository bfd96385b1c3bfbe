//! Sales reports: the sales summary, split by product, country or another dimension.

use chrono::{DateTime, NaiveDate, Utc};
use domain::Money;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;
use crate::books::{BookPage, DecimalSeparator};

/// What the rows of a sales report stand for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum SalesDimension {
    /// Products, with all their variants. The key is the product group's id; null for custom items and deleted products.
    Product,
    /// The products' present main categories. The key is the category's id.
    Category,
    /// The countries that orders were taxed for. The key is the country's code.
    Country,
    /// Discounts. The key is the discount's id, which is all zeros for those that staff entered. An order with several is split
    /// by what each saved, and counts under the largest.
    Discount,
    /// Payment methods. The key is the method's code.
    PaymentMethod,
    /// Customers' first orders, with the key `NEW`, and later ones, with `RETURNING`.
    CustomerType,
    /// Days with a sale or refund, in the shop's time zone. The key is the date.
    Day,
    /// Variants. The key is the variant's id; null for custom items and deleted products.
    Variant,
    /// Hours with a sale or refund. The key is the hour's start in UTC, and the name the same on the shop's clock, such as
    /// `2027-10-31 02:00 +01:00`. A day on which the clocks change has 23 or 25.
    Hour,
}

/// Selects a sales report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct BreakdownQuery {
    /// What the rows stand for.
    #[param(inline)]
    pub by: SalesDimension,
    /// First day in the shop's time zone.
    pub from: NaiveDate,
    /// Last day in the shop's time zone, inclusive. The period can have up to 366 days.
    pub to: NaiveDate,
    /// Counts only sales and refunds before this time, to compare with a period that has not ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<DateTime<Utc>>,
    /// The number of rows per currency, 0 to 1,000; 50 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 0, maximum = 1000)]
    pub first: Option<i32>,
}

/// Selects the CSV file of a sales report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct BreakdownFileQuery {
    /// What the rows stand for.
    #[param(inline)]
    pub by: SalesDimension,
    /// First day in the shop's time zone.
    pub from: NaiveDate,
    /// Last day in the shop's time zone, inclusive. The period can have up to 366 days.
    pub to: NaiveDate,
    /// The decimal separator; `point` by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub decimal: Option<DecimalSeparator>,
}

/// A sales report in one currency. Its rows, `others` and `unassigned` add up to its total.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct SalesBreakdown {
    /// The first rows, by net sales, highest first. Days and hours come in order of time.
    pub rows: Vec<SalesRow>,
    /// The number of rows, including those in `others`.
    pub row_count: i64,
    /// The sum of the rows that are not listed; null if all are.
    pub others: Option<SalesRow>,
    /// The sales and refunds of deleted orders, if the report needs their details; null if there are none.
    pub unassigned: Option<SalesRow>,
    /// The figures of the sales summary.
    pub total: SalesRow,
}

/// A row of a sales report. Its amounts exclude tax and shipping.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct SalesRow {
    /// The id, code, date or time that the row stands for. Null for sums, and for sales without a category, discount or country.
    pub key: Option<String>,
    /// The name of the product, variant, category or hour, or the discount's name or else its code; otherwise null.
    pub name: Option<String>,
    /// The SKU of a variant that is not deleted; otherwise null.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// The number of confirmed orders; null for products, variants and categories.
    pub orders: Option<i64>,
    /// Units sold minus units refunded or exchanged; only for products, variants and categories, and null if unassigned.
    pub units: Option<i64>,
    /// Products before discounts, minus those that were exchanged for others.
    pub gross_sales: Money,
    /// Product and order discounts.
    pub discounts: Money,
    /// Refunds for products.
    pub refunds: Money,
    /// Gross sales minus discounts and refunds.
    pub net_sales: Money,
}

/// Reports sales by product, country and other dimensions.
#[service::api(client = OrdersClient)]
pub trait BreakdownApi: Send + Sync {
    /// Split the sales of a period by one dimension, per currency ({access}).
    #[get("/sales-breakdown", staff(ReportsRead))]
    async fn sales_breakdown(&self, caller: &Caller, query: BreakdownQuery) -> Result<Vec<SalesBreakdown>, Error>;

    /// Get the CSV file of a sales report, with all its rows in one page ({access}).
    #[get("/books/sales", staff(ReportsRead))]
    async fn export_sales(&self, caller: &Caller, query: BreakdownFileQuery) -> Result<BookPage, Error>;
}
