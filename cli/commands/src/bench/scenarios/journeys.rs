//! Purchase scenarios: add an item to a new cart, check out, and wait for CONFIRMED.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::task::JoinSet;

use super::loops::{self, ClosedLoopClient, OpenLoopClient};
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::Failure;
use crate::bench::fixture::Fixture;
use crate::bench::journey::Shopper;
use crate::bench::shop::Shop;
use crate::error::Result;

/// Maximum number of shoppers in an open loop, unless the rate per second is higher.
const MOST_SHOPPERS: u32 = 256;

/// Runs purchases in a closed loop with `clients` shoppers.
pub async fn checkout(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    let journeyers = enter(shop, market, clients).await?.into_iter();
    let journeyers = journeyers.map(|shopper| Journeyer { shopper, market: Arc::clone(market) }).collect();
    Ok(loops::closed(shop, journeyers, length).await)
}

struct Journeyer {
    shopper: Shopper,
    market: Arc<Fixture>,
}

impl ClosedLoopClient for Journeyer {
    async fn turn(&mut self) -> Result<(), Failure> {
        let cart = self.shopper.fill_cart(&self.market.next_product().id).await?;
        self.shopper.buy(&cart, Instant::now()).await?;
        Ok(())
    }
}

/// Checks out prefilled carts in an open loop, `rate` per second.
pub async fn latency(shop: &Shop, market: &Arc<Fixture>, rate: u32, length: Duration) -> Result<Outcome> {
    let checkouts = loops::turns(rate, length);
    // Enough shoppers that one is always idle, unless the shop is more than a second behind.
    let shoppers = enter(shop, market, checkouts.min(MOST_SHOPPERS.max(rate))).await?;
    let each = checkouts as usize / shoppers.len() + 3;
    let mut filling = JoinSet::new();
    for mut shopper in shoppers {
        let market = Arc::clone(market);
        filling.spawn(async move {
            let mut carts = Vec::with_capacity(each);
            for _ in 0..each {
                carts.push(shopper.fill_cart(&market.next_product().id).await?);
            }
            Ok::<_, Failure>(Prepared { shopper, carts })
        });
    }
    let prepared: Result<Vec<Prepared>, Failure> = filling.join_all().await.into_iter().collect();
    Ok(loops::open(shop, prepared.map_err(setup_failed)?, rate, length).await)
}

/// A shopper with full carts.
struct Prepared {
    shopper: Shopper,
    carts: Vec<String>,
}

impl OpenLoopClient for Prepared {
    async fn serve(&mut self, due: Instant) -> Result<Duration, Failure> {
        let cart = self.carts.pop().ok_or("a shopper has no cart left")?;
        self.shopper.buy(&cart, due).await
    }
}

/// Connects `count` shoppers.
pub async fn enter(shop: &Shop, market: &Fixture, count: u32) -> Result<Vec<Shopper>> {
    let mut shoppers = Vec::with_capacity(count as usize);
    for _ in 0..count {
        shoppers.push(
            Shopper::enter(&shop.gateway_of(shoppers.len()), &market.next_buyer().token).await.map_err(setup_failed)?,
        );
    }
    Ok(shoppers)
}
