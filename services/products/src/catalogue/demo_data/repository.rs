//! SQL that finds the unedited parts of the demo catalogue.

use database::{Connection, Transaction};
use domain::{CategoryId, ProductGroupId, ProductId};
use service::Error;

use super::file::DEMO;

/// The product that the demo page adds with its samples.
const SAMPLE_SKU: &str = "DEMOSAMPLETASTING";

database::statements! {
    /// The groups whose variants all have one of these SKUs, a demo image and their first version. `$2` has no image.
    UNEDITED_GROUPS = "SELECT g.id, variants.ids FROM product_groups g
        CROSS JOIN LATERAL (
            SELECT array_agg(id) AS ids,
                bool_and(version = 1 AND sku = ANY($1) AND coalesce(image_url LIKE '/images/%', sku = $2)) AS is_unedited
            FROM products WHERE group_id = g.id AND deleted_at IS NULL) variants
        WHERE g.id = ANY (ARRAY(SELECT p.group_id FROM unnest($1::text[]) AS wanted,
                LATERAL (SELECT group_id FROM products WHERE sku = wanted AND deleted_at IS NULL OFFSET 0) p))
            AND g.version = 1 AND variants.is_unedited";
    /// Locks the top-level categories that have one of these names with its description.
    LOCK_UNEDITED_CATEGORIES = "SELECT id FROM categories
        WHERE parent_id IS NULL AND deleted_at IS NULL AND num_nonnulls(image_url, description_html, sort, rules) = 0
            AND (name, description) IN (SELECT * FROM unnest($1::text[], $2::text[]))
        ORDER BY id FOR NO KEY UPDATE";
}

/// Returns the demo's product groups that nobody has edited, each with its variants.
pub async fn unedited_groups(db: &Connection) -> Result<Vec<(ProductGroupId, Vec<ProductId>)>, Error> {
    let skus: Vec<&str> = DEMO.skus().chain([SAMPLE_SKU]).collect();
    Ok(db
        .query(UNEDITED_GROUPS, &[&skus, &SAMPLE_SKU])
        .await?
        .iter()
        .map(|row| (row.get("id"), row.get("ids")))
        .collect())
}

/// Locks the demo's categories that nobody has edited.
pub async fn lock_unedited_categories(tx: &Transaction) -> Result<Vec<CategoryId>, Error> {
    let (names, descriptions): (Vec<&str>, Vec<&str>) =
        DEMO.categories.iter().map(|category| (category.name.as_str(), category.description.as_str())).unzip();
    Ok(tx.query(LOCK_UNEDITED_CATEGORIES, &[&names, &descriptions]).await?.iter().map(|row| row.get(0)).collect())
}
