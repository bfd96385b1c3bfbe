//! Batched lookups: concurrent reads by key share one query.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;

use crate::batcher::Kind;
use crate::{Batcher, BoxFuture, Connection, Database, Failure};

/// A caller with more keys gets its own read. This bounds a batch, and keeps large reads from delaying small ones.
const MAX_BATCHED_KEYS: usize = 5;

/// Finds values by key, using a [`Batcher`] to combine concurrent lookups into one statement. Cheap to clone.
///
/// Invariant: a read starts after all of its callers have submitted their keys, so each caller sees everything
/// committed before its call. When the last caller is dropped, the statement is cancelled in the server.
#[derive(Clone)]
pub struct Lookup<K, V, E>(Batcher<Vec<K>, Vec<V>, E>);

impl<K, V, E> Lookup<K, V, E>
where
    K: Copy + Ord + Hash + Send + Sync + 'static,
    V: Clone + Send + 'static,
    E: Failure,
{
    /// Creates a lookup. `read` receives distinct keys and omits those that do not exist. Its connection comes from
    /// [`Database::read_by_keys`].
    pub fn new<F>(database: Database, read: F) -> Self
    where
        F: for<'a> Fn(&'a Connection, &'a [K]) -> BoxFuture<'a, Result<HashMap<K, V>, E>> + Send + Sync + 'static,
    {
        let read = Arc::new(read);
        Lookup(Batcher::of(Kind::Read, move |requests: Vec<Vec<K>>, _| {
            let (database, read) = (database.clone(), Arc::clone(&read));
            Box::pin(async move {
                let found = read(&database.read_by_keys().await?, &distinct(requests.concat())).await?;
                let values = |keys: &[K]| keys.iter().filter_map(|key| found.get(key).cloned()).collect();
                Ok(requests.iter().map(|keys| Some(Ok(values(keys)))).collect())
            })
        }))
    }

    /// Returns the value for `key`, if it exists. This takes a connection from the pool, so do not call it while
    /// holding one.
    ///
    /// Errors: see [`Batcher::submit`].
    pub async fn find(&self, key: K) -> Result<Option<V>, E> {
        Ok(self.0.submit(vec![key]).await?.pop())
    }

    /// Like [`Lookup::find`], for several keys. The values come from one read, sorted by key and without duplicates.
    pub async fn find_each(&self, keys: &[K]) -> Result<Vec<V>, E> {
        let keys = distinct(keys.to_vec());
        if keys.len() > MAX_BATCHED_KEYS { self.0.run_alone(keys).await } else { self.0.submit(keys).await }
    }
}

fn distinct<K: Ord>(mut keys: Vec<K>) -> Vec<K> {
    keys.sort_unstable();
    keys.dedup();
    keys
}
