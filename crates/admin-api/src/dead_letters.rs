//! Dead letter operations: list, show, replay and discard, with audit entries.

use std::collections::HashSet;

use chrono::{DateTime, Utc};
use database::audit::{self, Action, Operator, Outcome, Subject};
use messaging::TransportError;
use service::{Caller, Error, PageQuery, Permission, pagination};
use uuid::Uuid;

use crate::{Admin, DeadLetter, DeadLetterDetail, DeadLetterFilter, DeadLetters, Handled, Queue, Selection};

/// Maximum number of dead letters that one request with `all` handles.
const ROUND: usize = 200;
/// Maximum number of ids in one request.
const MAX_IDS: usize = 500;

/// Action to take on dead letters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dispose {
    /// Put them back into their queue.
    Replay,
    /// Delete them.
    Discard,
}

impl Admin {
    /// Returns a page of dead letters across the selected queues, oldest first.
    pub(crate) async fn list_dead_letters(
        &self,
        filter: &DeadLetterFilter,
        page: &PageQuery,
    ) -> Result<DeadLetters, Error> {
        let limit = usize::from(page.limit()?);
        let wanted = messaging::DeadLetterFilter { about: filter.about.clone(), until: None, after: page.after()? };
        let mut found = Vec::new();
        for queue in self.own_queues(filter.queue.as_deref())? {
            found.extend(self.transport.dead_letters(queue, &wanted, limit + 1).await.map_err(failed)?);
        }
        // The text search covers only the message, which does not contain the dead letter's own id.
        if let Some(id) = filter.about.as_deref().and_then(|about| about.parse().ok()) {
            found.extend(self.dead_letters_by_id(filter.queue.as_deref(), id, &wanted).await?);
        }
        found.sort_by_key(messaging::DeadLetter::place);
        found.dedup_by_key(|letter| letter.id);
        let next_cursor = match found.get(limit.saturating_sub(1)) {
            Some(last) if found.len() > limit => Some(pagination::encode(&last.place())?),
            _ => None,
        };
        let items = found.iter().take(limit).map(|letter| DeadLetter::of(self.service, letter)).collect();
        Ok(DeadLetters { items, next_cursor, total: self.dead(filter.queue.as_deref()).await? })
    }

    async fn dead_letters_by_id(
        &self,
        queue: Option<&str>,
        id: Uuid,
        wanted: &messaging::DeadLetterFilter,
    ) -> Result<Vec<messaging::DeadLetter>, Error> {
        let mut named = Vec::new();
        for queue in self.own_queues(queue)? {
            named.extend(self.transport.dead_letters_named(queue, &[id]).await.map_err(failed)?);
        }
        named.retain(|letter| wanted.after.is_none_or(|place| letter.place() > place));
        Ok(named)
    }

    /// Returns message counts for the service's queues.
    pub async fn backlogs(&self) -> Result<Vec<Queue>, Error> {
        let backlogs = self.transport.backlogs(self.service).await.map_err(failed)?;
        Ok(backlogs.into_iter().map(|backlog| Queue::of(self.service, backlog)).collect())
    }

    /// Counts the dead letters of one queue, or of all the service's queues.
    pub async fn dead(&self, queue: Option<&str>) -> Result<i64, Error> {
        let names: HashSet<String> = self.own_queues(queue)?.into_iter().map(|queue| queue.name()).collect();
        let backlogs = self.transport.backlogs(self.service).await.map_err(failed)?;
        Ok(backlogs.iter().filter(|backlog| names.contains(&backlog.queue)).map(|backlog| backlog.dead).sum())
    }

    /// Finds a dead letter by its own id or its event id, in any of the service's queues.
    pub async fn find_dead_letter(&self, caller: &Caller, id: Uuid) -> Result<Option<DeadLetterDetail>, Error> {
        caller.require(Permission::SystemRead)?;
        self.dead_letter_detail(None, id).await
    }

    pub(crate) async fn dead_letter_detail(
        &self,
        queue: Option<&str>,
        id: Uuid,
    ) -> Result<Option<DeadLetterDetail>, Error> {
        for queue in self.own_queues(queue)? {
            if let Some(found) =
                self.transport.dead_letters_named(queue, &[id]).await.map_err(failed)?.into_iter().next()
            {
                return Ok(Some(DeadLetterDetail {
                    letter: DeadLetter::of(self.service, &found),
                    envelope: json::from_str(&found.body).ok(),
                    body: found.body,
                }));
            }
        }
        Ok(None)
    }

    /// Replays or discards one batch: the dead letters named by id or, with `all`, up to [`ROUND`] of them.
    pub(crate) async fn dispose(
        &self,
        operator: &Operator,
        how: Dispose,
        selection: &Selection,
    ) -> Result<Handled, Error> {
        let until = selection.until.unwrap_or_else(Utc::now);
        let (letters, mut missing) = self.select(selection, until).await?;
        let mut more = letters.len() == ROUND && selection.all;
        let mut items = Vec::with_capacity(letters.len());
        if selection.dry_run {
            items.extend(letters.iter().map(|letter| DeadLetter::of(self.service, letter)));
        } else {
            let done = self.dispose_audited(operator, how, &letters).await?;
            for letter in letters {
                if done.contains(&letter.id) {
                    items.push(DeadLetter::of(self.service, &letter));
                } else {
                    missing.push(letter.id);
                }
            }
            // Report no more if this batch made no progress, so that the caller's loop ends.
            more = selection.all && !items.is_empty();
        }
        Ok(Handled { dry_run: selection.dry_run, items, missing, more, until })
    }

    /// Returns the selected dead letters, and the ids that matched none.
    async fn select(
        &self,
        selection: &Selection,
        until: DateTime<Utc>,
    ) -> Result<(Vec<messaging::DeadLetter>, Vec<Uuid>), Error> {
        let ids = match (&selection.ids, selection.all) {
            (Some(ids), false) if ids.len() <= MAX_IDS => Some(ids),
            (None, true) => None,
            (Some(_), false) => {
                return Err(Error::invalid("ids", "too_many", format!("at most {MAX_IDS} ids are allowed")));
            }
            _ => return Err(Error::invalid("ids", "invalid", "specify exactly one of ids and all")),
        };
        let mut letters = Vec::new();
        for queue in self.own_queues(selection.queue.as_deref())? {
            letters.extend(match ids {
                Some(ids) => self.transport.dead_letters_named(queue, ids).await.map_err(failed)?,
                None => {
                    let all = messaging::DeadLetterFilter { until: Some(until), ..Default::default() };
                    let room = ROUND.saturating_sub(letters.len());
                    self.transport.dead_letters(queue, &all, room).await.map_err(failed)?
                }
            });
            if ids.is_none() && letters.len() >= ROUND {
                break;
            }
        }
        let names: HashSet<Uuid> =
            letters.iter().flat_map(|letter| [Some(letter.id), letter.event_id]).flatten().collect();
        let missing = ids.into_iter().flatten().filter(|id| !names.contains(id)).copied().collect();
        Ok((letters, missing))
    }

    /// Writes audit entries, performs the action, then completes them. An interrupted action stays `begun`.
    async fn dispose_audited(
        &self,
        operator: &Operator,
        how: Dispose,
        letters: &[messaging::DeadLetter],
    ) -> Result<HashSet<Uuid>, Error> {
        let action = match how {
            Dispose::Replay => Action::named("dead_letter.replay"),
            Dispose::Discard => Action::named("dead_letter.discard"),
        };
        let mut all_done = HashSet::new();
        for queue in self.own_queues(None)? {
            let of_queue: Vec<&messaging::DeadLetter> =
                letters.iter().filter(|letter| letter.queue == queue.name()).collect();
            if of_queue.is_empty() {
                continue;
            }
            let ids: Vec<Uuid> = of_queue.iter().map(|letter| letter.id).collect();
            let subjects: Vec<Subject> = of_queue.into_iter().map(subject).collect();
            let db = self.database.write_autocommit().await?;
            let acts = audit::record(&db, operator, action, &subjects, Outcome::Begun).await?;
            drop(db); // the broker takes its time
            let done = match how {
                Dispose::Replay => self.transport.replay_dead_letters(queue, &ids).await,
                Dispose::Discard => self.transport.discard_dead_letters(queue, &ids).await,
            }
            .map_err(failed)?;
            let db = self.database.write_autocommit().await?;
            audit::complete(&db, &acts, &done).await?;
            tracing::info!(
                queue = queue.name(),
                actor = operator.actor,
                action = action.as_str(),
                letters = done.len(),
                "an admin replayed or discarded dead letters"
            );
            all_done.extend(done);
        }
        Ok(all_done)
    }
}

fn subject(letter: &messaging::DeadLetter) -> Subject {
    Subject {
        id: letter.id,
        queue: Some(letter.queue.clone()),
        event_id: letter.event_id,
        event_type: letter.event_type.clone(),
        correlation_id: letter.correlation_id,
    }
}

pub(crate) fn failed(error: TransportError) -> Error {
    match error {
        TransportError::Database(error) => error.into(),
        error @ (TransportError::Rabbit(_) | TransportError::Publish(_)) => Error::unavailable(error),
    }
}
