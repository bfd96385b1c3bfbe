//! Visits to the storefront, and the paths that visitors did not find.

use chrono::{DateTime, NaiveDate, Utc};
use domain::OrderId;
use domain::rules::line;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{AnalyticsClient, ReportQuery};

/// Maximum length of each part of a [`VisitSource`], in characters.
pub const MAX_SOURCE_CHARS: usize = 100;
/// Maximum length of a missing path, in characters.
pub const MAX_PATH_CHARS: usize = 300;
/// Maximum number of sources in a day, and of sources or paths in a batch.
pub const MAX_ENTRIES: usize = 200;
/// Maximum number of orders in a batch.
pub const MAX_ORDERS: usize = 10_000;

/// The origin of a visit. All parts are empty for a direct visit.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct VisitSource {
    /// `utm_source`, or else the referrer's host.
    #[garde(length(chars, max = MAX_SOURCE_CHARS), custom(line))]
    pub name: String,
    /// `utm_medium`.
    #[garde(length(chars, max = MAX_SOURCE_CHARS), custom(line))]
    pub medium: String,
    /// `utm_campaign`.
    #[garde(length(chars, max = MAX_SOURCE_CHARS), custom(line))]
    pub campaign: String,
}

impl VisitSource {
    /// Stands for the sources beyond [`MAX_ENTRIES`].
    pub fn other() -> VisitSource {
        VisitSource { name: "(other)".to_owned(), ..VisitSource::default() }
    }
}

/// New visits and orders from one source.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct CountedVisits {
    /// Source.
    #[garde(dive)]
    pub source: VisitSource,
    /// Number of visits.
    #[garde(range(min = 0))]
    #[schema(maximum = 2_147_483_647)]
    pub visits: i32,
    /// Orders that visitors from this source placed.
    #[garde(length(max = MAX_ORDERS))]
    pub order_ids: Vec<OrderId>,
}

/// New requests for a path without a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct CountedPath {
    /// The path as it was requested.
    #[garde(length(chars, max = MAX_PATH_CHARS), custom(line))]
    pub path: String,
    /// Number of requests.
    #[garde(range(min = 0))]
    #[schema(maximum = 2_147_483_647)]
    pub requests: i32,
}

/// A gateway's counts since its last batch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct VisitBatch {
    /// Visits by source.
    #[garde(length(max = MAX_ENTRIES), dive)]
    pub sources: Vec<CountedVisits>,
    /// Requests by missing path.
    #[garde(length(max = MAX_ENTRIES), dive)]
    pub missing_paths: Vec<CountedPath>,
}

/// The visits of a day.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct VisitorDay {
    /// The day in the shop's time zone.
    pub day: NaiveDate,
    /// The number of visits.
    pub visits: i64,
    /// Number of visitors' orders that were confirmed, and neither cancelled nor refunded in full.
    pub orders: i64,
}

/// The visits from a source.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VisitorSource {
    /// Source.
    pub source: VisitSource,
    /// Number of visits.
    pub visits: i64,
    /// Number of visitors' orders that were confirmed, and neither cancelled nor refunded in full.
    pub orders: i64,
}

/// The visits of a period.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct VisitorReport {
    /// Days with visits, oldest first.
    pub days: Vec<VisitorDay>,
    /// The sources with the most visits.
    pub sources: Vec<VisitorSource>,
}

/// A path that visitors did not find.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MissingPath {
    /// The path as it was requested.
    pub path: String,
    /// The number of requests.
    pub requests: i64,
    /// The time of the last request.
    pub last_requested_at: DateTime<Utc>,
}

/// Missing paths, most requested first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MissingPathList {
    /// Up to 1,000 paths.
    pub items: Vec<MissingPath>,
}

/// Stores and reports the gateway's counts.
#[service::api(client = AnalyticsClient, tag = "visits")]
pub trait VisitsApi: Send + Sync {
    /// Adds a gateway's counts to those of today ({access}).
    #[post("/visits", admin)]
    async fn count_visits(&self, caller: &Caller, batch: VisitBatch) -> Result<(), Error>;

    /// Reports visits by day and source ({access}).
    #[get("/visits", staff(ReportsRead))]
    async fn visitor_report(&self, caller: &Caller, query: ReportQuery) -> Result<VisitorReport, Error>;

    /// Lists the paths that visitors did not find in the last 90 days ({access}).
    #[get("/missing-paths", staff(CatalogueRead))]
    async fn missing_paths(&self, caller: &Caller) -> Result<MissingPathList, Error>;
}
