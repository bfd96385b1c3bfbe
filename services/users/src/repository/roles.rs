//! SQL for account roles.

use database::Transaction;
use domain::UserId;
use service::{Error, Role};
use users_client::User;

use super::user;

database::statements! {
    /// Gives an account the admin role.
    PROMOTE = concat!("UPDATE users SET role = 'admin', staff_role_id = NULL, permissions = '{}', updated_at = now()
        WHERE lower(email) = lower($1) AND NOT is_guest AND deleted_at IS NULL RETURNING ", user_columns!());
    /// Locks this account and, if it is an admin, all other admins. Locks in id order to avoid deadlocks.
    LOCK_WITH_ADMINS = "SELECT id, role, is_guest FROM users
        WHERE deleted_at IS NULL AND (id = $1 OR role = 'admin'
            AND (SELECT role FROM users WHERE id = $1 AND deleted_at IS NULL) = 'admin')
        ORDER BY id FOR NO KEY UPDATE";
    /// Whether this account is closed or not an admin. Callers from the CLI and from services have no account row.
    NO_ADMIN = "SELECT FROM users WHERE id = $1 AND (role <> 'admin' OR deleted_at IS NOT NULL)";
    /// Locks this account, and returns whether it belongs to an admin or a staff member.
    LOCK_IS_STAFF = "SELECT role = 'admin' OR staff_role_id IS NOT NULL AS is_staff FROM users
        WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE";
    /// Gives an account another role, in place of any staff role too.
    SET_ROLE = concat!("UPDATE users SET role = $2, staff_role_id = NULL, permissions = '{}', updated_at = now()
        WHERE id = $1 AND deleted_at IS NULL RETURNING ", user_columns!());
}

pub(crate) async fn promote(tx: &Transaction, email: &str) -> Result<Option<User>, Error> {
    tx.query_opt(PROMOTE, &[&email]).await?.as_ref().map(user).transpose()
}

/// An account's role, locked until the transaction ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct AccountRole {
    pub role: Role,
    /// Whether the account is the only admin.
    pub is_last_admin: bool,
    /// Whether the account is a guest, who cannot log in.
    pub is_guest: bool,
}

/// Locks an account's role until the transaction ends. Locks all admins only if the account is one, so closing an
/// ordinary account does not wait for them. `None` if the account does not exist.
///
/// An account that is being promoted concurrently is treated as the last admin.
pub(crate) async fn lock_role(tx: &Transaction, id: UserId) -> Result<Option<AccountRole>, Error> {
    let rows = tx.query(LOCK_WITH_ADMINS, &[&id]).await?;
    let Some(own) = rows.iter().find(|row| row.get::<_, UserId>("id") == id) else { return Ok(None) };
    let role: Role = own.get::<_, &str>("role").parse()?;
    let is_last_admin = role == Role::Admin && rows.len() == 1;
    Ok(Some(AccountRole { role, is_last_admin, is_guest: own.get("is_guest") }))
}

/// Whether the account exists and is closed or not an admin.
pub(crate) async fn is_no_admin(tx: &Transaction, id: UserId) -> Result<bool, Error> {
    Ok(tx.query_opt(NO_ADMIN, &[&id]).await?.is_some())
}

/// Whether the account belongs to an admin or a staff member. Locks it, so that it cannot become one meanwhile.
pub(crate) async fn lock_is_staff(tx: &Transaction, id: UserId) -> Result<bool, Error> {
    Ok(tx.query_opt(LOCK_IS_STAFF, &[&id]).await?.is_some_and(|row| row.get("is_staff")))
}

/// Sets an account's role. `None` if the account does not exist.
pub(crate) async fn set_role(tx: &Transaction, id: UserId, role: Role) -> Result<Option<User>, Error> {
    tx.query_opt(SET_ROLE, &[&id, &role.as_str()]).await?.as_ref().map(user).transpose()
}
