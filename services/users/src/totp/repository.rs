//! SQL for two-factor authentication, whose state is on the account's row.

use database::{Connection, Transaction};
use domain::UserId;
use secrets::{Column, Format};
use service::Error;
use users_client::totp::TwoFactorStatus;

/// The TOTP secrets.
pub(crate) const SECRET: Column = Column {
    table: "users",
    name: "totp_secret",
    id: "id",
    format: Format::Bytes,
    may_be_plain: true,
    label: "CASE WHEN totp_enabled AND deleted_at IS NULL THEN 'Two-factor authentication of ' || email END",
    remedy: "Log in with a recovery code and turn it off, or run ./prost users reset-totp EMAIL. Then set it up again.",
};

database::statements! {
    /// Whether an account has two-factor authentication, and its number of recovery codes.
    TOTP_STATUS = "SELECT totp_enabled, cardinality(recovery_codes) AS codes FROM users
        WHERE id = $1 AND deleted_at IS NULL";
    /// Whether an account's secret awaits confirmation.
    TOTP_PENDING = "SELECT FROM users WHERE id = $1 AND totp_secret IS NOT NULL AND NOT totp_enabled";
    /// Locks an account and reads its secret.
    LOCK_FACTOR = "SELECT totp_secret, totp_enabled, totp_last_step FROM users
        WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE";
    /// Stores a secret that awaits confirmation.
    BEGIN_TOTP = "UPDATE users SET totp_secret = $2, totp_last_step = 0
        WHERE id = $1 AND NOT totp_enabled AND deleted_at IS NULL";
    /// Turns two-factor authentication on, or leaves it on, with these recovery codes.
    ENABLE_TOTP = "UPDATE users SET totp_enabled = true, recovery_codes = $2 WHERE id = $1";
    /// Turns two-factor authentication off.
    DISABLE_TOTP = "UPDATE users SET totp_enabled = false, totp_secret = NULL, recovery_codes = '{}' WHERE id = $1";
    /// Uses up the codes of this time step and all earlier ones.
    USE_STEP = "UPDATE users SET totp_last_step = $2 WHERE id = $1";
    /// Uses up a recovery code.
    USE_RECOVERY_CODE = "UPDATE users SET recovery_codes = array_remove(recovery_codes, $2::bytea)
        WHERE id = $1 AND $2::bytea = ANY(recovery_codes)";
}

/// An account's second factor.
pub(super) struct Factor {
    /// The stored value of [`SECRET`].
    pub secret: Option<Vec<u8>>,
    /// Whether the secret was confirmed.
    pub is_enabled: bool,
    /// Time step of the last accepted code.
    pub last_step: i64,
}

pub(super) async fn status(db: &Connection, id: UserId) -> Result<Option<TwoFactorStatus>, Error> {
    let row = db.query_opt(TOTP_STATUS, &[&id]).await?;
    Ok(row.map(|row| TwoFactorStatus { enabled: row.get("totp_enabled"), recovery_codes_left: row.get("codes") }))
}

pub(super) async fn is_pending(db: &Connection, id: UserId) -> Result<bool, Error> {
    Ok(db.query_opt(TOTP_PENDING, &[&id]).await?.is_some())
}

pub(super) async fn lock(tx: &Transaction, id: UserId) -> Result<Option<Factor>, Error> {
    Ok(tx.query_opt(LOCK_FACTOR, &[&id]).await?.map(|row| Factor {
        secret: row.get("totp_secret"),
        is_enabled: row.get("totp_enabled"),
        last_step: row.get("totp_last_step"),
    }))
}

/// Returns `false` if two-factor authentication is already on.
pub(super) async fn begin(tx: &Transaction, id: UserId, secret: &[u8]) -> Result<bool, Error> {
    Ok(tx.execute(BEGIN_TOTP, &[&id, &secret]).await? > 0)
}

pub(super) async fn enable(tx: &Transaction, id: UserId, recovery_hashes: &[Vec<u8>]) -> Result<(), Error> {
    tx.execute(ENABLE_TOTP, &[&id, &recovery_hashes]).await?;
    Ok(())
}

pub(super) async fn disable(tx: &Transaction, id: UserId) -> Result<(), Error> {
    tx.execute(DISABLE_TOTP, &[&id]).await?;
    Ok(())
}

pub(super) async fn use_step(tx: &Transaction, id: UserId, step: i64) -> Result<(), Error> {
    tx.execute(USE_STEP, &[&id, &step]).await?;
    Ok(())
}

/// Returns whether the account had a recovery code with this hash.
pub(super) async fn use_recovery_code(tx: &Transaction, id: UserId, hash: &[u8]) -> Result<bool, Error> {
    Ok(tx.execute(USE_RECOVERY_CODE, &[&id, &hash]).await? > 0)
}
