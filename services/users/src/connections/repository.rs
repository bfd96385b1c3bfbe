//! SQL for the saved connections.

use database::{Connection, Error, Transaction};

use super::Saved;

database::statements! {
    CONNECTION = "SELECT sealed, saved_at FROM connections WHERE name = $1";
    SAVE_CONNECTION = "INSERT INTO connections (name, sealed) VALUES ($1, $2)
         ON CONFLICT (name) DO UPDATE SET sealed = $2, saved_at = DEFAULT";
    DELETE_CONNECTION = "DELETE FROM connections WHERE name = $1";
    MAKE_BACKUP_DUE = "UPDATE backup_schedule SET due_at = now(), retry_at = NULL";
    FORGET_LAST_BACKUP = "UPDATE backup_schedule SET succeeded_at = NULL, name = NULL, size_bytes = NULL";
    END_BACKUPS = "UPDATE backup_schedule SET destination = NULL, failure = NULL";
}

pub(crate) async fn find(db: &Connection, name: &str) -> Result<Option<Saved>, Error> {
    let row = db.query_opt(CONNECTION, &[&name]).await?;
    Ok(row.map(|row| Saved { sealed: row.get("sealed"), saved_at: row.get("saved_at") }))
}

pub(crate) async fn save(tx: &Transaction, name: &str, sealed: &str) -> Result<(), Error> {
    tx.execute(SAVE_CONNECTION, &[&name, &sealed]).await.map(drop)
}

/// Deletes the settings. Returns whether there were any.
pub(crate) async fn delete(tx: &Transaction, name: &str) -> Result<bool, Error> {
    Ok(tx.execute(DELETE_CONNECTION, &[&name]).await? > 0)
}

pub(super) async fn make_backup_due(tx: &Transaction) -> Result<(), Error> {
    tx.execute(MAKE_BACKUP_DUE, &[]).await.map(drop)
}

pub(super) async fn forget_last_backup(tx: &Transaction) -> Result<(), Error> {
    tx.execute(FORGET_LAST_BACKUP, &[]).await.map(drop)
}

pub(super) async fn end_backups(tx: &Transaction) -> Result<(), Error> {
    tx.execute(END_BACKUPS, &[]).await.map(drop)
}
