//! SQL for the shop settings.

use database::{Connection, Row, Transaction};
use service::Error;

use super::model::Stored;
use crate::translations::repository::all_tags;

macro_rules! columns {
    () => {
        "revision, settings, (SELECT coalesce(jsonb_agg(jsonb_build_array(language, id, texts) ORDER BY id DESC), '[]')
            FROM translations WHERE language = ANY($1) AND id LIKE 'shop%') AS translations"
    };
}

database::statements! {
    READ = concat!("SELECT ", columns!(), " FROM shop_settings WHERE latest");
    LOCK = concat!("INSERT INTO shop_settings DEFAULT VALUES ON CONFLICT (latest) DO UPDATE SET updated_at = now()
        RETURNING ", columns!());
    SAVE = "UPDATE shop_settings SET revision = $1, settings = $2 WHERE latest";
}

pub(super) async fn read(db: &Connection) -> Result<Stored, Error> {
    db.query_opt(READ, &[&all_tags()]).await?.as_ref().map_or_else(|| Ok(Stored::default()), stored)
}

/// Locks the settings, and creates their row if there is none.
pub(super) async fn lock(tx: &Transaction) -> Result<Stored, Error> {
    stored(&tx.query_one(LOCK, &[&all_tags()]).await?)
}

pub(super) async fn save(tx: &Transaction, stored: &Stored) -> Result<(), Error> {
    tx.execute(SAVE, &[&stored.revision, &stored.settings]).await?;
    Ok(())
}

/// Starts a new revision, for a change to the translations.
pub(crate) async fn revise(tx: &Transaction) -> Result<(), Error> {
    let before = lock(tx).await?;
    save(tx, &Stored { revision: before.revision + 1, ..before }).await
}

fn stored(row: &Row) -> Result<Stored, Error> {
    let translations = json::from_value(row.get("translations")).map_err(Error::internal)?;
    Ok(Stored { revision: row.get("revision"), settings: row.get("settings"), translations })
}
