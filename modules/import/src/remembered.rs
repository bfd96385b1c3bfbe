//! Decides whether an import may save a value, such as a page or a zone, through its owner's ordinary operations.
//!
//! The importer remembers two fingerprints of each value that it saved: as the source had it, and as the shop stored
//! it. They tell a later change in the source from an edit by the merchant, which always stays.

use std::collections::HashMap;

use database::{Command, Connection, Database};
use serde::Serialize;
use service::Error;
use service::imports::{Effect, Outcome};
use sha2::{Digest, Sha256};

database::statements! {
    REMEMBERED_VALUES = "SELECT key, in_source, in_shop FROM imported_values WHERE key >= $1 AND key < $1 || chr(1114111)";
    REMEMBER_VALUES = "INSERT INTO imported_values (key, in_source, in_shop)
        SELECT DISTINCT ON (key) * FROM unnest($1::text[], $2::bigint[], $3::bigint[]) AS r (key)
        ON CONFLICT (key) DO UPDATE SET in_source = excluded.in_source, in_shop = excluded.in_shop";
    FORGET_VALUES = "DELETE FROM imported_values WHERE key = ANY($1)";
}

/// A hash of a value's JSON.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Fingerprint(i64);

impl std::fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:x}", self.0)
    }
}

impl Fingerprint {
    /// Errors: if the value has no JSON form.
    pub fn of(value: &impl Serialize) -> Result<Fingerprint, Error> {
        let hash = Sha256::digest(serde_json::to_vec(value).map_err(Error::internal)?);
        Ok(Fingerprint(i64::from_be_bytes(std::array::from_fn(|index| hash[index]))))
    }
}

/// A value as the last import saved it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Last {
    pub in_source: Fingerprint,
    pub in_shop: Fingerprint,
}

/// The action of an import on a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decision {
    /// Save it, and remember it.
    Create,
    /// Save it over the last import's, and remember it.
    Change,
    /// The shop has the source's value, perhaps from an import that was interrupted. Remember it.
    Adopt,
    /// The source has not changed.
    Unchanged,
    /// The merchant has set another value.
    Kept,
    /// The merchant has deleted it.
    Deleted,
}

/// `in_shop` is `None` if the shop lacks the value, or still has its default.
pub fn decide(in_source: Fingerprint, last: Option<&Last>, in_shop: Option<Fingerprint>) -> Decision {
    match (last, in_shop) {
        (None, None) => Decision::Create,
        (Some(_), None) => Decision::Deleted,
        (Some(last), Some(_)) if last.in_source == in_source => Decision::Unchanged,
        (_, Some(in_shop)) if in_shop == in_source => Decision::Adopt,
        (Some(last), Some(in_shop)) if last.in_shop == in_shop => Decision::Change,
        (_, Some(_)) => Decision::Kept,
    }
}

impl Decision {
    /// Whether the value is to be saved.
    pub fn saves(self) -> bool {
        matches!(self, Decision::Create | Decision::Change)
    }

    /// Whether the value is to be remembered.
    pub fn is_remembered(self) -> bool {
        self.saves() || self == Decision::Adopt
    }

    /// The outcome for the preview and the report.
    pub fn outcome(self) -> Outcome {
        match self {
            Decision::Create => Outcome::new(Effect::Created),
            Decision::Change => Outcome::new(Effect::Changed),
            Decision::Adopt | Decision::Unchanged => Outcome::new(Effect::Unchanged),
            Decision::Kept => Outcome::skipped("The version that was set in Prost is kept."),
            Decision::Deleted => Outcome::skipped("It was deleted in Prost, and stays deleted."),
        }
    }
}

/// Loads the values whose keys start with a prefix, such as `page `.
pub async fn load(db: &Connection, prefix: &str) -> Result<HashMap<String, Last>, Error> {
    let last = |row: &database::Row| Last { in_source: Fingerprint(row.get(1)), in_shop: Fingerprint(row.get(2)) };
    Ok(db.query(REMEMBERED_VALUES, &[&prefix]).await?.iter().map(|row| (row.get(0), last(row))).collect())
}

/// Remembers values that their owners have saved.
pub async fn store(database: &Database, values: Vec<(String, Last)>) -> Result<(), Error> {
    let command = Command::new(REMEMBER_VALUES)
        .column(&values, |(key, _)| key.clone())
        .column(&values, |(_, last)| last.in_source.0)
        .column(&values, |(_, last)| last.in_shop.0);
    database.write_statement(move |tx| Box::pin(async move { Ok::<_, Error>(tx.run(&command).await.map(drop)?) })).await
}

/// Forgets values that an import has removed, so that they can return.
pub async fn forget(database: &Database, keys: Vec<String>) -> Result<(), Error> {
    database
        .write_statement(move |tx| {
            Box::pin(async move { Ok::<_, Error>(tx.execute(FORGET_VALUES, &[&keys]).await.map(drop)?) })
        })
        .await
}

#[cfg(test)]
mod tests {
    use super::Decision::*;
    use super::*;

    #[test]
    fn only_a_value_that_the_merchant_left_alone_follows_the_source() {
        let [old, stored, new, edited] = [1, 2, 3, 4].map(Fingerprint);
        let last = Last { in_source: old, in_shop: stored };
        let shops = [None, Some(stored), Some(new), Some(edited)];
        assert_eq!(shops.map(|shop| decide(new, None, shop)), [Create, Kept, Adopt, Kept]);
        assert_eq!(shops.map(|shop| decide(new, Some(&last), shop)), [Deleted, Change, Adopt, Kept]);
        assert_eq!(shops.map(|shop| decide(old, Some(&last), shop)), [Deleted, Unchanged, Unchanged, Unchanged]);
    }
}
