//! Reasons for a delayed erasure, and the retention period. See ADR 93.

use chrono::{DateTime, Utc};
use domain::{CustomerId, OrderId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;

/// An order that keeps a customer's data from being erased.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ErasureDelay {
    /// The order's id.
    pub order_id: OrderId,
    /// The order number.
    pub order_number: String,
    /// The first thing that has to finish.
    pub reason: ErasureDelayReason,
    /// The end of the return period; null for any other reason.
    pub until: Option<DateTime<Utc>>,
}

/// Why an order keeps a customer's data from being erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ErasureDelayReason {
    /// The order is neither shipped nor cancelled.
    OpenOrder,
    /// The customer still owes money.
    BalanceDue,
    /// A return is not finished.
    OpenReturn,
    /// A refund is not finished.
    PendingRefund,
    /// Staff have not completed a withdrawal.
    OpenWithdrawal,
    /// Items can still be returned.
    ReturnPeriod,
}

/// The state of the shop's retention period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Retention {
    /// Whether staff have saved a period. Until then the default applies.
    pub is_confirmed: bool,
    /// The days from GUESTS_KEPT_DAYS, which replace the period for guests; null if it is not set.
    pub guest_days: Option<i32>,
    /// The days from ORDERS_ADDRESSES_KEPT_DAYS, which replace the period for addresses and notes; null if it is not set.
    pub address_days: Option<i32>,
}

/// Reports on erasure and retention.
#[service::api(client = OrdersClient)]
pub trait ErasureApi: Send + Sync {
    /// List up to 100 orders that the erasure would wait for if the caller deleted their account now, newest first.
    #[get("/own-erasure-delays", signed_in)]
    async fn own_erasure_delays(&self, caller: &Caller) -> Result<Vec<ErasureDelay>, Error>;

    /// List up to 100 orders that a customer's requested erasure waits for, newest first ({access}).
    #[get("/customers/{id}/erasure-delays", staff(CustomersRead))]
    async fn erasure_delays(&self, caller: &Caller, id: CustomerId) -> Result<Vec<ErasureDelay>, Error>;

    /// Get the state of the retention period ({access}).
    #[get("/retention", staff(SettingsWrite))]
    async fn retention(&self, caller: &Caller) -> Result<Retention, Error>;
}
