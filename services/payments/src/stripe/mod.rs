//! Stripe payment provider: card tokens, and the hosted page with its holds.
//!
//! Each payment is a payment intent that is first created and then confirmed. Creating one moves no money, so
//! duplicates are harmless: only the intent recorded in `stripe_intents` is ever confirmed, and Stripe charges an
//! intent at most once. This holds for payments of any age, whereas Stripe's idempotency keys expire after a day. See
//! ADR 26.

#![expect(clippy::disallowed_methods, reason = "reads another company's responses")]

mod amount;
mod api;
mod disputes;
mod holds;
mod movements;
mod polls;
mod refunds;
mod repository;
mod responses;
mod sessions;
pub(crate) mod settings;
mod subject;
mod webhook;

use std::time::{Duration, SystemTime};

use api::{Api, Fault, Fields, RawResponse, Reply};
use chrono::{DateTime, Utc};
use database::Database;
use domain::payment_method::HOSTED;
use domain::{Currency, PaymentId};
pub use movements::{Movement, MovementKind};
use payments_client::hosted::{ProviderStatus, StripeStatus};
pub(crate) use repository::ALL;
use repository::Entry;
use responses::{Intent, Next};
use serde::de::IgnoredAny;
use service::{ConfigError, Error, Token, async_methods};
pub use settings::{StripeConfig, StripeMode};
use sha2::{Digest, Sha256};
pub use webhook::{Untrusted, verify as verify_stripe_signature};

use crate::gauges::misconfigurations;
use crate::provider::{
    Activity, Changes, Charge, ChargeOutcome, HoldAction, HoldOutcome, PageRequest, PaymentProvider, Poll, Polling,
    Reversal, ReversalOutcome, UnknownOutcome, WebhookSubject, webhooks_not_configured,
};

/// Name stored in the `provider` column.
pub(crate) const NAME: &str = "stripe";
/// Older payments without an intent are never started. Their order has long expired, and a database restored from a
/// backup may have lost an intent whose idempotency key has expired at Stripe.
const BEGIN_WITHIN: Duration = Duration::from_secs(20 * 3600);
/// Number of idempotency keys to try per step of a charge, because Stripe replays a failed key's error.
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
    mode: StripeMode,
    /// Stands for the account, which a restricted key may not read.
    key_hash: String,
    webhook_secret: Option<Token>,
    database: Database,
}

impl Stripe {
    /// Creates a provider that records its intents in the `stripe_intents` table of `database`.
    ///
    /// Errors: no HTTP client can be built for `STRIPE_API_BASE`.
    pub fn new(config: &StripeConfig, database: Database) -> Result<Stripe, ConfigError> {
        Ok(Stripe {
            api: Api::new(config)?,
            mode: config.mode,
            key_hash: hex::encode(Sha256::digest(config.secret_key.reveal())),
            webhook_secret: config.webhook_secret.clone(),
            database,
        })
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
        let Some(amount) = amount::of_stripe(charge.amount) else { return Ok(Begun::Over(responses::not_payable())) };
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
            Reply::Refused(fault) => {
                let outcome = responses::not_made(&fault).map_err(log_misconfiguration)?;
                log_if_unavailable(&outcome, &fault);
                Ok(Begun::Over(outcome))
            }
        }
    }

    async fn look_at(&self, intent: &str) -> Result<Intent, UnknownOutcome> {
        match self.api.get(&format!("/v1/payment_intents/{intent}"), &[]).await?.read()? {
            Reply::Object(intent) => Ok(intent),
            // The API key belongs to another account.
            Reply::Refused(_) => Err(log_misconfiguration(UnknownOutcome(format!(
                "Stripe cannot find {intent}; check that the Stripe key belongs to the right account"
            )))),
        }
    }

    /// Confirms the intent, which charges the card.
    async fn confirm(&self, charge: &Charge, intent: &str) -> Result<Next, UnknownOutcome> {
        let path = format!("/v1/payment_intents/{intent}/confirm");
        // The shopper is no longer present to authenticate the payment.
        let form = [("payment_method", charge.method.as_str()), ("error_on_requires_action", "true")];
        match self.post_with_retries(&path, &format!("{}:pay", charge.key), &form).await?.read()? {
            Reply::Object(intent) => Ok(responses::next(&intent)),
            Reply::Refused(fault) => {
                tracing::debug!(payment_id = %charge.key, ?fault, "Stripe declined a payment");
                let next = responses::not_confirmed(&fault).map_err(log_misconfiguration)?;
                if let Next::Decline(outcome) = &next {
                    log_if_unavailable(outcome, &fault);
                }
                Ok(next)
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
        let response = self.api.post(&path, None, &[("cancellation_reason", why)]).await?;
        if let Reply::Object(Intent { .. }) = response.read()? {
            return Ok(outcome);
        }
        match responses::next(&self.look_at(intent).await?) {
            Next::Say(said) => Ok(said),
            Next::Wait(why) => Err(UnknownOutcome(why.to_owned())),
            Next::Confirm | Next::Decline(_) => Err(UnknownOutcome(format!("{intent} cannot be cancelled yet"))),
        }
    }

    /// Sends a POST, retrying with a new idempotency key if one is spent. Only for requests that are safe to repeat.
    async fn post_with_retries(&self, path: &str, key: &str, form: Fields<'_>) -> Result<RawResponse, UnknownOutcome> {
        for attempt in 1..=KEYS {
            let response = self.api.post(path, Some(&format!("{key}:{attempt}")), form).await?;
            if !response.is_spent() {
                return Ok(response);
            }
        }
        Err(UnknownOutcome(format!("every attempt at {path} failed at Stripe")))
    }
}

#[async_methods]
impl PaymentProvider for Stripe {
    fn name(&self) -> &'static str {
        NAME
    }

    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        let intent = match self.begin(charge).await? {
            Begun::Intent(intent) => intent,
            Begun::Over(outcome) => return Ok(outcome),
        };
        let next = match responses::next(&intent) {
            Next::Confirm => self.confirm(charge, &intent.id).await?,
            next => next,
        };
        match next {
            Next::Say(outcome) => Ok(outcome),
            // After a crash, an intent cancelled as not paid would read as a declined card.
            Next::Decline(outcome) if outcome == ChargeOutcome::unavailable() => {
                self.cancel(&intent.id, responses::NOT_WANTED, outcome).await
            }
            Next::Decline(outcome) => self.cancel(&intent.id, responses::NOT_PAID, outcome).await,
            Next::Wait(why) => Err(UnknownOutcome(why.to_owned())),
            Next::Confirm => Err(UnknownOutcome(format!("{} was confirmed, but its status did not change", intent.id))),
        }
    }

    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        if charge.method == HOSTED {
            return self.expire_session(charge).await;
        }
        match self.enter(charge.key, Entry::Forbidden).await? {
            Entry::Forbidden => Ok(ChargeOutcome::Voided),
            Entry::Intent(id) => self.cancel(&id, responses::NOT_WANTED, ChargeOutcome::Voided).await,
        }
    }

    async fn hosted_page(&self, charge: &Charge, page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        self.open_session(charge, page).await
    }

    async fn follow_hold(&self, charge: &Charge, action: HoldAction) -> Result<HoldOutcome, UnknownOutcome> {
        self.act_on_hold(charge, action).await
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.send_refund(reversal).await
    }

    async fn activity(&self, charge: PaymentId, currency: Currency) -> Result<Option<Activity>, UnknownOutcome> {
        self.list_activity(charge, currency).await
    }

    fn polling(&self) -> Option<Polling> {
        let (account, idle_minutes) = (self.key_hash.clone(), polls::IDLE_MINUTES);
        Some(Polling { account, polls: &[Poll::Refunds, Poll::Disputes], idle_minutes })
    }

    async fn new_refunds(&self, since: DateTime<Utc>, page: Option<&str>) -> Result<Changes, UnknownOutcome> {
        self.list_new_refunds(since, page).await
    }

    async fn changed_disputes(&self, since: DateTime<Utc>, page: Option<&str>) -> Result<Changes, UnknownOutcome> {
        self.list_recent_disputes(since, page).await
    }

    async fn webhook_subject(&self, event: &[u8]) -> Result<WebhookSubject, UnknownOutcome> {
        self.subject_of(event).await
    }

    async fn verify_webhook(&self, signature: &str, event: &[u8]) -> Result<(), Error> {
        let secret = self.webhook_secret.as_ref().ok_or_else(|| webhooks_not_configured(NAME))?;
        webhook::verify_now(secret, signature, event)
            .map_err(|untrusted| Error::bad_request("invalid_signature", untrusted.to_string()))
    }

    fn amount_step(&self, currency: Currency) -> Option<domain::Money> {
        amount::step(currency)
    }

    fn describe(&self, status: &mut ProviderStatus) {
        status.stripe =
            Some(StripeStatus { live_key: self.moves_real_money(), webhook_secret: self.webhook_secret.is_some() });
    }

    fn minimum_charge(&self, currency: Currency) -> Option<domain::Money> {
        amount::minimum(currency)
    }

    fn moves_real_money(&self) -> bool {
        self.mode == StripeMode::Live
    }

    async fn check_connection(&self, shop_url: String, currency: Currency) -> Result<String, UnknownOutcome> {
        self.try_session(shop_url, currency).await
    }

    /// Looks for the session of the earlier check, because a restricted key may not read the account itself.
    async fn is_account(&self, session: &str) -> Result<bool, UnknownOutcome> {
        let response = self.api.get(&format!("{}/{session}", sessions::SESSIONS), &[]).await?;
        Ok(matches!(response.read()?, Reply::Object(IgnoredAny)))
    }

    fn was_refused(&self) -> bool {
        self.api.was_refused()
    }

    async fn accepts_key(&self) -> Result<bool, UnknownOutcome> {
        self.api.accepts_key().await
    }
}

/// Logs the cause of a payment that failed because of the shop's configuration.
fn log_if_unavailable(outcome: &ChargeOutcome, fault: &Fault) {
    if *outcome == ChargeOutcome::unavailable() {
        log_misconfiguration(responses::rejection(fault));
    }
}

/// Logs an error that retries will not fix: the request or the configuration is wrong.
fn log_misconfiguration(unknown: UnknownOutcome) -> UnknownOutcome {
    tracing::error!(unanswered = %unknown, "Stripe rejected the request itself, not the card; check the configuration");
    misconfigurations().increment(1);
    unknown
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
