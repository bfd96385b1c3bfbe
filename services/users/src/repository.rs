//! All SQL of the users service.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Row, ToSql, Transaction, WriteSql};
use domain::UserId;
use json::Json;
use service::{Error, OnConstraint, Permissions, Role, email_address};
use users_client::joins::Ties;
use users_client::{Session, UpdateProfile, User};
use uuid::Uuid;

use crate::model::Attempt;
use crate::password_hash::Effort;

/// Columns of [`User`].
macro_rules! user_columns {
    () => {
        "id, email, username, role, email_verified, is_guest, permissions, totp_enabled, previous_emails, own_guests, former_emails, created_at, updated_at"
    };
}
pub(crate) use user_columns;

/// Seconds until the account may be tried again from this client address, or NULL if it is not blocked. The block ends
/// when the oldest of the last $4 + 1 failures leaves the window of $3 seconds.
macro_rules! blocked {
    () => {
        blocked!("$1")
    };
    ($account:literal) => {
        concat!(
            "(SELECT extract(epoch FROM at + $3::float8 * interval '1 second' - now())::float8
          FROM login_failures, unnest(failed_at) AS at
          WHERE account = ",
            $account,
            " AND address = $2 AND at > now() - $3::float8 * interval '1 second'
          ORDER BY at DESC OFFSET $4 LIMIT 1)"
        )
    };
}

// Below the macros that they use.
pub(crate) mod guests;
pub(crate) mod resets;
pub(crate) mod revocations;
pub(crate) mod roles;

database::statements! {
    /// Creates an account and starts its first session.
    INSERT = concat!("WITH opened AS (
            INSERT INTO users (id, email, username, password_hash) VALUES ($1, $2, $3, $4)
            RETURNING ", user_columns!(), "),
        started AS (
            INSERT INTO refresh_tokens (token_hash, session_id, user_id, expires_at)
            SELECT $5, $6, id, now() + $7::float8 * interval '1 second' FROM opened)
        SELECT ", user_columns!(), " FROM opened");
    /// Creates many accounts with the same password, each with its own role.
    INSERT_MANY = concat!("INSERT INTO users (id, email, username, password_hash, role)
        SELECT id, email, username, $4, role
        FROM unnest($1::uuid[], $2::text[], $3::text[], $5::text[]) AS account (id, email, username, role)
        ON CONFLICT DO NOTHING RETURNING ", user_columns!());
    /// Names only columns that every release has, because `bench --against` fills an earlier release's shop.
    INSERT_CUSTOMERS = "INSERT INTO users (id, email, username, password_hash, role)
        SELECT id, id || '@prost.example', 'customer-' || id, $2, 'user' FROM unnest($1::uuid[]) AS id
        RETURNING id, email, username";
    /// Which of these email addresses have an account.
    KNOWN_EMAILS = "SELECT lower(email) AS email FROM users WHERE lower(email) = ANY($1) AND NOT is_guest";
    /// One account.
    FIND = concat!("SELECT ", user_columns!(), " FROM users WHERE id = $1 AND deleted_at IS NULL");
    /// Several accounts.
    FIND_MANY = concat!("SELECT ", user_columns!(), " FROM users WHERE id = ANY($1) AND deleted_at IS NULL");
    /// Accounts, newest first.
    LIST = concat!("SELECT ", user_columns!(), " FROM users
        WHERE deleted_at IS NULL AND ($1::uuid IS NULL OR id < $1) AND ($2::text IS NULL OR role = $2)
            AND ($3::text IS NULL OR lower(email) LIKE lower($5) OR lower(username) LIKE lower($3))
        ORDER BY id DESC LIMIT $4");
    /// An account with its hash, to check a password against.
    FIND_BY_ID_FOR_LOGIN = concat!("SELECT ", user_columns!(), ", password_hash FROM users
        WHERE id = $1 AND deleted_at IS NULL");
    /// The account of an email address, if any, and whether it is blocked. Always returns one row. Excludes guests, who
    /// have no password. Failures are counted by account id, hashed as in `Attempt`, because anyone with a token can
    /// change the email address.
    FIND_FOR_LOGIN = concat!("SELECT ", blocked!("coalesce(sha256(convert_to(users.id::text, 'UTF8')), $1)"), " AS blocked_s, bcrypt_rounds, phpass_rounds, password_hash, ", user_columns!(), "
        FROM (SELECT bcrypt_rounds, phpass_rounds FROM setup LIMIT 1) AS always
        LEFT JOIN users
            ON lower(email) = lower($5) AND NOT is_guest AND deleted_at IS NULL");
    /// Whether login attempts for the account are blocked.
    BLOCKED = concat!("SELECT ", blocked!(), " AS blocked_s");
    /// Counts a failure, unless there are already more than $4. Concurrent failures serialise on the row lock.
    FAIL = "INSERT INTO login_failures AS counted (account, address, failed_at, last_failed_at)
        VALUES ($1, $2, ARRAY[now()], now())
        ON CONFLICT (account, address) DO UPDATE
        SET last_failed_at = now(), failed_at = now() || ARRAY(
            SELECT at FROM unnest(counted.failed_at) AS at WHERE at > now() - $3::float8 * interval '1 second')
        WHERE (SELECT count(*) FROM unnest(counted.failed_at) AS at
               WHERE at > now() - $3::float8 * interval '1 second') <= $4";
    /// Starts a session and clears the failures, unless the limit was reached, the password hash changed or two-factor
    /// authentication was turned on meanwhile.
    START_SESSION = concat!("WITH verdict AS MATERIALIZED (SELECT ", blocked!(), " AS blocked_s),
        started AS (
            INSERT INTO refresh_tokens (token_hash, session_id, user_id, expires_at)
            SELECT $5, $6, users.id, now() + $7::float8 * interval '1 second' FROM users, verdict
            WHERE users.id = $8 AND password_hash = $9 AND deleted_at IS NULL AND blocked_s IS NULL
                AND ($10::boolean OR NOT totp_enabled)
            FOR SHARE OF users
            RETURNING user_id),
        forgotten AS (
            DELETE FROM login_failures WHERE account = $1 AND address = $2 AND EXISTS (SELECT FROM started))
        SELECT blocked_s, EXISTS (SELECT FROM started) AS started FROM verdict");
    /// Uses up a refresh token and gives out the next one of its session.
    REFRESH = concat!("WITH used AS (
            UPDATE refresh_tokens SET used_at = now()
            WHERE token_hash = $1 AND used_at IS NULL AND revoked_at IS NULL AND expires_at > now()
            RETURNING session_id, user_id),
        next AS (
            INSERT INTO refresh_tokens (token_hash, session_id, user_id, expires_at)
            SELECT $2, session_id, user_id, now() + $3::float8 * interval '1 second' FROM used)
        SELECT ", user_columns!(), " FROM users WHERE id = (SELECT user_id FROM used) AND deleted_at IS NULL");
    /// The account of a token that was rotated within the grace period, and whether its successor has been used.
    REFRESHED_JUST_NOW = concat!("SELECT is_used, ", user_columns!(), " FROM users JOIN (
            SELECT next.user_id, next.used_at IS NOT NULL AS is_used
            FROM refresh_tokens AS used JOIN refresh_tokens AS next USING (session_id)
            WHERE used.token_hash = $1 AND used.used_at > now() - $3::float8 * interval '1 second'
                AND next.token_hash = $2 AND next.revoked_at IS NULL AND next.expires_at > now()) AS next
        ON id = next.user_id WHERE deleted_at IS NULL");
    /// Ends the session of a token that was used before.
    END_REUSED = "UPDATE refresh_tokens SET revoked_at = now()
        WHERE revoked_at IS NULL AND session_id =
            (SELECT session_id FROM refresh_tokens WHERE token_hash = $1 AND used_at IS NOT NULL)";
    /// Ends the session of a token.
    END_SESSION = "UPDATE refresh_tokens SET revoked_at = now()
        WHERE revoked_at IS NULL AND session_id = (SELECT session_id FROM refresh_tokens WHERE token_hash = $1)";
    /// Starts a session for an account that has just authenticated.
    BEGIN_SESSION = "INSERT INTO refresh_tokens (token_hash, session_id, user_id, expires_at)
        VALUES ($1, $2, $3, now() + $4::float8 * interval '1 second')";
    /// Ends all sessions of a user.
    END_SESSIONS = "UPDATE refresh_tokens SET revoked_at = now() WHERE user_id = $1 AND revoked_at IS NULL";
    /// All sessions of a user, newest first.
    SESSIONS = "SELECT session_id, min(created_at) AS started_at, max(created_at) AS refreshed_at,
            max(expires_at) AS expires_at, max(revoked_at) AS revoked_at
        FROM refresh_tokens WHERE user_id = $1 GROUP BY session_id ORDER BY started_at DESC LIMIT 1000";
    /// Deletes the sessions of users.
    DELETE_SESSIONS = "DELETE FROM refresh_tokens WHERE user_id = ANY($1)";
    /// Changes a profile; a new email address is not verified.
    UPDATE = concat!("UPDATE users SET email = coalesce($2, email), username = coalesce($3, username),
            email_verified = email_verified AND lower(coalesce($2, email)) = lower(email), updated_at = now(),
            email_changed_at = CASE WHEN lower($2) <> lower(email) THEN now() ELSE email_changed_at END,
            former_emails = CASE WHEN lower($2) <> lower(email) THEN ARRAY(
                    SELECT former FROM unnest(former_emails[greatest(cardinality(former_emails) - 18, 1):]
                        || CASE WHEN email_verified AND NOT is_guest THEN email END) AS former
                    WHERE lower(former) <> lower($2))
                ELSE former_emails END
        WHERE id = $1 AND deleted_at IS NULL RETURNING ", user_columns!());
    /// Lists the address that $2 is about to replace, for a user and their guests. A full list loses its newest entry, so that many changes cannot
    /// push the first address out.
    KEEP_PREVIOUS_EMAIL = "UPDATE users SET previous_emails = (coalesce(previous_emails, '[]') - 19)
            || jsonb_build_object('email', email, 'replaced_at', clock_timestamp())
        WHERE (id = $1 OR account_id = $1) AND deleted_at IS NULL AND lower(email) <> lower($2)";
    /// Replaces a hash, if it still is the one that was checked.
    UPDATE_HASH = "UPDATE users SET password_hash = $3, updated_at = now()
        WHERE id = $1 AND password_hash = $2 AND deleted_at IS NULL";
    /// Replaces a hash, whatever it was.
    RENEW_HASH = "UPDATE users SET password_hash = $2, updated_at = now()
        WHERE lower(email) = lower($1) AND NOT is_guest AND deleted_at IS NULL RETURNING id";
    /// Clears an account's login failures from all client addresses.
    FORGET_FAILURES = "DELETE FROM login_failures WHERE account = $1";
    /// Closes accounts and anonymises all personal data.
    CLOSE = "UPDATE users SET email = 'deleted-' || id || '@deleted.invalid', username = 'deleted-' || id,
            password_hash = '', email_verified = false, updated_at = now(), deleted_at = now(),
            erased_at = CASE WHEN NOT closed_on_request THEN now() END
        WHERE id = ANY($1) AND deleted_at IS NULL";
    /// Deletes a batch of refresh tokens that expired more than a day ago.
    PRUNE_TOKENS = "DELETE FROM refresh_tokens WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM refresh_tokens WHERE expires_at < now() - interval '1 day' LIMIT 10000))";
    /// Deletes a batch of login failures that have left the window.
    PRUNE_FAILURES = "DELETE FROM login_failures WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM login_failures WHERE last_failed_at < now() - $1::float8 * interval '1 second' LIMIT 10000))";
}

/// A rate limit: the number of failures allowed within a time window.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Limit {
    pub failures: u32,
    pub window: Duration,
}

impl Limit {
    fn last(self) -> i64 {
        i64::from(self.failures) - 1
    }
}

/// Remaining time for which attempts are blocked. `None` if they are allowed.
pub(crate) type Blocked = Option<Duration>;

fn blocked(row: &Row) -> Blocked {
    row.get::<_, Option<f64>>("blocked_s").map(|seconds| Duration::from_secs_f64(seconds.max(1.0).ceil()))
}

pub(crate) fn user(row: &Row) -> Result<User, Error> {
    Ok(User {
        id: row.get("id"),
        email: row.get("email"),
        username: row.get("username"),
        role: row.get::<_, &str>("role").parse()?,
        email_verified: row.get("email_verified"),
        is_guest: row.get("is_guest"),
        permissions: Permissions::from_names(&row.get::<_, Vec<String>>("permissions")),
        two_factor_enabled: row.get("totp_enabled"),
        previous_emails: row.get::<_, Option<Json<_>>>("previous_emails").map(|list| list.0).unwrap_or_default(),
        ties: Ties {
            own_guests: row.get::<_, Option<_>>("own_guests").unwrap_or_default(),
            former_emails: row.get::<_, Option<_>>("former_emails").unwrap_or_default(),
            ..Ties::default()
        },
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}

/// An account and the hash to check a password against.
#[derive(Clone)]
pub(crate) struct Credentials {
    pub user: User,
    pub password_hash: String,
}

fn credentials(row: &Row) -> Result<Credentials, Error> {
    Ok(Credentials { user: user(row)?, password_hash: row.get("password_hash") })
}

/// Error code for an email address that another account has.
pub(crate) const EMAIL_TAKEN: &str = "email_already_exists";

trait Unique<T> {
    fn or_taken(self) -> Result<T, Error>;
}

impl<T> Unique<T> for Result<T, database::Error> {
    /// Maps unique constraint violations to 409 errors.
    fn or_taken(self) -> Result<T, Error> {
        self.on_constraint("users_email_unique", || {
            Error::conflict(EMAIL_TAKEN, "an account with this email address already exists")
        })
        .on_constraint("users_username_unique", || Error::conflict("username_already_exists", "this username is taken"))
    }
}

/// Creates an account. 409 if the username or email address is taken.
pub(crate) async fn insert(
    tx: &Transaction,
    id: UserId,
    email: &str,
    username: &str,
    hash: &str,
    token: &NewToken,
) -> Result<User, Error> {
    let (session, lifetime_s) = (Uuid::now_v7(), token.lifetime.as_secs_f64());
    let row = tx.query_one(INSERT, &[&id, &email, &username, &hash, &token.hash, &session, &lifetime_s]).await;
    user(&row.or_taken()?)
}

/// Creates the accounts (email, username, role) whose email address and username are free, and returns them.
pub(crate) async fn insert_many(
    tx: &Transaction,
    accounts: &[(String, String, &str)],
    hash: &str,
) -> Result<Vec<User>, Error> {
    let command = Command::new(INSERT_MANY)
        .column(accounts, |_| UserId::new())
        .column(accounts, |(email, _, _)| email.as_str())
        .column(accounts, |(_, username, _)| username.as_str())
        .with(hash)
        .column(accounts, |(_, _, role)| *role);
    tx.run(&command).await?.iter().map(user).collect()
}

/// Creates customers for a benchmark, and returns their ids, email addresses and usernames.
pub(crate) async fn insert_customers(
    tx: &Transaction,
    ids: &[UserId],
    hash: &str,
) -> Result<Vec<(UserId, String, String)>, Error> {
    Ok(tx
        .query(INSERT_CUSTOMERS, &[&ids, &hash])
        .await?
        .iter()
        .map(|row| (row.get(0), row.get(1), row.get(2)))
        .collect())
}

/// Returns those of `emails` that have an account. Input and output are lower-case.
pub(crate) async fn known_emails(db: &Connection, emails: &[&str]) -> Result<Vec<String>, Error> {
    Ok(db.query(KNOWN_EMAILS, &[&emails]).await?.iter().map(|row| row.get("email")).collect())
}

pub(crate) async fn find(db: &Connection, id: UserId) -> Result<Option<User>, Error> {
    db.query_opt(FIND, &[&id]).await?.as_ref().map(user).transpose()
}

pub(crate) async fn find_many(db: &Connection, ids: &[UserId]) -> Result<Vec<User>, Error> {
    db.query(FIND_MANY, &[&ids]).await?.iter().map(user).collect()
}

/// Lists accounts with ids below `before`, filtered by `role` and by a `prefix` of the email address or username.
pub(crate) async fn list(
    db: &Connection,
    prefix: Option<&str>,
    role: Option<Role>,
    before: Option<UserId>,
    limit: i64,
) -> Result<Vec<User>, Error> {
    let pattern = |prefix: &str| prefix.replace('\\', "\\\\").replace('%', "\\%").replace('_', "\\_") + "%";
    let (username, email) = (prefix.map(pattern), prefix.map(|prefix| pattern(&email_address::normalize(prefix))));
    let role = role.map(Role::as_str);
    db.query(LIST, &[&before, &role, &username, &limit, &email]).await?.iter().map(user).collect()
}

pub(crate) async fn credentials_of(db: &Connection, id: UserId) -> Result<Option<Credentials>, Error> {
    db.query_opt(FIND_BY_ID_FOR_LOGIN, &[&id]).await?.as_ref().map(credentials).transpose()
}

/// Returns whether login attempts are blocked, the account of an email address, and the slowest imported hashes.
pub(crate) async fn find_for_login(
    db: &Connection,
    attempt: &Attempt,
    limit: Limit,
    email: &str,
) -> Result<(Blocked, Option<Credentials>, Effort), Error> {
    let window_s = limit.window.as_secs_f64();
    let row =
        db.query_one(FIND_FOR_LOGIN, &[&attempt.account, &attempt.address, &window_s, &limit.last(), &email]).await?;
    let credentials = match row.get::<_, Option<String>>("password_hash") {
        Some(password_hash) => Some(Credentials { user: user(&row)?, password_hash }),
        None => None,
    };
    let rounds = |column: &str| row.get::<_, i32>(column).unsigned_abs();
    Ok((blocked(&row), credentials, Effort { bcrypt: rounds("bcrypt_rounds"), phpass: rounds("phpass_rounds") }))
}

pub(crate) async fn is_blocked(db: &Connection, attempt: &Attempt, limit: Limit) -> Result<Blocked, Error> {
    let window_s = limit.window.as_secs_f64();
    Ok(blocked(&db.query_one(BLOCKED, &[&attempt.account, &attempt.address, &window_s, &limit.last()]).await?))
}

/// Counts a failure, or returns the remaining block if the limit was already reached.
pub(crate) async fn fail(tx: &Transaction, attempt: &Attempt, limit: Limit) -> Result<Blocked, Error> {
    let window_s = limit.window.as_secs_f64();
    match tx.execute(FAIL, &[&attempt.account, &attempt.address, &window_s, &limit.last()]).await? {
        0 => is_blocked(tx, attempt, limit).await,
        _ => Ok(None),
    }
}

/// Outcome of a login with the correct password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Started {
    Yes,
    /// Too many failures came in while the password was hashed.
    Blocked(Duration),
    /// The account was closed, or its credentials changed, while the password was hashed.
    Outdated,
}

/// A refresh token's hash, and how long it can be used.
#[derive(Debug, Clone)]
pub(crate) struct NewToken {
    pub hash: Vec<u8>,
    pub lifetime: Duration,
}

pub(crate) async fn start_session(
    tx: &Transaction,
    attempt: &Attempt,
    limit: Limit,
    credentials: &Credentials,
    token: &NewToken,
) -> Result<Started, Error> {
    let window_s = limit.window.as_secs_f64();
    let lifetime_s = token.lifetime.as_secs_f64();
    let (id, hash, session) = (credentials.user.id, &credentials.password_hash, Uuid::now_v7());
    let last = limit.last();
    let row = tx
        .query_one(
            START_SESSION,
            &[
                &attempt.account,
                &attempt.address,
                &window_s,
                &last,
                &token.hash,
                &session,
                &lifetime_s,
                &id,
                hash,
                &credentials.user.two_factor_enabled,
            ],
        )
        .await?;
    Ok(match (blocked(&row), row.get("started")) {
        (Some(after), _) => Started::Blocked(after),
        (None, true) => Started::Yes,
        (None, false) => Started::Outdated,
    })
}

/// Rotates a refresh token. `None` if it is unknown, used, revoked or expired, or if its account is closed.
pub(crate) async fn refresh(tx: &Transaction, used: &[u8], next: &NewToken) -> Result<Option<User>, Error> {
    let lifetime_s = next.lifetime.as_secs_f64();
    tx.query_opt(REFRESH, &[&used, &next.hash, &lifetime_s]).await?.as_ref().map(user).transpose()
}

/// The token that replaced a recently used refresh token.
pub(crate) struct Successor {
    /// The token's owner.
    pub user: User,
    /// Whether this token has been rotated too.
    pub is_used: bool,
}

/// Finds the successor of a token. `None` unless `used` was exchanged for `next` within `grace` and `next` is neither
/// revoked nor expired.
pub(crate) async fn refreshed_just_now(
    tx: &Transaction,
    used: &[u8],
    next: &[u8],
    grace: Duration,
) -> Result<Option<Successor>, Error> {
    let found = tx.query_opt(REFRESHED_JUST_NOW, &[&used, &next, &grace.as_secs_f64()]).await?;
    found.map(|row| Ok(Successor { user: user(&row)?, is_used: row.get("is_used") })).transpose()
}

/// Ends the session of a refresh token that was used before, and revokes the account's access tokens, one of which a
/// thief may have. Returns whether there was a session to end.
pub(crate) async fn end_reused(tx: &Transaction, token: &[u8]) -> Result<bool, Error> {
    revocations::revoke_if_reused(tx, token).await?;
    end(tx, END_REUSED, &token).await
}

pub(crate) async fn end_session(tx: &Transaction, token: &[u8]) -> Result<(), Error> {
    end(tx, END_SESSION, &token).await.map(drop)
}

/// Revokes a user's access tokens and ends all their sessions.
pub(crate) async fn end_sessions(tx: &Transaction, user: UserId) -> Result<(), Error> {
    revocations::revoke(tx, user).await?;
    end(tx, END_SESSIONS, &user).await.map(drop)
}

/// Ends all sessions of a user and begins one. Revokes no access token.
pub(crate) async fn begin_only_session(tx: &Transaction, user: UserId, token: &NewToken) -> Result<(), Error> {
    end(tx, END_SESSIONS, &user).await?;
    let lifetime_s = token.lifetime.as_secs_f64();
    tx.execute(BEGIN_SESSION, &[&token.hash, &Uuid::now_v7(), &user, &lifetime_s]).await?;
    Ok(())
}

/// Repeats a revoking statement until it matches nothing. It waits for a token that is being rotated, but only the next
/// run sees that token's successor. Returns whether anything was revoked.
async fn end(tx: &Transaction, statement: &WriteSql, whose: &(dyn ToSql + Sync)) -> Result<bool, Error> {
    let mut has_ended = false;
    while tx.execute(statement, &[whose]).await? > 0 {
        has_ended = true;
    }
    Ok(has_ended)
}

pub(crate) async fn sessions(db: &Connection, user: UserId) -> Result<Vec<Session>, Error> {
    let session = |row: &Row| Session {
        id: row.get("session_id"),
        started_at: row.get::<_, DateTime<Utc>>("started_at"),
        refreshed_at: row.get("refreshed_at"),
        expires_at: row.get("expires_at"),
        revoked_at: row.get("revoked_at"),
    };
    Ok(db.query(SESSIONS, &[&user]).await?.iter().map(session).collect())
}

/// Updates a profile. `None` if the account does not exist; 409 if the email address or username is taken.
pub(crate) async fn update(tx: &Transaction, id: UserId, change: &UpdateProfile) -> Result<Option<User>, Error> {
    tx.query_opt(UPDATE, &[&id, &change.email, &change.username]).await.or_taken()?.as_ref().map(user).transpose()
}

/// Lets a user's address keep the gift card codes of their orders so far, unless it is `new`.
pub(crate) async fn keep_previous_email(tx: &Transaction, id: UserId, new: &str) -> Result<(), Error> {
    tx.execute(KEEP_PREVIOUS_EMAIL, &[&id, &new]).await?;
    Ok(())
}

/// Replaces the password hash if it is still `old`, and returns whether it was.
pub(crate) async fn update_hash(tx: &Transaction, id: UserId, old: &str, new: &str) -> Result<bool, Error> {
    Ok(tx.execute(UPDATE_HASH, &[&id, &old, &new]).await? > 0)
}

/// Replaces the password hash of the account with this email address, ends its sessions, unlinks its identities
/// and clears its login failures. Returns whether the account exists.
pub(crate) async fn renew_hash(tx: &Transaction, email: &str, hash: &str) -> Result<bool, Error> {
    let Some(row) = tx.query_opt(RENEW_HASH, &[&email, &hash]).await? else { return Ok(false) };
    let id = row.get("id");
    end_sessions(tx, id).await?;
    crate::openid::repository::unlink(tx, id).await?;
    forget_failures(tx, id).await?;
    Ok(true)
}

/// Clears an account's login failures from all client addresses.
async fn forget_failures(tx: &Transaction, id: UserId) -> Result<(), Error> {
    forget(tx, &Attempt::new(&id.to_string(), None)).await
}

/// Clears the failures that count against this attempt's account, from all client addresses.
pub(crate) async fn forget(tx: &Transaction, attempt: &Attempt) -> Result<(), Error> {
    tx.execute(FORGET_FAILURES, &[&attempt.account]).await?;
    Ok(())
}

/// Anonymises accounts and deletes their sessions.
pub(crate) async fn close(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    crate::staff::repository::erase(tx, ids).await?;
    tx.execute(CLOSE, &[&ids]).await?;
    // A statement of its own: it sees a session that began while the first one waited for the row.
    delete_sessions(tx, ids).await
}

pub(crate) async fn delete_sessions(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    tx.execute(DELETE_SESSIONS, &[&ids]).await?;
    Ok(())
}

/// Deletes expired refresh tokens, login failures and counts of guests.
pub(crate) async fn prune(tx: &Transaction, window: Duration) -> Result<(), Error> {
    while tx.execute(PRUNE_TOKENS, &[]).await? > 0 {}
    guests::prune_counts(tx).await?;
    while tx.execute(PRUNE_FAILURES, &[&window.as_secs_f64()]).await? > 0 {}
    Ok(())
}
