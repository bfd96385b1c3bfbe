//! `checkout-invoiced` scenario: `checkout` without invoices, and then with them.

use std::sync::Arc;
use std::time::{Duration, Instant};

use super::journeys;
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::Failure;
use crate::bench::fixture::Fixture;
use crate::bench::rules::Merchant;
use crate::bench::shop::Shop;
use crate::error::Result;

/// How long the last invoices may take after the run. A worker that falls behind fails the run.
const CATCH_UP: Duration = Duration::from_secs(5);

const BOOKS: &str = "SELECT (SELECT count(*) FROM orders.invoices) AS stored,
    (SELECT coalesce(sum(last_sequence), 0)::bigint FROM orders.invoice_series) AS numbered";

/// Runs both closed loops with `clients` shoppers.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    let reference = journeys::checkout(shop, market, clients, length).await?;
    let before = count(shop).await?;

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    merchant.start_invoicing().await.map_err(setup_failed)?;
    shop.rest().await;
    let mut outcome = journeys::checkout(shop, market, clients, length).await?;
    let mismatch = wrong(shop, before + outcome.turns as i64).await?;
    outcome.failures.extend(mismatch);

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    merchant.stop_invoicing().await.map_err(setup_failed)?;
    Ok(outcome.compared_with(reference))
}

/// Counts the shop's invoices.
pub async fn count(shop: &Shop) -> Result<i64> {
    Ok(shop.owner().await?.query_one(BOOKS, &[]).await?.get("stored"))
}

/// Waits until the shop has `expected` invoices and no unused number, and describes any mismatch.
pub async fn wrong(shop: &Shop, expected: i64) -> Result<Option<Failure>> {
    let (owner, deadline) = (shop.owner().await?, Instant::now() + CATCH_UP);
    loop {
        let row = owner.query_one(BOOKS, &[]).await?;
        let (stored, numbered): (i64, i64) = (row.get("stored"), row.get("numbered"));
        if [stored, numbered] == [expected; 2] {
            return Ok(None);
        }
        if Instant::now() > deadline {
            return Ok(Some(format!(
                "{expected} invoiced purchases, but {stored} invoices and {numbered} used numbers"
            )));
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
