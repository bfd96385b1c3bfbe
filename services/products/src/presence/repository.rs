//! SQL for the advisory lock by which the service's processes detect each other. Its key is reserved for this service.

use database::Connection;
use service::Error;

database::statements! {
    /// Shared lock, held by every process. Waits while another process holds it exclusively.
    JOIN = "SELECT pg_advisory_lock_shared(7021, 1)";
    /// Exclusive lock, held in addition by a process that is the only writer.
    CLAIM = "SELECT pg_try_advisory_lock(7021, 1) AS is_alone";
    /// Whether another session is waiting for the lock.
    IS_WANTED = "SELECT EXISTS (
            SELECT FROM pg_locks
            WHERE locktype = 'advisory' AND classid = 7021 AND objid = 1 AND NOT granted
              AND database = (SELECT oid FROM pg_database WHERE datname = current_database())) AS is_wanted";
    /// Releases the exclusive lock.
    SHARE = "SELECT pg_advisory_unlock(7021, 1)";
    /// Releases all locks.
    LEAVE = "SELECT pg_advisory_unlock_all()";
    /// Identifies the cluster and database, independently of their names.
    IDENTITY = "SELECT system.system_identifier::text || '-' || here.oid::text AS identity
        FROM pg_control_system() AS system, pg_database AS here WHERE here.datname = current_database()";
}

/// Takes the shared lock, waiting until no other process holds it exclusively.
pub async fn join(session: &Connection) -> Result<(), Error> {
    session.query_one(JOIN, &[]).await?;
    Ok(())
}

/// Tries to take the exclusive lock. Succeeds only if no other session holds the shared lock.
pub async fn claim(session: &Connection) -> Result<bool, Error> {
    Ok(session.query_one(CLAIM, &[]).await?.get("is_alone"))
}

/// Whether another process is waiting to join.
pub async fn is_wanted(session: &Connection) -> Result<bool, Error> {
    Ok(session.query_one(IS_WANTED, &[]).await?.get("is_wanted"))
}

/// Releases the exclusive lock, so that other processes can join.
pub async fn share(session: &Connection) -> Result<(), Error> {
    session.query_one(SHARE, &[]).await?;
    Ok(())
}

/// Releases all advisory locks of the session.
pub async fn leave(session: &Connection) -> Result<(), Error> {
    session.query_one(LEAVE, &[]).await?;
    Ok(())
}

/// Returns an identifier of the database that is the same in every process, whatever URL it connects with.
pub async fn identity(db: &Connection) -> Result<String, Error> {
    Ok(db.query_one(IDENTITY, &[]).await?.get("identity"))
}
