//! Bounded caches in this process. They erase their key and value types, because moka takes seconds to compile for each.

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use moka::policy::EvictionPolicy;

type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A value or an error.
type Erased = Arc<dyn Any + Send + Sync>;

/// The limits of a cache. By default it has none.
#[derive(Debug, Clone, Copy, Default)]
pub struct Bounds {
    /// Maximum number of entries, or their maximum total weight in a [`MemoryCache::weighted`].
    pub capacity: Option<u64>,
    /// Maximum time since an entry was inserted.
    pub age: Option<Duration>,
    /// Maximum time since an entry was used.
    pub idle: Option<Duration>,
    /// Whether a full cache always admits a new entry. Otherwise it keeps the entries that are used most often.
    pub prefers_recent: bool,
}

impl Bounds {
    /// Returns the bounds with only a capacity.
    pub fn of(capacity: u64) -> Self {
        Self { capacity: Some(capacity), ..Self::default() }
    }

    /// Adds a maximum age.
    #[must_use]
    pub fn aged(self, age: Duration) -> Self {
        Self { age: Some(age), ..self }
    }
}

/// Applies [`Bounds`] to either of moka's builders.
macro_rules! bounded {
    ($builder:expr, $bounds:expr) => {{
        let (mut builder, Bounds { capacity, age, idle, prefers_recent }) = ($builder, $bounds);
        if let Some(capacity) = capacity {
            builder = builder.max_capacity(capacity);
        }
        if let Some(age) = age {
            builder = builder.time_to_live(age);
        }
        if let Some(idle) = idle {
            builder = builder.time_to_idle(idle);
        }
        builder.eviction_policy(if prefers_recent { EvictionPolicy::lru() } else { EvictionPolicy::tiny_lfu() })
    }};
}

/// A type that can be a cache's key.
pub trait CacheKey: Any + Send + Sync {
    #[doc(hidden)]
    fn equals(&self, other: &dyn Any) -> bool;
    #[doc(hidden)]
    fn write(&self, hasher: &mut dyn Hasher);
}

impl<K: Any + Eq + Hash + Send + Sync> CacheKey for K {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn write(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

struct Key(Box<dyn CacheKey>);

impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        (*self.0).equals(&*other.0)
    }
}

impl Eq for Key {}

impl Hash for Key {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (*self.0).write(hasher);
    }
}

fn typed<T: Any + Clone>(erased: &Erased) -> T {
    T::clone(erased.downcast_ref().expect("the callers of a cache use one value type and one error type"))
}

/// A cache whose loads are async. Values are cloned when they are read. Cheap to clone.
///
/// All loads of one cache must use the same method and error type: a caller panics if it joins a load of another kind.
#[derive(Clone)]
pub struct MemoryCache<K, V>(Store, PhantomData<fn(K) -> V>);

impl<K: CacheKey, V: Any + Clone + Send + Sync> MemoryCache<K, V> {
    /// Creates an empty cache.
    pub fn new(bounds: Bounds) -> Self {
        Self(Store::new(bounds, None), PhantomData)
    }

    /// Creates an empty cache whose capacity is a total weight, such as bytes.
    pub fn weighted(bounds: Bounds, weight: fn(&K, &V) -> usize) -> Self {
        let weigher = move |key: &dyn Any, value: &dyn Any| match (key.downcast_ref(), value.downcast_ref()) {
            (Some(key), Some(value)) => weight(key, value),
            _ => unreachable!("a cache has one key type and one value type"),
        };
        Self(Store::new(bounds, Some(Box::new(weigher))), PhantomData)
    }

    /// Returns the value for `key`, if it is cached.
    pub async fn get(&self, key: K) -> Option<V> {
        Some(typed(&self.0.get(Key(Box::new(key))).await?))
    }

    /// Adds or replaces an entry.
    pub fn insert(&self, key: K, value: V) -> BoxFuture<'_, ()> {
        self.0.insert(Key(Box::new(key)), Arc::new(value))
    }

    /// Returns the value for `key`, and awaits `load` on a miss. Concurrent callers share one load.
    pub async fn get_with(&self, key: K, load: impl Future<Output = V> + Send) -> V {
        let load = Box::pin(async { Ok(Arc::new(load.await) as Erased) });
        let (Ok(value) | Err(value)) = self.0.get_with(Key(Box::new(key)), load).await;
        typed(&value)
    }

    /// Like [`MemoryCache::get_with`]. Concurrent callers also share an error, which is not cached.
    pub async fn try_get_with<E>(&self, key: K, load: impl Future<Output = Result<V, E>> + Send) -> Result<V, E>
    where
        E: Any + Clone + Send + Sync,
    {
        let load = Box::pin(async {
            match load.await {
                Ok(value) => Ok(Arc::new(value) as Erased),
                Err(error) => Err(Arc::new(error) as Erased),
            }
        });
        match self.0.get_with(Key(Box::new(key)), load).await {
            Ok(value) => Ok(typed(&value)),
            Err(error) => Err(typed(&error)),
        }
    }

    /// Removes an entry.
    pub fn invalidate(&self, key: K) -> BoxFuture<'_, ()> {
        self.0.invalidate(Key(Box::new(key)))
    }

    /// Removes all entries.
    pub fn invalidate_all(&self) {
        self.0.invalidate_all();
    }

    /// Evicts what is due, and returns the number of entries and their total weight.
    pub fn size(&self) -> BoxFuture<'_, (u64, u64)> {
        self.0.size()
    }
}

type Weigher = Box<dyn Fn(&dyn Any, &dyn Any) -> usize + Send + Sync>;

#[derive(Clone)]
struct Store(moka::future::Cache<Key, Erased>);

impl Store {
    fn new(bounds: Bounds, weigher: Option<Weigher>) -> Self {
        let mut builder = bounded!(moka::future::Cache::<Key, Erased>::builder(), bounds);
        if let Some(weigher) = weigher {
            builder = builder.weigher(move |key, value| u32::try_from(weigher(&*key.0, &**value)).unwrap_or(u32::MAX));
        }
        Self(builder.build())
    }

    fn get(&self, key: Key) -> BoxFuture<'_, Option<Erased>> {
        Box::pin(async move { self.0.get(&key).await })
    }

    fn insert(&self, key: Key, value: Erased) -> BoxFuture<'_, ()> {
        Box::pin(self.0.insert(key, value))
    }

    fn get_with<'a>(
        &'a self,
        key: Key,
        load: BoxFuture<'a, Result<Erased, Erased>>,
    ) -> BoxFuture<'a, Result<Erased, Erased>> {
        Box::pin(async move { self.0.try_get_with(key, load).await.map_err(Arc::unwrap_or_clone) })
    }

    fn invalidate(&self, key: Key) -> BoxFuture<'_, ()> {
        Box::pin(async move { self.0.invalidate(&key).await })
    }

    fn invalidate_all(&self) {
        self.0.invalidate_all();
    }

    fn size(&self) -> BoxFuture<'_, (u64, u64)> {
        Box::pin(async move {
            self.0.run_pending_tasks().await;
            (self.0.entry_count(), self.0.weighted_size())
        })
    }
}

/// A [`MemoryCache`] for code that is not async.
#[derive(Clone)]
pub struct SyncCache<K, V>(SyncStore, PhantomData<fn(K) -> V>);

impl<K: CacheKey, V: Any + Clone + Send + Sync> SyncCache<K, V> {
    /// Creates an empty cache.
    pub fn new(bounds: Bounds) -> Self {
        Self(SyncStore::new(bounds), PhantomData)
    }

    /// Returns the value for `key`, if it is cached.
    pub fn get(&self, key: K) -> Option<V> {
        Some(typed(&self.0.get(Key(Box::new(key)))?))
    }

    /// Returns the value for `key`, and calls `create` on a miss. Concurrent callers get the same value.
    pub fn get_with(&self, key: K, create: fn() -> V) -> V {
        typed(&self.0.get_with(Key(Box::new(key)), &|| Arc::new(create())))
    }

    /// Adds or replaces an entry.
    pub fn insert(&self, key: K, value: V) {
        self.0.insert(Key(Box::new(key)), Arc::new(value));
    }

    /// Removes an entry.
    pub fn invalidate(&self, key: K) {
        self.0.invalidate(Key(Box::new(key)));
    }
}

#[derive(Clone)]
struct SyncStore(moka::sync::Cache<Key, Erased>);

impl SyncStore {
    fn new(bounds: Bounds) -> Self {
        Self(bounded!(moka::sync::Cache::builder(), bounds).build())
    }

    fn get(&self, key: Key) -> Option<Erased> {
        self.0.get(&key)
    }

    fn get_with(&self, key: Key, create: &dyn Fn() -> Erased) -> Erased {
        self.0.get_with(key, create)
    }

    fn insert(&self, key: Key, value: Erased) {
        self.0.insert(key, value);
    }

    fn invalidate(&self, key: Key) {
        self.0.invalidate(&key);
    }
}
