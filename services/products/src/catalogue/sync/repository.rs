//! SQL for lookups and bulk updates by SKU, and for the change feed.

use database::{Command, Connection, Row, Transaction};
use domain::ProductGroupId;
use products_client::Product;
use products_client::sync::ProductChange;
use service::Error;
use service::changes::Feed;
use uuid::Uuid;

use crate::catalogue::repository::{product, product_columns};

database::statements! {
    FIND_BY_SKU = concat!("SELECT ", product_columns!(), " FROM unnest($1::text[]) AS wanted (sku)
        CROSS JOIN LATERAL (SELECT * FROM products WHERE sku = wanted.sku AND deleted_at IS NULL OFFSET 0) p");
    /// Locks in id order, as sales do.
    LOCK_BY_SKU = concat!("SELECT ", product_columns!(), " FROM products p
        WHERE p.id = ANY (ARRAY(
                SELECT (SELECT id FROM products WHERE sku = wanted.sku AND deleted_at IS NULL)
                FROM unnest($1::text[]) AS wanted (sku)))
          AND num_nulls(p.deleted_at) = 1
        ORDER BY p.id FOR NO KEY UPDATE");
    /// Both parts see the stock from before the statement.
    SET_STOCK_BY_SKU = "WITH wanted AS (
            SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::int[]) AS wanted (entry_id, id, stock)),
        written AS (
            UPDATE products p SET stock_quantity = wanted.stock, updated_at = now(), change_position = NULL
            FROM wanted WHERE p.id = wanted.id AND p.id = ANY($2))
        INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
        SELECT entry_id, id, stock - (SELECT stock_quantity FROM products p WHERE p.id = wanted.id), stock,
            $4::text, $5::text
        FROM wanted";
    CHANGES_AFTER = "SELECT id, change_position FROM products WHERE change_position > $1
        ORDER BY change_position LIMIT $2";
    NUMBER_CHANGES: WriteSql = "SELECT number_changes($1)";
    CHANGED_PRODUCTS = concat!("SELECT p.deleted_at IS NOT NULL AS deleted, ", product_columns!(),
        " FROM products p WHERE p.id = ANY($1) ORDER BY array_position($1, p.id)");
    LIST_VARIANTS_AGAIN = "UPDATE products SET change_position = NULL
        WHERE group_id = ANY($1) AND num_nulls(deleted_at) = 1 AND num_nulls(change_position) = 0";
}

/// The change feed of products.
pub const FEED: Feed = Feed { name: "products", after: CHANGES_AFTER, number: NUMBER_CHANGES };

/// Finds the products with these SKUs that are not deleted.
pub async fn find(db: &Connection, skus: &[String]) -> Result<Vec<Product>, Error> {
    let skus = searchable(skus);
    db.query(FIND_BY_SKU, &[&skus]).await?.iter().map(product).collect()
}

/// Like [`find`], and locks the products until the transaction ends.
pub async fn lock(tx: &Transaction, skus: &[String]) -> Result<Vec<Product>, Error> {
    let skus = searchable(skus);
    tx.query(LOCK_BY_SKU, &[&skus]).await?.iter().map(product).collect()
}

/// Removes duplicates, and text that PostgreSQL rejects and therefore no product has.
fn searchable(skus: &[String]) -> Vec<&str> {
    let mut skus: Vec<&str> = skus.iter().map(String::as_str).filter(|sku| !sku.contains('\0')).collect();
    skus.sort_unstable();
    skus.dedup();
    skus
}

/// Writes the stock of locked products, and records it in their history.
pub async fn set_stock(tx: &Transaction, products: &[Product], reason: &str, actor: &str) -> Result<(), Error> {
    if products.is_empty() {
        return Ok(());
    }
    let command = Command::new(SET_STOCK_BY_SKU)
        .column(products, |_| Uuid::now_v7())
        .column(products, |product| product.id)
        .column(products, |product| product.stock_quantity)
        .with(reason)
        .with(actor);
    tx.run(&command).await?;
    Ok(())
}

/// Reads products for the change feed, in the order of `ids`.
pub async fn changes(db: &Connection, ids: &[Uuid]) -> Result<Vec<ProductChange>, Error> {
    let change = |row: &Row| -> Result<ProductChange, Error> {
        let deleted: bool = row.get("deleted");
        let current = if deleted { None } else { Some(product(row)?) };
        Ok(ProductChange { id: row.get("id"), sku: row.get("sku"), deleted, product: current })
    };
    db.query(CHANGED_PRODUCTS, &[&ids]).await?.iter().map(change).collect()
}

/// Makes the change feed list the locked variants of these groups again.
pub async fn list_variants_again(tx: &Transaction, groups: &[ProductGroupId]) -> Result<(), Error> {
    tx.execute(LIST_VARIANTS_AGAIN, &[&groups]).await?;
    Ok(())
}
