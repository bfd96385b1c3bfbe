//! Details of a variant: options, stock policy, net content and past prices.

use std::collections::BTreeMap;

use domain::Money;
use graphql::{Decimal, InputObject, SimpleObject};
use products_client::ContentUnit;
use service::Error;

/// One choice that distinguishes a variant, such as Size: M.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "ProductOptionInput")]
pub struct ProductOption {
    /// The option's name, 1 to 255 characters.
    pub name: String,
    /// The variant's value, 1 to 255 characters.
    pub value: String,
    /// The option's name in the request's language.
    #[graphql(skip_input)]
    pub label: String,
    /// The value in the request's language.
    #[graphql(skip_input)]
    pub value_label: String,
}

/// Returns the translation of an option's name or value, or else the stored text.
pub fn label(labels: &BTreeMap<String, String>, stored: &str) -> String {
    labels.get(stored).map_or(stored, String::as_str).to_owned()
}

/// Converts options to the products service's type.
pub fn service_options(options: &[ProductOption]) -> Vec<products_client::ProductOption> {
    options.iter().map(|option| products_client::ProductOption::new(&option.name, &option.value)).collect()
}

/// The quantity in one unit of a variant, such as 750 ml.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "NetContentInput")]
pub struct NetContent {
    /// The amount, from 0.001 to 1,000,000.
    pub amount: Decimal,
    /// The unit of the amount.
    pub unit: ContentUnit,
}

impl NetContent {
    /// Converts the input. Errors: 422 if a quantity is invalid.
    pub fn content(&self) -> Result<products_client::NetContent, Error> {
        let invalid = |_| Error::invalid("net_content.amount", "invalid", "must be a decimal number");
        Ok(products_client::NetContent { amount: self.amount.0.parse().map_err(invalid)?, unit: self.unit })
    }
}

/// The price per kilogram, litre, metre, square metre or item.
#[derive(Debug, SimpleObject)]
pub struct UnitPrice {
    /// The price of one unit, rounded half up.
    pub price: Money,
    /// KG, L, M, M2 or ITEM.
    pub unit: ContentUnit,
}
