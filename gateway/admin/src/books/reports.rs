//! GraphQL types and queries for the sales reports that the analytics service builds from events.

mod top_groups;

use std::collections::BTreeMap;

use analytics_client::{
    AbandonedDay, AnalyticsApi, AnalyticsClient, OutcomeDay, Report, ReportName, ReportQuery, Rows, SalesDay,
};
use chrono::{Days, Utc};
use domain::Money;
use gateway_core::errors::fault;
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, Date, DateTime, Object, Result, SimpleObject};
use service::Error;
use top_groups::TopProductGroup;

/// Report queries.
#[derive(Default)]
pub struct ReportQueries;

#[Object]
impl ReportQueries {
    /// Reports on carts, orders and revenue (REPORTS_READ). The figures are exact, but updated with a short delay.
    fn reports(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The last day of each report, in the shop's time zone; today by default.")] to: Option<Date>,
    ) -> Result<Reports> {
        AnalyticsClient::REPORT.authorise(&Scope::of(ctx).caller).map_err(fault)?;
        Ok(Reports { to })
    }
}

/// The root object of all reports.
pub struct Reports {
    to: Option<Date>,
}

/// Reports on carts, orders and revenue. Days are in the shop's time zone, and days without activity are omitted.
#[Object]
impl Reports {
    /// Sales per day and currency, oldest first.
    #[graphql(complexity = "20 + 30 * child_complexity")]
    async fn sales_per_day(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<Vec<SalesDay>> {
        match report(ctx, ReportName::SalesPerDay, self.to, days, None).await?.rows {
            Rows::SalesPerDay(days) => Ok(days),
            other => Err(unexpected(&other)),
        }
    }

    /// The best-selling variants by units, excluding cancelled orders and refunded units.
    #[graphql(complexity = "20 + 10 * child_complexity")]
    async fn top_products(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 10, desc = "Maximum number of products, 1 to 100.")] first: Option<i32>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<Vec<TopProduct>> {
        Ok(top_variants(ctx, self.to, days, limit(first)?).await?.into_iter().map(TopProduct).collect())
    }

    /// Like `topProducts`, with the variants of each product added up. It covers the 1,000 best-selling variants.
    #[graphql(complexity = "200 + 10 * child_complexity")]
    async fn top_product_groups(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 10, desc = "Maximum number of products, 1 to 100.")] first: Option<i32>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<Vec<TopProductGroup>> {
        let first = limit(first)?;
        let sales = top_variants(ctx, self.to, days, top_groups::VARIANTS).await?;
        top_groups::of(Scope::of(ctx), sales, first.into()).await.map_err(fault)
    }

    /// The conversion funnel of the carts and checkouts that were started in the period.
    #[graphql(complexity = "20 + 5 * child_complexity")]
    async fn checkout_funnel(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<Funnel> {
        match report(ctx, ReportName::CheckoutFunnel, self.to, days, None).await?.rows {
            Rows::CheckoutFunnel(days) => Ok(Funnel::of(&days)),
            other => Err(unexpected(&other)),
        }
    }

    /// Carts that were abandoned with items in them.
    #[graphql(complexity = "20 + 5 * child_complexity")]
    async fn abandoned_carts(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<AbandonedCarts> {
        match report(ctx, ReportName::AbandonedCarts, self.to, days, None).await?.rows {
            Rows::AbandonedCarts(days) => AbandonedCarts::of(days).map_err(fault),
            other => Err(unexpected(&other)),
        }
    }

    /// Order outcomes and failure reasons per day, oldest first.
    #[graphql(complexity = "20 + 30 * child_complexity")]
    async fn saga_outcomes(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 30, desc = "The period in days, including the last; 1 to 366.")] days: Option<i32>,
    ) -> Result<Vec<OutcomeDay>> {
        match report(ctx, ReportName::SagaOutcomes, self.to, days, None).await?.rows {
            Rows::SagaOutcomes(days) => Ok(days),
            other => Err(unexpected(&other)),
        }
    }

    /// When an event last updated any report; null if none has.
    async fn as_of(&self, ctx: &Context<'_>) -> Result<Option<DateTime>> {
        let scope = Scope::of(ctx);
        let reports = scope.clients.analytics.reports(&scope.caller).await.map_err(fault)?;
        Ok(reports.items.into_iter().filter_map(|report| report.updated_at).max())
    }
}

fn limit(first: Option<i32>) -> Result<u16> {
    let first = u16::try_from(first.unwrap_or(10)).ok().filter(|first| (1..=100).contains(first));
    first.ok_or_else(|| fault(Error::invalid("limit", "out_of_range", "first must be between 1 and 100")))
}

async fn top_variants(
    ctx: &Context<'_>,
    to: Option<Date>,
    days: Option<i32>,
    limit: u16,
) -> Result<Vec<analytics_client::ProductSales>> {
    match report(ctx, ReportName::TopProducts, to, days, Some(limit.into())).await?.rows {
        Rows::TopProducts(variants) => Ok(variants),
        other => Err(unexpected(&other)),
    }
}

/// Fetches a report for the `days` days that end with `to`, or else with today.
async fn report(
    ctx: &Context<'_>,
    name: ReportName,
    to: Option<Date>,
    days: Option<i32>,
    limit: Option<i64>,
) -> Result<Report> {
    let scope = Scope::of(ctx);
    let days = days.unwrap_or(30);
    let days_before = u64::try_from(days).ok().filter(|days| (1..=366).contains(days)).map(|days| days - 1);
    let days_before =
        days_before.ok_or_else(|| fault(Error::invalid("days", "out_of_range", "days must be between 1 and 366")))?;
    let zone = scope.shop().map_err(fault)?.time_zone;
    let to = to.unwrap_or_else(|| Utc::now().with_timezone(&zone).date_naive());
    let query = ReportQuery { from: to.checked_sub_days(Days::new(days_before)), to: Some(to), limit };
    scope.clients.analytics.report(&scope.caller, name, query).await.map_err(fault)
}

/// Builds the error for a response that holds a different report than the one requested.
fn unexpected(rows: &Rows) -> graphql::Error {
    fault(Error::internal(format!("analytics returned the wrong report: {rows:?}")))
}

/// The sales of one product.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct TopProduct(#[graphql(flatten)] analytics_client::ProductSales);

#[ComplexObject]
impl TopProduct {
    /// The product; null if it is no longer in the catalogue.
    async fn product(&self, ctx: &Context<'_>) -> Result<Option<Product>> {
        let scope = Scope::of(ctx);
        scope.loaders.product(&scope.caller, self.0.product_id).await.map_err(fault)
    }
}

/// The checkout funnel. Each step counts how many from the previous step reached it, even if they did so after the
/// period.
#[derive(Debug, SimpleObject)]
pub struct Funnel {
    /// The number of carts that got their first item in the period.
    carts_filled: i64,
    /// The number of checkouts started in the period.
    checkouts: i64,
    /// The number of those checkouts whose stock was reserved.
    stock_reserved: i64,
    /// The number of those checkouts whose payment was captured.
    paid: i64,
    /// The number of those checkouts whose order was confirmed.
    confirmed: i64,
    /// The number of those checkouts whose order was shipped.
    shipped: i64,
    /// The number of those checkouts whose order was delivered.
    delivered: i64,
}

impl Funnel {
    fn of(days: &[analytics_client::FunnelDay]) -> Funnel {
        let sum = |figure: fn(&analytics_client::FunnelDay) -> i64| days.iter().map(figure).sum();
        Funnel {
            carts_filled: sum(|day| day.carts_filled),
            checkouts: sum(|day| day.checkouts),
            stock_reserved: sum(|day| day.stock_reserved),
            paid: sum(|day| day.paid),
            confirmed: sum(|day| day.confirmed),
            shipped: sum(|day| day.shipped),
            delivered: sum(|day| day.delivered),
        }
    }
}

/// Carts that were abandoned with items in them.
#[derive(Debug, SimpleObject)]
pub struct AbandonedCarts {
    /// The number of abandoned carts.
    carts: i64,
    /// The total value of the abandoned carts, per currency.
    value: Vec<Money>,
    /// The abandoned carts by the day of their last change, oldest first.
    per_day: Vec<AbandonedDay>,
}

impl AbandonedCarts {
    fn of(days: Vec<AbandonedDay>) -> Result<AbandonedCarts, Error> {
        let mut values: BTreeMap<&str, Money> = BTreeMap::new();
        for day in &days {
            let sum = values.entry(day.value.currency().code()).or_insert(Money::zero(day.value.currency()));
            *sum = sum.plus(day.value).map_err(Error::internal)?;
        }
        Ok(AbandonedCarts {
            carts: days.iter().map(|day| day.carts).sum(),
            value: values.into_values().collect(),
            per_day: days,
        })
    }
}
