//! Audit log: records which operator did what to this service's dead letters, unsent events and other objects.
//!
//! An action inside the service's database is logged in the same transaction. An action on a broker is logged as begun
//! beforehand and completed afterwards. An entry that stays begun was interrupted, and its action may have taken
//! effect.

use chrono::{DateTime, Utc};
use domain::CorrelationId;
use uuid::Uuid;

use crate::{BoxFuture, Connection, Error, Transaction};

/// Name of an audited action as stored in the audit log, e.g. `outbox.retry`.
///
/// The module that implements an action declares its name. A CHECK constraint on the table lists the names that the
/// service may record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Action(&'static str);

impl Action {
    /// Creates the action with this name.
    pub const fn named(name: &'static str) -> Action {
        Action(name)
    }

    /// Returns the name as stored.
    pub fn as_str(self) -> &'static str {
        self.0
    }
}

/// Outcome of an audited action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, domain::Named)]
pub enum Outcome {
    /// In progress, or interrupted.
    Begun,
    /// The action took effect.
    Done,
    /// The subject no longer existed, because a concurrent action handled it first.
    Missing,
}

/// The actor and reason to record in an audit entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operator {
    /// The admin or shell user, e.g. `user:0199…` or `shell:root`.
    pub actor: String,
    /// The reason given, for actions that ask for one.
    pub reason: Option<String>,
}

impl Operator {
    /// Returns the same actor with this reason.
    pub fn because(self, reason: impl Into<Option<String>>) -> Operator {
        Operator { reason: reason.into(), ..self }
    }

    /// Records an action that this transaction carries out.
    pub fn record<'a>(
        &'a self,
        tx: &'a Transaction,
        action: Action,
        subject: Subject,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move { record(tx, self, action, &[subject], Outcome::Done).await.map(drop) })
    }
}

/// The object of an audited action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subject {
    /// Id of the dead letter, the event, or the service's row.
    pub id: Uuid,
    /// The queue, if the subject is a dead letter.
    pub queue: Option<String>,
    /// Id of the related event, if there is one.
    pub event_id: Option<Uuid>,
    /// Type of the related event.
    pub event_type: Option<String>,
    /// The saga that the subject belongs to. An order's audit entries are found by this id.
    pub correlation_id: Option<Uuid>,
}

impl Subject {
    /// Creates a subject that is neither a message nor part of a saga.
    pub fn new(id: Uuid) -> Subject {
        Subject { id, queue: None, event_id: None, event_type: None, correlation_id: None }
    }

    /// Creates a subject that is part of a saga.
    pub fn of_saga(id: Uuid, correlation_id: CorrelationId) -> Subject {
        Subject { correlation_id: Some(correlation_id.uuid()), ..Subject::new(id) }
    }
}

/// An entry of the audit log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// Id of the entry. Ids are time-ordered.
    pub id: Uuid,
    /// Time of the action.
    pub acted_at: DateTime<Utc>,
    /// The admin or shell user who performed the action.
    pub actor: String,
    /// Name of the action, e.g. `dead_letter.replay`.
    pub action: String,
    /// The object of the action.
    pub subject: Subject,
    /// The reason that the actor gave.
    pub reason: Option<String>,
    /// The outcome: `begun`, `done` or `missing`.
    pub outcome: String,
}

crate::statements! {
    RECORD = "INSERT INTO operator_acts
            (id, actor, action, subject_id, queue, event_id, event_type, correlation_id, reason, outcome)
        SELECT id, $2, $3, subject_id, queue, event_id, event_type, correlation_id, $9, $10
        FROM unnest($1::uuid[], $4::uuid[], $5::text[], $6::uuid[], $7::text[], $8::uuid[])
            AS act (id, subject_id, queue, event_id, event_type, correlation_id)";
    COMPLETE = "UPDATE operator_acts
        SET outcome = CASE WHEN subject_id = ANY ($2) THEN 'done' ELSE 'missing' END
        WHERE id = ANY ($1)";
    LIST = "SELECT id, acted_at, actor, action, subject_id, queue, event_id, event_type, correlation_id, reason, outcome
        FROM operator_acts
        WHERE $1::uuid IS NULL OR id < $1
        ORDER BY id DESC LIMIT $2";
    /// Filters by index first and sorts afterwards. A newest-first scan would read the whole log when few entries
    /// match.
    LIST_ABOUT = "WITH found AS MATERIALIZED (
            SELECT id, acted_at, actor, action, subject_id, queue, event_id, event_type, correlation_id, reason, outcome
            FROM operator_acts WHERE subject_id = $3 OR event_id = $3 OR correlation_id = $3)
        SELECT * FROM found WHERE $1::uuid IS NULL OR id < $1
        ORDER BY id DESC LIMIT $2";
}

/// Records one audit entry for each subject. Returns the entry ids, for [`complete`].
pub fn record<'a>(
    tx: &'a Transaction,
    operator: &'a Operator,
    action: Action,
    subjects: &'a [Subject],
    outcome: Outcome,
) -> BoxFuture<'a, Result<Vec<Uuid>, Error>> {
    Box::pin(async move {
        let ids: Vec<Uuid> = subjects.iter().map(|_| Uuid::now_v7()).collect();
        let about: Vec<Uuid> = subjects.iter().map(|subject| subject.id).collect();
        let queues: Vec<Option<&str>> = subjects.iter().map(|subject| subject.queue.as_deref()).collect();
        let events: Vec<Option<Uuid>> = subjects.iter().map(|subject| subject.event_id).collect();
        let types: Vec<Option<&str>> = subjects.iter().map(|subject| subject.event_type.as_deref()).collect();
        let sagas: Vec<Option<Uuid>> = subjects.iter().map(|subject| subject.correlation_id).collect();
        let (Operator { actor, reason }, action, outcome) = (operator, action.as_str(), outcome.as_str());
        tx.execute(RECORD, &[&ids, actor, &action, &about, &queues, &events, &types, &sagas, reason, &outcome]).await?;
        Ok(ids)
    })
}

/// Completes begun entries: marks them done if their subject is in `done`, and missing otherwise.
pub async fn complete(tx: &Transaction, acts: &[Uuid], done: &[Uuid]) -> Result<(), Error> {
    tx.execute(COMPLETE, &[&acts, &done]).await?;
    Ok(())
}

/// Lists audit entries older than the entry `before`, newest first. `about` filters by subject, event or saga id.
pub async fn list(db: &Connection, about: Option<Uuid>, before: Option<Uuid>, limit: i64) -> Result<Vec<Entry>, Error> {
    let rows = match about {
        None => db.query(LIST, &[&before, &limit]).await?,
        Some(about) => db.query(LIST_ABOUT, &[&before, &limit, &about]).await?,
    };
    Ok(rows
        .iter()
        .map(|row| Entry {
            id: row.get("id"),
            acted_at: row.get("acted_at"),
            actor: row.get("actor"),
            action: row.get("action"),
            subject: Subject {
                id: row.get("subject_id"),
                queue: row.get("queue"),
                event_id: row.get("event_id"),
                event_type: row.get("event_type"),
                correlation_id: row.get("correlation_id"),
            },
            reason: row.get("reason"),
            outcome: row.get("outcome"),
        })
        .collect())
}
