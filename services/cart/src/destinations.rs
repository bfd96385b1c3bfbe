//! In-memory cache of the shipping zones, which every checkout needs and which rarely change.

use std::sync::{Arc, PoisonError, RwLock};

use database::Connection;
use service::Error;
use uuid::Uuid;

use crate::repository::destinations::{self, Revision};

/// The shipping zones that this process read last. Callers pass the current revision, so stale zones are never used.
#[derive(Default)]
pub struct DestinationCache(RwLock<Arc<Revision>>);

impl DestinationCache {
    /// Returns the shipping zones of `revision`, reloading them on a cache miss. A reload may return a newer revision.
    pub async fn at(&self, db: &Connection, revision: Option<Uuid>) -> Result<Arc<Revision>, Error> {
        let known = Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner));
        if known.id == revision {
            return Ok(known);
        }
        let read = Arc::new(destinations::read(db).await?);
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = Arc::clone(&read);
        Ok(read)
    }
}
