//! SQL for the `mails` table.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Error, Row, Transaction};
use domain::Language;
use serde_json::Value;
use uuid::Uuid;

use crate::{Due, Mail};

database::statements! {
    RECORD = "INSERT INTO mails (id, user_id, template, language, data)
        SELECT id, user_id, template, language, data::jsonb
        FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[], $5::text[]) AS m (id, user_id, template, language, data)
        ON CONFLICT (id) DO NOTHING";
    CLAIM = "UPDATE mails SET lease = $2, next_attempt_at = now() + $3::float8 * interval '1 second'
        WHERE id = ANY (ARRAY(
            SELECT id FROM mails WHERE sent_at IS NULL AND failed_at IS NULL AND next_attempt_at <= now()
                AND ((data ? 'reminder_id') = $4::bool) IS NOT FALSE
            ORDER BY next_attempt_at, recorded_at LIMIT $1 FOR UPDATE SKIP LOCKED))
        RETURNING id, user_id, template, language, data, recorded_at";
    HAS_URGENT = "SELECT (SELECT id FROM mails WHERE sent_at IS NULL AND failed_at IS NULL
        AND next_attempt_at <= now() - interval '2 s' AND NOT data ? 'reminder_id' ORDER BY next_attempt_at LIMIT 1) IS NOT NULL";
    RENEW = "UPDATE mails SET next_attempt_at = now() + $3::float8 * interval '1 second'
        WHERE id = ANY ($1) AND lease = $2";
    SENT = "UPDATE mails SET sent_at = now(), attempts = attempts + 1, last_error = NULL, lease = NULL,
            data = coalesce(data || ($3::jsonb -> id::text), data)
        WHERE id = ANY ($1) AND lease = $2";
    /// The delay grows with the email's age.
    WAITING = "UPDATE mails SET lease = NULL, last_error = NULL,
            next_attempt_at = now() + least(greatest((now() - recorded_at) / 20, '0.2 s'), '30 s')
        WHERE id = ANY ($1) AND lease = $2";
    VOID = "DELETE FROM mails WHERE id = $1 AND lease = $2";
    REFUSED = "UPDATE mails SET failed_at = now(), attempts = attempts + 1, last_error = $3, lease = NULL
        WHERE id = $1 AND lease = $2";
    /// Retries after 10 s, 30 s, 90 s and so on. The last attempt comes after a day, when a daily quota is free again.
    DEFERRED = "UPDATE mails
        SET attempts = attempts + 1, last_error = $3, lease = NULL,
            next_attempt_at = least(now() + 10 * power(3, least(attempts, 10)) * interval '1 second', tried_until),
            failed_at = CASE WHEN now() >= tried_until THEN now() END
        WHERE id = $1 AND lease = $2";
    /// An error without attempts counts as an outage. The delay grows with the email's age.
    HELD = "UPDATE mails
        SET attempts = 0, last_error = $3, lease = NULL,
            next_attempt_at = now() + least(greatest((now() - recorded_at) / 4, '10 s'), '15 min'),
            failed_at = CASE WHEN now() > tried_until THEN now() END
        WHERE id = $1 AND lease = $2";
    /// A server outage does not count as an attempt, so emails go out soon after it ends. Expired emails still fail.
    POSTPONED = "UPDATE mails
        SET last_error = $2, lease = NULL, next_attempt_at = now() + $3::float8 * interval '1 second',
            failed_at = CASE WHEN now() > tried_until THEN now() END
        WHERE lease = $1";
    RELEASED = "UPDATE mails SET lease = NULL, next_attempt_at = now() WHERE id = ANY ($1) AND lease = $2";
    FORGET = "DELETE FROM mails
        WHERE id = ANY (ARRAY(SELECT id FROM mails WHERE sent_at < now() - make_interval(days => $1)
                              UNION ALL SELECT id FROM mails WHERE failed_at < now() - make_interval(days => $1)
                              LIMIT 10000))";
    /// Includes expired emails: those of an outage had no attempt, and deferred ones had many.
    RESUME = "UPDATE mails SET next_attempt_at = now(), failed_at = NULL, tried_until = now() + interval '1 day'
        WHERE id = ANY (ARRAY(
            SELECT id FROM mails WHERE sent_at IS NULL AND failed_at IS NULL AND last_error IS NOT NULL
            UNION ALL SELECT id FROM mails WHERE failed_at IS NOT NULL AND (attempts = 0 OR attempts > 3))) AND lease IS NULL";
    /// An error without an attempt is an outage. A permanent error that is retried rejects the shop, and so do four
    /// deferrals that blame no address or mailbox. Those two count only for several recipients, with nothing sent since.
    OUTAGE = "SELECT max(last_error) AS error, bool_or(has_expired) AS has_expired FROM (
            SELECT user_id, attempts, last_error, false AS has_expired,
                CASE WHEN attempts = 0 THEN now() ELSE recorded_at END AS seen_at
            FROM mails WHERE sent_at IS NULL AND failed_at IS NULL AND last_error IS NOT NULL
            UNION ALL SELECT user_id, attempts, last_error, true, CASE WHEN attempts = 0 THEN failed_at ELSE recorded_at END
            FROM mails WHERE failed_at IS NOT NULL AND (attempts = 0 OR attempts > 3)
        ) AS unsent
        WHERE (attempts = 0 OR starts_with(last_error, 'permanent error') OR attempts > 3 AND last_error !~ ' 4[.][12][.]')
            AND seen_at > coalesce((SELECT max(sent_at) FROM mails WHERE sent_at IS NOT NULL), '-infinity')
        HAVING min(attempts) = 0 OR count(DISTINCT user_id) > 1";
    IS_USED = "SELECT (SELECT id FROM mails ORDER BY id LIMIT 1) IS NOT NULL";
    /// Each part uses its own index. The age ignores emails that the server has deferred.
    BACKLOG = "SELECT count(*) AS pending,
            coalesce(extract(epoch FROM now() - min(recorded_at) FILTER (WHERE attempts = 0)), 0)::float8 AS oldest_age_s,
            (SELECT count(*) FROM mails WHERE failed_at IS NOT NULL) AS failed
        FROM mails WHERE sent_at IS NULL AND failed_at IS NULL";
}

/// Queues emails in the open transaction, skipping any whose id is already in the table.
pub async fn record(tx: &Transaction, mails: &[Mail]) -> Result<(), Error> {
    if let Some(command) = recording(mails) {
        tx.run(&command).await?;
    }
    Ok(())
}

/// Returns the statement that [`record`] runs, to pipeline with a transaction's last ones; `None` if `mails` is empty.
pub fn recording(mails: &[Mail]) -> Option<Command<'_>> {
    (!mails.is_empty()).then(|| {
        Command::new(RECORD)
            .column(mails, |mail| mail.id)
            .column(mails, |mail| mail.user_id)
            .column(mails, |mail| mail.template)
            .column(mails, |mail| mail.language.as_str())
            .column(mails, |mail| mail.data.to_string())
    })
}

/// An email leased to this process, with the time it was queued.
pub(crate) struct Claimed {
    pub email: Due,
    pub recorded_at: DateTime<Utc>,
}

/// The emails that a sender takes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Class {
    All,
    Urgent,
    Reminders,
}

/// Returns whether an email other than a reminder has been due for longer than a poll takes.
pub(crate) async fn has_urgent(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_one(HAS_URGENT, &[]).await?.get(0))
}

/// Leases up to `limit` due emails under the id `lease`.
pub(crate) async fn claim(
    tx: &Transaction,
    class: Class,
    limit: i64,
    lease: Uuid,
    duration: Duration,
) -> Result<Vec<Claimed>, Error> {
    let claimed = |row: &Row| Claimed {
        email: Due {
            id: row.get("id"),
            user_id: row.get("user_id"),
            template: row.get("template"),
            language: Language::spoken(row.get("language")).unwrap_or_default(),
            data: row.get("data"),
        },
        recorded_at: row.get("recorded_at"),
    };
    let reminders = (class != Class::All).then_some(class == Class::Reminders);
    let rows = tx.query(CLAIM, &[&limit, &lease, &duration.as_secs_f64(), &reminders]).await?;
    Ok(rows.iter().map(claimed).collect())
}

/// Extends the lease on emails to `duration` from now.
pub(crate) async fn renew(tx: &Transaction, ids: &[Uuid], lease: Uuid, duration: Duration) -> Result<(), Error> {
    tx.execute(RENEW, &[&ids, &lease, &duration.as_secs_f64()]).await.map(drop)
}

/// Marks emails as sent. `additions` has further data for some of them, by id.
pub(crate) async fn sent(tx: &Transaction, ids: &[Uuid], lease: Uuid, additions: &Value) -> Result<(), Error> {
    tx.execute(SENT, &[&ids, &lease, additions]).await.map(drop)
}

/// Releases emails that are not ready, without counting an attempt.
pub(crate) async fn waiting(tx: &Transaction, ids: &[Uuid], lease: Uuid) -> Result<(), Error> {
    tx.execute(WAITING, &[&ids, &lease]).await.map(drop)
}

/// Deletes an email that has no recipient or is obsolete.
pub(crate) async fn void(tx: &Transaction, id: Uuid, lease: Uuid) -> Result<(), Error> {
    tx.execute(VOID, &[&id, &lease]).await.map(drop)
}

/// Marks an email as permanently failed.
pub(crate) async fn refused(tx: &Transaction, id: Uuid, lease: Uuid, reason: &str) -> Result<(), Error> {
    tx.execute(REFUSED, &[&id, &lease, &reason]).await.map(drop)
}

/// Schedules a retry after a temporary failure.
pub(crate) async fn deferred(tx: &Transaction, id: Uuid, lease: Uuid, reason: &str) -> Result<(), Error> {
    tx.execute(DEFERRED, &[&id, &lease, &reason]).await.map(drop)
}

/// Schedules a retry after the server has rejected the shop.
pub(crate) async fn held(tx: &Transaction, id: Uuid, lease: Uuid, reason: &str) -> Result<(), Error> {
    tx.execute(HELD, &[&id, &lease, &reason]).await.map(drop)
}

/// Postpones all emails still under this lease by `pause`, because the server is unavailable.
pub(crate) async fn postponed(tx: &Transaction, lease: Uuid, reason: &str, pause: Duration) -> Result<(), Error> {
    tx.execute(POSTPONED, &[&lease, &reason, &pause.as_secs_f64()]).await.map(drop)
}

/// Releases those of these emails that are still under this lease.
pub(crate) async fn released(tx: &Transaction, ids: &[Uuid], lease: Uuid) -> Result<(), Error> {
    tx.execute(RELEASED, &[&ids, &lease]).await.map(drop)
}

/// Deletes emails that were sent or failed more than `days` ago.
pub(crate) async fn forget(tx: &Transaction, days: i32) -> Result<(), Error> {
    while tx.execute(FORGET, &[&days]).await? > 0 {}
    Ok(())
}

/// Makes the emails due that wait after an error, because the shop has other mail settings now.
pub(crate) async fn resume(tx: &Transaction) -> Result<(), Error> {
    tx.execute(RESUME, &[]).await.map(drop)
}

/// Returns the server's error if it is unavailable or rejects the shop.
pub(crate) async fn outage(db: &Connection) -> Result<Option<String>, Error> {
    let Some(row) = db.query_opt(OUTAGE, &[]).await? else { return Ok(None) };
    let remedy = if row.get("has_expired") {
        "; to send expired emails, save the connection again or run `prost mail retry`"
    } else {
        ""
    };
    Ok(row.get::<_, Option<String>>("error").map(|error| error + remedy))
}

/// Returns whether the service has queued an email within the retention period.
pub async fn is_used(db: &Connection) -> Result<bool, Error> {
    Ok(db.query_one(IS_USED, &[]).await?.get(0))
}

/// Statistics of unsent emails.
pub(crate) struct Backlog {
    pub pending: i64,
    pub failed: i64,
    pub oldest_age_s: f64,
}

pub(crate) async fn backlog(db: &Connection) -> Result<Backlog, Error> {
    let row = db.query_one(BACKLOG, &[]).await?;
    Ok(Backlog { pending: row.get("pending"), failed: row.get("failed"), oldest_age_s: row.get("oldest_age_s") })
}
