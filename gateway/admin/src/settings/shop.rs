//! The mutations of the shop settings.

use std::sync::Arc;

use gateway_core::errors::{UserError, or_null};
use gateway_macros::mutations;
use gateway_shop::pricing::rates;
use gateway_shop::scope::Scope;
use gateway_shop::settings::types::ShopType;
use graphql::{Context, SimpleObject};
use service::{Caller, Error};
use shop_settings::{FontFile, SettingsApi, SettingsClient, ShopChanges};

use crate::settings::checklist::Facts;
use crate::settings::demo_changes;

/// The result of `updateShop`.
#[derive(Default, SimpleObject)]
struct UpdateShopPayload {
    /// The saved settings; null if there are userErrors.
    shop: Option<ShopType>,
    /// With `live: true`, the parts of the setup that are incomplete, and what others added while the shop was a demo.
    /// The shop is live nevertheless. With a new `minimumOrderValue`, the currencies in which it does not apply.
    /// With new theme colours, those whose contrast is under 4.5:1.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Shop settings mutations.
#[derive(Default)]
pub struct ShopMutations;

#[mutations]
impl ShopMutations {
    /// Changes the given shop settings (SETTINGS_WRITE). An omitted field keeps its value. Null or "" clears an
    /// optional text.
    #[mutation(SettingsClient::UPDATE_SHOP)]
    async fn update_shop(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: ShopChanges,
    ) -> Result<UpdateShopPayload, Error> {
        let (before, sets_minimum) = (scope.shop()?, matches!(input.minimum_order_value, Some(Some(_))));
        // Before the change, which revokes a demo admin's token.
        let facts = if input.live == Some(true) { Some(Box::pin(Facts::gather(scope)).await) } else { None };
        let of_demo = demo_changes::warnings(scope, facts.as_ref().and_then(|facts| facts.accounts), &before).await;
        let shop = scope.clients.settings.update_shop(caller, input).await?;
        scope.current_shop.set(shop.clone());
        let of_setup = facts.map(|facts| facts.setup(&shop).warnings).unwrap_or_default();
        let mut warnings = Vec::from_iter(of_setup.into_iter().chain(of_demo).map(|warning| warning.message));
        if sets_minimum {
            let missing = or_null(ctx, Box::pin(rates::missing(scope, shop.currency)).await).unwrap_or_default();
            let warning = |other| format!("orders in {other} have no minimum, because no price list has a rate for it");
            warnings.extend(missing.into_iter().map(warning));
        }
        if (&shop.theme.colors, &shop.theme.dark_colors) != (&before.theme.colors, &before.theme.dark_colors) {
            warnings.extend(shop.theme.contrast_warnings());
        }
        Ok(UpdateShopPayload { shop: Some(ShopType(Arc::new(shop))), warnings, user_errors: Vec::new() })
    }

    /// Uploads a font for the theme (SETTINGS_WRITE). A font that the settings do not name is deleted after a day.
    #[mutation(SettingsClient::UPLOAD_FONT, returns(url = "The font's path, for a theme"))]
    async fn upload_font(scope: &Scope, caller: &Caller, input: FontFile) -> Result<String, Error> {
        scope.clients.settings.upload_font(caller, input).await.map(|font| font.url)
    }
}
