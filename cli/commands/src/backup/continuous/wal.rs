//! The running server's WAL. A replication slot keeps it until it is uploaded.

use std::fmt;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use tokio_postgres::Client;

use crate::backup::names::Name;
use crate::error::{Error, Result};

/// Size of a WAL file in a cluster that Prost has created.
pub const SEGMENT_BYTES: u64 = 16 << 20;
/// Uploaded files that the slot still keeps. The last one shows that the destination has this cluster's history.
const UPLOADED_KEPT: u64 = 2;
/// PostgreSQL's own limit, which also holds while Prost is down, is higher by the files of one round.
const LIMIT_MARGIN_MB: u64 = 128;

const SLOT_PREFIX: &str = "prost_backup_";
const SLOT: &str = "SELECT slot_name::text,
        CASE WHEN wal_status <> 'lost' THEN (pg_current_wal_lsn() - restart_lsn)::bigint END
    FROM pg_replication_slots WHERE starts_with(slot_name, $1)";
const RELEASE: &str =
    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE starts_with(slot_name, $1)";
const ADVANCE: &str =
    "SELECT pg_replication_slot_advance(slot_name, greatest(restart_lsn, pg_lsn($2::bigint::numeric)))::text
    FROM pg_replication_slots WHERE starts_with(slot_name, $1) AND wal_status <> 'lost'";
/// Taking a transaction id writes a commit record, at which a recovery can stop.
const MARK: &str = "SELECT now(), (pg_current_wal_insert_lsn() - '0/0')::bigint,
    CASE WHEN pg_current_xact_id() = pg_snapshot_xmin(pg_current_snapshot()) THEN pg_current_xact_id()::text::bigint END";

/// A WAL file. It is displayed as its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Segment {
    /// Rises when the cluster is recovered in place.
    pub timeline: u32,
    number: u64,
}

impl Segment {
    /// Parses a name of 24 hexadecimal digits.
    pub fn parse(name: &str) -> Option<Segment> {
        let part = |start: usize| u32::from_str_radix(name.get(start..start + 8)?, 16).ok();
        let segment = Segment { timeline: part(0)?, number: u64::from(part(8)?) * 256 + u64::from(part(16)?) };
        (segment.to_string() == name).then_some(segment)
    }

    /// Returns the following file.
    #[must_use]
    pub fn next(self) -> Segment {
        Segment { number: self.number + 1, ..self }
    }

    /// Returns the file that has the byte at `lsn`, an SQL expression.
    pub async fn at(client: &Client, lsn: &str) -> Result<Segment> {
        // At a boundary, PostgreSQL before 17 names the preceding file.
        let name: String = client.query_one(&format!("SELECT pg_walfile_name({lsn} + 1)"), &[]).await?.get(0);
        Segment::parse(&name).ok_or_else(|| Error::failed(format!("{name} is no WAL file"), "Please report this bug"))
    }

    /// Returns the first file that is not complete on disk.
    pub async fn open(client: &Client) -> Result<Segment> {
        Segment::at(client, "pg_current_wal_flush_lsn()").await
    }
}

impl fmt::Display for Segment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08X}{:08X}{:08X}", self.timeline, self.number / 256, self.number % 256)
    }
}

/// A moment that a recovery can reach: every commit before `at` is in the WAL before `lsn`, and a later commit follows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The time, by the database's clock.
    pub at: DateTime<Utc>,
    /// The position in the WAL.
    pub lsn: u64,
}

/// Writes a mark. Also returns its transaction's id, unless an earlier transaction was still open.
pub async fn mark(client: &Client) -> Result<(Mark, Option<i64>)> {
    let row = client.query_one(MARK, &[]).await?;
    Ok((Mark { at: row.get(0), lsn: row.get::<_, i64>(1).cast_unsigned() }, row.get(2)))
}

/// Returns the time, and the highest id of a transaction that has ended.
pub async fn activity(client: &Client) -> Result<(DateTime<Utc>, i64)> {
    let row = client.query_one("SELECT now(), pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1", &[]).await?;
    Ok((row.get(0), row.get(1)))
}

/// The replication slot.
pub struct Slot {
    /// The chain that it is named after.
    pub chain: Name,
    /// Bytes that wait for their upload; `None` if PostgreSQL has deleted some.
    pub backlog: Option<u64>,
}

/// Returns the slot, if there is one.
pub async fn slot(client: &Client) -> Result<Option<Slot>> {
    Ok(client.query(SLOT, &[&SLOT_PREFIX]).await?.first().and_then(|row| {
        let (time, series) = row.get::<_, &str>(0).strip_prefix(SLOT_PREFIX)?.split_once('_')?;
        let chain = Name::parse(&format!("prost-{}-{series}.{}", time.to_uppercase(), Name::CHAIN))?;
        let unsent = |kept: i64| kept.cast_unsigned().saturating_sub(UPLOADED_KEPT * SEGMENT_BYTES);
        Some(Slot { chain, backlog: row.get::<_, Option<i64>>(1).map(unsent) })
    }))
}

/// Limits the WAL that the slot keeps.
pub async fn limit(client: &Client, limit_mb: u64) -> Result<()> {
    let limit_mb = limit_mb.saturating_add(LIMIT_MARGIN_MB).min(1 << 30);
    client.batch_execute(&format!("ALTER SYSTEM SET max_slot_wal_keep_size = {limit_mb}")).await?;
    Ok(client.batch_execute("SELECT pg_reload_conf()").await?)
}

/// Replaces the slot with one for a new chain, and returns that chain's first file.
pub async fn hold(client: &Client, chain: &Name) -> Result<Segment> {
    release(client).await?;
    let name = format!("{SLOT_PREFIX}{}_{}", chain.time.format("%Y%m%dt%H%M%Sz"), chain.series);
    client.execute("SELECT pg_create_physical_replication_slot($1, true)::text", &[&name]).await?;
    let first = Segment::open(client).await?;
    advance(client, first).await?;
    Ok(first)
}

/// Moves the slot up to the upload of `segment`. Fails if PostgreSQL may have reused that file already.
pub async fn advance(client: &Client, segment: Segment) -> Result<()> {
    let lsn = (segment.number.saturating_sub(UPLOADED_KEPT - 1) * SEGMENT_BYTES).cast_signed();
    match client.execute(ADVANCE, &[&SLOT_PREFIX, &lsn]).await? {
        0 => Err(Error::failed(format!("PostgreSQL has deleted the WAL file {segment}"), "Raise BACKUP_WAL_LIMIT_MB")),
        _ => Ok(()),
    }
}

/// Drops the slot, if there is one.
pub async fn release(client: &Client) -> Result<()> {
    Ok(client.execute(RELEASE, &[&SLOT_PREFIX]).await.map(drop)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_carry_over_after_256_files() {
        let last = Segment::parse("000000020000000A000000FF").unwrap();
        assert_eq!(last.next().to_string(), "000000020000000B00000000");
        for name in ["000000020000000A00000100", "000000020000000A000000FF.partial", "00000002.history", "ü"] {
            assert_eq!(Segment::parse(name), None, "{name}");
        }
    }
}
