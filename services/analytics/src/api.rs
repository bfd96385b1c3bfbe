//! REST endpoints of the analytics service. Each extracts its arguments and calls [`AnalyticsApi`], which authorises
//! the caller.

use std::sync::Arc;

use analytics_client::{AnalyticsApi, Rebuild, Report, ReportInfo, ReportName, ReportQuery};
use axum::extract::State;
use axum::http::StatusCode;
use service::{Admin, ApiRouter, Error, ErrorBody, Json, Page, Path, Query};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::Analytics;

type Service = State<Arc<Analytics>>;

/// Builds the router and OpenAPI description of the analytics endpoints.
pub fn router(service: Arc<Analytics>) -> OpenApiRouter {
    ApiRouter::default()
        .admin(routes!(reports))
        .admin(routes!(report))
        .admin(routes!(rebuild_reports, rebuild_status, stop_rebuild))
        .with_state(service)
}

/// List the available reports (admin).
#[utoipa::path(get, path = "/reports", tag = "analytics", responses((status = 200, body = Page<ReportInfo>)))]
async fn reports(State(service): Service, Admin(caller): Admin) -> Result<Json<Page<ReportInfo>>, Error> {
    service.reports(&caller).await.map(Json)
}

/// Get a report for a date range (admin).
#[utoipa::path(get, path = "/reports/{name}", tag = "analytics", params(("name" = ReportName, Path), ReportQuery),
    responses((status = 200, body = Report)))]
async fn report(
    State(service): Service,
    Admin(caller): Admin,
    Path(name): Path<String>,
    Query(query): Query<ReportQuery>,
) -> Result<Json<Report>, Error> {
    let name = name.parse().map_err(|message: String| Error::not_found("report_not_found", message))?;
    service.report(&caller, name, query).await.map(Json)
}

/// Start rebuilding all reports from the event archive (admin). Runs in the background; poll for its progress.
#[utoipa::path(post, path = "/admin/reports/rebuild", tag = "analytics", responses((status = 202, body = Rebuild)))]
async fn rebuild_reports(State(service): Service, Admin(caller): Admin) -> Result<(StatusCode, Json<Rebuild>), Error> {
    Ok((StatusCode::ACCEPTED, Json(service.rebuild_reports(&caller).await?)))
}

/// Get the progress of the report rebuild (admin).
#[utoipa::path(get, path = "/admin/reports/rebuild", tag = "analytics", responses((status = 200, body = Rebuild)))]
async fn rebuild_status(State(service): Service, Admin(caller): Admin) -> Result<Json<Rebuild>, Error> {
    service.rebuild_status(&caller).await.map(Json)
}

/// Cancel the report rebuild (admin).
#[utoipa::path(delete, path = "/admin/reports/rebuild", tag = "analytics",
    extensions(("x-carried-out-anew" = json!(true))),
    responses((status = 200, body = Rebuild), (status = 409, body = ErrorBody)))]
async fn stop_rebuild(State(service): Service, Admin(caller): Admin) -> Result<Json<Rebuild>, Error> {
    service.stop_rebuild(&caller).await.map(Json)
}
