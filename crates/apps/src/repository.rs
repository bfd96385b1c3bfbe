//! SQL for the table `apps`.

use database::{Command, Connection, Error, Row, Transaction};
use domain::AppId;

use crate::app::App;
use crate::capability::Capability;

macro_rules! columns {
    () => {
        "id, name, url, capabilities, enabled, deleted, test_mode, allow_on_failure, version, created_at, secret,
         previous_secret, previous_secret_expires_at, older_secrets, hides_methods"
    };
}

database::statements! {
    APPS = concat!("SELECT ", columns!(), " FROM apps WHERE NOT deleted OR 'PAYMENT' = ANY (capabilities) ORDER BY id");
    FIND_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1");
    SHARE_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1 FOR SHARE");
    LOCK_APP = concat!("SELECT ", columns!(), " FROM apps WHERE id = $1 AND NOT deleted FOR UPDATE");
    SAVE_APP: NamedSql = concat!("WITH forgotten AS (DELETE FROM app_calls WHERE app_id = $id AND $deleted)
        INSERT INTO apps (", columns!(), ") VALUES ($id, $name, $url, $capabilities, $enabled, $deleted, $test_mode,
            $allow_on_failure, $version, $created_at, $secret, $previous_secret, $previous_secret_expires_at,
            $older_secrets, $hides_methods)
        ON CONFLICT (id) DO UPDATE SET (", columns!(), ") = ($id, $name, $url, $capabilities, $enabled, $deleted,
            $test_mode, $allow_on_failure, $version, $created_at, $secret, $previous_secret,
            $previous_secret_expires_at, $older_secrets, $hides_methods)
        WHERE apps.version < $version RETURNING id");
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
    let save = Command::named(SAVE_APP)
        .set("id", app.id)
        .set("name", &app.name)
        .set("url", &app.url)
        .set("capabilities", capabilities)
        .set("enabled", app.enabled)
        .set("deleted", app.deleted)
        .set("test_mode", app.test_mode)
        .set("allow_on_failure", app.allow_on_failure)
        .set("hides_methods", app.hides_methods)
        .set("version", app.version)
        .set("created_at", app.created_at)
        .set("secret", &app.secret)
        .set("previous_secret", &app.previous_secret)
        .set("previous_secret_expires_at", app.previous_secret_expires_at)
        .set("older_secrets", &app.older_secrets);
    Ok(!tx.run(&save).await?.is_empty())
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
        hides_methods: row.get::<_, Option<bool>>("hides_methods").unwrap_or_default(),
        version: row.get("version"),
        created_at: row.get("created_at"),
        secret: row.get("secret"),
        previous_secret: row.get("previous_secret"),
        previous_secret_expires_at: row.get("previous_secret_expires_at"),
        older_secrets: row.get("older_secrets"),
    }
}
