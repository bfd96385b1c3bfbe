//! PayPal's disputes (Disputes v1), from webhooks and from its list.

use chrono::{DateTime, SecondsFormat, TimeDelta, Utc};
use domain::{Money, PaymentId};
use payments_client::{Dispute, DisputeStatus};
use reqwest::Url;
use serde::Deserialize;
use serde_json::Value;

use super::api::Reply;
use super::model::Amount;
use super::{PayPal, repository, storage_error};
use crate::provider::{Changes, UnknownOutcome};

const DISPUTES: &str = "/v1/customer/disputes";
/// A day less than the list reaches back, which is also its default.
const LONGEST_FILTER: TimeDelta = TimeDelta::days(179);

impl PayPal {
    /// Lists a page of the shop's disputes that have changed since a time.
    pub(super) async fn list_disputes(
        &self,
        since: DateTime<Utc>,
        page: Option<&str>,
    ) -> Result<Changes, UnknownOutcome> {
        if !repository::has_captures(&self.database).await.map_err(storage_error)? {
            return Ok(Changes::default());
        }
        let mut query = vec![("page_size", "50".to_owned())];
        if Utc::now() - since < LONGEST_FILTER {
            query.push(("update_time_after", since.to_rfc3339_opts(SecondsFormat::Millis, true)));
        }
        query.extend(page.and_then(|page| page.split_once('=')).map(|(name, value)| (name, value.to_owned())));
        let listed: Value = match self.api.query(DISPUTES, &query).await? {
            Reply::Object(listed) => listed,
            Reply::Refused(fault) => {
                return Err(UnknownOutcome(format!("turn on disputes in the PayPal app's features; {fault}")));
            }
        };
        let mut changes = Changes { next_page: next_page(&listed), ..Changes::default() };
        for summary in entries(&listed["items"]) {
            changes.disputes.extend(self.read_dispute(summary).await?);
        }
        Ok(changes)
    }

    /// Returns a dispute once for each of the shop's payments that it covers. `summary` is an entry of the list or an
    /// event's resource. It can lack the outcome and the money, so it counts only if PayPal refuses the details.
    pub(super) async fn read_dispute(&self, summary: &Value) -> Result<Vec<(PaymentId, Dispute)>, UnknownOutcome> {
        let Some(id) = summary["dispute_id"].as_str() else { return Ok(Vec::new()) };
        let details = match self.api.query::<Value>(&format!("{DISPUTES}/{id}"), &[]).await? {
            Reply::Object(details) => details,
            Reply::Refused(fault) => {
                tracing::warn!(dispute = id, %fault, "PayPal does not show a dispute");
                summary.clone()
            }
        };
        let mut found = Vec::new();
        for transaction in entries(&details["disputed_transactions"]) {
            let Some(capture) = transaction["seller_transaction_id"].as_str() else { continue };
            if let Some(id) = repository::payment_of_capture(&self.database, capture).await.map_err(storage_error)? {
                match read(&details, transaction) {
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

/// Returns the parameter that selects the next page, as `name=value`. The link itself is never requested.
fn next_page(page: &Value) -> Option<String> {
    let link = entries(&page["links"]).iter().find(|link| link["rel"] == "next")?;
    let url = Url::parse(link["href"].as_str()?).ok()?;
    let named = |wanted: &str| url.query_pairs().find(|(name, _)| name == wanted);
    named("next_page_token").or_else(|| named("page")).map(|(name, value)| format!("{name}={value}"))
}

fn money(amount: &Value) -> Option<Money> {
    Amount::deserialize(amount).ok()?.money()
}

fn read(details: &Value, transaction: &Value) -> Option<Dispute> {
    let time = |name: &str| details[name].as_str()?.parse::<DateTime<Utc>>().ok();
    let refunded = money(&details["dispute_outcome"]["amount_refunded"]);
    let (status, lost) = match (status(details), settlement(details)) {
        (status, _) if status.is_undecided() => (status, None),
        (_, Some(Settlement::Debited(net))) => (DisputeStatus::Lost, net),
        (DisputeStatus::Lost, Some(Settlement::Returned)) => (DisputeStatus::Won, None),
        (DisputeStatus::Lost, None) if refunded.is_some_and(|amount| amount.minor() > 0) => {
            (DisputeStatus::Lost, refunded)
        }
        // The buyer got a replacement, or PayPal's own money.
        (DisputeStatus::Lost, _) => (DisputeStatus::Closed, None),
        (status, _) => (status, None),
    };
    let (refunded, paid) = (refunded.filter(|_| status == DisputeStatus::Lost), money(&transaction["gross_amount"]));
    // A dispute's amounts can be in another currency, or cover several payments.
    let fits = |amount: &Money| paid.is_none_or(|paid| paid.minus(*amount).is_ok_and(|rest| !rest.is_negative()));
    let refunds = entries(&details["refund_details"]["transactions"]).iter();
    Some(Dispute {
        reference: details["dispute_id"].as_str()?.to_owned(),
        amount: [lost, refunded, money(&details["dispute_amount"]), paid].into_iter().flatten().find(fits)?,
        status,
        reason: details["reason"].as_str().unwrap_or_default().to_lowercase(),
        created_at: time("create_time")?,
        updated_at: time("update_time"),
        refund_references: refunds.filter_map(|refund| refund["id"].as_str()).map(str::to_owned).collect(),
    })
}

/// A dispute's cost to the seller, without fees and holds.
enum Settlement {
    /// The debits less the credits; `None` if they are not all in one currency.
    Debited(Option<Money>),
    Returned,
    Untouched,
}

/// Returns `None` if PayPal lists no settlement for any party. `money_movements` is the list's deprecated form.
fn settlement(details: &Value) -> Option<Settlement> {
    let movements = entries(details.get("fund_movements").unwrap_or(&details["money_movements"]));
    let settled: Vec<&Value> = movements.iter().filter(|it| it["reason"] == "DISPUTE_SETTLEMENT").collect();
    let of_seller = |kind: &str| -> Vec<Money> {
        let is_seller = |it: &Value| it["party"] == "SELLER" || it["affected_party"] == "SELLER";
        settled.iter().filter(|it| is_seller(it) && it["type"] == kind).filter_map(|it| money(&it["amount"])).collect()
    };
    let debits = of_seller("DEBIT");
    let Some(currency) = debits.first().map(|debit| debit.currency()) else {
        return (!settled.is_empty()).then_some(Settlement::Untouched);
    };
    let net = Money::sum(currency, debits).and_then(|sum| sum.minus(Money::sum(currency, of_seller("CREDIT"))?)).ok();
    Some(if net.is_some_and(|net| net.minor() <= 0) { Settlement::Returned } else { Settlement::Debited(net) })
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_decided_dispute_costs_what_the_seller_was_debited() {
        use DisputeStatus::{Closed, Lost, Won};
        let amount = |value: &str, code: &str| json!({"value": value, "currency_code": code});
        let moved = |party: &str, kind: &str, value: &str| json!({"party": party, "type": kind, "reason": "DISPUTE_SETTLEMENT", "amount": amount(value, "EUR")});
        let (debit, buyer) = (moved("SELLER", "DEBIT", "20.00"), "RESOLVED_BUYER_FAVOUR");
        let [mut fee, mut dollars] = [debit.clone(), debit.clone()];
        (fee["reason"], dollars["amount"]) = (json!("DISPUTE_FEE"), amount("33.00", "USD"));
        for (outcome, refunded, movements, expected) in [
            (buyer, "", json!([]), (Closed, "50.00")),
            (buyer, "0.00", json!([fee]), (Closed, "50.00")),
            (buyer, "30.00", json!([moved("BUYER", "CREDIT", "30.00")]), (Closed, "50.00")),
            (buyer, "30.00", json!([]), (Lost, "30.00")),
            (buyer, "30.00", json!([debit, fee, moved("PAYMENT_PROCESSOR", "DEBIT", "10.00")]), (Lost, "20.00")),
            (buyer, "30.00", json!([dollars]), (Lost, "30.00")),
            (buyer, "", json!([debit, debit]), (Lost, "40.00")),
            (buyer, "20.00", json!([debit, moved("SELLER", "CREDIT", "20.00")]), (Won, "50.00")),
            ("RESOLVED_WITH_PAYOUT", "20.00", json!([debit, moved("SELLER", "CREDIT", "15.00")]), (Lost, "5.00")),
        ] {
            let details = json!({
                "dispute_id": "PP-D-1", "create_time": "2026-01-01T00:00:00Z", "status": "RESOLVED",
                "dispute_amount": amount("50.00", "EUR"), "fund_movements": movements,
                "dispute_outcome": {"outcome_code": outcome, "amount_refunded": amount(refunded, "EUR")},
                "refund_details": {"transactions": [{"id": "R1"}]},
            });
            let dispute = read(&details, &json!({"gross_amount": amount("50.00", "EUR")})).unwrap();
            assert_eq!((dispute.status, dispute.amount.amount().as_str()), expected, "{details}");
            assert_eq!(dispute.refund_references, ["R1"]);
        }
    }
}
