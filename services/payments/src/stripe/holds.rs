//! Card holds of Checkout Sessions. The payment intent decides, because a session does not show what became of one.

use chrono::{DateTime, TimeDelta, Utc};
use domain::{Currency, Money};

use super::api::{Fault, Reply};
use super::responses::{self, Intent, IntentStatus};
use super::{Stripe, amount};
use crate::provider::{Charge, ChargeOutcome, HoldAction, HoldOutcome, UnknownOutcome};

/// Visa's shortest hold, which is assumed if the key may not read the charge.
const SHORTEST_HOLD: TimeDelta = TimeDelta::hours(114);
/// How much a capture grows each time that Stripe finds it too small. Few steps must reach any currency's minimum.
const RAISE_FACTOR: i64 = 4;

impl Fault {
    /// Returns whether Stripe would refuse the same capture again, whatever the merchant does.
    fn ends_capture(&self) -> bool {
        match self.code.as_deref() {
            Some(
                "amount_too_small"
                | "amount_too_large"
                | "capture_charge_authorization_expired"
                | "capture_unauthorized_payment"
                | "charge_expired_for_capture",
            ) => true,
            Some("card_declined") => !responses::is_shops_fault(self),
            _ => false,
        }
    }
}

impl Intent {
    /// Interprets the intent of a completed session that may hold a card.
    pub(super) fn of_hold_session(&self) -> Result<ChargeOutcome, UnknownOutcome> {
        let reference = self.id.clone();
        match self.status {
            IntentStatus::Succeeded if self.amount_received == self.amount => Ok(ChargeOutcome::Captured { reference }),
            // The first call about the hold finds the amount of a partial capture.
            IntentStatus::Succeeded | IntentStatus::RequiresCapture => {
                Ok(ChargeOutcome::Held { reference, expires_at: self.hold_expiry() })
            }
            _ => responses::delayed(self),
        }
    }

    fn hold_expiry(&self) -> DateTime<Utc> {
        let stated = self.latest_charge["payment_method_details"]["card"]["capture_before"].as_i64();
        DateTime::from_timestamp(stated.unwrap_or(self.created + SHORTEST_HOLD.num_seconds()), 0).unwrap_or_default()
    }

    fn hold_outcome(&self, currency: Currency) -> Option<HoldOutcome> {
        match self.status {
            IntentStatus::RequiresCapture => Some(HoldOutcome::Held),
            IntentStatus::Succeeded => amount::from_stripe(self.amount_received, currency).map(HoldOutcome::Captured),
            IntentStatus::Canceled => Some(HoldOutcome::Released),
            _ => None,
        }
    }
}

impl Stripe {
    /// Reads an intent with its charge, or without if the key may not read that.
    pub(super) async fn look_at_charge(&self, intent: &str) -> Result<Intent, UnknownOutcome> {
        let response = self.api.get(&format!("/v1/payment_intents/{intent}"), &[("expand[]", "latest_charge")]).await?;
        if let Reply::Object(intent) = response.read_if_permitted()? {
            return Ok(intent);
        }
        tracing::warn!(intent, "the payment's details are unknown; allow the Stripe key to read charges");
        self.look_at(intent).await
    }

    /// Captures, cancels or reads the intent of a hold.
    pub(super) async fn act_on_hold(&self, charge: &Charge, action: HoldAction) -> Result<HoldOutcome, UnknownOutcome> {
        let id = self.intent_of(charge.key).await?;
        let (intent, refusal) = match action {
            HoldAction::Read => (self.look_at(&id).await?, None),
            HoldAction::Capture(amount) => self.capture(&id, amount).await?,
            HoldAction::Release => self.release(&id).await?,
        };
        if matches!(action, HoldAction::Capture(_))
            && intent.status == IntentStatus::RequiresCapture
            && let Some(fault) = refusal.as_ref().filter(|fault| fault.ends_capture())
        {
            tracing::warn!(order_id = %charge.order_id, cause = %responses::rejection(fault),
                "Stripe refused a capture; releasing the hold");
            if self.release(&id).await?.0.status == IntentStatus::Canceled {
                return Ok(HoldOutcome::Refused);
            }
        }
        let outcome = intent.hold_outcome(charge.amount.currency());
        outcome.filter(|outcome| *outcome != HoldOutcome::Held || action == HoldAction::Read).ok_or_else(|| {
            refusal
                .as_ref()
                .map_or_else(|| UnknownOutcome(format!("{id} is {:?}", intent.status)), responses::rejection)
        })
    }

    /// Captures at least `amount`. Stripe applies the minimum of the account's settlement currency, at a rate that the
    /// shop does not know. So a capture that is too small grows up to the whole hold, and the account refunds the excess.
    async fn capture(&self, id: &str, amount: Money) -> Result<(Intent, Option<Fault>), UnknownOutcome> {
        let mut units =
            amount::of_stripe(amount).ok_or_else(|| UnknownOutcome(format!("Stripe cannot charge {amount}")))?;
        loop {
            let (intent, refusal) = self.end_hold(id, "capture", ("amount_to_capture", &units.to_string())).await?;
            let is_too_small = refusal.as_ref().is_some_and(|fault| fault.code.as_deref() == Some("amount_too_small"));
            if !is_too_small || !(1..intent.amount).contains(&units) {
                return Ok((intent, refusal));
            }
            units = intent.amount.min(units * RAISE_FACTOR);
        }
    }

    async fn release(&self, id: &str) -> Result<(Intent, Option<Fault>), UnknownOutcome> {
        self.end_hold(id, "cancel", ("cancellation_reason", responses::NOT_WANTED)).await
    }

    /// Returns the intent after a request, with the reason if Stripe refused that.
    ///
    /// Uses no idempotency key: an intent is captured or cancelled only once, and a refusal must not be replayed.
    async fn end_hold(
        &self,
        id: &str,
        verb: &str,
        field: (&str, &str),
    ) -> Result<(Intent, Option<Fault>), UnknownOutcome> {
        match self.api.post(&format!("/v1/payment_intents/{id}/{verb}"), None, &[field]).await?.read()? {
            Reply::Object(intent) => Ok((intent, None)),
            Reply::Refused(fault) => Ok((self.look_at(id).await?, Some(fault))),
        }
    }
}
