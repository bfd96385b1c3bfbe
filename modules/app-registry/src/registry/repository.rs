//! SQL that only the registry runs.

use apps::App;
use database::{Connection, Error, Transaction};
use domain::AppId;

database::statements! {
    LOCK_REGISTRY = "SELECT pg_advisory_xact_lock(hashtext('payments.apps'))";
    MARK_PENDING = "UPDATE apps SET pending_since = coalesce(pending_since, now()) WHERE id = $1";
    MARK_REPLICATED = "UPDATE apps SET pending_since = NULL WHERE id = $1 AND version = $2 AND pending_since IS NOT NULL";
    /// Enabled apps come first, so that cart is not without a tax app while one replaces another.
    PENDING_APPS = "SELECT id, name, pending_since < now() - interval '10 seconds' AS is_overdue FROM apps
        WHERE pending_since IS NOT NULL ORDER BY enabled DESC, id";
}

/// An app whose last change the cart service may lack.
pub(super) struct Pending {
    pub id: AppId,
    pub name: String,
    pub is_overdue: bool,
}

/// Makes other changes of the registry wait until the transaction ends.
pub(super) async fn lock_registry(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_REGISTRY, &[]).await.map(drop)
}

pub(super) async fn save_as_pending(tx: &Transaction, app: &App) -> Result<(), Error> {
    apps::repository::save(tx, app).await?;
    tx.execute(MARK_PENDING, &[&app.id]).await.map(drop)
}

pub(super) async fn mark_replicated(tx: &Transaction, app: &App) -> Result<(), Error> {
    tx.execute(MARK_REPLICATED, &[&app.id, &app.version]).await.map(drop)
}

pub(super) async fn pending(db: &Connection) -> Result<Vec<Pending>, Error> {
    let rows = db.query(PENDING_APPS, &[]).await?;
    Ok(rows
        .iter()
        .map(|row| Pending { id: row.get("id"), name: row.get("name"), is_overdue: row.get("is_overdue") })
        .collect())
}
