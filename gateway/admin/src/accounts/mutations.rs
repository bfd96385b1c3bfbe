//! The mutation of an account's role.

use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::accounts::user::User;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use service::Role;
use users_client::{SetRole, UsersApi, UsersClient};

/// Input for `setUserRole`.
#[derive(Debug, InputObject)]
pub struct SetUserRoleInput {
    /// The user's id.
    user_id: ID,
    /// The new role. It takes effect with the user's next token.
    role: Role,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setUserRole`.
    SetUserRolePayload {
        /// The account after the change; null if there are userErrors.
        user: User
    }
}

/// The change of an account's role.
#[derive(Default)]
pub struct RoleMutations;

#[Object]
impl RoleMutations {
    /// Changes a user's role (ADMIN role) and records this in the audit log. The user's tokens are revoked within 5
    /// seconds, and their next token has the new role. The last admin cannot be demoted.
    async fn set_user_role(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The user and the new role.")] input: SetUserRoleInput,
    ) -> Result<SetUserRolePayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(UsersClient::SET_ROLE, input.idempotency_key.as_deref())?;
            let id = id_of(&input.user_id, "user_id")?;
            scope.clients.users.set_role(&caller, id, SetRole { role: input.role }).await
        };
        SetUserRolePayload::new(set.await.map(|user| User::new(user, scope.caller.clone())))
    }
}
