//! The [`AnalyticsApi`] trait: operations of the analytics service.

use axum::response::{IntoResponse, Response};
use service::api::Incoming;
use service::{Caller, Error, Json, Page};

use crate::AnalyticsClient;
use crate::types::{Rebuild, Report, ReportInfo, ReportName, ReportQuery};

/// Reports on carts, orders and revenue. Reports need REPORTS_READ, and rebuilds SYSTEM_READ or SYSTEM_WRITE.
#[service::api(client = AnalyticsClient, tag = "analytics")]
pub trait AnalyticsApi: Send + Sync {
    /// List the available reports ({access}).
    #[get("/reports", staff(ReportsRead))]
    async fn reports(&self, caller: &Caller) -> Result<Page<ReportInfo>, Error>;

    /// Get a report for a date range ({access}).
    // Errors: 422 if the range ends before it starts or exceeds `crate::MAX_DAYS`.
    #[get("/reports/{name}", staff(ReportsRead), respond = report)]
    async fn report(&self, caller: &Caller, name: ReportName, query: ReportQuery) -> Result<Report, Error>;

    /// Start rebuilding all reports from the event archive ({access}). Runs in the background; poll for its progress.
    // The current reports are served, and new events processed, until it completes.
    #[post("/admin/reports/rebuild", staff(SystemWrite), status = 202)]
    async fn rebuild_reports(&self, caller: &Caller) -> Result<Rebuild, Error>;

    /// Get the progress of the report rebuild ({access}).
    #[get("/admin/reports/rebuild", staff(SystemRead))]
    async fn rebuild_status(&self, caller: &Caller) -> Result<Rebuild, Error>;

    /// Cancel the report rebuild ({access}).
    // Errors: 409 `nothing_is_rebuilt` if none is running.
    #[delete("/admin/reports/rebuild", staff(SystemWrite), ignores_key, errors(409))]
    async fn stop_rebuild(&self, caller: &Caller) -> Result<Rebuild, Error>;
}

/// An unknown name is 404, where other invalid path parameters are 400.
async fn report(analytics: &dyn AnalyticsApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let (name, query) = (request.path::<String>().await?, request.query()?);
    let name = name.parse().map_err(|message: String| Error::not_found("report_not_found", message))?;
    Ok(Json(analytics.report(&caller, name, query).await?).into_response())
}
