//! The limit on guests who have not ordered.

use domain::UserId;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::UsersClient;

/// Maximum number of ids in [`RecordBuyers`].
pub const MAX_BUYERS: usize = 1000;

/// `POST /guests/buyers`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RecordBuyers {
    /// Users who have placed an order, at most 1,000. They need not be guests.
    #[schema(max_items = 1000)]
    pub user_ids: Vec<UserId>,
}

/// Maintains the count of guests who have not ordered.
#[service::api(client = UsersClient, tag = "users")]
pub trait GuestLimitApi: Send + Sync {
    /// Stops counting these users against their network's limit of guests (ADMIN role). The orders service calls this.
    #[post("/guests/buyers", admin)]
    async fn record_buyers(&self, caller: &Caller, input: RecordBuyers) -> Result<(), Error>;
}
