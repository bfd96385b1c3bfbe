//! The change feed of users, which the customer records follow.

use domain::UserId;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::changes::ChangeQuery;
use service::{Caller, Error};

use crate::{ByIds, UsersClient};

/// A page of the change feed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UserChanges {
    /// The changed users.
    pub ids: Vec<UserId>,
    /// The cursor for the next request.
    pub cursor: String,
    /// Whether more changes can be read at once.
    pub has_more: bool,
}

/// Lists changed users.
#[service::api(client = UsersClient, tag = "users")]
pub trait UserChangesApi: Send + Sync {
    /// Lists new accounts, and users who were closed or have a new email address or username ({access}).
    #[get("/users/changes", staff(CustomersRead))]
    async fn user_changes(&self, caller: &Caller, query: ChangeQuery) -> Result<UserChanges, Error>;

    /// Returns those of these users who closed their account, or whom staff closed or erased. Omits guests who have
    /// expired ({access}).
    #[get("/users/closed-on-request", staff(CustomersRead))]
    async fn closed_on_request(
        &self,
        caller: &Caller,
        #[query(ByIds.ids)] ids: &[UserId],
    ) -> Result<Vec<UserId>, Error>;
}
