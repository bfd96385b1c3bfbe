//! SQL for the cart's read model of the catalogue.

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction};
use domain::{Currency, Money, ProductId};
use json::Json;
use service::Error;

use super::{CatalogueProduct, ProductDetails};

database::statements! {
    FIND = "SELECT product_id, name, sku, price, currency, image_url, version, deleted, details -> 'rules' AS rules
         FROM products WHERE product_id = $1";
    FIND_EACH = "SELECT product_id, name, sku, price, currency, image_url, version, deleted, details -> 'rules' AS rules
         FROM products WHERE product_id = ANY($1)";
    /// Only newer versions are written, because events come in any order. The same version may complete the details.
    PUT = "INSERT INTO products
             (product_id, name, sku, price, currency, image_url, version, deleted, details, details_version)
         SELECT product_id, name, sku, price, currency, image_url, version, deleted, details,
                CASE WHEN complete THEN version END
         FROM unnest($1::uuid[], $2::text[], $3::text[], $4::numeric[], $5::text[], $6::text[], $7::bigint[], $8::bool[],
                     $9::jsonb[], $10::bool[])
           AS copy (product_id, name, sku, price, currency, image_url, version, deleted, details, complete)
         ORDER BY product_id
         ON CONFLICT (product_id) DO UPDATE
         SET name = excluded.name, sku = excluded.sku, price = excluded.price, currency = excluded.currency,
             image_url = excluded.image_url, version = excluded.version, deleted = excluded.deleted,
             details = excluded.details, details_version = excluded.details_version, updated_at = now()
         WHERE products.version < excluded.version
            OR products.version = excluded.details_version AND products.details_version IS DISTINCT FROM products.version";
    STALE = "SELECT product_id FROM products WHERE details_version IS DISTINCT FROM version AND product_id > $1
         ORDER BY product_id LIMIT $2";
    /// Locks in id order, as `PUT` does.
    SETTLE = "UPDATE products SET details_version = version WHERE product_id = ANY(ARRAY(
            SELECT product_id FROM products JOIN unnest($1::uuid[], $2::bigint[]) AS seen (product_id, version)
                USING (product_id, version)
            WHERE details_version IS DISTINCT FROM version ORDER BY product_id FOR NO KEY UPDATE OF products))";
}

/// Finds a product, even a deleted one.
pub async fn find(db: &Connection, id: ProductId) -> Result<Option<CatalogueProduct>, Error> {
    Ok(find_each(db, &[id]).await?.remove(&id))
}

/// Finds several products, including deleted ones.
pub async fn find_each(db: &Connection, ids: &[ProductId]) -> Result<HashMap<ProductId, CatalogueProduct>, Error> {
    let command = if let [id] = ids { Command::read(FIND).with(id) } else { Command::read(FIND_EACH).with(ids) };
    db.run(&command).await?.iter().map(|row| copy_from(row).map(|copy| (copy.id, copy))).collect()
}

fn copy_from(row: &Row) -> Result<CatalogueProduct, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    Ok(CatalogueProduct {
        id: row.get("product_id"),
        name: row.get("name"),
        sku: row.get("sku"),
        price: Money::from_decimal(row.get("price"), currency).map_err(Error::internal)?,
        image_url: row.get("image_url"),
        version: row.get("version"),
        deleted: row.get("deleted"),
        rules: row.get("rules"),
    })
}

/// Upserts the products whose version is newer than the stored one. Each product must appear only once.
pub async fn put(tx: &Transaction, copies: &[(CatalogueProduct, ProductDetails)]) -> Result<(), database::Error> {
    let command = Command::new(PUT)
        .column(copies, |(copy, _)| copy.id)
        .column(copies, |(copy, _)| copy.name.as_str())
        .column(copies, |(copy, _)| copy.sku.as_str())
        .column(copies, |(copy, _)| copy.price.decimal())
        .column(copies, |(copy, _)| copy.price.currency().code())
        .column(copies, |(copy, _)| copy.image_url.as_deref())
        .column(copies, |(copy, _)| copy.version)
        .column(copies, |(copy, _)| copy.deleted)
        .column(copies, |(_, details)| Json(details))
        .column(copies, |(_, details)| details.is_complete());
    tx.run(&command).await?;
    Ok(())
}

/// Lists up to `limit` products with stale details, in id order.
pub async fn stale(db: &Connection, after: ProductId, limit: i64) -> Result<Vec<ProductId>, database::Error> {
    Ok(db.query(STALE, &[&after, &limit]).await?.iter().map(|row| row.get(0)).collect())
}

/// Accepts the stored details of the products that still have these versions.
pub async fn settle(tx: &Transaction, seen: &[(ProductId, i64)]) -> Result<(), database::Error> {
    tx.run(&Command::new(SETTLE).column(seen, |(id, _)| *id).column(seen, |(_, version)| *version)).await?;
    Ok(())
}
