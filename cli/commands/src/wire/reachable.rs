//! Waits for a database that is not reachable yet when a service starts.

use std::error::Error as _;
use std::time::Duration;

use database::startup::StartupError;
use messaging::TransportError;
use tokio::time::{Instant, sleep};
use tokio_postgres::error::SqlState;
use tokio_util::sync::CancellationToken;

use super::error::Error;

/// Shorter than the startup probes of Compose and Helm.
const START_TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Repeats `attempt` while the database is unreachable. Returns the last error after a minute, or at `shutdown`.
pub async fn until_reachable<T>(
    shutdown: &CancellationToken,
    attempt: impl AsyncFn() -> Result<T, Error>,
) -> Result<T, Error> {
    let deadline = Instant::now() + START_TIMEOUT;
    loop {
        match Box::pin(attempt()).await {
            Err(error) if is_outage(&error) && Instant::now() < deadline => {
                tracing::warn!(%error, "waiting for the database");
                if shutdown.run_until_cancelled(sleep(RETRY_DELAY)).await.is_none() {
                    return Err(error);
                }
            }
            result => return result,
        }
    }
}

/// Whether waiting can help. A refused login, an untrusted certificate and a missing migration need the operator.
fn is_outage(error: &Error) -> bool {
    match error {
        Error::Connect(error) | Error::Database(error) => is_server_away(error),
        Error::Startup { error: StartupError::Database(error), .. }
        | Error::Transport(TransportError::Database(error)) => match error {
            // A pool's timeout has no source.
            database::Error::Pool(error) => {
                error.source().is_none_or(|it| it.downcast_ref().is_some_and(is_server_away))
            }
            other => other.is_unavailable(),
        },
        Error::NoShopSettings => true,
        _ => false,
    }
}

/// Whether the server is down, starting or full.
pub fn is_server_away(error: &tokio_postgres::Error) -> bool {
    let is_lost = database::is_primary_lost(error) && !database::is_missing_database(error);
    (is_lost && !error.to_string().contains("TLS")) || error.code() == Some(&SqlState::TOO_MANY_CONNECTIONS)
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use futures_util::future::join_all;
    use service::Env;
    use tokio::net::TcpListener;

    use super::*;
    use crate::service_name::ServiceName;
    use crate::wire::{Settings, open::open_database};

    /// Whether a service makes a second attempt to open a database on `server`.
    async fn is_retried(service: ServiceName, server: &TcpListener) -> bool {
        let url = format!("postgres://me@{}/prost?sslmode=disable", server.local_addr().unwrap());
        let variables = [("ANALYTICS_DATABASE_URL", url.as_str()), ("ORDERS_DATABASE_URL", url.as_str())];
        let (settings, has_tried) = (Settings::new(Env::map(variables)).unwrap(), Cell::new(false));
        let attempt = async || match has_tried.replace(true) {
            false => Err(Box::pin(open_database(&settings, service)).await.err().expect("no database")),
            true => Ok(()),
        };
        until_reachable(&CancellationToken::new(), attempt).await.is_ok()
    }

    #[tokio::test]
    async fn a_service_waits_for_its_database_but_not_for_a_missing_setting() {
        let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let closing = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let cases = [
            (ServiceName::Orders, &silent),
            (ServiceName::Orders, &closing),
            (ServiceName::Analytics, &closing),
            (ServiceName::Cart, &closing),
        ];
        tokio::select! {
            retried = join_all(cases.map(|(service, server)| is_retried(service, server))) => {
                assert_eq!(retried, [true, true, true, false], "cart has no URL");
            }
            () = async { while closing.accept().await.is_ok() {} } => panic!("the server failed"),
        }
    }
}
