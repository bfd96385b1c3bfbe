//! SQL for the metadata of accounts.

use database::{Connection, Row, Transaction};
use domain::{Metadata, UserId};
use service::Error;

database::statements! {
    READ_METADATA = "SELECT id, metadata, private_metadata FROM users
        WHERE id = ANY($1) AND deleted_at IS NULL";
    LOCK_METADATA = "SELECT id, metadata, private_metadata FROM users
        WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE";
    /// Leaves `updated_at`, which is the version of the account's tokens.
    SAVE_METADATA = "UPDATE users SET metadata = $2, private_metadata = $3 WHERE id = $1";
}

/// Both lists of an account.
pub(crate) struct Stored {
    pub user_id: UserId,
    pub public: Metadata,
    pub private: Metadata,
}

/// Reads the lists of those accounts that are not closed.
pub(crate) async fn read(db: &Connection, ids: &[UserId]) -> Result<Vec<Stored>, Error> {
    Ok(db.query(READ_METADATA, &[&ids]).await?.iter().map(stored).collect())
}

/// Reads an account's public list.
pub(crate) async fn public(db: &Connection, id: UserId) -> Result<Metadata, Error> {
    Ok(read(db, &[id]).await?.pop().map(|stored| stored.public).unwrap_or_default())
}

/// Locks an account and reads its lists.
pub(crate) async fn lock(tx: &Transaction, id: UserId) -> Result<Option<Stored>, Error> {
    Ok(tx.query_opt(LOCK_METADATA, &[&id]).await?.as_ref().map(stored))
}

/// Saves the lists of a locked account.
pub(crate) async fn save(tx: &Transaction, id: UserId, public: &Metadata, private: &Metadata) -> Result<(), Error> {
    tx.execute(SAVE_METADATA, &[&id, &public.non_empty(), &private.non_empty()]).await?;
    Ok(())
}

fn stored(row: &Row) -> Stored {
    Stored { user_id: row.get("id"), public: row.get("metadata"), private: row.get("private_metadata") }
}
