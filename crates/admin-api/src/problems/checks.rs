//! The checks with which one service finds its problems.

use std::sync::Arc;
use std::time::Duration;

use database::BoxFuture;
use service::{Caller, Error, async_methods};
use tokio::time::{Instant, timeout_at};

use super::{Kind, ProblemsApi, ShopProblem};
use crate::Admin;

/// Timeout of all checks of a service together.
pub(super) const TIMEOUT: Duration = Duration::from_secs(5);
/// Age at which an unpublished event is a problem.
const LATE_EVENT_S: i64 = 300;

type Finding = Result<Option<String>, Error>;

/// A check for one kind of problem.
pub struct Source {
    kind: Kind,
    find: Box<dyn Fn() -> BoxFuture<'static, Finding> + Send + Sync>,
}

impl Source {
    /// Creates a source. `find` gets a clone of `state` every few seconds, and returns the problem's detail if there is
    /// one. The detail leaves the shop in alerts, so it must contain no secrets and no customer's data.
    pub fn new<S, F>(kind: Kind, state: S, find: impl Fn(S) -> F + Send + Sync + 'static) -> Source
    where
        S: Clone + Send + Sync + 'static,
        F: Future<Output = Finding> + Send + 'static,
    {
        Source { kind, find: Box::new(move || Box::pin(find(state.clone()))) }
    }
}

/// The checks of one service.
pub struct Checks {
    service: &'static str,
    sources: Vec<Source>,
}

impl Checks {
    /// Adds the checks that every service has to its own `sources`.
    pub fn new(operations: Arc<Admin>, mut sources: Vec<Source>) -> Arc<Checks> {
        let service = operations.service;
        sources.push(Source::new(Kind::EventsUnsent, operations.clone(), unsent_events));
        sources.push(Source::new(Kind::DeadLetters, operations, dead_letters));
        Arc::new(Checks { service, sources })
    }
}

#[async_methods]
impl ProblemsApi for Checks {
    async fn problems(&self, _caller: &Caller) -> Result<Vec<ShopProblem>, Error> {
        let (service, deadline) = (self.service, Instant::now() + TIMEOUT);
        let (mut problems, mut has_failed) = (Vec::new(), false);
        // One at a time, so that the checks take only one connection from the pool.
        for Source { kind, find } in &self.sources {
            match timeout_at(deadline, find()).await.unwrap_or_else(|late| Err(Error::unavailable(late))) {
                Ok(detail) => problems.extend(detail.map(|detail| ShopProblem::new(*kind, &detail))),
                Err(error) if !has_failed => {
                    tracing::info!(service, kind = kind.name(), ?error, "cannot check for a problem");
                    let detail = format!("The {service} service cannot read its database or its queues");
                    problems.push(ShopProblem::new(Kind::ServiceDown, &detail));
                    has_failed = true;
                }
                Err(error) => tracing::debug!(service, kind = kind.name(), ?error, "a further check failed"),
            }
        }
        Ok(problems)
    }
}

async fn unsent_events(operations: Arc<Admin>) -> Finding {
    let outbox = operations.outbox_status().await?;
    let is_late = outbox.oldest_age_s.is_some_and(|age_s| age_s > LATE_EVENT_S);
    Ok((is_late || outbox.failed > 0)
        .then(|| format!("Outbox of {}: {} failed, {} pending", outbox.service, outbox.failed, outbox.pending)))
}

async fn dead_letters(operations: Arc<Admin>) -> Finding {
    let count = operations.dead(None).await?;
    Ok((count > 0).then(|| format!("Dead letters of {}: {count}", operations.service)))
}
