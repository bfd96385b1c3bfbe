//! Keeps this process's list of token revocations up to date. See ADR 34 in `docs/adr`.

use std::time::Duration;

use database::{Database, PoolLimits};
use service::jobs::Jobs;
use service::{Caller, Shutdown, TokenKeys};
use users::RevocationFeed;
use users_client::revocations::{RevocationsApi, RevocationsQuery};

use super::error::Error;
use super::settings::Settings;
use crate::service_name::ServiceName;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Timeout of one request to one source.
const POLL_TIMEOUT: Duration = Duration::from_secs(3);
/// Number of failed polls in a row at which advice is logged. Fewer are normal while the users service starts.
const FAILURES_TO_WARN: u32 = 5;

struct Source {
    api: Box<dyn RevocationsApi>,
    next: RevocationsQuery,
}

impl Source {
    fn new(api: impl RevocationsApi + 'static) -> Source {
        Source { api: Box::new(api), next: RevocationsQuery::default() }
    }

    async fn poll(&mut self, keys: &TokenKeys) -> Result<(), service::Error> {
        let caller = Caller::of_service("revocations", keys)?;
        let response = tokio::time::timeout(POLL_TIMEOUT, self.api.revocations(&caller, self.next)).await;
        let list = response.map_err(service::Error::unavailable)??;
        keys.revocations().note_restore(list.restored_at_us);
        keys.revocations().update(&list.items);
        self.next.since_us = Some(list.next_since_us);
        Ok(())
    }
}

struct Follower {
    keys: TokenKeys,
    /// Tried in order, until one responds.
    sources: Vec<Source>,
    /// Whether `USERS_URL` is set. Otherwise the address is a guess, at which another program may respond.
    is_address_known: bool,
}

impl Follower {
    async fn poll(&mut self) -> Result<(), service::Error> {
        let mut errors = Vec::new();
        for source in &mut self.sources {
            let Err(error) = source.poll(&self.keys).await else { return Ok(()) };
            errors.push(error);
        }
        // An older users service has no feed. Admins must be able to work until it is upgraded.
        if self.is_address_known && errors.iter().any(service::Error::is_not_found) {
            self.keys.revocations().update(&[]);
        }
        Err(service::Error::unavailable(format!("{errors:?}")))
    }
}

/// Loads the revocations once, if it can, and then polls for more until `tasks` stop. `local` is the database of the
/// users service if that runs in this process.
pub async fn follow(settings: &Settings, local: Option<Database>, tasks: &Shutdown, jobs: &Jobs) -> Result<(), Error> {
    let keys = settings.keys()?;
    keys.revocations().expect_update();
    let sources = match local {
        Some(database) => vec![Source::new(RevocationFeed(database))],
        None => remote_sources(settings)?,
    };
    let is_address_known = settings.url(ServiceName::Users).is_some();
    let mut follower = Follower { keys, sources, is_address_known };
    let mut job = jobs.every(POLL_INTERVAL, "read token revocations").interruptible();
    job.attempt(follower.poll()).await;
    tasks.spawn("token revocations", async move {
        while job.is_due().await {
            job.attempt(follower.poll()).await;
            if job.failures() == FAILURES_TO_WARN {
                tracing::warn!(
                    "cannot read token revocations, so staff are refused and shoppers' revoked tokens are accepted; \
                     check that USERS_URL is set and that the users service is running and upgraded"
                );
            }
        }
    });
    Ok(())
}

/// Returns the users service and, if this process has a login for it, that service's database. The pool connects only
/// when it is used.
fn remote_sources(settings: &Settings) -> Result<Vec<Source>, Error> {
    let mut sources =
        vec![Source::new(users_client::UsersClient::http(&settings.url_or_default(ServiceName::Users)?)?)];
    if let Ok(url) = settings.database_url(ServiceName::Users) {
        let login = database::Login::of_service(&url, users::SERVICE, users::SCHEMA);
        let limits = PoolLimits { max: 1, warm: 0, ..settings.pool_limits(ServiceName::Users)? };
        sources.push(Source::new(RevocationFeed(Database::connect(&login, &limits)?)));
    }
    Ok(sources)
}
