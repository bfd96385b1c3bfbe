//! The gateway's task that collects the problems of all services.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::FutureExt;
use futures_util::future::join_all;
use service::jobs::Jobs;
use service::{Caller, Error, Found, TokenKeys};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::{Alerts, AlertsApi, Kind, ProblemReport, ProblemsApi, ShopHealth, ShopProblem, checks};
use crate::AdminClient;

/// Timeout of a call to a service.
const TIMEOUT: Duration = checks::TIMEOUT.saturating_add(Duration::from_secs(2));

/// Polls the services for problems.
pub struct Monitor {
    /// Each service with its name.
    pub services: Vec<(&'static str, AdminClient)>,
    /// The users service, which sends the alerts.
    pub users: AdminClient,
    /// Announces an outage of the users service.
    pub fallback: Arc<Alerts>,
    /// The jobs of this process, which may have no service to report them.
    pub jobs: Jobs,
    /// Receives the list.
    pub health: ShopHealth,
    /// Signs the calls.
    pub keys: TokenKeys,
    /// The pause between checks.
    pub interval: Duration,
}

impl Monitor {
    /// Checks at once, and then repeatedly until `shutdown`.
    pub async fn run(self, shutdown: CancellationToken) {
        let jobs = Jobs::new("gateway", shutdown).following(self.jobs.activity());
        jobs.every(self.interval, "check for problems").slower_when_idle().interruptible().run(|| self.check()).await;
    }

    async fn check(&self) -> Result<(), Error> {
        let caller = Caller::of_service("problems", &self.keys)?;
        let mut calls = Vec::new();
        for (service, client) in &self.services {
            calls.push(problems_of(service, client, &caller));
        }
        let before = self.health.problems();
        let mut findings = join_all(calls).await.concat();
        findings.extend(self.jobs.problem().map(|detail| ShopProblem::new(Kind::JobsFailing, &detail)));
        // An outage is listed after several checks, which must not be a minute apart.
        if let Some(activity) = self.jobs.activity().filter(|_| findings.iter().any(|found| found.kind.is_urgent())) {
            activity.note();
        }
        let mut report = self.health.update(findings, Instant::now());
        log_changes(&before, &report);

        match call(self.users.report_problems(&caller, report.clone())).await {
            Ok(()) => report.problems.clear(),
            Err(error) => {
                tracing::debug!(?error, "the users service cannot send alerts");
                // The users service may have announced the others already.
                report.problems.retain(|problem| problem.kind == Kind::ServiceDown);
            }
        }
        self.fallback.report_problems(&caller, report).await
    }
}

async fn problems_of(service: &str, client: &AdminClient, caller: &Caller) -> Vec<ShopProblem> {
    call(client.problems(caller)).await.unwrap_or_else(|error| {
        tracing::debug!(service, ?error, "cannot read a service's problems");
        vec![ShopProblem::new(Kind::ServiceDown, &format!("The {service} service does not respond ({})", error.code))]
    })
}

/// Calls a service, which may be of a release without the operation. A panic in this process must not end the monitor.
async fn call<T: Default>(request: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    let response = timeout(TIMEOUT, AssertUnwindSafe(request).catch_unwind()).await.map_err(Error::unavailable)?;
    Ok(response.map_err(|_| Error::internal("a check panicked"))?.found()?.unwrap_or_default())
}

fn log_changes(before: &[ShopProblem], report: &ProblemReport) {
    let lacks = |list: &[ShopProblem], kind: Kind| kind.is_urgent() && list.iter().all(|other| other.kind != kind);
    for problem in report.problems.iter().filter(|problem| lacks(before, problem.kind)) {
        tracing::warn!(kind = problem.kind.name(), "the shop has a problem; see the console or `prost status`");
    }
    for problem in before.iter().filter(|problem| lacks(&report.problems, problem.kind)) {
        tracing::info!(kind = problem.kind.name(), "a problem is resolved");
    }
}
