//! The feed of token revocations, which every process polls.

use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Revocation};

use crate::UsersClient;

/// `GET /revocations`
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct RevocationsQuery {
    /// `next_since_us` of the previous response. If omitted, all revocations of the last 25 hours are returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since_us: Option<i64>,
}

/// Recent revocations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RevocationList {
    /// The newest revocations, at most 100,001. Consecutive responses overlap.
    pub items: Vec<Revocation>,
    /// The `since_us` of the next request.
    pub next_since_us: i64,
    /// When a backup was last restored, in Unix microseconds. Tokens that were issued until then are refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restored_at_us: Option<i64>,
}

/// Reads token revocations.
#[service::api(client = UsersClient, tag = "users")]
pub trait RevocationsApi: Send + Sync {
    /// Lists the accounts whose access tokens were recently revoked. Every process polls this.
    // Admins only.
    #[get("/revocations", admin)]
    async fn revocations(&self, caller: &Caller, query: RevocationsQuery) -> Result<RevocationList, Error>;
}
