//! Tax rates by place and tax class: their storage, their import, and the table that quotes and checkouts use.

pub mod file;
pub mod model;
pub mod repository;
pub mod review;
mod table;
#[cfg(test)]
mod tests;

use database::Connection;
use service::Error;

pub use cart_client::places::{region_key, region_of};
pub use table::{Extent, LineRates, TaxTable, components};

/// Reads and indexes all tax rates.
pub async fn load(db: &Connection) -> Result<TaxTable, Error> {
    let rates = repository::all(db).await?;
    tokio::task::spawn_blocking(move || TaxTable::new(rates)).await.map_err(Error::internal)
}
