//! The query for the shop settings.

use std::sync::Arc;

use gateway_core::errors::{fault, or_null};
use gateway_core::gate::open_settings;
use graphql::{Context, Object};
use shop_settings::Shop;

use crate::scope::Scope;
use crate::settings::fields::FieldDefinition;
use crate::settings::types::ShopType;

/// Shop settings queries.
#[derive(Default)]
pub struct ShopQueries;

#[Object]
impl ShopQueries {
    /// The shop's settings. With several gateways, a change can take a second to appear. A visitor without the
    /// password of the password page gets defaults in place of content, such as `home` and the announcement.
    fn shop(&self, ctx: &Context<'_>) -> graphql::Result<ShopType> {
        let scope = Scope::of(ctx);
        let shop = translated_shop(scope).map_err(fault)?;
        Ok(ShopType(if scope.is_locked_out { Arc::new(open_settings(&shop)) } else { shop }))
    }

    /// The custom fields that checkout asks for, translated. Set their values with `updateCartMetadata`.
    fn checkout_fields(&self, ctx: &Context<'_>) -> graphql::Result<Vec<FieldDefinition>> {
        let (shop, language) = (Scope::of(ctx).shop().map_err(fault)?, Scope::of(ctx).caller.language);
        let asked = shop.fields.iter().filter(|field| field.ask_at_checkout);
        Ok(asked.map(|field| FieldDefinition::new(&shop, language, field)).collect())
    }
}

/// Returns the settings with their texts in the caller's language.
pub fn translated_shop(scope: &Scope) -> Result<Arc<Shop>, service::Error> {
    let shop = scope.shop()?;
    Ok(match shop.foreign_language(scope.caller.language) {
        None => shop,
        language => Arc::new(shop.in_language(language)),
    })
}

/// Translates the name of a discount or tax, or an exemption reason, into the caller's language.
pub fn translated_name(ctx: &Context<'_>, name: Option<&str>) -> Option<String> {
    let scope = Scope::of(ctx);
    let name = name?;
    Some(or_null(ctx, scope.shop())?.translate(scope.caller.language, name).to_owned())
}
