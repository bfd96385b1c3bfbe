//! SQL for identities: the users of providers, and their accounts.

use database::{Connection, Row, Transaction};
use domain::UserId;
use service::Error;
use users_client::User;
use users_client::openid::Identity;

use super::Person;
use crate::repository::{resets, user, user_columns};

database::statements! {
    IDENTITY_OWNER = concat!("SELECT ", user_columns!(), " FROM users
        WHERE id = (SELECT user_id FROM identities WHERE issuer = $1 AND subject = $2) AND deleted_at IS NULL");
    IS_PROVEN = "SELECT is_proven FROM identities WHERE issuer = $1 AND subject = $2";
    RECORD_LOGIN = "UPDATE identities SET last_login_at = now(), is_proven = true WHERE issuer = $1 AND subject = $2 AND user_id = $3";
    LINK_IDENTITY = "INSERT INTO identities (issuer, subject, user_id, is_proven) VALUES ($1, $2, $3, true) ON CONFLICT DO NOTHING";
    UNLINK_IDENTITIES = "DELETE FROM identities WHERE user_id = $1";
    /// Also converts an imported guest to an account.
    END_PASSWORD = "UPDATE users SET password_hash = '', is_guest = false, username = $2, updated_at = now() WHERE id = $1";
    HAS_RECENT_LOGIN = "SELECT FROM identities WHERE user_id = $1 AND last_login_at > now() - interval '15 minutes' LIMIT 1";
    IDENTITIES = "SELECT issuer, subject, linked_at, last_login_at FROM identities
        WHERE user_id = $1 ORDER BY linked_at LIMIT 1000";
}

pub(super) async fn owner(db: &Connection, person: &Person) -> Result<Option<User>, Error> {
    db.query_opt(IDENTITY_OWNER, &[&person.issuer, &person.subject]).await?.as_ref().map(user).transpose()
}

/// Returns whether a link is proven; `None` if the identity has none.
pub(super) async fn is_proven(db: &Connection, person: &Person) -> Result<Option<bool>, Error> {
    Ok(db.query_opt(IS_PROVEN, &[&person.issuer, &person.subject]).await?.map(|row| row.get("is_proven")))
}

/// Returns `false` if the identity is not linked to this account.
pub(super) async fn record_login(tx: &Transaction, person: &Person, id: UserId) -> Result<bool, Error> {
    Ok(tx.execute(RECORD_LOGIN, &[&person.issuer, &person.subject, &id]).await? > 0)
}

/// Returns `false` if the identity already has an account.
pub(super) async fn link(tx: &Transaction, person: &Person, id: UserId) -> Result<bool, Error> {
    Ok(tx.execute(LINK_IDENTITY, &[&person.issuer, &person.subject, &id]).await? > 0)
}

/// Removes all identities of a locked account.
pub(crate) async fn unlink(tx: &Transaction, id: UserId) -> Result<(), Error> {
    tx.execute(UNLINK_IDENTITIES, &[&id]).await?;
    Ok(())
}

/// Removes the identities of an account whose address is about to change, unless it is already `email`. An owner
/// without a password keeps them, having no other way in.
pub(crate) async fn unlink_unless_email(
    tx: &Transaction,
    id: UserId,
    email: &str,
    by_owner: bool,
) -> Result<(), Error> {
    let Some(account) = resets::lock(tx, id).await? else { return Ok(()) };
    if account.user.email.eq_ignore_ascii_case(email) || (by_owner && account.password_hash.is_empty()) {
        return Ok(());
    }
    unlink(tx, id).await
}

pub(super) async fn end_password(tx: &Transaction, id: UserId, username: &str) -> Result<(), Error> {
    tx.execute(END_PASSWORD, &[&id, &username]).await?;
    Ok(())
}

/// Whether the account has logged in with a provider in the last 15 minutes.
pub(crate) async fn has_recent_login(db: &Connection, id: UserId) -> Result<bool, Error> {
    Ok(db.query_opt(HAS_RECENT_LOGIN, &[&id]).await?.is_some())
}

pub(crate) async fn identities(db: &Connection, id: UserId) -> Result<Vec<Identity>, Error> {
    let identity = |row: &Row| Identity {
        issuer: row.get("issuer"),
        subject: row.get("subject"),
        linked_at: row.get("linked_at"),
        last_login_at: row.get("last_login_at"),
    };
    Ok(db.query(IDENTITIES, &[&id]).await?.iter().map(identity).collect())
}
