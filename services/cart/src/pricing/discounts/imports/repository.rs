//! SQL for imported discounts and their uses.

use std::collections::HashMap;

use cart_client::imports::CodeUse;
use database::{Command, Connection, Row, Transaction};
use domain::DiscountId;
use json::Json;
use service::Error;
use uuid::Uuid;

use super::model::{Change, Known, Snapshot, Version};
use crate::pricing::discounts::repository::count_automatic;
use crate::pricing::discounts::repository::redemptions::email_hash;

database::statements! {
    LOCK_IMPORTS = "SELECT pg_advisory_xact_lock(hashtext('cart.imported_discounts')::bigint)";
    /// `LIMIT` forces one lookup per key, even if planned while the tables were small.
    FIND_IMPORTED = "SELECT i.key, i.terms AS imported_terms, i.disabled AS imported_disabled, i.deactivated,
            i.created_by, i.changed_by, d.*,
            (SELECT count(*)::int FROM redemptions WHERE discount_id = d.id AND state <> 'released') AS own_uses
        FROM imported_discounts i
        CROSS JOIN LATERAL (SELECT id, terms, disabled, imported_uses FROM discounts WHERE id = i.discount_id LIMIT 1) d
        WHERE i.key = ANY($1)";
    TAKEN_CODES = "SELECT code FROM discount_codes WHERE code = ANY($1)";
    RECORD_IMPORTED = "WITH counted AS (UPDATE discounts SET imported_uses = $6, disabled = $7 WHERE id = $2)
        INSERT INTO imported_discounts (key, discount_id, terms, disabled, created_by, deactivated)
        VALUES ($1, $2, $3, $4, $5, $8)
        ON CONFLICT (key) DO UPDATE SET terms = $3, disabled = $4, changed_by = $5, deactivated = $8";
    ADD_IMPORTED_USES = concat!("INSERT INTO imported_code_uses (email_hash, code, order_number)
        SELECT ", email_hash!(), ", code, order_number
        FROM unnest($1::text[], $2::text[], $3::text[]) AS used (email, code, order_number)
        ORDER BY 1, 2, 3 ON CONFLICT DO NOTHING");
}

/// Waits for other imports of discounts.
pub(super) async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_IMPORTS, &[]).await?;
    Ok(())
}

pub(super) async fn read(db: &Connection, keys: &[&str]) -> Result<Snapshot, Error> {
    let mut known = HashMap::new();
    for row in db.query(FIND_IMPORTED, &[&keys]).await? {
        let discount = Known {
            id: row.get("id"),
            current: version(&row, "terms", "disabled")?,
            imported: version(&row, "imported_terms", "imported_disabled")?,
            imported_uses: row.get("imported_uses"),
            is_deactivated: row.get("deactivated"),
            own_uses: row.get("own_uses"),
            created_by: row.get("created_by"),
            changed_by: row.get("changed_by"),
        };
        known.insert(row.get("key"), discount);
    }
    let taken = db.query(TAKEN_CODES, &[&keys]).await?.iter().map(|row| row.get("code")).collect();
    Ok(Snapshot { known, taken, automatic: count_automatic(db).await? })
}

fn version(row: &Row, terms: &str, disabled: &str) -> Result<Version, Error> {
    let Json(terms) = row.try_get(terms)?;
    Ok(Version { terms, disabled: row.get(disabled) })
}

/// Stores all of a change but the discount's terms.
pub(super) async fn record(tx: &Transaction, id: DiscountId, change: &Change, import: Uuid) -> Result<(), Error> {
    let Change { key, result, imported, uses, is_deactivated, .. } = change;
    tx.execute(
        RECORD_IMPORTED,
        &[key, &id, &Json(&imported.terms), &imported.disabled, &import, uses, &result.disabled, is_deactivated],
    )
    .await?;
    Ok(())
}

pub(super) async fn add_uses(tx: &Transaction, uses: &[CodeUse]) -> Result<(), Error> {
    let insert = Command::new(ADD_IMPORTED_USES)
        .column(uses, |one| one.email.as_str())
        .column(uses, |one| one.code.as_str())
        .column(uses, |one| one.order.as_str());
    tx.run(&insert).await?;
    Ok(())
}
