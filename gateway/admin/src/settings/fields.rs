//! The definitions of custom fields.

use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use gateway_shop::settings::fields::FieldDefinition;
use graphql::{Context, Object, Result};
use service::{Caller, Error, Permission};
use shop_settings::{FieldKey, FieldOwner, SettingsApi, SettingsClient, ShopChanges};

/// Custom field queries.
#[derive(Default)]
pub struct FieldQueries;

#[Object]
impl FieldQueries {
    /// The custom fields, untranslated and in the order of their definition (SETTINGS_READ, or any other permission).
    fn field_definitions(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Only the fields of this kind of object.")] owner: Option<FieldOwner>,
    ) -> Result<Vec<FieldDefinition>> {
        let scope = Scope::of(ctx);
        if !scope.caller.is_staff() {
            scope.caller.require(Permission::SettingsRead).map_err(fault)?;
        }
        let shop = scope.shop().map_err(fault)?;
        let fields = shop.fields.iter().filter(|field| owner.is_none_or(|owner| field.owner == owner));
        Ok(fields.map(|field| FieldDefinition::new(&shop, None, field)).collect())
    }
}

/// Custom field mutations.
#[derive(Default)]
pub struct FieldMutations;

#[mutations]
impl FieldMutations {
    /// Gives a metadata key a type and a label, or replaces its definition (SETTINGS_WRITE). Stored values stay as they
    /// are. New values are checked, in the public and in the private list.
    #[mutation(SettingsClient::UPDATE_SHOP, returns(field = "The saved definition"))]
    async fn define_field(
        scope: &Scope,
        caller: &Caller,
        input: shop_settings::FieldDefinition,
    ) -> Result<FieldDefinition, Error> {
        let field = shop_settings::FieldDefinition { label: input.label.trim().to_owned(), ..input };
        let defined = FieldDefinition::new(&*scope.shop()?, None, &field);
        Box::pin(save(scope, caller, ShopChanges { define_fields: vec![field], ..ShopChanges::default() })).await?;
        Ok(defined)
    }

    /// Removes the definition of a custom field (SETTINGS_WRITE). Its values stay as metadata.
    #[mutation(SettingsClient::UPDATE_SHOP, returns(removed_key = "The key of the removed definition"))]
    async fn remove_field(scope: &Scope, caller: &Caller, input: FieldKey) -> Result<String, Error> {
        let key = input.key.clone();
        Box::pin(save(scope, caller, ShopChanges { remove_fields: vec![input], ..ShopChanges::default() })).await?;
        Ok(key)
    }
}

/// Waits for the other services, so that the caller's next request is checked against the new definitions.
async fn save(scope: &Scope, caller: &Caller, changes: ShopChanges) -> Result<(), Error> {
    scope.current_shop.set(scope.clients.settings.update_shop(caller, changes).await?);
    tokio::time::sleep(scope.clients.settings.propagation_delay()).await;
    Ok(())
}
