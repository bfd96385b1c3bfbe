//! The query for the shop settings.

use std::sync::Arc;

use async_graphql::{Context, Object};
use cart_client::translations::ContentTranslationsApi;
use service::Found;
use shop_settings::Shop;

use crate::scope::Scope;
use crate::settings::types::ShopType;

/// Shop settings queries.
#[derive(Default)]
pub struct ShopQueries;

#[Object]
impl ShopQueries {
    /// The shop's settings. With several gateways, a change can take a second to appear.
    async fn shop(&self, ctx: &Context<'_>) -> ShopType {
        ShopType(translated_shop(Scope::of(ctx)).await)
    }
}

/// Returns the settings with their texts in the caller's language. The storefront must load while the cart service is
/// down, so the originals then take their place.
pub async fn translated_shop(scope: &Scope) -> Arc<Shop> {
    let mut shop = scope.shop();
    if scope.caller.language.is_some_and(|language| language != shop.language(None)) {
        match scope.clients.cart.shop_texts(&scope.visitor()).await.found() {
            Ok(texts) => texts.unwrap_or_default().apply(Arc::make_mut(&mut shop)),
            Err(error) => tracing::warn!(?error, "the shop's texts are shown untranslated"),
        }
    }
    shop
}
