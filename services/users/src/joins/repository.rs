//! SQL for the guests of an account.

use database::Transaction;
use domain::UserId;
use service::Error;

/// The condition that the user `owner` has proved that their address, with all under it, is theirs. A guest cannot if an
/// account has that address.
macro_rules! owns_address {
    () => {
        "(owner.email_verified AND (NOT owner.is_guest
            OR (SELECT count(*) FROM users WHERE lower(email) = lower(owner.email) AND NOT is_guest) = 0))"
    };
}
pub(crate) use owns_address;

database::statements! {
    GUEST_OF_SESSION = "SELECT id, account_id FROM users WHERE is_guest AND deleted_at IS NULL AND id = coalesce($1::uuid,
            (SELECT user_id FROM refresh_tokens WHERE token_hash = $2 AND used_at IS NULL AND revoked_at IS NULL AND expires_at > now()))
        FOR NO KEY UPDATE";
    /// A token names at most ten guests. The orders of earlier ones open like those of a verified address.
    JOIN_SESSION = "WITH joined AS (UPDATE users SET account_id = $1, updated_at = now() WHERE id = $2)
        UPDATE users SET own_guests = own_guests[greatest(cardinality(own_guests) - 8, 1):] || $2::uuid, updated_at = now()
        WHERE id = $1 RETURNING own_guests";
    JOIN_ADDRESS = concat!("UPDATE users SET account_id = $1, updated_at = now() WHERE id = ANY (ARRAY(
        SELECT id FROM users WHERE is_guest AND deleted_at IS NULL AND account_id IS NULL AND id <> $1
            AND lower(email) = (SELECT lower(email) FROM users owner WHERE id = $1 AND ", owns_address!(), ")
        ORDER BY id FOR NO KEY UPDATE))");
    MOVE_GUESTS = "UPDATE users SET email = $2, email_verified = false, updated_at = now(),
            tokens_revoked_at = CASE WHEN (SELECT count(*) FROM refresh_tokens WHERE user_id = users.id) > 0
                THEN clock_timestamp() ELSE tokens_revoked_at END
        WHERE account_id = $1 AND deleted_at IS NULL RETURNING id";
    /// The account's tokens name the guest, so they are revoked.
    LEAVE = "WITH former AS (
            UPDATE users SET own_guests = array_remove(own_guests, $1), tokens_revoked_at = clock_timestamp()
            WHERE id = (SELECT account_id FROM users WHERE id = $1) AND $1 = ANY (own_guests))
        UPDATE users SET account_id = NULL, updated_at = now() WHERE id = $1 AND account_id IS NOT NULL";
    CUSTOMER_ADDRESS = "SELECT email FROM users WHERE id = (SELECT coalesce(account_id, id) FROM users WHERE id = $1)";
}

/// Locks the guest with this id, or else with this refresh token. Returns it with the account that it has joined.
pub(super) async fn lock_guest(
    tx: &Transaction,
    id: Option<UserId>,
    token_hash: Option<Vec<u8>>,
) -> Result<Option<(UserId, Option<UserId>)>, Error> {
    Ok(tx.query_opt(GUEST_OF_SESSION, &[&id, &token_hash]).await?.map(|row| (row.get("id"), row.get("account_id"))))
}

/// Makes an account the owner of a guest's orders. Returns all its own guests.
pub(super) async fn join_session(tx: &Transaction, account: UserId, guest: UserId) -> Result<Vec<UserId>, Error> {
    Ok(tx.query_one(JOIN_SESSION, &[&account, &guest]).await?.get("own_guests"))
}

/// Joins the guests with an account's address to it, if that is verified. Call it before the account loses the address.
pub(crate) async fn join_address(tx: &Transaction, account: UserId) -> Result<(), Error> {
    tx.execute(JOIN_ADDRESS, &[&account]).await?;
    Ok(())
}

/// Gives an account's guests its new address. Their sessions end, because a stranger who typed the old address would
/// learn the new one.
pub(crate) async fn move_guests(tx: &Transaction, account: UserId, email: &str) -> Result<(), Error> {
    let moved = Vec::from_iter(tx.query(MOVE_GUESTS, &[&account, &email]).await?.iter().map(|row| row.get("id")));
    crate::repository::delete_sessions(tx, &moved).await
}

/// Takes a guest out of the account that it has joined, if any.
pub(crate) async fn leave(tx: &Transaction, guest: UserId) -> Result<(), Error> {
    tx.execute(LEAVE, &[&guest]).await?;
    Ok(())
}

/// Returns the address of the account that a guest has joined, or else the guest's own.
pub(super) async fn customer_address(tx: &Transaction, guest: UserId) -> Result<String, Error> {
    Ok(tx.query_one(CUSTOMER_ADDRESS, &[&guest]).await?.get("email"))
}
