//! Money in the protocol, which has the field names of the GraphQL API.

use domain::Money;
use openapi::ToSchema;
use serde::{Serialize, Serializer};

/// An exact amount of money.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Amount {
    /// A decimal string with at most the currency's decimal places.
    #[schema(example = "4.90", pattern = r"^[0-9]+(\.[0-9]+)?$")]
    amount: String,
    /// ISO 4217 code.
    #[schema(example = "EUR", pattern = "^[A-Z]{3}$")]
    currency_code: String,
}

impl Amount {
    pub fn write<S: Serializer>(money: &Money, serializer: S) -> Result<S::Ok, S::Error> {
        Amount { amount: money.amount(), currency_code: money.currency().into() }.serialize(serializer)
    }

    pub fn write_optional<S: Serializer>(money: &Option<Money>, serializer: S) -> Result<S::Ok, S::Error> {
        match money {
            Some(money) => Amount::write(money, serializer),
            None => serializer.serialize_none(),
        }
    }
}
