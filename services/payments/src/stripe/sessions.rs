//! Stripe Checkout Sessions: the hosted payment page.
//!
//! Creating a session moves no money, so duplicates are harmless: only the URL of the one in `stripe_sessions` is ever
//! shown. A paid session's payment intent goes to `stripe_intents`, where refunds and disputes find it. See ADR 41.

use events::Money;
use payments_client::hosted::{back_path, return_path};
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::api::Reply;
use super::repository::{self, Entry};
use super::{Stripe, StripeMode, amount, log_if_unavailable, log_misconfiguration, responses, storage_error};
use crate::gauges::misconfigurations;
use crate::provider::{Charge, ChargeOutcome, PageRequest, UnknownOutcome};

const SESSIONS: &str = "/v1/checkout/sessions";
/// Prefix of the ids of sessions that were created with a test key.
const TEST_SESSION: &str = "cs_test_";

/// A Checkout Session.
#[derive(Debug, Deserialize)]
struct Session {
    id: String,
    status: Option<String>,
    payment_status: String,
    url: Option<String>,
    amount_total: Option<i64>,
    currency: Option<String>,
    payment_intent: Option<String>,
}

/// The meaning of a session's fields.
#[derive(Debug, PartialEq, Eq)]
enum State<'a> {
    Open {
        url: &'a str,
    },
    Paid {
        intent: &'a str,
    },
    /// Paid, but not the amount or currency that was asked for.
    Mismatch {
        intent: &'a str,
    },
    Expired,
    /// Completed but not paid yet, or a status that Stripe added after this code was written.
    Undecided,
}

impl Session {
    fn state(&self, due: Money) -> State<'_> {
        let is_due = self.amount_total.is_some_and(|total| Some(total) == amount::of_stripe(due))
            && self.currency.as_ref().is_some_and(|currency| currency.eq_ignore_ascii_case(due.currency().code()));
        let is_paid = self.payment_status == "paid";
        match (self.status.as_deref(), self.url.as_deref(), self.payment_intent.as_deref()) {
            (_, _, Some(intent)) if is_paid && is_due => State::Paid { intent },
            (_, _, Some(intent)) if is_paid => State::Mismatch { intent },
            (Some("open"), Some(url), _) if !is_paid => State::Open { url },
            (Some("expired"), _, _) if !is_paid => State::Expired,
            _ => State::Undecided,
        }
    }
}

impl Stripe {
    /// Returns the outcome of a charge's session, which it creates if necessary.
    pub(super) async fn open_session(
        &self,
        charge: &Charge,
        page: &PageRequest,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        if let Some(id) = repository::find_session(&self.database, charge.key).await.map_err(storage_error)? {
            return self.read_session(charge, &id).await;
        }
        let Some(amount) = amount::of_stripe(charge.amount) else { return Ok(responses::not_payable()) };
        let created = match self.create_session(charge, page, amount).await? {
            Reply::Object(session) => session,
            Reply::Refused(fault) => {
                // The shopper is waiting for the page, so fail instead of retrying until the deadline.
                let outcome = responses::not_made(&fault).unwrap_or_else(|_| responses::unavailable());
                log_if_unavailable(&outcome, &fault);
                return Ok(outcome);
            }
        };
        let id = repository::enter_session(&self.database, charge.key, &created.id).await.map_err(storage_error)?;
        if id == created.id { self.outcome(charge, &created).await } else { self.read_session(charge, &id).await }
    }

    /// Expires a charge's session. If Stripe refuses, the session's state determines the result.
    ///
    /// A session that is not stored yet needs no tombstone: its creator has lost the lease, so its URL is never shown.
    pub(super) async fn expire_session(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        let Some(id) = repository::find_session(&self.database, charge.key).await.map_err(storage_error)? else {
            return Ok(ChargeOutcome::Voided);
        };
        if self.is_left_from_test_mode(&id) {
            return Ok(ChargeOutcome::Voided);
        }
        // No idempotency key: a refusal must not be replayed after the status changes.
        let outcome = match self.api.post(&format!("{SESSIONS}/{id}/expire"), None, &[]).await?.read::<Session>()? {
            Reply::Object(session) => self.outcome(charge, &session).await?,
            Reply::Refused(_) => self.read_session(charge, &id).await?,
        };
        match outcome {
            ChargeOutcome::Open { .. } => Err(UnknownOutcome(format!("{id} cannot be expired yet"))),
            outcome => Ok(outcome),
        }
    }

    async fn create_session(
        &self,
        charge: &Charge,
        page: &PageRequest,
        amount: i64,
    ) -> Result<Reply<Session>, UnknownOutcome> {
        let expires_at = repository::session_expiry(&self.database, charge.key, page.due_at).await;
        let expires_at = expires_at.map_err(storage_error)?.timestamp();
        let fields = fields(charge, page, amount, expires_at);
        let form: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (*name, value.as_str())).collect();
        let key = format!("{}:session:{expires_at}", charge.key);
        if let Some(email) = &page.email {
            let mut prefilled = form.clone();
            prefilled.push(("customer_email", email.as_str()));
            let response = self.post_with_retries(SESSIONS, &format!("{key}:email"), &prefilled).await?;
            // Stripe rejects some addresses that the shop accepts. Its page then asks for one.
            if let Reply::Object(session) = response.read_if_permitted::<Session>()? {
                return Ok(Reply::Object(session));
            }
        }
        self.post_with_retries(SESSIONS, &key, &form).await?.read_if_permitted()
    }

    /// Returns whether a session dates from before the switch to a live key. That key cannot read it, and it takes no
    /// real money, so it counts as expired.
    fn is_left_from_test_mode(&self, id: &str) -> bool {
        self.mode == StripeMode::Live && id.starts_with(TEST_SESSION)
    }

    async fn read_session(&self, charge: &Charge, id: &str) -> Result<ChargeOutcome, UnknownOutcome> {
        if self.is_left_from_test_mode(id) {
            return Ok(ChargeOutcome::Voided);
        }
        match self.api.get(&format!("{SESSIONS}/{id}"), &[]).await?.read::<Session>()? {
            Reply::Object(session) => self.outcome(charge, &session).await,
            Reply::Refused(_) => Err(log_misconfiguration(UnknownOutcome(format!(
                "Stripe cannot find {id}; check that STRIPE_SECRET_KEY belongs to the right account"
            )))),
        }
    }

    async fn outcome(&self, charge: &Charge, session: &Session) -> Result<ChargeOutcome, UnknownOutcome> {
        match session.state(charge.amount) {
            State::Open { url } => Ok(ChargeOutcome::Open { url: url.to_owned() }),
            State::Paid { intent } => {
                self.enter(charge.key, Entry::Intent(intent.to_owned())).await?;
                Ok(ChargeOutcome::Captured { reference: intent.to_owned() })
            }
            State::Mismatch { intent } => self.refund_mismatch(charge, intent).await,
            State::Expired => Ok(ChargeOutcome::Voided),
            State::Undecided => Err(UnknownOutcome(format!("{} is neither open, paid nor expired", session.id))),
        }
    }

    /// Refunds a payment of the wrong amount in full. That is safe to repeat: Stripe never refunds more than was paid.
    async fn refund_mismatch(&self, charge: &Charge, intent: &str) -> Result<ChargeOutcome, UnknownOutcome> {
        tracing::error!(order_id = %charge.order_id, intent,
            "a Checkout Session was paid with another amount or currency than the order's; refunding it in full");
        misconfigurations().increment(1);
        let key = format!("{}:mismatch", charge.key);
        match self.post_with_retries("/v1/refunds", &key, &[("payment_intent", intent)]).await?.read::<IgnoredAny>()? {
            Reply::Refused(fault) if fault.code.as_deref() != Some("charge_already_refunded") => {
                Err(responses::rejection(&fault))
            }
            Reply::Object(_) | Reply::Refused(_) => Ok(responses::mismatch()),
        }
    }
}

/// Returns the form that creates a session: one line with the order's total, payable by card or wallet.
fn fields(charge: &Charge, page: &PageRequest, amount: i64, expires_at: i64) -> Vec<(&'static str, String)> {
    let (order_id, shop_url) = (charge.order_id, &page.shop_url);
    let number = page.order_number.clone().unwrap_or_else(|| order_id.to_string());
    let name = match page.language.as_deref() {
        Some("de") => format!("Bestellung {number}"),
        _ => format!("Order {number}"),
    };
    vec![
        ("mode", "payment".to_owned()),
        // Naming the method keeps out delayed ones, which take days to confirm.
        ("payment_method_types[]", "card".to_owned()),
        ("adaptive_pricing[enabled]", "false".to_owned()),
        ("line_items[0][quantity]", "1".to_owned()),
        ("line_items[0][price_data][currency]", charge.amount.currency().code().to_lowercase()),
        ("line_items[0][price_data][unit_amount]", amount.to_string()),
        ("line_items[0][price_data][product_data][name]", name.clone()),
        ("expires_at", expires_at.to_string()),
        ("locale", page.language.clone().unwrap_or_else(|| "auto".to_owned())),
        ("success_url", format!("{shop_url}{}", return_path(order_id))),
        ("cancel_url", format!("{shop_url}{}", back_path(order_id))),
        ("metadata[payment_id]", charge.key.to_string()),
        ("metadata[order_id]", order_id.to_string()),
        ("payment_intent_data[description]", name),
        ("payment_intent_data[metadata][payment_id]", charge.key.to_string()),
        ("payment_intent_data[metadata][order_id]", order_id.to_string()),
    ]
}

#[cfg(test)]
mod tests {
    use events::Currency;
    use serde_json::json;

    use super::*;

    #[test]
    fn a_session_counts_as_paid_only_with_the_amount_and_currency_due() {
        let due = Money::parse("12.50", Currency::EUR).unwrap();
        for (status, payment_status, amount, currency, expected) in [
            ("open", "unpaid", 1250, "eur", State::Open { url: "https://pay.test" }),
            ("complete", "paid", 1250, "eur", State::Paid { intent: "pi_1" }),
            ("expired", "paid", 1250, "eur", State::Paid { intent: "pi_1" }),
            ("complete", "paid", 1249, "eur", State::Mismatch { intent: "pi_1" }),
            ("complete", "paid", 1250, "usd", State::Mismatch { intent: "pi_1" }),
            ("expired", "unpaid", 1250, "eur", State::Expired),
            ("complete", "unpaid", 1250, "eur", State::Undecided),
            ("complete", "no_payment_required", 0, "eur", State::Undecided),
        ] {
            let session = json!({"id": "cs_1", "status": status, "payment_status": payment_status,
                "url": "https://pay.test", "amount_total": amount, "currency": currency, "payment_intent": "pi_1"});
            let session: Session = serde_json::from_value(session).unwrap();
            assert_eq!(session.state(due), expected, "{session:?}");
        }
    }
}
