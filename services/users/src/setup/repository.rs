//! SQL of the shop setup. The table `setup` has exactly one row.

use std::time::Duration;

use database::{Connection, Transaction};
use domain::UserId;
use service::Error;

use super::Mode;
use crate::accounts::LOCKED_HASH;

database::statements! {
    /// The stored shop settings.
    MODE = "SELECT is_live, demo_removed FROM setup";
    /// Stores the shop settings if they differ. A removed demo stays removed.
    STORE_MODE = "UPDATE setup SET is_live = $1, demo_removed = demo_removed OR $2
        WHERE is_live <> $1 OR ($2 AND NOT demo_removed)";
    /// Records that the demo was removed.
    MARK_DEMO_REMOVED = "UPDATE setup SET demo_removed = true WHERE NOT demo_removed";
    /// Replaces the setup link.
    SET_LINK = "UPDATE setup SET link_hash = $1, link_expires_at = now() + $2::float8 * interval '1 second'";
    /// Deletes the setup link, if it has this hash and has not expired, or if no hash is given. Locks the row.
    USE_LINK = "UPDATE setup SET link_hash = NULL, link_expires_at = NULL
        WHERE $1::bytea IS NULL OR (link_hash = $1 AND link_expires_at > now())";
    /// Whether an admin exists besides these accounts and those with this password hash.
    HAS_ADMIN_BESIDES = "SELECT EXISTS (SELECT FROM users
        WHERE role = 'admin' AND deleted_at IS NULL AND id <> ALL($1::uuid[]) AND password_hash <> $2)";
}

pub(super) async fn mode(db: &Connection) -> Result<Mode, Error> {
    let row = db.query_one(MODE, &[]).await?;
    Ok(Mode { is_live: row.get("is_live"), demo_removed: row.get("demo_removed") })
}

pub(crate) async fn store_mode(tx: &Transaction, mode: Mode) -> Result<(), Error> {
    tx.execute(STORE_MODE, &[&mode.is_live, &mode.demo_removed]).await?;
    Ok(())
}

pub(super) async fn mark_demo_removed(tx: &Transaction) -> Result<(), Error> {
    tx.execute(MARK_DEMO_REMOVED, &[]).await?;
    Ok(())
}

pub(super) async fn set_link(tx: &Transaction, hash: &[u8], lifetime: Duration) -> Result<(), Error> {
    tx.execute(SET_LINK, &[&hash, &lifetime.as_secs_f64()]).await?;
    Ok(())
}

/// Uses up the link with this hash, or discards any link if there is no hash. Concurrent callers wait until the
/// transaction ends. `false` if the hash is wrong or the link has expired.
pub(super) async fn use_link(tx: &Transaction, hash: Option<&[u8]>) -> Result<bool, Error> {
    Ok(tx.execute(USE_LINK, &[&hash]).await? > 0)
}

/// Whether an admin exists who is neither one of `ids` nor a locked demo login.
pub(super) async fn has_admin_besides(db: &Connection, ids: &[UserId]) -> Result<bool, Error> {
    Ok(db.query_one(HAS_ADMIN_BESIDES, &[&ids, &LOCKED_HASH]).await?.get(0))
}
