//! Standard routes of every service: `/health`, `/livez`, `/readyz`, `/metrics`, `/openapi.json` and `/docs`.

use std::collections::BTreeMap;
use std::fmt;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use futures_util::future::{BoxFuture, join_all};
use serde::Serialize;
use tokio_util::sync::CancellationToken;
use utoipa_swagger_ui::{Config, SwaggerUi};

use crate::extract::Json;
use crate::telemetry;

/// A dependency that does not respond within this time counts as down.
const CHECK_TIMEOUT: Duration = Duration::from_secs(2);

type Run = dyn Fn() -> BoxFuture<'static, Result<(), String>> + Send + Sync;

/// Health check of one dependency.
#[derive(Clone)]
pub struct Check {
    name: &'static str,
    run: Arc<Run>,
    is_essential: bool,
}

impl Check {
    /// Creates a named check, e.g. `database`. Its error is logged and never sent to the caller.
    pub fn new<F, E>(name: &'static str, run: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<(), E>> + Send + 'static,
        E: fmt::Display,
    {
        let run = move || -> BoxFuture<'static, Result<(), String>> {
            let check = run();
            Box::pin(async move { check.await.map_err(|error| error.to_string()) })
        };
        Self { name, run: Arc::new(run), is_essential: true }
    }

    /// Marks the dependency as non-essential: while it is down, `/health` returns 503 but `/readyz` does not.
    pub fn dispensable(self) -> Self {
        Self { is_essential: false, ..self }
    }

    async fn run(&self) -> DependencyStatus {
        match tokio::time::timeout(CHECK_TIMEOUT, (self.run)()).await {
            Ok(Ok(())) => DependencyStatus::Up,
            Ok(Err(cause)) => {
                tracing::warn!(dependency = self.name, cause, "dependency is down");
                DependencyStatus::Down
            }
            Err(_) => {
                tracing::warn!(dependency = self.name, "dependency check timed out");
                DependencyStatus::Down
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum DependencyStatus {
    Up,
    Down,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    Ready,
    Draining,
    NotReady,
}

/// Response body of `/health` and `/readyz`. With status 503 it also has the fields of the standard error body.
#[derive(Debug, Serialize)]
struct Report {
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<u16>,
    service: &'static str,
    version: &'static str,
    status: Status,
    dependencies: BTreeMap<&'static str, DependencyStatus>,
}

/// Service details for the standard routes.
#[derive(Clone)]
pub struct Standard {
    /// The service's name.
    pub service: &'static str,
    /// The service's version: `env!("CARGO_PKG_VERSION")`.
    pub version: &'static str,
    /// Health checks of the service's dependencies.
    pub checks: Vec<Check>,
    /// Cancelled when shutdown begins; the service then reports not ready.
    pub shutdown: CancellationToken,
}

/// Builds the standard routes, to be merged with the service's own. `openapi` is its OpenAPI document as JSON.
pub fn standard_routes(standard: Standard, openapi: &'static str) -> Router {
    telemetry::metrics();
    Router::new()
        .route("/health", get(async |State(standard): Standards| report(&standard, &standard.checks).await))
        .route(
            "/readyz",
            get(async |State(standard): Standards| {
                let essential: Vec<Check> =
                    standard.checks.iter().filter(|check| check.is_essential).cloned().collect();
                report(&standard, &essential).await
            }),
        )
        .with_state(Arc::new(standard))
        .route("/livez", get(async || Json(BTreeMap::from([("status", "alive")]))))
        .route("/metrics", get(render_metrics))
        .route("/openapi.json", get(async move || ([(CONTENT_TYPE, "application/json")], openapi)))
        .merge(SwaggerUi::new("/docs").config(Config::from("/openapi.json")))
}

type Standards = State<Arc<Standard>>;

async fn report(standard: &Standard, checks: &[Check]) -> Response {
    let statuses = join_all(checks.iter().map(Check::run)).await;
    let status = if standard.shutdown.is_cancelled() {
        Status::Draining
    } else if statuses.contains(&DependencyStatus::Down) {
        Status::NotReady
    } else {
        Status::Ready
    };
    let (code, message) = match status {
        Status::Ready => (StatusCode::OK, None),
        Status::Draining => (StatusCode::SERVICE_UNAVAILABLE, Some("shutting down")),
        Status::NotReady => (StatusCode::SERVICE_UNAVAILABLE, Some("a dependency is down")),
    };
    let report = Report {
        error: message.map(|_| "not_ready"),
        message,
        code: message.map(|_| code.as_u16()),
        service: standard.service,
        version: standard.version,
        status,
        dependencies: checks.iter().map(|check| check.name).zip(statuses).collect(),
    };
    (code, Json(report)).into_response()
}

async fn render_metrics() -> Response {
    ([(CONTENT_TYPE, "text/plain; version=0.0.4")], telemetry::metrics().render()).into_response()
}
