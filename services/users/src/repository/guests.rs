//! SQL for guests, who order without an account.

use std::time::Duration;

use database::Transaction;
use events::UserId;
use service::Error;
use users_client::User;

use super::{NewToken, Unique, begin_only_session, close, user};

database::statements! {
    /// Locks an account and reads whether it is a guest.
    LOCK = "SELECT is_guest FROM users WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE";
    /// Converts a guest to an account, whose email address must be unique.
    KEEP = concat!("UPDATE users SET is_guest = false, username = $2, password_hash = $3, updated_at = now()
        WHERE id = $1 RETURNING ", user_columns!());
    /// Old guests without an active session. Locks in id order, like every statement that locks several accounts.
    OVER = "SELECT id FROM users
        WHERE is_guest AND deleted_at IS NULL AND created_at < now() - $1::float8 * interval '1 second'
            AND NOT EXISTS (SELECT FROM refresh_tokens
                            WHERE user_id = users.id AND revoked_at IS NULL AND expires_at > now())
        ORDER BY id LIMIT 1000 FOR NO KEY UPDATE SKIP LOCKED";
}

/// Locks an account and returns whether it is a guest. `None` if it does not exist.
pub(crate) async fn lock(tx: &Transaction, id: UserId) -> Result<Option<bool>, Error> {
    Ok(tx.query_opt(LOCK, &[&id]).await?.map(|row| row.get("is_guest")))
}

/// Converts a locked guest to an account. 409 if the email address or username is taken.
pub(crate) async fn keep(
    tx: &Transaction,
    id: UserId,
    username: &str,
    hash: &str,
    token: &NewToken,
) -> Result<User, Error> {
    let kept = tx.query_one(KEEP, &[&id, &username, &hash]).await.or_taken()?;
    begin_only_session(tx, id, token).await?;
    user(&kept)
}

/// Anonymises a batch of guests who are older than `kept` and have no active session. Returns their number.
pub(crate) async fn close_some(tx: &Transaction, kept: Duration) -> Result<usize, Error> {
    let over: Vec<UserId> = tx.query(OVER, &[&kept.as_secs_f64()]).await?.iter().map(|row| row.get("id")).collect();
    close(tx, &over).await?;
    Ok(over.len())
}
