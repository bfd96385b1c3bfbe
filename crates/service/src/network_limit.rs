//! Sliding-window limit on a table's rows per client network, which all processes share. See ADR 29.
//!
//! A process reuses a count for up to a second, and until its own requests could have reached the limit. Only a count
//! from the database refuses. Requests in flight are not in that count, so a network can exceed its limit by those, and
//! by a second's requests to other processes.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use database::{BoxFuture, Database, Lookup, ReadSql, Row};
use domain::NetworkId;

use crate::error::Error;

const CACHED_FOR: Duration = Duration::from_secs(1);

/// The number of rows that one network may have, and how long each counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quota {
    /// The number of rows at which the network is refused.
    pub limit: u32,
    /// How long a row counts.
    pub window: Duration,
}

#[derive(Debug, Clone, Copy)]
enum Allowance {
    Remaining(i64),
    BlockedFor(Duration),
}

struct Cache {
    since: Instant,
    allowances: HashMap<NetworkId, Allowance>,
}

/// Checks networks against a limit. Its user inserts and deletes the rows.
pub struct NetworkLimit {
    counts: Lookup<NetworkId, Allowance, Error>,
    cache: Mutex<Cache>,
}

/// Expands to the statement for [`NetworkLimit::new`], on a table with an index on `(network, expires_at)`. It reads at
/// most as many rows per network as the limit.
#[macro_export]
macro_rules! count_per_network {
    ($table:literal) => {
        concat!(
            "SELECT network, $2::bigint - count(*) AS remaining,
                ceil(extract(epoch FROM min(expires_at) - now()))::bigint AS wait_s
            FROM unnest((SELECT $1::uuid[])) AS wanted (network) CROSS JOIN LATERAL (SELECT expires_at FROM ",
            $table,
            " WHERE network = wanted.network AND expires_at > now() ORDER BY expires_at DESC LIMIT $2) AS newest
            GROUP BY network"
        )
    };
}

impl NetworkLimit {
    /// Creates a limit. `count` is a [`crate::count_per_network!`].
    pub fn new(database: Database, count: &'static ReadSql, limit: u32) -> NetworkLimit {
        let limit = i64::from(limit);
        let counts = Lookup::new(database, move |db, networks: &[NetworkId]| {
            Box::pin(async move {
                let rows = db.query(count, &[&networks, &limit]).await?;
                let unused = networks.iter().map(|network| (*network, Allowance::Remaining(limit)));
                Ok(unused.chain(rows.iter().map(|row| (row.get("network"), allowance(row)))).collect())
            })
        });
        NetworkLimit { counts, cache: Mutex::new(Cache { since: Instant::now(), allowances: HashMap::new() }) }
    }

    /// Returns how long the network must wait, or `None` if it may make a request that can add one row. An unknown
    /// network has no limit. Do not call this while holding a connection.
    pub fn blocked_for(&self, network: Option<NetworkId>) -> BoxFuture<'_, Result<Option<Duration>, Error>> {
        Box::pin(async move {
            let Some(network) = network else { return Ok(None) };
            if let Some(cached) = self.cache().allowances.get_mut(&network)
                && !matches!(cached, Allowance::Remaining(0))
            {
                return Ok(cached.take());
            }
            let mut counted =
                self.counts.find(network).await?.ok_or_else(|| Error::internal("a network has no count"))?;
            let wait = counted.take();
            self.cache().allowances.insert(network, counted);
            Ok(wait)
        })
    }

    /// Locks the cache. It expires as a whole, which also bounds its size.
    fn cache(&self) -> MutexGuard<'_, Cache> {
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if cache.since.elapsed() >= CACHED_FOR {
            *cache = Cache { since: Instant::now(), allowances: HashMap::new() };
        }
        cache
    }
}

impl Allowance {
    /// Deducts one request, or returns the time to wait.
    fn take(&mut self) -> Option<Duration> {
        match self {
            Allowance::BlockedFor(wait) => Some(*wait),
            Allowance::Remaining(remaining) => {
                *remaining -= 1;
                None
            }
        }
    }
}

fn allowance(row: &Row) -> Allowance {
    match row.get("remaining") {
        // The refusal stays cached after the oldest row has expired.
        0 => Allowance::BlockedFor(Duration::from_secs(row.get::<_, i64>("wait_s").unsigned_abs()) + CACHED_FOR),
        remaining => Allowance::Remaining(remaining),
    }
}
