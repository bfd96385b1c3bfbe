//! The wait for a connection while the server restarts or a standby is promoted.

use std::sync::Mutex;
use std::time::Duration;

use deadpool::managed::TimeoutType;
use deadpool_postgres::{Object, Pool, PoolError};
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, timeout_at};

use crate::connection::lock;
use crate::error::is_primary_lost;

/// Default time that callers wait for a lost server, counted from the start of the outage.
pub const FAILOVER_WAIT: Duration = Duration::from_secs(10);

/// Maximum number of callers that wait in one pool. Further callers fail immediately.
const MAX_WAITING: usize = 1_000;

/// Pause between attempts to reconnect.
const RECONNECT_DELAY: Duration = Duration::from_millis(100);

#[derive(Clone, Copy)]
enum Server {
    /// The URL may be wrong, so nobody waits.
    NeverReached,
    Up,
    DownSince(Instant),
}

/// The state of a pool's server, and the callers that wait for it.
pub(crate) struct Failover {
    wait: Duration,
    server: Mutex<Server>,
    waiting: Semaphore,
    /// Held by the one waiting caller that tries to reconnect, so that a starting server is not flooded.
    reconnecting: tokio::sync::Mutex<()>,
}

impl Failover {
    pub(crate) fn new(wait: Duration) -> Failover {
        Failover {
            wait,
            server: Mutex::new(Server::NeverReached),
            waiting: Semaphore::new(MAX_WAITING),
            reconnecting: tokio::sync::Mutex::default(),
        }
    }

    /// Takes a connection, and waits for the server if it was lost recently.
    pub(crate) async fn get(&self, pool: &Pool) -> Result<Object, PoolError> {
        let error = match self.try_get(pool).await {
            Ok(object) => return Ok(object),
            Err(error) => error,
        };
        let Some(deadline) = self.deadline().filter(|deadline| Instant::now() < *deadline) else { return Err(error) };
        let Ok(_permit) = self.waiting.try_acquire() else { return Err(error) };
        timeout_at(deadline, Box::pin(self.reconnect(pool))).await.unwrap_or(Err(error))
    }

    /// Makes one attempt to take a connection, and records whether the server is up.
    pub(crate) async fn try_get(&self, pool: &Pool) -> Result<Object, PoolError> {
        let result = pool.get().await;
        let mut server = lock(&self.server);
        match (&result, *server) {
            (Ok(_), _) => *server = Server::Up,
            (Err(error), Server::Up) if is_down(error) => *server = Server::DownSince(Instant::now()),
            (Err(_), _) => {}
        }
        result
    }

    async fn reconnect(&self, pool: &Pool) -> Result<Object, PoolError> {
        loop {
            let turn = self.reconnecting.lock().await;
            // Once the server is back, all callers connect concurrently.
            let turn = self.deadline().map(|_| turn);
            if turn.is_some() {
                sleep(RECONNECT_DELAY).await;
            }
            match self.try_get(pool).await {
                Err(error) if is_down(&error) => tracing::debug!(%error, "waiting for the database"),
                result => return result,
            }
        }
    }

    /// Returns the end of the wait, if the server is down.
    fn deadline(&self) -> Option<Instant> {
        match *lock(&self.server) {
            Server::DownSince(since) => Some(since + self.wait),
            Server::NeverReached | Server::Up => None,
        }
    }
}

fn is_down(error: &PoolError) -> bool {
    match error {
        PoolError::Backend(error) => error.code().is_none() || is_primary_lost(error),
        // PgBouncer accepts a login without its server, so only the session's setup fails.
        PoolError::Timeout(TimeoutType::Create) | PoolError::PostCreateHook(_) => true,
        PoolError::Timeout(_) | PoolError::Closed | PoolError::NoRuntimeSpecified => false,
    }
}
