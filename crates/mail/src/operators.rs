//! Admin operations on queued emails: list and retry.

use chrono::{DateTime, Utc};
use database::audit::{self, Action, Operator, Outcome, Subject};
use database::{Connection, Error, Row, Transaction};
use domain::UserId;
use serde::Serialize;
use uuid::Uuid;

const SEND_AGAIN: Action = Action::named("mail.retry");

/// Filter for listing emails.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct EmailFilter {
    /// Only emails with this status.
    pub status: Option<EmailStatus>,
    /// Only emails with this id, to this user, or whose data contains this id (e.g. an order's).
    pub about: Option<Uuid>,
}

/// Delivery status of an email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum EmailStatus {
    /// Waiting for its next attempt.
    Pending,
    /// Failed permanently; an admin can retry it.
    Failed,
    /// Accepted by the mail server.
    Sent,
}

/// An email in a listing. The address is not stored; it is looked up from the account at send time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Email {
    /// Id of the email.
    pub id: Uuid,
    /// The recipient.
    pub user_id: UserId,
    /// Template name.
    pub template: String,
    /// Language of the template.
    pub language: String,
    /// Delivery status.
    pub status: EmailStatus,
    /// When the email was queued.
    pub recorded_at: DateTime<Utc>,
    /// Number of delivery attempts.
    pub attempts: i32,
    /// Error of the last attempt.
    pub last_error: Option<String>,
}

database::statements! {
    LIST = "SELECT id, user_id, template, language, recorded_at, attempts, last_error, sent_at, failed_at FROM mails
        WHERE ($1::text IS NULL
               OR $1 = CASE WHEN sent_at IS NOT NULL THEN 'sent' WHEN failed_at IS NOT NULL THEN 'failed' ELSE 'pending' END)
          AND ($2::uuid IS NULL OR id = $2 OR user_id = $2 OR strpos(data::text, $2::text) > 0)
        ORDER BY recorded_at DESC, id LIMIT $3";
    RETRY = "UPDATE mails
        SET failed_at = NULL, attempts = 0, next_attempt_at = now(), tried_until = now() + interval '1 day', lease = NULL
        WHERE failed_at IS NOT NULL AND ($1::uuid[] IS NULL OR id = ANY ($1)) RETURNING id";
}

/// Lists emails, newest first.
pub async fn list(db: &Connection, filter: &EmailFilter, limit: i64) -> Result<Vec<Email>, Error> {
    let status = filter.status.map(EmailStatus::as_str);
    Ok(db.query(LIST, &[&status, &filter.about, &limit]).await?.iter().map(email).collect())
}

fn email(row: &Row) -> Email {
    let is_there = |column: &str| row.get::<_, Option<DateTime<Utc>>>(column).is_some();
    Email {
        id: row.get("id"),
        user_id: row.get("user_id"),
        template: row.get("template"),
        language: row.get("language"),
        status: match (is_there("sent_at"), is_there("failed_at")) {
            (true, _) => EmailStatus::Sent,
            (false, true) => EmailStatus::Failed,
            (false, false) => EmailStatus::Pending,
        },
        recorded_at: row.get("recorded_at"),
        attempts: row.get("attempts"),
        last_error: row.get("last_error"),
    }
}

/// Requeues the given failed emails (all if `ids` is `None`) for another day of attempts, and writes audit entries.
/// Returns the ids of those requeued.
pub async fn retry(tx: &Transaction, operator: &Operator, ids: Option<&[Uuid]>) -> Result<Vec<Uuid>, Error> {
    let retried: Vec<Uuid> = tx.query(RETRY, &[&ids]).await?.iter().map(|row| row.get("id")).collect();
    if !retried.is_empty() {
        let subjects: Vec<Subject> = retried.iter().copied().map(Subject::new).collect();
        audit::record(tx, operator, SEND_AGAIN, &subjects, Outcome::Done).await?;
    }
    Ok(retried)
}
