//! Typed, bounded cache of values, keyed by their key and the version of their tags.

use std::any::Any;
use std::collections::HashMap;
use std::fmt::Display;
use std::hash::Hash;
use std::marker::PhantomData;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::backend::Backend;
use crate::{Tag, Version};

/// Size and age limits of a cache.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of values kept in this process.
    pub values: u64,
    /// Maximum age of a value. It only matters for changes that bypass the service, e.g. manual edits in psql.
    pub age: Duration,
}

/// Read-through cache for values of one type. Keys that differ must display differently.
pub struct Cache<K, V> {
    name: &'static str,
    backend: Backend,
    age: Duration,
    values: Values,
    types: PhantomData<fn(K) -> V>,
}

impl<K, V> Cache<K, V>
where
    K: Clone + Eq + Hash + Display + Send + Sync + 'static,
    V: Serialize + DeserializeOwned + Send + Sync + 'static,
{
    /// Creates an empty cache. `name` identifies it in Redis keys and in metrics.
    pub fn new(name: &'static str, backend: &Backend, limits: Limits) -> Cache<K, V> {
        let age = backend.age(limits.age);
        let values = Values::new(limits.values, age);
        Cache { name, backend: backend.clone(), age, values, types: PhantomData }
    }

    /// Returns the value for `key`, which depends on `tags`, and calls `load` on a miss. Concurrent callers for the
    /// same key and version share one load.
    ///
    /// Errors: those of `load`. They are not cached. All loads of one cache must have the same error type.
    pub async fn get_or_load<E, F>(&self, key: K, tags: &[Tag], load: impl FnOnce() -> F + Send) -> Result<Arc<V>, E>
    where
        E: Clone + Send + Sync + 'static,
        F: Future<Output = Result<V, E>> + Send,
    {
        let Some(version) = self.backend.version(tags).await else {
            self.count("passed");
            return Box::pin(load()).await.map(Arc::new);
        };
        let name = self.entry_name(&key, version);
        if let Some(value) = self.values.get(&name).await {
            self.count("hit");
            return Ok(typed(value));
        }
        // Boxed, so that the future stays small on a hit.
        Box::pin(self.load(&name, load)).await
    }

    async fn load<E, F>(&self, name: &str, load: impl FnOnce() -> F + Send) -> Result<Arc<V>, E>
    where
        E: Clone + Send + Sync + 'static,
        F: Future<Output = Result<V, E>> + Send,
    {
        let miss = async {
            if let Some(value) = self.fetch(name).await {
                return Ok(Arc::new(value) as Erased);
            }
            self.count("miss");
            let value = load().await.map_err(|error| Arc::new(error) as Erased)?;
            self.offer(&[(name.to_owned(), &value)]).await;
            Ok(Arc::new(value) as Erased)
        };
        match self.values.get_with(name, Box::pin(miss)).await {
            Ok(value) => Ok(typed(value)),
            Err(error) => Err(E::clone(&typed(error))),
        }
    }

    /// Returns the values for `keys`, each of which depends on the tag that `tag` returns for it. Calls `load` once for
    /// all misses. Keys without a value are left out.
    pub async fn get_many<E, F>(
        &self,
        keys: &[K],
        tag: impl Fn(&K) -> Tag,
        load: impl FnOnce(Vec<K>) -> F,
    ) -> Result<HashMap<K, Arc<V>>, E>
    where
        F: Future<Output = Result<Vec<(K, V)>, E>>,
    {
        let tags: Vec<Tag> = keys.iter().map(tag).collect();
        let versions = self.backend.versions(&tags).await;
        let places: Vec<_> = keys.iter().cloned().zip(versions).collect();
        let mut found = HashMap::with_capacity(keys.len());
        let mut missing = HashMap::new();
        for (key, version) in places {
            let value = match version {
                Some(version) => self.values.get(&self.entry_name(&key, version)).await,
                None => None,
            };
            match value {
                Some(value) => drop(found.insert(key, typed(value))),
                None => drop(missing.insert(key, version)),
            }
        }
        if missing.is_empty() {
            self.count("hit");
            return Ok(found);
        }
        Box::pin(self.load_many(missing, found, load)).await
    }

    /// Loads the `missing` values and adds them to `found`.
    async fn load_many<E, F>(
        &self,
        mut missing: HashMap<K, Option<Version>>,
        mut found: HashMap<K, Arc<V>>,
        load: impl FnOnce(Vec<K>) -> F,
    ) -> Result<HashMap<K, Arc<V>>, E>
    where
        F: Future<Output = Result<Vec<(K, V)>, E>>,
    {
        self.fetch_many(&mut missing, &mut found).await;
        if missing.is_empty() {
            return Ok(found);
        }
        self.count("miss");
        let loaded = load(missing.keys().cloned().collect()).await?;
        let mut offers = Vec::new();
        for (key, value) in loaded {
            let value = Arc::new(value);
            if let Some(Some(version)) = missing.get(&key) {
                let name = self.entry_name(&key, *version);
                offers.push((name.clone(), value.clone()));
                self.values.insert(name, value.clone()).await;
            }
            found.insert(key, value);
        }
        let offers: Vec<(String, &V)> = offers.iter().map(|(name, value)| (name.clone(), &**value)).collect();
        self.offer(&offers).await;
        Ok(found)
    }

    /// Moves what Redis has from `missing` to `found`.
    async fn fetch_many(&self, missing: &mut HashMap<K, Option<Version>>, found: &mut HashMap<K, Arc<V>>) {
        let Some(shared) = self.backend.shared() else { return };
        let (keys, names): (Vec<K>, Vec<String>) =
            missing.iter().filter_map(|(key, version)| Some((key.clone(), self.entry_name(key, (*version)?)))).unzip();
        let jsons = shared.get(&names).await;
        for ((key, name), json) in keys.into_iter().zip(names).zip(jsons) {
            if let Some(value) = json.and_then(|json| self.parse(&json)) {
                let value = Arc::new(value);
                self.values.insert(name, value.clone()).await;
                missing.remove(&key);
                found.insert(key, value);
            }
        }
    }

    async fn fetch(&self, name: &str) -> Option<V> {
        let shared = self.backend.shared()?;
        let json = shared.get(&[name.to_owned()]).await.pop()??;
        self.parse(&json)
    }

    /// Parses a value from Redis. Another release may have written a different format, which counts as a miss.
    fn parse(&self, json: &[u8]) -> Option<V> {
        json::from_slice(json)
            .inspect_err(|error| tracing::debug!(cache = self.name, %error, "cannot parse a cached value"))
            .ok()
    }

    async fn offer(&self, values: &[(String, &V)]) {
        let Some(shared) = self.backend.shared() else { return };
        let json = values.iter().filter_map(|(name, value)| Some((name.clone(), serde_json::to_vec(value).ok()?)));
        shared.set(&json.collect::<Vec<_>>(), self.age).await;
    }

    /// Returns the value's key in this process and in Redis.
    fn entry_name(&self, key: &K, version: Version) -> String {
        format!("{}:{key}:{:x}", self.name, version.0)
    }

    fn count(&self, outcome: &'static str) {
        metrics::counter!("cache_reads_total", "cache" => self.name, "outcome" => outcome).increment(1);
    }
}

type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A value or an error.
type Erased = Arc<dyn Any + Send + Sync>;

fn typed<T: Any + Send + Sync>(erased: Erased) -> Arc<T> {
    erased.downcast().expect("a cache has one value type and one error type")
}

/// The values in this process. Their type is erased, so that moka is compiled once for all caches (ADR 83).
struct Values(moka::future::Cache<String, Erased>);

impl Values {
    fn new(capacity: u64, age: Duration) -> Self {
        Self(moka::future::Cache::builder().max_capacity(capacity).time_to_live(age).build())
    }

    fn get<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Option<Erased>> {
        Box::pin(self.0.get(name))
    }

    fn insert(&self, name: String, value: Erased) -> BoxFuture<'_, ()> {
        Box::pin(self.0.insert(name, value))
    }

    fn get_with<'a>(
        &'a self,
        name: &'a str,
        load: BoxFuture<'a, Result<Erased, Erased>>,
    ) -> BoxFuture<'a, Result<Erased, Erased>> {
        Box::pin(async move { self.0.try_get_with_by_ref(name, load).await.map_err(Arc::unwrap_or_clone) })
    }
}
