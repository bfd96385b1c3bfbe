//! Report types shared by the analytics service and its clients. Dates are in the shop's time zone.

use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, NaiveDate, Utc};
use domain::{Money, ProductId};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};

/// Maximum number of days in one report.
pub const MAX_DAYS: i64 = 366;

/// Name of a report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum ReportName {
    /// Orders, sales and refunds per day and currency.
    SalesPerDay,
    /// Best-selling products.
    TopProducts,
    /// Number of each day's checkouts that reached each stage.
    CheckoutFunnel,
    /// Non-empty carts that were not checked out.
    AbandonedCarts,
    /// Order outcomes and their duration.
    SagaOutcomes,
}

impl ReportName {
    /// Returns a one-line description of the report.
    pub fn description(self) -> &'static str {
        match self {
            ReportName::SalesPerDay => "Confirmed orders, their totals and their refunds, per day and currency",
            ReportName::TopProducts => "Products by units sold, excluding cancelled orders and refunded units",
            ReportName::CheckoutFunnel => "Carts filled per day, and the stages that the day's checkouts reached",
            ReportName::AbandonedCarts => "Non-empty carts that were not checked out, by day of last change",
            ReportName::SagaOutcomes => "Order outcomes, failure codes and mean time from checkout",
        }
    }
}

impl fmt::Display for ReportName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for ReportName {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        Self::from_name(text).ok_or_else(|| format!("`{text}` is not a report"))
    }
}

/// Entry in the list of reports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReportInfo {
    /// Report name, as used in the URL path.
    pub name: ReportName,
    /// Description of the report.
    pub description: String,
    /// When an event last changed the report; `null` if never.
    pub updated_at: Option<DateTime<Utc>>,
}

/// Date range and row limit of a report.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ReportQuery {
    /// First day in the shop's time zone. Defaults to 30 days before `to`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NaiveDate>,
    /// Last day in the shop's time zone, inclusive. Defaults to today.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NaiveDate>,
    /// Maximum number of rows in `top_products`, 1 to 1000. Defaults to 20.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 1000)]
    pub limit: Option<i64>,
}

/// Progress of rebuilding the reports from the event archive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Rebuild {
    /// Whether a rebuild is running. If it makes no progress, its process has died; start a new rebuild.
    pub running: bool,
    /// Number of events read by the current or last rebuild.
    pub events_read: i64,
    /// Estimated number of events at the start, from database statistics; 0 if there are no statistics yet.
    pub events: i64,
    /// Who started the rebuild: `user:` followed by an id, or `shell:` followed by a login name.
    pub actor: Option<String>,
    /// When the rebuild started; `null` if there has never been one.
    pub began_at: Option<DateTime<Utc>>,
    /// When the rebuild last made progress.
    pub moved_at: Option<DateTime<Utc>>,
}

/// A report for a date range.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// First day.
    pub from: NaiveDate,
    /// Last day.
    pub to: NaiveDate,
    /// Report name and rows.
    #[serde(flatten)]
    pub rows: Rows,
}

/// Rows of a report, tagged with its name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "name", content = "rows", rename_all = "snake_case")]
pub enum Rows {
    /// Oldest day first.
    SalesPerDay(Vec<SalesDay>),
    /// Most units first.
    TopProducts(Vec<ProductSales>),
    /// Oldest day first.
    CheckoutFunnel(Vec<FunnelDay>),
    /// Oldest day first.
    AbandonedCarts(Vec<AbandonedDay>),
    /// Oldest day first.
    SagaOutcomes(Vec<OutcomeDay>),
}

/// The sales of one day in one currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct SalesDay {
    /// The day, in the shop's time zone.
    pub day: NaiveDate,
    /// The number of orders confirmed on this day.
    pub orders: i64,
    /// The sum of the totals of the orders confirmed on this day, and of the amounts by which edits raised orders.
    pub gross: Money,
    /// The number of refunds made on this day, regardless of when their orders were confirmed. An exchange counts only
    /// if it lowers the total.
    pub refunds: i64,
    /// The sum of the refunds made on this day.
    pub refunded: Money,
    /// Net revenue: gross minus refunded. May be negative.
    #[graphql(name = "revenue")]
    pub net: Money,
    /// The number of confirmed orders cancelled on this day, regardless of when they were confirmed.
    pub cancelled: i64,
}

/// Sales of one product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ProductSales {
    /// The product's id.
    pub product_id: ProductId,
    /// The product's name when it was last ordered.
    pub name: String,
    /// Number of confirmed orders with this product, excluding cancelled orders.
    pub orders: i64,
    /// Units sold, excluding cancelled orders.
    pub units: i64,
    /// The sum of the product's line totals after discounts, excluding cancelled orders and refunded units.
    pub revenue: Money,
}

/// Checkout funnel for one day.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FunnelDay {
    /// Date in the shop's time zone.
    pub day: NaiveDate,
    /// Carts that received their first item on this day.
    pub carts_filled: i64,
    /// Checkouts started on this day. The later stages count these checkouts, whenever they reached the stage.
    pub checkouts: i64,
    /// Checkouts whose stock was reserved.
    pub stock_reserved: i64,
    /// Checkouts whose payment was captured.
    pub paid: i64,
    /// Checkouts whose order was confirmed.
    pub confirmed: i64,
    /// Checkouts whose order was shipped.
    pub shipped: i64,
    /// Checkouts whose order was delivered.
    pub delivered: i64,
}

/// The carts in one currency that were last changed on one day, and not checked out since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AbandonedDay {
    /// The day, in the shop's time zone.
    pub day: NaiveDate,
    /// The number of abandoned carts.
    pub carts: i64,
    /// The total value of the abandoned carts.
    pub value: Money,
}

/// The outcome of an order's saga.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Outcome {
    /// Confirmed, and not cancelled since.
    Confirmed,
    /// Failed, and all completed steps were reversed.
    Compensated,
    /// Cancelled, and all completed steps were reversed.
    Cancelled,
}

/// The orders that ended with the same outcome on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "SagaOutcome")]
pub struct OutcomeDay {
    /// The day, in the shop's time zone.
    pub day: NaiveDate,
    /// The outcome of the orders.
    pub outcome: Outcome,
    /// The failure code of failed orders, e.g. PAYMENT_DECLINED.
    pub code: Option<String>,
    /// The number of orders.
    pub sagas: i64,
    /// The mean time from checkout to the outcome, in milliseconds.
    pub mean_duration_ms: i64,
}
