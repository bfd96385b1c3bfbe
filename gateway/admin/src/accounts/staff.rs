//! GraphQL fields of staff roles, members and invitations.

use gateway_core::errors::{UserError, fault, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use gateway_shop::session_payload;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use service::Permission;
use users_client::staff::{
    AcceptInvitation, CreateStaffRole, InvitationPreview, InvitationToken, InviteStaff, SetStaffRole, StaffApi,
    StaffInvitation, StaffMember, StaffRole, UpdateStaffRole,
};
use users_client::{Secret, UsersClient};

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

/// Input for `createStaffRole`.
#[derive(Debug, InputObject)]
pub struct CreateStaffRoleInput {
    /// The name: 1 to 64 characters. Must be unique, ignoring case.
    name: String,
    /// At least one permission. The caller must have each of them.
    permissions: Vec<Permission>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateStaffRole`. Omitted fields keep their value.
#[derive(Debug, InputObject)]
pub struct UpdateStaffRoleInput {
    /// The role's id.
    id: ID,
    /// The new name: 1 to 64 characters.
    name: Option<String>,
    /// Replaces all permissions; at least one.
    permissions: Option<Vec<Permission>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteStaffRole`.
#[derive(Debug, InputObject)]
pub struct DeleteStaffRoleInput {
    /// The role's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `inviteStaff`.
#[derive(Debug, InputObject)]
pub struct InviteStaffInput {
    /// The email address to invite.
    email: String,
    /// The id of the role to grant.
    role_id: ID,
    /// Language of the invitation email, e.g. de or de-AT. Defaults to the best supported match for the request's
    /// Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `revokeStaffInvitation`.
#[derive(Debug, InputObject)]
pub struct RevokeStaffInvitationInput {
    /// The invitation's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `acceptStaffInvitation`.
#[derive(Debug, InputObject)]
pub struct AcceptStaffInvitationInput {
    /// The part of the invitation's link after `#`.
    token: String,
    /// The existing account's password, or a new one: at least 8 characters, at most 72 bytes.
    password: String,
    /// The display name of a new account. Must be unique. An existing account keeps its own.
    username: Option<String>,
    /// A TOTP or recovery code, if the existing account has two-factor authentication.
    totp_code: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `setStaffRole`.
#[derive(Debug, InputObject)]
pub struct SetStaffRoleInput {
    /// The user's id.
    user_id: ID,
    /// The id of the new role.
    role_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeStaffMember`.
#[derive(Debug, InputObject)]
pub struct RemoveStaffMemberInput {
    /// The user's id.
    user_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `resetStaffTotp`.
#[derive(Debug, InputObject)]
pub struct ResetStaffTotpInput {
    /// The user's id.
    user_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createStaffRole`.
    CreateStaffRolePayload {
        /// The new role; null if there are userErrors.
        role: StaffRole
    }
}

payload! {
    /// The result of `updateStaffRole`.
    UpdateStaffRolePayload {
        /// The role after the change; null if there are userErrors.
        role: StaffRole
    }
}

payload! {
    /// The result of `deleteStaffRole`.
    DeleteStaffRolePayload {
        /// true if the role was deleted; null if there are userErrors.
        done: bool
    }
}

/// The result of `inviteStaff`.
#[derive(SimpleObject)]
pub struct InviteStaffPayload {
    /// The new invitation; null if there are userErrors.
    invitation: Option<StaffInvitation>,
    /// The link to pass on to the invited person; null if the shop emails it. Without `BACKEND_URL` or `SHOP_URL` it
    /// is relative to the gateway.
    url: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `revokeStaffInvitation`.
    RevokeStaffInvitationPayload {
        /// true if the invitation was revoked; null if there are userErrors.
        done: bool
    }
}

session_payload! {
    /// The result of `acceptStaffInvitation`.
    AcceptStaffInvitationPayload, "if the invitation was not accepted"
}

payload! {
    /// The result of `setStaffRole`.
    SetStaffRolePayload {
        /// The member after the change; null if there are userErrors.
        member: StaffMember
    }
}

payload! {
    /// The result of `removeStaffMember`.
    RemoveStaffMemberPayload {
        /// true if the member was removed; null if there are userErrors.
        done: bool
    }
}

payload! {
    /// The result of `resetStaffTotp`.
    ResetStaffTotpPayload {
        /// true if two-factor authentication is now off; null if there are userErrors.
        done: bool
    }
}

/// Staff mutations.
#[derive(Default)]
pub struct StaffMutations;

#[Object]
impl StaffMutations {
    /// Creates a staff role (SYSTEM_WRITE). A shop can have 100.
    async fn create_staff_role(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new role.")] input: CreateStaffRoleInput,
    ) -> Result<CreateStaffRolePayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(UsersClient::CREATE_STAFF_ROLE, input.idempotency_key.as_deref())?;
            let role = CreateStaffRole { name: input.name, permissions: input.permissions };
            scope.clients.users.create_staff_role(&caller, role).await
        };
        CreateStaffRolePayload::new(create.await)
    }

    /// Changes a staff role (SYSTEM_WRITE). The caller must have its old and new permissions. New permissions revoke
    /// its members' tokens within 5 seconds; `refreshSession` issues the next one.
    async fn update_staff_role(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The fields to change.")] input: UpdateStaffRoleInput,
    ) -> Result<UpdateStaffRolePayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(UsersClient::UPDATE_STAFF_ROLE, input.idempotency_key.as_deref())?;
            let change = UpdateStaffRole { name: input.name, permissions: input.permissions };
            scope.clients.users.update_staff_role(&caller, id_of(&input.id, "id")?, change).await
        };
        UpdateStaffRolePayload::new(update.await)
    }

    /// Deletes a staff role that has no members and no open invitations (SYSTEM_WRITE).
    async fn delete_staff_role(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The role.")] input: DeleteStaffRoleInput,
    ) -> Result<DeleteStaffRolePayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(UsersClient::DELETE_STAFF_ROLE, input.idempotency_key.as_deref())?;
            scope.clients.users.delete_staff_role(&caller, id_of(&input.id, "id")?).await
        };
        DeleteStaffRolePayload::new(delete.await.map(|()| true))
    }

    /// Emails an invitation to a staff role (SYSTEM_WRITE). The caller must have the role's permissions. The link works
    /// once, for 7 days, and replaces earlier ones to this address.
    async fn invite_staff(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The email address and the role.")] input: InviteStaffInput,
    ) -> Result<InviteStaffPayload> {
        let scope = Scope::of_mutation(ctx);
        let invite = async {
            let caller = scope.caller_for(UsersClient::INVITE_STAFF, input.idempotency_key.as_deref())?;
            let language = scope.shop()?.language(scope.language(input.language)?);
            let invite = InviteStaff { email: input.email, role_id: id_of(&input.role_id, "role_id")?, language };
            scope.clients.users.invite_staff(&caller, invite).await
        };
        let (invited, user_errors) = settle(invite.await)?;
        let Some(invited) = invited else { return Ok(InviteStaffPayload { invitation: None, url: None, user_errors }) };
        scope.session.mark_secret();
        let url = invited.url.map(|url| url.reveal().to_owned());
        Ok(InviteStaffPayload { invitation: Some(invited.invitation), url, user_errors })
    }

    /// Revokes a staff invitation, so that its link stops working (SYSTEM_WRITE).
    async fn revoke_staff_invitation(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The invitation.")] input: RevokeStaffInvitationInput,
    ) -> Result<RevokeStaffInvitationPayload> {
        let scope = Scope::of_mutation(ctx);
        let revoke = async {
            let caller = scope.caller_for(UsersClient::REVOKE_STAFF_INVITATION, input.idempotency_key.as_deref())?;
            scope.clients.users.revoke_staff_invitation(&caller, id_of(&input.id, "id")?).await
        };
        RevokeStaffInvitationPayload::new(revoke.await.map(|()| true))
    }

    /// Accepts a staff invitation and logs the user in. Creates an account, unless one has the invited email address;
    /// that account's other sessions end.
    async fn accept_staff_invitation(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The token and the credentials.")] input: AcceptStaffInvitationInput,
    ) -> Result<AcceptStaffInvitationPayload> {
        let scope = Scope::of_mutation(ctx);
        let accept = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let accept = AcceptInvitation {
                token: Secret::new(input.token),
                password: Secret::new(input.password),
                username: input.username,
                totp_code: input.totp_code.map(Secret::new),
            };
            scope.clients.users.accept_invitation(&caller, accept).await
        };
        let answer = match settle(accept.await)? {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(AcceptStaffInvitationPayload { user: None, token: None, user_errors }),
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, None).await?;
        Ok(AcceptStaffInvitationPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Gives an account a staff role, and revokes its tokens within 5 seconds (SYSTEM_WRITE). The caller must have the
    /// old and new permissions. An admin loses the ADMIN role; only an admin can do that, and not to the last one.
    async fn set_staff_role(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The user and the new role.")] input: SetStaffRoleInput,
    ) -> Result<SetStaffRolePayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(UsersClient::SET_STAFF_ROLE, input.idempotency_key.as_deref())?;
            let id = id_of(&input.user_id, "user_id")?;
            let role = SetStaffRole { role_id: id_of(&input.role_id, "role_id")? };
            scope.clients.users.set_staff_role(&caller, id, role).await
        };
        SetStaffRolePayload::new(set.await)
    }

    /// Makes a staff member a customer, and revokes their tokens within 5 seconds (SYSTEM_WRITE). The caller must have
    /// the member's permissions. Only an admin can remove an admin, and not the last one.
    async fn remove_staff_member(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The member.")] input: RemoveStaffMemberInput,
    ) -> Result<RemoveStaffMemberPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_for(UsersClient::REMOVE_STAFF_MEMBER, input.idempotency_key.as_deref())?;
            scope.clients.users.remove_staff_member(&caller, id_of(&input.user_id, "user_id")?).await
        };
        RemoveStaffMemberPayload::new(remove.await.map(|()| true))
    }

    /// Turns off the two-factor authentication of another member who lost their device, and ends their sessions
    /// (SYSTEM_WRITE). The caller must have the member's permissions. Only an admin can reset an admin.
    async fn reset_staff_totp(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The member.")] input: ResetStaffTotpInput,
    ) -> Result<ResetStaffTotpPayload> {
        let scope = Scope::of_mutation(ctx);
        let reset = async {
            let caller = scope.caller_for(UsersClient::RESET_STAFF_TOTP, input.idempotency_key.as_deref())?;
            scope.clients.users.reset_staff_totp(&caller, id_of(&input.user_id, "user_id")?).await
        };
        ResetStaffTotpPayload::new(reset.await.map(|()| true))
    }
}
