//! Lookup of stored idempotent responses outside a transaction.

use database::{Database, Lookup};
use serde::de::DeserializeOwned;

use super::{Operation, RecordKey, Stored, find_each, replay};
use crate::error::Error;

/// Looks up stored responses for operations that call another service before their transaction, so that a retry is
/// replayed even while that service is down.
pub struct StoredResponses(Lookup<RecordKey, Stored, Error>);

impl StoredResponses {
    /// Creates a lookup on this database.
    pub fn new(database: Database) -> StoredResponses {
        StoredResponses(Lookup::new(database, |db, keys| Box::pin(find_each(db, keys))))
    }

    /// Returns the stored response, if any. Unlike [`super::write`], it does not wait for an in-flight request.
    ///
    /// Errors: as [`super::write`]; the inner result is the stored response.
    pub async fn to<T: DeserializeOwned>(&self, operation: &Operation) -> Result<Option<Result<T, Error>>, Error> {
        let Some(keyed) = &operation.keyed else { return Ok(None) };
        let stored = self.0.find((keyed.event_id, operation.service)).await?;
        stored.map(|stored| replay(&stored, keyed)).transpose()
    }
}
