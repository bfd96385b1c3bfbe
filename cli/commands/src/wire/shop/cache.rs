//! The table in which each service but cart keeps the last known shop settings, without the storefront's password.

use std::sync::Arc;

use content::StoredSettings;
use database::{Database, Login};
use serde_json::{Value, json};
use service::Error;
use shop_settings::Shop;
use tokio_postgres::Client;

use crate::service_name::ServiceName;
use crate::wire::open::few;
use crate::wire::schemas::{ShopDatabase, migrate_status};
use crate::wire::settings::Settings;
use crate::wire::{self, names};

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

/// Copies cart's settings to the caches in these freshly migrated databases, each given with its owner. So a service can
/// start without cart even the first time, and a restore leaves no other revision behind.
pub async fn fill<'a>(
    settings: &Settings,
    databases: impl Iterator<Item = (&'a ShopDatabase, &'a Client)>,
) -> Result<(), wire::Error> {
    let stored = stored_settings(settings).await?;
    let mut shop = json!(stored.shop(&Shop::default())?.without_password());
    // This command may lack the services' CART_CURRENCY, so a currency that the merchant has not set is left to them.
    shop["currency"] = stored.settings["currency"].clone();
    for (database, owner) in databases {
        for schema in database.schemas.iter().filter(|it| ![cart::SERVICE, "messaging"].contains(&it.service())) {
            let fill = format!(
                "INSERT INTO {}.shop_settings_cache AS cache (revision, settings) VALUES ($1, $2)
                 ON CONFLICT (only_row) DO UPDATE SET revision = $1, settings = $2 WHERE cache.revision <> $1",
                schema.schema()
            );
            owner.execute(&fill, &[&stored.revision, &shop]).await?;
        }
    }
    Ok(())
}

async fn stored_settings(settings: &Settings) -> Result<StoredSettings, wire::Error> {
    let url = names::migration_url(settings, ServiceName::Cart).await?;
    let database = Database::connect(&Login::of_service(&url, cart::SERVICE, cart::SCHEMA), &few())?;
    let stored = content::stored_settings(&database).await;
    database.close();
    // A shop whose cart service has yet to be migrated has set nothing.
    if stored.is_err()
        && migrate_status(settings, Some(ServiceName::Cart)).await?.iter().all(|it| it.applied_at.is_none())
    {
        return Ok(StoredSettings::default());
    }
    Ok(stored?)
}
