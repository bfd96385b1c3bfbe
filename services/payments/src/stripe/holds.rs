//! Card holds of Checkout Sessions. The payment intent decides, because a session does not show what became of one.

use chrono::{DateTime, TimeDelta, Utc};
use domain::Currency;

use super::api::Reply;
use super::responses::{self, Intent, IntentStatus};
use super::{Stripe, amount};
use crate::provider::{Charge, ChargeOutcome, HoldAction, HoldOutcome, UnknownOutcome};

/// Visa's shortest hold, which is assumed if the key may not read the charge.
const SHORTEST_HOLD: TimeDelta = TimeDelta::hours(114);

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

    /// Captures, cancels or reads the intent of a hold. If Stripe refuses, the intent's status determines the result.
    ///
    /// Uses no idempotency key: an intent is captured or cancelled only once, and a refusal must not be replayed.
    pub(super) async fn act_on_hold(&self, charge: &Charge, action: HoldAction) -> Result<HoldOutcome, UnknownOutcome> {
        let id = self.intent_of(charge.key).await?;
        let request = match action {
            HoldAction::Read => None,
            HoldAction::Capture(amount) => {
                let units = amount::of_stripe(amount)
                    .ok_or_else(|| UnknownOutcome(format!("Stripe cannot charge {amount}")))?;
                Some(("capture", "amount_to_capture", units.to_string()))
            }
            HoldAction::Release => Some(("cancel", "cancellation_reason", responses::NOT_WANTED.to_owned())),
        };
        let mut refusal = None;
        let intent = match request {
            None => self.look_at(&id).await?,
            Some((verb, name, value)) => {
                match self
                    .api
                    .post(&format!("/v1/payment_intents/{id}/{verb}"), None, &[(name, &value)])
                    .await?
                    .read()?
                {
                    Reply::Object(intent) => intent,
                    Reply::Refused(fault) => {
                        refusal = Some(responses::rejection(&fault));
                        self.look_at(&id).await?
                    }
                }
            }
        };
        let outcome = intent.hold_outcome(charge.amount.currency());
        outcome
            .filter(|outcome| *outcome != HoldOutcome::Held || action == HoldAction::Read)
            .ok_or_else(|| refusal.unwrap_or_else(|| UnknownOutcome(format!("{id} is {:?}", intent.status))))
    }
}
