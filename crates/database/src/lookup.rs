//! One read for many callers, each of whom wants one thing by its key.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;

use crate::gathering::Kind;
use crate::{BoxFuture, Connection, Database, Failure, Gathering};

/// Finds things by their keys; under load many with one statement, as a [`Gathering`] does. Cheap to clone.
///
/// Invariant: a read begins after all of its callers have asked, so each sees whatever was committed before it asked.
/// When the last of them has gone, the statement is ended in the server.
#[derive(Clone)]
pub struct Lookup<K, V, E>(Gathering<K, Option<V>, E>);

impl<K, V, E> Lookup<K, V, E>
where
    K: Copy + Ord + Hash + Send + Sync + 'static,
    V: Clone + Send + 'static,
    E: Failure,
{
    /// `read` is given each key once, and leaves out what does not exist.
    ///
    /// The server plans a statement over an array anew for each call. Many keys share that; a single one is better off with a
    /// statement of its own.
    pub fn new<F>(database: Database, read: F) -> Self
    where
        F: for<'a> Fn(&'a Connection, &'a [K]) -> BoxFuture<'a, Result<HashMap<K, V>, E>> + Send + Sync + 'static,
    {
        let read = Arc::new(read);
        Lookup(Gathering::of(Kind::Read, move |keys: Vec<K>, _| {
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

    /// What has this key. Takes a connection of its own: not for whoever holds one.
    ///
    /// Errors: as [`Gathering::ask`].
    pub async fn find(&self, key: K) -> Result<Option<V>, E> {
        self.0.ask(key).await
    }
}
