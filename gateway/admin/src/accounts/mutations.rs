//! The mutation of an account's role.

use domain::UserId;
use gateway_macros::mutations;
use gateway_shop::accounts::user::User;
use gateway_shop::scope::Scope;
use service::{Caller, Error};
use users_client::{SetRole, UsersApi, UsersClient};

/// The change of an account's role.
#[derive(Default)]
pub struct RoleMutations;

#[mutations]
impl RoleMutations {
    /// Changes a user's role (ADMIN role) and records this in the audit log. The user's tokens are revoked within 5
    /// seconds, and their next token has the new role. The last admin cannot be demoted.
    #[mutation(UsersClient::SET_ROLE, returns(user = "The account after the change"))]
    async fn set_user_role(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The user's id.")] user_id: UserId,
        input: SetRole,
    ) -> Result<User, Error> {
        let user = scope.clients.users.set_role(caller, user_id, input).await?;
        Ok(User::new(user, scope.caller.clone()))
    }
}
