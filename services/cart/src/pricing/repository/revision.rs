//! SQL for the revision of the pricing rules, which each process compares with that of its cache.

use database::{Connection, Transaction};
use service::Error;
use uuid::Uuid;

database::statements! {
    READ = "SELECT revision, tax_revision FROM destination_revisions";
    REVISE = "INSERT INTO destination_revisions (revision) VALUES ($1)
         ON CONFLICT (latest) DO UPDATE SET revision = excluded.revision";
    REVISE_TAXES = "INSERT INTO destination_revisions (revision, tax_revision) VALUES ($1, $1)
         ON CONFLICT (latest) DO UPDATE SET revision = excluded.revision, tax_revision = excluded.tax_revision";
}

/// Reads the revision of all rules, and that of the tax rates.
pub async fn read(db: &Connection) -> Result<(Option<Uuid>, Option<Uuid>), Error> {
    Ok(db.query_opt(READ, &[]).await?.map_or((None, None), |row| (row.get("revision"), row.get("tax_revision"))))
}

/// Invalidates the cached rules of all processes. Call it in every transaction that changes zones, methods or automatic
/// discounts. It locks the revision until the transaction ends.
pub async fn revise(tx: &Transaction) -> Result<(), Error> {
    tx.execute(REVISE, &[&Uuid::new_v4()]).await?;
    Ok(())
}

/// Like [`revise`], for a change to the tax rates.
pub async fn revise_taxes(tx: &Transaction) -> Result<(), Error> {
    tx.execute(REVISE_TAXES, &[&Uuid::new_v4()]).await?;
    Ok(())
}
