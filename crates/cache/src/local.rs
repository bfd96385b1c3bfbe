//! In-process tag versions, stored in a fixed number of atomic counters.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use crate::{Tag, Version};

/// One counter for each kind, so that kinds never share one.
const KINDS: usize = 1 << 8;
/// Number of counters that object tags are hashed onto. A collision with a changing object only causes a needless
/// reload.
const SHARED: usize = 1 << 13;

/// Counter layout: the low 16 bits count changes in progress; the high bits count the starts and ends of changes.
const UNDER_WAY: u64 = 1;
const STEP: u64 = 1 << 16;
const UNDER_WAY_MASK: u64 = STEP - 1;

#[derive(Debug)]
pub(crate) struct Local {
    counters: Box<[AtomicU64]>,
    /// Incremented at the start of each trust period, which invalidates everything cached in earlier ones.
    trust: AtomicU64,
    began: Instant,
    trusted_until_ms: AtomicU64,
}

impl Local {
    pub(crate) fn new() -> Local {
        Local {
            counters: (0..KINDS + SHARED).map(|_| AtomicU64::new(0)).collect(),
            trust: AtomicU64::new(0),
            began: Instant::now(),
            trusted_until_ms: AtomicU64::new(0),
        }
    }

    fn counter(&self, tag: Tag) -> &AtomicU64 {
        let place = match tag.as_kind() {
            Some(kind) => usize::from(kind),
            // The low half of any UUID is random enough.
            None => KINDS + (tag.0 ^ (tag.0 >> 32)) as usize % SHARED,
        };
        &self.counters[place]
    }

    /// `None` while the tag is being changed.
    pub(crate) fn version(&self, tag: Tag) -> Option<Version> {
        let state = self.counter(tag).load(Ordering::SeqCst);
        // The high half identifies the tag, because one key may be requested with different tags.
        let name = (tag.0 as u64 ^ (tag.0 >> 64) as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (state & UNDER_WAY_MASK == 0).then(|| Version(u128::from(name) << 64 | u128::from(state)))
    }

    /// Returns the current trust period, which is part of every version, or `None` while the cache is not trusted.
    pub(crate) fn trust(&self) -> Option<Version> {
        // Load in this order, so that a reader that sees a new trust period also sees its number.
        let is_trusted = self.now_ms() < self.trusted_until_ms.load(Ordering::SeqCst);
        is_trusted.then(|| Version(u128::from(self.trust.load(Ordering::SeqCst)) << 64))
    }

    pub(crate) fn begin(&self, tags: &[Tag]) {
        for tag in tags {
            self.counter(*tag).fetch_add(STEP + UNDER_WAY, Ordering::SeqCst);
        }
    }

    pub(crate) fn end(&self, tags: &[Tag]) {
        for tag in tags {
            self.counter(*tag).fetch_add(STEP - UNDER_WAY, Ordering::SeqCst);
        }
    }

    /// Trusts the cache for `time` from `since`. If the previous period has lapsed, a new one starts with an empty
    /// cache. Must not be called concurrently.
    pub(crate) fn trust_for(&self, since: Instant, time: Duration) {
        if self.trusted_until_ms.load(Ordering::SeqCst) <= self.now_ms() {
            self.trust.fetch_add(1, Ordering::SeqCst);
        }
        self.trusted_until_ms.store(millis(since.duration_since(self.began) + time), Ordering::SeqCst);
    }

    pub(crate) fn distrust(&self) {
        self.trusted_until_ms.store(0, Ordering::SeqCst);
    }

    fn now_ms(&self) -> u64 {
        millis(self.began.elapsed())
    }
}

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}
