//! SQL for imported redirects.

use database::{Command, Connection, Transaction};
use products::importing::NewRedirect;
use service::Error;

use crate::model::redirects::Known;

database::statements! {
    REDIRECT_CHAINS = "WITH RECURSIVE chain (path) AS (
            SELECT unnest($1::text[]) UNION SELECT (SELECT target_path FROM redirects WHERE from_path = path) FROM chain)
        SELECT r.* FROM chain,
            LATERAL (SELECT from_path, target, target_path, is_imported FROM redirects WHERE from_path = path OFFSET 0) r";
    IMPORTED_REDIRECTS = "SELECT from_path, target FROM imported_redirects WHERE from_path = ANY($1)";
    STORE_IMPORTED_REDIRECTS = "WITH recorded AS (
            INSERT INTO imported_redirects (from_path, target) SELECT * FROM unnest($1::text[], $2::text[])
            ON CONFLICT (from_path) DO UPDATE SET target = excluded.target)
        INSERT INTO redirects (from_path, target, target_path, is_imported) SELECT *, true FROM unnest($1, $2, $3::text[])
        ON CONFLICT (from_path) DO UPDATE SET target = excluded.target, target_path = excluded.target_path";
}

/// Reads the redirects that start at these paths.
pub async fn load(db: &Connection, paths: &[&String]) -> Result<Known, Error> {
    let mut known = Known::default();
    for row in db.query(REDIRECT_CHAINS, &[&paths]).await? {
        let one = NewRedirect {
            from_path: row.get("from_path"),
            target: row.get("target"),
            target_path: row.get("target_path"),
        };
        known.from_imports.extend(row.get::<_, bool>("is_imported").then(|| one.from_path.clone()));
        known.current.insert(one.from_path.clone(), one);
    }
    known.imported =
        db.query(IMPORTED_REDIRECTS, &[&paths]).await?.iter().map(|row| (row.get(0), row.get(1))).collect();
    Ok(known)
}

/// Creates or changes redirects.
pub async fn store(tx: &Transaction, redirects: &[NewRedirect]) -> Result<(), Error> {
    let command = Command::new(STORE_IMPORTED_REDIRECTS)
        .column(redirects, |one| one.from_path.as_str())
        .column(redirects, |one| one.target.as_str())
        .column(redirects, |one| one.target_path.as_deref());
    tx.run(&command).await?;
    Ok(())
}
