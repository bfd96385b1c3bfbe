//! Lists of a Stripe account's payments and refunds, for comparison with a restored backup.

use chrono::{DateTime, Utc};
use serde::Deserialize;
use uuid::Uuid;

use super::api::{Api, Reply};
use super::{StripeConfig, amount, responses};
use crate::provider::UnknownOutcome;

/// A payment that succeeded, is under way or is held, or a refund that has not failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Movement {
    /// Payment, hold or refund.
    pub kind: MovementKind,
    /// Stripe's id.
    pub reference: String,
    /// Stripe's id of the payment: `reference` itself, or the payment that was refunded.
    pub intent: String,
    /// The order, if this is a payment that Prost created.
    pub order_id: Option<Uuid>,
    /// Amount and currency, for display.
    pub amount: String,
    /// When Stripe created it.
    pub created_at: DateTime<Utc>,
}

/// Direction of a [`Movement`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MovementKind {
    /// From the shopper.
    Payment,
    /// Reserved on the shopper's card.
    Hold,
    /// To the shopper.
    Refund,
}

#[derive(Deserialize)]
struct Page {
    data: Vec<Listed>,
    #[serde(default)]
    has_more: bool,
}

/// A payment intent or a refund.
#[derive(Deserialize)]
struct Listed {
    id: String,
    status: Option<String>,
    amount: i64,
    /// Less than `amount` after a partial capture.
    #[serde(default)]
    amount_received: i64,
    currency: String,
    created: i64,
    payment_intent: Option<String>,
    #[serde(default)]
    metadata: serde_json::Value,
}

impl Listed {
    fn into_movement(self, kind: MovementKind) -> Option<Movement> {
        let (kind, intent) = match (kind, self.status.as_deref()) {
            (MovementKind::Refund, Some("failed" | "canceled")) => return None,
            (MovementKind::Refund, _) => (kind, self.payment_intent?),
            (_, Some("succeeded" | "processing")) => (kind, self.id.clone()),
            (_, Some("requires_capture")) => (MovementKind::Hold, self.id.clone()),
            _ => return None,
        };
        let units = if self.amount_received > 0 { self.amount_received } else { self.amount };
        let code = self.currency.to_uppercase();
        let money = code.parse().ok().and_then(|currency| amount::from_stripe(units, currency));
        let order = self.metadata["order_id"].as_str().filter(|_| self.metadata["payment_id"].is_string());
        Some(Movement {
            kind,
            reference: self.id,
            intent,
            order_id: order.and_then(|order| order.parse().ok()),
            amount: money.map_or_else(|| format!("{units} minor units of {code}"), |money| money.to_string()),
            created_at: DateTime::from_timestamp(self.created, 0).unwrap_or_default(),
        })
    }
}

impl StripeConfig {
    /// Lists the account's payments and refunds that were created at or after `since`, oldest first.
    pub async fn movements_since(&self, since: DateTime<Utc>) -> Result<Vec<Movement>, UnknownOutcome> {
        let api = Api::new(self).map_err(|error| UnknownOutcome(error.to_string()))?;
        let since = since.timestamp().to_string();
        let mut movements = Vec::new();
        for (kind, path) in [(MovementKind::Payment, "/v1/payment_intents"), (MovementKind::Refund, "/v1/refunds")] {
            let mut after: Option<String> = None;
            loop {
                let mut query = vec![("created[gte]", since.as_str()), ("limit", "100")];
                query.extend(after.as_deref().map(|last| ("starting_after", last)));
                let page: Page = match api.get(path, &query).await?.read_if_permitted()? {
                    Reply::Object(page) => page,
                    Reply::Refused(fault) => return Err(responses::rejection(&fault)),
                };
                after = page.data.last().filter(|_| page.has_more).map(|last| last.id.clone());
                movements.extend(page.data.into_iter().filter_map(|listed| listed.into_movement(kind)));
                if after.is_none() {
                    break;
                }
            }
        }
        movements.sort_by_key(|movement| movement.created_at);
        Ok(movements)
    }
}
