//! SQL of API keys.

use chrono::{DateTime, Utc};
use database::{Connection, Row, Transaction};
use domain::{ApiKeyId, UserId};
use service::{Error, Permission, Permissions};
use users_client::Secret;
use users_client::api_keys::ApiKey;

use super::model::{self, NewKey};
use crate::sessions::token_hash;

macro_rules! key_columns {
    () => {
        "id, name, prefix, permissions, predates_reports, expires_at, created_at, last_used_at, revoked_at,
        (SELECT username FROM users WHERE users.id = api_keys.created_by AND deleted_at IS NULL) AS creator"
    };
}

database::statements! {
    /// Makes other transactions that create a key wait, so that they count this one's.
    LOCK_API_KEYS = "SELECT pg_advisory_xact_lock(hashtext('users.api_keys'))";
    /// Counts the keys that are neither revoked nor expired.
    COUNT_LIVE_API_KEYS = "SELECT count(*) FROM api_keys
        WHERE revoked_at IS NULL AND (expires_at IS NULL OR expires_at > now())";
    /// When an account's tokens were last revoked.
    TOKENS_REVOKED_AT = "SELECT tokens_revoked_at FROM users WHERE id = $1";
    /// Creates a key.
    INSERT_API_KEY = concat!("INSERT INTO api_keys
            (id, name, prefix, secret_hash, permissions, expires_at, created_by, predates_reports)
        VALUES ($1, $2, $3, $4, $5, $6, $7, false) RETURNING ", key_columns!());
    /// Revokes a key, unless it is revoked already.
    REVOKE_API_KEY = concat!("UPDATE api_keys SET revoked_at = clock_timestamp()
        WHERE id = $1 AND revoked_at IS NULL RETURNING ", key_columns!());
    /// Revokes the keys that an account created.
    REVOKE_API_KEYS_OF = concat!("UPDATE api_keys SET revoked_at = clock_timestamp()
        WHERE created_by = $1 AND revoked_at IS NULL RETURNING ", key_columns!());
    /// Records that a key is in use.
    TOUCH_API_KEY = "UPDATE api_keys SET last_used_at = now() WHERE id = $1";
    /// The key with this hash.
    API_KEY_BY_HASH = concat!("SELECT ", key_columns!(), " FROM api_keys WHERE secret_hash = $1");
    /// The keys with these ids.
    API_KEYS_BY_IDS = concat!("SELECT ", key_columns!(), " FROM api_keys WHERE id = ANY($1::uuid[]) ORDER BY id");
    /// A page of keys, newest first.
    LIST_API_KEYS = concat!("SELECT ", key_columns!(), " FROM api_keys
        WHERE $1::uuid IS NULL OR id < $1 ORDER BY id DESC LIMIT $2");
}

fn key(row: &Row) -> ApiKey {
    let permissions = Permissions::from_names(&row.get::<_, Vec<String>>("permissions"));
    let keeps_reports = row.get::<_, bool>("predates_reports") && permissions.allows(Permission::OrdersRead);
    ApiKey {
        id: row.get("id"),
        name: row.get("name"),
        prefix: row.get("prefix"),
        permissions,
        added_permissions: keeps_reports.then_some(Permission::ReportsRead).into_iter().collect(),
        expires_at: row.get("expires_at"),
        created_at: row.get("created_at"),
        created_by: row.get("creator"),
        last_used_at: row.get("last_used_at"),
        revoked_at: row.get("revoked_at"),
    }
}

/// Counts the live keys. No other transaction can add one until this one ends.
pub(super) async fn lock_and_count_live(tx: &Transaction) -> Result<i64, Error> {
    tx.query_one(LOCK_API_KEYS, &[]).await?;
    Ok(tx.query_one(COUNT_LIVE_API_KEYS, &[]).await?.get(0))
}

pub(super) async fn tokens_revoked_at(db: &Connection, user: UserId) -> Result<Option<DateTime<Utc>>, Error> {
    Ok(db.query_opt(TOKENS_REVOKED_AT, &[&user]).await?.and_then(|row| row.get(0)))
}

pub(super) async fn insert(tx: &Transaction, new: &NewKey, secret: &Secret, by: UserId) -> Result<ApiKey, Error> {
    let (id, prefix, hash) = (ApiKeyId::new(), model::prefix(secret), token_hash(secret));
    let permissions = new.permissions.names();
    let row =
        tx.query_one(INSERT_API_KEY, &[&id, &new.name, &prefix, &hash, &permissions, &new.expires_at, &by]).await?;
    Ok(key(&row))
}

/// `None` if the key does not exist or is revoked already.
pub(super) async fn revoke(tx: &Transaction, id: ApiKeyId) -> Result<Option<ApiKey>, Error> {
    Ok(tx.query_opt(REVOKE_API_KEY, &[&id]).await?.as_ref().map(key))
}

/// Revokes and returns the keys that an account created. No other transaction can add one until this one ends.
pub(super) async fn revoke_created_by(tx: &Transaction, creator: UserId) -> Result<Vec<ApiKey>, Error> {
    tx.query_one(LOCK_API_KEYS, &[]).await?;
    Ok(tx.query(REVOKE_API_KEYS_OF, &[&creator]).await?.iter().map(key).collect())
}

pub(super) async fn touch(tx: &Transaction, id: ApiKeyId) -> Result<(), Error> {
    tx.execute(TOUCH_API_KEY, &[&id]).await?;
    Ok(())
}

pub(super) async fn find_by_secret(db: &Connection, secret: &Secret) -> Result<Option<ApiKey>, Error> {
    let hash = token_hash(secret);
    Ok(db.query_opt(API_KEY_BY_HASH, &[&hash]).await?.as_ref().map(key))
}

pub(super) async fn find_many(db: &Connection, ids: &[ApiKeyId]) -> Result<Vec<ApiKey>, Error> {
    Ok(db.query(API_KEYS_BY_IDS, &[&ids]).await?.iter().map(key).collect())
}

pub(super) async fn list(db: &Connection, before: Option<ApiKeyId>, rows: i64) -> Result<Vec<ApiKey>, Error> {
    Ok(db.query(LIST_API_KEYS, &[&before, &rows]).await?.iter().map(key).collect())
}
