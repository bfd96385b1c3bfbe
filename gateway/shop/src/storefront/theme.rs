//! GraphQL types of the theme and the password page.

use gateway_core::errors::or_null;
use graphql::{Context, Object, SimpleObject};
use service::Permission;
use shop_settings::{CornerStyle, FontPair};

use crate::scope::Scope;

/// The storefront's appearance.
#[derive(SimpleObject)]
pub struct Theme {
    /// The fonts of headings and text.
    fonts: FontPair,
    /// The corners of buttons, fields and images.
    corners: CornerStyle,
    /// The text of the bar above the header.
    announcement: Option<String>,
    /// The link of the bar above the header.
    announcement_url: Option<String>,
    /// The merchant's style sheet for the storefront.
    custom_css: Option<String>,
}

impl From<shop_settings::Theme> for Theme {
    fn from(theme: shop_settings::Theme) -> Theme {
        let shop_settings::Theme { fonts, corners, announcement, announcement_url, custom_css } = theme;
        Theme { fonts, corners, announcement, announcement_url, custom_css }
    }
}

/// The settings of the password page.
pub struct PasswordPage<'a>(pub &'a shop_settings::PasswordPage);

/// The page that hides the storefront from the public.
#[Object]
impl PasswordPage<'_> {
    /// Whether visitors need the password. Without it, requests for the catalogue fail with STOREFRONT_LOCKED.
    fn enabled(&self) -> bool {
        self.0.enabled
    }

    /// The text for visitors.
    fn message(&self) -> Option<&str> {
        self.0.message.as_deref()
    }

    /// The password (SETTINGS_READ).
    fn password(&self, ctx: &Context<'_>) -> Option<&str> {
        or_null(ctx, Scope::of(ctx).caller.require(Permission::SettingsRead)).and(self.0.password.as_deref())
    }
}
