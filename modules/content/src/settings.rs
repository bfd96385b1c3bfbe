//! Storage of the shop settings. See ADR 39 in `docs/adr`.

pub(crate) mod fonts;
mod model;
pub(crate) mod repository;

use std::sync::Arc;

use database::Database;
use database::audit::{Action, Operator, Subject};
use products_client::ProductsApi;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};
use shop_settings::{CurrentShop, FontFile, SettingsApi, SettingsClient, Shop, ShopChanges, UploadedFont};
use uuid::Uuid;

pub use self::model::Stored as StoredSettings;
use crate::uploads;

const UPDATE_SHOP: Action = Action::named("shop.update");

/// The stored shop settings; implements [`SettingsApi`].
pub struct ShopSettings {
    database: Database,
    defaults: Arc<Shop>,
    current: CurrentShop,
    products: Arc<dyn ProductsApi>,
}

impl ShopSettings {
    /// Settings that the merchant has not set come from `defaults`. Each change is also applied to `current`.
    pub fn new(
        database: Database,
        defaults: Shop,
        current: CurrentShop,
        products: Arc<dyn ProductsApi>,
    ) -> Arc<ShopSettings> {
        Arc::new(ShopSettings { database, defaults: Arc::new(defaults), current, products })
    }

    /// Returns the settings in effect. Database access is the only authorisation.
    pub async fn read(&self) -> Result<Shop, Error> {
        stored_settings(&self.database).await?.shop(&self.defaults)
    }
}

/// Reads the settings that the merchant has set. Database access is the only authorisation.
pub async fn stored_settings(database: &Database) -> Result<StoredSettings, Error> {
    repository::read(&database.read().await?).await
}

/// Gives the demo its theme, the console's Grove, unless a setting has ever been changed.
pub async fn seed_theme(database: &Database) -> Result<(), Error> {
    let changes: ShopChanges = json::from_slice(include_bytes!("settings/demo_theme.json")).map_err(Error::internal)?;
    database
        .write(move |tx| {
            Box::pin(async move {
                let stored = repository::lock(tx).await?;
                if stored.revision > 0 {
                    return Ok(());
                }
                repository::save(tx, &stored.changed(changes, &Shop::default())?).await
            })
        })
        .await
}

/// Applies a change of the translations to this process's settings, unless they lack another change too.
pub(crate) async fn refresh_translations(database: &Database, current: &CurrentShop) -> Result<(), Error> {
    let (stored, known) = (stored_settings(database).await?, current.get());
    if known.revision + 1 == stored.revision {
        current.set(stored.shop(&known)?);
    }
    Ok(())
}

#[async_methods]
impl SettingsApi for ShopSettings {
    async fn shop(&self, _caller: &Caller) -> Result<Shop, Error> {
        self.read().await
    }

    async fn update_shop(&self, caller: &Caller, changes: ShopChanges) -> Result<Shop, Error> {
        // Test mode lets the demo admin, whose password is public, log in again.
        if changes.demo_removed.is_some() || changes.live == Some(false) {
            caller.admin()?;
        }
        validate(&changes)?;
        let (known, of_home) = (self.current.get(), changes.home.as_ref().and_then(|home| home.image_url.as_deref()));
        uploads::check(&*self.products, &known, "logo_url", changes.logo_url.as_deref()).await?;
        uploads::check(&*self.products, &known, "home.image_url", of_home).await?;
        let operation = Operation::new(SettingsClient::UPDATE_SHOP, caller, None, &changes)?;
        let (actor, defaults) = (caller.actor()?, self.defaults.clone());
        let shop: Shop = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let before = repository::lock(tx).await?;
                let after = before.changed(changes, &defaults)?;
                let (old, new) = (before.shop(&defaults)?, after.shop(&defaults)?);
                fonts::keep(tx, &old.theme, &new.theme).await?;
                repository::save(tx, &after).await?;
                let operator = Operator { actor, reason: Some(model::describe(&old, &new)?) };
                operator.record(tx, UPDATE_SHOP, Subject::new(Uuid::nil())).await?;
                Ok(new)
            })
        })
        .await?;
        self.current.set(shop.clone());
        Ok(shop)
    }

    async fn upload_font(&self, caller: &Caller, font: FontFile) -> Result<UploadedFont, Error> {
        validate(&font)?;
        let (bytes, extension) = fonts::decode(&font)?;
        let operation = Operation::new(SettingsClient::UPLOAD_FONT, caller, None, &font)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(fonts::save(tx, bytes, extension))).await
    }

    async fn get_font(&self, _caller: &Caller, file: &str) -> Result<FontFile, Error> {
        fonts::read(&self.database.read().await?, file).await
    }
}
