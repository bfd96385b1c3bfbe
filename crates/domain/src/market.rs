//! The country and currency that select a shopper's prices.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Currency;

/// The country and currency that select a shopper's price lists. The default is the shop's base market.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
pub struct Market {
    /// Two-letter country code in upper case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("CH"), max_length = 2)]
    pub country_code: Option<String>,
    /// The chosen currency; absent for the country's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, examples("CHF"), pattern = "^[A-Z]{3}$")]
    pub currency: Option<Currency>,
}

impl Market {
    /// Returns whether neither a country nor a currency is set.
    pub fn is_default(&self) -> bool {
        self.country_code.is_none() && self.currency.is_none()
    }
}
