//! SQL for price indexes.

use database::{Connection, Transaction};
use domain::{CategoryId, ProductId};
use service::Error;

use crate::prices::price_lists::Resolved;
use crate::search::model::list::PriceIndex;

macro_rules! unseen_changes {
    () => {
        "FROM price_changes WHERE changed_in >= pg_snapshot_xmin(i.snapshot)
            AND changed_in < pg_snapshot_xmax(pg_current_snapshot())
            AND NOT pg_visible_in_snapshot(changed_in, i.snapshot) ORDER BY changed_in"
    };
}

database::statements! {
    /// An index that is complete, current, and safe from pruning.
    READY_INDEX = concat!("SELECT id FROM price_indexes i
        WHERE key = $1 AND server_started_at = pg_postmaster_start_time() AND fill_after IS NULL
          AND used_at > now() - interval '1 minute' AND (SELECT changed_in ", unseen_changes!(), " LIMIT 1) IS NULL");
    /// A digest that changes with the subcategories and rules of these categories.
    CATEGORY_FINGERPRINT = "SELECT md5(ARRAY(SELECT (id, extract(epoch FROM updated_at)) FROM categories
        WHERE id = ANY((SELECT with_subcategories($1))::uuid[]) ORDER BY id)::text)";
    /// The next products by id.
    PRODUCTS_AFTER = "SELECT id FROM products WHERE id > $1 ORDER BY id LIMIT $2";
    /// Creates or locks an index.
    LOCK_INDEX = "INSERT INTO price_indexes (key) VALUES ($1)
        ON CONFLICT (key, server_started_at) DO UPDATE SET used_at = now() RETURNING id, fill_after";
    /// Records how far an index is filled.
    ADVANCE_INDEX = "UPDATE price_indexes SET fill_after = $2 WHERE id = $1";
    /// Moves an index to this statement's snapshot, and returns the products that changed since its previous one.
    TAKE_PRICE_CHANGES = concat!("UPDATE price_indexes moved SET snapshot = pg_current_snapshot() FROM price_indexes i
        WHERE moved.id = $1 AND i.id = $1 RETURNING ARRAY(SELECT product_id ", unseen_changes!(), ")");
    /// Adds or replaces prices.
    INDEX_PRICES = "INSERT INTO indexed_prices (index_id, group_id, id, price, currency, compare_at_price)
        SELECT $1, (SELECT group_id FROM products WHERE id = resolved.id), *
        FROM unnest($2::uuid[], $3::numeric[], $4::text[], $5::numeric[]) AS resolved (id)
        ON CONFLICT (index_id, id) DO UPDATE
        SET price = excluded.price, currency = excluded.currency, compare_at_price = excluded.compare_at_price";
    /// Updates the planner's statistics.
    ANALYZE_INDEXES: WriteSql = "SELECT analyze_indexed_prices()";
    /// Deletes one index that was unused for a week, or for ten minutes unless it is among the last eight used.
    PRUNE_INDEX = "WITH pruned AS (
            DELETE FROM price_indexes WHERE id = (
                SELECT id FROM price_indexes
                WHERE used_at < now() - interval '7 days' OR used_at < now() - interval '10 minutes'
                  AND used_at < (SELECT used_at FROM price_indexes ORDER BY used_at DESC OFFSET 7 LIMIT 1)
                LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING id),
        emptied AS (DELETE FROM indexed_prices WHERE index_id = (SELECT id FROM pruned))
        SELECT id FROM pruned";
}

/// The index with this key, if a list can use it as it is.
pub async fn find_ready(db: &Connection, key: &str) -> Result<Option<PriceIndex>, Error> {
    Ok(db.query_opt(READY_INDEX, &[&key]).await?.map(|row| PriceIndex(row.get(0))))
}

/// Creates or locks an index. If it is incomplete, also returns the product after which filling continues.
pub async fn lock(tx: &Transaction, key: &str) -> Result<(PriceIndex, Option<ProductId>), Error> {
    let row = tx.query_one(LOCK_INDEX, &[&key]).await?;
    Ok((PriceIndex(row.get("id")), row.get("fill_after")))
}

/// A digest that changes with the subcategories and rules of these categories.
pub async fn category_fingerprint(db: &Connection, ids: &[CategoryId]) -> Result<String, Error> {
    Ok(db.query_one(CATEGORY_FINGERPRINT, &[&ids]).await?.get(0))
}

/// The ids of the next products.
pub async fn products_after(db: &Connection, after: ProductId, limit: i64) -> Result<Vec<ProductId>, Error> {
    Ok(db.query(PRODUCTS_AFTER, &[&after, &limit]).await?.iter().map(|row| row.get(0)).collect())
}

/// Records the last indexed product, or `None` once the index is complete.
pub async fn advance(tx: &Transaction, index: PriceIndex, last: Option<ProductId>) -> Result<(), Error> {
    tx.execute(ADVANCE_INDEX, &[&index.0, &last]).await?;
    Ok(())
}

/// Returns the products that changed since the last call. This transaction must index them again.
pub async fn take_changes(tx: &Transaction, index: PriceIndex) -> Result<Vec<ProductId>, Error> {
    Ok(tx.query_one(TAKE_PRICE_CHANGES, &[&index.0]).await?.get(0))
}

/// Stores the prices of these products.
pub async fn store(tx: &Transaction, index: PriceIndex, products: &[(ProductId, Resolved)]) -> Result<(), Error> {
    let ids: Vec<ProductId> = products.iter().map(|(id, _)| *id).collect();
    let (prices, currencies): (Vec<_>, Vec<_>) =
        products.iter().map(|(_, one)| (one.price.decimal(), one.price.currency().code())).unzip();
    let compare_at: Vec<_> =
        products.iter().map(|(_, one)| one.compare_at_price.map(|price| price.decimal())).collect();
    tx.execute(INDEX_PRICES, &[&index.0, &ids, &prices, &currencies, &compare_at]).await?;
    Ok(())
}

/// Updates the planner's statistics.
pub async fn analyze(tx: &Transaction) -> Result<(), Error> {
    tx.execute(ANALYZE_INDEXES, &[]).await?;
    Ok(())
}

/// Deletes one unused index, and returns whether there was one.
pub async fn prune_one(tx: &Transaction) -> Result<bool, Error> {
    Ok(tx.query_opt(PRUNE_INDEX, &[]).await?.is_some())
}
