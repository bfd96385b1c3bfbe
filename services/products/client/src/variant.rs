//! Value types of a variant: options, stock policy, net content and past prices.

use chrono::{DateTime, Utc};
use domain::{Money, ProductId};
use openapi::ToSchema;
use rust_decimal::{Decimal, RoundingStrategy};
use serde::{Deserialize, Serialize};

use crate::rules::{MAX_OPTIONS, is_label};

/// One choice that distinguishes a variant, such as Size: M.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ProductOptionInput")]
pub struct ProductOption {
    /// The option's name, such as Size; 1 to 255 characters.
    #[schema(min_length = 1, max_length = 255)]
    pub name: String,
    /// The variant's value, such as M; 1 to 255 characters.
    #[schema(min_length = 1, max_length = 255)]
    pub value: String,
}

impl ProductOption {
    /// An option with its value.
    pub fn new(name: impl Into<String>, value: impl Into<String>) -> ProductOption {
        ProductOption { name: name.into(), value: value.into() }
    }
}

pub(crate) fn are_options(options: &[ProductOption], (): &()) -> garde::Result {
    are_option_names(options.iter().map(|option| option.name.as_str()))?;
    options.iter().try_for_each(|option| is_label(&option.value, &()))
}

pub(crate) fn are_option_names<'a>(names: impl ExactSizeIterator<Item = &'a str>) -> garde::Result {
    if names.len() > MAX_OPTIONS {
        return Err(garde::Error::new(format!("must be at most {MAX_OPTIONS} options")));
    }
    let mut seen = Vec::new();
    for name in names {
        is_label(name, &())?;
        if seen.contains(&name.to_lowercase()) {
            return Err(garde::Error::new(format!("must not name the option {name} twice")));
        }
        seen.push(name.to_lowercase());
    }
    Ok(())
}

/// Whether and how soon a variant can be bought.
#[derive(Debug, Clone, Copy, PartialEq, Eq, graphql::Enum)]
pub enum Availability {
    /// The smallest quantity that is sold is in stock, or the stock is not tracked.
    InStock,
    /// It can be bought, and ships when more stock arrives.
    Backorder,
    /// It cannot be bought now.
    SoldOut,
}

/// Whether stock limits the sales of a variant.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named,
)]
#[serde(rename_all = "snake_case")]
pub enum StockPolicy {
    /// Stock is counted, and sales stop at zero.
    #[default]
    Tracked,
    /// Stock is not counted: orders neither need nor change it.
    Untracked,
    /// Stock is counted, and sales continue when it runs out.
    Backorder,
}

/// The quantity in one unit of a variant, such as 750 ml.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NetContent {
    /// A decimal number from 0.001 to 1,000,000.
    #[serde(with = "decimal_text")]
    #[schema(value_type = String, example = "750", pattern = r"^[0-9]*\.?[0-9]*$")]
    pub amount: Decimal,
    /// The unit of the amount.
    pub unit: ContentUnit,
}

/// The quantity in one unit of a variant, such as 750 ml.
#[derive(graphql::InputObject)]
struct NetContentInput {
    /// The amount, from 0.001 to 1,000,000.
    amount: graphql::Decimal,
    /// The unit of the amount.
    unit: ContentUnit,
}

graphql::input_as!(NetContent => NetContentInput, |NetContentInput { amount, unit }| {
    let invalid = |_| graphql::input::InputError::invalid("must be a decimal number").of("amount");
    Ok(NetContent { amount: amount.0.parse().map_err(invalid)?, unit })
});

/// A unit of net content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ContentUnit {
    /// Grams.
    G,
    /// Kilograms.
    Kg,
    /// Millilitres.
    Ml,
    /// Litres.
    L,
    /// Metres.
    M,
    /// Square metres.
    #[graphql(name = "M2")]
    M2,
    /// Items in a pack.
    Item,
}

impl NetContent {
    /// The price per kilogram, litre, metre, square metre or item, rounded half up. `None` if it is not representable.
    pub fn unit_price(self, price: Money) -> Option<(Money, ContentUnit)> {
        let (per_base_unit, unit) = match self.unit {
            ContentUnit::G => (Decimal::ONE_THOUSAND, ContentUnit::Kg),
            ContentUnit::Ml => (Decimal::ONE_THOUSAND, ContentUnit::L),
            unit => (Decimal::ONE, unit),
        };
        let exact = price.decimal().checked_mul(per_base_unit)?.checked_div(self.amount)?;
        let rounded = exact.round_dp_with_strategy(price.currency().digits(), RoundingStrategy::MidpointAwayFromZero);
        Some((Money::from_decimal(rounded, price.currency()).ok()?, unit))
    }
}

pub(crate) fn is_content(content: &NetContent, (): &()) -> garde::Result {
    if (Decimal::new(1, 3)..=Decimal::from(1_000_000)).contains(&content.amount) {
        Ok(())
    } else {
        Err(garde::Error::new("must have an amount from 0.001 to 1000000"))
    }
}

mod decimal_text {
    use rust_decimal::Decimal;
    use serde::{Deserialize, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(number: &Decimal, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&number.normalize())
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Decimal, D::Error> {
        Decimal::from_str_exact(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}

/// A price at which a variant was on sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PastPrice {
    /// The variant.
    #[graphql(skip)]
    pub product_id: ProductId,
    /// The price.
    pub price: Money,
    /// When the price was changed or the variant was unpublished.
    pub ended_at: DateTime<Utc>,
}
