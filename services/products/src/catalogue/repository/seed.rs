//! SQL for seeding the demo catalogue in batches.

use database::{Command, Connection, Row, Transaction};
use domain::{CategoryId, Currency, ProductId};
use products_client::{CreateProduct, Product};
use service::Error;
use uuid::Uuid;

use super::{product, product_columns};

database::statements! {
    /// Serialises seed runs.
    LOCK = "SELECT pg_advisory_xact_lock(hashtext(current_schema() || '.seed'))";
    /// Which of these SKUs exist, including those of deleted products, which only the index of similar SKUs has.
    KNOWN_SKUS = r#"SELECT p.sku FROM unnest($1::text[]) AS wanted, LATERAL (SELECT sku FROM products
        WHERE ltrim(lower(sku COLLATE "C"), '0') = ltrim(lower(wanted COLLATE "C"), '0') AND sku = wanted OFFSET 0) p"#;
    /// Which of these slugs are in use.
    KNOWN_SLUGS = "SELECT slug FROM product_groups WHERE slug = ANY($1) AND deleted_at IS NULL";
    /// Which of these image files exist.
    KNOWN_PICTURES = "SELECT file FROM pictures WHERE file = ANY($1)";
    /// Inserts the missing categories.
    CATEGORIES = "INSERT INTO categories (id, name, description)
        SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[])
        ON CONFLICT (parent_id, lower(name)) WHERE deleted_at IS NULL DO NOTHING";
    /// The ids of top-level categories by name.
    CATEGORY_IDS = "SELECT id, lower(name) AS name FROM categories
        WHERE lower(name) = ANY($1) AND parent_id IS NULL AND deleted_at IS NULL";
    /// New products with their opening stock.
    PRODUCTS: NamedSql = concat!("WITH p AS (
            INSERT INTO products (id, name, sku, price, currency, description, stock_quantity, category_id, image_url,
                images, tax_class, weight_grams, category_name)
            SELECT id, name, sku, price, $currency, description, stock_quantity, category_id, image_url,
                   string_to_array(images, ' '), tax_class, weight_grams,
                   (SELECT c.name FROM categories c WHERE c.id = fresh.category_id)
            FROM unnest($id::uuid[], $name::text[], $sku::text[], $price::numeric[], $description::text[],
                $stock_quantity::int[], $category_id::uuid[], $image_url::text[], $images::text[], $tax_class::text[],
                $weight_grams::int[])
                AS fresh (id, name, sku, price, description, stock_quantity, category_id, image_url, images, tax_class,
                          weight_grams)
            ON CONFLICT (sku) WHERE deleted_at IS NULL DO NOTHING
            RETURNING *),
        opened AS (
            INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
            SELECT fresh.history_id, p.id, p.stock_quantity, p.stock_quantity, 'initial stock', 'seed'
            FROM p JOIN unnest($id::uuid[], $history_id::uuid[]) AS fresh (id, history_id) ON fresh.id = p.id
            WHERE p.stock_quantity > 0)
        SELECT ", product_columns!(), " FROM p");
    /// Inserts the missing images.
    PICTURES = "INSERT INTO pictures (file, content_type, etag, bytes)
        SELECT file, 'image/svg+xml', concat(chr(34), encode(sha256(bytes), 'hex'), chr(34)), bytes
        FROM unnest($1::text[], $2::bytea[]) AS drawn (file, bytes)
        ON CONFLICT (file) DO NOTHING";
}

/// Takes the seed lock, waiting for any other seed run to finish.
pub async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK, &[]).await?;
    Ok(())
}

/// Returns the SKUs that exist, including those of deleted products, so that seeding does not restore them.
pub async fn known_skus(tx: &Transaction, skus: &[&str]) -> Result<Vec<String>, Error> {
    Ok(tx.query(KNOWN_SKUS, &[&skus]).await?.iter().map(|row| row.get("sku")).collect())
}

/// Returns the slugs that are taken.
pub async fn known_slugs(tx: &Transaction, slugs: &[&str]) -> Result<Vec<String>, Error> {
    Ok(tx.query(KNOWN_SLUGS, &[&slugs]).await?.iter().map(|row| row.get("slug")).collect())
}

/// Returns the image file names that exist.
pub async fn known_pictures(db: &Connection, files: &[String]) -> Result<Vec<String>, Error> {
    Ok(db.query(KNOWN_PICTURES, &[&files]).await?.iter().map(|row| row.get("file")).collect())
}

/// Inserts the missing categories and returns their number.
pub async fn insert_categories(tx: &Transaction, categories: &[(&str, &str)]) -> Result<u64, Error> {
    let ids: Vec<CategoryId> = categories.iter().map(|_| CategoryId::new()).collect();
    let (names, descriptions): (Vec<&str>, Vec<&str>) = categories.iter().copied().unzip();
    Ok(tx.execute(CATEGORIES, &[&ids, &names, &descriptions]).await?)
}

/// Returns the ids of top-level categories by lower-case name.
pub async fn category_ids(tx: &Transaction, names: &[String]) -> Result<Vec<(String, CategoryId)>, Error> {
    let read = |row: &Row| (row.get("name"), row.get("id"));
    Ok(tx.query(CATEGORY_IDS, &[&names]).await?.iter().map(read).collect())
}

/// Inserts products with their opening stock and returns them. They are priced in euros and have no supplier.
pub async fn insert_products(tx: &Transaction, new: &[CreateProduct]) -> Result<Vec<Product>, Error> {
    let command = Command::named(PRODUCTS)
        .set_column("id", new, |_| ProductId::new())
        .set_column("name", new, |product| product.name.as_str())
        .set_column("sku", new, |product| product.sku.as_str())
        .set_column("price", new, |product| product.price.decimal())
        .set_column("description", new, |product| product.description.as_deref())
        .set_column("stock_quantity", new, |product| product.stock_quantity)
        .set_column("category_id", new, |product| product.category_id)
        .set_column("image_url", new, |product| product.image_url.as_deref())
        .set("currency", Currency::EUR.code())
        .set_column("history_id", new, |_| Uuid::now_v7())
        // `unnest` would flatten an array of arrays, so join with spaces, which no URL contains.
        .set_column("images", new, |product| product.images.join(" "))
        .set_column("tax_class", new, |product| product.tax_class.as_deref())
        .set_column("weight_grams", new, |product| product.weight_grams);
    tx.run(&command).await?.iter().map(product).collect()
}

/// Stores images, given as (file name, SVG), with a content hash as entity tag. Returns the number inserted.
pub async fn insert_pictures(tx: &Transaction, pictures: &[(&str, &[u8])]) -> Result<u64, Error> {
    let (files, bytes): (Vec<&str>, Vec<&[u8]>) = pictures.iter().copied().unzip();
    Ok(tx.execute(PICTURES, &[&files, &bytes]).await?)
}
