//! Read-through cache with tag-based invalidation. A read never returns data older than an acknowledged write.
//!
//! Each cached value names the [`Tag`]s of the data it depends on. A writer marks the tags it will change
//! ([`Backend::changing`]) *before* it commits, and keeps the [`Change`] guard until *after* the commit. In between,
//! those tags have no version and readers bypass the cache. Ending the change gives them a new version.
//!
//! A reader first fetches the versions, then looks up key and version together, and loads on a miss. A load that began
//! before a commit can therefore only be stored under a version that is no longer requested. This rules out the "loaded
//! before, stored after" race, and a reader never joins a load that began before a change it must see.
//!
//! Versions are stored in one of two places:
//!
//! - **In this process** ([`Backend::in_process`]): consistent as long as every writer is in this process. The
//!   backend's owner confirms that by calling [`Backend::trust_for`] periodically. Until the first call, nothing is
//!   cached.
//! - **In Redis** ([`Backend::redis`]): consistent across processes, at the cost of one round trip per read. Redis
//!   failures only cause misses: a call times out after 50 ms, and after a failed call this process bypasses the cache
//!   for the maximum lifetime of a value (1 s). A process also tracks its own changes in progress, so a Redis flush
//!   during a change cannot make its own reads stale. Other processes can read stale data, for at most 1 s, in two
//!   cases: when only the writer cannot reach Redis, and between a commit and the end of its change if Redis was
//!   flushed just before that commit.
//!
//! Caches are bounded by entry count and by age. For a plain cache without tags, use moka.

mod backend;
mod dependencies;
mod local;
mod redis;
mod region;
mod tag;

pub use backend::{Backend, BadUrl, Change};
pub use dependencies::Dependencies;
pub use region::{Cache, Limits};
pub use tag::{Tag, Version};
