//! `purchase` and `purchase-email` scenarios: new guests buy three products with a code, tax, shipping and an invoice.

use std::sync::Arc;
use std::time::{Duration, Instant};

use super::loops::{self, ClosedLoopClient};
use super::outcome::{Outcome, setup_failed};
use super::{invoiced, journeys, priced};
use crate::bench::connection::Failure;
use crate::bench::fixture::Fixture;
use crate::bench::guest::Storefront;
use crate::bench::journey::Choices;
use crate::bench::rules::Merchant;
use crate::bench::shop::Shop;
use crate::error::Result;

/// Runs `checkout` as the baseline, and then the purchases.
pub async fn beside_checkout(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    shop.rest().await;
    let reference = journeys::checkout(shop, market, clients, length).await?;
    Ok(run(shop, market, clients, length).await?.compared_with(reference))
}

/// Runs purchases in a closed loop. If the shop sends email, the rate includes the wait for the last one, and the
/// baseline is the rate without that wait.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    run_with(Storefront::CURRENT, shop, market, clients, length).await
}

/// Like [`run`], with documents that earlier releases accept too.
pub async fn comparable(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    run_with(Storefront::COMPARABLE, shop, market, clients, length).await
}

async fn run_with(
    documents: &str,
    shop: &Shop,
    market: &Arc<Fixture>,
    clients: u32,
    length: Duration,
) -> Result<Outcome> {
    let storefront = Arc::new(Storefront::load(documents).map_err(setup_failed)?);
    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let books = merchant.create_reduced_products(clients).await.map_err(setup_failed)?;
    let zone = merchant.create_zone().await.map_err(setup_failed)?;
    let code = merchant.create_code(priced::LIMIT).await.map_err(setup_failed)?;
    merchant.start_invoicing().await.map_err(setup_failed)?;
    shop.rest().await;
    let invoices = invoiced::count(shop).await?;

    let client = |(number, book)| Client {
        storefront: Arc::clone(&storefront),
        gateway: shop.gateway_of(number),
        market: Arc::clone(market),
        book,
        choices: Choices { code: code.text.clone(), shipping_method: zone.method.clone() },
    };
    let started = Instant::now();
    let mut outcome = loops::closed(shop, books.into_iter().enumerate().map(client).collect(), length).await;
    if let Some(server) = &shop.mail_server {
        let buying = started.elapsed();
        outcome.failures.extend(server.wait_for(outcome.turns).await.err());
        outcome.reference_rate = Some(outcome.latencies.len() as f64 / length.as_secs_f64());
        outcome.elapsed = length.mul_f64(started.elapsed().div_duration_f64(buying));
    }
    outcome.failures.extend(invoiced::wrong(shop, invoices + outcome.turns as i64).await?);
    outcome.failures.extend(priced::wrong(shop, &code, outcome.turns).await?);

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    merchant.stop_invoicing().await.map_err(setup_failed)?;
    merchant.remove_zone(zone).await.map_err(setup_failed)?;
    Ok(outcome)
}

struct Client {
    storefront: Arc<Storefront>,
    gateway: String,
    market: Arc<Fixture>,
    /// A product of the reduced tax class.
    book: String,
    choices: Choices,
}

impl ClosedLoopClient for Client {
    async fn turn(&mut self) -> Result<(), Failure> {
        let products = [self.book.as_str(), &self.market.next_product().id, &self.market.next_product().id];
        Box::pin(self.storefront.purchase(&self.gateway, products, &self.choices)).await
    }
}
