//! The operations on the settings.

use std::time::Duration;

use service::{Caller, Client, Error};

use crate::{Shop, ShopChanges};

/// Reads and changes the shop settings.
#[service::api(client = SettingsClient, tag = "shop")]
pub trait SettingsApi: Send + Sync {
    /// Returns the shop settings ({access}).
    #[get("/shop", staff(SettingsRead), id = "get_shop")]
    async fn shop(&self, caller: &Caller) -> Result<Shop, Error>;

    /// Changes the given shop settings ({access}).
    // Errors: 422 for an invalid setting, 409 `settings_changed` if `expected_revision` is outdated,
    // 404 for the removal of an unknown custom field.
    #[patch("/shop", staff(SettingsWrite), errors(404, 409))]
    async fn update_shop(&self, caller: &Caller, changes: ShopChanges) -> Result<Shop, Error>;
}

service::client! {
    /// Calls the cart service, which stores the settings.
    SettingsClient, "cart"
}

impl SettingsClient {
    /// How often each process reads the settings.
    pub const POLL_INTERVAL: Duration = Duration::from_secs(1);

    /// Returns the time until all services normally have a change: none if they share this process.
    pub fn propagation_delay(&self) -> Duration {
        if matches!(self.0, Client::Http(_)) { Self::POLL_INTERVAL * 3 / 2 } else { Duration::ZERO }
    }
}
