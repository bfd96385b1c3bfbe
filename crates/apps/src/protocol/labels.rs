//! `label.buy`, `label.void` and `tracking.read`.

use base64::prelude::{BASE64_STANDARD, Engine};
use chrono::{DateTime, Datelike, TimeDelta, Utc};
use domain::{LabelId, Language, Money, OrderId, ShippingMethodId, Tracking};
use garde::Validate;
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::purchase::Address;
use super::reply::{Field, Read};
use crate::capability::Capability;

/// A request whose reply can be validated without it.
pub trait Standalone: Request {
    /// Validates a reply.
    fn read(reply: &Value) -> Read<Self::Reply>;
}

macro_rules! request {
    ($request:ident, $type:literal, $reply:ident) => {
        impl Request for $request {
            const TYPE: &'static str = $type;
            const CAPABILITY: Capability = Capability::Labels;
            type Reply = $reply;

            fn read_reply(&self, reply: &Value) -> Read<$reply> {
                Self::read(reply)
            }
        }

        impl Standalone for $request {
            fn read(reply: &Value) -> Read<$reply> {
                $reply::read(&Field::root(reply))
            }
        }
    };
}
request!(BuyLabel, "label.buy", LabelPurchase);
request!(VoidLabel, "label.void", LabelVoid);
request!(ReadTracking, "tracking.read", TrackingReport);

/// Buys one label per key. The shop repeats the request until it gets a valid reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BuyLabel {
    /// The idempotency key. If it has a label, return that one, whatever the other fields say. After `failed`, the key
    /// can come again with corrected data, and the app must try again.
    pub key: LabelId,
    /// The parcel.
    #[serde(flatten)]
    pub parcel: Parcel,
    /// The service of `label.quote` that staff chose; null if the app chooses. Reply `failed` if it is unavailable.
    pub service_id: Option<String>,
    /// A POST to this URL makes the shop send `tracking.read`.
    pub callback_url: Option<String>,
}

/// A parcel that needs a label.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Parcel {
    /// Whether the order is a test, for which no real label may be bought.
    pub test: bool,
    /// The order's id.
    pub order_id: OrderId,
    /// The order's number.
    pub order_number: String,
    /// The shop's language, for messages to staff.
    pub language: Language,
    /// The id of the order's shipping method; null for a zone's default method without details.
    pub shipping_method_id: Option<ShippingMethodId>,
    /// The name of that method, as the shopper saw it.
    pub shipping_method_name: Option<String>,
    /// The option's id, if a rates app offered the method.
    pub shipping_option_id: Option<String>,
    /// The address of the parcel's location, or else the seller's.
    pub sender: Address,
    /// The shipping address.
    pub recipient: Address,
    /// The customer's email address, if they have one.
    pub email: Option<String>,
    /// The weight of the whole parcel.
    pub weight_grams: u32,
    /// The parcel's goods.
    pub items: Vec<LabelItem>,
    /// Whether the parcel crosses a customs border.
    pub needs_customs: bool,
    /// The amount that the carrier must collect on delivery. Reply `failed` if it cannot.
    #[serde(serialize_with = "Amount::write_optional")]
    #[schema(value_type = Option<Amount>)]
    pub amount_to_collect: Option<Money>,
}

/// The units of one line in a parcel, or of one component of a bundle that has no customs data of its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LabelItem {
    /// The product's name.
    pub name: String,
    /// The variant's SKU.
    pub sku: Option<String>,
    /// The number of units.
    pub quantity: u32,
    /// The value of one unit, after discounts and without tax. A gift has its price before discounts, or else
    /// its regular price.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub unit_value: Money,
    /// The weight of one unit. With `needsCustoms`, this and the next two are null only for a custom line or a deleted
    /// product.
    pub weight_grams: Option<u32>,
    /// The Harmonized System code, 6 to 12 digits.
    pub tariff_code: Option<String>,
    /// The ISO 3166-1 alpha-2 code of the country of origin.
    pub origin_country: Option<String>,
}

/// The reply to `label.buy`. If the outcome is unknown, reply with status 500.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum LabelPurchase {
    /// The key has a label.
    #[serde(rename_all = "camelCase")]
    Bought {
        /// The provider's id of the shipment, which later requests contain.
        #[schema(min_length = 1, max_length = 255)]
        reference: String,
        /// Whether the label is a test that costs nothing. The shop voids it if the request says otherwise.
        test: bool,
        /// The carrier, the tracking number and the tracking page.
        tracking: Tracking,
        /// The label as a PDF, in Base64.
        #[schema(value_type = String, content_encoding = "base64")]
        pdf: Vec<u8>,
        /// Customs documents that travel with the parcel, as a PDF in Base64.
        #[schema(value_type = Option<String>, content_encoding = "base64")]
        customs_pdf: Option<Vec<u8>>,
        /// The label's price, in any currency.
        #[serde(serialize_with = "Amount::write_optional")]
        #[schema(value_type = Option<Amount>)]
        cost: Option<Money>,
    },
    /// Nothing was bought.
    Failed {
        /// The reason, for staff.
        #[schema(max_length = 500)]
        message: String,
    },
    /// The key had a label, which was voided.
    Voided,
}

impl LabelPurchase {
    fn read(reply: &Field<'_>) -> Read<LabelPurchase> {
        match reply.get("status").value.as_str() {
            Some("bought") => Ok(LabelPurchase::Bought {
                reference: reply.get("reference").text(255)?,
                test: reply
                    .get("test")
                    .value
                    .as_bool()
                    .ok_or_else(|| reply.get("test").invalid("must be a boolean"))?,
                tracking: tracking(&reply.get("tracking"))?,
                pdf: pdf(&reply.get("pdf"))?,
                customs_pdf: reply.get("customsPdf").optional(pdf)?,
                cost: reply.get("cost").optional(Field::money)?,
            }),
            Some("failed") => Ok(LabelPurchase::Failed { message: reply.get("message").message()? }),
            Some("voided") => Ok(LabelPurchase::Voided),
            _ => Err(reply.get("status").invalid("must be bought, failed or voided")),
        }
    }
}

fn tracking(field: &Field<'_>) -> Read<Tracking> {
    let url = field.get("url").optional(|url| url.text(500))?;
    let tracking = Tracking { carrier: field.get("carrier").text(100)?, number: field.get("number").text(100)?, url };
    tracking.validate().map_err(|_| field.get("url").invalid("must be an https URL"))?;
    Ok(tracking)
}

fn pdf(field: &Field<'_>) -> Read<Vec<u8>> {
    field.parsed("must be a PDF in Base64", |text| {
        BASE64_STANDARD.decode(text).ok().filter(|it| it.starts_with(b"%PDF-"))
    })
}

/// Voids a label. The shop repeats the request until it gets a valid reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VoidLabel {
    /// The key of the purchase.
    pub key: LabelId,
    /// The reference that the purchase returned.
    pub reference: String,
}

/// The reply to `label.void`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum LabelVoid {
    /// The label is void, now or since an earlier request.
    Voided,
    /// The label stays valid, for example because the carrier has the parcel.
    Refused {
        /// The reason, for staff.
        #[schema(max_length = 500)]
        message: String,
    },
}

impl LabelVoid {
    fn read(reply: &Field<'_>) -> Read<LabelVoid> {
        match reply.get("status").value.as_str() {
            Some("voided") => Ok(LabelVoid::Voided),
            Some("refused") => Ok(LabelVoid::Refused { message: reply.get("message").message()? }),
            _ => Err(reply.get("status").invalid("must be voided or refused")),
        }
    }
}

/// Asks where a parcel is: every two hours, and after each callback.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReadTracking {
    /// The key of the purchase.
    pub key: LabelId,
    /// The reference that the purchase returned.
    pub reference: String,
    /// The tracking number that the purchase returned.
    pub tracking_number: String,
    /// The same as in `label.buy`.
    pub callback_url: Option<String>,
}

/// The reply to `tracking.read`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TrackingReport {
    /// The parcel's status.
    pub status: Progress,
    /// When the carrier recorded it, in RFC 3339. Required unless the status is `pending`. A time before 2000, or over a
    /// day ahead, counts as now.
    pub at: Option<DateTime<Utc>>,
    /// The carrier's words, for staff.
    #[schema(max_length = 500)]
    pub message: Option<String>,
}

/// The status of a parcel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, serde::Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Progress {
    /// The carrier does not have it yet.
    Pending,
    /// On its way.
    InTransit,
    /// At a parcel shop or locker.
    ReadyForPickup,
    /// With the recipient. This is final.
    Delivered,
    /// Not deliverable as planned, damaged or lost.
    Problem,
    /// Sent back to the sender. This is final.
    Returned,
}

impl TrackingReport {
    fn read(reply: &Field<'_>) -> Read<TrackingReport> {
        let rule = "must be pending, in_transit, ready_for_pickup, delivered, problem or returned";
        let status = reply.get("status").parsed(rule, |text| json::from_value(text.into()).ok())?;
        let at =
            || reply.get("at").parsed("must be a time in RFC 3339", |text| DateTime::parse_from_rfc3339(text).ok());
        // Apps send the year 1 for an unknown time. Refusing that would lose the status.
        let now = Utc::now();
        let plausible = |at: DateTime<Utc>| if at.year() >= 2000 && at <= now + TimeDelta::days(1) { at } else { now };
        let at = (status != Progress::Pending).then(at).transpose()?.map(|at| plausible(at.to_utc()));
        Ok(TrackingReport { status, at, message: reply.get("message").remark()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_implausible_tracking_time_counts_as_now() {
        let read = |at| ReadTracking::read(&serde_json::json!({"status": "delivered", "at": at})).unwrap().at.unwrap();
        let start = Utc::now();
        for at in ["0001-01-01T00:00:00+01:00", "1970-01-01T00:00:00Z", "9999-12-31T23:59:59-12:00"] {
            assert!((start..start + TimeDelta::hours(1)).contains(&read(at)), "{at}");
        }
        assert_eq!(read("2026-03-01T10:00:00+01:00").to_rfc3339(), "2026-03-01T09:00:00+00:00");
    }
}
