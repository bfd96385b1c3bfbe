//! `checkout.validate`.

use domain::Money;
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::purchase::{Purchase, Shipping};
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Asks whether an order may be placed. Without a valid reply it is refused, unless the merchant chose otherwise.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ValidateCheckout {
    /// The purchase.
    #[serde(flatten)]
    pub purchase: Purchase,
    /// The shipping method; null if nothing is shipped.
    pub shipping: Option<Shipping>,
    /// The payment method, if one is chosen.
    pub payment_method: Option<String>,
    /// The total, with shipping and tax.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub total: Money,
}

/// The reply to `checkout.validate`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Validation {
    /// The reasons to refuse the order, of which the first 20 are shown. An empty list allows it.
    pub errors: Vec<RuleError>,
}

/// A reason to refuse an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RuleError {
    /// Plain text for the shopper. The first 500 characters are shown.
    #[schema(min_length = 1)]
    pub message: String,
}

impl Request for ValidateCheckout {
    const TYPE: &'static str = "checkout.validate";
    const CAPABILITY: Capability = Capability::CheckoutRules;
    type Reply = Validation;

    fn read_reply(&self, reply: &Value) -> Read<Validation> {
        let field = Field::root(reply).get("errors");
        let mut errors = field.list(10_000, |error, _| Ok(RuleError { message: error.get("message").message()? }))?;
        errors.truncate(20);
        Ok(Validation { errors })
    }
}
