//! SQL for password resets and email verification.

use database::{Connection, Transaction};
use domain::UserId;
use service::Error;
use users_client::User;

use super::{Credentials, NewToken, begin_only_session, credentials, forget_failures, user};

database::statements! {
    VERIFY = concat!("UPDATE users SET email_verified = true, updated_at = now() WHERE id = $1 RETURNING ", user_columns!());
    /// The account of an email address, excluding guests and accounts that changed their address in the last 7 days.
    /// Otherwise someone with a stolen token could change the address and take over the account by a reset email.
    /// If the address has no account, finds its imported guest.
    FIND_BY_EMAIL = concat!("SELECT ", user_columns!(), ", password_hash FROM (
            SELECT * FROM users WHERE lower(email) = lower($1) AND (NOT is_guest OR is_imported) AND deleted_at IS NULL
            ORDER BY is_guest, id LIMIT 1) AS owner
        WHERE coalesce(email_changed_at < now() - interval '7 days', true)");
    /// Ends the 7 days' wait.
    CONFIRM_ADDRESS = "UPDATE users SET email_changed_at = NULL WHERE id = $1";
    /// Locks an account or an imported guest, and reads it with its password hash.
    LOCK = concat!("SELECT ", user_columns!(), ", password_hash FROM users
        WHERE id = $1 AND (NOT is_guest OR is_imported) AND deleted_at IS NULL FOR NO KEY UPDATE");
    /// Replaces the password hash, revokes the access tokens and marks the address as verified, since the user received
    /// the email.
    RESET = concat!("UPDATE users SET password_hash = $2, email_verified = true, updated_at = now(),
            tokens_revoked_at = clock_timestamp()
        WHERE id = $1 RETURNING ", user_columns!());
}

pub(crate) async fn find_by_email(db: &Connection, email: &str) -> Result<Option<Credentials>, Error> {
    db.query_opt(FIND_BY_EMAIL, &[&email]).await?.as_ref().map(credentials).transpose()
}

/// Allows reset emails at once, because an admin entered the address, not the holder of the account's token.
pub(crate) async fn confirm_address(tx: &Transaction, id: UserId) -> Result<(), Error> {
    tx.execute(CONFIRM_ADDRESS, &[&id]).await?;
    Ok(())
}

/// Locks an account, so that its password cannot change during the transaction. `None` if it does not exist or is a
/// guest who was not imported.
pub(crate) async fn lock(tx: &Transaction, id: UserId) -> Result<Option<Credentials>, Error> {
    tx.query_opt(LOCK, &[&id]).await?.as_ref().map(credentials).transpose()
}

/// Replaces the password hash of a locked account, replaces its sessions with a new one and clears its login failures.
pub(crate) async fn reset(tx: &Transaction, id: UserId, hash: &str, token: &NewToken) -> Result<User, Error> {
    let row = tx.query_one(RESET, &[&id, &hash]).await?;
    begin_only_session(tx, id, token).await?;
    forget_failures(tx, id).await?;
    user(&row)
}

/// Marks the email address of a locked user as verified.
pub(crate) async fn verify(tx: &Transaction, id: UserId) -> Result<User, Error> {
    user(&tx.query_one(VERIFY, &[&id]).await?)
}
