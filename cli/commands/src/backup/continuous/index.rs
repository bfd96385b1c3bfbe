//! A chain's table of contents. Without it, a chain that lacks its last files would look complete.

use std::fmt;

use chrono::{DateTime, NaiveDateTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use sha2::{Digest, Sha256};

use super::chain::in_time;
use super::wal::Segment;
use crate::backup::names::TIME;
use crate::error::{Error, Result};
use crate::wire::Destination;

/// The index's file name.
pub const INDEX: &str = "index.json";
/// Version of a chain's format. Raise it if an earlier release would misread one.
const FORMAT: u32 = 1;

/// A base backup. It is displayed as its file's name, without the extension.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Base {
    /// The first WAL file that it needs.
    pub first: Segment,
    /// The earliest moment to which it recovers.
    pub from: DateTime<Utc>,
}

impl Base {
    /// Parses a file's name.
    pub fn parse(file: &str) -> Option<Base> {
        let (first, time) = file.strip_prefix("base-")?.split('.').next()?.split_once('-')?;
        Some(Base { first: Segment::parse(first)?, from: NaiveDateTime::parse_from_str(time, TIME).ok()?.and_utc() })
    }
}

impl fmt::Display for Base {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "base-{}-{}", self.first, self.from.format(TIME))
    }
}

/// The contents of a chain. The shop must read it back, so it is not encrypted, and has no data of the shop.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Index {
    /// Identifies the data folder that writes the chain, and the keys.
    pub writer: String,
    /// Whether the other files are encrypted.
    pub encrypted: bool,
    /// The base backups whose WAL is stored, oldest first.
    pub bases: Vec<String>,
    /// The name of the last WAL file, and its SHA-256.
    pub last_wal: Option<(String, String)>,
    /// The stored WAL has every commit before this time.
    pub until: Option<DateTime<Utc>>,
}

#[derive(Serialize, Deserialize)]
struct Stored {
    format: u32,
    sha256: String,
    index: Box<RawValue>,
}

impl Index {
    /// Reads a chain's index. Returns `None` if it is missing or damaged.
    #[expect(clippy::disallowed_methods, reason = "json cannot read a RawValue")]
    pub async fn read(chain: &Destination) -> Result<Option<Index>> {
        let bytes = in_time(chain, 0, Box::pin(chain.get(INDEX))).await?.unwrap_or_default();
        let Ok(stored) = serde_json::from_slice::<Stored>(&bytes) else {
            return Ok(None);
        };
        if stored.format > FORMAT {
            let cause = format!("{chain}/{INDEX} has format {}, which this version cannot read", stored.format);
            return Err(Error::failed(cause, "Use the version of Prost that wrote it"));
        }
        let text = stored.index.get();
        Ok(serde_json::from_str(text).ok().filter(|_| hex::encode(Sha256::digest(text)) == stored.sha256))
    }

    /// Replaces a chain's index.
    pub async fn write(&self, chain: &Destination) -> Result<()> {
        let index = serde_json::value::to_raw_value(self).expect("an index is plain data");
        let stored = Stored { format: FORMAT, sha256: hex::encode(Sha256::digest(index.get())), index };
        in_time(chain, 0, Box::pin(chain.put(INDEX, serde_json::to_vec(&stored).expect("an index is plain data"))))
            .await
    }

    /// Returns the base backups, oldest first.
    pub fn bases(&self) -> Vec<Base> {
        self.bases.iter().filter_map(|name| Base::parse(name)).collect()
    }

    /// Forgets all but the newest `count` base backups.
    pub fn keep(&mut self, count: usize) {
        self.bases.drain(..self.bases.len().saturating_sub(count));
    }

    /// Returns the last WAL file.
    pub fn last_segment(&self) -> Option<Segment> {
        Segment::parse(&self.last_wal.as_ref()?.0)
    }

    /// Returns the first and the last moment to which the chain recovers.
    pub fn window(&self) -> Option<(DateTime<Utc>, DateTime<Utc>)> {
        Some((self.bases().first()?.from, self.until?))
    }
}
