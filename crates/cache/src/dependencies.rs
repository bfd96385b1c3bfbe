//! Dependency tracking, for caches of values that are computed from other cached values.

use std::cell::RefCell;
use std::collections::HashMap;

use crate::{Backend, Tag, Version};

tokio::task_local! {
    static TRACKED: RefCell<Dependencies>;
}

/// The tags that a computation read from in-process caches, each with the first version that it saw.
#[derive(Debug, Default)]
pub struct Dependencies(HashMap<Tag, Seen>);

#[derive(Debug)]
struct Seen {
    backend: Backend,
    /// `None` if the tag was changing, or the cache was not trusted.
    version: Option<Version>,
}

impl Dependencies {
    /// Runs `work`, and returns its result and its dependencies. Reads in tasks that it spawns are not tracked.
    pub async fn track<T>(work: impl Future<Output = T>) -> (T, Dependencies) {
        TRACKED.scope(RefCell::default(), async { (work.await, TRACKED.with(RefCell::take)) }).await
    }

    /// Whether none of the tags has changed since it was read.
    pub fn are_current(&self) -> bool {
        self.0.iter().all(|(tag, seen)| seen.version.is_some() && seen.backend.local_version(&[*tag]) == seen.version)
    }

    /// Approximate heap size, for caches that are bounded by bytes.
    pub fn bytes(&self) -> usize {
        self.0.capacity() * size_of::<(Tag, Seen)>()
    }
}

/// Adds tags to the current task's dependencies, if it tracks them. Call it before reading their data.
pub(crate) fn record(backend: &Backend, tags: &[Tag]) {
    let add = |tracked: &RefCell<Dependencies>| {
        for tag in tags {
            let seen = || Seen { backend: backend.clone(), version: backend.local_version(&[*tag]) };
            tracked.borrow_mut().0.entry(*tag).or_insert_with(seen);
        }
    };
    TRACKED.try_with(add).unwrap_or_default();
}
