//! The inputs of a product, and their values on the lines of carts and orders.

use cart_client::plain_metadata;
use domain::{ChoiceLabel, FieldType, Language, LineInput, Metadata, Money};
use graphql::{Decimal, SimpleObject};

/// An input that shoppers fill in, such as an engraving. Send its value in the metadata of `addToCart`.
#[derive(SimpleObject)]
pub struct ShopperInput {
    /// The metadata key.
    key: String,
    /// The input's name in the request's language.
    label: String,
    /// The type of the value.
    #[graphql(name = "type")]
    kind: FieldType,
    /// Whether it must be filled in, or ticked.
    required: bool,
    /// Maximum number of characters of a text.
    max_length: Option<u32>,
    /// The lowest number.
    min: Option<Decimal>,
    /// The highest number.
    max: Option<Decimal>,
    /// The values of a choice.
    choices: Vec<String>,
    /// The choices in the request's language, in the same order.
    choice_labels: Vec<String>,
    /// Added to the unit price if the input is filled in. In the shopper's currency, if that has an exchange rate.
    surcharge: Option<Money>,
}

impl From<domain::ProductInput> for ShopperInput {
    fn from(input: domain::ProductInput) -> Self {
        let domain::ProductInput { key, label, kind, required, limits, surcharge, choice_labels } = input;
        Self {
            key,
            label,
            kind,
            required,
            max_length: limits.max_length,
            min: limits.min.map(Decimal),
            max: limits.max.map(Decimal),
            choice_labels: limits
                .choices
                .iter()
                .map(|value| ChoiceLabel::of(&choice_labels, value).to_owned())
                .collect(),
            choices: limits.choices,
            surcharge,
        }
    }
}

/// An entry of a line's public metadata, as people read it.
#[derive(SimpleObject)]
pub struct LineDetail {
    /// The metadata key.
    key: String,
    /// The stored value.
    value: String,
    /// The name of the product's input, or else the key.
    label: String,
    /// The name of the product's input. Any other entry is marked as the customer's, such as Customer note “gift”, so
    /// that it cannot pass for an option that was paid for.
    display_label: String,
    /// The value for display, such as Yes for a ticked box.
    text: String,
    /// The input's part of the unit price; null if it has none.
    surcharge: Option<Money>,
}

/// Converts a line's metadata for a response.
pub fn details(inputs: &[LineInput], metadata: &Metadata, language: Language) -> Vec<LineDetail> {
    let detail = |detail: domain::LineDetail<'_>| LineDetail {
        key: detail.key.to_owned(),
        value: detail.value.to_owned(),
        label: detail.label.to_owned(),
        display_label: plain_metadata::label(&detail, language),
        text: detail.text,
        surcharge: detail.input.and_then(|input| input.surcharge),
    };
    LineInput::details(inputs, metadata, language).into_iter().map(detail).collect()
}
