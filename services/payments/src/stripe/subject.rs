//! The subject of a Stripe webhook event. A snapshot event contains its object; a thin event only names it, so the
//! object is read from Stripe.
//!
//! An event triggers an immediate check, whose result is authoritative. Only a dispute is also stored as sent, so that
//! its order is flagged even if the API key may not list disputes.

use std::str::FromStr;

use domain::PaymentId;
use serde::Deserialize;
use serde_json::Value;

use super::api::Reply;
use super::disputes::Dispute;
use super::sessions::SESSIONS;
use super::{Stripe, log_misconfiguration, repository, responses, storage_error};
use crate::provider::{UnknownOutcome, WebhookSubject};

/// The kinds of object whose events concern the shop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Session,
    Intent,
    RefundedCharge,
    Refund,
    Dispute,
}

impl Kind {
    /// Returns the kind of an event's object. A thin event's type is that of the snapshot event, after `v1.`.
    fn of_event(event_type: &str) -> Option<Kind> {
        let kinds = [
            ("checkout.session.", Kind::Session),
            ("payment_intent.", Kind::Intent),
            ("charge.refunded", Kind::RefundedCharge),
            ("charge.refund.", Kind::Refund),
            ("refund.", Kind::Refund),
            ("charge.dispute.", Kind::Dispute),
        ];
        let name = event_type.strip_prefix("v1.").unwrap_or(event_type);
        kinds.into_iter().find(|(prefix, _)| name.starts_with(prefix)).map(|(_, kind)| kind)
    }

    /// Returns an object's path in the API, or `None` if `id` is not an id. The URL in an event is never requested.
    fn path(self, id: &str) -> Option<String> {
        let collection = match self {
            Kind::Session => SESSIONS,
            Kind::Intent => "/v1/payment_intents",
            Kind::RefundedCharge => "/v1/charges",
            Kind::Refund => "/v1/refunds",
            Kind::Dispute => "/v1/disputes",
        };
        let is_id = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        is_id.then(|| format!("{collection}/{id}"))
    }
}

impl Stripe {
    /// Returns the subject of a verified event. After an error, Stripe must send the event again.
    pub(super) async fn subject_of(&self, body: &[u8]) -> Result<WebhookSubject, UnknownOutcome> {
        let mut event: Value = serde_json::from_slice(body).unwrap_or_default();
        let Some(kind) = event["type"].as_str().and_then(Kind::of_event) else {
            tracing::info!(event_type = event["type"].as_str(), "ignored a Stripe event that the shop does not use");
            return Ok(WebhookSubject::default());
        };
        let object = match event.pointer_mut("/data/object").map(Value::take).filter(Value::is_object) {
            Some(snapshot) => snapshot,
            None => self.fetch(kind, event["related_object"]["id"].as_str().unwrap_or_default()).await?,
        };
        let (mut payment, refund) = (own_id(&object, "payment_id"), own_id(&object, "refund_id"));
        let dispute = Dispute::deserialize(&object).ok().filter(|_| kind == Kind::Dispute).and_then(Dispute::read);
        let reversed = match (kind, object["payment_intent"].as_str()) {
            (Kind::Session | Kind::Intent, _) => None,
            (Kind::RefundedCharge | Kind::Refund | Kind::Dispute, None) => refund.and(payment),
            (Kind::RefundedCharge | Kind::Refund, Some(intent)) => self.payment_of(intent).await?,
            (Kind::Dispute, Some(intent)) => {
                payment = self.payment_of(intent).await?;
                // The intent of a session is stored only once the session was read as paid, which can be later.
                if payment.is_none() {
                    payment = own_id(&self.fetch(Kind::Intent, intent).await?, "payment_id");
                }
                payment
            }
        };
        Ok(WebhookSubject { payment, refund, reversed, dispute })
    }

    async fn payment_of(&self, intent: &str) -> Result<Option<PaymentId>, UnknownOutcome> {
        Ok(repository::payments_of_intents(&self.database, &[intent]).await.map_err(storage_error)?.remove(intent))
    }

    /// Reads an object. Returns null if the account has none with this id.
    async fn fetch(&self, kind: Kind, id: &str) -> Result<Value, UnknownOutcome> {
        if let Some(path) = kind.path(id) {
            match self.api.get(&path, &[]).await?.read_if_permitted()? {
                Reply::Object(object) => return Ok(object),
                Reply::Refused(fault) if fault.is_missing() || fault.status == 404 => {}
                Reply::Refused(fault) => {
                    let cause = responses::rejection(&fault);
                    return Err(log_misconfiguration(UnknownOutcome(format!("cannot read {path}: {cause}"))));
                }
            }
        }
        tracing::warn!(?kind, id, "ignored a Stripe event about an object that the Stripe key cannot find");
        Ok(Value::Null)
    }
}

/// Returns an id that the shop put into an object's metadata.
fn own_id<T: FromStr>(object: &Value, name: &str) -> Option<T> {
    object["metadata"][name].as_str()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_is_read_from_the_collection_of_its_event_type() {
        for (event_type, id, expected) in [
            ("v1.charge.dispute.funds_withdrawn", "du_1", Some("/v1/disputes/du_1")),
            ("v1.charge.refunded", "ch_1", Some("/v1/charges/ch_1")),
            ("v1.charge.refund.updated", "re_1", Some("/v1/refunds/re_1")),
            ("refund.failed", "re_1", Some("/v1/refunds/re_1")),
            ("v1.checkout.session.expired", "cs_test_1", Some("/v1/checkout/sessions/cs_test_1")),
            ("v1.payment_intent.succeeded", "pi_1", Some("/v1/payment_intents/pi_1")),
            ("v1.charge.succeeded", "ch_1", None),
            ("v2.core.event_destination.ping", "ed_1", None),
            ("v1.refund.created", "", None),
            ("v1.refund.created", "../customers", None),
        ] {
            assert_eq!(Kind::of_event(event_type).and_then(|kind| kind.path(id)).as_deref(), expected, "{event_type}");
        }
    }
}
