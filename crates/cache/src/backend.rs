//! Cache backend: stores tag versions in this process or in Redis, and tracks changes in progress.

use std::sync::Arc;
use std::time::{Duration, Instant};

use uuid::Uuid;

use crate::local::Local;
use crate::redis::{Announced, Shared};
use crate::{Tag, Version, dependencies};

/// Maximum lifetime of a value in Redis. It bounds how stale one process can be while only another process cannot reach
/// Redis.
const SHARED_AGE: Duration = Duration::from_secs(1);

/// Store of tag versions, shared by all caches of a service. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Backend(Arc<Versions>);

#[derive(Debug)]
enum Versions {
    Local(Local),
    /// Versions in Redis. The local counters only track this process's changes in progress, because Redis may lose
    /// them.
    Shared(Box<Shared>, Local),
}

/// The error for an invalid `REDIS_URL`.
#[derive(Debug, thiserror::Error)]
#[error("not a Redis URL such as redis://127.0.0.1:6379/")]
pub struct BadUrl;

impl Backend {
    /// Creates a backend that keeps versions in this process. Nothing is cached until [`Backend::trust_for`] is called.
    pub fn in_process() -> Backend {
        Backend(Arc::new(Versions::Local(Local::new())))
    }

    /// Creates a backend that keeps versions and values in Redis. All processes that share data must use the same
    /// `namespace`, and no other process may use it. It connects on first use and tolerates Redis being down. Must be
    /// called inside a tokio runtime.
    ///
    /// Errors: the URL is invalid.
    pub fn redis(url: &str, namespace: &str) -> Result<Backend, BadUrl> {
        let shared = Shared::new(url, namespace, SHARED_AGE).map_err(|_| BadUrl)?;
        Ok(Backend(Arc::new(Versions::Shared(Box::new(shared), Local::new()))))
    }

    /// Checks that `url` is a valid Redis URL, without connecting.
    pub fn check_url(url: &str) -> Result<(), BadUrl> {
        redis::Client::open(url).map(|_| ()).map_err(|_| BadUrl)
    }

    /// Checks that the Redis server at `url` accepts the login and responds; returns the reason if not.
    pub async fn check_server(url: &str) -> Result<(), String> {
        crate::redis::ping(url).await.map_err(|error| error.to_string())
    }

    /// Enables in-process caching for `time`, counted from `since`. The caller guarantees that no other process writes
    /// during that period. Has no effect on a Redis backend.
    pub fn trust_for(&self, since: Instant, time: Duration) {
        match &*self.0 {
            Versions::Local(local) => local.trust_for(since, time),
            Versions::Shared(..) => {}
        }
    }

    /// Disables in-process caching. Has no effect on a Redis backend.
    pub fn distrust(&self) {
        match &*self.0 {
            Versions::Local(local) => local.distrust(),
            Versions::Shared(..) => {}
        }
    }

    /// Returns whether reads currently use the cache instead of bypassing it.
    pub fn is_trusted(&self) -> bool {
        match &*self.0 {
            Versions::Local(local) => local.trust().is_some(),
            Versions::Shared(shared, _) => shared.is_trusted(),
        }
    }

    /// Marks these tags as changing. Keep the returned guard until after the commit, then drop it.
    pub async fn changing(&self, tags: Vec<Tag>) -> Change {
        let mut change = Change { versions: self.0.clone(), tags, name: String::new(), announced: Announced::Yes };
        match &*self.0 {
            Versions::Local(local) => local.begin(&change.tags),
            Versions::Shared(shared, local) => {
                local.begin(&change.tags);
                change.name = Uuid::new_v4().simple().to_string();
                change.announced = Announced::Perhaps;
                change.announced = shared.begin(&change.tags, &change.name).await;
            }
        }
        change
    }

    /// Returns the combined version of these tags without any I/O. Returns `None` on a Redis backend, if one of the
    /// tags is changing, or if the cache is not trusted.
    pub fn local_version(&self, tags: &[Tag]) -> Option<Version> {
        match &*self.0 {
            Versions::Local(local) => {
                let all = tags.iter().try_fold(Version::default(), |sum, tag| Some(sum.and(local.version(*tag)?)));
                Some(all?.and(local.trust()?))
            }
            Versions::Shared(..) => None,
        }
    }

    /// Returns the combined version of these tags, or `None` if one is changing or the cache is not trusted.
    pub(crate) async fn version(&self, tags: &[Tag]) -> Option<Version> {
        match &*self.0 {
            Versions::Local(_) => {
                dependencies::record(self, tags);
                self.local_version(tags)
            }
            Versions::Shared(..) => self
                .versions(tags)
                .await
                .into_iter()
                .try_fold(Version::default(), |sum, version| Some(sum.and(version?))),
        }
    }

    /// The version of each of these tags.
    pub(crate) async fn versions(&self, tags: &[Tag]) -> Vec<Option<Version>> {
        match &*self.0 {
            Versions::Local(local) => {
                dependencies::record(self, tags);
                let trust = local.trust();
                tags.iter().map(|tag| Some(trust?.and(local.version(*tag)?))).collect()
            }
            Versions::Shared(shared, local) => {
                let is_still = |tag: &Tag| local.version(*tag).is_some();
                let versions = Box::pin(shared.versions(tags)).await;
                tags.iter().zip(versions).map(|(tag, version)| version.filter(|_| is_still(tag))).collect()
            }
        }
    }

    pub(crate) fn shared(&self) -> Option<&Shared> {
        match &*self.0 {
            Versions::Local(_) => None,
            Versions::Shared(shared, _) => Some(shared),
        }
    }

    /// Caps the `wanted` lifetime of a value at what this backend allows.
    pub(crate) fn age(&self, wanted: Duration) -> Duration {
        if self.shared().is_some() { wanted.min(SHARED_AGE) } else { wanted }
    }
}

/// Guard for a change in progress. Its tags have no version until it is dropped, so readers bypass the cache.
#[must_use = "the change ends when this guard is dropped"]
#[derive(Debug)]
pub struct Change {
    versions: Arc<Versions>,
    tags: Vec<Tag>,
    /// The id of this change in Redis.
    name: String,
    announced: Announced,
}

impl Drop for Change {
    fn drop(&mut self) {
        let versions = self.versions.clone();
        match &*versions {
            Versions::Local(local) => local.end(&self.tags),
            Versions::Shared(shared, local) => {
                if self.announced == Announced::Perhaps {
                    // Redis may hold values from before the change until they expire.
                    shared.distrust();
                }
                if !self.end_later() {
                    local.end(&self.tags);
                }
            }
        }
    }
}

impl Change {
    /// Ends the change in a background task. Until Redis has recorded the end, readers bypass the cache, which is
    /// slower but correct. Returns `false` outside a tokio runtime.
    fn end_later(&mut self) -> bool {
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return false };
        let (versions, tags) = (self.versions.clone(), std::mem::take(&mut self.tags));
        let name = std::mem::take(&mut self.name);
        runtime.spawn(async move {
            match &*versions {
                Versions::Local(_) => {}
                Versions::Shared(shared, local) => {
                    shared.end(&tags, &name).await;
                    local.end(&tags);
                }
            }
        });
        true
    }
}
