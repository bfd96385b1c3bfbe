//! The GraphQL type of the password page.

use gateway_core::errors::or_null;
use graphql::{Context, Object};
use service::Permission;

use crate::scope::Scope;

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
        let scope = Scope::of(ctx);
        let is_known = scope.caller.require(Permission::SettingsRead).and_then(|_| scope.current_shop.with_password());
        or_null(ctx, is_known).and(self.0.password.as_deref())
    }
}
