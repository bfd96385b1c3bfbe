//! SQL for the table `apps`.

use database::{Connection, Error, Row, Transaction};
use events::AppId;

use crate::app::App;
use crate::capability::Capability;

macro_rules! columns {
    () => {
        "id, name, url, capabilities, enabled, deleted, test_mode, allow_on_failure, version, created_at, secret,
         previous_secret, previous_secret_expires_at"
    };
}

database::statements! {
    APPS = concat!("SELECT ", columns!(), " FROM apps WHERE NOT deleted OR 'PAYMENT' = ANY (capabilities) ORDER BY id");
    FIND_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1");
    SHARE_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1 FOR SHARE");
    LOCK_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1 AND NOT deleted FOR UPDATE");
    SAVE_APP = concat!("WITH forgotten AS (DELETE FROM app_calls WHERE app_id = $1 AND $6)
        INSERT INTO apps (", columns!(), ") VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
        ON CONFLICT (id) DO UPDATE SET (", columns!(), ") = ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
        WHERE apps.version < $9");
}

/// Returns all apps and the tombstones of payment apps, oldest first.
pub async fn all(db: &Connection) -> Result<Vec<App>, Error> {
    Ok(db.query(APPS, &[]).await?.iter().map(app).collect())
}

/// Returns an app or its tombstone.
pub async fn find(db: &Connection, id: AppId) -> Result<Option<App>, Error> {
    Ok(db.query_opt(FIND_APP, &[&id]).await?.as_ref().map(app))
}

/// Like [`find`], and keeps the app from changing until the transaction ends.
pub async fn lock_shared(tx: &Transaction, id: AppId) -> Result<Option<App>, Error> {
    Ok(tx.query_opt(SHARE_APP, &[&id]).await?.as_ref().map(app))
}

/// Locks an app for a change; `None` if it is deleted.
pub async fn lock(tx: &Transaction, id: AppId) -> Result<Option<App>, Error> {
    Ok(tx.query_opt(LOCK_APP, &[&id]).await?.as_ref().map(app))
}

/// Stores an app. Returns `false` if this version or a later one is already stored.
pub async fn save(tx: &Transaction, app: &App) -> Result<bool, Error> {
    let capabilities: Vec<&str> = app.capabilities.iter().map(|it| it.as_str()).collect();
    let saved = tx
        .execute(
            SAVE_APP,
            &[
                &app.id,
                &app.name,
                &app.url,
                &capabilities,
                &app.enabled,
                &app.deleted,
                &app.test_mode,
                &app.allow_on_failure,
                &app.version,
                &app.created_at,
                &app.secret,
                &app.previous_secret,
                &app.previous_secret_expires_at,
            ],
        )
        .await?;
    Ok(saved > 0)
}

fn app(row: &Row) -> App {
    let names: Vec<&str> = row.get("capabilities");
    App {
        id: row.get("id"),
        name: row.get("name"),
        url: row.get("url"),
        capabilities: Capability::ALL.into_iter().filter(|it| names.contains(&it.as_str())).collect(),
        enabled: row.get("enabled"),
        deleted: row.get("deleted"),
        test_mode: row.get("test_mode"),
        allow_on_failure: row.get("allow_on_failure"),
        version: row.get("version"),
        created_at: row.get("created_at"),
        secret: row.get("secret"),
        previous_secret: row.get("previous_secret"),
        previous_secret_expires_at: row.get("previous_secret_expires_at"),
    }
}
