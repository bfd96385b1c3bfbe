//! The mutations of the shop settings.

use std::sync::Arc;

use gateway_core::errors::{UserError, fault, or_null, settle};
use gateway_core::payload;
use gateway_shop::pricing::rates;
use gateway_shop::scope::Scope;
use gateway_shop::settings::types::ShopType;
use graphql::{Context, InputObject, Object, Result, SimpleObject};
use shop_settings::{FontFile, SettingsApi, SettingsClient};

use crate::settings::checklist::Facts;
use crate::settings::demo_changes;
use crate::settings::inputs::UpdateShopInput;

/// The result of `updateShop`.
#[derive(SimpleObject)]
pub struct UpdateShopPayload {
    /// The saved settings; null if there are userErrors.
    shop: Option<ShopType>,
    /// With `live: true`, the parts of the setup that are incomplete, and what others added while the shop was a demo.
    /// The shop is live nevertheless. With a new `minimumOrderValue`, the currencies in which it does not apply.
    /// With new theme colours, those whose contrast is under 4.5:1.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Input for `uploadFont`.
#[derive(InputObject)]
pub struct UploadFontInput {
    /// The WOFF2 or WOFF file in Base64; up to 500 kB before encoding.
    content_base64: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `uploadFont`.
    UploadFontPayload {
        /// The font's path, for a theme; null if there are userErrors.
        url: String
    }
}

/// Shop settings mutations.
#[derive(Default)]
pub struct ShopMutations;

#[Object]
impl ShopMutations {
    /// Changes the given shop settings (SETTINGS_WRITE).
    async fn update_shop(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings to change.")] input: UpdateShopInput,
    ) -> Result<UpdateShopPayload> {
        let scope = Scope::of_mutation(ctx);
        let (before, sets_minimum) = (scope.shop().map_err(fault)?, input.minimum_order_value.is_value());
        let update = async {
            let caller = scope.caller_for(SettingsClient::UPDATE_SHOP, input.idempotency_key.as_deref())?;
            let changes = input.changes()?;
            // Before the change, which revokes a demo admin's token.
            let facts = if changes.live == Some(true) { Some(Facts::gather(scope).await) } else { None };
            let of_demo = demo_changes::warnings(scope, facts.as_ref().and_then(|facts| facts.accounts), &before).await;
            let shop = scope.clients.settings.update_shop(&caller, changes).await?;
            scope.current_shop.set(shop.clone());
            let warnings = facts.map(|facts| facts.setup(&shop).warnings).unwrap_or_default();
            Ok((ShopType(Arc::new(shop)), [warnings, of_demo].concat()))
        };
        let (saved, user_errors) = settle(Box::pin(update).await)?;
        let (shop, warnings) = saved.unzip();
        let mut warnings = Vec::from_iter(warnings.into_iter().flatten().map(|warning| warning.message));
        if let Some(ShopType(shop)) = shop.as_ref().filter(|_| sets_minimum) {
            let missing = or_null(ctx, Box::pin(rates::missing(scope, shop.currency)).await).unwrap_or_default();
            let warning = |other| format!("orders in {other} have no minimum, because no price list has a rate for it");
            warnings.extend(missing.into_iter().map(warning));
        }
        if let Some(theme) = shop.as_ref().map(|shop| &shop.0.theme)
            && (&theme.colors, &theme.dark_colors) != (&before.theme.colors, &before.theme.dark_colors)
        {
            warnings.extend(theme.contrast_warnings());
        }
        Ok(UpdateShopPayload { shop, warnings, user_errors })
    }

    /// Uploads a font for the theme (SETTINGS_WRITE). A font that the settings do not name is deleted after a day.
    async fn upload_font(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The font file.")] input: UploadFontInput,
    ) -> Result<UploadFontPayload> {
        let scope = Scope::of_mutation(ctx);
        let upload = async {
            let caller = scope.caller_for(SettingsClient::UPLOAD_FONT, input.idempotency_key.as_deref())?;
            scope.clients.settings.upload_font(&caller, FontFile { content_base64: input.content_base64 }).await
        };
        UploadFontPayload::new(upload.await.map(|font| font.url))
    }
}
