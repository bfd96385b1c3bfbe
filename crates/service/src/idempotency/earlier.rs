//! Answers of earlier runs, looked for outside of a transaction.

use database::{Database, Lookup};
use serde::de::DeserializeOwned;

use super::{Operation, RecordKey, Stored, find_each, replay};
use crate::error::Error;

/// For operations that ask another service before their transaction, so that a repetition is answered even while that
/// service is away.
pub struct EarlierAnswers(Lookup<RecordKey, Stored, Error>);

impl EarlierAnswers {
    /// Those that are kept in this database.
    pub fn new(database: Database) -> EarlierAnswers {
        EarlierAnswers(Lookup::new(database, |db, keys| Box::pin(find_each(db, keys))))
    }

    /// The answer of an earlier run, if there is one. Does not wait for a run in flight: [`super::write`] does.
    ///
    /// Errors: as [`super::write`]; the inner result is the answer.
    pub async fn to<T: DeserializeOwned>(&self, operation: &Operation) -> Result<Option<Result<T, Error>>, Error> {
        let Some(keyed) = &operation.keyed else { return Ok(None) };
        let stored = self.0.find((keyed.event_id, operation.service)).await?;
        stored.map(|stored| replay(&stored, keyed)).transpose()
    }
}
