//! Event consumer: archives events, merges them into facts and updates the reports.

use std::sync::Arc;
use std::time::Duration;

use chrono_tz::Tz;
use database::Transaction;
use events::Envelope;
use messaging::{Handler, HandlerError};
use service::async_methods;

use crate::changes::BatchChanges;
use crate::facts::{self, CartFacts, OrderFacts, Tally};
use crate::repository::{self, Known};

/// Pause after a batch, per event in it, so that many small transactions do not take CPU from a busy shop's orders.
const REST_PER_EVENT: Duration = Duration::from_millis(150);
const MIN_REST: Duration = Duration::from_millis(250);
/// Reports and webhooks may lag by this much.
const MAX_REST: Duration = Duration::from_secs(1);

/// Event handler that archives events and updates the reports. Reports are exact: its idempotency record is in the same
/// transaction, and an event repeated under a new id is merged.
pub(crate) struct Recorder {
    pub others: Vec<Arc<dyn Handler>>,
}

#[async_methods]
impl Handler for Recorder {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let decoded = BatchChanges::read(batch)?;
        repository::archive(tx, batch).await?;
        for other in &self.others {
            other.handle(tx, batch).await?;
        }
        Ok(record(tx, decoded).await?)
    }

    fn rest(&self, handled: usize) -> Duration {
        (REST_PER_EVENT * u32::try_from(handled).unwrap_or(u32::MAX)).clamp(MIN_REST, MAX_REST)
    }
}

/// Why the reports could not be updated.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RecordError {
    #[error(transparent)]
    Database(#[from] database::Error),
    #[error("the state of an order or a cart cannot be read: {0}; rebuild the reports")]
    State(#[from] serde_json::Error),
}

impl From<RecordError> for HandlerError {
    fn from(error: RecordError) -> Self {
        match error {
            RecordError::Database(error) => error.into(),
            RecordError::State(_) => HandlerError::Retry(error.to_string()),
        }
    }
}

/// Updates the facts and reports of all active generations. Holds the writer lock, so the facts cannot change between
/// read and write.
pub(crate) async fn record(tx: &Transaction, decoded: BatchChanges) -> Result<(), RecordError> {
    let ids = decoded.ids();
    if ids.is_empty() {
        return Ok(());
    }
    let (generations, known) = repository::lock_and_load(tx, &ids).await?;
    for (generation, zone) in generations.growing() {
        merge(tx, generation, zone, &known, decoded.clone()).await?;
    }
    Ok(())
}

/// Updates one generation. `known` holds the stored facts of the affected orders and carts.
pub(crate) async fn merge(
    tx: &Transaction,
    generation: i32,
    zone: Tz,
    known: &Known,
    decoded: BatchChanges,
) -> Result<(), RecordError> {
    let (mut tally, mut changed) = (Tally::default(), Vec::new());
    let known = |id| known.get(&(generation, id)).map(String::as_str);
    for (id, changes) in decoded.orders {
        let state = facts::merge::<OrderFacts>(known(id), changes, zone, &mut tally)?;
        changed.extend(state.map(|state| (id, state)));
    }
    for (id, changes) in decoded.carts {
        let state = facts::merge::<CartFacts>(known(id), changes, zone, &mut tally)?;
        changed.extend(state.map(|state| (id, state)));
    }
    Ok(repository::store(tx, generation, &changed, &tally).await?)
}
