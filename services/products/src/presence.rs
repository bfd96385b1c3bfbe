//! Single-writer detection: decides whether the in-process cache can be trusted.
//!
//! Every process of the service holds a shared advisory lock while it writes. A process that also gets the lock
//! exclusively is the only writer, so it may cache. A new process waits for the shared lock before it writes; the first
//! then disables its cache and releases the exclusive lock. All of this uses one database session. If the session ends,
//! the lock is released, and if it stops responding, the cache's lease expires.
//!
//! With the Redis cache it does not matter who else writes, but the lock is still held.

pub mod repository;

use std::time::{Duration, Instant};

use cache::Backend;
use database::{Activity, Connection, Database};
use service::Error;
use tokio_util::sync::CancellationToken;

/// Interval between polls of the lock.
const TICK: Duration = Duration::from_millis(200);
/// The longest such interval in an idle process. Must be well below [`LEASE`].
const IDLE_TICK: Duration = Duration::from_millis(700);
/// How long the cache is trusted after a successful poll.
const LEASE: Duration = Duration::from_secs(1);
/// How long a process must be the only writer before it caches. By then, another process that lost its session has
/// noticed.
const GRACE: Duration = Duration::from_secs(1);

/// A database session that holds the shared lock.
pub struct Presence(Connection);

impl Presence {
    /// Takes the shared lock, waiting until no other process holds it exclusively.
    pub async fn join(database: &Database) -> Result<Presence, Error> {
        let session = database.read().await?;
        repository::join(&session).await?;
        Ok(Presence(session))
    }

    /// Releases all locks, which would otherwise stay with the pooled connection.
    pub async fn leave(self) -> Result<(), Error> {
        repository::leave(&self.0).await
    }

    /// Trusts `backend` while this process is the only writer, until `shutdown`. Fails if the session is lost.
    async fn watch(&self, backend: &Backend, activity: &Activity, shutdown: &CancellationToken) -> Result<(), Error> {
        let mut alone_since = None;
        while !shutdown.is_cancelled() {
            let asked = Instant::now();
            match alone_since {
                None if repository::claim(&self.0).await? => alone_since = Some(asked),
                None => {}
                Some(_) if repository::is_wanted(&self.0).await? => {
                    // A command such as `prost import` is about to publish events, and wakes no consumer.
                    activity.note();
                    backend.distrust();
                    repository::share(&self.0).await?;
                    alone_since = None;
                }
                Some(since) if since.elapsed() >= GRACE => backend.trust_for(asked, LEASE),
                Some(_) => {}
            }
            // Stop only between queries: cancelling one would lose the session.
            shutdown.run_until_cancelled(tokio::time::sleep(activity.stretch(TICK).min(IDLE_TICK))).await;
        }
        Ok(())
    }
}

/// Holds the lock until `shutdown`, reconnecting when a session is lost. `held` is the first session, if any.
pub async fn keep(database: &Database, backend: &Backend, mut held: Option<Presence>, shutdown: &CancellationToken) {
    while !shutdown.is_cancelled() {
        let ended = hold(database, backend, held.take(), shutdown).await;
        backend.distrust();
        if let Err(error) = ended {
            tracing::warn!(?error, "lost the database session that holds the cache's writer lock; reconnecting");
            shutdown.run_until_cancelled(tokio::time::sleep(TICK)).await;
        }
    }
}

async fn hold(
    database: &Database,
    backend: &Backend,
    held: Option<Presence>,
    shutdown: &CancellationToken,
) -> Result<(), Error> {
    let presence = match held {
        Some(presence) => presence,
        None => match shutdown.run_until_cancelled(Presence::join(database)).await {
            Some(joined) => joined?,
            None => return Ok(()),
        },
    };
    presence.watch(backend, database.activity(), shutdown).await?;
    presence.leave().await
}
