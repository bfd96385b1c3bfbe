//! `label.quote`.

use std::time::Duration;

use domain::Money;
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::labels::{Parcel, Standalone};
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Asks for the services that can carry a parcel, and their prices. It buys nothing. An app that lacks this request
/// replies with status 400. Without a valid reply, staff buy the label without seeing a price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct QuoteLabel {
    /// The parcel.
    #[serde(flatten)]
    pub parcel: Parcel,
}

/// The reply to `label.quote`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LabelServices {
    /// The services, in the order in which staff see them.
    #[schema(max_items = 50)]
    pub services: Vec<OfferedService>,
    /// The id of the service that `label.buy` uses without a `serviceId`, if it is among them.
    #[schema(min_length = 1, max_length = 100)]
    pub default_service_id: Option<String>,
    /// A warning for staff, such as why the purchase will fail.
    #[schema(max_length = 500)]
    pub message: Option<String>,
}

/// A carrier's service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct OfferedService {
    /// Unique in the reply, and the same for every parcel.
    #[schema(min_length = 1, max_length = 100)]
    pub id: String,
    /// The name for staff, with the carrier.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The price of a real label, even for a test, in any currency. Null if it is unknown.
    #[serde(serialize_with = "Amount::write_optional")]
    #[schema(value_type = Option<Amount>)]
    pub price: Option<Money>,
}

impl Request for QuoteLabel {
    const TYPE: &'static str = "label.quote";
    const CAPABILITY: Capability = Capability::Labels;
    const TIMEOUT: Duration = Duration::from_secs(5);
    const MAX_REPLY_KIB: usize = 256;
    const IS_OPTIONAL: bool = true;
    type Reply = LabelServices;

    fn read_reply(&self, reply: &Value) -> Read<LabelServices> {
        Self::read(reply)
    }
}

impl Standalone for QuoteLabel {
    fn read(reply: &Value) -> Read<LabelServices> {
        let reply = Field::root(reply);
        let services = reply.get("services").list(50, |service, earlier: &[OfferedService]| {
            Ok(OfferedService {
                id: service.get("id").unique_text(100, earlier.iter().map(|it| &it.id))?,
                name: service.get("name").text(100)?,
                price: service.get("price").optional(|price| price.as_price(price.money()?))?,
            })
        })?;
        let default_service_id = reply.get("defaultServiceId").optional(|field| {
            let id = Some(field.text(100)?).filter(|id| services.iter().any(|it| it.id == *id));
            id.ok_or_else(|| field.invalid("must be the id of one of the services"))
        })?;
        Ok(LabelServices { services, default_service_id, message: reply.get("message").remark()? })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_quote_is_bounded() {
        let service = |id: &str, amount: &str| json!({"id": id, "name": "Post", "price": {"amount": amount, "currencyCode": "EUR"}});
        let many = Vec::from_iter((0..51).map(|id| service(&id.to_string(), "1")));
        for (reply, field) in [
            (json!({"services": many}), "services"),
            (json!({"services": [service("a", "1"), service("a", "2")]}), "services[1].id"),
            (json!({"services": [service(&"a".repeat(101), "1")]}), "services[0].id"),
            (json!({"services": [service("a", "-1")]}), "services[0].price.amount"),
            (json!({"services": [service("a", "100000000.01")]}), "services[0].price.amount"),
            (json!({"services": [service("a", "1")], "defaultServiceId": "b"}), "defaultServiceId"),
        ] {
            assert_eq!(QuoteLabel::read(&reply).unwrap_err().field, field);
        }
        let unpriced = json!({"services": [{"id": "a", "name": "Post"}], "defaultServiceId": "a"});
        assert_eq!(QuoteLabel::read(&unpriced).unwrap().services[0].price, None);
    }
}
