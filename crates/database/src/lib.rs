//! PostgreSQL access for a service: its schema and role, a connection pool, versioned migrations, the event log and
//! outbox, and idempotency records.
//!
//! Every statement runs in the schema named by the connection's `search_path` and never crosses schemas.

mod activity;
pub mod attempts;
pub mod audit;
mod batcher;
mod command;
mod connection;
mod destructive;
pub mod erased;
mod error;
mod failover;
mod handover;
pub mod idempotency;
pub mod lifecycle;
mod lookup;
pub mod maintenance;
pub mod migrate;
mod named;
mod old_rows;
pub mod outbox;
mod pace;
mod plans;
mod pool;
mod pooler;
mod sql;
pub mod startup;
mod tls;
mod transaction;
mod url;

pub use activity::Activity;
pub use batcher::{Attempt, BatchResults, Batcher, Failure};
pub use command::Command;
pub use connection::{Connection, RESPONSE_TIMEOUT};
pub use error::{Error, is_conflict, is_missing_database, is_primary_lost, remedy};
pub use failover::FAILOVER_WAIT;
pub use handover::HandoverReceiver;
pub use lookup::Lookup;
pub use named::{NamedSql, Names};
pub use old_rows::OldRows;
pub use pace::Pace;
pub use pool::{Database, Login, PoolLimits, SERVER_SLOTS, connect_timeout};
pub use sql::{AsSql, ReadOnly, ReadSql, Sql, WriteSql, writes};
pub use tls::{Driver, connect};
pub use transaction::Transaction;
pub use url::{TlsOptions, parse_url};

pub use tokio_postgres::types::ToSql;
pub use tokio_postgres::{Row, Statement};

/// A boxed future, as the closures of [`Database::write`] return it.
pub type BoxFuture<'a, T> = std::pin::Pin<Box<dyn Future<Output = T> + Send + 'a>>;
