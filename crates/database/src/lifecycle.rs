//! Rules for a table's rows in a restore, an erasure, a data export and the switch to live mode. See ADR 71.
//!
//! Each service lists its tables in `lifecycle::TABLES`. The variants are exported so that a table fits on one line.

pub use self::{Data::*, Erasure::*, Export::*, Live::*, Restore::*};

/// A table and its lifecycle rules.
#[derive(Debug, Clone, Copy)]
pub struct Table {
    /// The name, without a schema.
    pub name: &'static str,
    /// The effect of a restore.
    pub restore: Restore,
    /// The personal data.
    pub data: Data,
    /// The effect of going live.
    pub live: Live,
}

/// Declares a table. No rule has a default, so that none is forgotten.
pub const fn table(name: &'static str, restore: Restore, data: Data, live: Live) -> Table {
    Table { name, restore, data, live }
}

/// The effect of a restore on the changes since the backup.
#[derive(Debug, Clone, Copy)]
pub enum Restore {
    /// The rows are the backup's again.
    Reverted,
    /// These rules carry changes over. Each runs once, in the order in which the tables first name them.
    Kept(&'static [Keep]),
}

/// Changes that a restore keeps as a whole or not at all. The schema's owner runs the statements.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Keep {
    /// Name of the data in messages.
    pub subject: &'static str,
    /// The shops from which the changes are kept.
    pub source: Source,
    /// Statements that copy the replaced shop's rows to temporary tables. That shop may be of an earlier release.
    pub save: &'static str,
    /// Statements that merge the copies into the loaded backup. Each row that they return is a line for the merchant.
    pub merge: &'static str,
}

/// The shops from which a rule keeps changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// Any shop: a gap in the numbers does less harm than a number that is used twice.
    AnyShop,
    /// Only the shop that the backup is of.
    SameShop,
    /// The same, and this query returns a row if the replaced shop is that one.
    Identifying(&'static str),
}

/// Whether a table has personal data. A user id alone does not count: it identifies nobody once the account is closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Data {
    /// It has none.
    Impersonal,
    /// It has some in these columns, which are separated by spaces.
    Personal(&'static str, Erasure, Export),
}

/// The effect of erasing a customer on a table's personal data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Erasure {
    /// It is deleted or masked.
    Erased,
    /// It can stay until a job deletes it after a retention period.
    Expires,
    /// It stays. The manual says why, or how to remove it.
    Retained,
}

/// Whether a customer's data export covers a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Export {
    /// It does, under this key of the JSON file.
    Exported(&'static str),
    /// It does not.
    Omitted,
}

/// The effect of going live on a table. It deletes no order or payment, because a shop can return to test mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Live {
    /// Nothing.
    Unaffected,
    /// The table stores the mode.
    StoresMode,
    /// Rows of tests no longer count, or no longer pay.
    ExcludesTests,
    /// The demo logins lose the access that these rows gave.
    RevokesDemo,
}

/// Tables that every service's schema has.
pub const FOUNDATION_TABLES: &[Table] = &[
    table("schema_migrations", Reverted, Impersonal, Unaffected),
    table("idempotency_records", Reverted, Personal("result", Expires, Omitted), Unaffected),
    table("events", Reverted, Personal("envelope", Expires, Omitted), Unaffected),
    table("outbox", Reverted, Impersonal, Unaffected),
];

/// The last known shop settings, in each service but cart. A restore ends by filling it again from cart's.
pub const SETTINGS_CACHE: Table = table("shop_settings_cache", Reverted, Impersonal, StoresMode);

/// Records a command in the audit log. Takes the entry's id, and the actor, action, subject and reason.
pub const RECORD_COMMAND: &str =
    "INSERT INTO operator_acts (id, actor, action, subject_id, reason, outcome) VALUES ($1, $2, $3, $4, $5, 'done')";
/// Queues the events since the time `$1` for publishing again.
pub const REPLAY_EVENTS: &str = "INSERT INTO outbox (event_id, recorded_at)
    SELECT event_id, recorded_at FROM events WHERE recorded_at >= $1 ON CONFLICT DO NOTHING";
/// Renews the idempotency records since the time `$1`. An old backup's records would otherwise be pruned at startup, and
/// the replayed events applied twice. The margin is for the clocks of different servers.
pub const RENEW_RECORDS: &str = "UPDATE idempotency_records SET created_at = now()
    WHERE created_at >= $1::timestamptz - interval '10 minutes' AND action NOT LIKE 'http:%'";
