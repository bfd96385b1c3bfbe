//! `shipping.rates`.

use domain::{Money, ShippingMethodId};
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::purchase::Purchase;
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Asks for shipping options. Without a valid reply, the shop offers its own methods, unless the app may hide
/// them and lacks `allowOnFailure`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GetShippingRates {
    /// The purchase.
    #[serde(flatten)]
    pub purchase: Purchase,
    /// The shop's own methods for this address, which the reply can hide. Empty unless the app has `hidesMethods`.
    pub methods: Vec<ShopMethod>,
}

/// One of the shop's own shipping methods.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct ShopMethod {
    /// The method's id.
    pub id: ShippingMethodId,
    /// The name, in the shop's first language; null for a zone's default method that has none.
    pub name: Option<String>,
    /// Whether the shopper collects the order.
    pub pickup: bool,
}

/// The reply to `shipping.rates`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShippingRates {
    /// The options, which are offered beside the shop's own methods.
    #[schema(max_items = 50)]
    pub options: Vec<ShippingOption>,
    /// The ids of the request's `methods` that are not offered for this purchase. Other ids have no effect.
    #[schema(max_items = 1000)]
    pub hidden_method_ids: Option<Vec<ShippingMethodId>>,
}

/// A way to ship a purchase.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShippingOption {
    /// Unique in the reply, and the same each time: checkout looks for it in a new reply.
    #[schema(min_length = 1, max_length = 100)]
    pub id: String,
    /// The name for the shopper.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The price, in the request's currency.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub price: Money,
    /// Plain text for the shopper.
    #[schema(max_length = 500)]
    pub description: Option<String>,
    /// The shortest delivery time, in business days.
    #[schema(maximum = 365)]
    pub min_days: Option<u16>,
    /// The longest delivery time, in business days.
    #[schema(maximum = 365)]
    pub max_days: Option<u16>,
}

impl Request for GetShippingRates {
    const TYPE: &'static str = "shipping.rates";
    const CAPABILITY: Capability = Capability::ShippingRates;
    type Reply = ShippingRates;

    fn read_reply(&self, reply: &Value) -> Read<ShippingRates> {
        let options = Field::root(reply).get("options").list(50, |option, earlier: &[ShippingOption]| {
            let price = option.get("price");
            let price = price.as_price(price.money_in(self.purchase.currency_code)?)?;
            let min_days = days(&option.get("minDays"), 0)?;
            Ok(ShippingOption {
                id: option.get("id").unique_text(100, earlier.iter().map(|it| &it.id))?,
                name: option.get("name").text(100)?,
                price,
                description: option.get("description").remark()?,
                min_days,
                max_days: days(&option.get("maxDays"), min_days.unwrap_or(0))?,
            })
        })?;
        let id = |id: &Field<'_>, _: &[ShippingMethodId]| id.parsed("must be a method's id", |text| text.parse().ok());
        let hidden_method_ids = Field::root(reply).get("hiddenMethodIds").optional(|ids| ids.list(1000, id))?;
        Ok(ShippingRates { options, hidden_method_ids })
    }
}

fn days(field: &Field<'_>, min: u16) -> Read<Option<u16>> {
    let days = field.value.as_u64().and_then(|days| u16::try_from(days).ok()).filter(|days| (min..=365).contains(days));
    field.optional(|field| days.ok_or_else(|| field.invalid(&format!("must be a whole number from {min} to 365"))))
}
