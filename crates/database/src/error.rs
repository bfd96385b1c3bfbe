//! Database errors and their classification: outage, conflict, timeout or constraint violation.

use std::time::Duration;

use deadpool_postgres::PoolError;
use tokio_postgres::error::SqlState;

/// A failed statement, or no connection to run it on.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// No connection was available: the server is unreachable, or all connections stayed busy.
    #[error("no database connection: {}", describe_pool(.0))]
    Pool(#[from] PoolError),
    /// The server rejected or aborted a statement.
    #[error("{}", describe(.0))]
    Postgres(#[from] tokio_postgres::Error),
    /// The server did not respond in time, not even to report that it cancelled the statement.
    #[error("the database did not respond within {0:?}")]
    TimedOut(Duration),
    /// A statement was run after its transaction had ended.
    #[error("the transaction has ended")]
    Ended,
    /// The batcher's queue is full.
    #[error("too many requests are waiting for the database")]
    Overloaded,
    /// A detached transaction panicked; it was rolled back.
    #[error("the transaction was aborted by a panic")]
    Panicked,
}

fn describe_pool(error: &PoolError) -> String {
    match error {
        PoolError::Backend(error) => describe(error),
        other => chain(other),
    }
}

/// Returns what the operator can do about an error, if its cause lies in the server's setup.
pub fn remedy(error: &tokio_postgres::Error) -> Option<&'static str> {
    let refusal = error.as_db_error()?;
    Some(match refusal.code().code() {
        "28000" if refusal.message().contains("no encryption") => {
            "The server requires encryption: add ?sslmode=require to DATABASE_URL"
        }
        "28000" => "Check the user in DATABASE_URL, and that the server's pg_hba.conf admits it from this machine",
        "28P01" => "Check the user and password in DATABASE_URL; percent-encode special characters",
        _ if is_missing_database(error) => "Create the database, or correct its name in DATABASE_URL",
        "25006" => "Point DATABASE_URL at the primary server, and check that it accepts writes",
        "53100" => "Free disk space on the database server",
        "53300" => "Raise max_connections of the server, or lower DATABASE_POOL_MAX",
        "57P03" => "Wait until the server has started or recovered",
        "PR001" => "Set pool_mode = session in the pooler, or point DATABASE_URL at PostgreSQL's own port",
        "08P01" if refusal.message().contains("max_client_conn") => "Raise max_client_conn of PgBouncer",
        "08P01" if refusal.message().starts_with("no such database") => {
            "Add the database to the [databases] section of PgBouncer"
        }
        _ => return None,
    })
}

/// Returns whether a connection failed because its database does not exist. PgBouncer reports that with another code.
pub fn is_missing_database(error: &tokio_postgres::Error) -> bool {
    error.as_db_error().is_some_and(|refusal| {
        let is_named = refusal.message().starts_with("database \"") && refusal.message().ends_with("does not exist");
        *refusal.code() == SqlState::UNDEFINED_DATABASE || (*refusal.code() == SqlState::PROTOCOL_VIOLATION && is_named)
    })
}

pub(crate) fn describe(error: &tokio_postgres::Error) -> String {
    match error.as_db_error() {
        Some(db) => {
            let remedy = remedy(error).map(|remedy| format!(". {remedy}")).unwrap_or_default();
            format!("database error {}: {}{remedy}", db.code().code(), db.message())
        }
        None => format!("database connection: {}", chain(error)),
    }
}

/// The error with all its causes: the driver's own text is only "db error".
pub(crate) fn chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        let more = error.to_string();
        if !text.ends_with(&more) {
            text = format!("{text}: {more}");
        }
        cause = error.source();
    }
    text
}

impl Error {
    /// Returns the name of the violated constraint, if any. Callers rely on the database to enforce uniqueness.
    pub fn constraint(&self) -> Option<&str> {
        match self {
            Error::Postgres(error) => error.as_db_error().and_then(|db| db.constraint()),
            Error::Pool(_) | Error::TimedOut(_) | Error::Overloaded | Error::Ended | Error::Panicked => None,
        }
    }

    /// The five-letter SQLSTATE, if the server gave one.
    pub fn sql_state(&self) -> Option<&SqlState> {
        match self {
            Error::Postgres(error) => error.code(),
            Error::Pool(_) | Error::TimedOut(_) | Error::Overloaded | Error::Ended | Error::Panicked => None,
        }
    }

    /// Returns whether the server cancelled the statement for taking too long. The cause can be overload or the work
    /// itself, so a caller that retries should count its attempts.
    pub fn is_overdue(&self) -> bool {
        self.sql_state() == Some(&SqlState::QUERY_CANCELED)
    }

    /// Returns whether the database is unreachable or overloaded. The work is not at fault and may succeed later.
    pub fn is_unavailable(&self) -> bool {
        match self {
            // `TimedOut` means an unresponsive server, because the statement timeout is shorter.
            Error::Pool(_) | Error::TimedOut(_) | Error::Overloaded => true,
            Error::Ended | Error::Panicked => false,
            Error::Postgres(error) => match error.code() {
                // No SQLSTATE: the connection itself broke, unless a value did not fit its column.
                None => error.is_closed() || !is_conversion(error),
                Some(state) => {
                    let class = &state.code()[..2];
                    // 08 connection, 53 resources, 57 operator intervention, 58 system error.
                    let is_away = matches!(class, "08" | "53" | "57" | "58") && !self.is_overdue();
                    is_away || *state == SqlState::READ_ONLY_SQL_TRANSACTION
                }
            },
        }
    }

    /// Returns whether the statement timed out waiting for a lock.
    pub fn is_lock_timeout(&self) -> bool {
        self.sql_state() == Some(&SqlState::LOCK_NOT_AVAILABLE)
    }

    /// Returns whether two transactions conflicted: a deadlock, serialization failure or lock timeout. An immediate
    /// retry may succeed.
    pub fn is_conflict(&self) -> bool {
        matches!(self, Error::Postgres(error) if is_conflict(error))
    }
}

/// Same as [`Error::is_conflict`], for the driver's error type.
pub fn is_conflict(error: &tokio_postgres::Error) -> bool {
    matches!(
        error.code(),
        Some(&SqlState::T_R_DEADLOCK_DETECTED | &SqlState::T_R_SERIALIZATION_FAILURE | &SqlState::LOCK_NOT_AVAILABLE)
    )
}

/// Returns whether the connection broke, or its server is stopping, starting or read-only. A new connection may reach
/// the primary.
pub fn is_primary_lost(error: &tokio_postgres::Error) -> bool {
    match error.code().map(SqlState::code) {
        Some(code) => code.starts_with("08") || matches!(code, "57P01" | "57P02" | "57P03" | "25006"),
        None => error.is_closed() || std::error::Error::source(error).is_some_and(|cause| cause.is::<std::io::Error>()),
    }
}

fn is_conversion(error: &tokio_postgres::Error) -> bool {
    let text = error.to_string();
    text.starts_with("error deserializing column")
        || text.starts_with("error serializing parameter")
        || text.starts_with("invalid column")
        || text.starts_with("query returned an unexpected number of rows")
        || text.starts_with("expected ")
}
