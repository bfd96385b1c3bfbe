//! S3-compatible object storage, for backups and images. The tests of the products service cover this crate.

#![expect(clippy::disallowed_macros, reason = "implements object_store's trait")]

mod access;
mod bucket;
mod checksum;
mod http;

pub use access::Access;
pub use bucket::{Bucket, Object};

/// A storage failure. The message is complete, and contains no key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// A URL, a name or a setting is invalid.
    #[error("{0}")]
    Invalid(String),
    /// The object or its bucket does not exist.
    #[error("{0}")]
    NotFound(String),
    /// The server is unreachable or refused the request, or a local file cannot be used.
    #[error("{0}")]
    Failed(String),
}
