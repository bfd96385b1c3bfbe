//! The end of users: erasure on request, and the expiry of guests. The orders service decides when, because only it
//! knows what is still open.

use chrono::{DateTime, Utc};
use domain::{Language, UserId};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::UsersClient;

/// The size of a full page of [`ErasureRequest`]s.
pub const REQUESTS_PER_PAGE: u16 = 100;
/// The size of a full page of [`IdleGuests`], and the most ids in [`UserIds`].
pub const MAX_USERS: u16 = 1000;

/// A closed user whose data the orders service has yet to erase.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct ErasureRequest {
    /// The user's id.
    pub user_id: UserId,
    /// The guests who had joined their account.
    pub guest_ids: Vec<UserId>,
    /// When the user was closed.
    pub requested_at: DateTime<Utc>,
    /// The language in which to confirm the deletion; null if staff closed the account, or a rate limit applied.
    pub language: Option<Language>,
}

/// Query for a page of erasure requests.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ErasureQuery {
    /// Only users with a higher id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<UserId>,
}

/// Query for a page of idle guests.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct IdleGuestQuery {
    /// Only guests with a higher id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<UserId>,
    /// Only guests who are at least this many days old. A lower `GUESTS_KEPT_DAYS` replaces it.
    #[serde(default)]
    #[param(minimum = 0, maximum = 65535)]
    pub days: u16,
}

/// A page of guests who have no session and belong to no account.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct IdleGuests {
    /// Up to 1,000 guests, in the order of their ids.
    pub items: Vec<IdleGuest>,
    /// The value of `GUESTS_KEPT_DAYS`; null if it is not set.
    pub kept_days: Option<i32>,
}

/// A guest who may have expired.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct IdleGuest {
    /// The guest's id.
    pub id: UserId,
    /// When the guest was created.
    pub created_at: DateTime<Utc>,
    /// Whether an import created the guest.
    pub is_imported: bool,
}

/// A list of users.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UserIds {
    /// At most 1,000 ids.
    #[schema(max_items = 1000)]
    pub user_ids: Vec<UserId>,
}

/// Lets the orders service finish erasures and expire guests.
#[service::api(client = UsersClient, tag = "users")]
pub trait UserErasureApi: Send + Sync {
    /// Lists up to 100 closed users whose orders wait for erasure, in the order of their ids (ADMIN role).
    #[get("/erasures", admin)]
    async fn erasure_requests(&self, caller: &Caller, query: ErasureQuery) -> Result<Vec<ErasureRequest>, Error>;

    /// Deletes the addresses that closed users and their guests have kept for their open orders (ADMIN role).
    #[post("/erasures/finish", admin)]
    async fn finish_erasures(&self, caller: &Caller, input: UserIds) -> Result<(), Error>;

    /// Lists old guests who have no session and belong to no account (ADMIN role).
    #[get("/guests/idle", admin)]
    async fn idle_guests(&self, caller: &Caller, query: IdleGuestQuery) -> Result<IdleGuests, Error>;

    /// Anonymises those of these guests who are still idle, and returns them (ADMIN role).
    #[post("/guests/expire", admin)]
    async fn expire_guests(&self, caller: &Caller, input: UserIds) -> Result<UserIds, Error>;
}
