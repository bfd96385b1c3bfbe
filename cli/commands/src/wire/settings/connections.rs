//! Connection budget: the default size of pools, and how many connections a process may open.

use database::PoolLimits;

use super::{Error, Messages, Settings, variable};
use crate::service_name::ServiceName;

/// Size of the pool that a service has for PostgreSQL's queues if its tables are elsewhere.
pub const QUEUE_POOL: usize = 4;
/// Connections left for migrations, backups and psql.
const SPARE: usize = 5;
/// Smallest default pool. Products keeps one connection for its presence lock.
const SMALLEST_POOL: usize = 5;

impl Settings {
    /// Returns a service's pool limits on a server that allows `slots` connections. Unless its size is set, the pool is
    /// small enough for two replicas of the whole shop.
    pub fn fitted_pool_limits(&self, service: ServiceName, slots: usize) -> Result<PoolLimits, Error> {
        let limits = self.pool_limits(service)?;
        if self.sets_pool_max(service) {
            return Ok(limits);
        }
        let for_tables = (slots.saturating_sub(SPARE) / 2).saturating_sub(2 * QUEUE_POOL);
        let max = (for_tables / Settings::with_database().count()).clamp(SMALLEST_POOL, limits.max);
        let warm = if self.sets(service, "DATABASE_POOL_WARM") { limits.warm.min(max) } else { max / 5 };
        Ok(PoolLimits { max, warm, ..limits })
    }

    /// Whether the size of a service's pool is set, and so does not depend on the server.
    pub fn sets_pool_max(&self, service: ServiceName) -> bool {
        self.sets(service, "DATABASE_POOL_MAX")
    }

    fn sets(&self, service: ServiceName, name: &str) -> bool {
        self.env.get(name).is_some() || self.env.get(&variable(service, name)).is_some()
    }

    /// Returns how many connections a process with these services may hold.
    pub fn most_connections(&self, services: &[ServiceName], slots: usize) -> Result<usize, Error> {
        let on_postgres = |service: ServiceName| matches!(self.messages(service), Messages::Postgres);
        let listens = services.len() < ServiceName::ALL.len() && services.iter().any(|service| on_postgres(*service));
        let reads_revocations = !services.contains(&ServiceName::Users);
        let mut sum = usize::from(listens) + usize::from(reads_revocations);
        for &service in services {
            let has_tables = service != ServiceName::Gateway;
            let is_elsewhere = !has_tables || !self.shares_owner_database(service);
            let tables = if has_tables { self.fitted_pool_limits(service, slots)?.max } else { 0 };
            let queues = match (on_postgres(service), has_tables) {
                (true, _) => QUEUE_POOL * usize::from(is_elsewhere),
                // The forwarder to RabbitMQ holds a lock, and reads the queues.
                (false, true) => 1 + usize::from(is_elsewhere),
                (false, false) => 0,
            };
            sum = sum.saturating_add(tables).saturating_add(queues);
        }
        Ok(sum)
    }
}
