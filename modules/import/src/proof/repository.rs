//! The latest imported orders, and the variants of their lines.

use std::collections::HashMap;
use std::time::Duration;

use cart_client::trials::MAX_LINES;
use catalogue_files::PastSale;
use database::{Command, Connection, Transaction};
use domain::ProductId;
use json::Json;
use products::importing;
use service::Error;

use super::model::{Variants, is_priceable};
use crate::model::records::Row;

/// Number of orders that are kept.
pub const KEPT: i64 = 1000;

database::statements! {
    DELETE_SALES = "DELETE FROM moved_sales WHERE key = ANY($1)";
    STORE_SALES = "INSERT INTO moved_sales (key, placed_at, sale)
        SELECT * FROM unnest($1::bigint[], $2::timestamptz[], $3::jsonb[]) ON CONFLICT (key) DO NOTHING";
    TRIM_SALES = "DELETE FROM moved_sales WHERE key IN (SELECT key FROM moved_sales ORDER BY placed_at DESC, key OFFSET $1)";
    PRUNE_SALES = "DELETE FROM moved_sales WHERE saved_at < now() - $1::float8 * interval '1 second'";
    LATEST_SALES = "SELECT sale FROM moved_sales ORDER BY placed_at DESC, key LIMIT $1";
    SALES_WITHOUT_PICKUP = "SELECT sale ->> 'number' FROM moved_sales WHERE sale -> 'pickup' IS NULL";
    SOLD_VARIANTS = "SELECT id, NULL, NULL FROM products
        WHERE ltrim(lower(sku COLLATE \"C\"), '0') = ANY (ARRAY(SELECT ltrim(lower(sold COLLATE \"C\"), '0') FROM unnest($1::text[]) AS sold))
          AND num_nulls(deleted_at) = 1
        UNION ALL
        SELECT product_id, source_product_id, source_variant_id FROM imported_variants WHERE source_product_id = ANY($2)";
}

/// Stores the sales of a batch of orders, and forgets those of its orders that are now cancelled.
pub async fn store(tx: &Transaction, rows: &[Row]) -> Result<(), Error> {
    tx.execute(DELETE_SALES, &[&Vec::from_iter(rows.iter().map(|row| row.key))]).await?;
    let sales = rows.iter().filter_map(|row| Some((row.key, row.sale.as_ref()?)));
    let sales = Vec::from_iter(sales.filter(|(_, sale)| sale.lines.len() <= MAX_LINES && is_priceable(sale)));
    let command = Command::new(STORE_SALES)
        .column(&sales, |(key, _)| *key)
        .column(&sales, |(_, sale)| sale.placed_at)
        .column(&sales, |(_, sale)| Json(*sale));
    tx.run(&command).await?;
    tx.execute(TRIM_SALES, &[&KEPT]).await?;
    Ok(())
}

/// Deletes the sales that were imported longer than `age` ago.
pub async fn prune(tx: &Transaction, age: Duration) -> Result<(), Error> {
    tx.execute(PRUNE_SALES, &[&age.as_secs_f64()]).await?;
    Ok(())
}

/// The latest sales, newest first.
pub async fn latest(db: &Connection, count: i64) -> Result<Vec<PastSale>, Error> {
    db.query(LATEST_SALES, &[&count]).await?.iter().map(|row| Ok(row.try_get::<_, Json<PastSale>>(0)?.0)).collect()
}

/// The numbers of the sales that 0.4.0 stored, which did not record pickups.
pub async fn without_pickup(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(SALES_WITHOUT_PICKUP, &[]).await?.iter().map(|row| row.get(0)).collect())
}

/// The variants that these sales name.
pub async fn variants(db: &Connection, sales: &[PastSale]) -> Result<Variants, Error> {
    let lines = || sales.iter().flat_map(|sale| &sale.lines);
    let skus = Vec::from_iter(lines().filter_map(|line| line.sku.as_deref()));
    let sources = Vec::from_iter(lines().filter_map(|line| line.source_ids[0].as_deref()));
    let rows = db.query(SOLD_VARIANTS, &[&skus, &sources]).await?;
    let ids: Vec<ProductId> = rows.iter().map(|row| row.get(0)).collect();
    let found: HashMap<_, _> = importing::find_variants(db, &ids).await?.into_iter().map(|it| (it.id, it)).collect();
    let mut variants = Variants::default();
    for (row, variant) in rows.iter().zip(ids).filter_map(|(row, id)| Some((row, found.get(&id)?))) {
        variants.by_sku.insert(variant.sku.clone(), variant.clone());
        variants.by_source.extend(
            row.get::<_, Option<&str>>(2)
                .or(row.get(1))
                .map(|id| (crate::model::withdrawal::row_id(id).to_owned(), variant.clone())),
        );
    }
    Ok(variants)
}
