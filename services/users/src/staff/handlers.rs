//! Implementation of [`StaffApi`].

use database::Transaction;
use database::audit::Action;
use domain::UserId;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use users_client::staff::{
    AcceptInvitation, CreateStaffRole, InvitationPreview, InvitationToken, InviteStaff, Invited, MAX_ROLES,
    SetStaffRole, StaffApi, StaffInvitation, StaffMember, StaffRole, UpdateStaffRole,
};
use users_client::{LoginAnswer, User, UsersClient};
use uuid::Uuid;

use super::invitations::invalid_invitation;
use super::{audit, check_token_current, model, repository};
use crate::handlers::{lock_unless_last_admin, not_found};
use crate::repository::{self as accounts, roles};
use crate::sessions::token_hash;
use crate::{Users, totp};

const CREATE_ROLE: Action = Action::named("staff_role.create");
const UPDATE_ROLE: Action = Action::named("staff_role.update");
const DELETE_ROLE: Action = Action::named("staff_role.delete");
const SET_ROLE: Action = Action::named("staff.set_role");
const REMOVE: Action = Action::named("staff.remove");
const REVOKE_INVITATION: Action = Action::named("staff.revoke_invitation");

/// Returns a copy of a caller who may manage staff: a person, not an API key, with SYSTEM_WRITE.
pub(super) fn manager(caller: &Caller) -> Result<Caller, Error> {
    caller.user()?;
    Ok(caller.clone())
}

/// Begins a change to staff: waits for other changes, and checks that none of them has revoked the caller's token.
pub(super) async fn begin(tx: &Transaction, caller: &Caller) -> Result<(), Error> {
    repository::lock(tx).await?;
    check_token_current(tx, caller).await
}

/// Begins a change to an account, and locks it. 403 if it has more than the caller.
async fn begin_on(tx: &Transaction, caller: &Caller, id: UserId) -> Result<User, Error> {
    begin(tx, caller).await?;
    roles::lock_role(tx, id).await?;
    let account = accounts::find(tx, id).await?.ok_or_else(not_found)?;
    model::check_can_manage(caller, &account)?;
    Ok(account)
}

/// Revokes the invitations that an account sent, with an audit entry for each.
pub(crate) async fn revoke_invitations_by(tx: &Transaction, actor: &str, inviter: UserId) -> Result<(), Error> {
    repository::lock(tx).await?;
    for id in repository::delete_invitations_by(tx, inviter).await? {
        audit(tx, actor.to_owned(), REVOKE_INVITATION, id, None).await?;
    }
    Ok(())
}

#[async_methods]
impl StaffApi for Users {
    async fn staff_roles(&self, _caller: &Caller) -> Result<Vec<StaffRole>, Error> {
        let db = self.database.read().await?;
        repository::roles(&db).await
    }

    async fn create_staff_role(&self, caller: &Caller, input: CreateStaffRole) -> Result<StaffRole, Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::CREATE_STAFF_ROLE, &caller, None, &input)?;
        let (name, permissions) = (model::name(&input.name)?, model::permissions(&input.permissions)?);
        caller.check_can_grant(permissions)?;
        let role = StaffRole { id: Uuid::now_v7(), name, permissions, member_count: 0 };
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                begin(tx, &caller).await?;
                if repository::count_roles(tx).await? >= MAX_ROLES {
                    return Err(Error::conflict("too_many_staff_roles", "a shop can have at most 100 staff roles"));
                }
                repository::save_role(tx, &role).await?;
                audit(tx, caller.actor()?, CREATE_ROLE, role.id, Some(model::described(&role))).await?;
                Ok(role)
            })
        })
        .await
    }

    async fn update_staff_role(&self, caller: &Caller, id: Uuid, input: UpdateStaffRole) -> Result<StaffRole, Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::UPDATE_STAFF_ROLE, &caller, None, &(id, &input))?;
        let name = input.name.as_deref().map(model::name).transpose()?;
        let permissions = input.permissions.as_deref().map(model::permissions).transpose()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                begin(tx, &caller).await?;
                let mut role = repository::role(tx, id).await?;
                caller.check_can_grant(role.permissions)?;
                role.name = name.unwrap_or(role.name);
                role.permissions = permissions.unwrap_or(role.permissions);
                caller.check_can_grant(role.permissions)?;
                repository::save_role(tx, &role).await?;
                audit(tx, caller.actor()?, UPDATE_ROLE, id, Some(model::described(&role))).await?;
                Ok(role)
            })
        })
        .await
    }

    async fn delete_staff_role(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::DELETE_STAFF_ROLE, &caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                begin(tx, &caller).await?;
                let role = repository::role(tx, id).await?;
                caller.check_can_grant(role.permissions)?;
                if role.member_count > 0 || repository::has_invitations(tx, id).await? {
                    return Err(Error::conflict("staff_role_in_use", "this role has members or open invitations"));
                }
                repository::delete_role(tx, id).await?;
                audit(tx, caller.actor()?, DELETE_ROLE, id, Some(role.name)).await
            })
        })
        .await
    }

    async fn staff_members(&self, _caller: &Caller) -> Result<Vec<StaffMember>, Error> {
        let db = self.database.read().await?;
        repository::members(&db).await
    }

    async fn set_staff_role(&self, caller: &Caller, id: UserId, input: SetStaffRole) -> Result<StaffMember, Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::SET_STAFF_ROLE, &caller, None, &(id, &input))?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if begin_on(tx, &caller, id).await?.is_guest {
                    return Err(Error::conflict("guest", "a guest cannot be staff; they must create an account first"));
                }
                let role = repository::role(tx, input.role_id).await?;
                caller.check_can_grant(role.permissions)?;
                lock_unless_last_admin(tx, id).await?;
                repository::assign(tx, id, Some(&role)).await?;
                audit(tx, caller.actor()?, SET_ROLE, id.uuid(), Some(role.name)).await?;
                repository::member(tx, id).await?.ok_or_else(not_found)
            })
        })
        .await
    }

    async fn remove_staff_member(&self, caller: &Caller, id: UserId) -> Result<(), Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::REMOVE_STAFF_MEMBER, &caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if !model::is_member(&begin_on(tx, &caller, id).await?) {
                    return Err(not_found());
                }
                lock_unless_last_admin(tx, id).await?;
                repository::assign(tx, id, None).await?;
                audit(tx, caller.actor()?, REMOVE, id.uuid(), None).await
            })
        })
        .await
    }

    async fn reset_staff_totp(&self, caller: &Caller, id: UserId) -> Result<(), Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::RESET_STAFF_TOTP, &caller, None, &id)?;
        if caller.user_id() == Some(id) {
            return Err(Error::conflict(
                "own_totp_reset",
                "turn off your own two-factor authentication with your password and a code",
            ));
        }
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if !begin_on(tx, &caller, id).await?.two_factor_enabled {
                    return Ok(());
                }
                totp::reset(tx, &caller, id).await
            })
        })
        .await
    }

    async fn staff_invitations(&self, _caller: &Caller) -> Result<Vec<StaffInvitation>, Error> {
        let db = self.database.read().await?;
        repository::open_invitations(&db).await
    }

    async fn invite_staff(&self, caller: &Caller, input: InviteStaff) -> Result<Invited, Error> {
        self.invite(caller, input).await
    }

    async fn revoke_staff_invitation(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let caller = manager(caller)?;
        let operation = Operation::new(UsersClient::REVOKE_STAFF_INVITATION, &caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                begin(tx, &caller).await?;
                let role = repository::invitation(tx, id).await?.role;
                caller.check_can_grant(role.permissions)?;
                repository::delete_invitation(tx, id).await?;
                audit(tx, caller.actor()?, REVOKE_INVITATION, id, Some(role.name)).await
            })
        })
        .await
    }

    async fn preview_invitation(&self, _caller: &Caller, input: InvitationToken) -> Result<InvitationPreview, Error> {
        let (invitation, account) = self.invited(&token_hash(&input.token)).await?.ok_or_else(invalid_invitation)?;
        Ok(InvitationPreview {
            email: invitation.email,
            role_name: invitation.role.name,
            has_account: account.is_some(),
        })
    }

    async fn accept_invitation(&self, caller: &Caller, input: AcceptInvitation) -> Result<LoginAnswer, Error> {
        self.accept(caller, input).await
    }
}
