//! Invalidation tags and their versions.

use uuid::Uuid;

/// Invalidation tag: names data that cached values depend on, either one row or all rows of a kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Tag(pub(crate) u128);

impl Tag {
    /// Returns the tag for all objects of a kind. The owning service assigns the number.
    pub const fn kind(number: u8) -> Tag {
        Tag(number as u128)
    }

    /// Returns the tag for one object. Ids are globally unique, so the object's kind is not needed.
    pub const fn one(id: Uuid) -> Tag {
        Tag(id.as_u128())
    }

    pub(crate) fn as_kind(self) -> Option<u8> {
        u8::try_from(self.0).ok()
    }
}

/// Version of one or more tags. The version of several is the sum of theirs, which is safe because local counters only
/// grow and the random versions from Redis do not collide.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Version(pub(crate) u128);

impl Version {
    /// Combines two versions.
    pub(crate) fn and(self, other: Version) -> Version {
        Version(self.0.wrapping_add(other.0))
    }
}

impl From<Version> for u128 {
    fn from(version: Version) -> u128 {
        version.0
    }
}
