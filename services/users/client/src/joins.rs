//! Guests who join an account, and leave it again.

use chrono::{DateTime, Utc};
use domain::UserId;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Secret, UsersClient};

/// The links between a user and the other users of the same customer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct Ties {
    /// The latest guests who logged in to this account from their session. It owns their orders.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub own_guests: Vec<UserId>,
    /// The latest verified addresses that the account has left, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub former_emails: Vec<String>,
    /// The account that this guest has joined. Only services get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<JoinedAccount>,
    /// Whether the account has changed its own address, and not verified the new one. Only services get it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_unconfirmed_change: bool,
    /// When the user was closed, if their orders still wait for erasure. Only services get such a user.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub erasure_requested_at: Option<DateTime<Utc>>,
}

impl Ties {
    /// Returns whether there are none.
    pub fn is_empty(&self) -> bool {
        *self == Ties::default()
    }
}

/// The account that a guest has joined.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct JoinedAccount {
    /// The account's id.
    pub id: UserId,
    /// Its email address.
    pub email: String,
}

/// `POST /guests/join`. Either token proves the guest's session.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct JoinGuest {
    /// The guest's access token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 4096)]
    pub token: Option<Secret>,
    /// The guest's refresh token, which is not used up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 128)]
    pub refresh_token: Option<Secret>,
}

/// Response to [`JoinGuest`].
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct Joined {
    /// An access token that replaces the caller's, and also opens the guest's orders and cart. Null if no guest joined.
    pub token: Option<String>,
}

/// `POST /guests/{id}/detach`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DetachGuest {
    /// The guest's right email address. Without one, the guest gets no more emails.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub email: Option<String>,
}

/// Joins guests to accounts, and detaches them.
#[service::api(client = UsersClient, tag = "users")]
pub trait GuestJoinsApi: Send + Sync {
    /// Gives the caller's account the orders of a guest's session. Call it after a login. Nothing joins a staff account.
    #[post("/guests/join", signed_in, ignores_key, idempotent, errors(404 = "The account was just closed"))]
    async fn join_guest(&self, caller: &Caller, input: JoinGuest) -> Result<Joined, Error>;

    /// Takes a guest with all their orders away from the customer whose address they entered ({access}).
    #[post("/guests/{id}/detach", staff(CustomersWrite), errors(409 = "`order_not_detachable`: the user has an account"))]
    async fn detach_guest(&self, caller: &Caller, id: UserId, input: DetachGuest) -> Result<(), Error>;
}
