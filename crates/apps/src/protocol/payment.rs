//! `payment.create`, `payment.get` and `payment.void`.

use chrono::{DateTime, Utc};
use domain::{Money, OrderId, PaymentId};
use openapi::ToSchema;
use reqwest::Url;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::purchase::Address;
use super::refund::{self, ListedRefund};
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Opens a hosted payment page, and takes no money itself. The shop repeats it until it has a valid reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CreatePayment {
    /// The idempotency key: the same key returns the same page.
    pub key: PaymentId,
    /// Whether this is a test, which must not move real money.
    pub test: bool,
    /// The amount to pay.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The order, which can have several payments.
    pub order_id: OrderId,
    /// The order's number.
    pub order_number: Option<String>,
    /// The name of the purchase, in the shopper's language.
    pub description: String,
    /// The shopper's email address.
    pub email: Option<String>,
    /// The shopper's language, e.g. `de`.
    pub language: Option<String>,
    /// The shipping address.
    pub shipping_address: Option<Address>,
    /// The URL to which the shopper returns after paying.
    pub return_url: String,
    /// The URL to which the shopper returns without paying.
    pub cancel_url: String,
    /// Any POST to this URL makes the shop ask about the payment and its refunds. The body is ignored.
    pub callback_url: String,
    /// When the shop voids the payment if it is unpaid.
    pub expires_at: DateTime<Utc>,
}

/// Asks for a payment's present state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GetPayment {
    /// The key of `payment.create`.
    pub key: PaymentId,
    /// Whether the payment is a test.
    pub test: bool,
    /// The amount that was requested.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The reference from `payment.create`.
    pub reference: String,
}

/// Cancels a payment if that is possible, and asks for its state afterwards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VoidPayment {
    /// The key of `payment.create`, which the app may never have received.
    pub key: PaymentId,
    /// Whether the payment is a test.
    pub test: bool,
    /// The amount that was requested.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The reference from `payment.create`. If it is null, no shopper has seen a page: reply `voided`.
    pub reference: Option<String>,
}

/// The state of a payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(tag = "status", rename_all = "lowercase")]
pub enum PaymentState {
    /// The shopper can still pay.
    Open {
        /// The provider's id of the payment.
        #[schema(min_length = 1, max_length = 200)]
        reference: String,
        /// The provider's mode, which must be that of the request.
        test: bool,
        /// The page's HTTP or HTTPS URL. Required in the reply to `payment.create`.
        #[schema(max_length = 2000)]
        url: Option<String>,
    },
    /// The shopper has paid with a method whose result takes time.
    Processing {
        /// The provider's id of the payment.
        #[schema(min_length = 1, max_length = 200)]
        reference: String,
        /// The provider's mode, which must be that of the request.
        test: bool,
    },
    /// The money is captured. A refund does not change this status.
    Paid {
        /// The provider's id of the payment.
        #[schema(min_length = 1, max_length = 200)]
        reference: String,
        /// The provider's mode, which must be that of the request.
        test: bool,
        /// The amount that was paid, according to the provider.
        #[serde(serialize_with = "Amount::write")]
        #[schema(value_type = Amount)]
        amount: Money,
        /// All refunds and chargebacks, wherever they started. Leave it out if the provider cannot list them.
        #[schema(max_items = 250)]
        refunds: Option<Vec<ListedRefund>>,
    },
    /// Declined for good.
    Failed {
        /// Plain text for the shopper.
        #[schema(max_length = 500)]
        message: Option<String>,
    },
    /// Cancelled, expired or never created.
    Voided,
}

impl Request for CreatePayment {
    const TYPE: &'static str = "payment.create";
    const CAPABILITY: Capability = Capability::Payment;
    type Reply = PaymentState;

    fn read_reply(&self, reply: &Value) -> Read<PaymentState> {
        match state(reply, Expected { test: self.test, reference: None })? {
            PaymentState::Open { url: None, .. } => Err(Field::root(reply).get("url").invalid("is required")),
            state => Ok(state),
        }
    }
}

impl Request for GetPayment {
    const TYPE: &'static str = "payment.get";
    const CAPABILITY: Capability = Capability::Payment;
    type Reply = PaymentState;

    fn read_reply(&self, reply: &Value) -> Read<PaymentState> {
        state(reply, Expected { test: self.test, reference: Some(&self.reference) })
    }
}

impl Request for VoidPayment {
    const TYPE: &'static str = "payment.void";
    const CAPABILITY: Capability = Capability::Payment;
    type Reply = PaymentState;

    fn read_reply(&self, reply: &Value) -> Read<PaymentState> {
        state(reply, Expected { test: self.test, reference: self.reference.as_deref() })
    }
}

/// The parts of a request that its reply must agree with.
struct Expected<'a> {
    test: bool,
    reference: Option<&'a str>,
}

fn state(reply: &Value, expected: Expected<'_>) -> Read<PaymentState> {
    let (reply, test) = (Field::root(reply), expected.test);
    let reference = || {
        let reference = reply.get("reference").text(200)?;
        if expected.reference.is_some_and(|expected| expected != reference) {
            return Err(reply.get("reference").invalid("must be that of the request"));
        }
        if reply.get("test").value.as_bool() != Some(test) {
            let rule = format!("must be {test}: the provider's key must match the app's test mode in the shop");
            return Err(reply.get("test").invalid(&rule));
        }
        Ok(reference)
    };
    Ok(match reply.get("status").value.as_str() {
        Some("open") => PaymentState::Open { reference: reference()?, test, url: reply.get("url").optional(page_url)? },
        Some("processing") => PaymentState::Processing { reference: reference()?, test },
        Some("paid") => {
            let amount = reply.get("amount").money()?;
            let refunds = reply.get("refunds").optional(|refunds| refund::list(refunds, amount.currency()))?;
            PaymentState::Paid { reference: reference()?, test, amount, refunds }
        }
        Some("failed") => PaymentState::Failed { message: reply.get("message").remark()? },
        Some("voided") => PaymentState::Voided,
        _ => return Err(reply.get("status").invalid("must be open, processing, paid, failed or voided")),
    })
}

fn page_url(field: &Field<'_>) -> Read<String> {
    field.parsed("must be an http or https URL of at most 2000 characters", |text| {
        let url = Url::parse(text).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
        url.map(String::from).filter(|url| url.len() <= 2000)
    })
}
