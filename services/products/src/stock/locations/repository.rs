//! SQL for locations.

use database::{Command, Connection, Row, Transaction};
use domain::{LocationId, ProductId};
use json::Json;
use products_client::locations::Location;
use service::{Error, OnConstraint};

database::statements! {
    LOCATIONS = "SELECT id, name, sells_online, is_default, address FROM locations
        WHERE deleted_at IS NULL ORDER BY is_default DESC, id";
    HOLD_LOCATIONS = "SELECT id, name, sells_online, is_default, address FROM locations
        WHERE deleted_at IS NULL ORDER BY is_default DESC, id FOR SHARE";
    LOCK_LOCATIONS = "SELECT id, name, sells_online, is_default FROM locations
        WHERE deleted_at IS NULL ORDER BY is_default DESC, id FOR NO KEY UPDATE";
    SAVE_LOCATION = "INSERT INTO locations (id, name, sells_online, address) VALUES ($1, $2, $3, $4)
        ON CONFLICT (id) DO UPDATE SET name = excluded.name, sells_online = excluded.sells_online, address = excluded.address";
    LOCK_STOCKED = "SELECT id FROM products
        WHERE id = ANY(ARRAY(SELECT product_id FROM stock_levels WHERE location_id = $1 AND on_hand <> 0))
        ORDER BY id FOR NO KEY UPDATE";
    /// The units of deleted variants cannot be moved, so they do not keep a location in use.
    DELETE_LOCATION = "UPDATE locations SET deleted_at = now() WHERE id = $1
        AND NOT EXISTS (SELECT FROM stock_levels l WHERE location_id = $1 AND on_hand <> 0
            AND (SELECT deleted_at FROM products WHERE id = l.product_id) IS NULL)
        AND NOT EXISTS (SELECT FROM incoming_stock WHERE location_id = $1)";
}

/// Returns the statement of [`all`].
pub fn reading() -> Command<'static, false> {
    Command::read(LOCATIONS)
}

/// Like [`reading`], and keeps the locations from changing until the transaction ends.
pub fn holding() -> Command<'static> {
    Command::new(HOLD_LOCATIONS)
}

/// Reads all locations, the default one first.
pub async fn all(db: &Connection) -> Result<Vec<Location>, Error> {
    Ok(db.query(LOCATIONS, &[]).await?.iter().map(location).collect())
}

/// Locks all locations, and then reads them, so that it sees one that was created while it waited.
pub async fn lock(tx: &Transaction) -> Result<Vec<Location>, Error> {
    tx.execute(LOCK_LOCATIONS, &[]).await?;
    all(tx).await
}

/// Errors: `location_already_exists`.
pub async fn save(tx: &Transaction, location: &Location) -> Result<(), Error> {
    let taken = || Error::conflict("location_already_exists", "another location has this name");
    let address = location.address.as_ref().map(Json);
    let saved = tx.execute(SAVE_LOCATION, &[&location.id, &location.name, &location.sells_online, &address]).await;
    saved.on_constraint("locations_name_living", taken).map(drop)
}

/// Locks and returns the variants of which a location has units.
pub async fn lock_stocked(tx: &Transaction, id: LocationId) -> Result<Vec<ProductId>, Error> {
    Ok(tx.query(LOCK_STOCKED, &[&id]).await?.iter().map(|row| row.get("id")).collect())
}

/// Deletes a locked location, unless it has or expects stock. Returns whether it did.
pub async fn delete(tx: &Transaction, id: LocationId) -> Result<bool, Error> {
    Ok(tx.execute(DELETE_LOCATION, &[&id]).await? > 0)
}

pub fn location(row: &Row) -> Location {
    Location {
        id: row.get("id"),
        name: row.get("name"),
        sells_online: row.get("sells_online"),
        is_default: row.get("is_default"),
        address: row.get::<_, Option<Json<_>>>("address").map(|Json(address)| address),
    }
}
