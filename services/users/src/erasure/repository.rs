//! SQL for closed users who wait for erasure, and for guests who expire.

use database::{Connection, Row, Transaction};
use domain::{Language, UserId};
use json::Json;
use service::Error;
use users_client::User;
use users_client::erasure::{ErasureRequest, IdleGuest, MAX_USERS, REQUESTS_PER_PAGE};

use crate::joins::repository::owns_address;
use crate::repository::user;

/// The condition that the orders service has yet to erase a user. Releases up to 0.4.0 did not mark a request, but only
/// guests expire.
macro_rules! waits_for_erasure {
    () => {
        "deleted_at IS NOT NULL AND erased_at IS NULL AND (closed_on_request OR NOT is_guest)"
    };
}

/// The condition that the user `g` is a guest who has no session and belongs to no account.
macro_rules! is_idle {
    () => {
        "is_guest AND deleted_at IS NULL AND account_id IS NULL
        AND (SELECT count(*) FROM refresh_tokens WHERE user_id = g.id AND revoked_at IS NULL AND expires_at > now()) = 0
        AND (SELECT email_verified FROM users WHERE lower(email) = lower(g.email) AND NOT is_guest) IS NOT TRUE"
    };
}

database::statements! {
    /// A guest who is closed alone leaves their account, whose erasure they would otherwise wait for.
    REQUEST_ERASURE = concat!("UPDATE users owner SET closed_on_request = true, account_id = CASE WHEN id <> $1 THEN account_id END,
            last_contact = jsonb_build_object('email', email, 'is_verified', id = $1 AND ", owns_address!(), ",
                'previous_emails', coalesce(previous_emails, '[]'), 'former_emails', coalesce(former_emails, '{}'),
                'language', $2::jsonb)
        WHERE (id = $1 OR account_id = $1) AND deleted_at IS NULL RETURNING id");
    ERASURE_REQUESTS = concat!("SELECT id, deleted_at, nullif(last_contact -> 'language', 'null') AS language,
            ARRAY(SELECT id FROM users guest WHERE account_id = closed.id) AS guest_ids
        FROM users closed WHERE ", waits_for_erasure!(), " AND account_id IS NULL AND id > $1 ORDER BY id LIMIT $2");
    /// `IS TRUE` keeps the planner off a partial index, here and in `LOCK_IDLE_GUESTS`.
    FINISH_ERASURES = concat!("UPDATE users SET last_contact = NULL, erased_at = now()
        WHERE id = ANY ($1::uuid[] || ARRAY(SELECT id FROM users WHERE account_id = ANY ($1))) AND (", waits_for_erasure!(), ") IS TRUE");
    /// A closed user is shown as a guest with their last address.
    BUYERS = "SELECT id, coalesce(last_contact ->> 'email', email) AS email, username, role, permissions, totp_enabled,
            coalesce((last_contact -> 'is_verified')::boolean, email_verified) AS email_verified,
            is_guest OR deleted_at IS NOT NULL AS is_guest, coalesce(last_contact -> 'previous_emails', previous_emails) AS previous_emails,
            coalesce(former_emails, ARRAY(SELECT jsonb_array_elements_text(last_contact -> 'former_emails'))) AS former_emails,
            own_guests, created_at, updated_at, deleted_at, email_changed_at IS NOT NULL AND NOT is_guest AS has_moved,
            (SELECT jsonb_build_object('id', id, 'email', coalesce(last_contact ->> 'email', email))
             FROM users WHERE id = buyer.account_id) AS account
        FROM users buyer WHERE id = ANY ($1) AND (deleted_at IS NULL OR last_contact IS NOT NULL)";
    IDLE_GUESTS = concat!("SELECT id, created_at, is_imported FROM users g
        WHERE id > $1 AND created_at < now() - make_interval(days => $2) AND ", is_idle!(), " ORDER BY id LIMIT $3");
    /// Locks in id order, like every statement that locks several accounts.
    LOCK_IDLE_GUESTS = concat!("SELECT id FROM users g WHERE id = ANY ($1) AND (", is_idle!(), ") IS TRUE
        ORDER BY id FOR NO KEY UPDATE SKIP LOCKED");
}

fn ids(rows: &[Row]) -> Vec<UserId> {
    rows.iter().map(|row| row.get("id")).collect()
}

/// Saves the addresses of a user and their guests, who are about to be closed on request. Returns their ids.
pub(super) async fn request(tx: &Transaction, id: UserId, language: Option<Language>) -> Result<Vec<UserId>, Error> {
    Ok(ids(&tx.query(REQUEST_ERASURE, &[&id, &language.map(Json)]).await?))
}

pub(super) async fn requests(db: &Connection, after: UserId) -> Result<Vec<ErasureRequest>, Error> {
    let request = |row: &Row| ErasureRequest {
        user_id: row.get("id"),
        guest_ids: row.get("guest_ids"),
        requested_at: row.get("deleted_at"),
        language: row.get::<_, Option<Json<_>>>("language").map(|Json(language)| language),
    };
    Ok(db.query(ERASURE_REQUESTS, &[&after, &i64::from(REQUESTS_PER_PAGE)]).await?.iter().map(request).collect())
}

pub(super) async fn finish(tx: &Transaction, ids: &[UserId]) -> Result<(), Error> {
    tx.execute(FINISH_ERASURES, &[&ids]).await?;
    Ok(())
}

/// Reads users as services see them: with their account, and including those who wait for erasure.
pub(crate) async fn buyers(db: &Connection, ids: &[UserId]) -> Result<Vec<User>, Error> {
    let buyer = |row: &Row| {
        let mut user = user(row)?;
        user.ties.account = row.get::<_, Option<Json<_>>>("account").map(|Json(account)| account);
        user.ties.has_unconfirmed_change = row.get("has_moved") && !user.email_verified;
        user.ties.erasure_requested_at = row.get("deleted_at");
        Ok(user)
    };
    db.query(BUYERS, &[&ids]).await?.iter().map(buyer).collect()
}

pub(super) async fn idle_guests(db: &Connection, after: UserId, days: i32) -> Result<Vec<IdleGuest>, Error> {
    let guest = |row: &Row| IdleGuest {
        id: row.get("id"),
        created_at: row.get("created_at"),
        is_imported: row.get("is_imported"),
    };
    Ok(db.query(IDLE_GUESTS, &[&after, &days, &i64::from(MAX_USERS)]).await?.iter().map(guest).collect())
}

/// Locks those of these guests who are idle, and returns them.
pub(super) async fn lock_idle(tx: &Transaction, guests: &[UserId]) -> Result<Vec<UserId>, Error> {
    Ok(ids(&tx.query(LOCK_IDLE_GUESTS, &[&guests]).await?))
}
