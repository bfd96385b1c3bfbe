//! Lock on a service's dead-letter queues. Browsing hides messages from everybody else, and quorum queues have no lock
//! of their own, so the service's processes and the admin commands take turns through its database.

use std::time::Duration;

use database::Database;
use tokio::sync::{MutexGuard, oneshot};

use super::RabbitTransport;
use crate::transport::TransportError;

/// Shorter than the time for which a transaction may be idle.
const KEEP_ALIVE: Duration = Duration::from_secs(5);

database::statements! {
    LOCK = "SELECT pg_advisory_xact_lock(hashtext(current_schema() || '.dead_letters'))";
}

/// Holds the lock until it is dropped.
pub(crate) struct BrowseLock<'a> {
    _in_database: Option<oneshot::Sender<()>>,
    _in_process: MutexGuard<'a, ()>,
}

impl RabbitTransport {
    /// Waits until nobody else browses or counts the service's dead letters. While the database is unavailable, only
    /// this process is excluded, so that dead letters stay visible in an outage.
    pub async fn lock_dead_letters(&self) -> Result<BrowseLock<'_>, TransportError> {
        let in_process = self.looking.lock().await;
        let in_database = match &self.lock_database {
            None => None,
            Some(database) => match lock(database.clone()).await {
                Ok(release) => Some(release),
                Err(error) if error.is_unavailable() => {
                    tracing::debug!(%error, "cannot lock the dead letters against other processes");
                    None
                }
                Err(error) => return Err(error.into()),
            },
        };
        Ok(BrowseLock { _in_database: in_database, _in_process: in_process })
    }
}

/// Takes the lock in a transaction that lasts until the returned sender is dropped.
async fn lock(database: Database) -> Result<oneshot::Sender<()>, database::Error> {
    let (locked, is_locked) = oneshot::channel();
    let holder = tokio::spawn(async move {
        database
            .write(move |tx| {
                Box::pin(async move {
                    tx.execute(LOCK, &[]).await?;
                    let (release, mut released) = oneshot::channel::<()>();
                    if locked.send(release).is_ok() {
                        while tokio::time::timeout(KEEP_ALIVE, &mut released).await.is_err() {
                            tx.execute("SELECT 1", &[]).await?;
                        }
                    }
                    Ok::<(), database::Error>(())
                })
            })
            .await
    });
    match is_locked.await {
        Ok(release) => Ok(release),
        Err(_) => Err(holder.await.ok().and_then(Result::err).unwrap_or(database::Error::Panicked)),
    }
}
