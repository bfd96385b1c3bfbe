//! GraphQL types for custom fields.

use chrono::Utc;
use domain::{FieldType, Language, Metadata};
use gateway_core::errors::fault;
use graphql::{Date, Decimal, SimpleObject};
use shop_settings::{FieldOwner, Shop, Weekday};

use crate::scope::Scope;

/// A custom field: the type and label of a metadata key.
#[derive(SimpleObject)]
pub struct FieldDefinition {
    /// The kind of object that has the field.
    owner: FieldOwner,
    /// The metadata key that holds the values.
    key: String,
    /// The type of the values.
    #[graphql(name = "type")]
    kind: FieldType,
    /// The name that people see.
    label: String,
    /// Maximum number of characters of a text.
    max_length: Option<u32>,
    /// The lowest number.
    min: Option<Decimal>,
    /// The highest number.
    max: Option<Decimal>,
    /// The values of a CHOICE. If empty, all values pass.
    choices: Vec<String>,
    /// The text to show for each of the choices.
    choice_labels: Vec<String>,
    /// Whether the product page shows the public value; for an order, its page, emails and packing slip.
    visible: bool,
    /// Whether the storefront offers a filter.
    filterable: bool,
    /// Whether checkout asks for the value.
    ask_at_checkout: bool,
    /// Whether checkout needs a value, or a ticked box.
    required: bool,
    /// Whether invoices state the value as the buyer's reference.
    buyer_reference: bool,
    /// The weekdays that checkout refuses for a DATE.
    excluded_weekdays: Vec<Weekday>,
    /// The lead time of a DATE at checkout, in days.
    lead_days: Option<u32>,
    /// The first DATE that checkout accepts today; null without a lead time.
    earliest_date: Option<Date>,
}

impl FieldDefinition {
    /// Converts a definition, with its labels in `language`.
    pub fn new(shop: &Shop, language: Option<Language>, field: &shop_settings::FieldDefinition) -> Self {
        let limits = field.limits.clone();
        FieldDefinition {
            owner: field.owner,
            key: field.key.clone(),
            kind: field.kind,
            label: shop.translate(language, &field.label).to_owned(),
            max_length: limits.max_length,
            min: limits.min.map(Decimal),
            max: limits.max.map(Decimal),
            choice_labels: limits.choices.iter().map(|choice| shop.translate(language, choice).to_owned()).collect(),
            choices: limits.choices,
            visible: field.visible,
            filterable: field.filterable,
            ask_at_checkout: field.ask_at_checkout,
            required: field.required,
            buyer_reference: field.buyer_reference,
            excluded_weekdays: field.excluded_weekdays.clone(),
            lead_days: field.lead_days,
            earliest_date: field.earliest_date(shop, Utc::now()),
        }
    }
}

/// An order's value of a custom field.
#[derive(SimpleObject)]
pub struct OrderField {
    /// The metadata key.
    key: String,
    /// The field's translated label.
    label: String,
    /// The field's type; TEXT if the value does not fit the definition.
    #[graphql(name = "type")]
    kind: FieldType,
    /// The stored value.
    value: String,
    /// The value, translated if it is a choice.
    text: String,
}

impl OrderField {
    /// Returns the visible fields in an order's public metadata.
    pub fn list(scope: &Scope, metadata: &Metadata) -> graphql::Result<Vec<OrderField>> {
        let convert = |field: shop_settings::OrderField<'_>| OrderField {
            key: field.key.to_owned(),
            label: field.label.to_owned(),
            kind: field.kind,
            value: field.value.to_owned(),
            text: field.text.to_owned(),
        };
        Ok(scope
            .shop()
            .map_err(fault)?
            .order_fields(scope.caller.language, metadata)
            .into_iter()
            .map(convert)
            .collect())
    }
}
