//! PostgreSQL access for a service: its schema and role, a connection pool, versioned migrations, the event log and
//! outbox, and idempotency records.
//!
//! Every statement runs in the schema named by the connection's `search_path` and never crosses schemas.

pub mod attempts;
pub mod audit;
mod batcher;
mod command;
mod connection;
mod destructive;
mod error;
mod handover;
pub mod idempotency;
mod lookup;
pub mod maintenance;
pub mod migrate;
mod old_rows;
pub mod outbox;
mod pool;
pub mod startup;
mod tls;

pub use batcher::{Attempt, BatchResults, Batcher, Failure};
pub use command::Command;
pub use connection::Connection;
pub use error::{Error, is_conflict};
pub use handover::HandoverReceiver;
pub use lookup::Lookup;
pub use old_rows::OldRows;
pub use pool::{Database, Login, PoolLimits};
pub use tls::{Driver, connect};

pub use tokio_postgres::types::ToSql;
pub use tokio_postgres::{Row, Statement};

/// Declares the SQL of a repository: a constant for each statement, and `ALL` for the test that
/// prepares every one of them against the real schema.
///
/// ```ignore
/// database::statements! {
///     /// Finds a user by its id.
///     FIND_USER = "SELECT id, email FROM users WHERE id = $1";
/// }
/// ```
#[macro_export]
macro_rules! statements {
    ($($(#[$doc:meta])* $name:ident = $sql:expr;)*) => {
        $($(#[$doc])* const $name: &str = $sql;)*
        /// Every statement of this repository, by name.
        pub const ALL: &[(&str, &str)] = &[$((stringify!($name), $sql)),*];
    };
}

/// A boxed future, as the closures of [`Database::write`] return it.
pub type BoxFuture<'a, T> = std::pin::Pin<Box<dyn Future<Output = T> + Send + 'a>>;
