//! Stripe payment provider: card payments with immediate capture.
//!
//! Each payment is a payment intent that is first created and then confirmed. Creating one moves no money, so
//! duplicates are harmless: only the intent recorded in `stripe_intents` is ever confirmed, and Stripe charges an
//! intent at most once. This holds for payments of any age, whereas Stripe's idempotency keys expire after a day. See
//! ADR 26.

mod amount;
mod answers;
mod api;
mod repository;
mod settings;
mod webhook;

use std::time::{Duration, SystemTime};

use async_trait::async_trait;
use database::Database;
use events::PaymentId;
use service::ConfigError;

use crate::provider::{Charge, ChargeOutcome, PaymentProvider, Reversal, ReversalOutcome, UnknownOutcome};
use answers::{Intent, Next, Refund, Refunds};
use api::{Answer, Api, Fault, Fields, Reply};
use repository::Entry;

pub(crate) use repository::{ALL, make_due};
pub use settings::{StripeConfig, StripeMode};
pub(crate) use webhook::about;

/// Name stored in the `provider` column.
const NAME: &str = "stripe";
/// Older payments without an intent are never started. Their order has long expired, and a database restored from a
/// backup may have lost an intent whose idempotency key has expired at Stripe.
const BEGIN_WITHIN: Duration = Duration::from_secs(20 * 3600);
/// Number of idempotency keys to try per operation, because Stripe replays a failed key's error.
const KEYS: u32 = 3;

/// Result of finding or creating a charge's intent, before any money moves.
enum Begun {
    Intent(Intent),
    /// There is no intent, and this is the final outcome.
    Over(ChargeOutcome),
}

/// Payment provider that uses Stripe.
pub struct Stripe {
    api: Api,
    database: Database,
}

impl Stripe {
    /// Creates a provider that records its intents in the `stripe_intents` table of `database`.
    ///
    /// Errors: no HTTP client can be built for `STRIPE_API_BASE`.
    pub fn new(config: &StripeConfig, database: Database) -> Result<Stripe, ConfigError> {
        Ok(Stripe { api: Api::new(config)?, database })
    }

    /// Returns the charge's intent, creating it if necessary.
    async fn begin(&self, charge: &Charge) -> Result<Begun, UnknownOutcome> {
        let known = repository::find(&self.database, charge.key).await.map_err(storage_error)?;
        let (known, made) = match known {
            Some(known) => (known, None),
            None if age(charge.key) > BEGIN_WITHIN => (self.enter(charge.key, Entry::Forbidden).await?, None),
            None => match self.make_intent(charge).await? {
                Begun::Intent(made) => (self.enter(charge.key, Entry::Intent(made.id.clone())).await?, Some(made)),
                // Block the payment, so that a concurrent attempt cannot succeed.
                over @ Begun::Over(_) => match self.enter(charge.key, Entry::Forbidden).await? {
                    Entry::Forbidden => return Ok(over),
                    known @ Entry::Intent(_) => (known, None),
                },
            },
        };
        match (known, made) {
            (Entry::Forbidden, _) => Ok(Begun::Over(ChargeOutcome::Voided)),
            (Entry::Intent(id), Some(made)) if made.id == id => Ok(Begun::Intent(made)),
            (Entry::Intent(id), _) => self.look_at(&id).await.map(Begun::Intent),
        }
    }

    async fn enter(&self, payment: PaymentId, entry: Entry) -> Result<Entry, UnknownOutcome> {
        repository::enter(&self.database, payment, entry).await.map_err(storage_error)
    }

    async fn make_intent(&self, charge: &Charge) -> Result<Begun, UnknownOutcome> {
        let Some(amount) = amount::of_stripe(charge.amount) else { return Ok(Begun::Over(answers::not_payable())) };
        let form = [
            ("amount", amount.to_string()),
            ("currency", charge.amount.currency().code().to_lowercase()),
            ("payment_method_types[]", "card".to_owned()),
            ("capture_method", "automatic".to_owned()),
            ("metadata[payment_id]", charge.key.to_string()),
            ("metadata[order_id]", charge.order_id.to_string()),
        ];
        let form: Vec<(&str, &str)> = form.iter().map(|(name, value)| (*name, value.as_str())).collect();
        match self.post_with_retries("/v1/payment_intents", &format!("{}:make", charge.key), &form).await?.read()? {
            Reply::Object(intent) => Ok(Begun::Intent(intent)),
            Reply::Refused(fault) => answers::not_made(&fault).map(Begun::Over).map_err(log_misconfiguration),
        }
    }

    async fn look_at(&self, intent: &str) -> Result<Intent, UnknownOutcome> {
        match self.api.get(&format!("/v1/payment_intents/{intent}"), &[]).await?.read()? {
            Reply::Object(intent) => Ok(intent),
            // The API key belongs to another account.
            Reply::Refused(_) => Err(log_misconfiguration(UnknownOutcome(format!(
                "Stripe cannot find {intent}; check that STRIPE_SECRET_KEY belongs to the right account"
            )))),
        }
    }

    /// Confirms the intent, which charges the card.
    async fn confirm(&self, charge: &Charge, intent: &str) -> Result<Next, UnknownOutcome> {
        let path = format!("/v1/payment_intents/{intent}/confirm");
        // The shopper is no longer present to authenticate the payment.
        let form = [("payment_method", charge.method.as_str()), ("error_on_requires_action", "true")];
        match self.post_with_retries(&path, &format!("{}:pay", charge.key), &form).await?.read()? {
            Reply::Object(intent) => Ok(answers::next(&intent)),
            Reply::Refused(fault) => {
                tracing::debug!(payment_id = %charge.key, ?fault, "Stripe declined a payment");
                answers::not_confirmed(&fault).map_err(log_misconfiguration)
            }
        }
    }

    /// Cancels an intent so that it cannot be charged, and returns `outcome`. If it can no longer be cancelled, its
    /// status determines the result.
    ///
    /// Uses no idempotency key: cancelling twice is harmless, and a rejection must not be replayed after the status
    /// changes.
    async fn cancel(&self, intent: &str, why: &str, outcome: ChargeOutcome) -> Result<ChargeOutcome, UnknownOutcome> {
        let path = format!("/v1/payment_intents/{intent}/cancel");
        let answer = self.api.post(&path, None, &[("cancellation_reason", why)]).await?;
        if let Reply::Object(Intent { .. }) = answer.read()? {
            return Ok(outcome);
        }
        match answers::next(&self.look_at(intent).await?) {
            Next::Say(said) => Ok(said),
            Next::Wait(why) => Err(UnknownOutcome(why.to_owned())),
            Next::Confirm | Next::Decline(_) => Err(UnknownOutcome(format!("{intent} cannot be cancelled yet"))),
        }
    }

    /// Sends a POST, retrying with a new idempotency key if one is spent. Only for requests that are safe to repeat.
    async fn post_with_retries(&self, path: &str, key: &str, form: Fields<'_>) -> Result<Answer, UnknownOutcome> {
        for attempt in 1..=KEYS {
            let answer = self.api.post(path, Some(&format!("{key}:{attempt}")), form).await?;
            if !answer.is_spent() {
                return Ok(answer);
            }
        }
        Err(UnknownOutcome(format!("every attempt at {path} failed at Stripe")))
    }

    /// Finds the Stripe refund that carries our id. Returns `Refused` if Stripe does not know the payment.
    async fn find_refund(&self, intent: &str, reversal: &Reversal) -> Result<Reply<Option<Refund>>, UnknownOutcome> {
        let wanted = reversal.key.to_string();
        let mut last: Option<String> = None;
        loop {
            let mut query = vec![("payment_intent", intent), ("limit", "100")];
            query.extend(last.as_deref().map(|last| ("starting_after", last)));
            let page: Refunds = match self.api.get("/v1/refunds", &query).await?.read()? {
                Reply::Object(page) => page,
                Reply::Refused(fault) if fault.is_missing() => return Ok(Reply::Refused(fault)),
                Reply::Refused(_) => {
                    return Err(UnknownOutcome(format!("Stripe rejected the request to list the refunds of {intent}")));
                }
            };
            last = page.data.last().map(|refund| refund.id.clone()).filter(|_| page.has_more);
            let found = page.data.into_iter().find(|refund| refund.metadata.refund_id.as_ref() == Some(&wanted));
            if found.is_some() || last.is_none() {
                return Ok(Reply::Object(found));
            }
        }
    }

    /// Interprets a rejected refund. An unknown payment was either made with another account, which is final, or the
    /// API key is wrong, which can be fixed. If the key cannot see the latest payment either, the result is
    /// inconclusive.
    async fn not_refunded(&self, fault: &Fault) -> Result<ReversalOutcome, UnknownOutcome> {
        if fault.is_missing() {
            let last = repository::last_paid(&self.database).await.map_err(storage_error)?;
            self.look_at(&last).await?;
        }
        Ok(answers::not_refunded(fault))
    }
}

#[async_trait]
impl PaymentProvider for Stripe {
    fn name(&self) -> &'static str {
        NAME
    }

    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        let intent = match self.begin(charge).await? {
            Begun::Intent(intent) => intent,
            Begun::Over(outcome) => return Ok(outcome),
        };
        let next = match answers::next(&intent) {
            Next::Confirm => self.confirm(charge, &intent.id).await?,
            next => next,
        };
        match next {
            Next::Say(outcome) => Ok(outcome),
            Next::Decline(outcome) => self.cancel(&intent.id, answers::NOT_PAID, outcome).await,
            Next::Wait(why) => Err(UnknownOutcome(why.to_owned())),
            Next::Confirm => Err(UnknownOutcome(format!("{} was confirmed, but its status did not change", intent.id))),
        }
    }

    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        match self.enter(charge.key, Entry::Forbidden).await? {
            Entry::Forbidden => Ok(ChargeOutcome::Voided),
            Entry::Intent(id) => self.cancel(&id, answers::NOT_WANTED, ChargeOutcome::Voided).await,
        }
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        let Some(Entry::Intent(intent)) =
            repository::find(&self.database, reversal.charge).await.map_err(storage_error)?
        else {
            return Err(UnknownOutcome("no payment intent is recorded for this payment".to_owned()));
        };
        let Some(amount) = amount::of_stripe(reversal.amount).map(|amount| amount.to_string()) else {
            return Ok(ReversalOutcome::Refused { reason: "Stripe cannot represent this amount exactly".to_owned() });
        };
        let (refund, payment) = (reversal.key.to_string(), reversal.charge.to_string());
        let form = [
            ("payment_intent", intent.as_str()),
            ("amount", &amount),
            ("metadata[refund_id]", &refund),
            ("metadata[payment_id]", &payment),
        ];
        for attempt in 1..=KEYS {
            // Check before each attempt: idempotency keys expire, and a request that failed may still have taken
            // effect.
            match self.find_refund(&intent, reversal).await? {
                Reply::Object(Some(refund)) => return answers::reversal(&refund),
                Reply::Object(None) => {}
                Reply::Refused(fault) => return self.not_refunded(&fault).await,
            }
            let answer = self.api.post("/v1/refunds", Some(&format!("{refund}:{attempt}")), &form).await?;
            if !answer.is_spent() {
                return match answer.read()? {
                    Reply::Object(refund) => answers::reversal(&refund),
                    Reply::Refused(fault) => self.not_refunded(&fault).await,
                };
            }
        }
        Err(UnknownOutcome("every attempt at this refund failed at Stripe".to_owned()))
    }
}

/// Logs an error that retries will not fix: the request or the configuration is wrong.
fn log_misconfiguration(unanswered: UnknownOutcome) -> UnknownOutcome {
    tracing::error!(%unanswered, "Stripe rejected the request itself, not the card; check the configuration");
    unanswered
}

/// Returns the age of a payment from the timestamp in its id.
fn age(payment: PaymentId) -> Duration {
    let born = payment.uuid().get_timestamp().map_or(Duration::ZERO, |at| {
        let (seconds, nanoseconds) = at.to_unix();
        Duration::new(seconds, nanoseconds)
    });
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().saturating_sub(born)
}

fn storage_error(error: database::Error) -> UnknownOutcome {
    UnknownOutcome(format!("cannot read or store the payment intent: {error}"))
}
