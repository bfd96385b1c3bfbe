//! SQL for revoking access tokens. A trigger turns any change of `tokens_revoked_at` into a new version of the account,
//! and also revokes when the role changes or the account is closed.

use chrono::{DateTime, Utc};
use database::{Connection, Transaction};
use domain::UserId;
use service::{Error, MAX_REVOCATIONS, Revocation};

database::statements! {
    /// Revokes an account's tokens.
    REVOKE = "UPDATE users SET tokens_revoked_at = clock_timestamp() WHERE id = $1";
    /// Revokes an account's tokens, unless it has this email address or is a guest, who cannot log in again.
    REVOKE_UNLESS_EMAIL = "UPDATE users SET tokens_revoked_at = clock_timestamp()
        WHERE id = $1 AND NOT is_guest AND lower(email) <> lower($2)";
    /// Revokes the tokens of an account if this is a used refresh token of one of its active sessions.
    REVOKE_IF_REUSED = "UPDATE users SET tokens_revoked_at = clock_timestamp() WHERE id =
        (SELECT user_id FROM refresh_tokens WHERE token_hash = $1 AND used_at IS NOT NULL AND revoked_at IS NULL)";
    /// The database's time, the last restore, and the newest revocations of accounts and API keys after $1. Always
    /// returns at least one row.
    REVOCATIONS = "SELECT now() AS as_of, (SELECT restored_at FROM setup) AS restored_at, id, tokens_revoked_at
        FROM (SELECT) AS always LEFT JOIN (
            SELECT id, tokens_revoked_at FROM users WHERE tokens_revoked_at > $1
            UNION ALL SELECT id, revoked_at FROM api_keys WHERE revoked_at > $1
            ORDER BY tokens_revoked_at DESC LIMIT $2) AS revoked ON true";
}

pub(crate) async fn revoke(tx: &Transaction, id: UserId) -> Result<(), Error> {
    tx.execute(REVOKE, &[&id]).await?;
    Ok(())
}

pub(crate) async fn revoke_unless_email(tx: &Transaction, id: UserId, email: &str) -> Result<(), Error> {
    tx.execute(REVOKE_UNLESS_EMAIL, &[&id, &email]).await?;
    Ok(())
}

pub(crate) async fn revoke_if_reused(tx: &Transaction, refresh_token: &[u8]) -> Result<(), Error> {
    tx.execute(REVOKE_IF_REUSED, &[&refresh_token]).await?;
    Ok(())
}

/// Recent revocations.
pub(crate) struct Recent {
    /// The database's time.
    pub as_of: DateTime<Utc>,
    /// When a backup was last restored.
    pub restored_at: Option<DateTime<Utc>>,
    pub items: Vec<Revocation>,
}

/// Returns the revocations after `since`. Of too many it returns the newest, and one more than a process keeps, so that
/// the process notices the overflow.
pub(crate) async fn list(db: &Connection, since: DateTime<Utc>) -> Result<Recent, Error> {
    let limit = MAX_REVOCATIONS as i64 + 1;
    let rows = db.query(REVOCATIONS, &[&since, &limit]).await?;
    let revocations = rows.iter().filter_map(|row| {
        let revoked_at: DateTime<Utc> = row.get::<_, Option<_>>("tokens_revoked_at")?;
        Some(Revocation { user_id: row.get("id"), revoked_at_us: revoked_at.timestamp_micros() })
    });
    Ok(Recent {
        as_of: rows.first().map_or(since, |row| row.get("as_of")),
        restored_at: rows.first().and_then(|row| row.get("restored_at")),
        items: revocations.collect(),
    })
}
