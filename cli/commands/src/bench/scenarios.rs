//! Runs the benchmark scenarios.

mod flash_sale;
mod invoiced;
mod journeys;
mod loops;
mod outbox;
mod outcome;
mod price_lists;
mod priced;
mod prices;
mod purchase;
mod requests;
mod stock;
mod webhook;

use std::sync::Arc;
use std::time::Duration;

pub use self::outcome::setup_failed;
use self::priced::Baseline;
use super::fixture::Fixture;
use super::load::{Load, Scenario};
use super::shop::{Profiling, Shop};
use super::statistics::Measured;
use crate::error::Result;

/// Runs one load once.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, load: &Load, length: Duration) -> Result<Measured> {
    let outcome = match load.scenario {
        // A profile would count the baseline's checkouts as purchases.
        Scenario::Purchase if shop.profiling == Profiling::Off => {
            Box::pin(purchase::beside_checkout(shop, market, load.size, length)).await?
        }
        Scenario::Purchase | Scenario::PurchaseEmail => {
            Box::pin(purchase::run(shop, market, load.size, length)).await?
        }
        Scenario::Checkout | Scenario::Growth => journeys::checkout(shop, market, load.size, length).await?,
        Scenario::Latency => journeys::latency(shop, market, load.size, length).await?,
        Scenario::Catalog => requests::catalog(shop, None, load.size, length).await?,
        Scenario::CatalogSignedIn => requests::catalog(shop, Some(market.next_buyer()), load.size, length).await?,
        Scenario::Product => requests::product(shop, market, load.size, length).await?,
        Scenario::ProductSelling => Box::pin(requests::product_selling(shop, market, load.size, length)).await?,
        Scenario::Cart => requests::cart(shop, market, load.size, length).await?,
        Scenario::FlashSale => Box::pin(flash_sale::run(shop, market, load.size, None)).await?,
        Scenario::FlashSaleCode => Box::pin(flash_sale::with_code(shop, market, load.size)).await?,
        Scenario::CheckoutPriced => Box::pin(priced::run(shop, market, Baseline::OneLine, load.size, length)).await?,
        Scenario::CheckoutRules => Box::pin(priced::run(shop, market, Baseline::ThreeLines, load.size, length)).await?,
        Scenario::CheckoutInvoiced => Box::pin(invoiced::run(shop, market, load.size, length)).await?,
        Scenario::CheckoutWebhook => Box::pin(webhook::run(shop, market, load.size, length)).await?,
        Scenario::Pricing => prices::run(shop, load.size, length).await?,
        Scenario::PurchaseLists => Box::pin(price_lists::purchases(shop, market, load.size, length)).await?,
        Scenario::PriceSort => Box::pin(price_lists::sorted(shop, market, load.size, length)).await?,
        Scenario::StockPage => Box::pin(stock::run(shop, stock::PAGE, load.size, length)).await?,
        Scenario::StockFilter => Box::pin(stock::run(shop, stock::FILTERED, load.size, length)).await?,
        Scenario::Login => requests::login(shop, market, load.size, length).await?,
        Scenario::Outbox => outbox::run(shop, market, load.size, length).await?,
    };
    Ok(outcome.measured())
}

/// Like [`run`], when another shop is the baseline.
pub async fn run_compared(shop: &Shop, market: &Arc<Fixture>, load: &Load, length: Duration) -> Result<Measured> {
    match load.scenario {
        Scenario::Purchase => Ok(Box::pin(purchase::comparable(shop, market, load.size, length)).await?.measured()),
        _ => Box::pin(run(shop, market, load, length)).await,
    }
}
