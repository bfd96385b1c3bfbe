//! Details of a variant: options, stock policy, net content and past prices.

use std::collections::BTreeMap;

use domain::Money;
use graphql::{Decimal, SimpleObject};
use products_client::ContentUnit;

/// One choice that distinguishes a variant, such as Size: M.
#[derive(Debug, SimpleObject)]
pub struct ProductOption {
    /// The option's name, 1 to 255 characters.
    pub name: String,
    /// The variant's value, 1 to 255 characters.
    pub value: String,
    /// The option's name in the request's language.
    pub label: String,
    /// The value in the request's language.
    pub value_label: String,
}

/// Returns the translation of an option's name or value, or else the stored text.
pub fn label(labels: &BTreeMap<String, String>, stored: &str) -> String {
    labels.get(stored).map_or(stored, String::as_str).to_owned()
}

/// The quantity in one unit of a variant, such as 750 ml.
#[derive(Debug, SimpleObject)]
pub struct NetContent {
    /// The amount, from 0.001 to 1,000,000.
    pub amount: Decimal,
    /// The unit of the amount.
    pub unit: ContentUnit,
}

/// The price per kilogram, litre, metre, square metre or item.
#[derive(Debug, SimpleObject)]
pub struct UnitPrice {
    /// The price of one unit, rounded half up.
    pub price: Money,
    /// KG, L, M, M2 or ITEM.
    pub unit: ContentUnit,
}
