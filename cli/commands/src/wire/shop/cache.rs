//! The table in which each service but cart keeps the last known shop settings, without the storefront's password.

use std::sync::Arc;

use database::Database;
use serde_json::{Value, json};
use service::Error;
use shop_settings::Shop;

database::statements! {
    READ = "SELECT settings FROM shop_settings_cache";
    /// A slower replica must not undo a later revision. `$3`, which this process stored, may give way to any.
    STORE = "INSERT INTO shop_settings_cache AS cache (revision, settings) VALUES ($1, $2)
        ON CONFLICT (only_row) DO UPDATE SET revision = $1, settings = $2
        WHERE cache.settings <> $2 AND (cache.revision <= $1 OR cache.revision = coalesce($3, cache.revision))";
}

/// Reads a service's cache; `None` if it was never filled.
pub async fn read(database: &Database, defaults: &Shop) -> Result<Option<Shop>, Error> {
    let Some(row) = database.read().await?.query_opt(READ, &[]).await? else { return Ok(None) };
    let mut settings: Value = row.get(0);
    if settings["currency"].is_null() {
        settings["currency"] = json!(defaults.currency);
    }
    json::from_value(settings).map(Some).map_err(Error::internal)
}

/// Writes a service's cache.
pub struct Cache {
    database: Database,
    stored: Option<Arc<Shop>>,
}

impl Cache {
    pub fn new(database: Database) -> Cache {
        Cache { database, stored: None }
    }

    /// Stores settings that the cart service has confirmed. It costs no I/O unless they have changed.
    pub async fn store(&mut self, shop: &Arc<Shop>) -> Result<(), Error> {
        if self.stored.as_ref() != Some(shop) {
            let (settings, before) = (json!(shop.without_password()), self.stored.as_ref().map(|it| it.revision));
            self.database.write_autocommit().await?.execute(STORE, &[&shop.revision, &settings, &before]).await?;
            self.stored = Some(Arc::clone(shop));
        }
        Ok(())
    }
}
