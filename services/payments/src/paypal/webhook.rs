//! PayPal's webhooks. PayPal itself verifies an event, which then triggers a read of the payment that it names.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;
use service::Error;
use uuid::Uuid;

use super::api::Reply;
use super::model::Refund;
use super::{NAME, PayPal, log_misconfiguration, repository, storage_error};
use crate::provider::{UnknownOutcome, WebhookSubject, webhooks_not_configured};

#[derive(Serialize)]
struct Verification<'a> {
    auth_algo: &'a str,
    cert_url: &'a str,
    transmission_id: &'a str,
    transmission_sig: &'a str,
    transmission_time: &'a str,
    webhook_id: &'a str,
    /// The signature covers the event's exact bytes.
    webhook_event: &'a RawValue,
}

impl PayPal {
    /// Verifies an event against the lines of [`payments_client::paypal::signature`].
    pub(super) async fn verify(&self, signature: &str, event: &[u8]) -> Result<(), Error> {
        let webhook_id = self.config.webhook_id.as_deref().ok_or_else(|| webhooks_not_configured(NAME))?;
        let invalid = |message: &'static str| Error::bad_request("invalid_signature", message);
        let lines: Vec<&str> = signature.lines().filter(|line| !line.is_empty()).collect();
        let [auth_algo, cert_url, transmission_id, transmission_sig, transmission_time] = lines[..] else {
            return Err(invalid("one of PayPal's five signature headers is missing"));
        };
        let webhook_event = serde_json::from_slice(event).map_err(|_| invalid("the event is not JSON"))?;
        let request = Verification {
            auth_algo,
            cert_url,
            transmission_id,
            transmission_sig,
            transmission_time,
            webhook_id,
            webhook_event,
        };

        let busy = |_| Error::unavailable(UnknownOutcome("too many PayPal webhooks await verification".to_owned()));
        let _permit = self.verifications.try_acquire().map_err(busy)?;
        let path = "/v1/notifications/verify-webhook-signature";
        match self.api.post::<Value>(path, &Uuid::new_v4().to_string(), &request).await.map_err(Error::unavailable)? {
            Reply::Object(result) if result["verification_status"] == "SUCCESS" => Ok(()),
            Reply::Refused(fault) if fault.status == 403 => {
                Err(Error::unavailable(log_misconfiguration(fault.to_string())))
            }
            Reply::Object(_) | Reply::Refused(_) => {
                Err(invalid("the signature does not match the body and PAYPAL_WEBHOOK_ID"))
            }
        }
    }

    /// Returns the subject of a verified event.
    pub(super) async fn subject_of(&self, body: &[u8]) -> Result<WebhookSubject, UnknownOutcome> {
        let event: Value = serde_json::from_slice(body).unwrap_or_default();
        let (resource, mut subject) = (&event["resource"], WebhookSubject::default());
        let payment_of = |object: &Value| object["custom_id"].as_str()?.parse().ok();
        match event["resource_type"].as_str() {
            Some("checkout-order") => subject.payment = payment_of(&resource["purchase_units"][0]),
            Some("capture") => subject.payment = payment_of(resource),
            Some("refund") => {
                subject.refund = Refund::deserialize(resource).ok().and_then(|refund| refund.own_id());
                if let Some(capture) = capture_of(resource) {
                    subject.reversed =
                        repository::payment_of_capture(&self.database, capture).await.map_err(storage_error)?;
                }
            }
            Some("dispute") => (subject.reversed, subject.dispute) = self.read_dispute(resource).await?.pop().unzip(),
            _ => tracing::info!(
                event_type = event["event_type"].as_str(),
                "ignored a PayPal event that the shop does not use"
            ),
        }
        Ok(subject)
    }
}

/// Returns the id of a refund's capture, which only a link names. The link is never requested.
fn capture_of(refund: &Value) -> Option<&str> {
    refund["links"].as_array()?.iter().find(|link| link["rel"] == "up")?["href"].as_str()?.rsplit('/').next()
}
