//! Online rebuild of the reports from the event archive.
//!
//! A new generation of facts and reports is built beside the one being served, one archive page per transaction.
//! Meanwhile consumers write new events to both. Merging is commutative and idempotent, so the new generation is exact
//! once the archive has been read, and it then replaces the old one. A cancelled or crashed rebuild leaves the old
//! generation in place.

use analytics_client::Rebuild;
use chrono_tz::Tz;
use database::audit::{Action, Operator, Subject};
use database::{Database, Transaction};
use domain::EventId;
use events::{DecodeError, Envelope};
use uuid::Uuid;

use crate::Analytics;
use crate::changes::BatchChanges;
use crate::consumers::{RecordError, merge};
use crate::repository::{self, Generations};

/// Number of events held in memory at a time.
const PAGE: i64 = 2000;
const REBUILD_REPORTS: Action = Action::named("reports.rebuild");

/// Why a rebuild failed. The existing reports are unchanged.
#[derive(Debug, thiserror::Error)]
pub enum RebuildError {
    /// The database failed.
    #[error(transparent)]
    Database(#[from] database::Error),
    /// This release cannot read an archived event.
    #[error("an archived event cannot be read: {0}")]
    Event(#[from] DecodeError),
    /// Stored facts could not be serialised or parsed.
    #[error("cannot read or write order and cart facts: {0}")]
    State(serde_json::Error),
}

impl From<RecordError> for RebuildError {
    fn from(error: RecordError) -> Self {
        match error {
            RecordError::Database(error) => RebuildError::Database(error),
            RecordError::State(error) => RebuildError::State(error),
        }
    }
}

/// Result of a rebuild.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Rebuilt {
    /// The new reports are being served.
    Shown,
    /// Cancelled or replaced by another rebuild; the old reports remain.
    GivenUp,
}

/// Whether to continue a rebuild after a page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Next {
    /// Continue with the next page.
    Go,
    /// Cancel the rebuild.
    Stop,
}

impl Analytics {
    /// Rebuilds the reports. Calls `on_progress` after each page; its result decides whether to continue.
    pub async fn rebuild(
        &self,
        actor: String,
        mut on_progress: impl FnMut(Rebuild) -> Next,
    ) -> Result<Rebuilt, RebuildError> {
        let database = &self.database;
        let begun = database.write(move |tx| Box::pin(async move { begin(tx, &actor, None).await })).await?;
        if on_progress(shown(&begun)) == Next::Stop {
            stop(database, begun.building).await?;
        }
        continue_with(database, begun, on_progress).await
    }
}

/// Starts a generation and records the actor in the audit log. Without `zone`, it keeps the latest time zone.
pub(crate) async fn begin(tx: &Transaction, actor: &str, zone: Option<Tz>) -> Result<Generations, database::Error> {
    let begun = repository::begin_generation(tx, actor, zone).await?;
    let subject = Subject::new(Uuid::now_v7());
    let operator = Operator { actor: actor.to_owned(), reason: None };
    operator.record(tx, REBUILD_REPORTS, subject).await?;
    Ok(begun)
}

/// Cancels the build of `generation`, or of any generation if `None`. Returns whether one was cancelled.
pub(crate) async fn stop(database: &Database, generation: Option<i32>) -> Result<bool, database::Error> {
    database.write(move |tx| Box::pin(async move { repository::give_up(tx, generation).await })).await
}

/// Builds a started generation, switches to it and deletes obsolete generations.
pub(crate) async fn continue_with(
    database: &Database,
    begun: Generations,
    mut on_progress: impl FnMut(Rebuild) -> Next,
) -> Result<Rebuilt, RebuildError> {
    let Some(generation) = begun.building else { return Ok(Rebuilt::GivenUp) };
    let built = build(database, generation, &mut on_progress).await;
    if built.is_err() {
        stop(database, Some(generation)).await?;
    }
    repository::prune(database).await?;
    built
}

async fn build(
    database: &Database,
    generation: i32,
    on_progress: &mut impl FnMut(Rebuild) -> Next,
) -> Result<Rebuilt, RebuildError> {
    let mut after = EventId(Uuid::nil());
    loop {
        let page = database.write(move |tx| Box::pin(async move { read_page(tx, generation, after).await })).await?;
        match page {
            Page::GivenUp => return Ok(Rebuilt::GivenUp),
            Page::Read(last, state) => {
                after = last;
                if on_progress(shown(&state)) == Next::Stop {
                    stop(database, Some(generation)).await?;
                }
            }
            Page::End => break,
        }
    }
    let is_shown = database.write(move |tx| Box::pin(async move { repository::show(tx, generation).await })).await?;
    Ok(if is_shown { Rebuilt::Shown } else { Rebuilt::GivenUp })
}

enum Page {
    /// Read up to this event.
    Read(EventId, Generations),
    /// End of the archive.
    End,
    /// The generation was cancelled or replaced.
    GivenUp,
}

/// Reads a page of the archive into a generation.
async fn read_page(tx: &Transaction, generation: i32, after: EventId) -> Result<Page, RebuildError> {
    let page = repository::read_archive(tx, after, PAGE).await?;
    let Some(last) = page.last().map(|archived| archived.event_id) else { return Ok(Page::End) };
    let envelopes: Result<Vec<Envelope>, _> =
        page.iter().map(|archived| Envelope::parse(archived.envelope.as_bytes())).collect();
    let decoded = BatchChanges::read(&envelopes?)?;
    let (generations, known) = repository::lock_and_load(tx, &decoded.ids()).await?;
    if generations.building != Some(generation) {
        return Ok(Page::GivenUp);
    }
    merge(tx, generation, generations.building_zone, &known, decoded).await?;
    let read = i64::try_from(page.len()).unwrap_or(PAGE);
    repository::move_on(tx, generation, read).await?;
    Ok(Page::Read(last, Generations { done: generations.done + read, ..generations }))
}

/// Converts the rebuild state to its API type.
pub(crate) fn shown(generations: &Generations) -> Rebuild {
    Rebuild {
        running: generations.building.is_some(),
        events_read: generations.done,
        events: generations.wanted,
        actor: generations.actor.clone(),
        began_at: generations.began_at,
        moved_at: generations.moved_at,
    }
}
