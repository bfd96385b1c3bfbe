//! PayPal's disputes (Disputes v1), from webhooks and from its list.

use chrono::{DateTime, SecondsFormat, Utc};
use events::{Money, PaymentId};
use payments_client::{Dispute, DisputeStatus};
use reqwest::Url;
use serde::Deserialize;
use serde_json::Value;

use super::api::Reply;
use super::model::Amount;
use super::{PayPal, repository, storage_error};
use crate::provider::UnknownOutcome;

const DISPUTES: &str = "/v1/customer/disputes";
/// Maximum pages of 50 disputes in one poll.
const MAX_PAGES: usize = 40;

impl PayPal {
    /// Lists the shop's disputes that have changed since a time, or those of the last 180 days.
    pub(super) async fn list_disputes(
        &self,
        since: Option<DateTime<Utc>>,
    ) -> Result<Vec<(PaymentId, Dispute)>, UnknownOutcome> {
        let mut found = Vec::new();
        if !repository::has_captures(&self.database).await.map_err(storage_error)? {
            return Ok(found);
        }
        let mut query = vec![("page_size", "50".to_owned())];
        query.extend(since.map(|at| ("update_time_after", at.to_rfc3339_opts(SecondsFormat::Millis, true))));
        let filters = query.len();
        for _ in 0..MAX_PAGES {
            let page: Value = match self.api.query(DISPUTES, &query).await? {
                Reply::Object(page) => page,
                Reply::Refused(fault) => {
                    return Err(UnknownOutcome(format!("turn on disputes in the PayPal app's features; {fault}")));
                }
            };
            // A summary lacks the outcome.
            for summary in entries(&page["items"]) {
                let Some(id) = summary["dispute_id"].as_str() else { continue };
                match self.api.query::<Value>(&format!("{DISPUTES}/{id}"), &[]).await? {
                    Reply::Object(details) => found.extend(self.disputes_in(&details).await?),
                    Reply::Refused(fault) => tracing::error!(dispute = id, %fault, "PayPal does not show a dispute"),
                }
            }
            let Some(token) = next_page(&page) else { break };
            query.truncate(filters);
            query.push(("next_page_token", token));
        }
        Ok(found)
    }

    /// Returns a dispute once for each of the shop's payments that it covers.
    pub(super) async fn disputes_in(&self, details: &Value) -> Result<Vec<(PaymentId, Dispute)>, UnknownOutcome> {
        let mut found = Vec::new();
        for transaction in entries(&details["disputed_transactions"]) {
            let Some(capture) = transaction["seller_transaction_id"].as_str() else { continue };
            if let Some(id) = repository::payment_of_capture(&self.database, capture).await.map_err(storage_error)? {
                match read(details, transaction) {
                    Some(dispute) => found.push((id, dispute)),
                    None => tracing::error!(capture, "a PayPal dispute has no valid id, amount or time"),
                }
            }
        }
        Ok(found)
    }
}

fn entries(list: &Value) -> &[Value] {
    list.as_array().map(Vec::as_slice).unwrap_or_default()
}

/// Returns the token in a page's link to the next one. The link itself is never requested.
fn next_page(page: &Value) -> Option<String> {
    let link = entries(&page["links"]).iter().find(|link| link["rel"] == "next")?;
    let url = Url::parse(link["href"].as_str()?).ok()?;
    url.query_pairs().find(|(name, _)| name == "next_page_token").map(|(_, token)| token.into_owned())
}

fn read(details: &Value, transaction: &Value) -> Option<Dispute> {
    let money = |amount: &Value| Amount::deserialize(amount).ok()?.money();
    let time = |name: &str| details[name].as_str()?.parse::<DateTime<Utc>>().ok();
    let (status, paid) = (status(details), money(&transaction["gross_amount"]));
    let lost = money(&details["dispute_outcome"]["amount_refunded"]).filter(|_| status == DisputeStatus::Lost);
    // A dispute's amounts can be in the buyer's currency, or cover several payments.
    let fits = |amount: &Money| paid.is_none_or(|paid| paid.minus(*amount).is_ok_and(|rest| !rest.is_negative()));
    Some(Dispute {
        reference: details["dispute_id"].as_str()?.to_owned(),
        amount: [lost, money(&details["dispute_amount"]), paid].into_iter().flatten().find(fits)?,
        status,
        reason: details["reason"].as_str().unwrap_or_default().to_lowercase(),
        created_at: time("create_time")?,
        updated_at: time("update_time"),
    })
}

fn status(details: &Value) -> DisputeStatus {
    let is_inquiry = details["dispute_life_cycle_stage"] == "INQUIRY";
    match details["dispute_outcome"]["outcome_code"].as_str().filter(|_| details["status"] == "RESOLVED") {
        Some("RESOLVED_BUYER_FAVOUR" | "ACCEPTED") => DisputeStatus::Lost,
        // With a payout, PayPal compensates the buyer at its own cost.
        Some("RESOLVED_SELLER_FAVOUR" | "RESOLVED_WITH_PAYOUT" | "CANCELED_BY_BUYER" | "DENIED") if !is_inquiry => {
            DisputeStatus::Won
        }
        // Also `NONE`, for a dispute that another has replaced.
        Some(_) => DisputeStatus::Closed,
        None if is_inquiry => DisputeStatus::Inquiry,
        None => DisputeStatus::Open,
    }
}
