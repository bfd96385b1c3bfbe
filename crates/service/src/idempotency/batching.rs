//! Idempotent batching: runs many callers' requests in one transaction, each at most once per key.

use std::collections::HashSet;
use std::sync::Arc;

use database::{Attempt, BatchResults, Batcher, BoxFuture, Database, Transaction};
use json::Json;
use serde::Serialize;
use serde::de::DeserializeOwned;
use uuid::Uuid;

use super::{CLAIM_FREE, INSERT, Operation, Response, Stored, keep, replay, write};
use crate::error::Error;

/// Batcher of idempotent requests. Each request is an [`Operation`] and its input.
pub type Requests<I, T> = Batcher<(Operation, I), T, Error>;

/// Idempotency state of one request in a batch.
enum KeyState<T> {
    /// Not seen before: runs in this batch.
    New,
    /// Has a stored response.
    Replayed(Result<T, Error>),
    /// A duplicate is in flight, or an expired record is in the way. The request is retried on its own, where it can wait
    /// for the lock and replace the record.
    InFlight,
}

/// Creates a batcher ([`Batcher`]) for requests with or without keys. Submitting fails with the errors of
/// [`write()`].
///
/// `effect` receives the inputs and returns one result for each, in order; `None` retries that request on its own. It
/// must change nothing for a request that it rejects, because the batch commits as a whole.
pub fn batcher<I, T, F>(database: Database, effect: F) -> Requests<I, T>
where
    I: Clone + Send + 'static,
    T: Serialize + DeserializeOwned + Send + 'static,
    F: for<'a> Fn(&'a Transaction, Vec<I>, Attempt) -> BoxFuture<'a, BatchResults<T, Error>> + Send + Sync + 'static,
{
    let effect = Arc::new(effect);
    Batcher::new(move |requests: Vec<(Operation, I)>, attempt| {
        let (database, effect) = (database.clone(), Arc::clone(&effect));
        Box::pin(async move {
            if attempt == Attempt::Alone {
                let mut responses = Vec::with_capacity(requests.len());
                for (operation, item) in requests {
                    let effect = Arc::clone(&effect);
                    let alone = write(&database, operation, move |tx| {
                        Box::pin(async move { only(effect(tx, vec![item], attempt).await?) })
                    });
                    responses.push(Some(alone.await));
                }
                return Ok(responses);
            }
            let (operations, items): (Vec<Operation>, Vec<I>) = requests.into_iter().unzip();
            if !operations.iter().any(Operation::is_keyed) {
                return database.write_opening(move |tx| Box::pin(split_if_lost(tx, effect(tx, items, attempt)))).await;
            }
            let each = async move |tx: &Transaction| each_once(tx, &operations, items, &*effect).await;
            database.write_opening(move |tx| Box::pin(split_if_lost(tx, Box::pin(async move { each(tx).await })))).await
        })
    })
}

/// Runs a batch. If it loses its connection before COMMIT, it had no effect. The error is then not reported as an
/// outage, so the batcher runs each request again, also those without a key.
async fn split_if_lost<T>(tx: &Transaction, batch: BoxFuture<'_, BatchResults<T, Error>>) -> BatchResults<T, Error> {
    batch
        .await
        .map_err(|error| if error.is_primary_lost() && tx.is_before_commit() { Error::internal(error) } else { error })
}

fn only<T>(responses: Vec<Option<Result<T, Error>>>) -> Result<T, Error> {
    responses.into_iter().flatten().next().unwrap_or_else(|| Err(database::Error::Ended.into()))
}

/// Batch version of [`super::once`]; never waits for a lock.
async fn each_once<I, T, F>(
    tx: &Transaction,
    operations: &[Operation],
    items: Vec<I>,
    effect: &F,
) -> BatchResults<T, Error>
where
    T: Serialize + DeserializeOwned + Send + 'static,
    F: for<'a> Fn(&'a Transaction, Vec<I>, Attempt) -> BoxFuture<'a, BatchResults<T, Error>>,
{
    let standings = standings(tx, operations).await?;
    let new = items.into_iter().zip(&standings).filter(|(_, standing)| matches!(standing, KeyState::New));
    let new: Vec<I> = new.map(|(item, _)| item).collect();
    let mut made = match new.as_slice() {
        [] => Vec::new(),
        _ => tx.before_more(effect(tx, new, Attempt::Together)).await?,
    }
    .into_iter();
    let mut responses = Vec::with_capacity(operations.len());
    let mut records = Vec::new();
    for (operation, standing) in operations.iter().zip(standings) {
        responses.push(match standing {
            KeyState::Replayed(response) => Some(response),
            KeyState::InFlight => None,
            KeyState::New => {
                let response = made.next().flatten().map(|response| response.map_err(|error| operation.sign(error)));
                if let Some(response) = &response {
                    records.extend(operation.record(response.as_ref().map(|value| value as &dyn Response))?);
                }
                response
            }
        });
    }
    keep(tx, INSERT, &records).await?;
    Ok(responses)
}

/// Opens the transaction, takes the locks that are free and looks up stored responses, in one round trip.
async fn standings<T: DeserializeOwned>(tx: &Transaction, operations: &[Operation]) -> Result<Vec<KeyState<T>>, Error> {
    let keyed = || operations.iter().filter_map(|operation| Some((operation.service, operation.keyed.as_ref()?)));
    let (ids, services): (Vec<Uuid>, Vec<&str>) = keyed().map(|(service, keyed)| (keyed.event_id, service)).unzip();
    let locks: Vec<i64> = keyed().map(|(_, keyed)| keyed.lock).collect();
    let mut rows = tx.open_with(CLAIM_FREE, &[&ids, &services, &locks]).await?.into_iter();
    let mut claimed = HashSet::new();
    let standing = |operation: &Operation| {
        let Some(keyed) = &operation.keyed else { return Ok(KeyState::New) };
        let row = rows.next().expect("a row for each key");
        Ok(match row.try_get::<_, Option<Json<Stored>>>("result").map_err(Error::internal)? {
            Some(Json(stored)) if row.get("is_kept") => KeyState::Replayed(replay(&stored, keyed).flatten()),
            // A key that occurs twice in a batch gets the lock twice, but must run only once.
            None if row.get("is_free") && claimed.insert(keyed.lock) => KeyState::New,
            Some(_) | None => KeyState::InFlight,
        })
    };
    operations.iter().map(standing).collect()
}
