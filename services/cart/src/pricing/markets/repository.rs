//! SQL for the stored markets of the price lists.

use database::{Database, Error};
use json::Json;
use products_client::prices::ListMarket;

database::statements! {
    READ_MARKETS = "SELECT lists FROM price_markets";
    STORE_MARKETS = crate::lifecycle::STORE_MARKETS;
}

/// Reads the markets that were stored last.
pub async fn read(database: &Database) -> Result<Vec<ListMarket>, Error> {
    let row = database.read().await?.query_opt(READ_MARKETS, &[]).await?;
    Ok(row.map(|row| row.get::<_, Json<_>>("lists").0).unwrap_or_default())
}

/// Replaces the stored markets.
pub async fn store(database: &Database, lists: &[ListMarket]) -> Result<(), Error> {
    database.write_autocommit().await?.execute(STORE_MARKETS, &[&Json(lists)]).await.map(drop)
}
