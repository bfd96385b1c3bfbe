//! SQL for the shop settings.

use database::{Connection, Row, Transaction};
use service::Error;

use super::model::Stored;

database::statements! {
    READ = "SELECT revision, settings FROM shop_settings WHERE latest";
    LOCK = "INSERT INTO shop_settings DEFAULT VALUES ON CONFLICT (latest) DO UPDATE SET updated_at = now()
        RETURNING revision, settings";
    SAVE = "UPDATE shop_settings SET revision = $1, settings = $2 WHERE latest";
}

pub(super) async fn read(db: &Connection) -> Result<Stored, Error> {
    Ok(db.query_opt(READ, &[]).await?.as_ref().map(stored).unwrap_or_default())
}

/// Locks the settings, and creates their row if there is none.
pub(super) async fn lock(tx: &Transaction) -> Result<Stored, Error> {
    Ok(stored(&tx.query_one(LOCK, &[]).await?))
}

pub(super) async fn save(tx: &Transaction, stored: &Stored) -> Result<(), Error> {
    tx.execute(SAVE, &[&stored.revision, &stored.settings]).await?;
    Ok(())
}

fn stored(row: &Row) -> Stored {
    Stored { revision: row.get("revision"), settings: row.get("settings") }
}
