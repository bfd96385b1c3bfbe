//! SQL for the records of earlier imports: baselines, categories, waiting stock and old URLs.

use catalogue_files::{self as file, StockLevel};
use database::{Command, Connection, Row, Transaction};
use domain::{CategoryId, ProductId};
use json::Json;
use serde_json::json;
use service::Error;

use super::shop;
use crate::model::baseline::{self, Baseline};
use crate::model::categories::Tree;
use crate::model::images::Stored;
use crate::model::inventory;
use crate::model::links::{Holder, Holders};
use crate::model::locations::Shares;
use crate::model::plan::Plan;
use crate::model::snapshot::{FormerVariant, Snapshot};

database::statements! {
    FORMER_VARIANTS = "SELECT b.product_key, b.product_id, p.group_id FROM import_baselines b,
            LATERAL (SELECT group_id, deleted_at FROM products WHERE id = b.product_id OFFSET 0) p
        WHERE b.product_key = ANY($1) ORDER BY p.deleted_at NULLS LAST, b.product_id";
    BASELINES = "SELECT product_id, baseline FROM import_baselines WHERE product_id = ANY($1)";
    HANDLE_HOLDERS = "SELECT product_key, baseline ->> 'permalink' AS permalink, baseline ->> 'name' AS name,
            baseline ->> 'sku' AS sku
        FROM import_baselines WHERE product_key = ANY($1)";
    /// Unless the description had been edited.
    FOLLOW_DESCRIPTIONS = "UPDATE import_baselines b
        SET baseline = jsonb_set(baseline, '{values,fingerprints,description}', to_jsonb(wanted.after))
        FROM unnest($1::uuid[], $2::text[], $3::text[]) AS wanted (id, before, after)
        WHERE b.product_id = wanted.id AND baseline #>> '{values,fingerprints,description}' = wanted.before";
    STORE_BASELINES = "INSERT INTO import_baselines (product_id, product_key, baseline)
        SELECT id, baseline ->> 'key', baseline FROM unnest($1::uuid[], $2::jsonb[]) AS wanted (id, baseline)
        ON CONFLICT (product_id) DO UPDATE SET product_key = excluded.product_key, baseline = excluded.baseline";
    CATEGORIES_AS_IMPORTED = "SELECT i.parent_id AS imported_parent_id, i.name AS imported_name, c.id, c.parent_id, c.name,
            c.deleted_at IS NULL AS is_living,
            EXISTS (SELECT FROM old_urls WHERE category_id = c.id AND starts_with(path, '/collections/') OFFSET 0) AS is_collection
        FROM imported_categories i, LATERAL (SELECT * FROM categories WHERE id = i.category_id OFFSET 0) c
        WHERE i.name = ANY($1) ORDER BY is_living, c.id";
    WAITING_STOCK = "SELECT handle, sku, option_values, quantity, location_shares, tariff_code, origin_country
            FROM waiting_stock WHERE handle = ANY($1)
        UNION SELECT handle, sku, option_values, quantity, location_shares, tariff_code, origin_country
            FROM waiting_stock WHERE sku = ANY($2) ORDER BY 1, 2, 3";
    STORE_WAITING_STOCK = "INSERT INTO waiting_stock SELECT * FROM jsonb_populate_recordset(NULL::waiting_stock, $1)
        ON CONFLICT (key) DO UPDATE SET sku = excluded.sku, quantity = excluded.quantity,
            location_shares = excluded.location_shares, tariff_code = excluded.tariff_code, origin_country = excluded.origin_country";
    DELETE_WAITING_STOCK = "DELETE FROM waiting_stock WHERE key = ANY($1)";
    NEVER_STOCKED = "SELECT wanted FROM unnest($1::uuid[]) AS wanted
        WHERE NOT EXISTS (SELECT FROM inventory_history WHERE product_id = wanted OFFSET 0)";
    /// Of two products with the same name, the first keeps the path while it is published, unless `$3` has the path.
    STORE_PRODUCT_URLS = "INSERT INTO old_urls AS stored (path, group_id)
        SELECT DISTINCT ON (path) * FROM unnest($1::text[], $2::uuid[]) AS wanted (path, id) ORDER BY path, id
        ON CONFLICT (path) DO UPDATE SET group_id = excluded.group_id, category_id = NULL, target = NULL
        WHERE stored.group_id IS DISTINCT FROM excluded.group_id
          AND (stored.path = ANY($3) OR published_product_path(stored.group_id) IS NULL)";
    /// Only a category's first import sets its description, so that a removed one stays removed.
    STORE_CATEGORY_URLS = "WITH added AS (
            INSERT INTO old_urls AS stored (path, category_id)
            SELECT DISTINCT ON (path) * FROM unnest($1::text[], $2::uuid[]) AS wanted (path, id) WHERE path IS NOT NULL
            ON CONFLICT (path) DO UPDATE SET category_id = excluded.category_id WHERE stored.category_id <> excluded.category_id
            RETURNING category_id)
        UPDATE categories SET description = left(($3::text[])[array_position($2, id)], 2000), updated_at = now(),
            description_html = ($4::text[])[array_position($2, id)]
        WHERE id = ANY (ARRAY(SELECT category_id FROM added)) AND num_nonnulls(description, description_html) = 0";
}

/// Adds the variants that these products were imported as, and the stock that waits for them.
pub async fn load_keys(db: &Connection, products: &[file::Product], snapshot: &mut Snapshot) -> Result<(), Error> {
    let keys: Vec<String> = products.iter().filter_map(baseline::product_key).collect();
    for row in db.query(FORMER_VARIANTS, &[&keys]).await? {
        let variant = FormerVariant { id: row.get("product_id"), group_id: row.get("group_id") };
        snapshot.former_variants.entry(row.get("product_key")).or_default().push(variant);
    }
    let handles: Vec<&String> = products.iter().flat_map(|product| &product.handle).collect();
    let skus: Vec<&String> = products.iter().flat_map(|product| &product.variants).map(|row| &row.sku).collect();
    for row in db.query(WAITING_STOCK, &[&handles, &skus]).await? {
        let level = StockLevel {
            handle: row.get("handle"),
            options: row.get("option_values"),
            sku: row.get("sku"),
            available: row.get::<_, i32>("quantity").unsigned_abs(),
            by_location: Vec::new(),
            tariff_code: row.get("tariff_code"),
            origin_country: row.get("origin_country"),
        };
        snapshot.waiting_stock.push((level, shares(&row)));
    }
    Ok(())
}

/// Reads the column `location_shares`.
pub fn shares(row: &Row) -> Shares {
    row.get::<_, Option<Json<Shares>>>("location_shares").map(|Json(shares)| shares).unwrap_or_default()
}

/// The variants that were imported under these slugs.
pub async fn handle_holders(db: &Connection, slugs: &[String]) -> Result<Holders, Error> {
    let mut holders = Holders::new();
    for slugs in slugs.chunks(5_000) {
        for row in db.query(HANDLE_HOLDERS, &[&slugs]).await? {
            let holder = Holder { permalink: row.get("permalink"), name: row.get("name"), sku: row.get("sku") };
            holders.entry(row.get("product_key")).or_default().push(holder);
        }
    }
    Ok(holders)
}

/// Replaces the fingerprints of descriptions whose images were downloaded, which is not an edit.
pub async fn follow_descriptions(tx: &Transaction, changes: &[(ProductId, [String; 2])]) -> Result<(), Error> {
    let command = Command::new(FOLLOW_DESCRIPTIONS)
        .column(changes, |(id, _)| *id)
        .column(changes, |(_, [before, _])| before.as_str())
        .column(changes, |(_, [_, after])| after.as_str());
    tx.run(&command).await?;
    Ok(())
}

/// The variants of the snapshot's products.
pub fn variant_ids(snapshot: &Snapshot) -> Vec<ProductId> {
    snapshot.products.values().flat_map(|shop| &shop.variants).map(|variant| variant.id).collect()
}

/// Adds the baselines of the snapshot's variants.
pub async fn load_baselines(db: &Connection, snapshot: &mut Snapshot) -> Result<(), Error> {
    let mut ids = variant_ids(snapshot);
    ids.extend(snapshot.former_variants.values().flatten().map(|variant| variant.id));
    for row in db.query(BASELINES, &[&ids]).await? {
        let Json(baseline) = row.try_get::<_, Json<Baseline>>("baseline").map_err(Error::internal)?;
        snapshot.baselines.insert(row.get("product_id"), baseline);
    }
    Ok(())
}

/// Marks the snapshot's variants that have no inventory history.
pub async fn load_never_stocked(db: &Connection, snapshot: &mut Snapshot) -> Result<(), Error> {
    let rows = db.query(NEVER_STOCKED, &[&variant_ids(snapshot)]).await?;
    snapshot.never_stocked = rows.iter().map(|row| row.get(0)).collect();
    Ok(())
}

/// Adds the categories that were imported with these names.
pub async fn load_categories(db: &Connection, names: &[&String], tree: &mut Tree) -> Result<(), Error> {
    for row in db.query(CATEGORIES_AS_IMPORTED, &[&names]).await? {
        let living = row.get::<_, bool>("is_living").then(|| shop::node(&row));
        let key = (row.get("imported_parent_id"), row.get("imported_name"));
        tree.as_imported.insert(key, living.as_ref().map(|node| node.id));
        if let Some(node) = living {
            tree.collections.extend(row.get::<_, bool>("is_collection").then_some(node.id));
            tree.insert(node);
        }
    }
    Ok(())
}

/// Writes a plan's baselines, old URLs and waiting stock.
pub async fn write(tx: &Transaction, plan: &Plan) -> Result<(), Error> {
    let Plan { baselines, old_urls, waiting_stock, applied_stock, .. } = plan;
    if !baselines.is_empty() {
        let command = Command::new(STORE_BASELINES).column(baselines, |(id, _)| *id);
        tx.run(&command.column(baselines, |(_, baseline)| Json(baseline))).await?;
    }
    if !old_urls.is_empty() {
        let command = Command::new(STORE_PRODUCT_URLS).column(old_urls, |(path, _)| path.as_str());
        tx.run(&command.column(old_urls, |(_, id)| *id).with(&plan.permalinks)).await?;
    }
    if !applied_stock.is_empty() {
        tx.execute(DELETE_WAITING_STOCK, &[applied_stock]).await?;
    }
    if !waiting_stock.is_empty() {
        let row = |(level, shares): &(StockLevel, Shares)| {
            let (key, StockLevel { handle, options, sku, available, .. }) = (inventory::key(level), level);
            json!({"key": key, "handle": handle, "sku": sku, "option_values": options, "quantity": available,
                "location_shares": shares, "tariff_code": level.tariff_code, "origin_country": level.origin_country})
        };
        let rows: serde_json::Value = waiting_stock.iter().map(row).collect();
        tx.execute(STORE_WAITING_STOCK, &[&rows]).await?;
    }
    Ok(())
}

/// Stores the old URLs and descriptions of WooCommerce's categories.
pub async fn write_categories(tx: &Transaction, all: &[(CategoryId, &file::Category)]) -> Result<(), Error> {
    let command = Command::new(STORE_CATEGORY_URLS)
        .column(all, |(_, category)| crate::model::source_categories::old_url(category))
        .column(all, |(id, _)| *id)
        .column(all, |(_, category)| category.description.as_deref())
        .column(all, |(_, category)| category.description_html.as_deref().map(|html| Stored::default().in_html(html)));
    tx.run(&command).await?;
    Ok(())
}
