//! An order's history for staff: who did what, and which emails went out.

use chrono::{DateTime, Utc};
use domain::{Money, OrderId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::OrdersClient;

/// One entry of an order's history.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct HistoryEntry {
    /// When it happened.
    pub at: DateTime<Utc>,
    /// The action, such as `order.ship`. Later releases may add kinds.
    pub kind: String,
    /// The staff member or API key, as in the audit log; null if the customer or the shop did it.
    pub actor: Option<String>,
    /// The note, reason, tracking number, failure code, return number or email template.
    pub text: Option<String>,
    /// The amount paid or refunded.
    pub amount: Option<Money>,
    /// The id of an email that can be sent again.
    pub email_id: Option<Uuid>,
}

/// Request to send an email again.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ResendEmail {
    /// The `email_id` of an entry in the order's history.
    pub email_id: Uuid,
}

/// Reads the history of orders.
#[service::api(client = OrdersClient)]
pub trait OrderHistoryApi: Send + Sync {
    /// Get the newest 500 entries of an order's history, newest first ({access}).
    #[get("/orders/{id}/history", staff(OrdersRead))]
    async fn order_history(&self, caller: &Caller, id: OrderId) -> Result<Vec<HistoryEntry>, Error>;

    /// Send one of an order's emails again, to the customer's current address ({access}).
    #[post("/orders/{id}/emails", staff(OrdersWrite), errors(409 = "`email_not_resendable`"))]
    async fn resend_order_email(&self, caller: &Caller, id: OrderId, input: ResendEmail) -> Result<(), Error>;
}
