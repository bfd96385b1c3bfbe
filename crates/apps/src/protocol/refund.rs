//! `payment.refund`, and a payment's list of refunds.

use domain::{Currency, Money, PaymentId, RefundId};
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Refunds all or part of a payment. The shop repeats it until the refund has succeeded or failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RefundPayment {
    /// The idempotency key. The same key never refunds again, however late, and returns that refund's present state.
    pub key: RefundId,
    /// Whether the payment is a test.
    pub test: bool,
    /// The amount to refund.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The key of `payment.create`.
    pub payment_key: PaymentId,
    /// The payment's reference.
    pub reference: String,
}

/// The reply to `payment.refund`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(tag = "status", rename_all = "lowercase")]
pub enum RefundState {
    /// The money was sent back.
    Succeeded {
        /// The provider's id of the refund.
        #[schema(min_length = 1, max_length = 200)]
        reference: String,
    },
    /// The provider has accepted the refund, which can still fail.
    Pending {
        /// The provider's id of the refund.
        #[schema(min_length = 1, max_length = 200)]
        reference: String,
    },
    /// It is certain that nothing was refunded. If in doubt, reply with an HTTP error instead.
    Failed {
        /// Plain text for staff.
        #[schema(max_length = 500)]
        message: Option<String>,
    },
}

/// A refund or chargeback in the provider's records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ListedRefund {
    /// The provider's id of the refund.
    #[schema(min_length = 1, max_length = 200)]
    pub reference: String,
    /// The key of `payment.refund`. Required if the shop requested the refund.
    pub key: Option<RefundId>,
    /// The amount, above 0 and in the payment's currency.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The present status.
    pub status: RefundStatus,
}

/// The status of a listed refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum RefundStatus {
    /// It can still fail.
    Pending,
    /// The money was sent back.
    Succeeded,
    /// Nothing was refunded.
    Failed,
}

impl Request for RefundPayment {
    const TYPE: &'static str = "payment.refund";
    const CAPABILITY: Capability = Capability::Payment;
    type Reply = RefundState;

    fn read_reply(&self, reply: &Value) -> Read<RefundState> {
        let reply = Field::root(reply);
        Ok(match status(&reply)? {
            RefundStatus::Succeeded => RefundState::Succeeded { reference: reply.get("reference").text(200)? },
            RefundStatus::Pending => RefundState::Pending { reference: reply.get("reference").text(200)? },
            RefundStatus::Failed => RefundState::Failed { message: reply.get("message").remark()? },
        })
    }
}

pub(super) fn list(refunds: &Field<'_>, currency: Currency) -> Read<Vec<ListedRefund>> {
    refunds.list(250, |refund, earlier: &[ListedRefund]| {
        let amount = Some(refund.get("amount").money_in(currency)?).filter(|amount| !amount.is_zero());
        Ok(ListedRefund {
            reference: refund.get("reference").unique_text(200, earlier.iter().map(|it| &it.reference))?,
            key: refund.get("key").optional(|key| key.parsed("must be a refund's key", |text| text.parse().ok()))?,
            amount: amount.ok_or_else(|| refund.get("amount").invalid("must be above 0"))?,
            status: status(refund)?,
        })
    })
}

fn status(refund: &Field<'_>) -> Read<RefundStatus> {
    refund.get("status").parsed("must be succeeded, pending or failed", |text| match text {
        "succeeded" => Some(RefundStatus::Succeeded),
        "pending" => Some(RefundStatus::Pending),
        "failed" => Some(RefundStatus::Failed),
        _ => None,
    })
}
