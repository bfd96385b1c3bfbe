//! Interpretation of Stripe responses. Pure functions that map a response to the next action.

use chrono::DateTime;
use domain::Currency;
use serde::Deserialize;

use super::amount;
use super::api::Fault;
use crate::page::decline;
use crate::provider::{ChargeOutcome, ProviderRefund, ReversalOutcome, UnknownOutcome};

/// Stripe cancellation reasons: the charge was declined, or the order no longer needs it.
pub(super) const NOT_PAID: &str = "abandoned";
pub(super) const NOT_WANTED: &str = "requested_by_customer";

/// Error and decline codes that are caused by the shop's Stripe account or keys, whichever card is used.
const SHOP_FAULTS: [&str; 11] = [
    "account_invalid",
    "api_key_expired",
    "livemode_mismatch",
    "not_allowed_on_standard_account",
    "payment_method_unactivated",
    "platform_account_required",
    "platform_api_key_expired",
    "secret_key_required",
    "test_mode_live_card",
    "testmode_charges_only",
    "tls_version_unsupported",
];

/// A Stripe payment intent. It is charged at most once.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(super) struct Intent {
    pub id: String,
    pub status: IntentStatus,
    #[serde(default)]
    pub cancellation_reason: Option<String>,
    #[serde(default)]
    pub last_payment_error: Option<Fault>,
    #[serde(default)]
    pub amount: i64,
    #[serde(default)]
    pub amount_received: i64,
    #[serde(default)]
    pub created: i64,
    /// An id, unless the request expanded it.
    #[serde(default)]
    pub latest_charge: serde_json::Value,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum IntentStatus {
    RequiresPaymentMethod,
    RequiresConfirmation,
    RequiresAction,
    RequiresCapture,
    Processing,
    Succeeded,
    Canceled,
    /// A status that Stripe added after this code was written.
    #[serde(other)]
    Unknown,
}

/// Next action for a payment intent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Next {
    /// The outcome is final.
    Say(ChargeOutcome),
    /// Not attempted yet: confirm the intent.
    Confirm,
    /// Declined. A declined intent can be confirmed again, even by a request still in flight, so it must be cancelled
    /// before the decline is reported.
    Decline(ChargeOutcome),
    /// The outcome is not known yet.
    Wait(&'static str),
}

pub(super) fn next(intent: &Intent) -> Next {
    use IntentStatus as S;
    let refused = intent.last_payment_error.as_ref().map(declined);
    match intent.status {
        S::Succeeded => Next::Say(ChargeOutcome::Captured { reference: intent.id.clone() }),
        S::RequiresPaymentMethod | S::RequiresConfirmation => refused.map_or(Next::Confirm, Next::Decline),
        S::RequiresAction => Next::Decline(authentication_required()),
        S::Canceled if intent.cancellation_reason.as_deref() == Some(NOT_PAID) => {
            Next::Say(refused.unwrap_or_else(|| declined(&Fault::default())))
        }
        S::Canceled => Next::Say(ChargeOutcome::Voided),
        S::Processing => Next::Wait("Stripe is still processing the payment"),
        S::RequiresCapture | S::Unknown => Next::Wait("the payment intent has an unexpected status"),
    }
}

/// Interprets an error from creating an intent.
pub(super) fn not_made(fault: &Fault) -> Result<ChargeOutcome, UnknownOutcome> {
    match fault.code.as_deref() {
        Some("amount_too_small") => Ok(decline(
            "AMOUNT_TOO_SMALL",
            "The amount is below the minimum for card payments. Please pay another way, or contact the shop.",
        )),
        Some("amount_too_large") => Ok(decline(
            "AMOUNT_TOO_LARGE",
            "The total is above the maximum for card payments. Please split your order.",
        )),
        _ if is_shops_fault(fault) => Ok(ChargeOutcome::unavailable()),
        // Nothing that the shopper can fix, e.g. a currency that the account does not accept.
        _ => Err(rejection(fault)),
    }
}

/// Interprets an error from confirming an intent. The payment method is blamed only if the error names it.
pub(super) fn not_confirmed(fault: &Fault) -> Result<Next, UnknownOutcome> {
    match (fault.status, fault.code.as_deref(), fault.param.as_deref()) {
        _ if is_shops_fault(fault) => Ok(Next::Decline(ChargeOutcome::unavailable())),
        (402, _, _) => Ok(Next::Decline(declined(fault))),
        // A concurrent request changed the intent; its status will show the outcome.
        (_, Some("payment_intent_unexpected_state"), _) => {
            Ok(Next::Wait("the payment intent was changed by a concurrent request"))
        }
        // The API key belongs to another account.
        (_, Some("resource_missing"), Some("intent")) => Err(rejection(fault)),
        (_, Some("amount_too_small" | "amount_too_large"), _) => not_made(fault).map(Next::Decline),
        _ if names_payment_method(fault) => Ok(Next::Decline(decline(
            "INVALID_PAYMENT_METHOD",
            "This payment method cannot be used. Please choose another one, or enter your card again.",
        ))),
        _ => Ok(Next::Decline(ChargeOutcome::unavailable())),
    }
}

pub(super) fn is_shops_fault(fault: &Fault) -> bool {
    // A payment method made with the publishable key of the other mode is reported as missing, with this hint.
    let is_of_other_mode = fault.message.as_ref().is_some_and(|text| text.contains("a similar object exists in"));
    is_of_other_mode
        || [&fault.code, &fault.decline_code].into_iter().flatten().any(|code| SHOP_FAULTS.contains(&code.as_str()))
}

fn names_payment_method(fault: &Fault) -> bool {
    let mut texts = [&fault.code, &fault.param, &fault.message].into_iter().flatten();
    texts.any(|text| text.contains("payment_method") || text.contains("PaymentMethod"))
}

/// Returns the decline for an amount that Stripe cannot represent in its currency.
pub(super) fn not_payable() -> ChargeOutcome {
    decline("AMOUNT_NOT_PAYABLE", "This total cannot be paid by card in its currency.")
}

/// Interprets the intent of a Checkout Session that is complete but unpaid. The shopper cannot use it again.
pub(super) fn delayed(intent: &Intent) -> Result<ChargeOutcome, UnknownOutcome> {
    use IntentStatus as S;
    match intent.status {
        // A voucher or transfer requires action until the shopper has paid it.
        S::Processing | S::RequiresAction => Ok(ChargeOutcome::Processing),
        S::RequiresPaymentMethod | S::Canceled => {
            Ok(decline("PAYMENT_DECLINED", "Your payment did not go through. Please use another payment method."))
        }
        S::Succeeded | S::RequiresConfirmation | S::RequiresCapture | S::Unknown => {
            Err(UnknownOutcome(format!("{} is {:?}, but its session is unpaid", intent.id, intent.status)))
        }
    }
}

fn authentication_required() -> ChargeOutcome {
    decline(
        "AUTHENTICATION_REQUIRED",
        "Your bank requires authentication, which this shop does not support. Please use another card.",
    )
}

fn declined(fault: &Fault) -> ChargeOutcome {
    let reason = match fault.decline_code.as_deref().or(fault.code.as_deref()) {
        _ if is_shops_fault(fault) => return ChargeOutcome::unavailable(),
        Some("authentication_required") => return authentication_required(),
        Some("insufficient_funds" | "withdrawal_count_limit_exceeded" | "card_velocity_exceeded") => {
            "Your card has insufficient funds or has reached its limit. Please use another card or payment method."
        }
        Some("expired_card") => "Your card has expired. Please use another card or payment method.",
        Some("incorrect_cvc" | "invalid_cvc") => {
            "Your card's security code is incorrect. Please enter your card again."
        }
        Some("processing_error" | "try_again_later" | "issuer_not_available" | "reenter_transaction") => {
            "Your card could not be processed. Please try again."
        }
        // Deliberately generic, so as not to reveal that a card is known to be stolen.
        _ => "Your card was declined. Please use another card or payment method.",
    };
    decline("PAYMENT_DECLINED", reason)
}

/// Describes an error for the log.
pub(super) fn rejection(fault: &Fault) -> UnknownOutcome {
    let text = |text: &Option<String>| text.clone().unwrap_or_default();
    UnknownOutcome(format!(
        "Stripe rejected the request ({} {} {}): {}",
        fault.status,
        text(&fault.code),
        text(&fault.param),
        text(&fault.message)
    ))
}

/// A Stripe refund.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(super) struct Refund {
    pub id: String,
    pub status: RefundStatus,
    pub amount: i64,
    #[serde(default)]
    pub created: i64,
    #[serde(default)]
    pub metadata: Metadata,
    #[serde(default)]
    pub failure_reason: Option<String>,
    #[serde(default)]
    pub pending_reason: Option<String>,
}

/// Metadata that we set on a refund.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
pub(super) struct Metadata {
    #[serde(default)]
    pub refund_id: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum RefundStatus {
    Succeeded,
    Pending,
    RequiresAction,
    Failed,
    Canceled,
    /// A status that Stripe added after this code was written.
    #[serde(other)]
    Unknown,
}

/// Interprets a refund's status. It is final only once the money is sent: a pending refund, e.g. one waiting for funds
/// in the shop's account, can still fail.
pub(super) fn reversal(refund: &Refund) -> ReversalOutcome {
    let reference = refund.id.clone();
    let or_none = |reason: &Option<String>| reason.as_deref().unwrap_or("Stripe gave no reason").to_owned();
    match refund.status {
        RefundStatus::Succeeded => ReversalOutcome::Reversed { reference },
        RefundStatus::Failed | RefundStatus::Canceled => ReversalOutcome::Refused {
            reason: format!("the refund {reference} failed: {}", or_none(&refund.failure_reason)),
        },
        RefundStatus::Pending | RefundStatus::RequiresAction | RefundStatus::Unknown => {
            ReversalOutcome::Accepted { reference, reason: or_none(&refund.pending_reason) }
        }
    }
}

/// Converts a listed refund of a payment in `currency`, or returns `None` if its amount or time is invalid.
pub(super) fn listed(refund: &Refund, currency: Currency) -> Option<ProviderRefund> {
    let (status, failure_reason) = match reversal(refund) {
        ReversalOutcome::Reversed { .. } => (payments_client::RefundStatus::Succeeded, None),
        ReversalOutcome::Accepted { .. } => (payments_client::RefundStatus::Pending, None),
        ReversalOutcome::Refused { reason } => (payments_client::RefundStatus::Failed, Some(reason)),
    };
    Some(ProviderRefund {
        reference: refund.id.clone(),
        refund_id: refund.metadata.refund_id.as_ref().and_then(|id| id.parse().ok()),
        amount: amount::from_stripe(refund.amount, currency)?,
        status,
        failure_reason,
        created_at: DateTime::from_timestamp(refund.created, 0)?,
    })
}

/// Interprets an error from creating a refund.
pub(super) fn not_refunded(fault: &Fault) -> ReversalOutcome {
    if fault.is_missing() {
        let reason =
            "this payment belongs to another Stripe account: refund it there, then record a manual refund here";
        return ReversalOutcome::Refused { reason: reason.to_owned() };
    }
    ReversalOutcome::Refused { reason: rejection(fault).0 }
}

#[cfg(test)]
mod tests;
