//! SQL for the product and main category of sold variants.

use database::{Connection, Row};
use domain::ProductId;
use products_client::headings::VariantHeadings;
use service::Error;

database::statements! {
    /// A deleted variant stays with its product while that has other variants.
    HEADINGS = "SELECT id, name, CASE WHEN deleted_at IS NULL THEN sku END AS sku,
            group_id, (SELECT name FROM product_groups WHERE id = p.group_id) AS group_name,
            category_id, (SELECT CASE WHEN deleted_at IS NULL THEN name END FROM categories WHERE id = p.category_id) AS category_name
        FROM products p WHERE id = ANY ($1)
          AND (deleted_at IS NULL OR (SELECT true FROM products WHERE group_id = p.group_id AND deleted_at IS NULL LIMIT 1))";
}

/// Reads the headings of those variants whose product exists.
pub async fn of(db: &Connection, ids: &[ProductId]) -> Result<Vec<VariantHeadings>, Error> {
    let headings = |row: &Row| VariantHeadings {
        product_id: row.get("id"),
        name: row.get("name"),
        sku: row.get("sku"),
        group_id: row.get("group_id"),
        group_name: row.get("group_name"),
        category_id: row.get::<_, Option<&str>>("category_name").and(row.get("category_id")),
        category_name: row.get("category_name"),
    };
    Ok(db.query(HEADINGS, &[&ids]).await?.iter().map(headings).collect())
}
