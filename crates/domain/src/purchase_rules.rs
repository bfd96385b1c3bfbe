//! The terms on which a variant is bought, and the inputs that shoppers fill in. See ADR 75.

use std::collections::BTreeMap;
use std::error::Error;

use chrono::NaiveDate;
use graphql::InputObject;
use json::Json;
use postgres_types::{FromSql, Type, accepts};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    Currency, ExchangeRates, FieldLimits, FieldType, GIFT_RECIPIENT_EMAIL, Language, Metadata, MetadataError, Money,
    MoneyError,
};

/// The terms on which a variant is bought, apart from its price.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PurchaseRules {
    /// The inputs that shoppers fill in. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<ProductInput>,
    /// The quantities that a cart may have; absent if any will do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quantity: Option<QuantityRule>,
    /// True if buyers get files. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// True if shoppers can return the variant only if it is damaged, wrong or not as described. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
}

impl PurchaseRules {
    /// Returns whether the variant has no special terms.
    pub fn is_empty(&self) -> bool {
        *self == PurchaseRules::default()
    }
}

impl<'a> FromSql<'a> for PurchaseRules {
    fn from_sql(ty: &Type, raw: &'a [u8]) -> Result<Self, Box<dyn Error + Sync + Send>> {
        Json::<Self>::from_sql(ty, raw).map(|json| json.0)
    }

    fn from_sql_null(_: &Type) -> Result<Self, Box<dyn Error + Sync + Send>> {
        Ok(Self::default())
    }

    accepts!(JSONB);
}

/// The quantities of a variant that a shopper can order, counted over all its lines in a cart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct QuantityRule {
    /// The smallest quantity.
    pub min: u32,
    /// The largest quantity in one order, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max: Option<u32>,
    /// Quantities must be multiples of this.
    pub step: u32,
}

/// An input that shoppers fill in, such as an engraving. Its value is in the line's metadata.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[graphql(input_name = "InputDefinitionInput")]
pub struct ProductInput {
    /// The key of its value in a line's metadata: 1 to 100 characters.
    #[schema(examples("engraving"), min_length = 1, max_length = 100)]
    pub key: String,
    /// The name that shoppers see: 1 to 100 characters.
    #[schema(examples("Engraving"), min_length = 1, max_length = 100)]
    pub label: String,
    /// Any type except rich text and page.
    #[serde(rename = "type")]
    #[graphql(name = "type")]
    pub kind: FieldType,
    /// Whether it must be filled in, or ticked; by default false.
    #[serde(default)]
    pub required: bool,
    /// Limits of the value.
    #[serde(default)]
    #[graphql(flatten)]
    pub limits: FieldLimits,
    /// Added to the unit price if the input is filled in; absent if it is free. In the product's currency, and not for
    /// gift cards.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surcharge: Option<Money>,
    /// The translated choices. Only in responses, and absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(read_only, max_items = 100)]
    #[graphql(skip)]
    pub choice_labels: Vec<ChoiceLabel>,
}

/// The translation of a choice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ChoiceLabel {
    /// The choice as it is stored.
    #[schema(examples("Blue"), max_length = 2000)]
    pub value: String,
    /// The choice in the shopper's language.
    #[schema(examples("Blau"), max_length = 2000)]
    pub label: String,
}

impl ChoiceLabel {
    /// Returns the label of `value`, or else `value`.
    pub fn of<'a>(labels: &'a [ChoiceLabel], value: &'a str) -> &'a str {
        labels.iter().find(|choice| choice.value == value).map_or(value, |choice| &choice.label)
    }
}

impl ProductInput {
    /// Maximum number of inputs of a product.
    pub const MAX: usize = 20;
    const MAX_SURCHARGE_MINOR: i64 = 499_999_999;

    /// Checks the inputs of a product that is priced in `currency`.
    pub fn check_all(inputs: &[ProductInput], currency: Currency) -> Result<(), MetadataError> {
        if inputs.len() > Self::MAX {
            return Err(MetadataError {
                field: "inputs".into(),
                message: format!("must have at most {} entries", Self::MAX),
            });
        }
        let is_line =
            |text: &str| !text.trim().is_empty() && text.chars().count() <= 100 && !text.contains(char::is_control);
        let most = Money::from_minor(Self::MAX_SURCHARGE_MINOR, currency).expect("the limit is a valid amount");
        let range = format!("must be from {} to {most}", Money::zero(currency));
        for (at, input) in inputs.iter().enumerate() {
            let (part, rule) = if !is_line(&input.key) || !is_line(&input.label) {
                (if is_line(&input.key) { "label" } else { "key" }, "must be one line of 1 to 100 characters")
            } else if inputs[..at].iter().any(|other| other.key == input.key) {
                ("key", "must not appear twice")
            } else if matches!(input.kind, FieldType::RichText | FieldType::Page) {
                ("type", "must be text, number, boolean, date or choice")
            } else if input
                .surcharge
                .is_some_and(|it| it.currency() != currency || !(0..=most.minor()).contains(&it.minor()))
            {
                ("surcharge", range.as_str())
            } else if input.kind == FieldType::Choice && input.limits.choices.is_empty() {
                ("choices", "must not be empty")
            } else if !input.choice_labels.is_empty() {
                ("choice_labels", "is read-only; translate the product instead")
            } else if let Err(broken) = input.limits.check(input.kind) {
                broken
            } else {
                continue;
            };
            return Err(MetadataError { field: format!("inputs[{at}].{part}"), message: rule.to_owned() });
        }
        Ok(())
    }

    /// Checks a line's metadata, and returns it without blank inputs and unticked boxes. Errors name the request's `field`.
    pub fn accept(inputs: &[ProductInput], field: &str, metadata: &Metadata) -> Result<Metadata, MetadataError> {
        for input in inputs {
            input.check(metadata).map_err(|rule| MetadataError {
                field: field.to_owned(),
                message: format!("{} ({}) {rule}", input.label, input.key),
            })?;
        }
        let is_kept = |key: &str| inputs.iter().all(|input| input.key != key || input.value(metadata).is_some());
        Ok(metadata.items().iter().filter(|item| is_kept(&item.key)).map(|item| (&item.key, &item.value)).collect())
    }

    fn check(&self, metadata: &Metadata) -> Result<(), String> {
        match self.value(metadata) {
            Some(value) if self.key == GIFT_RECIPIENT_EMAIL && !is_email_address(value.trim()) => {
                Err("must be an email address, such as ada@example.com".to_owned())
            }
            Some(value) => self.kind.check(&self.limits, value),
            None if self.required => Err("is required".to_owned()),
            None => Ok(()),
        }
    }

    fn value<'a>(&self, metadata: &'a Metadata) -> Option<&'a str> {
        metadata.get(&self.key).filter(|value| self.kind.is_filled(value))
    }

    /// Returns the input with its surcharge in `currency`. Without a rate, the surcharge keeps its own currency.
    #[must_use]
    pub fn converted(&self, rates: &ExchangeRates, currency: Currency) -> ProductInput {
        let surcharge = self.surcharge.filter(|amount| !amount.is_zero());
        ProductInput { surcharge: surcharge.map(|own| rates.convert(own, currency).unwrap_or(own)), ..self.clone() }
    }
}

/// garde alone accepts stray dots, and a domain without any.
fn is_email_address(text: &str) -> bool {
    let is_deliverable = |(local, domain): (&str, &str)| !local.split('.').any(str::is_empty) && domain.contains('.');
    garde::rules::email::parse_email(text).is_ok() && text.split_once('@').is_some_and(is_deliverable)
}

/// The current surcharge of one input.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Surcharge {
    /// The input's key.
    #[schema(examples("engraving"))]
    pub key: String,
    /// The amount per unit.
    pub amount: Money,
}

impl Surcharge {
    /// Returns the [converted](ProductInput::converted) surcharges of a product's inputs.
    pub fn of(inputs: &[ProductInput], rates: &ExchangeRates, currency: Currency) -> Vec<Surcharge> {
        let converted = inputs.iter().map(|input| input.converted(rates, currency));
        converted.filter_map(|input| Some(Surcharge { amount: input.surcharge?, key: input.key })).collect()
    }
}

/// An input that a line has filled in. Its value may be personal, so only the line's metadata has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LineInput {
    /// The metadata key.
    #[schema(examples("engraving"))]
    pub key: String,
    /// The name that the shopper saw.
    #[schema(examples("Engraving"))]
    pub label: String,
    /// The type of the value.
    #[serde(rename = "type")]
    pub kind: FieldType,
    /// The input's part of the unit price; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surcharge: Option<Money>,
    /// The translated choices. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choice_labels: Vec<ChoiceLabel>,
}

/// An entry of a line's metadata, as people read it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineDetail<'a> {
    /// The metadata key.
    pub key: &'a str,
    /// The stored value.
    pub value: &'a str,
    /// The input's label, or else the key.
    pub label: &'a str,
    /// The formatted value.
    pub text: String,
    /// The input, if the key is one.
    pub input: Option<&'a LineInput>,
}

impl LineInput {
    /// Returns those of a product's inputs that `metadata` fills in.
    pub fn filled(inputs: impl IntoIterator<Item = ProductInput>, metadata: &Metadata) -> Vec<LineInput> {
        let of_line = |ProductInput { key, label, kind, surcharge, choice_labels, .. }| LineInput {
            key,
            label,
            kind,
            surcharge,
            choice_labels,
        };
        inputs.into_iter().filter(|input| input.value(metadata).is_some()).map(of_line).collect()
    }

    /// Adds the surcharges to a price. Errors: one of them is in another currency.
    pub fn added_to(inputs: &[LineInput], price: Money) -> Result<Money, MoneyError> {
        inputs.iter().filter_map(|input| input.surcharge).try_fold(price, Money::plus)
    }

    /// Returns a line's price without its surcharges.
    pub fn taken_from(inputs: &[LineInput], price: Money) -> Money {
        inputs.iter().filter_map(|input| input.surcharge).try_fold(price, Money::minus).unwrap_or(price)
    }

    /// Takes the labels of a product's translated inputs.
    pub fn translate(inputs: &mut [LineInput], translated: &[ProductInput]) {
        for input in inputs {
            if let Some(other) = translated.iter().find(|other| other.key == input.key) {
                (input.label, input.choice_labels) = (other.label.clone(), other.choice_labels.clone());
            }
        }
    }

    /// Returns the entries of a line's metadata: first the inputs in their order, and then the rest.
    pub fn details<'a>(inputs: &'a [LineInput], metadata: &'a Metadata, language: Language) -> Vec<LineDetail<'a>> {
        let mut details = BTreeMap::new();
        for item in metadata.items() {
            let (key, value) = (item.key.as_str(), item.value.as_str());
            let position = inputs.iter().position(|input| input.key == key).unwrap_or(inputs.len());
            let input = inputs.get(position);
            let (label, text) = match input {
                Some(input) => (input.label.as_str(), input.text(value, language)),
                None => (key, value.to_owned()),
            };
            details.insert((position, key), LineDetail { key, value, label, text, input });
        }
        details.into_values().collect()
    }

    fn text(&self, value: &str, language: Language) -> String {
        match (self.kind, value.parse::<NaiveDate>()) {
            (FieldType::Boolean, _) if value == "true" => language.text("Yes").to_owned(),
            (FieldType::Number, _) => value.replace('.', language.decimal_separator()),
            (FieldType::Date, Ok(day)) => day.format(&language.formats().document_date).to_string(),
            _ => ChoiceLabel::of(&self.choice_labels, value).to_owned(),
        }
    }
}

/// The quantities that a shopper can order. Each number is from 1 to 999, and a multiple of the step.
#[derive(InputObject)]
struct QuantityRuleInput {
    /// The smallest quantity. Default: the step.
    min: Option<i32>,
    /// The largest quantity in one order. Default: none.
    max: Option<i32>,
    /// Quantities must be multiples of this. Default: 1.
    step: Option<i32>,
}

graphql::input_as!(QuantityRule => QuantityRuleInput, |QuantityRuleInput { min, max, step }| {
    // Validation refuses a negative number as too large, and states the range.
    let [min, max, step] = [min, max, step].map(|number| number.map(i32::cast_unsigned));
    Ok(QuantityRule { min: min.or(step).unwrap_or(1), max, step: step.unwrap_or(1) })
});

#[cfg(test)]
mod tests {
    use super::*;

    fn input(key: &str, kind: FieldType) -> ProductInput {
        ProductInput { key: key.to_owned(), label: key.to_uppercase(), kind, ..ProductInput::default() }
    }

    #[test]
    fn an_invalid_definition_is_named_by_its_position() {
        let (euro, yen) = ("EUR".parse().unwrap(), "JPY".parse().unwrap());
        let costing = |minor, currency| ProductInput {
            surcharge: Money::from_minor(minor, currency).ok(),
            ..input("b", FieldType::Text)
        };
        for (second, part) in [
            (input("a", FieldType::Date), "key"),
            (input(" ", FieldType::Text), "key"),
            (input("b", FieldType::RichText), "type"),
            (input("b", FieldType::Choice), "choices"),
            (costing(-1, euro), "surcharge"),
            (costing(100, yen), "surcharge"),
        ] {
            let error = ProductInput::check_all(&[input("a", FieldType::Text), second], euro).unwrap_err();
            assert_eq!(error.field, format!("inputs[1].{part}"));
        }
    }

    #[test]
    fn blank_inputs_are_dropped_and_the_others_come_before_plain_metadata() {
        let inputs = [input("z", FieldType::Text), input("b", FieldType::Boolean), input("c", FieldType::Number)];
        let given = Metadata::from_iter([("a", "false"), ("b", "false"), ("c", " "), ("z", "Ada")]);
        let metadata = ProductInput::accept(&inputs, "metadata", &given).unwrap();
        let filled = LineInput::filled(inputs, &metadata);
        let details = LineInput::details(&filled, &metadata, Language::default());
        assert_eq!(Vec::from_iter(details.iter().map(|it| (it.label, it.value))), [("Z", "Ada"), ("a", "false")]);
    }
}
