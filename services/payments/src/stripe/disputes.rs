//! Stripe's dispute object, as listed by its API and sent in webhooks.

use chrono::DateTime;
use payments_client::DisputeStatus;
use serde::Deserialize;

use super::amount;

#[derive(Debug, Deserialize)]
pub(super) struct Dispute {
    id: String,
    amount: i64,
    currency: String,
    status: Status,
    #[serde(default)]
    reason: String,
    #[serde(default)]
    created: i64,
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    WarningNeedsResponse,
    WarningUnderReview,
    WarningClosed,
    Prevented,
    NeedsResponse,
    UnderReview,
    AppealNeedsResponse,
    AppealUnderReview,
    Lost,
    Won,
    /// A status that Stripe added after this code was written. It flags the order and moves no money.
    #[serde(other)]
    Unknown,
}

impl Dispute {
    /// Converts the dispute, or returns `None` if its amount or time is invalid.
    pub fn read(self) -> Option<payments_client::Dispute> {
        let status = match self.status {
            Status::WarningNeedsResponse | Status::WarningUnderReview | Status::Unknown => DisputeStatus::Inquiry,
            Status::WarningClosed | Status::Prevented => DisputeStatus::Closed,
            Status::NeedsResponse | Status::UnderReview | Status::AppealNeedsResponse | Status::AppealUnderReview => {
                DisputeStatus::Open
            }
            Status::Lost => DisputeStatus::Lost,
            Status::Won => DisputeStatus::Won,
        };
        Some(payments_client::Dispute {
            reference: self.id,
            amount: amount::from_stripe(self.amount, self.currency.to_uppercase().parse().ok()?)?,
            status,
            reason: self.reason,
            created_at: DateTime::from_timestamp(self.created, 0)?,
            updated_at: None,
            refund_references: Vec::new(),
        })
    }
}
