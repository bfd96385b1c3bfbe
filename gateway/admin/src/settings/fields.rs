//! The definitions of custom fields.

use domain::{FieldLimits, FieldType};
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_shop::scope::Scope;
use gateway_shop::settings::fields::FieldDefinition;
use graphql::{Context, Decimal, InputObject, Object, Result};
use service::{Caller, Error, Permission};
use shop_settings::{FieldKey, FieldOwner, SettingsApi, SettingsClient, ShopChanges, Weekday};

use crate::settings::inputs::count;

/// Input for `defineField`.
#[derive(InputObject)]
pub struct DefineFieldInput {
    /// The kind of object that has the field. Each has at most 50 fields.
    owner: FieldOwner,
    /// The metadata key that holds the values: 1 to 100 characters.
    key: String,
    /// The type of the values.
    #[graphql(name = "type")]
    kind: FieldType,
    /// The name that people see, in the shop's first language: 1 to 100 characters.
    label: String,
    /// Maximum number of characters of a TEXT or RICH_TEXT: 1 to 2,000.
    max_length: Option<i32>,
    /// The lowest NUMBER.
    min: Option<Decimal>,
    /// The highest NUMBER.
    max: Option<Decimal>,
    /// The values of a CHOICE, at most 100. Without any, all values pass.
    choices: Option<Vec<String>>,
    /// Whether the product page shows the public value; for an order, its page, emails and packing slip. True by default.
    visible: Option<bool>,
    /// Whether the storefront offers a filter for a product's field.
    filterable: Option<bool>,
    /// Whether checkout asks for an order's field.
    ask_at_checkout: Option<bool>,
    /// Whether checkout needs a value, or a ticked box. Needs askAtCheckout.
    required: Option<bool>,
    /// Whether invoices state the value as the buyer's reference. For an order's TEXT, NUMBER or CHOICE. The field that
    /// had this role loses it.
    buyer_reference: Option<bool>,
    /// Up to six weekdays that checkout refuses. For a DATE with askAtCheckout.
    excluded_weekdays: Option<Vec<Weekday>>,
    /// The days from today, in the shop's time zone, to the first date that checkout accepts: 0 to 365. For a DATE with
    /// askAtCheckout. Without it, past dates pass too.
    lead_days: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeField`.
#[derive(InputObject)]
pub struct RemoveFieldInput {
    /// The kind of object that has the field.
    owner: FieldOwner,
    /// The field's metadata key.
    key: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `defineField`.
    DefineFieldPayload {
        /// The saved definition; null if there are userErrors.
        field: FieldDefinition
    }
}

payload! {
    /// The result of `removeField`.
    RemoveFieldPayload {
        /// The key of the removed definition; null if there are userErrors.
        removed_key: String
    }
}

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

#[Object]
impl FieldMutations {
    /// Gives a metadata key a type and a label, or replaces its definition (SETTINGS_WRITE). Stored values stay as they
    /// are. New values are checked, in the public and in the private list.
    async fn define_field(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The complete definition.")] input: DefineFieldInput,
    ) -> Result<DefineFieldPayload> {
        let scope = Scope::of_mutation(ctx);
        let define = async {
            let caller = scope.caller_for(SettingsClient::UPDATE_SHOP, input.idempotency_key.as_deref())?;
            let field = shop_settings::FieldDefinition {
                limits: FieldLimits {
                    max_length: count("max_length", input.max_length)?,
                    min: input.min.map(|min| min.0),
                    max: input.max.map(|max| max.0),
                    choices: input.choices.unwrap_or_default(),
                },
                visible: input.visible.unwrap_or(true),
                filterable: input.filterable.unwrap_or_default(),
                ask_at_checkout: input.ask_at_checkout.unwrap_or_default(),
                required: input.required.unwrap_or_default(),
                buyer_reference: input.buyer_reference.unwrap_or_default(),
                excluded_weekdays: input.excluded_weekdays.unwrap_or_default(),
                lead_days: count("lead_days", input.lead_days)?,
                ..shop_settings::FieldDefinition::new(input.owner, &input.key, input.kind, input.label.trim())
            };
            let defined = FieldDefinition::new(&*scope.shop()?, None, &field);
            save(scope, &caller, ShopChanges { define_fields: vec![field], ..ShopChanges::default() })
                .await
                .map(|()| defined)
        };
        DefineFieldPayload::new(Box::pin(define).await)
    }

    /// Removes the definition of a custom field (SETTINGS_WRITE). Its values stay as metadata.
    async fn remove_field(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The field.")] input: RemoveFieldInput,
    ) -> Result<RemoveFieldPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_for(SettingsClient::UPDATE_SHOP, input.idempotency_key.as_deref())?;
            let remove_fields = vec![FieldKey { owner: input.owner, key: input.key.clone() }];
            save(scope, &caller, ShopChanges { remove_fields, ..ShopChanges::default() }).await.map(|()| input.key)
        };
        RemoveFieldPayload::new(Box::pin(remove).await)
    }
}

/// Waits for the other services, so that the caller's next request is checked against the new definitions.
async fn save(scope: &Scope, caller: &Caller, changes: ShopChanges) -> Result<(), Error> {
    scope.current_shop.set(scope.clients.settings.update_shop(caller, changes).await?);
    tokio::time::sleep(scope.clients.settings.propagation_delay()).await;
    Ok(())
}
