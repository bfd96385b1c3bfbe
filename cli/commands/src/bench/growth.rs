//! Data loader for the `growth` scenario: writes millions of products, users and orders directly into the tables.

use std::sync::Arc;

use servers::Progress;

use super::fixture::Fixture;
use super::shop::Shop;
use crate::error::Result;

const WITHOUT_INDEXES: &str = include_str!("growth/without_indexes.sql");
/// Session setup for the next four scripts. They also need `prost.grown`, the number of orders.
const SESSION: &str = include_str!("growth/session.sql");
/// Helpers that the next three scripts use.
const BEGIN: &str = include_str!("growth/begin.sql");
/// Products and users.
const CATALOGUE: &str = include_str!("growth/catalogue.sql");
/// Orders and their stock reservations.
const ORDERS: &str = include_str!("growth/orders.sql");
/// The rows that orders create in all other tables.
const TRACES: &str = include_str!("growth/traces.sql");
/// Index definitions, one statement per line.
const INDEXES: &str = include_str!("growth/indexes.sql");

/// Preloads a new shop with `size` orders, and returns a sample of its users and products.
pub async fn grow(shop: &Shop, size: u32, progress: &Progress) -> Result<Arc<Fixture>> {
    progress.step(format!("loading {size} orders with their products and users"));
    shop.execute(WITHOUT_INDEXES).await?;
    load(shop, BEGIN, size).await?;
    tokio::try_join!(load(shop, CATALOGUE, size), load(shop, ORDERS, size), load(shop, TRACES, size))?;
    shop.execute("DROP SCHEMA grown CASCADE").await?;
    progress.step("building the indexes of the loaded tables");
    let session = shop.owner().await?;
    for statement in INDEXES.lines() {
        session.batch_execute(statement).await?;
    }
    progress.step("analyzing the loaded tables");
    shop.execute("VACUUM ANALYZE").await?;
    Fixture::of_grown(shop, size).await
}

async fn load(shop: &Shop, sql: &str, size: u32) -> Result<()> {
    let session = shop.owner().await?;
    for part in [&format!("SET prost.grown = {size}"), SESSION, sql] {
        session.batch_execute(part).await?;
    }
    Ok(())
}
