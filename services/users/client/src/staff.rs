//! Staff: roles, members and invitations.

use chrono::{DateTime, Utc};
use domain::{Language, UserId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Permission, Permissions};
use uuid::Uuid;

use crate::{LoginAnswer, Secret, UsersClient};

/// Maximum number of staff roles.
pub const MAX_ROLES: i64 = 100;
/// Maximum number of members, and of invitations, in a list.
pub const MAX_LISTED: i64 = 1000;

/// A named set of permissions for staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct StaffRole {
    /// The role's id.
    pub id: Uuid,
    /// Name, unique ignoring case.
    pub name: String,
    /// The role's permissions, including implied ones.
    #[schema(value_type = Vec<Permission>)]
    #[graphql(skip)]
    pub permissions: Permissions,
    /// The number of accounts with this role.
    pub member_count: i32,
}

#[graphql::ComplexObject]
impl StaffRole {
    /// The role's permissions, including implied ones.
    fn permissions(&self) -> Vec<Permission> {
        self.permissions.iter().collect()
    }
}

/// An admin, or an account with a staff role.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct StaffMember {
    /// The user's id.
    pub id: UserId,
    /// The account's email address.
    pub email: String,
    /// The account's display name.
    pub username: String,
    /// The staff role; null for an admin.
    pub role: Option<StaffRole>,
    /// Whether logging in needs a second factor.
    pub two_factor_enabled: bool,
}

#[graphql::ComplexObject]
impl StaffMember {
    /// Whether the account has the ADMIN role, and so every permission.
    fn is_admin(&self) -> bool {
        self.role.is_none()
    }
}

/// An invitation to a staff role that can still be accepted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct StaffInvitation {
    /// The invitation's id.
    pub id: Uuid,
    /// The invited email address.
    pub email: String,
    /// The role that the invitation grants.
    pub role: StaffRole,
    /// When the invitation was created.
    pub created_at: DateTime<Utc>,
    /// When the invitation expires, 7 days after it was created.
    pub expires_at: DateTime<Utc>,
}

/// `POST /staff/roles`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateStaffRole {
    /// Name of 1 to 64 characters. Must be unique, ignoring case.
    #[schema(example = "Accounting", min_length = 1, max_length = 64)]
    pub name: String,
    /// At least one permission. The caller must have each of them.
    #[schema(min_items = 1, max_items = 100)]
    pub permissions: Vec<Permission>,
}

/// `PATCH /staff/roles/{id}`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateStaffRole {
    /// The new name: 1 to 64 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub name: Option<String>,
    /// Replaces all permissions; at least one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 100)]
    pub permissions: Option<Vec<Permission>>,
}

/// `POST /staff/members/{id}/role`
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SetStaffRole {
    /// The new role.
    pub role_id: Uuid,
}

/// `POST /staff/invitations`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct InviteStaff {
    /// The email address to invite.
    #[schema(example = "ada@example.com", max_length = 254)]
    pub email: String,
    /// The role to grant.
    pub role_id: Uuid,
    /// Language of the invitation email.
    #[serde(default)]
    #[graphql(skip)]
    pub language: Language,
}

/// Response to [`InviteStaff`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Invited {
    /// The new invitation.
    pub invitation: StaffInvitation,
    /// The invitation's link, only if the shop sends no email. Relative without `BACKEND_URL` or `SHOP_URL`.
    pub url: Option<Secret>,
}

/// `POST /invitation/preview`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvitationToken {
    /// The part of the invitation's link after `#`.
    #[schema(value_type = String, format = Password, max_length = 64)]
    pub token: Secret,
}

/// An invitation as the holder of its link sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct InvitationPreview {
    /// The invited email address.
    pub email: String,
    /// The name of the role that the invitation grants.
    pub role_name: String,
    /// Whether an account has this email address. Accepting then needs its password.
    pub has_account: bool,
}

/// `POST /invitation/accept`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct AcceptInvitation {
    /// The part of the invitation's link after `#`.
    #[schema(value_type = String, format = Password, max_length = 64)]
    pub token: Secret,
    /// The existing account's password, or a new one of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The display name of a new account. Must be unique. An existing account keeps its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub username: Option<String>,
    /// A TOTP or recovery code, if the existing account has two-factor authentication.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 64)]
    pub totp_code: Option<Secret>,
}

/// Manages staff. Lists need SYSTEM_READ. Changes need SYSTEM_WRITE, an account, and every permission of the roles and
/// members that they concern; only an admin can change an admin.
#[service::api(client = UsersClient, tag = "staff")]
pub trait StaffApi: Send + Sync {
    /// Lists the staff roles by name ({access}).
    #[get("/staff/roles", staff(SystemRead))]
    async fn staff_roles(&self, caller: &Caller) -> Result<Vec<StaffRole>, Error>;

    /// Creates a staff role ({access}).
    // Errors: 409 `staff_role_name_taken`, `too_many_staff_roles`.
    #[post("/staff/roles", staff(SystemWrite), status = 201)]
    async fn create_staff_role(&self, caller: &Caller, input: CreateStaffRole) -> Result<StaffRole, Error>;

    /// Changes a staff role. New permissions revoke its members' access tokens ({access}).
    // New permissions revoke its members' access tokens. Errors: 404; 409 `staff_role_name_taken`.
    #[patch("/staff/roles/{id}", staff(SystemWrite))]
    async fn update_staff_role(&self, caller: &Caller, id: Uuid, input: UpdateStaffRole) -> Result<StaffRole, Error>;

    /// Deletes a staff role that has no members and no open invitations ({access}).
    // Errors: 404; 409 `staff_role_in_use`.
    #[delete("/staff/roles/{id}", staff(SystemWrite))]
    async fn delete_staff_role(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;

    /// Lists the first 1,000 admins and staff members by email address ({access}).
    #[get("/staff/members", staff(SystemRead))]
    async fn staff_members(&self, caller: &Caller) -> Result<Vec<StaffMember>, Error>;

    /// Gives an account a staff role, and revokes its access tokens ({access}).
    // Errors: 404; 409 `last_admin`, `guest`.
    #[post("/staff/members/{id}/role", staff(SystemWrite))]
    async fn set_staff_role(&self, caller: &Caller, id: UserId, input: SetStaffRole) -> Result<StaffMember, Error>;

    /// Makes a staff member or an admin a customer ({access}).
    // Errors: 404; 409 `last_admin`.
    #[delete("/staff/members/{id}", staff(SystemWrite))]
    async fn remove_staff_member(&self, caller: &Caller, id: UserId) -> Result<(), Error>;

    /// Turns off another account's two-factor authentication, and ends its sessions ({access}).
    // Errors: 404; 409 `own_totp_reset`.
    #[delete("/staff/members/{id}/totp", staff(SystemWrite))]
    async fn reset_staff_totp(&self, caller: &Caller, id: UserId) -> Result<(), Error>;

    /// Lists the newest 1,000 open invitations ({access}).
    #[get("/staff/invitations", staff(SystemRead))]
    async fn staff_invitations(&self, caller: &Caller) -> Result<Vec<StaffInvitation>, Error>;

    /// Invites an email address to a staff role, for 7 days ({access}).
    // Errors: 404 `staff_role_not_found`; 409 `already_staff`; 429 after 100 invitation emails in an hour.
    #[post("/staff/invitations", staff(SystemWrite), status = 201, errors(404, 429))]
    async fn invite_staff(&self, caller: &Caller, input: InviteStaff) -> Result<Invited, Error>;

    /// Revokes an invitation ({access}).
    // Errors: 404.
    #[delete("/staff/invitations/{id}", staff(SystemWrite))]
    async fn revoke_staff_invitation(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;

    /// Describes the invitation of a link.
    // Errors: 422 `invalid_invitation`.
    #[post("/invitation/preview", anonymous, ignores_key, idempotent)]
    async fn preview_invitation(&self, caller: &Caller, input: InvitationToken) -> Result<InvitationPreview, Error>;

    /// Accepts an invitation and logs in, with a new account or the password of an existing one.
    // Ends the account's other sessions. Errors: 422 `invalid_invitation`, `totp_required`, `invalid_totp_code`; 409
    // `already_staff`; those of a registration; 429 after too many wrong passwords or codes.
    #[post("/invitation/accept", anonymous, errors(404, 429))]
    async fn accept_invitation(&self, caller: &Caller, input: AcceptInvitation) -> Result<LoginAnswer, Error>;
}
