//! SQL for the cart's read model of the catalogue.

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction};
use events::{Currency, Money, ProductId};
use service::Error;

use crate::model::CatalogueProduct;

database::statements! {
    FIND = "SELECT product_id, name, sku, price, currency, image_url, version, deleted FROM products WHERE product_id = $1";
    FIND_EACH = "SELECT product_id, name, sku, price, currency, image_url, version, deleted FROM products
         WHERE product_id = ANY($1)";
    /// Only newer versions are written: events come in any order.
    PUT = "INSERT INTO products (product_id, name, sku, price, currency, image_url, version, deleted)
         SELECT product_id, name, sku, price, currency, image_url, version, deleted
         FROM unnest($1::uuid[], $2::text[], $3::text[], $4::numeric[], $5::text[], $6::text[], $7::bigint[], $8::bool[])
           AS copy (product_id, name, sku, price, currency, image_url, version, deleted)
         ORDER BY product_id
         ON CONFLICT (product_id) DO UPDATE
         SET name = excluded.name, sku = excluded.sku, price = excluded.price, currency = excluded.currency,
             image_url = excluded.image_url, version = excluded.version, deleted = excluded.deleted, updated_at = now()
         WHERE products.version < excluded.version";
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
    })
}

/// Upserts the products whose version is newer than the stored one. Each product must appear only once.
pub async fn put(tx: &Transaction, copies: &[CatalogueProduct]) -> Result<(), database::Error> {
    let command = Command::new(PUT)
        .column(copies, |copy| copy.id)
        .column(copies, |copy| copy.name.as_str())
        .column(copies, |copy| copy.sku.as_str())
        .column(copies, |copy| copy.price.decimal())
        .column(copies, |copy| copy.price.currency().code())
        .column(copies, |copy| copy.image_url.as_deref())
        .column(copies, |copy| copy.version)
        .column(copies, |copy| copy.deleted);
    tx.run(&command).await?;
    Ok(())
}
