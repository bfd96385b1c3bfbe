//! The operations on the settings.

use std::time::Duration;

use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Client, Error};

use crate::{Shop, ShopChanges};

/// A font in WOFF2 or WOFF format.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct FontFile {
    /// The WOFF2 or WOFF file in Base64; up to 500 kB before encoding.
    #[garde(length(chars, max = 682_668))]
    pub content_base64: String,
}

/// A stored font.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct UploadedFont {
    /// The path for a theme, at which the gateway serves the font.
    pub url: String,
}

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

    /// Stores a font for the theme ({access}). It is deleted when the settings have not named it for a day.
    #[post("/fonts", staff(SettingsWrite))]
    async fn upload_font(&self, caller: &Caller, font: FontFile) -> Result<UploadedFont, Error>;

    /// Reads an uploaded font.
    #[get("/fonts/{file}", public)]
    async fn get_font(&self, caller: &Caller, #[param(String, max_length = 70)] file: &str) -> Result<FontFile, Error>;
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
