//! The site that each coupon and review was fetched from.

use database::{Connection, Transaction};
use products_client::imports::RecordKind;
use service::Error;

database::statements! {
    FETCHED_RECORDS = "SELECT site, label FROM fetched_records WHERE kind = $1 ORDER BY label";
    SAVE_FETCHED = "INSERT INTO fetched_records AS old SELECT DISTINCT $1::text, unnest($2::text[]), $3::text
        ON CONFLICT (kind, label) DO UPDATE SET site = excluded.site WHERE old.site <> excluded.site";
    FORGET_FETCHED = "DELETE FROM fetched_records WHERE kind = $1 AND label = ANY($2)";
}

/// Each record's site, and its label in lower case.
pub async fn all(db: &Connection, kind: RecordKind) -> Result<Vec<(String, String)>, Error> {
    Ok(db.query(FETCHED_RECORDS, &[&kind.as_str()]).await?.iter().map(|row| (row.get(0), row.get(1))).collect())
}

/// Records the source that imported these records last. An uploaded file has no site.
pub async fn save(tx: &Transaction, kind: RecordKind, site: Option<&str>, labels: &[String]) -> Result<(), Error> {
    match site {
        Some(site) => tx.execute(SAVE_FETCHED, &[&kind.as_str(), &labels, &site]).await?,
        None => tx.execute(FORGET_FETCHED, &[&kind.as_str(), &labels]).await?,
    };
    Ok(())
}
