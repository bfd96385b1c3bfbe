//! Stripe refunds: sending the shop's own, and listing all refunds and disputes of a payment.
//!
//! A refund moves money in one request, and Stripe may complete a request later that it answered with a 500. So a refund
//! keeps its idempotency key until an admin resends it. See ADR 26.

use domain::{Currency, PaymentId};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::api::{Fault, Reply};
use super::disputes::Dispute;
use super::repository::{self, Entry};
use super::responses::{self, Refund, RefundStatus};
use super::{Stripe, amount, log_misconfiguration, storage_error};
use crate::provider::{Activity, Reversal, ReversalOutcome, UnknownOutcome};

/// A page of a list, newest first.
#[derive(Deserialize)]
pub(super) struct Page {
    pub data: Vec<Value>,
    #[serde(default)]
    pub has_more: bool,
}

impl Stripe {
    /// Returns the result of the refund if Stripe has it, and otherwise sends it.
    pub(super) async fn send_refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        let intent = self.intent_of(reversal.charge).await?;
        let Some(amount) = amount::of_stripe(reversal.amount).map(|amount| amount.to_string()) else {
            return Ok(ReversalOutcome::Refused { reason: "Stripe cannot represent this amount exactly".to_owned() });
        };
        let refunds: Vec<Refund> = match self.list("/v1/refunds", &intent).await? {
            Reply::Object(refunds) => refunds,
            Reply::Refused(fault) if fault.is_missing() => return self.not_refunded(&fault).await,
            Reply::Refused(fault) => return Err(log_misconfiguration(responses::rejection(&fault))),
        };
        let (refund, payment) = (reversal.key.to_string(), reversal.charge.to_string());
        let ours = refunds.iter().filter(|listed| listed.metadata.refund_id.as_ref() == Some(&refund));
        let has_failed = |listed: &&Refund| matches!(listed.status, RefundStatus::Failed | RefundStatus::Canceled);
        if let Some(found) = ours.min_by_key(has_failed) {
            return Ok(responses::reversal(found));
        }
        let key = match reversal.resends {
            0 => format!("{refund}:1"),
            resends => format!("{refund}:resend:{resends}"),
        };
        if !repository::use_refund_key(&self.database, &key).await.map_err(storage_error)? {
            let why = "Stripe may have forgotten this refund's idempotency key; resend or abandon it in the console";
            return Err(UnknownOutcome(why.to_owned()));
        }
        let form = [
            ("payment_intent", intent.as_str()),
            ("amount", &amount),
            ("metadata[refund_id]", &refund),
            ("metadata[payment_id]", &payment),
        ];
        match self.api.post("/v1/refunds", Some(&key), &form).await?.read()? {
            Reply::Object(refund) => Ok(responses::reversal(&refund)),
            Reply::Refused(fault) => self.not_refunded(&fault).await,
        }
    }

    /// Lists a payment's refunds and disputes. Returns `None` if the payment belongs to another account.
    pub(super) async fn list_activity(
        &self,
        payment: PaymentId,
        currency: Currency,
    ) -> Result<Option<Activity>, UnknownOutcome> {
        let intent = self.intent_of(payment).await?;
        let refunds: Vec<Refund> = match self.list("/v1/refunds", &intent).await? {
            Reply::Object(refunds) => refunds,
            Reply::Refused(fault) if fault.is_missing() => return self.not_refunded(&fault).await.map(|_| None),
            Reply::Refused(fault) => return Err(log_misconfiguration(responses::rejection(&fault))),
        };
        let disputes: Vec<Dispute> = match self.list("/v1/disputes", &intent).await? {
            Reply::Object(disputes) => disputes,
            Reply::Refused(Fault { status, .. }) => {
                tracing::warn!(status, "Stripe does not list disputes; allow the Stripe key to read them");
                Vec::new()
            }
        };
        let unreadable = || UnknownOutcome(format!("a refund or dispute of {intent} has an unreadable amount"));
        let refunds: Option<_> = refunds.iter().map(|refund| responses::listed(refund, currency)).collect();
        let disputes: Option<_> = disputes.into_iter().map(Dispute::read).collect();
        Ok(Some(Activity {
            refunds: refunds.ok_or_else(unreadable)?,
            disputes: disputes.ok_or_else(unreadable)?,
            repeats_chargebacks: false,
        }))
    }

    pub(super) async fn intent_of(&self, payment: PaymentId) -> Result<String, UnknownOutcome> {
        match repository::find(&self.database, payment).await.map_err(storage_error)? {
            Some(Entry::Intent(intent)) => Ok(intent),
            Some(Entry::Forbidden) | None => {
                Err(UnknownOutcome("no payment intent is recorded for this payment".to_owned()))
            }
        }
    }

    /// Reads all pages of an intent's refunds or disputes.
    async fn list<T: DeserializeOwned>(&self, path: &str, intent: &str) -> Result<Reply<Vec<T>>, UnknownOutcome> {
        let mut all: Vec<Value> = Vec::new();
        loop {
            let mut query = vec![("payment_intent", intent), ("limit", "100")];
            query.extend(all.last().and_then(|last| last["id"].as_str()).map(|last| ("starting_after", last)));
            let page: Page = match self.api.get(path, &query).await?.read_if_permitted()? {
                Reply::Object(page) => page,
                Reply::Refused(fault) => return Ok(Reply::Refused(fault)),
            };
            let is_last = !page.has_more || page.data.is_empty();
            all.extend(page.data);
            if is_last {
                return json::from_value(Value::Array(all))
                    .map(Reply::Object)
                    .map_err(|error| UnknownOutcome(format!("cannot parse {path} of {intent}: {error}")));
            }
        }
    }

    /// Interprets a rejected refund. An unknown payment was either made with another account, which is final, or the
    /// API key is wrong, which can be fixed. If the key cannot see the latest payment either, the result is
    /// inconclusive.
    async fn not_refunded(&self, fault: &Fault) -> Result<ReversalOutcome, UnknownOutcome> {
        if fault.is_missing()
            && let Some(last) = repository::last_paid(&self.database).await.map_err(storage_error)?
        {
            self.look_at(&last).await?;
        }
        Ok(responses::not_refunded(fault))
    }
}
