//! Batched lookups: concurrent reads by key share one query.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;

use crate::batcher::Kind;
use crate::{Batcher, BoxFuture, Connection, Database, Failure};

/// Finds values by key, using a [`Batcher`] to combine concurrent lookups into one statement. Cheap to clone.
///
/// Invariant: a read starts after all of its callers have submitted their keys, so each caller sees everything
/// committed before its call. When the last caller is dropped, the statement is cancelled in the server.
#[derive(Clone)]
pub struct Lookup<K, V, E>(Batcher<K, Option<V>, E>);

impl<K, V, E> Lookup<K, V, E>
where
    K: Copy + Ord + Hash + Send + Sync + 'static,
    V: Clone + Send + 'static,
    E: Failure,
{
    /// Creates a lookup. `read` receives distinct keys and omits those that do not exist.
    ///
    /// The server replans a statement with an array parameter on every call. Many keys share that cost, but `read`
    /// should use a separate statement for a single key.
    pub fn new<F>(database: Database, read: F) -> Self
    where
        F: for<'a> Fn(&'a Connection, &'a [K]) -> BoxFuture<'a, Result<HashMap<K, V>, E>> + Send + Sync + 'static,
    {
        let read = Arc::new(read);
        Lookup(Batcher::of(Kind::Read, move |keys: Vec<K>, _| {
            let (database, read) = (database.clone(), Arc::clone(&read));
            Box::pin(async move {
                let mut distinct = keys.clone();
                distinct.sort_unstable();
                distinct.dedup();
                let found = read(&database.read().await?, &distinct).await?;
                Ok(keys.iter().map(|key| Some(Ok(found.get(key).cloned()))).collect())
            })
        }))
    }

    /// Returns the value for `key`, if it exists. This takes a connection from the pool, so do not call it while
    /// holding one.
    ///
    /// Errors: see [`Batcher::submit`].
    pub async fn find(&self, key: K) -> Result<Option<V>, E> {
        self.0.submit(key).await
    }
}
