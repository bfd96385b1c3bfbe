//! The operations on the settings.

use service::{Caller, Error};

use crate::{Shop, ShopChanges};

/// Reads and changes the shop settings.
#[service::api(client = SettingsClient, tag = "shop")]
pub trait SettingsApi: Send + Sync {
    /// Returns the shop settings ({access}).
    #[get("/shop", staff(SettingsRead), id = "get_shop")]
    async fn shop(&self, caller: &Caller) -> Result<Shop, Error>;

    /// Changes the given shop settings ({access}).
    // Errors: 422 for an invalid setting, 409 `settings_changed` if `expected_revision` is outdated.
    #[patch("/shop", staff(SettingsWrite), errors(409))]
    async fn update_shop(&self, caller: &Caller, changes: ShopChanges) -> Result<Shop, Error>;
}

service::client! {
    /// Calls the cart service, which stores the settings.
    SettingsClient, "cart"
}
