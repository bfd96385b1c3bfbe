//! The argument and the result of each service's `start` function.

use database::Database;
use messaging::{Consumer, Transport};
use service::jobs::Jobs;
use service::{Api, Shutdown, TokenKeys};

use crate::problems::Source;

/// The pool, transport, keys and task runners that a process passes to a service's `start`.
pub struct Host {
    /// The service's connection pool. Its schema has been checked.
    pub database: Database,
    /// The service's message transport.
    pub transport: Transport,
    /// Verifies callers, and signs the service's own calls.
    pub keys: TokenKeys,
    /// Runs the service's periodic jobs.
    pub jobs: Jobs,
    /// Runs its workers. The process stops them after its HTTP servers, and waits for them.
    pub tasks: Shutdown,
}

/// A service whose workers are running. The process serves its operations and runs its consumers.
pub struct Started {
    /// The service's own operations. The process adds the admin operations.
    pub api: Api,
    /// Its event consumers.
    pub consumers: Vec<Consumer>,
    /// Its checks for problems.
    pub problems: Vec<Source>,
}
