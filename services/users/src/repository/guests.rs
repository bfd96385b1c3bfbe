//! SQL for guests, who order without an account.

use std::collections::HashMap;
use std::time::Duration;

use database::{Command, Connection, Database, Transaction};
use domain::{NetworkId, UserId};
use service::{Error, NetworkLimit};
use users_client::User;
use uuid::Uuid;

use super::{NewToken, Unique, begin_only_session, user};

database::statements! {
    /// Creates guests, starts their sessions and counts them against their networks.
    INSERT_GUESTS = concat!("WITH guests AS (
            SELECT * FROM unnest((SELECT $1::uuid[]), (SELECT $2::text[]), (SELECT $3::uuid[]), (SELECT $4::bytea[]),
                                 (SELECT $5::uuid[]), (SELECT $6::float8[]))
                AS guest (id, email, network, token_hash, session_id, lifetime_s)),
        started AS (
            INSERT INTO refresh_tokens (token_hash, session_id, user_id, expires_at)
            SELECT token_hash, session_id, id, now() + lifetime_s * interval '1 second' FROM guests),
        counted AS (
            INSERT INTO new_guests (user_id, network, expires_at)
            SELECT id, network, now() + $7::float8 * interval '1 second' FROM guests WHERE network IS NOT NULL)
        INSERT INTO users (id, email, username, password_hash, is_guest)
        SELECT id, email, 'guest-' || id, '', true FROM guests RETURNING ", user_columns!());
    COUNT_NEW_GUESTS = service::count_per_network!("new_guests");
    STOP_COUNTING = "DELETE FROM new_guests WHERE user_id = ANY($1)";
    /// Scans the table, which holds only recent rows. The subtraction keeps the planner off the index by network.
    PRUNE_NEW_GUESTS = "DELETE FROM new_guests WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM new_guests WHERE expires_at - now() < interval '0' LIMIT 10000))";
    IS_USERNAME_TAKEN = "SELECT FROM users WHERE username = $1";
    /// Locks an account and reads whether it is a guest.
    LOCK = "SELECT is_guest FROM users WHERE id = $1 AND deleted_at IS NULL FOR NO KEY UPDATE";
    /// Converts a guest to an account, whose email address must be unique.
    KEEP = concat!("UPDATE users SET is_guest = false, username = $2, password_hash = $3, updated_at = now()
        WHERE id = $1 RETURNING ", user_columns!());
}

/// A guest to create.
#[derive(Clone)]
pub(crate) struct NewGuest {
    pub id: UserId,
    pub email: String,
    pub network: Option<NetworkId>,
    pub token: NewToken,
}

/// Creates guests in one statement. Each counts against its network for the length of `window`.
pub(crate) async fn insert(
    tx: &Transaction,
    guests: &[NewGuest],
    window: Duration,
) -> Result<HashMap<UserId, User>, Error> {
    let insert = Command::new(INSERT_GUESTS)
        .column(guests, |guest| guest.id)
        .column(guests, |guest| guest.email.as_str())
        .column(guests, |guest| guest.network)
        .column(guests, |guest| guest.token.hash.as_slice())
        .column(guests, |_| Uuid::now_v7())
        .column(guests, |guest| guest.token.lifetime.as_secs_f64())
        .with(window.as_secs_f64());
    tx.run(&insert).await?.iter().map(|row| Ok((row.get("id"), user(row)?))).collect()
}

/// Creates the limit per network on guests who have not ordered.
pub(crate) fn limit(database: Database, guests: u32) -> NetworkLimit {
    NetworkLimit::new(database, COUNT_NEW_GUESTS, guests)
}

/// Deletes the rows that no longer count.
pub(super) async fn prune_counts(tx: &Transaction) -> Result<(), Error> {
    while tx.execute(PRUNE_NEW_GUESTS, &[]).await? > 0 {}
    Ok(())
}

/// Removes users from their networks' counts.
pub(crate) async fn stop_counting(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    tx.execute(STOP_COUNTING, &[&ids]).await?;
    Ok(())
}

pub(crate) async fn is_username_taken(db: &Connection, username: &str) -> Result<bool, Error> {
    Ok(db.query_opt(IS_USERNAME_TAKEN, &[&username]).await?.is_some())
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
    crate::joins::repository::leave(tx, id).await?;
    let kept = tx.query_one(KEEP, &[&id, &username, &hash]).await.or_taken()?;
    begin_only_session(tx, id, token).await?;
    user(&kept)
}
