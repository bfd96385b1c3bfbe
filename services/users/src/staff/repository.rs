//! SQL for staff roles, members and invitations.

use chrono::DateTime;
use database::{Connection, Row, Transaction};
use domain::UserId;
use service::{Error, OnConstraint, Permissions};
use users_client::User;
use users_client::staff::{MAX_LISTED, StaffInvitation, StaffMember, StaffRole};
use uuid::Uuid;

use crate::repository::{user, user_columns};

/// Columns of [`StaffRole`], from `staff_roles AS r`.
macro_rules! role_columns {
    () => {
        "r.id AS role_id, r.name AS role_name, r.permissions AS role_permissions,
            (SELECT count(*)::int FROM users AS m WHERE m.staff_role_id = r.id AND m.deleted_at IS NULL) AS member_count"
    };
}

/// Admins and staff.
macro_rules! members {
    () => {
        concat!(
            "SELECT u.id, u.email, u.username, u.totp_enabled, ",
            role_columns!(),
            " FROM users AS u LEFT JOIN staff_roles AS r ON r.id = u.staff_role_id AND u.role <> 'admin'
            WHERE u.deleted_at IS NULL AND (u.role = 'admin' OR u.staff_role_id IS NOT NULL)"
        )
    };
}

/// Invitations with their roles.
macro_rules! invitations {
    () => {
        concat!(
            "SELECT i.id, i.email, i.created_at, i.expires_at, ",
            role_columns!(),
            " FROM staff_invitations AS i JOIN staff_roles AS r ON r.id = i.role_id"
        )
    };
}

/// Invitations that can be accepted: they have not expired, and their inviter can still grant the role.
macro_rules! open_invitations {
    () => {
        concat!(
            invitations!(),
            " WHERE i.expires_at > now() AND NOT EXISTS (SELECT FROM users AS u WHERE u.id = i.invited_by
                AND (u.deleted_at IS NOT NULL
                    OR u.role <> 'admin' AND NOT (u.permissions @> array_append(r.permissions, 'SYSTEM_WRITE'::text))))"
        )
    };
}

database::statements! {
    /// Serialises all changes to staff.
    LOCK_STAFF = "SELECT pg_advisory_xact_lock(hashtextextended('users.staff', 0))";
    /// Whether an account's tokens of this version are revoked.
    IS_REVOKED = "SELECT FROM users WHERE id = $1 AND tokens_revoked_at > $2";
    /// The account of an email address.
    ACCOUNT_OF = concat!("SELECT ", user_columns!(), " FROM users
        WHERE lower(email) = lower($1) AND NOT is_guest AND deleted_at IS NULL");
    /// All roles.
    STAFF_ROLES = concat!("SELECT ", role_columns!(), " FROM staff_roles AS r ORDER BY lower(r.name)");
    /// One role.
    STAFF_ROLE = concat!("SELECT ", role_columns!(), " FROM staff_roles AS r WHERE r.id = $1");
    /// The number of roles.
    COUNT_STAFF_ROLES = "SELECT count(*) FROM staff_roles";
    /// Creates or replaces a role.
    SAVE_STAFF_ROLE = "INSERT INTO staff_roles (id, name, permissions) VALUES ($1, $2, $3)
        ON CONFLICT (id) DO UPDATE SET name = excluded.name, permissions = excluded.permissions";
    /// Gives a role's members its permissions, and revokes the tokens of those who had others.
    GRANT_TO_MEMBERS = "UPDATE users SET permissions = $2, tokens_revoked_at = clock_timestamp()
        WHERE staff_role_id = $1 AND permissions <> $2";
    /// Deletes a role with its invitations.
    DELETE_STAFF_ROLE = "DELETE FROM staff_roles WHERE id = $1";
    /// Admins and staff by email address.
    MEMBERS = concat!(members!(), " ORDER BY lower(u.email) LIMIT $1");
    /// One admin or staff member.
    MEMBER = concat!(members!(), " AND u.id = $1");
    /// Gives an account a staff role or none, in place of the admin role too, and revokes its tokens.
    ASSIGN = "UPDATE users SET role = 'user', staff_role_id = $2, permissions = $3, tokens_revoked_at = clock_timestamp()
        WHERE id = $1";
    /// Erases the staff role, second factor and invitation of accounts that are about to be closed.
    ERASE_STAFF = "WITH uninvited AS (DELETE FROM staff_invitations
            WHERE lower(email) IN (SELECT lower(email) FROM users WHERE id = ANY($1) AND NOT is_guest))
        UPDATE users SET staff_role_id = NULL, permissions = '{}', totp_enabled = false, totp_secret = NULL,
            recovery_codes = '{}'
        WHERE id = ANY($1) AND (staff_role_id IS NOT NULL OR totp_secret IS NOT NULL)";
    /// Open invitations, newest first.
    OPEN_INVITATIONS = concat!(open_invitations!(), " ORDER BY i.id DESC LIMIT $1");
    /// The open invitation with this id.
    OPEN_INVITATION = concat!(open_invitations!(), " AND i.id = $1");
    /// The open invitation of a link.
    INVITATION_OF_LINK = concat!(open_invitations!(), " AND i.token_hash = $1");
    /// The open invitation to an email address.
    INVITATION_TO = concat!(open_invitations!(), " AND lower(i.email) = lower($1)");
    /// An open invitation with this role.
    INVITATION_WITH_ROLE = concat!(open_invitations!(), " AND i.role_id = $1 LIMIT 1");
    /// One invitation, open or not.
    INVITATION = concat!(invitations!(), " WHERE i.id = $1");
    /// Creates an invitation in place of any other to its address.
    INVITE = "INSERT INTO staff_invitations (id, email, role_id, invited_by, token_hash, expires_at)
        VALUES ($1, $2, $3, $4, $5, now() + interval '7 days')
        ON CONFLICT (lower(email)) DO UPDATE
        SET id = excluded.id, email = excluded.email, role_id = excluded.role_id, invited_by = excluded.invited_by,
            token_hash = excluded.token_hash, created_at = excluded.created_at, expires_at = excluded.expires_at";
    /// Replaces an invitation's link if it differs.
    SET_INVITATION_LINK = "UPDATE staff_invitations SET token_hash = $2 WHERE id = $1 AND token_hash <> $2";
    /// Deletes an invitation.
    DELETE_INVITATION = "DELETE FROM staff_invitations WHERE id = $1";
    /// Deletes the invitations that an account sent.
    DELETE_INVITATIONS_BY = "DELETE FROM staff_invitations WHERE invited_by = $1 RETURNING id";
    /// Deletes expired invitations.
    PRUNE_INVITATIONS = "DELETE FROM staff_invitations WHERE expires_at < now()";
}

fn role_from(row: &Row) -> StaffRole {
    StaffRole {
        id: row.get("role_id"),
        name: row.get("role_name"),
        permissions: Permissions::from_names(&row.get::<_, Vec<String>>("role_permissions")),
        member_count: row.get("member_count"),
    }
}

fn member_from(row: &Row) -> StaffMember {
    StaffMember {
        id: row.get("id"),
        email: row.get("email"),
        username: row.get("username"),
        role: row.get::<_, Option<Uuid>>("role_id").map(|_| role_from(row)),
        two_factor_enabled: row.get("totp_enabled"),
    }
}

fn invitation_from(row: &Row) -> StaffInvitation {
    StaffInvitation {
        id: row.get("id"),
        email: row.get("email"),
        role: role_from(row),
        created_at: row.get("created_at"),
        expires_at: row.get("expires_at"),
    }
}

pub(super) async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.query(LOCK_STAFF, &[]).await?;
    Ok(())
}

/// Whether the account's tokens of this `version`, in Unix microseconds, are revoked.
pub(super) async fn is_revoked(db: &Connection, id: UserId, version: i64) -> Result<bool, Error> {
    let version = DateTime::from_timestamp_micros(version).unwrap_or_default();
    Ok(db.query_opt(IS_REVOKED, &[&id, &version]).await?.is_some())
}

pub(crate) async fn account_of(db: &Connection, email: &str) -> Result<Option<User>, Error> {
    db.query_opt(ACCOUNT_OF, &[&email]).await?.as_ref().map(user).transpose()
}

pub(super) async fn roles(db: &Connection) -> Result<Vec<StaffRole>, Error> {
    Ok(db.query(STAFF_ROLES, &[]).await?.iter().map(role_from).collect())
}

/// Finds a role; 404 if it does not exist.
pub(super) async fn role(db: &Connection, id: Uuid) -> Result<StaffRole, Error> {
    let found = db.query_opt(STAFF_ROLE, &[&id]).await?.as_ref().map(role_from);
    found.ok_or_else(|| Error::not_found("staff_role_not_found", "staff role not found"))
}

pub(super) async fn count_roles(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_STAFF_ROLES, &[]).await?.get(0))
}

/// Creates or replaces a role, and passes its permissions on to its members. 409 if the name is taken.
pub(super) async fn save_role(tx: &Transaction, role: &StaffRole) -> Result<(), Error> {
    let permissions = role.permissions.names();
    tx.execute(SAVE_STAFF_ROLE, &[&role.id, &role.name, &permissions])
        .await
        .on_constraint("staff_roles_name_unique", || {
            Error::conflict("staff_role_name_taken", "a staff role with this name already exists")
        })?;
    tx.execute(GRANT_TO_MEMBERS, &[&role.id, &permissions]).await?;
    Ok(())
}

pub(super) async fn delete_role(tx: &Transaction, id: Uuid) -> Result<(), Error> {
    tx.execute(DELETE_STAFF_ROLE, &[&id]).await?;
    Ok(())
}

pub(super) async fn members(db: &Connection) -> Result<Vec<StaffMember>, Error> {
    Ok(db.query(MEMBERS, &[&MAX_LISTED]).await?.iter().map(member_from).collect())
}

pub(super) async fn member(db: &Connection, id: UserId) -> Result<Option<StaffMember>, Error> {
    Ok(db.query_opt(MEMBER, &[&id]).await?.as_ref().map(member_from))
}

/// Gives an account this role, or makes it a customer. Revokes its access tokens.
pub(super) async fn assign(tx: &Transaction, id: UserId, role: Option<&StaffRole>) -> Result<(), Error> {
    let permissions = role.map_or(Permissions::NONE, |role| role.permissions).names();
    let role_id = role.map(|role| role.id);
    tx.execute(ASSIGN, &[&id, &role_id, &permissions]).await?;
    Ok(())
}

/// Erases the staff role, second factor and invitation of accounts. Call it before their addresses are masked.
pub(crate) async fn erase(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    tx.execute(ERASE_STAFF, &[&ids]).await?;
    Ok(())
}

pub(super) async fn open_invitations(db: &Connection) -> Result<Vec<StaffInvitation>, Error> {
    Ok(db.query(OPEN_INVITATIONS, &[&MAX_LISTED]).await?.iter().map(invitation_from).collect())
}

pub(super) async fn open_invitation(db: &Connection, id: Uuid) -> Result<Option<StaffInvitation>, Error> {
    Ok(db.query_opt(OPEN_INVITATION, &[&id]).await?.as_ref().map(invitation_from))
}

pub(super) async fn invitation_of_link(db: &Connection, hash: &[u8]) -> Result<Option<StaffInvitation>, Error> {
    Ok(db.query_opt(INVITATION_OF_LINK, &[&hash]).await?.as_ref().map(invitation_from))
}

pub(super) async fn invitation_to(db: &Connection, email: &str) -> Result<Option<StaffInvitation>, Error> {
    Ok(db.query_opt(INVITATION_TO, &[&email]).await?.as_ref().map(invitation_from))
}

pub(super) async fn has_invitations(db: &Connection, role: Uuid) -> Result<bool, Error> {
    Ok(db.query_opt(INVITATION_WITH_ROLE, &[&role]).await?.is_some())
}

/// Finds an invitation, open or not; 404 if it does not exist.
pub(super) async fn invitation(db: &Connection, id: Uuid) -> Result<StaffInvitation, Error> {
    let found = db.query_opt(INVITATION, &[&id]).await?.as_ref().map(invitation_from);
    found.ok_or_else(|| Error::not_found("invitation_not_found", "invitation not found"))
}

pub(super) async fn invite(
    tx: &Transaction,
    id: Uuid,
    email: &str,
    role: Uuid,
    by: UserId,
    hash: &[u8],
) -> Result<(), Error> {
    tx.execute(INVITE, &[&id, &email, &role, &by, &hash]).await?;
    Ok(())
}

pub(super) async fn set_link(tx: &Transaction, id: Uuid, hash: &[u8]) -> Result<(), Error> {
    tx.execute(SET_INVITATION_LINK, &[&id, &hash]).await?;
    Ok(())
}

pub(super) async fn delete_invitation(tx: &Transaction, id: Uuid) -> Result<(), Error> {
    tx.execute(DELETE_INVITATION, &[&id]).await?;
    Ok(())
}

/// Deletes the invitations that an account sent, and returns their ids.
pub(super) async fn delete_invitations_by(tx: &Transaction, inviter: UserId) -> Result<Vec<Uuid>, Error> {
    Ok(tx.query(DELETE_INVITATIONS_BY, &[&inviter]).await?.iter().map(|row| row.get("id")).collect())
}

pub(crate) async fn prune(tx: &Transaction) -> Result<(), Error> {
    tx.execute(PRUNE_INVITATIONS, &[]).await?;
    Ok(())
}
