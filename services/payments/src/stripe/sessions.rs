//! Stripe Checkout Sessions: the hosted payment page.
//!
//! Creating a session moves no money, so duplicates are harmless: only the URL of the one in `stripe_sessions` is ever
//! shown. A paid session's payment intent goes to `stripe_intents`, where refunds and disputes find it. See ADR 41.

use domain::payment_method::HOSTED;
use domain::{Currency, Money, OrderId, PaymentId};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use super::api::{Fault, Reply};
use super::repository::{self, Entry};
use super::responses::IntentStatus;
use super::{Stripe, StripeMode, amount, log_if_unavailable, log_misconfiguration, responses, storage_error};
use crate::gauges::misconfigurations;
use crate::hosted::note_method;
use crate::page::mismatch;
use crate::provider::{Charge, ChargeOutcome, PageRequest, UnknownOutcome};

pub(super) const SESSIONS: &str = "/v1/checkout/sessions";
/// Prefix of the ids of sessions that were created with a test key.
const TEST_SESSION: &str = "cs_test_";
/// Managed Payments makes Stripe the seller, and some accounts can turn it off only session by session.
const NOT_MANAGED: (&str, &str) = ("managed_payments[enabled]", "false");
/// The capture method of a hold. The session's metadata repeats it.
const MANUAL: &str = "manual";
/// Amounts of the connection test, in Stripe's units. The second is for currencies in which the first is too small.
const TEST_AMOUNTS: [i64; 2] = [5_000, 5_000_000];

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
    #[serde(default)]
    managed_payments: Value,
    #[serde(default)]
    payment_method_types: Vec<String>,
    #[serde(default)]
    metadata: Value,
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
    /// Completed with a delayed method, which is under way or has failed.
    Delayed {
        intent: &'a str,
    },
    /// A status that Stripe added after this code was written.
    Undecided,
}

impl Session {
    fn asks_for(&self, due: Money) -> bool {
        self.amount_total.is_some_and(|total| Some(total) == amount::of_stripe(due))
            && self.currency.as_ref().is_some_and(|currency| currency.eq_ignore_ascii_case(due.currency().code()))
    }

    fn state(&self, due: Money) -> State<'_> {
        let (is_due, is_paid) = (self.asks_for(due), self.payment_status == "paid");
        match (self.status.as_deref(), self.url.as_deref(), self.payment_intent.as_deref()) {
            (_, _, Some(intent)) if is_paid && is_due => State::Paid { intent },
            (_, _, Some(intent)) if is_paid => State::Mismatch { intent },
            (Some("open"), Some(url), _) if !is_paid => State::Open { url },
            (Some("expired"), _, _) if !is_paid => State::Expired,
            (Some("complete"), _, Some(intent)) if self.payment_status == "unpaid" => State::Delayed { intent },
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
        let (expires_at, all_methods) =
            repository::session_terms(&self.database, charge.key, page).await.map_err(storage_error)?;
        let page = PageRequest { all_methods, ..page.clone() };
        let created = match self.create_session(charge, &page, amount, expires_at.timestamp()).await? {
            Reply::Object(session) => session,
            Reply::Refused(fault) => {
                // The shopper is waiting for the page, so fail instead of retrying until the deadline.
                let outcome = responses::not_made(&fault).unwrap_or_else(|_| ChargeOutcome::unavailable());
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

    /// Creates a session with the form of a checkout, and expires it. Returns its id, and stores nothing.
    pub(super) async fn try_session(&self, shop_url: String, currency: Currency) -> Result<String, UnknownOutcome> {
        let page = PageRequest::of_connection_test(shop_url);
        let mut refusal = Fault::default();
        for amount in TEST_AMOUNTS {
            let (key, order_id) = (PaymentId::new(), OrderId::new());
            let charge = Charge { key, order_id, amount: Money::zero(currency), method: HOSTED.to_owned() };
            refusal = match self.create_session(&charge, &page, amount, page.due_at.timestamp()).await? {
                Reply::Object(session) => return self.discard(&session).await.map(|()| session.id),
                Reply::Refused(fault) => fault,
            };
            if refusal.code.as_deref() != Some("amount_too_small") {
                break;
            }
        }
        Err(responses::rejection(&refusal))
    }

    /// Creates a session. If Stripe refuses an optional parameter, it repeats the request without it, under the
    /// idempotency key of that form. Only a refusal, which creates nothing, leads to another form.
    async fn create_session(
        &self,
        charge: &Charge,
        page: &PageRequest,
        amount: i64,
        expires_at: i64,
    ) -> Result<Reply<Session>, UnknownOutcome> {
        let fields = fields(charge, page, amount, expires_at);
        let mut email = page.email.as_deref().map(|email| ("customer_email", email));
        let mut not_managed = Some(NOT_MANAGED);
        loop {
            let required = fields.iter().map(|(name, value)| (*name, value.as_str()));
            let mut form: Vec<(&str, &str)> = required.collect();
            form.extend(email);
            form.extend(not_managed);
            let variant = [email.map_or("", |_| ":email"), not_managed.map_or("", |_| ":not-managed")].concat();
            let key = format!("{}:session:{expires_at}{variant}", charge.key);
            let response = self.post_with_retries(SESSIONS, &key, &form).await?;
            match response.read_if_permitted::<Session>()? {
                Reply::Refused(fault) if not_managed.is_some() && fault.is_unknown_parameter("managed_payments") => {
                    not_managed = None;
                }
                // Stripe rejects some addresses that the shop accepts. Its page then asks for one.
                Reply::Refused(_) if email.is_some() => email = None,
                Reply::Object(session) if session.managed_payments["enabled"] == true => {
                    self.discard(&session).await?;
                    let message = "the account enforces Managed Payments, which would make Stripe the seller";
                    return Ok(Reply::Refused(Fault { message: Some(message.to_owned()), ..Fault::default() }));
                }
                reply => return Ok(reply),
            }
        }
    }

    /// Expires a session whose URL was never shown.
    async fn discard(&self, session: &Session) -> Result<(), UnknownOutcome> {
        let path = format!("{SESSIONS}/{}/expire", session.id);
        match self.post_with_retries(&path, &format!("{}:discard", session.id), &[]).await?.read_if_permitted()? {
            Reply::Object(IgnoredAny) => Ok(()),
            Reply::Refused(fault) => Err(responses::rejection(&fault)),
        }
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
                "Stripe cannot find {id}; check that the Stripe key belongs to the right account"
            )))),
        }
    }

    async fn outcome(&self, charge: &Charge, session: &Session) -> Result<ChargeOutcome, UnknownOutcome> {
        match session.state(charge.amount) {
            State::Paid { intent } | State::Mismatch { intent } | State::Delayed { intent }
                if session.metadata["capture"] == MANUAL =>
            {
                self.hold_outcome(charge, session, intent).await
            }
            State::Open { url } => Ok(ChargeOutcome::Open { url: url.to_owned() }),
            State::Paid { intent } => {
                self.record_intent(charge, session, intent).await?;
                Ok(ChargeOutcome::Captured { reference: intent.to_owned() })
            }
            State::Mismatch { intent } => self.refund_mismatch(charge, intent).await,
            State::Delayed { intent } => {
                self.record_intent(charge, session, intent).await?;
                responses::delayed(&self.look_at(intent).await?)
            }
            State::Expired => Ok(ChargeOutcome::Voided),
            State::Undecided => Err(UnknownOutcome(format!("{} is neither open, paid nor expired", session.id))),
        }
    }

    /// Returns the outcome of a completed session that may hold a card.
    async fn hold_outcome(
        &self,
        charge: &Charge,
        session: &Session,
        id: &str,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        let intent = self.look_at_charge(id).await?;
        match intent.status {
            IntentStatus::RequiresCapture if !session.asks_for(charge.amount) => {
                self.cancel(id, responses::NOT_WANTED, mismatch()).await
            }
            IntentStatus::Succeeded if !session.asks_for(charge.amount) => self.refund_mismatch(charge, id).await,
            _ => self.record_intent(charge, session, id).await.and_then(|()| intent.of_hold_session()),
        }
    }

    /// Stores a completed session's intent, and the method that the shopper chose unless only cards were offered.
    async fn record_intent(&self, charge: &Charge, session: &Session, intent: &str) -> Result<(), UnknownOutcome> {
        self.enter(charge.key, Entry::Intent(intent.to_owned())).await?;
        if session.payment_method_types.iter().all(|method| method == "card") {
            return Ok(());
        }
        let latest_charge = self.look_at_charge(intent).await?.latest_charge;
        // A voucher or transfer has no charge until it is paid.
        let Some(method) = latest_charge["payment_method_details"]["type"].as_str() else { return Ok(()) };
        note_method(&self.database, charge.key, method).await.map_err(storage_error)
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
            Reply::Object(_) | Reply::Refused(_) => Ok(mismatch()),
        }
    }
}

/// Returns the form that creates a session: one line with the amount due.
fn fields(charge: &Charge, page: &PageRequest, amount: i64, expires_at: i64) -> Vec<(&'static str, String)> {
    let order_id = charge.order_id;
    let name = page.title(order_id);
    let mut fields = vec![
        ("mode", "payment".to_owned()),
        ("adaptive_pricing[enabled]", "false".to_owned()),
        ("line_items[0][quantity]", "1".to_owned()),
        ("line_items[0][price_data][currency]", charge.amount.currency().code().to_lowercase()),
        ("line_items[0][price_data][unit_amount]", amount.to_string()),
        ("line_items[0][price_data][product_data][name]", name.clone()),
        ("expires_at", expires_at.to_string()),
        ("locale", page.language.clone().unwrap_or_else(|| "auto".to_owned())),
        ("success_url", page.return_url(order_id)),
        ("cancel_url", page.back_url(order_id)),
        ("metadata[payment_id]", charge.key.to_string()),
        ("metadata[order_id]", order_id.to_string()),
        ("payment_intent_data[description]", name),
        ("payment_intent_data[metadata][payment_id]", charge.key.to_string()),
        ("payment_intent_data[metadata][order_id]", order_id.to_string()),
    ];
    // Without a list, Stripe offers the methods that are enabled in its dashboard.
    if !page.all_methods {
        fields.push(("payment_method_types[]", "card".to_owned()));
    }
    if page.hold {
        let names = ["payment_method_options[card][capture_method]", "metadata[capture]"];
        fields.extend(names.map(|name| (name, MANUAL.to_owned())));
    }
    fields
}

#[cfg(test)]
mod tests {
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
            ("complete", "unpaid", 1250, "eur", State::Delayed { intent: "pi_1" }),
            ("complete", "no_payment_required", 0, "eur", State::Undecided),
        ] {
            let session = json!({"id": "cs_1", "status": status, "payment_status": payment_status,
                "url": "https://pay.test", "amount_total": amount, "currency": currency, "payment_intent": "pi_1"});
            let session: Session = serde_json::from_value(session).unwrap();
            assert_eq!(session.state(due), expected, "{session:?}");
        }
    }
}
