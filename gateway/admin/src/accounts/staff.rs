//! GraphQL fields of staff roles, members and invitations.

use domain::{Language, UserId};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use gateway_shop::session_payload;
use graphql::{Context, Object, Result};
use service::{Caller, Error};
use users_client::staff::{
    AcceptInvitation, CreateStaffRole, InvitationPreview, InvitationToken, InviteStaff, SetStaffRole, StaffApi,
    StaffInvitation, StaffMember, StaffRole, UpdateStaffRole,
};
use users_client::{Secret, UsersClient};
use uuid::Uuid;

/// Staff queries.
#[derive(Default)]
pub struct StaffQueries;

#[Object]
impl StaffQueries {
    /// All staff roles by name; at most 100 (SYSTEM_READ).
    #[graphql(complexity = "100 + 10 * child_complexity")]
    async fn staff_roles(&self, ctx: &Context<'_>) -> Result<Vec<StaffRole>> {
        let scope = Scope::of(ctx);
        scope.clients.users.staff_roles(&scope.caller).await.map_err(fault)
    }

    /// The first 1,000 admins and staff members by email address (SYSTEM_READ).
    #[graphql(complexity = "100 + 100 * child_complexity")]
    async fn staff_members(&self, ctx: &Context<'_>) -> Result<Vec<StaffMember>> {
        let scope = Scope::of(ctx);
        scope.clients.users.staff_members(&scope.caller).await.map_err(fault)
    }

    /// The newest 1,000 invitations that can still be accepted (SYSTEM_READ).
    #[graphql(complexity = "100 + 100 * child_complexity")]
    async fn staff_invitations(&self, ctx: &Context<'_>) -> Result<Vec<StaffInvitation>> {
        let scope = Scope::of(ctx);
        scope.clients.users.staff_invitations(&scope.caller).await.map_err(fault)
    }

    /// The staff invitation of a link; null if it is invalid, has expired or was used.
    #[graphql(complexity = "100 + child_complexity")]
    async fn invitation(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The part of the invitation's link after `#`.")] token: String,
    ) -> Result<Option<InvitationPreview>> {
        let scope = Scope::of(ctx);
        let (caller, link) = (scope.caller.with_idempotency_key(None), InvitationToken { token: Secret::new(token) });
        match scope.clients.users.preview_invitation(&caller, link).await {
            Ok(preview) => Ok(Some(preview)),
            Err(error) if error.is_domain() => Ok(None),
            Err(error) => Err(fault(error)),
        }
    }
}

session_payload! {
    /// The result of `acceptStaffInvitation`.
    AcceptStaffInvitationPayload, "if the invitation was not accepted"
}

/// Staff mutations.
#[derive(Default)]
pub struct StaffMutations;

#[mutations]
impl StaffMutations {
    /// Creates a staff role (SYSTEM_WRITE). A shop can have 100.
    #[mutation(UsersClient::CREATE_STAFF_ROLE, returns(role = "The new role"))]
    async fn create_staff_role(scope: &Scope, caller: &Caller, input: CreateStaffRole) -> Result<StaffRole, Error> {
        scope.clients.users.create_staff_role(caller, input).await
    }

    /// Changes a staff role (SYSTEM_WRITE). The caller must have its old and new permissions. New permissions revoke
    /// its members' tokens within 5 seconds; `refreshSession` issues the next one. Omitted fields keep their value.
    #[mutation(UsersClient::UPDATE_STAFF_ROLE, returns(role = "The role after the change"))]
    async fn update_staff_role(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The role's id.")] id: Uuid,
        input: UpdateStaffRole,
    ) -> Result<StaffRole, Error> {
        scope.clients.users.update_staff_role(caller, id, input).await
    }

    /// Deletes a staff role that has no members and no open invitations (SYSTEM_WRITE).
    #[mutation(UsersClient::DELETE_STAFF_ROLE, returns(done = "true if the role was deleted"))]
    async fn delete_staff_role(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The role's id.")] id: Uuid,
    ) -> Result<bool, Error> {
        scope.clients.users.delete_staff_role(caller, id).await.map(|()| true)
    }

    /// Emails an invitation to a staff role (SYSTEM_WRITE). The caller must have the role's permissions. The link works
    /// once, for 7 days, and replaces earlier ones to this address.
    #[mutation(
        UsersClient::INVITE_STAFF,
        returns(
            invitation = "The new invitation",
            url = "The link to pass on to the invited person; null if the shop emails it. Without `BACKEND_URL` or \
                 `SHOP_URL` it is relative to the gateway."
        )
    )]
    async fn invite_staff(
        scope: &Scope,
        caller: &Caller,
        input: InviteStaff,
        #[graphql(desc = "Language of the invitation email, e.g. de or de-AT. Defaults to the best supported \
                             match for the request's Accept-Language header.")]
        language: Option<Language>,
    ) -> Result<(StaffInvitation, Option<String>), Error> {
        let language = scope.shop()?.language(scope.language(language)?);
        let invited = scope.clients.users.invite_staff(caller, InviteStaff { language, ..input }).await?;
        scope.session.mark_secret();
        Ok((invited.invitation, invited.url.map(|url| url.reveal().to_owned())))
    }

    /// Revokes a staff invitation, so that its link stops working (SYSTEM_WRITE).
    #[mutation(UsersClient::REVOKE_STAFF_INVITATION, returns(done = "true if the invitation was revoked"))]
    async fn revoke_staff_invitation(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The invitation's id.")] id: Uuid,
    ) -> Result<bool, Error> {
        scope.clients.users.revoke_staff_invitation(caller, id).await.map(|()| true)
    }

    /// Accepts a staff invitation and logs the user in. Creates an account, unless one has the invited email address;
    /// that account's other sessions end.
    #[mutation(key = random)]
    async fn accept_staff_invitation(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: AcceptInvitation,
    ) -> Result<AcceptStaffInvitationPayload, Error> {
        let session = scope.clients.users.accept_invitation(caller, input).await?;
        Ok(logged_in(ctx, scope, session, None).await?.into())
    }

    /// Gives an account a staff role, and revokes its tokens within 5 seconds (SYSTEM_WRITE). The caller must have the
    /// old and new permissions. An admin loses the ADMIN role; only an admin can do that, and not to the last one.
    #[mutation(UsersClient::SET_STAFF_ROLE, returns(member = "The member after the change"))]
    async fn set_staff_role(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The user's id.")] user_id: UserId,
        input: SetStaffRole,
    ) -> Result<StaffMember, Error> {
        scope.clients.users.set_staff_role(caller, user_id, input).await
    }

    /// Makes a staff member a customer, and revokes their tokens within 5 seconds (SYSTEM_WRITE). The caller must have
    /// the member's permissions. Only an admin can remove an admin, and not the last one.
    #[mutation(UsersClient::REMOVE_STAFF_MEMBER, returns(done = "true if the member was removed"))]
    async fn remove_staff_member(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The user's id.")] user_id: UserId,
    ) -> Result<bool, Error> {
        scope.clients.users.remove_staff_member(caller, user_id).await.map(|()| true)
    }

    /// Turns off the two-factor authentication of another member who lost their device, and ends their sessions
    /// (SYSTEM_WRITE). The caller must have the member's permissions. Only an admin can reset an admin.
    #[mutation(UsersClient::RESET_STAFF_TOTP, returns(done = "true if two-factor authentication is now off"))]
    async fn reset_staff_totp(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The user's id.")] user_id: UserId,
    ) -> Result<bool, Error> {
        scope.clients.users.reset_staff_totp(caller, user_id).await.map(|()| true)
    }
}
