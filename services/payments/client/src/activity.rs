//! Refunds and disputes that start at the payment provider, and the flags that they put on a payment.

use std::str::FromStr;

use chrono::{DateTime, TimeDelta, Utc};
use domain::Money;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};

use crate::{Payment, Refund, RefundStatus, UnknownStatus};

/// Where a refund started.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named,
)]
#[serde(rename_all = "snake_case")]
pub enum RefundOrigin {
    /// Requested or recorded in this shop.
    #[default]
    Shop,
    /// Found at the provider, e.g. made in Stripe's dashboard.
    Provider,
    /// A chargeback: the customer's bank withdrew the money in a dispute.
    Dispute,
}

impl FromStr for RefundOrigin {
    type Err = UnknownStatus;
    fn from_str(text: &str) -> Result<Self, UnknownStatus> {
        Self::from_name(text).ok_or_else(|| UnknownStatus(text.to_owned()))
    }
}

impl Refund {
    /// Returns whether this refund was made at the provider over a week before the shop recorded its result.
    pub fn was_found_late(&self) -> bool {
        self.origin == RefundOrigin::Provider && self.updated_at - self.created_at > TimeDelta::weeks(1)
    }
}

/// The status of a dispute.
// In the order in which a dispute can pass through them, which `ALL` keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum DisputeStatus {
    /// The bank asks for information. No money has been withdrawn.
    Inquiry,
    /// Ended without a chargeback.
    Closed,
    /// The money is withdrawn, and the bank has not decided yet.
    Open,
    /// The customer keeps the money.
    Lost,
    /// The money was returned to the shop.
    Won,
}

impl DisputeStatus {
    /// Returns whether the bank has yet to decide.
    pub fn is_undecided(self) -> bool {
        matches!(self, DisputeStatus::Inquiry | DisputeStatus::Open)
    }
}

impl FromStr for DisputeStatus {
    type Err = UnknownStatus;
    fn from_str(text: &str) -> Result<Self, UnknownStatus> {
        Self::from_name(text).ok_or_else(|| UnknownStatus(text.to_owned()))
    }
}

/// A customer's dispute of a payment with their bank.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Dispute {
    /// The provider's id for the dispute.
    pub reference: String,
    /// The disputed amount.
    pub amount: Money,
    /// The dispute's status.
    pub status: DisputeStatus,
    /// The provider's code for the customer's reason, e.g. product_not_received.
    pub reason: String,
    /// When the dispute was opened.
    pub created_at: DateTime<Utc>,
    /// When the dispute last changed, if the provider reports that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub updated_at: Option<DateTime<Utc>>,
    /// The provider's ids of the refunds that pay the dispute out, if it reports them.
    #[serde(skip)]
    #[graphql(skip)]
    pub refund_references: Vec<String>,
}

/// A reason for staff to review a payment before its order ships.
#[derive(Debug, Clone, Copy, PartialEq, Eq, graphql::Enum)]
pub enum PaymentFlag {
    /// A dispute is undecided or lost.
    Disputed,
    /// Money was refunded at the provider, without a request from this shop.
    RefundedAtProvider,
    /// The outcome of a refund is still unknown after several attempts.
    RefundStalled,
    /// A card hold expired or was released at the provider, and its amount is still due.
    HoldLost,
}

impl Payment {
    /// Returns the reasons to review this payment; usually none.
    pub fn flags(&self) -> Vec<PaymentFlag> {
        let stands = |dispute: &Dispute| dispute.status.is_undecided() || dispute.status == DisputeStatus::Lost;
        let refunds = || self.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
        let flags = [
            (PaymentFlag::Disputed, self.disputes.iter().any(stands)),
            (PaymentFlag::RefundedAtProvider, refunds().any(|refund| refund.origin == RefundOrigin::Provider)),
            (PaymentFlag::RefundStalled, refunds().any(|refund| refund.stalled)),
            (PaymentFlag::HoldLost, self.has_lost_hold()),
        ];
        flags.into_iter().filter_map(|(flag, applies)| applies.then_some(flag)).collect()
    }
}
