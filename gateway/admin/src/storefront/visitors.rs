//! Reports on visits and missing paths.

use analytics_client::visits::{self, MissingPath, VisitorDay, VisitsApi};
use analytics_client::{AnalyticsClient, ReportQuery};
use cart_client::pages::PagesApi;
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, Object, Result, SimpleObject};
use products_client::redirects::{RedirectsApi, ResolveRedirects, split_locale};

/// Number of sources or paths in a report.
const LISTED: u8 = 50;

/// The visits of a period. They are estimates, counted without cookies.
#[derive(SimpleObject)]
pub struct VisitorReport {
    /// The number of visits.
    visits: i64,
    /// The number of these visitors' orders that were confirmed.
    orders: i64,
    /// Orders per visit, from 0 to 1; null without visits.
    conversion_rate: Option<f64>,
    /// The days with visits, oldest first.
    days: Vec<VisitorDay>,
    /// The 50 sources with the most visits.
    sources: Vec<VisitorSource>,
}

/// The visits from one source.
#[derive(SimpleObject)]
struct VisitorSource {
    /// `utm_source`, or else the referrer's host; null for direct visits, and "(other)" beyond 200 sources in a day.
    source: Option<String>,
    /// The link's `utm_medium`.
    medium: Option<String>,
    /// The link's `utm_campaign`.
    campaign: Option<String>,
    /// The number of visits.
    visits: i64,
    /// The number of these visitors' orders that were confirmed.
    orders: i64,
}

/// Queries about visitors.
#[derive(Default)]
pub struct VisitorQueries;

#[Object]
impl VisitorQueries {
    /// Visits to the built-in storefront, their sources and their conversion (REPORTS_READ).
    #[graphql(complexity = "1000 + 30 * child_complexity")]
    async fn visitors(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day. The period has at most 366 days.")] to: Date,
    ) -> Result<VisitorReport> {
        let scope = Scope::of(ctx);
        AnalyticsClient::VISITOR_REPORT.authorise(&scope.caller).map_err(fault)?;
        scope.visitors.send().await;
        let query = ReportQuery { from: Some(from), to: Some(to), limit: Some(LISTED.into()) };
        let report = scope.clients.analytics.visitor_report(&scope.caller, query).await.map_err(fault)?;
        let (visits, orders) = report.days.iter().fold((0, 0), |sum, day| (sum.0 + day.visits, sum.1 + day.orders));
        let source = |visits::VisitorSource { source, visits, orders }| {
            let [source, medium, campaign] =
                [source.name, source.medium, source.campaign].map(|text| (!text.is_empty()).then_some(text));
            VisitorSource { source, medium, campaign, visits, orders }
        };
        Ok(VisitorReport {
            visits,
            orders,
            conversion_rate: (visits > 0).then(|| (orders as f64 / visits as f64).min(1.0)),
            days: report.days,
            sources: report.sources.into_iter().map(source).collect(),
        })
    }

    /// The 50 most requested paths that had no page, and still have no redirect (CATALOGUE_READ).
    #[graphql(complexity = "1000 + 50 * child_complexity")]
    async fn missing_paths(&self, ctx: &Context<'_>) -> Result<Vec<MissingPath>> {
        let scope = Scope::of(ctx);
        AnalyticsClient::MISSING_PATHS.authorise(&scope.caller).map_err(fault)?;
        scope.visitors.send().await;
        let mut counted = scope.clients.analytics.missing_paths(&scope.caller).await.map_err(fault)?.items;
        let pages = scope.clients.cart.list_pages(&scope.caller).await.map_err(fault)?;
        counted.retain(|one| {
            let local = split_locale(&one.path).map(|(_, local)| local);
            pages.at_old_path(local.as_ref().unwrap_or(&one.path)).is_none()
        });
        let mut missing = Vec::new();
        for batch in counted.chunks(200) {
            let paths = batch.iter().map(|one| one.path.clone()).collect();
            let redirects = scope
                .clients
                .products
                .resolve_redirects(&scope.caller, ResolveRedirects { paths, stored_only: false })
                .await;
            for (one, _) in batch.iter().zip(redirects.map_err(fault)?.targets).filter(|(_, target)| target.is_none()) {
                missing.push(one.clone());
                if missing.len() == usize::from(LISTED) {
                    return Ok(missing);
                }
            }
        }
        Ok(missing)
    }
}
