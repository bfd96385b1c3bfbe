//! SQL for saved connections.

use chrono::{DateTime, Utc};
use database::{Connection, Error, Row, Transaction};
use payments_client::connections::ProviderKind;

use super::{KINDS, name_of};

/// The provider of each open payment and refund.
macro_rules! open {
    ($statuses:literal) => {
        concat!("ARRAY(SELECT provider FROM payments WHERE status IN (", $statuses, ")
             UNION SELECT (SELECT provider FROM payments WHERE id = refunds.payment_id) FROM refunds WHERE status = 'pending')")
    };
}

database::statements! {
    /// Returns a row even without connections. Every change of an app raises `apps_version`.
    CONNECTIONS = "SELECT name, sealed, live, account, saved_at, retired_at IS NOT NULL AS is_retired, apps_version
         FROM (SELECT coalesce(sum(version), 0) AS apps_version FROM apps) AS apps LEFT JOIN connections ON true ORDER BY name";
    SAVE_CONNECTION = "INSERT INTO connections AS known (name, sealed, live, account) VALUES ($1, $2, $3, $4)
         ON CONFLICT (name) DO UPDATE SET sealed = $2, live = $3, account = $4, saved_at = DEFAULT, retired_at = NULL
         WHERE known.saved_at = $5";
    RETIRE_CONNECTION = "UPDATE connections SET retired_at = now() WHERE name = $1 AND retired_at IS NULL";
    /// Only a test key is replaced this way, and its holds end without Stripe once the key is live.
    HAS_OPEN = concat!("SELECT $1::text = ANY(", open!("'pending'"), ")");
    /// The delay lets every replica see the change, and store the payments that it accepted before.
    DELETE_FINISHED = concat!(
        "DELETE FROM connections WHERE retired_at < now() - interval '5 seconds' AND name <> ALL(", open!("'pending', 'authorized'"), ")");
}

/// A row of `connections`.
#[derive(Clone, PartialEq)]
pub(super) struct Saved {
    pub kind: ProviderKind,
    pub sealed: String,
    pub live: bool,
    pub account: String,
    pub saved_at: DateTime<Utc>,
    pub is_retired: bool,
}

/// Settings that the provider has accepted.
#[derive(Clone)]
pub(super) struct Tested {
    pub name: &'static str,
    pub sealed: String,
    pub live: bool,
    pub account: String,
    /// The `saved_at` of the settings that they were compared with.
    pub replaces: Option<DateTime<Utc>>,
}

/// Returns the saved connections, and a number that changes with the apps.
pub(super) async fn all(db: &Connection) -> Result<(Vec<Saved>, i64), Error> {
    let saved = |row: &Row| {
        Some(Saved {
            kind: KINDS.into_iter().find(|kind| Some(name_of(*kind)) == row.get::<_, Option<&str>>("name"))?,
            sealed: row.get("sealed"),
            live: row.get("live"),
            account: row.get("account"),
            saved_at: row.get("saved_at"),
            is_retired: row.get("is_retired"),
        })
    };
    let rows = db.query(CONNECTIONS, &[]).await?;
    Ok((rows.iter().filter_map(saved).collect(), rows.first().map_or(0, |row| row.get("apps_version"))))
}

/// Saves settings. Returns `false` if others were saved meanwhile.
pub(super) async fn save(tx: &Transaction, new: &Tested) -> Result<bool, Error> {
    Ok(tx.execute(SAVE_CONNECTION, &[&new.name, &new.sealed, &new.live, &new.account, &new.replaces]).await? > 0)
}

/// Marks a connection as disconnected. Returns whether that changed anything.
pub(super) async fn retire(tx: &Transaction, name: &str) -> Result<bool, Error> {
    Ok(tx.execute(RETIRE_CONNECTION, &[&name]).await? > 0)
}

/// Returns whether a provider has an open payment or refund.
pub(super) async fn has_open(db: &Connection, name: &str) -> Result<bool, Error> {
    Ok(db.query_one(HAS_OPEN, &[&name]).await?.get(0))
}

/// Deletes the disconnected keys that no payment or refund waits for.
pub(super) async fn delete_finished(tx: &Transaction) -> Result<(), Error> {
    tx.execute(DELETE_FINISHED, &[]).await.map(drop)
}
