//! PayPal's objects and errors, and their meaning. No I/O.

use chrono::{DateTime, Utc};
use domain::{Currency, Money, RefundId};
use payments_client::RefundStatus;
use payments_client::protection::PaymentNotice;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::api::Fault;
use crate::page::decline;
use crate::provider::{ChargeOutcome, ProviderRefund, ReversalOutcome};

/// Currencies in which PayPal accepts no decimals.
const WHOLE: [&str; 3] = ["HUF", "JPY", "TWD"];
/// PayPal's other currencies.
const DECIMAL: [&str; 21] = [
    "AUD", "BRL", "CAD", "CHF", "CNY", "CZK", "DKK", "EUR", "GBP", "HKD", "ILS", "MXN", "MYR", "NOK", "NZD", "PHP",
    "PLN", "SEK", "SGD", "THB", "USD",
];

/// Returns the smallest amount that PayPal takes, or `None` if it does not take the currency.
pub(super) fn step(currency: Currency) -> Option<Money> {
    match currency.code() {
        code if WHOLE.contains(&code) => Money::parse("1", currency).ok(),
        code if DECIMAL.contains(&code) => Money::from_minor(1, currency).ok(),
        _ => None,
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Amount {
    currency_code: String,
    value: String,
}

impl Amount {
    /// Converts an amount, or returns `None` if PayPal cannot represent it exactly.
    pub fn of(money: Money) -> Option<Amount> {
        let (code, shortest) = (money.currency().code(), money.decimal().normalize());
        let value =
            if WHOLE.contains(&code) { (shortest.scale() == 0).then(|| shortest.to_string())? } else { money.amount() };
        Some(Amount { currency_code: code.to_owned(), value })
    }

    /// Returns the amount without its sign, which a reversal can have.
    pub fn money(&self) -> Option<Money> {
        Money::from_decimal(self.value.parse::<Decimal>().ok()?.abs().normalize(), self.currency_code.parse().ok()?)
            .ok()
    }
}

#[derive(Debug, Deserialize)]
pub(super) struct Order {
    pub id: String,
    pub status: OrderStatus,
    #[serde(default)]
    purchase_units: Vec<PurchaseUnit>,
    #[serde(default)]
    links: Vec<Link>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub(super) enum OrderStatus {
    Approved,
    Voided,
    /// Waiting for the shopper, unless it has a capture.
    #[serde(other)]
    Other,
}

#[derive(Debug, Deserialize)]
struct PurchaseUnit {
    #[serde(default)]
    payments: Transactions,
    #[serde(default)]
    shipping: serde_json::Value,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Transactions {
    captures: Vec<Capture>,
    refunds: Vec<Refund>,
}

#[derive(Debug, Deserialize)]
struct Link {
    rel: String,
    href: String,
}

impl Order {
    /// Returns the page on which the shopper approves the order.
    pub fn page_url(&self) -> Option<&str> {
        let link = self.links.iter().find(|link| matches!(link.rel.as_str(), "payer-action" | "approve"));
        link.map(|link| link.href.as_str())
    }

    /// Returns the order's capture. A failed one counts only if there is no other.
    pub fn capture(&self) -> Option<&Capture> {
        let captures = self.purchase_units.iter().flat_map(|unit| &unit.payments.captures);
        captures.min_by_key(|capture| capture.status == Status::Failed)
    }

    /// Returns the ids of the trackers that are not cancelled.
    pub fn trackers(&self) -> Vec<&str> {
        let all = self.purchase_units.iter().filter_map(|unit| unit.shipping["trackers"].as_array()).flatten();
        all.filter(|tracker| tracker["status"] != "CANCELLED").filter_map(|tracker| tracker["id"].as_str()).collect()
    }

    pub fn refunds(&self) -> impl Iterator<Item = &Refund> {
        self.purchase_units.iter().flat_map(|unit| &unit.payments.refunds)
    }
}

/// Status of a capture or refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub(super) enum Status {
    #[serde(alias = "PARTIALLY_REFUNDED", alias = "REFUNDED")]
    Completed,
    #[serde(alias = "DECLINED", alias = "CANCELLED")]
    Failed,
    /// Also a status that PayPal added after this code was written.
    #[serde(other)]
    Pending,
}

#[derive(Debug, Deserialize)]
pub(super) struct Capture {
    pub id: String,
    pub status: Status,
    pub amount: Amount,
    #[serde(default)]
    status_details: serde_json::Value,
}

impl Capture {
    /// Returns PayPal's code for why the capture is pending or has failed.
    pub fn reason(&self) -> Option<&str> {
        self.status_details["reason"].as_str().filter(|_| self.status != Status::Completed)
    }

    /// Returns who must act on a pending capture, unless it only waits for a bank.
    pub fn notice(&self) -> Option<PaymentNotice> {
        match self.reason().filter(|_| self.status == Status::Pending)? {
            "RECEIVING_PREFERENCE_MANDATES_MANUAL_ACTION" | "INTERNATIONAL_WITHDRAWAL" => {
                Some(PaymentNotice::AcceptAtProvider)
            }
            "UNILATERAL" | "VERIFICATION_REQUIRED" => Some(PaymentNotice::VerifyAccount),
            "ECHECK" | "TRANSACTION_APPROVED_AWAITING_FUNDING" => None,
            _ => Some(PaymentNotice::UnderReview),
        }
    }
}

impl Fault {
    /// Returns whether a refused capture can succeed once the shopper has approved the payment again.
    pub fn is_recoverable(&self) -> bool {
        let issues = [
            "INSTRUMENT_DECLINED",
            "PAYER_ACTION_REQUIRED",
            "REDIRECT_PAYER_FOR_ALTERNATE_FUNDING",
            "ORDER_NOT_APPROVED",
            "CARD_EXPIRED",
        ];
        issues.contains(&self.issue.as_str()) || self.is_about_address()
    }

    pub fn is_about_address(&self) -> bool {
        ["SHIPPING_ADDRESS", "POSTAL_CODE", "CITY_REQUIRED", "COUNTRY_CODE"]
            .iter()
            .any(|part| self.issue.contains(part))
    }

    /// Returns whether the shop's account or request is at fault. Its fraud filters blocking a shopper is no fault.
    fn is_about_seller(&self) -> bool {
        let parts = ["PAYEE", "RECEIV", "MERCHANT", "NOT_ENABLED", "CURRENCY", "SETUP_ERROR"];
        parts.iter().any(|part| self.issue.contains(part)) && !self.issue.contains("BLOCKED")
    }
}

#[derive(Debug, Deserialize)]
pub(super) struct Refund {
    id: String,
    pub status: Status,
    #[serde(default)]
    status_details: serde_json::Value,
    amount: Option<Amount>,
    invoice_id: Option<String>,
    custom_id: Option<String>,
    create_time: Option<DateTime<Utc>>,
}

impl Refund {
    /// Returns the `invoice_id` and `custom_id` of the shop's refund. Refunds made at PayPal inherit the payment's.
    pub fn label(id: RefundId) -> String {
        format!("refund-{id}")
    }

    /// Returns the shop's id for the refund, if the shop requested it.
    pub fn own_id(&self) -> Option<RefundId> {
        [&self.invoice_id, &self.custom_id]
            .into_iter()
            .flatten()
            .find_map(|label| label.strip_prefix("refund-")?.parse().ok())
    }

    pub fn outcome(&self) -> ReversalOutcome {
        let (reference, reason) =
            (self.id.clone(), self.status_details["reason"].as_str().unwrap_or("PayPal gave no reason"));
        match self.status {
            Status::Completed => ReversalOutcome::Reversed { reference },
            Status::Pending => ReversalOutcome::Accepted { reference, reason: reason.to_owned() },
            Status::Failed => ReversalOutcome::Refused { reason: format!("the refund {reference} failed: {reason}") },
        }
    }

    /// Converts the refund, or returns `None` if it has no valid amount or time.
    pub fn listed(&self) -> Option<ProviderRefund> {
        let (status, failure_reason) = match self.outcome() {
            ReversalOutcome::Reversed { .. } => (RefundStatus::Succeeded, None),
            ReversalOutcome::Accepted { .. } => (RefundStatus::Pending, None),
            ReversalOutcome::Refused { reason } => (RefundStatus::Failed, Some(reason)),
        };
        let amount = self.amount.as_ref()?.money()?;
        let (reference, refund_id, created_at) = (self.id.clone(), self.own_id(), self.create_time?);
        Some(ProviderRefund { reference, refund_id, amount, status, failure_reason, created_at })
    }
}

/// How a payment ended without a capture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    Voided,
    Declined,
    /// PayPal refused the shop's account or request.
    Unavailable,
}

impl Ending {
    /// Interprets a refused capture. Returns `None` if another request may have taken the money.
    pub fn of_capture(fault: &Fault) -> Option<Ending> {
        match (fault.status, fault.issue.as_str()) {
            (
                _,
                ""
                | "ORDER_ALREADY_CAPTURED"
                | "ORDER_COMPLETION_IN_PROGRESS"
                | "DUPLICATE_INVOICE_ID"
                | "DUPLICATE_REQUEST_ID",
            ) => None,
            (404, _) | (_, "ORDER_EXPIRED") => Some(Ending::Voided),
            (422, _) if !fault.is_about_seller() => Some(Ending::Declined),
            _ => Some(Ending::Unavailable),
        }
    }

    pub fn outcome(self) -> ChargeOutcome {
        match self {
            Ending::Voided => ChargeOutcome::Voided,
            Ending::Declined => {
                decline("PAYMENT_DECLINED", "PayPal declined the payment. Please use another payment method.")
            }
            Ending::Unavailable => ChargeOutcome::unavailable(),
        }
    }
}

/// Returns the decline for an amount that the worker could not round.
pub(super) fn too_small() -> ChargeOutcome {
    decline("AMOUNT_TOO_SMALL", "This amount is too small for PayPal. Please use another payment method.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_is_sent_exactly_or_not_at_all() {
        for (amount, code, expected) in [
            ("12.50", "EUR", Some("12.50")),
            ("1200", "JPY", Some("1200")),
            ("1200.00", "HUF", Some("1200")),
            ("1200.50", "TWD", None),
        ] {
            let money = Money::parse(amount, code.parse().unwrap()).unwrap();
            let sent = Amount::of(money);
            assert_eq!(sent.as_ref().map(|sent| sent.value.as_str()), expected);
            assert!(sent.is_none_or(|sent| sent.money() == Some(money)));
        }
        assert_eq!(step("RUB".parse().unwrap()), None);
    }

    #[test]
    fn a_refused_capture_ends_the_payment_only_if_no_other_can_have_succeeded() {
        for (status, issue, expected) in [
            (422, "INSTRUMENT_DECLINED", Some(Ending::Declined)),
            (422, "PAYEE_ACCOUNT_RESTRICTED", Some(Ending::Unavailable)),
            (422, "TRANSACTION_RECEIVING_LIMIT_EXCEEDED", Some(Ending::Unavailable)),
            (422, "AUTH_CAPTURE_NOT_ENABLED", Some(Ending::Unavailable)),
            (422, "PAYEE_BLOCKED_TRANSACTION", Some(Ending::Declined)),
            (422, "ORDER_EXPIRED", Some(Ending::Voided)),
            (422, "ORDER_ALREADY_CAPTURED", None),
            (422, "ORDER_COMPLETION_IN_PROGRESS", None),
            (404, "", None),
        ] {
            assert_eq!(Ending::of_capture(&Fault { status, issue: issue.to_owned(), ..Fault::default() }), expected);
        }
    }
}
