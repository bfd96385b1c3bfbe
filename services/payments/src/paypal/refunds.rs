//! PayPal refunds: sending the shop's own, and listing all refunds of a payment. PayPal lists them only in their order.

use domain::PaymentId;
use serde::de::IgnoredAny;
use serde_json::json;

use super::api::Reply;
use super::model::{Amount, Order, Refund, Status};
use super::repository::{self, Entry};
use super::{PayPal, log_misconfiguration, storage_error};
use crate::gauges::misconfigurations;
use crate::page::mismatch;
use crate::provider::{Activity, Charge, ChargeOutcome, Reversal, ReversalOutcome, UnknownOutcome};

impl PayPal {
    /// Returns the result of the refund if PayPal has it, and otherwise sends it.
    pub(super) async fn send_refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        let Some(amount) = Amount::of(reversal.amount) else {
            return Ok(ReversalOutcome::Refused {
                reason: "PayPal refunds only whole amounts in this currency".to_owned(),
            });
        };
        let Some((capture, order)) = self.captured(reversal.charge).await? else {
            return Err(UnknownOutcome("no PayPal capture is recorded for this payment".to_owned()));
        };
        let ours = order.iter().flat_map(Order::refunds).filter(|listed| listed.own_id() == Some(reversal.key));
        if let Some(found) = ours.min_by_key(|listed| listed.status == Status::Failed) {
            return Ok(found.outcome());
        }
        if order.is_none()
            && reversal.resends == 0
            && !repository::is_remembered(&self.database, reversal.key).await.map_err(storage_error)?
        {
            let why = "PayPal may have forgotten this refund's request id; resend or abandon it in the console";
            return Err(UnknownOutcome(why.to_owned()));
        }
        let label = Refund::label(reversal.key);
        let body = json!({"amount": amount, "invoice_id": label, "custom_id": label});
        let request_id = format!("{}-{}", reversal.key.uuid().simple(), reversal.resends);
        match self.api.post::<Refund>(&refund_path(&capture), &request_id, &body).await? {
            Reply::Object(refund) => Ok(refund.outcome()),
            // PayPal has the refund, and has yet to list it.
            Reply::Refused(fault) if fault.issue.starts_with("DUPLICATE") => Err(UnknownOutcome(fault.to_string())),
            Reply::Refused(fault) if fault.status == 422 => Ok(ReversalOutcome::Refused { reason: fault.to_string() }),
            Reply::Refused(fault) => Err(log_misconfiguration(fault.to_string())),
        }
    }

    /// Lists a payment's refunds. Returns `None` if it has no capture.
    pub(super) async fn list_activity(&self, payment: PaymentId) -> Result<Option<Activity>, UnknownOutcome> {
        let Some((capture, order)) = self.captured(payment).await? else { return Ok(None) };
        if order.is_none() {
            tracing::warn!(capture, "PayPal cannot find a paid order; refunds made at PayPal must be recorded by hand");
        }
        let refunds: Option<_> = order.iter().flat_map(Order::refunds).map(Refund::listed).collect();
        let refunds =
            refunds.ok_or_else(|| UnknownOutcome(format!("a refund of {capture} has no valid amount or time")))?;
        Ok(Some(Activity { refunds, disputes: Vec::new(), repeats_chargebacks: true }))
    }

    /// Refunds a capture of the wrong amount in full. That is safe to repeat: PayPal never refunds more than was paid.
    pub(super) async fn refund_mismatch(
        &self,
        charge: &Charge,
        capture: &str,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        tracing::error!(order_id = %charge.order_id, capture,
            "PayPal captured another amount or currency than was due; refunding it in full");
        misconfigurations().increment(1);
        match self.api.post::<IgnoredAny>(&refund_path(capture), &format!("mismatch-{capture}"), &json!({})).await? {
            Reply::Refused(fault) if fault.issue != "CAPTURE_FULLY_REFUNDED" => Err(UnknownOutcome(fault.to_string())),
            Reply::Object(_) | Reply::Refused(_) => Ok(mismatch()),
        }
    }

    /// Returns the id of a payment's capture, with its order if PayPal still finds it.
    async fn captured(&self, payment: PaymentId) -> Result<Option<(String, Option<Order>)>, UnknownOutcome> {
        let entry = repository::find(&self.database, payment).await.map_err(storage_error)?;
        let Some(Entry::Capturing(stored)) = entry else { return Ok(None) };
        let Some(capture) = stored.capture_id.clone() else { return Ok(None) };
        Ok(Some((capture, self.read(&stored).await?)))
    }
}

fn refund_path(capture: &str) -> String {
    format!("/v2/payments/captures/{capture}/refund")
}
