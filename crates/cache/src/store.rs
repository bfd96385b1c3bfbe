//! The in-process entries of a cache. Their types are erased, because moka takes seconds to compile for each one.

use std::any::Any;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

/// A value or an error.
pub type Stored = Arc<dyn Any + Send + Sync>;

type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// Entries by name, bounded by count and age.
pub struct Store(moka::future::Cache<String, Stored>);

impl Store {
    pub fn new(max_entries: u64, max_age: Duration) -> Store {
        Store(moka::future::Cache::builder().max_capacity(max_entries).time_to_live(max_age).build())
    }

    pub fn get<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Option<Stored>> {
        Box::pin(self.0.get(name))
    }

    pub fn insert(&self, name: String, value: Stored) -> BoxFuture<'_, ()> {
        Box::pin(self.0.insert(name, value))
    }

    /// Runs `load` on a miss. Concurrent callers share one load, and its error.
    pub fn get_or_load<'a>(
        &'a self,
        name: &'a str,
        load: BoxFuture<'a, Result<Stored, Stored>>,
    ) -> BoxFuture<'a, Result<Stored, Stored>> {
        Box::pin(async move { self.0.try_get_with_by_ref(name, load).await.map_err(Arc::unwrap_or_clone) })
    }
}
